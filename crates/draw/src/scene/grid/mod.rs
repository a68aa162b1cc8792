//! Lays out a grid: the nodes in a ring at the left, and their cells beside them. Some items decide more than their own look:
//!
//! - Heads such as `a` `to` `m` are ranges of keys (`ranges.rs`).
//! - Two heads that end in votes are two sets of nodes (`sets.rs`).
//! - Neighbouring heads that end in the same note share a frame, with the note as its name.
//! - A group in a cell, such as `waits for` `post`, is an arrow to the cell of its row that has the last item, or has it as its head.
//! - Where the last heads are nodes, the title is theirs, and a line parts them from the columns before.
//! - A value fills its cell, and a bar gives its cell's length (`../cell.rs`).

mod ranges;
mod sets;

use super::room::{CLIENT, strips};
use super::rows::indent;
use super::sides::{gather, without_rows};
use super::{Colour, Pen, Scene, Setting, Shape, cell};
use crate::geometry::{Point, Rect, point};
use crate::metrics::Font;
use crate::surface::Align;
use crate::wording::{Term, say};
use netsplit_protocols::picture::{Cell, Emphasis, Grid};
use netsplit_sim::card::{Item, text};
use netsplit_sim::{Bilingual, NodeId, told};

/// The width of all columns together, and the height of a row, where there is room. All lengths are in pixels.
const LARGEST: Point = point(560.0, 130.0);
/// The least and the greatest width of the ring of nodes, which their messages cross.
const RING: (f64, f64) = (76.0, 400.0);
/// The room at each side of that ring for the halo of a node.
const HALO: f64 = 14.0;
/// A column is at least so wide before earlier ones are left out.
const NARROWEST: f64 = 68.0;
/// The height of the title and of the heads of the columns, and the greatest height of a row's background.
const HEAD: f64 = 22.0;
const BAND: f64 = 60.0;
/// Where rows would be lower, the title gives way to them.
const LOW_ROW: f64 = 20.0;
/// From this width on, clients stand beside the nodes.
const WIDE: f64 = 700.0;

