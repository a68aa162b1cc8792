//! Lays out ranges of keys: one bar of all keys, cut into coloured ranges, and below it a box for each node with its copies.

use crate::geometry::{Point, Rect, point};
use crate::metrics::Font;
use crate::phrase::HEIGHT;
use crate::scene::Scene;
use crate::scene::setting::{SEAT, Setting};
use crate::scene::shape::{Colour, Pen, Shape};
use crate::surface::Align;
use netsplit_protocols::picture::{Cell, Emphasis, Grid, first_value};
use netsplit_sim::card::{Item, text};
use netsplit_sim::{NodeId, told};
use std::slice::from_ref;

/// The tones of the ranges, in turn.
const TONES: [usize; 6] = [2, 3, 5, 1, 6, 4];
/// The largest figure, and the largest copy of a range. All lengths are in pixels.
const LARGEST: Point = point(860.0, 420.0);
const COPY: Point = point(150.0, 48.0);
const CROWN: f64 = 18.0;
/// The room below the lowest copy, for an arrow that passes there, and between a box and its node.
const BELOW: f64 = 8.0;
/// Of more ranges, only the one that is asked for has arrows.
const MOST_WITH_ARROWS: usize = 3;

/// A head that begins with a group such as `a` `to` `m`. A value after it is the key that is asked for.
pub(super) struct Range<'a> {
    borders: [&'a Item; 2],
    asked: &'a [Item],
}

/// The ranges of a grid, if all its heads are ranges.
pub(super) fn of(grid: &Grid) -> Option<Vec<Range<'_>>> {
    let mut ranges = Vec::new();
    for head in &grid.columns {
        let [start @ Item::Text(_), Item::Note(_), end @ Item::Text(_)] = head.first()?.parts() else { return None };
        ranges.push(Range { borders: [start, end], asked: &head[1..] });
    }
    (!ranges.is_empty()).then_some(ranges)
}

/// The width that the nodes share.
pub(super) fn width(room: Rect) -> f64 {
    room.size.x.min(LARGEST.x)
}

pub(super) fn lay_out(
    ranges: &[Range],
    rows: &[&(NodeId, Vec<Cell>)],
    room: Rect,
    setting: &Setting,
    scene: &mut Scene,
) {
    scene.has_pills = false;
    let room = Rect { size: room.size.min(LARGEST), ..room }.below(HEIGHT);
    let bar = Rect::between(room.corner(), room.at(1.0, 0.11));
    let seat = SEAT.min(0.2 * room.size.y);
    let boxes = Rect::between(room.at(0.0, 0.25), room.at(1.0, 0.94).minus(point(0.0, seat)));
    // The latest request is some other one, unless a note tells of a client.
    let shows_request =
        setting.subject.is_none_or(|it| !it.is_complete || it.nodes().any(|node| setting.is_client(node)));
    let mut copies: Vec<Vec<(Rect, &Cell)>> = vec![Vec::new(); ranges.len()];
    for (nth, (node, cells)) in rows.iter().enumerate() {
        let mut rect = part(boxes, nth, rows.len());
        scene.claim(*node, rect.grown(2.0));
        rect.size.x = (0.86 * rect.size.x).min(COPY.x + 20.0);
        scene.shapes.push(Shape::filled(rect, 10.0, Colour::Well));
        let size = point(setting.seat_size(*node).x.min(rect.size.x), seat);
        scene.seat(*node, Rect { middle: rect.at(0.5, 1.0).plus(point(0.0, seat / 2.0 + BELOW)), size });
        scene.targets.push((*node, rect));
        let (height, mut first) = ((rect.size.y - BELOW) / ranges.len() as f64, 0);
        for cell in cells {
            let more = height * (cell.columns - 1) as f64;
            let middle = rect.at(0.5, 0.0).plus(point(0.0, height * (first as f64 + 0.5) + more / 2.0));
            let size = point(0.9 * rect.size.x, 0.8 * height).min(COPY).plus(point(0.0, more));
            if !cell.items.is_empty() && first < ranges.len() {
                copies[first].push((Rect { middle, size }, cell));
            }
            first += cell.columns;
        }
        // Messages between two nodes pass below those that stand between them.
        for (other, (to, _)) in rows.iter().enumerate().filter(|(other, _)| other.abs_diff(nth) > 1) {
            scene.bends.insert((*node, *to), if other > nth { 1.5 * seat } else { -1.5 * seat });
        }
    }
    for (nth, (range, copies)) in ranges.iter().zip(&copies).enumerate() {
        let (tone, piece) = (TONES[nth % TONES.len()], part(bar, nth, ranges.len()));
        let ink = Colour::Tone(tone);
        scene.shapes.push(Shape::filled(piece.grown(-1.5), 4.0, ink));
        let name = setting.lang.pick(told!("region {}", "Region {}", nth + 1));
        let asked = if shows_request { range.asked } else { &[] };
        let with_key = first_value(asked).map(|key| format!("{name}: {key}"));
        write(
            with_key.into_iter().chain([name.clone(), (nth + 1).to_string()]),
            piece,
            Font::Caption,
            Colour::OnTone,
            scene,
        );
        for (leader, _) in copies.iter().filter(|(_, cell)| cell.emphasis == Emphasis::Leading) {
            if !asked.is_empty() {
                let end = point(leader.middle.x, boxes.corner().y);
                scene.shapes.push(Shape::arrow(piece.at(0.5, 1.0), end, Pen::solid(ink, 3.0)));
            }
            if asked.is_empty() && ranges.len() > MOST_WITH_ARROWS {
                continue;
            }
            for (copy, _) in copies.iter().filter(|(it, cell)| it != leader && !is_out_of_reach(cell)) {
                scene.shapes.push(replication(*leader, *copy, boxes.size.x / rows.len() as f64, ink));
            }
        }
        for (rect, cell) in copies {
            add_copy(cell, *rect, (&name, tone), setting, scene);
        }
    }
    let cuts = (1..ranges.len()).map(|nth| (ranges[nth].borders[0], nth as f64 / ranges.len() as f64, Align::Middle));
    let ends = [(ranges[0].borders[0], 0.0, Align::Start), (ranges[ranges.len() - 1].borders[1], 1.0, Align::End)];
    for (border, share, align) in cuts.chain(ends) {
        let word = Font::Name.shortened(&setting.lang.pick(text(from_ref(border), setting.names)), 80.0);
        let at = bar.at(share, 0.0).minus(point(0.0, HEIGHT / 2.0));
        scene.label_first_free([Shape::text(word, at, align, Font::Name, Colour::Text)]);
    }
}

