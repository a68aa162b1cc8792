//! Lays out two sets of nodes in two colours. The nodes stand side by side, each below its first cell. The sets are named above
//! them, because the messages of the clients need the room below.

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
/// The room between the sets and their names, for the lines that join them, and the height of a name. All lengths are in pixels.
const REACH: f64 = 16.0;
const NAME: f64 = 52.0;
/// The second set lies so much lower than the first, so that both outlines are seen where they have the same members.
const SHIFT: f64 = 7.0;
/// The room above the names for the captions of a partition's sides.
const SIDES: f64 = 20.0;

/// A column's head that ends in votes.
pub(super) struct Set<'a> {
    name: &'a [Item],
    members: &'a [NodeId],
    needed: usize,
}

/// The sets of a grid, if it has two. Those that the reader picks take their place.
pub(super) fn of<'a>(grid: &'a Grid, setting: &Setting<'a>) -> Option<[Set<'a>; 2]> {
    let sets = grid.columns.iter().filter_map(|head| match &head[..] {
        [name @ .., Item::Votes { from, needed }] => Some(Set { name, members: from, needed: *needed }),
        _ => None,
    });
    let mut own: [Set; 2] = sets.collect::<Vec<_>>().try_into().ok()?;
    // A set that a note leaves out would take the eye from what it tells. The nodes keep their places.
    for set in &mut own {
        let quorum = Quorum { label: set.name.to_vec(), members: set.members.to_vec(), needed: set.needed };
        if setting.subject.is_some() && !setting.direction.shows_quorum(&quorum) {
            (set.name, set.members) = (&[], &[]);
        }
    }
    match setting.picked {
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
    let for_names = if is_asked { 0.0 } else { NAME + REACH };
    let size = point(width(rows.len(), room), (room.size.y - for_names - 2.0 * SHIFT).clamp(SEAT, 142.0));
    // Most of the spare room goes to the messages of the clients below.
    let spare = (room.size.y - size.y - for_names).max(0.0);
    let has_clients = !setting.shown(|node| rows.iter().all(|row| row.0 != node)).is_empty();
    let for_sides = if setting.planned.is_empty() { 0.0 } else { SIDES.min(spare / 3.0) };
    let above = if has_clients { for_sides } else { spare / 2.0 };
    let band = Rect { middle: room.at(0.5, 0.0).plus(point(0.0, above + for_names + size.y / 2.0)), size };
    // A break needs room between two sets.
    let margin = size.x / count * if setting.planned.is_empty() { 0.03 } else { 0.06 };
    let place = |nth: usize| Rect {
        middle: band.at((nth as f64 + 0.5) / count, 0.5),
        size: point(size.x / count - 2.0 * margin, size.y - SHIFT),
    };
    // Neighbours share a box.
    let parts = [0, 1].map(|which| {
        let members: Vec<usize> = (0..rows.len()).filter(|nth| sets[which].members.contains(&rows[*nth].0)).collect();
        let around = |run: &[usize]| {
            let rect = place(run[0]).union(place(run[run.len() - 1]));
            let size = rect.size.plus(point(1.8 * which as f64 * margin.clamp(3.0, 5.0), SHIFT));
            Rect { middle: rect.middle.plus(point(0.0, (which as f64 - 0.5) * SHIFT)), size }
        };
        Vec::from_iter(members.chunk_by(|a, b| a + 1 == *b).map(around))
    });
    let mut outlines = Vec::new();
    for ((set, tone), parts) in sets.iter().zip(TONES).zip(&parts) {
        let pen = Pen { colour: Colour::Tone(tone), width: 3.0, is_dashed: set.members.len() < set.needed };
        for rect in parts.iter().copied() {
            scene.shapes.push(Shape::filled(rect, 16.0, Colour::PaleTone(tone)));
            outlines.push(Shape::Box { rect, corner: 16.0, fill: None, pen: Some(pen) });
        }
    }
    // A name stays clear of a break, if the sides of its members have room for it.
    let sides = [0, 1].map(|which| {
        let is_with =
            |nth: &usize| sets[which].members.iter().any(|it| setting.side(*it) == setting.side(rows[*nth].0));
        (0..rows.len()).filter(is_with).map(place).reduce(Rect::union).unwrap_or(band)
    });
    outlines.extend(names(sets, &parts, sides, room, setting));
    for (nth, (node, cells)) in rows.iter().enumerate() {
        let rect = place(nth);
        let middle = rect.middle.minus(point(0.0, (for_names + for_sides) / 2.0));
        scene.claim(*node, Rect { middle, size: point(size.x / count, size.y + for_names + for_sides) });
        if sets.iter().all(|set| set.members.contains(node)) {
            scene.shapes.push(Shape::filled(rect, 16.0, Colour::PaleTone(OVERLAP)));
            let word = setting.lang.of(words("in both", "交集"));
            let font = [Font::Caption, Font::Small].into_iter().find(|font| font.width(word) + 6.0 <= rect.size.x);
            let label = |font| Shape::text(word.to_owned(), rect.at(0.5, 0.11), Align::Middle, font, Colour::Text);
            scene.shapes.extend(font.map(label));
        }
        let size = point(setting.seat_size(*node).x.min(rect.size.x), SEAT.min(0.32 * rect.size.y));
        scene.seat(*node, Rect { middle: rect.at(0.5, 0.78), size });
        if let Some(first) = cells.first() {
            let size = point((rect.size.x - if is_asked { 0.0 } else { 8.0 }).clamp(0.0, 150.0), 0.36 * rect.size.y);
            let slot = Rect { middle: rect.at(0.5, 0.38), size };
            cell::add(first, cell::fitted(first, slot, setting), false, setting, &mut scene.shapes);
        }
        // Messages between two nodes pass below those that stand between them.
        for (other, (to, _)) in rows.iter().enumerate().filter(|(other, _)| other.abs_diff(nth) > 1) {
            scene.bends.insert((*node, *to), if other > nth { 1.5 * SEAT } else { -1.5 * SEAT });
        }
    }
    scene.shapes.extend(outlines);
}

/// The names of the sets side by side above the nodes of their `sides`, and the lines that join each to its `parts`.
fn names(sets: &[Set; 2], parts: &[Vec<Rect>; 2], sides: [Rect; 2], room: Rect, setting: &Setting) -> Vec<Shape> {
    // An empty set is worth naming only if it is about a value.
    let is_named = |which: &usize| !parts[*which].is_empty() || first_value(sets[*which].name).is_some();
    let mut named: Vec<usize> = (0..2).filter(is_named).collect();
    // Between two parts, a name would stand at a node that is no member.
    let mut xs = [parts[0].first().unwrap_or(&sides[0]), parts[1].last().unwrap_or(&sides[1])].map(|it| it.middle.x);
    let widest = room.size.x / named.len().max(1) as f64 - REACH;
    let halves = [0, 1].map(|which| sets[which].name_width(widest, setting) / 2.0);
    if xs[0] > xs[1] {
        named.reverse();
    }
    let (left, right) = (room.corner().x, room.at(1.0, 0.0).x);
    for which in 0..2 {
        let slack = (sides[which].size.x / 2.0 - halves[which]).max(0.0);
        xs[which] = xs[which].clamp(sides[which].middle.x - slack, sides[which].middle.x + slack);
        xs[which] = xs[which].min(right - halves[which]).max(left + halves[which]);
    }
    if let [first, second] = named[..] {
        let apart = halves[0] + halves[1] + 1.5 * REACH;
        if xs[second] - xs[first] < apart {
            let wanted = (xs[0] + xs[1] - apart) / 2.0;
            xs[first] = wanted.min(right - halves[second] - apart).max(left + halves[first]);
            xs[second] = xs[first] + apart;
        }
    }
    let (mut shapes, bottom) = (Vec::new(), sides[0].corner().y - REACH - SHIFT);
    for which in named {
        let (x, pen) = (xs[which], Pen::solid(Colour::Tone(TONES[which]), 2.0));
        let head = Rect { middle: point(x, bottom - NAME / 2.0 + 2.0), size: point(widest, NAME) };
        shapes.extend(sets[which].name(head, pen.colour, setting));
        for part in &parts[which] {
            let inset = (part.size.x / 2.0).min(1.5 * REACH);
            let end = point(x.max(part.corner().x + inset).min(part.at(1.0, 0.0).x - inset), part.corner().y);
            let y = bottom + 5.0 + 5.0 * which as f64;
            let points = vec![point(x, bottom), point(x, y), point(end.x, y), end];
            shapes.push(Shape::Path { points, fill: None, pen: Some(pen) });
        }
    }
    shapes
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
            scene.shapes.extend(set.name(head, pen.colour, setting));
        }
    }
}

