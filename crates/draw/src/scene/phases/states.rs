//! A table beside the nodes, with what their rules read: in Paxos, each acceptor's promise and accepted value.

use super::lanes::Lanes;
use super::marks::phrase;
use super::{GAP, HEADING};
use crate::geometry::{Rect, point};
use crate::metrics::Font;
use crate::scene::Scene;
use crate::scene::setting::Setting;
use crate::scene::shape::{Colour, Shape};
use crate::surface::Align;
use netsplit_protocols::picture::Phases;
use netsplit_sim::card::Item;

/// A column is at least this wide if the picture is `WIDE`, so that the rounds stay in place when it fills.
const COLUMN: f64 = 72.0;
const WIDE: f64 = 600.0;

/// Draws the table at the left of `room`, below a line of headings that ends at `top`. Returns its width.
pub(super) fn lay_out(
    phases: &Phases,
    lanes: &Lanes,
    room: Rect,
    top: f64,
    setting: &Setting,
    scene: &mut Scene,
) -> f64 {
    let Some(first) = phases.states.values().next() else { return 0.0 };
    // In a narrow picture, two columns would push out the earlier round. Only whoever makes the moves or picks quorums needs it more.
    if room.size.x < WIDE && first.len() > 1 && !setting.has_inboxes && setting.picked.is_empty() {
        return 0.0;
    }
    let (left, behind) = (room.corner().x, scene.shapes.len());
    let (least, padding) = if room.size.x >= WIDE { (COLUMN, GAP * 1.5) } else { (0.0, GAP * 0.75) };
    let mut right = left;
    for (nth, row) in first.iter().enumerate() {
        let heading = setting.lang.either(&row.label);
        let mut cells = Vec::new();
        for (node, y) in &lanes.rows {
            let items = phases.states.get(node).and_then(|rows| rows.get(nth)).map_or(&[][..], |row| &row.items[..]);
            let cell = if items.is_empty() { phrase(&[Item::number("–")], setting) } else { phrase(items, setting) };
            cells.push((cell, *y));
        }
        let width =
            cells.iter().map(|(cell, _)| cell.width).fold(Font::Small.width(heading).max(least), f64::max) + padding;
        let x = right + width / 2.0;
        let at = point(x, top - HEADING * 0.55);
        scene.shapes.push(Shape::text(heading.to_owned(), at, Align::Middle, Font::Small, Colour::Muted));
        scene.shapes.extend(cells.into_iter().map(|(cell, y)| Shape::phrase(cell, point(x, y), Align::Middle)));
        right += width;
    }
    let bottom = top + lanes.height * lanes.rows.len() as f64;
    let table = Rect::between(point(left, top), point(right, bottom));
    // The sides of a partition have grounds of their own.
    if setting.partition.groups.is_empty() {
        scene.shapes.insert(behind, Shape::filled(table, 6.0, Colour::Well));
    }
    right - left + padding.min(GAP)
}
