//! Lays out two sets of nodes in two colours. The nodes stand side by side, each below its first cell. One set is named above
//! them and the other below.

use crate::geometry::{Rect, point};
use crate::metrics::Font;
use crate::scene::room::strips;
use crate::scene::rows::GUTTER;
use crate::scene::setting::{SEAT, Setting};
use crate::scene::shape::{Colour, Pen, Shape};
use crate::scene::{Scene, cell};
use crate::surface::Align;
use netsplit_protocols::picture::{Cell, Grid, first_value};
use netsplit_sim::card::{Item, Quorum, text, words};
use netsplit_sim::{NodeId, told};

/// The tones of the two sets, blue and amber, and the green of their overlap.
const TONES: [usize; 2] = [2, 1];
const OVERLAP: usize = 3;
/// How far a set reaches beyond the nodes, towards its name, and the height of that name. All lengths are in pixels.
const REACH: f64 = 16.0;
const NAME: f64 = 52.0;

/// A column's head that ends in votes.
pub(super) struct Set<'a> {
    name: &'a [Item],
    members: &'a [NodeId],
    needed: usize,
}

/// The sets of a grid, if it has two. Those that the reader picks take their place.
pub(super) fn of<'a>(grid: &'a Grid, picked: &'a [Quorum]) -> Option<[Set<'a>; 2]> {
    let sets = grid.columns.iter().filter_map(|head| match &head[..] {
        [name @ .., Item::Votes { from, needed }] => Some(Set { name, members: from, needed: *needed }),
        _ => None,
    });
    let own: [Set; 2] = sets.collect::<Vec<_>>().try_into().ok()?;
    match picked {
        [first, second] if !first.members.is_empty() => {
            Some([first, second].map(|it| Set { name: &it.label, members: &it.members, needed: it.needed }))
        }
        _ => Some(own),
    }
}

/// The width that so many nodes share.
pub(super) fn width(count: usize, room: Rect) -> f64 {
    room.size.x.min(250.0 * count as f64)
}

pub(super) fn lay_out(
    sets: &[Set; 2],
    rows: &[&(NodeId, Vec<Cell>)],
    room: Rect,
    setting: &Setting,
    scene: &mut Scene,
) {
    let count = rows.len() as f64;
    // A problem gives the values, and has no sets yet whose names would need room.
    let is_asked = setting.is_of_problem && sets.iter().all(|set| set.members.is_empty());
    let for_names = if is_asked { 0.0 } else { 2.0 * (NAME + REACH) };
    let size = point(width(rows.len(), room), (room.size.y - for_names).clamp(SEAT, 150.0));
    // Most of the spare room goes to the messages of the clients below.
    let spare = (room.size.y - size.y - for_names).max(0.0);
    let (band, margin) = (Rect { middle: room.middle.minus(point(0.0, spare / 3.0)), size }, size.x / count * 0.03);
    // A break needs room between two sets.
    let margin = if setting.planned.is_empty() { margin } else { 2.0 * margin };
    let place = |nth: usize| {
        Rect::between(band.at(nth as f64 / count, 0.0), band.at((nth + 1) as f64 / count, 1.0)).grown(-margin)
    };
    let mut outlines = Vec::new();
    for ((set, tone), side) in sets.iter().zip(TONES).zip([-1.0, 1.0]) {
        let members: Vec<usize> = (0..rows.len()).filter(|nth| set.members.contains(&rows[*nth].0)).collect();
        // One set is a little wider, so that both outlines are seen where they have the same members.
        let around = |run: &[usize]| {
            let rect = place(run[0]).union(place(run[run.len() - 1]));
            let size = rect.size.plus(point((side + 1.0) * margin.clamp(3.0, 5.0) * 0.9, REACH));
            Rect { middle: rect.middle.plus(point(0.0, side * REACH / 2.0)), size }
        };
        let parts: Vec<Rect> = members.chunk_by(|a, b| a + 1 == *b).map(around).collect();
        let pen = Pen { colour: Colour::Tone(tone), width: 3.0, is_dashed: set.members.len() < set.needed };
        for rect in parts.iter().copied() {
            scene.shapes.push(Shape::filled(rect, 16.0, Colour::PaleTone(tone)));
            outlines.push(Shape::Box { rect, corner: 16.0, fill: None, pen: Some(pen) });
        }
        // Between two parts, the name would stand at a node that is no member.
        let x = parts.first().unwrap_or(&band).middle.x;
        let y = band.middle.y + side * (size.y / 2.0 + REACH + NAME / 2.0 - 2.0);
        // An empty set is worth naming only if it is about a value.
        if !parts.is_empty() || first_value(set.name).is_some() {
            set.add_name((x, y), pen.colour, room, setting, scene);
        }
    }
    for (nth, (node, cells)) in rows.iter().enumerate() {
        let rect = place(nth);
        scene.claim(*node, Rect { size: point(size.x / count, size.y + 2.0 * (NAME + REACH)), ..rect });
        if sets.iter().all(|set| set.members.contains(node)) {
            scene.shapes.push(Shape::filled(rect, 16.0, Colour::PaleTone(OVERLAP)));
            let word = setting.lang.of(words("in both", "交集"));
            let font = [Font::Caption, Font::Small].into_iter().find(|font| font.width(word) + 6.0 <= rect.size.x);
            let label = |font| Shape::text(word.to_owned(), rect.at(0.5, 0.12), Align::Middle, font, Colour::Text);
            scene.shapes.extend(font.map(label));
        }
        let size = point(setting.seat_size(*node).x.min(rect.size.x), SEAT.min(0.32 * rect.size.y));
        scene.seat(*node, Rect { middle: rect.at(0.5, 0.79), size });
        if let Some(first) = cells.first() {
            let size = point((rect.size.x - if is_asked { 0.0 } else { 8.0 }).clamp(0.0, 150.0), 0.36 * rect.size.y);
            let slot = Rect { middle: rect.at(0.5, 0.41), size };
            cell::add(first, cell::fitted(first, slot, setting), false, setting, &mut scene.shapes);
        }
        // Messages between two nodes pass below those that stand between them.
        for (other, (to, _)) in rows.iter().enumerate().filter(|(other, _)| other.abs_diff(nth) > 1) {
            scene.bends.insert((*node, *to), if other > nth { 1.5 * SEAT } else { -1.5 * SEAT });
        }
    }
    scene.shapes.extend(outlines);
}