impl Set<'_> {
    /// Its name and its count, in the middle of a box.
    fn name(&self, room: Rect, colour: Colour, setting: &Setting) -> [Shape; 2] {
        let [(name, font), (count, small)] = self.lines(room.size.x, setting);
        [
            Shape::text(name, room.middle.minus(point(0.0, 10.0)), Align::Middle, font, colour),
            Shape::text(count, room.middle.plus(point(0.0, 11.0)), Align::Middle, small, colour),
        ]
    }

    fn name_width(&self, widest: f64, setting: &Setting) -> f64 {
        self.lines(widest, setting).iter().map(|(text, font)| font.width(text)).fold(0.0, f64::max)
    }

    fn lines(&self, widest: f64, setting: &Setting) -> [(String, Font); 2] {
        let (name, count, needed) =
            (setting.lang.pick(text(self.name, setting.names)), self.members.len(), self.needed);
        let font = if Font::Caption.width(&name) <= widest { Font::Caption } else { Font::SmallStrong };
        let count = setting.lang.pick(match self.members.iter().filter(|node| !setting.shows(**node)).count() {
            0 => told!("has {count}, needs {needed}", "已有 {count} 个，需要 {needed} 个"),
            more => told!(
                "has {} and {more} not drawn, needs {needed}",
                "已有 {} 个，另有 {more} 个未画出，需要 {needed} 个",
                count - more
            ),
        });
        [(font.shortened(&name, widest), font), (count, Font::Name)]
    }
}
