//! The nodes at the left, and the line of each through the columns.

use super::{Panel, subject, write};
use crate::geometry::{Rect, point};
use crate::metrics::Font;
use crate::scene::Scene;
use crate::scene::setting::{SEAT, Setting};
use crate::scene::shape::{Colour, Pen, Shape};
use crate::scene::sides::gather;
use crate::surface::Align;
use crate::wrong;
use netsplit_protocols::picture::Phases;
use netsplit_sim::card::words;
use netsplit_sim::{Manner, NodeId};

/// The width and the height of a role below its node. All lengths are in pixels.
const ROLE: (f64, f64) = (88.0, 16.0);
/// The room that the halo of a marked node needs round it.
const HALO: f64 = 10.0;
/// A seat gives up no more of its height for that.
const LEAST_SEAT: f64 = 28.0;
/// The least room for the roles beside the nodes, so that the lanes stay in place when a role appears.
const BESIDE: f64 = 48.0;
/// A narrower picture has only the roles that are no wider than a node.
const WIDE: f64 = 600.0;

/// Where the lanes are.
pub(super) struct Lanes {
    /// The nodes that are shown, each with the height of its line.
    pub rows: Vec<(NodeId, f64)>,
    /// The distance between two lines.
    pub height: f64,
    /// Where the lines begin.
    pub left: f64,
}

impl Lanes {
    /// Seats the nodes at the left of `room`.
    pub fn new(phases: &Phases, room: Rect, setting: &Setting, scene: &mut Scene) -> Lanes {
        let mut nodes: Vec<NodeId> = phases.lanes.iter().copied().filter(|node| setting.shows(*node)).collect();
        gather(&mut nodes, |node| *node, setting);
        let (height, corner) = (room.size.y / nodes.len().max(1) as f64, room.corner());
        let widest = nodes.iter().map(|node| setting.seat_size(*node).x).fold(SEAT, f64::max);
        let has_roles = height >= 2.2 * ROLE.1;
        // Below a node, a role or a tag would be as near to the next node, and in the way of a halo or a break.
        let tags = nodes.iter().filter_map(|node| setting.tag(*node)).map(|word| wrong::size(word).x + 6.0);
        let tag_width = tags.fold(0.0, f64::max).min(wrong::WIDEST);
        let is_beside = room.size.x >= WIDE && (tag_width > 0.0 || (has_roles && !phases.roles.is_empty()));
        let role_width = if is_beside {
            let roles = phases.roles.values().map(|it| Font::Small.width(setting.lang.either(it)));
            roles.fold(BESIDE, f64::max).min(ROLE.0).max(tag_width) + HALO + 4.0
        } else if has_roles && room.size.x >= WIDE {
            widest.max(ROLE.0)
        } else {
            widest
        };
        let (width, inset) = if is_beside {
            (role_width + widest + HALO, role_width + widest / 2.0)
        } else {
            (role_width, role_width / 2.0)
        };
        let size = point(
            widest,
            if has_roles && !is_beside {
                height - ROLE.1 - 1.0
            } else {
                (height - 2.0 * HALO).max((0.85 * height).min(LEAST_SEAT))
            }
            .min(SEAT),
        );
        let rows: Vec<(NodeId, f64)> =
            nodes.iter().enumerate().map(|(nth, node)| (*node, corner.y + height * (nth as f64 + 0.5))).collect();
        for (node, y) in &rows {
            let middle = point(corner.x + inset, *y);
            // A halo follows the seat, so a disc in a low lane gets no wider one than it needs.
            let own = setting.seat_size(*node).x;
            let is_disc = own == SEAT && !setting.is_client(*node);
            scene.seat(*node, Rect { middle, size: point(if is_disc { size.y } else { own }, size.y) });
            if let Some(word) = setting.tag(*node).filter(|_| is_beside) {
                let size = wrong::size(word);
                let middle = middle.minus(point((widest + size.x) / 2.0 + 7.0, 0.0));
                scene.tags.push((*node, Some(Rect { middle, size })));
            }
            let (role, colour) = match setting.nodes.get(node.index()).map_or(Manner::Honest, |it| it.manner) {
                Manner::Honest => (phases.roles.get(node).map_or("", |it| setting.lang.either(it)), Colour::Muted),
                Manner::Silent => (setting.lang.of(words("silent", "沉默")), Colour::Danger),
                _ => (setting.lang.of(words("liar", "说谎者")), Colour::Danger),
            };
            if has_roles
                && Font::Small.width(role) <= role_width + if is_beside { -HALO } else { 8.0 }
                && setting.tag(*node).is_none()
            {
                let (offset, align) = if is_beside {
                    (point(-widest / 2.0 - HALO - 2.0, 0.0), Align::End)
                } else {
                    (point(0.0, (size.y + ROLE.1) / 2.0 + 1.0), Align::Middle)
                };
                scene.shapes.push(Shape::text(role.to_owned(), middle.plus(offset), align, Font::Small, colour));
            }
        }
        scene.gutter = (role_width - widest) / 2.0 + 18.0;
        Lanes { rows, height, left: corner.x + width + 4.0 }
    }

