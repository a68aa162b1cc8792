//! Lays out a grid: the nodes in a column at the left, and their cells beside them. Some items decide more than their own look:
//!
//! - Heads such as `a` `to` `m` are ranges of keys (`ranges.rs`).
//! - Two heads that end in votes are two sets of nodes (`sets.rs`).
//! - Neighbouring heads that end in the same note share a frame, with the note as its name.
//! - A group in a cell, such as `waits for` `post`, is an arrow to the cell of its row that has the last item, or has it as its head.
//! - Where the last heads are nodes, the title is theirs, and a line parts them from the columns before.
//! - A value fills its cell, and a bar gives its cell's length (`../cell.rs`).

mod ranges;
mod sets;

use super::{Colour, Pen, Scene, Setting, Shape, cell};
use crate::draw::geometry::{Point, Rect, point};
use crate::draw::metrics::Font;
use crate::draw::surface::Align;
use netsplit_protocols::picture::{Cell, Grid};
use netsplit_sim::card::{Item, text, words};
use netsplit_sim::{Bilingual, told};

/// The width of all columns together, and the height of a row, where there is room. All lengths are in pixels.
const LARGEST: Point = point(760.0, 140.0);
/// The largest box in one column.
const BOX: Point = point(230.0, 80.0);
/// A column is at least so wide before earlier ones are left out.
const NARROWEST: f64 = 72.0;
/// The height of the title and of the heads of the columns.
const HEAD: f64 = 22.0;
/// The distance between a node and its cells.
const GAP: f64 = 10.0;
/// From this width on, the messages beside the nodes have labels.
const WIDE: f64 = 760.0;

pub(super) fn lay_out(grid: &Grid, room: Rect, setting: &Setting, scene: &mut Scene) {
    let rows: Vec<_> = grid.rows.iter().filter(|(node, _)| setting.shows(*node)).collect();
    let room = scene.seat_below(&setting.shown(|node| rows.iter().all(|row| row.0 != node)), room, setting);
    let Some(seat) = rows.iter().map(|(node, _)| setting.seat_size(*node).x).reduce(f64::max) else { return };
    (scene.has_pills, scene.has_short_pills) = (room.size.x >= WIDE, true);
    if let Some(ranges) = ranges::of(grid) {
        return ranges::lay_out(&ranges, &rows, room, setting, scene);
    }
    if let Some(sets) = sets::of(grid) {
        return sets::lay_out(&sets, &rows, room, setting, scene);
    }
    scene.gutter = if scene.has_pills { 110.0 } else { room.size.x * 0.045 };
    let left = 1.33 * scene.gutter + seat + GAP;

    // The width does not depend on the columns, so the nodes stay when another one comes.
    let width = (room.size.x - left).min(LARGEST.x);
    let has_frames = grid.columns.iter().any(|head| frame_name(head).is_some());
    let of_nodes = grid.columns.iter().rev().take_while(|head| matches!(head[..], [Item::Node(_)])).count();
    let shows_all = has_frames || of_nodes > 0;
    let fitting = if shows_all { usize::MAX } else { ((width / NARROWEST) as usize).max(1) };
    let places = grid.columns.len().clamp(1, fitting);
    let first = grid.columns.len().saturating_sub(places);
    let cell = point(width / places as f64, ((room.size.y - 2.0 * HEAD) / rows.len() as f64).min(LARGEST.y));
    let size = point(left + width, 2.0 * HEAD + cell.y * rows.len() as f64);
    let corner = Rect { middle: room.middle, size }.corner().plus(point(left, 2.0 * HEAD));
    let gap = point((cell.x * cell.x / 1_200.0).max(cell.x - BOX.x), (cell.y * cell.y / 450.0).max(cell.y - BOX.y));
    let gap = point(gap.x.max(cell.x / 12.0), gap.y.max(cell.y / 12.0));
    let rect = |row: usize, column: usize, columns: usize| {
        let at = corner.plus(point(cell.x * column as f64, cell.y * row as f64));
        let whole = Rect::from_corner(at, point(cell.x * columns as f64, cell.y));
        Rect { size: whole.size.minus(gap), ..whole }
    };

    let body = Rect::between(point(corner.x, rect(0, 0, 1).corner().y), corner.plus(point(width, size.y - 2.0 * HEAD)));
    if has_frames {
        add_frames(&grid.columns, body, room, setting, scene);
    } else {
        let before = if of_nodes > 0 { places - of_nodes } else { 0 };
        let titled = Rect::between(body.at(before as f64 / places as f64, 0.0), body.at(1.0, 1.0));
        if before > 0 {
            let top = titled.corner().minus(point(0.0, 2.0 * HEAD));
            scene.shapes.push(Shape::line(top, titled.at(0.0, 1.0), Pen::solid(Colour::StrongLine, 1.0)));
        }
        scene.shapes.push(title(&grid.title, titled, setting));
    }
    for (column, head) in grid.columns[first..].iter().enumerate() {
        let at = rect(0, column, 1).at(0.5, 0.0).minus(point(0.0, 0.7 * HEAD));
        scene.shapes.extend(column_head(head, at, cell.x - 2.0, setting));
    }
    let mut arrows = Vec::new();
    for (row, (node, cells)) in rows.into_iter().enumerate() {
        let whole = rect(row, 0, places);
        let middle = point(corner.x - GAP - seat / 2.0, whole.middle.y);
        scene.seat(*node, Rect { middle, size: point(seat, setting.seat_size(*node).y.min(whole.size.y)) });
        if setting.is_down(*node) && cells.iter().all(|cell| cell.items.is_empty()) && cell.y >= 14.0 {
            let down = setting.lang.of(words("crashed", "已崩溃")).to_owned();
            scene.shapes.push(Shape::text(down, point(corner.x, middle.y), Align::Start, Font::Small, Colour::Muted));
        }
        let (mut end, mut placed) = (0, Vec::new());
        for cell in cells {
            let start = first.max(end);
            end = (end + cell.columns).min(grid.columns.len());
            if end > start && !cell.items.is_empty() {
                let rect = rect(row, start - first, end - start);
                cell::add(cell, rect, setting.is_down(*node), setting, &mut scene.shapes);
                placed.push(Placed { cell, head: &grid.columns[start], rect });
            }
        }
        arrows.extend(placed.iter().filter_map(|from| arrow(from, &placed, gap)));
    }
    scene.shapes.extend(arrows);
}