pub(super) fn lay_out(grid: &Grid, room: Rect, setting: &Setting, scene: &mut Scene) {
    let mut rows: Vec<_> = grid.rows.iter().filter(|(node, _)| setting.shows(*node)).collect();
    gather(&mut rows, |row| row.0, setting);
    let servers: Vec<NodeId> = rows.iter().map(|row| row.0).collect();
    let mut clients = setting.shown(|node| !servers.contains(&node));
    (scene.has_pills, scene.has_short_pills) = (room.size.x >= WIDE || rows.len() <= 4, true);
    if let Some(ranges) = ranges::of(grid).filter(|_| !rows.is_empty()) {
        let room = scene.seat_below_columns(&clients, (&servers, ranges::width(room)), room, setting);
        return ranges::lay_out(&ranges, &rows, room, setting, scene);
    }
    if let Some(sets) = sets::of(grid, setting).filter(|_| !rows.is_empty()) {
        if setting.has_inboxes {
            let room = scene.seat_around(&clients, &servers, room, setting);
            return sets::lay_out_in_rows(&sets, &rows, room, setting, scene);
        }
        let width = sets::width(rows.len(), room);
        let room = if setting.planned.is_empty() {
            scene.seat_clients_below(&clients, width, room, setting)
        } else {
            scene.seat_below_columns(&clients, (&servers, width), room, setting)
        };
        return sets::lay_out(&sets, &rows, room, setting, scene);
    }
    let is_beside = room.size.x >= WIDE
        && !setting.has_inboxes
        && !clients.is_empty()
        && clients.iter().all(|node| setting.is_client(*node))
        && CLIENT.y * clients.len() as f64 <= room.size.y - 2.0 * HEAD;
    let others = if is_beside { without_rows(&mut clients, &servers, setting) } else { std::mem::take(&mut clients) };
    let room = scene.seat_around(&others, &servers, room, setting);
    let beside = if is_beside { 0.2 * room.size.x } else { 0.0 };

    // The last nodes lose their columns with their rows.
    let is_hidden = |head: &&Vec<Item>| matches!(head[..], [Item::Node(node)] if !setting.shows(node));
    let heads = &grid.columns[..grid.columns.len() - grid.columns.iter().rev().take_while(is_hidden).count()];
    // The widths do not depend on columns that come and go, so the nodes stay.
    let shows_all = setting.is_of_problem || has_frames(heads) || node_columns(heads) > 0;
    let needed = NARROWEST * if shows_all { heads.len().max(4) as f64 } else { 4.0 };
    let free = room.size.x - beside;
    let ring = if setting.has_inboxes { RING.0 } else { (0.4 * free).min(free - needed).clamp(RING.0, RING.1) };
    let width = if setting.has_inboxes { free - ring } else { (free - ring).min(LARGEST.x.max(needed)) };
    let is_low = !shows_all && room.size.y - 2.0 * HEAD < LOW_ROW * rows.len() as f64;
    let top = if is_low { HEAD } else { 2.0 * HEAD };
    let height = (room.size.y - top).min(LARGEST.y * rows.len() as f64);
    let body = Rect { middle: room.below(top).middle, size: point(beside + ring + width, height) };
    let fitting = if shows_all { usize::MAX } else { ((width / NARROWEST) as usize).max(1) };
    let first = heads.len().saturating_sub(fitting);
    let band = (0.92 * height / rows.len().max(1) as f64).min(BAND);
    let mut all_cells: Option<Rect> = None;
    for (nth, ((node, cells), strip)) in rows.iter().copied().zip(strips(body, rows.len())).enumerate() {
        let size = setting.seat_size(*node).min(point(ring, if is_low { band } else { 0.9 * band }));
        let outer = (size.x + band - size.y).min(ring);
        let indent = match rows.len() {
            _ if setting.has_inboxes => 1.0,
            // No node stands in the way of a message, so the rows can line up.
            ..=2 => 0.5,
            count => indent(nth, count),
        };
        let halo = if setting.has_inboxes { 0.0 } else { HALO.min((ring - outer) / 8.0) };
        let left = strip.at(0.0, 0.5).plus(point(beside + halo + (ring - outer - 2.0 * halo) * indent, 0.0));
        let end = strip.at(1.0, 0.5).plus(point(0.0, band / 2.0));
        let leads = cells.iter().any(|cell| cell.emphasis == Emphasis::Leading);
        scene.seat_server(*node, Rect { middle: left.plus(point(outer / 2.0, 0.0)), size }, leads, setting);
        scene.band(
            Rect::between(left.minus(point(0.0, band / 2.0)), end),
            (!setting.is_down(*node)).then_some(Colour::Well),
        );
        let row = Rect::between(end.minus(point(width, band)), end);
        add_row(*node, cells, (heads, first), row, setting, scene);
        all_cells = Some(row.union(all_cells.unwrap_or(row)));
    }
    if let Some(cells) = all_cells {
        add_heads(&grid.title, &heads[first..], cells, room, setting, scene);
    }
    scene.seat_clients(&clients, &servers, Rect::from_corner(body.corner(), point(1.3 * CLIENT.x, height)), setting);
    scene.claim_rows(&servers, body);
    // The edge of a side's ground must not run through the heads.
    if let Some(first) = servers.first().filter(|_| !setting.has_inboxes) {
        scene.claim(*first, Rect::from_corner(body.corner().minus(point(0.0, top + 6.0)), point(body.size.x, top)));
    }
}

/// The cells of a node from the column `first` on, and the arrows between them.
fn add_row(
    node: NodeId,
    cells: &[Cell],
    (heads, first): (&[Vec<Item>], usize),
    row: Rect,
    setting: &Setting,
    scene: &mut Scene,
) {
    if setting.is_down(node) && cells.iter().all(|cell| cell.items.is_empty()) && row.size.y >= 14.0 {
        let down = say(setting.lang, Term::Down).to_owned();
        scene.shapes.push(Shape::text(down, row.middle, Align::Middle, Font::SmallStrong, Colour::Danger));
    }
    let share = |column: usize| (column - first) as f64 / (heads.len() - first) as f64;
    let (mut end, mut placed) = (0, Vec::new());
    for cell in cells {
        let start = first.max(end);
        end = (end + cell.columns).min(heads.len());
        if end > start && !cell.items.is_empty() {
            let slot = Rect::between(row.at(share(start), 0.0), row.at(share(end), 1.0));
            // In a narrow column, a word needs all the room that there is.
            let width = if slot.size.x < NARROWEST { slot.size.x - 1.0 } else { 0.93 * slot.size.x };
            let rect = cell::fitted(cell, Rect { size: point(width, 0.93 * slot.size.y), ..slot }, setting);
            cell::add(cell, rect, setting.is_down(node), setting, &mut scene.shapes);
            placed.push(Placed { cell, head: &heads[start], rect });
        }
    }
    scene.shapes.extend(placed.iter().filter_map(|from| arrow(from, &placed)));
}