/// The same beside inboxes: each node has a row, and each set a column.
pub(super) fn lay_out_in_rows(
    sets: &[Set; 2],
    rows: &[&(NodeId, Vec<Cell>)],
    room: Rect,
    setting: &Setting,
    scene: &mut Scene,
) {
    scene.gutter = GUTTER;
    let body = room.below(NAME);
    let strips: Vec<Rect> = strips(body, rows.len()).collect();
    let values = GUTTER + SEAT + REACH..(GUTTER + SEAT + REACH + 130.0).min(0.4 * body.size.x);
    let width = (body.size.x - values.end) / 2.0;
    for ((node, cells), strip) in rows.iter().zip(&strips) {
        scene.claim(*node, *strip);
        let (left, height) = (strip.at(0.0, 0.5), SEAT.min(0.8 * strip.size.y));
        scene.seat(*node, Rect { middle: left.plus(point(GUTTER + SEAT / 2.0, 0.0)), size: point(SEAT, height) });
        let slot =
            Rect::between(left.plus(point(values.start, -height / 2.0)), left.plus(point(values.end, height / 2.0)));
        if let Some(first) = cells.first() {
            cell::add(first, cell::fitted(first, slot, setting), setting.is_down(*node), setting, &mut scene.shapes);
        }
    }
    for ((set, tone), column) in sets.iter().zip(TONES).zip([0.0, 1.0]) {
        let x = body.corner().x + values.end + width * (column + 0.5);
        let pen = Pen { colour: Colour::Tone(tone), width: 2.5, is_dashed: set.members.len() < set.needed };
        for ((node, _), strip) in rows.iter().zip(&strips).filter(|((node, _), _)| set.members.contains(node)) {
            let rect =
                Rect { middle: point(x, strip.middle.y), size: point(width - REACH, SEAT.min(0.8 * strip.size.y)) };
            let (text, tone) = match sets.iter().all(|set| set.members.contains(node)) {
                true => (setting.lang.of(words("in both", "交集")), OVERLAP),
                false => (setting.name(*node), tone),
            };
            scene.shapes.push(Shape::Box { rect, corner: 12.0, fill: Some(Colour::PaleTone(tone)), pen: Some(pen) });
            scene.shapes.push(Shape::text(text.to_owned(), rect.middle, Align::Middle, Font::Name, Colour::Text));
        }
        if !set.members.is_empty() || first_value(set.name).is_some() {
            let head = Rect { middle: point(x, room.corner().y + NAME / 2.0), size: point(width, NAME) };
            set.add_name((x, head.middle.y), pen.colour, head, setting, scene);
        }
    }
}

impl Set<'_> {
    /// Writes its name and its count near a point.
    fn add_name(&self, (x, y): (f64, f64), colour: Colour, room: Rect, setting: &Setting, scene: &mut Scene) {
        let (name, count, needed) =
            (setting.lang.pick(text(self.name, setting.names)), self.members.len(), self.needed);
        let font = if Font::Caption.width(&name) <= room.size.x { Font::Caption } else { Font::SmallStrong };
        let count = setting.lang.pick(match self.members.iter().filter(|node| !setting.shows(**node)).count() {
            0 => told!("has {count}, needs {needed}", "已有 {count} 个，需要 {needed} 个"),
            more => told!(
                "has {} and {more} not drawn, needs {needed}",
                "已有 {} 个，另有 {more} 个未画出，需要 {needed} 个",
                count - more
            ),
        });
        let name = font.shortened(&name, room.size.x);
        let half = font.width(&name).max(Font::Name.width(&count)) / 2.0;
        let x = x.min(room.at(1.0, 0.0).x - half).max(room.corner().x + half);
        scene.shapes.push(Shape::text(name, point(x, y - 10.0), Align::Middle, font, colour));
        scene.shapes.push(Shape::text(count, point(x, y + 13.0), Align::Middle, Font::Name, colour));
    }
}