    /// Draws the lines through a round. A line is red and dashed where its node was down.
    pub fn draw(&self, panel: &Panel, is_down_after: &dyn Fn(NodeId) -> bool, scene: &mut Scene) {
        let (columns, area) = (&panel.round.columns, panel.area);
        for (nth, column) in columns.iter().enumerate() {
            let left = if nth == 0 { area.corner().x } else { panel.edge(nth) };
            let right = if nth + 1 == columns.len() { area.at(1.0, 0.0).x } else { panel.edge(nth + 1) };
            for (node, y) in &self.rows {
                let is_down = column.down.contains(node);
                let has_tail = nth + 1 == columns.len() && !is_down && is_down_after(*node);
                let end = if has_tail { panel.edge(nth + 1) } else { right };
                let down = Pen::dashed(Colour::Danger, 1.25);
                let pen = if is_down { down } else { Pen::solid(Colour::Line, 1.25) };
                // A node was up until it got what it starts with.
                let start =
                    if nth == 0 && is_down && panel.round.start.contains_key(node) { panel.edge(0) } else { left };
                scene.shapes.push(Shape::line(point(start, *y), point(end, *y), pen));
                if has_tail {
                    scene.shapes.push(Shape::line(point(end, *y), point(right, *y), down));
                }
            }
        }
    }

    /// Says once that a node was down, and where it is back.
    pub fn name_outages(&self, panels: &[Panel], room: Rect, setting: &Setting, scene: &mut Scene) {
        let mut columns = Vec::new();
        for panel in panels {
            columns.extend(
                panel.round.columns.iter().enumerate().map(|(nth, it)| (&it.down, panel.edge(nth), panel.width)),
            );
        }
        for (node, y) in self.rows.iter().filter(|_| self.height >= ROLE.1) {
            let beside = |x: f64| [point(x, y - 13.0), point(x, y + 13.0)];
            let missed = columns.iter().filter(|(down, ..)| down.contains(node));
            let places =
                missed.flat_map(|(_, left, width)| [0.3, 1.0].map(|share| left + share * width)).flat_map(beside);
            if !subject::has_fault(*node, false, setting) {
                write(setting.lang.of(words("down", "已崩溃")), Colour::Danger, places, room, scene);
            }
            if let Some(last) = columns.iter().rposition(|(down, ..)| down.contains(node))
                && let Some((_, left, _)) = columns.get(last + 1)
                && !setting.is_down(*node)
                && !subject::has_fault(*node, true, setting)
            {
                write(setting.lang.of(words("restarts", "重启")), Colour::Ok, beside(*left), room, scene);
            }
        }
    }
}
