//! Lays out a grid: the nodes in a column at the left, and their cells beside them.

use super::{Colour, Scene, Setting, Shape};
use crate::draw::geometry::{Point, Rect, point};
use crate::draw::metrics::Font;
use crate::draw::phrase::HEIGHT;
use crate::draw::surface::Align;
use netsplit_protocols::picture::{Cell, Emphasis, Grid};
use netsplit_sim::card::{Item, text, words};

/// The size of a cell where there is room, in pixels.
const CELL: Point = point(104.0, 58.0);
/// A column is at least so wide before earlier ones are left out.
const NARROWEST: f64 = 72.0;
/// The height of the title and of the heads of the columns.
const HEAD: f64 = 22.0;
/// The distance between two cells.
const GAP: f64 = 5.0;

pub(super) fn lay_out(grid: &Grid, room: Rect, setting: &Setting, scene: &mut Scene) {
    let rows: Vec<_> = grid.rows.iter().filter(|(node, _)| setting.shows(*node)).collect();
    let room = scene.seat_below(&setting.shown(|node| rows.iter().all(|row| row.0 != node)), room, setting);
    let Some(seat) = rows.iter().map(|(node, _)| setting.seat_size(*node).x).reduce(f64::max) else { return };
    scene.gutter = (room.size.x * 0.06).min(44.0);
    let left = scene.gutter + seat + 2.0 * GAP;

    // Columns of nodes are all there from the start. Others come one by one, and keep their places and widths meanwhile.
    let is_fixed = grid.columns.iter().all(|head| matches!(head[..], [Item::Node(_)])) && !grid.columns.is_empty();
    let fitting = (((room.size.x - left) / NARROWEST) as usize).max(1);
    let places = if is_fixed { grid.columns.len() } else { grid.columns.len().max(3).min(fitting) };
    let first = grid.columns.len().saturating_sub(places);
    let widest = if is_fixed { CELL.x } else { 1.5 * CELL.x };
    let cell = point(
        ((room.size.x - left) / places as f64).min(widest),
        ((room.size.y - 2.0 * HEAD) / rows.len() as f64).min(CELL.y),
    );
    let size = point(left + cell.x * places as f64, 2.0 * HEAD + cell.y * rows.len() as f64);
    let corner = Rect { middle: room.middle, size }.corner().plus(point(left, 2.0 * HEAD));
    let gap = GAP.min(cell.x / 8.0).min(cell.y / 8.0);
    let rect = |row: usize, column: usize, columns: usize| {
        let at = corner.plus(point(cell.x * column as f64, cell.y * row as f64));
        Rect::from_corner(at, point(cell.x * columns as f64, cell.y)).grown(-gap / 2.0)
    };

    let title = Font::Small.shortened(
        setting.lang.either(&grid.title),
        (size.x - left).min(cell.x * (grid.columns.len() - first) as f64 + left),
    );
    let title_at = rect(0, 0, grid.columns.len() - first).at(0.5, 0.0).minus(point(0.0, 1.6 * HEAD));
    scene.shapes.push(Shape::text(title, title_at, Align::Middle, Font::Small, Colour::Muted));
    for (column, head) in grid.columns[first..].iter().enumerate() {
        let at = rect(0, column, 1).at(0.5, 0.0).minus(point(0.0, 0.6 * HEAD));
        scene.shapes.extend(column_head(head, at, cell.x - 2.0, setting));
    }
    for (row, (node, cells)) in rows.into_iter().enumerate() {
        let middle = rect(row, 0, 1).at(0.0, 0.5).minus(point(2.0 * GAP + seat / 2.0, 0.0));
        scene.seat(*node, Rect { middle, size: point(seat, setting.seat_size(*node).y.min(cell.y - gap)) });
        if setting.is_down(*node) && cells.iter().all(|cell| cell.items.is_empty()) && cell.y >= 14.0 {
            let down = setting.lang.of(words("crashed", "已崩溃")).to_owned();
            scene.shapes.push(Shape::text(
                down,
                rect(row, 0, places).middle,
                Align::Middle,
                Font::Small,
                Colour::Muted,
            ));
        }
        let mut end = 0;
        for it in cells {
            let start: usize = end;
            end = (start + it.columns).min(grid.columns.len());
            if end > first.max(start) && !it.items.is_empty() {
                let start = start.max(first);
                add_cell(it, rect(row, start - first, end - start), setting, &mut scene.shapes);
            }
        }
    }
}