/// The title or the frames, and the heads. `body` is the box of all cells.
fn add_heads(verb: &Bilingual, heads: &[Vec<Item>], body: Rect, room: Rect, setting: &Setting, scene: &mut Scene) {
    let count = heads.len().max(1) as f64;
    if has_frames(heads) {
        add_frames(heads, body, room, setting, scene);
    } else {
        let before = if node_columns(heads) > 0 { heads.len() - node_columns(heads) } else { 0 };
        let titled = Rect::between(body.at(before as f64 / count, 0.0), body.at(1.0, 1.0));
        if before > 0 {
            let top = titled.corner().minus(point(0.0, 2.0 * HEAD));
            scene.shapes.push(Shape::line(top, titled.at(0.0, 1.0), Pen::solid(Colour::StrongLine, 1.0)));
        }
        if body.corner().y - room.corner().y >= 2.0 * HEAD - 0.5 {
            scene.shapes.push(title(verb, titled, setting));
        }
    }
    for (column, head) in heads.iter().enumerate() {
        let at = body.at((column as f64 + 0.5) / count, 0.0).minus(point(0.0, 0.7 * HEAD));
        scene.shapes.extend(column_head(head, at, body.size.x / count - 2.0, setting));
    }
}

fn has_frames(heads: &[Vec<Item>]) -> bool {
    heads.iter().any(|head| frame_name(head).is_some())
}

/// How many of the last heads are nodes.
fn node_columns(heads: &[Vec<Item>]) -> usize {
    heads.iter().rev().take_while(|head| matches!(head[..], [Item::Node(_)])).count()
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
fn arrow(from: &Placed, row: &[Placed]) -> Option<Shape> {
    let named =
        from.cell.items.iter().find_map(|item| if let [_, .., last] = item.parts() { Some(last) } else { None })?;
    let is_named = |item: &Item| match (item, named) {
        (Item::Value(one), Item::Value(other)) => (&one.key, &one.text) == (&other.key, &other.text),
        // A cell under a node's name is an opinion of it, and not the node.
        (Item::Node(_), _) => false,
        _ => item == named,
    };
    let to = row.iter().find(|it| it.rect != from.rect && it.head.iter().chain(&it.cell.items).any(is_named))?;
    let (from, to, pen) = (from.rect, to.rect, Pen::solid(Colour::Text, 1.5));
    let are_neighbours = row.iter().filter(|it| it.rect.overlaps(from.union(to))).count() == 2;
    if are_neighbours && from.gap(to).x >= 16.0 {
        return Some(Shape::arrow(from.edge_toward(to.middle), to.grown(2.0).edge_toward(from.middle), pen));
    }
    let (start, end) = (from.at(0.5, 1.0), to.at(0.5, 1.0));
    let control = start.toward(end, 0.7).plus(point(0.0, 0.6 * from.size.y));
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
        let rect =
            Rect::between(body.at(start, 0.0).minus(point(0.0, 1.3 * HEAD)), body.at(end, 1.0).plus(point(0.0, 5.0)));
        scene.shapes.push(Shape::Box {
            rect,
            corner: 10.0,
            fill: None,
            pen: Some(Pen::solid(Colour::StrongLine, 1.25)),
        });
        let name = Font::Name.shortened(setting.lang.either(name), room.size.x);
        let half = Font::Name.width(&name) / 2.0;
        let at = point(rect.middle.x.min(room.at(1.0, 0.0).x - half).max(half), rect.corner().y - 11.0);
        scene.shapes.push(Shape::text(name, at, Align::Middle, Font::Name, Colour::Text));
    }
}

/// A node that has crashed is red, and has a cross: the truth that the rows can be compared with.
fn column_head(head: &[Item], at: Point, room: f64, setting: &Setting) -> Option<Shape> {
    let name = setting.lang.pick(text(&head[..head.len() - usize::from(frame_name(head).is_some())], setting.names));
    let (name, colour) = match head {
        [Item::Node(node)] if setting.is_down(*node) => (format!("{name} ×"), Colour::Danger),
        _ => (name, Colour::Text),
    };
    let name = Some(Font::Name.shortened(&name, room)).filter(|name| name.chars().any(char::is_alphanumeric))?;
    Some(Shape::text(name, at, Align::Middle, Font::Name, colour))
}