/// One of so many equal parts, from the left.
fn part(whole: Rect, nth: usize, count: usize) -> Rect {
    Rect::between(whole.at(nth as f64 / count as f64, 0.0), whole.at((nth + 1) as f64 / count as f64, 1.0))
}

fn is_out_of_reach(copy: &Cell) -> bool {
    matches!(copy.items[..], [Item::No(_)])
}

/// The arrow from a leader to a copy: straight to a neighbour, which is `apart` pixels away, and else below those between.
fn replication(leader: Rect, copy: Rect, apart: f64, ink: Colour) -> Shape {
    let (side, pen) = (if leader.middle.x < copy.middle.x { 1.0 } else { 0.0 }, Pen::solid(ink, 2.0));
    if (leader.middle.x - copy.middle.x).abs() < 1.5 * apart {
        return Shape::arrow(leader.at(side, 0.5), copy.at(1.0 - side, 0.5), pen);
    }
    let (start, end) = (leader.at(side, 0.95), copy.at(1.0 - side, 0.95));
    let control = start.toward(end, 0.5).plus(point(0.0, 0.45 * copy.size.y.min(COPY.y)));
    Shape::Curve { start, control, end, pen, is_arrow: true }
}

/// Its range and its role, and below that as much of its data as fits. The leader's is solid.
fn add_copy(cell: &Cell, rect: Rect, (range, tone): (&str, usize), setting: &Setting, scene: &mut Scene) {
    let leads = cell.emphasis == Emphasis::Leading;
    let (fill, ink, pen) = if leads {
        (Colour::Tone(tone), Colour::OnTone, Pen::solid(Colour::Tone(tone), 1.0))
    } else if is_out_of_reach(cell) {
        (Colour::Well, Colour::Muted, Pen::dashed(Colour::Muted, 1.25))
    } else {
        (Colour::PaleTone(tone), Colour::Text, Pen::solid(Colour::Tone(tone), 1.0))
    };
    scene.shapes.push(Shape::Box { rect, corner: 6.0, fill: Some(fill), pen: Some(pen) });
    let words = |items: &[Item]| setting.lang.pick(text(items, setting.names));
    let (role, data) = (words(&cell.items[..1]), &cell.items[1..]);
    let mut line = rect;
    let padding = if rect.size.x >= 100.0 { 10.0 } else { 0.0 };
    line.size.x -= padding;
    if !data.is_empty() && rect.size.y >= 36.0 {
        line.middle.y += 9.0;
        let some = (1..data.len()).rev().map(|count| format!("{} …", words(&data[..count])));
        write([words(data)].into_iter().chain(some), line, Font::Name, ink, scene);
        line.middle.y -= 18.0;
    }
    let font = if leads { Font::Name } else { Font::Small };
    // Among many ranges, a colour does not tell which one this is.
    let whole = format!("{range}: {role}");
    let role = if font.width(&whole) + CROWN + 6.0 <= rect.size.x { whole } else { role };
    if leads && font.width(&role) + CROWN + 4.0 <= rect.size.x && rect.size.y >= 14.0 {
        scene
            .shapes
            .push(Shape::Crown { at: line.middle.minus(point(font.width(&role) / 2.0 + 2.0, 0.0)), colour: ink });
        line.middle.x += CROWN / 2.0;
    }
    write([role], line, font, ink, scene);
}

/// Writes the first of some texts that fits.
fn write(texts: impl IntoIterator<Item = String>, room: Rect, font: Font, ink: Colour, scene: &mut Scene) {
    let fitting = texts.into_iter().find(|it| font.width(it) + 4.0 <= room.size.x && room.size.y >= 14.0);
    scene.shapes.extend(fitting.map(|it| Shape::text(it, room.middle, Align::Middle, font, ink)));
}