/// The title is a verb. With a subject, the heads below complete its sentence.
fn title(verb: &Bilingual, columns: Rect, setting: &Setting) -> Shape {
    let mut title = setting.lang.pick(told!([verb], "Each node {verb}:", "各节点{verb}："));
    if verb.en.is_empty() || Font::Small.width(&title) > columns.size.x {
        title = Font::Small.shortened(setting.lang.either(verb), columns.size.x);
    }
    Shape::text(title, columns.at(0.5, 0.0).minus(point(0.0, 1.8 * HEAD)), Align::Middle, Font::Small, Colour::Muted)
}

/// A cell that is drawn.
struct Placed<'a> {
    cell: &'a Cell,
    head: &'a [Item],
    rect: Rect,
}

/// The arrow to the cell that a cell names: straight across a wide gap, or else in a curve below the row.
fn arrow(from: &Placed, row: &[Placed], gap: Point) -> Option<Shape> {
    let named =
        from.cell.items.iter().find_map(|item| if let [_, .., last] = item.parts() { Some(last) } else { None })?;
    let is_named = |item: &Item| match (item, named) {
        (Item::Value(one), Item::Value(other)) => (&one.key, &one.text) == (&other.key, &other.text),
        // A cell under a node's name is an opinion of it, and not the node.
        (Item::Node(_), _) => false,
        _ => item == named,
    };
    let to = row.iter().find(|it| it.rect != from.rect && it.head.iter().chain(&it.cell.items).any(is_named))?;
    let (from, to, pen) = (from.rect, to.rect, Pen::solid(Colour::Text, (from.rect.size.y / 24.0).clamp(1.5, 3.0)));
    if (28.0..gap.x + 1.0).contains(&from.gap(to).x) {
        return Some(Shape::arrow(from.edge_toward(to.middle), to.grown(2.0).edge_toward(from.middle), pen));
    }
    let (start, end) = (from.at(0.5, 1.0), to.at(0.5, 1.0).minus(point(0.0, 3.0)));
    let control = start.toward(end, 0.7).plus(point(0.0, (1.4 * gap.y).min(50.0)));
    Some(Shape::Curve { start, control, end, pen, is_arrow: true })
}

fn frame_name(head: &[Item]) -> Option<&Bilingual> {
    if let [_, .., Item::Note(name)] = head { Some(name) } else { None }
}

/// The names of the frames stand in place of the title. `body` is the box of all cells.
fn add_frames(heads: &[Vec<Item>], body: Rect, room: Rect, setting: &Setting, scene: &mut Scene) {
    let mut end = 0.0;
    for columns in heads.chunk_by(|a, b| frame_name(a) == frame_name(b)) {
        let start = end;
        end += columns.len() as f64 / heads.len() as f64;
        let Some(name) = frame_name(&columns[0]) else { continue };
        let rect = Rect::between(body.at(start, 0.0).minus(point(0.0, 1.3 * HEAD)), body.at(end, 1.0));
        scene.shapes.push(Shape::Box { rect, corner: 10.0, fill: None, pen: Some(Pen::solid(Colour::Accent, 2.0)) });
        let name = Font::Name.shortened(setting.lang.either(name), room.size.x);
        let half = Font::Name.width(&name) / 2.0;
        let at = point(rect.middle.x.min(room.at(1.0, 0.0).x - half).max(half), rect.corner().y - 11.0);
        scene.shapes.push(Shape::text(name, at, Align::Middle, Font::Name, Colour::Accent));
    }
}

/// A node that has crashed is red, and has a cross: the truth that the rows can be compared with.
fn column_head(head: &[Item], at: Point, room: f64, setting: &Setting) -> Option<Shape> {
    let name = setting.lang.pick(text(&head[..head.len() - usize::from(frame_name(head).is_some())], setting.names));
    let (name, colour) = match head {
        [Item::Node(node)] if setting.is_down(*node) => (format!("{name} ×"), Colour::Danger),
        _ => (name, Colour::Text),
    };
    // The last words tell it from its neighbours: `before m` of `keys before m`.
    let rest =
        name.split_once(' ').map(|(_, rest)| rest).filter(|rest| rest.contains(' ') && Font::Name.width(&name) > room);
    let name = Some(Font::Name.shortened(rest.unwrap_or(&name), room))
        .filter(|name| name.chars().any(char::is_alphanumeric))?;
    Some(Shape::text(name, at, Align::Middle, Font::Name, colour))
}