/// A node that has crashed is red, and has a cross: the truth that the rows can be compared with.
fn column_head(head: &[Item], at: Point, room: f64, setting: &Setting) -> Option<Shape> {
    let name = setting.lang.pick(text(head, setting.names));
    let (name, colour) = match head {
        [Item::Node(node)] if setting.is_down(*node) => (format!("{name} ×"), Colour::Danger),
        _ => (name, Colour::Text),
    };
    let name = Some(Font::Name.shortened(&name, room)).filter(|name| name.chars().any(char::is_alphanumeric))?;
    Some(Shape::text(name, at, Align::Middle, Font::Name, colour))
}

fn add_cell(cell: &Cell, rect: Rect, setting: &Setting, shapes: &mut Vec<Shape>) {
    let (ground, ink) = match cell.emphasis {
        Emphasis::Warning => (Colour::PaleWarning, Some(Colour::Warning)),
        Emphasis::Alarm => (Colour::Danger, Some(Colour::Surface)),
        Emphasis::Leading => (Colour::Text, Some(Colour::Surface)),
        _ => (Colour::Well, None),
    };
    shapes.push(Shape::filled(rect, 7.0_f64.min(rect.size.y / 4.0), ground));
    let Some((main, rest)) = cell.items.split_first().filter(|_| rect.size.y >= HEIGHT) else { return };
    let room = rect.size.x - 4.0;
    // On a strong ground, only values can be read in their own look.
    let rest: Vec<Item> = rest.iter().filter(|item| ink.is_none() || matches!(item, Item::Value(_))).cloned().collect();
    let below = Some(setting.phrase(&rest, room))
        .filter(|it| !it.is_cut && it.width > 0.0 && rect.size.y >= 2.0 * HEIGHT + 4.0);
    let at = rect.middle.minus(point(0.0, if below.is_some() { HEIGHT / 2.0 + 1.0 } else { 0.0 }));
    shapes.extend(below.map(|phrase| Shape::phrase(phrase, at.plus(point(0.0, HEIGHT + 1.0)), Align::Middle)));
    let Some(ink) = ink.filter(|_| !matches!(main, Item::Value(_))) else {
        let mut phrase = setting.phrase(std::slice::from_ref(main), room);
        // A tick alone says enough.
        if phrase.is_cut && matches!(main, Item::Yes(_)) {
            phrase = setting.phrase(&[Item::yes(words("", ""))], room);
        }
        return shapes.push(Shape::phrase(phrase, at, Align::Middle));
    };
    let word = setting.lang.pick(text(std::slice::from_ref(main), setting.names));
    let crown = if cell.emphasis == Emphasis::Leading { 16.0 } else { 0.0 };
    let word = match Font::SmallStrong.width(&word) + crown <= room {
        true => word,
        // The first letter still tells it from its neighbours without colour.
        false => word.chars().take(usize::from(crown == 0.0 && room >= 14.0)).flat_map(char::to_uppercase).collect(),
    };
    let width = Font::SmallStrong.width(&word);
    if crown > 0.0 {
        shapes.push(Shape::Crown {
            at: at.minus(point(if width > 0.0 { width / 2.0 + 2.0 } else { 0.0 }, 0.0)),
            colour: ink,
        });
    }
    shapes.push(Shape::text(word, at.plus(point(crown / 2.0, 0.0)), Align::Middle, Font::SmallStrong, ink));
}
