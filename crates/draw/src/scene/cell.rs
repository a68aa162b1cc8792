//! Lays out one cell of a grid, or a large entry of a pipeline: its content, and a line below.

use crate::geometry::{Point, Rect, point};
use crate::metrics::Font;
use crate::phrase::HEIGHT;
use crate::scene::setting::Setting;
use crate::scene::shape::{Colour, Shape};
use crate::surface::Align;
use netsplit_analysis::picture::{tone, value_text};
use netsplit_protocols::picture::{Cell, Emphasis};
use netsplit_sim::card::{Item, text, words};
use std::slice::from_ref;

/// The room for a crown, and the height of a line of a wrapped text, in pixels.
const CROWN: f64 = 18.0;
const LINE: f64 = 15.0;

/// The box in the middle of `slot` that a cell's text needs. A bar and a cell of several columns say something by their length.
pub(super) fn fitted(cell: &Cell, slot: Rect, setting: &Setting) -> Rect {
    let (main, rest) = cell.items.split_at(cell.items.len().min(1));
    let width = |items: &[Item], font: Font| {
        font.width(&setting.lang.pick(text(items, setting.names))).max(setting.phrase(items, f64::MAX).width)
    };
    let crown = if cell.emphasis == Emphasis::Leading { CROWN } else { 0.0 };
    let needed = (width(main, Font::Caption) + crown).max(width(rest, Font::Small)) + 18.0;
    let is_wrapped = Font::Small.width(&setting.lang.pick(text(main, setting.names))) + crown + 4.0 > slot.size.x;
    let lines = 1 + usize::from(!rest.is_empty()) + usize::from(is_wrapped);
    let has_length = cell.columns > 1 || matches!(main, [Item::Bar { .. }]);
    // Values have frames, which must not touch.
    let padding = if rest.iter().any(is_value) { 22.0 } else { 16.0 };
    let size = point(if has_length { slot.size.x } else { needed.max(44.0) }, LINE * lines as f64 + padding);
    Rect { size: size.min(slot.size), ..slot }
}

pub(super) fn add(cell: &Cell, mut rect: Rect, is_down: bool, setting: &Setting, shapes: &mut Vec<Shape>) {
    let Some((main, rest)) = cell.items.split_first() else { return };
    let has_more_values = rest.iter().any(is_value);
    let fill = match (cell.emphasis, main) {
        (Emphasis::Warning, _) => Colour::PaleWarning,
        (Emphasis::Alarm, _) => Colour::Danger,
        (Emphasis::Leading, _) => Colour::Text,
        (_, Item::Value(_)) if has_more_values => Colour::Well,
        (_, Item::Value(value)) if value.settled => Colour::Tone(tone(value)),
        (_, Item::Value(value)) => Colour::PaleTone(tone(value)),
        (_, Item::Bar { .. }) if !is_down => Colour::Line,
        (_, Item::Group(_)) => Colour::Accent,
        _ => Colour::Well,
    };
    let ink = if fill == Colour::Well && matches!(main, Item::Note(_)) { Colour::Muted } else { fill.text() };
    if let Item::Bar { value, of } = main {
        rect = Rect::between(rect.corner(), rect.at(0.1 + 0.9 * (*value as f64 / (*of).max(1) as f64).min(1.0), 1.0));
    }
    shapes.push(match fill {
        Colour::Tone(tone) => Shape::Value { rect, tone, is_settled: true },
        Colour::PaleTone(tone) => Shape::Value { rect, tone, is_settled: false },
        _ => Shape::filled(rect, (rect.size.y / 4.0).min(7.0), fill),
    });
    if rect.size.y < HEIGHT {
        return;
    }

    let width = rect.size.x - if rect.size.x < 60.0 { 2.0 } else { 4.0 };
    let at = rect.middle.plus(point(0.0, rect.size.y / 2.0 - HEIGHT / 2.0 - 2.0));
    let below = if has_more_values {
        // On a strong ground, only values can be read in their own look.
        let rest: Vec<Item> = rest.iter().filter(|item| fill == Colour::Well || is_value(item)).cloned().collect();
        Some(setting.phrase(&rest, width)).filter(|it| !it.is_cut).map(|it| Shape::phrase(it, at, Align::Middle))
    } else {
        // An outcome is kept where its reason has no room.
        let outcome = rest.last().filter(|item| matches!(item, Item::Yes(_))).map(from_ref);
        [rest].into_iter().chain(outcome).find_map(|items| {
            let line = setting.lang.pick(text(items, setting.names));
            let fits = !line.is_empty() && Font::Small.width(&line) <= width;
            fits.then(|| Shape::text(line, at, Align::Middle, Font::Small, ink))
        })
    };
    let below = below.filter(|_| rect.size.y >= 2.0 * HEIGHT + 3.0);
    let room = match below {
        Some(_) => Rect {
            middle: rect
                .middle
                .minus(point(0.0, if has_more_values { at.y - rect.middle.y } else { HEIGHT / 2.0 - 1.0 })),
            size: point(width, (rect.size.y - HEIGHT).min(2.0 * LINE + 4.0)),
        },
        None => Rect { size: point(width, rect.size.y), ..rect },
    };
    shapes.extend(below);
    let word = match main {
        Item::Value(value) if !has_more_values => setting.lang.pick(value_text(value)),
        Item::Bar { value, .. } => value.to_string(),
        Item::Text(word) | Item::Note(word) => setting.lang.either(word).to_owned(),
        _ if fill == Colour::Well || is_value(main) => return shapes.push(own_look(main, room.middle, width, setting)),
        _ => setting.lang.pick(text(from_ref(main), setting.names)),
    };
    let fonts: &[Font] = match main {
        Item::Note(_) => &[Font::Small],
        Item::Value(_) | Item::Bar { .. } if room.size.y >= 40.0 && rest.is_empty() => {
            &[Font::Large, Font::Caption, Font::SmallStrong]
        }
        _ => &[Font::Caption, Font::SmallStrong],
    };
    write(&word, fonts, room, ink, cell.emphasis == Emphasis::Leading, shapes);
}

fn is_value(item: &Item) -> bool {
    matches!(item, Item::Value(_))
}

fn own_look(item: &Item, at: Point, width: f64, setting: &Setting) -> Shape {
    let mut phrase = setting.phrase(from_ref(item), width);
    // A tick alone says enough.
    if phrase.is_cut && matches!(item, Item::Yes(_)) {
        phrase = setting.phrase(&[Item::yes(words("", ""))], width);
    }
    Shape::phrase(phrase, at, Align::Middle)
}

/// Writes in the first font that fits, or else small and on two lines.
fn write(word: &str, fonts: &[Font], room: Rect, ink: Colour, has_crown: bool, shapes: &mut Vec<Shape>) {
    let crown = if has_crown { CROWN } else { 0.0 };
    let width = room.size.x - crown;
    let font = fonts.iter().copied().find(|font| font.width(word) + 4.0 <= width).unwrap_or(Font::Small);
    let mut lines = font.wrapped(word, width, if room.size.y >= 2.0 * LINE + 4.0 { 2 } else { 1 });
    if lines == ["…"] {
        // The first letter still tells it from its neighbours without colour.
        lines = vec![word.chars().take(1).collect()];
    }
    if has_crown {
        let widest = lines.iter().map(|line| font.width(line)).fold(0.0, f64::max);
        shapes.push(Shape::Crown { at: room.middle.minus(point(widest / 2.0 + 2.0, 0.0)), colour: ink });
    }
    let top = room.middle.plus(point(crown / 2.0, -LINE * (lines.len() - 1) as f64 / 2.0));
    for (nth, line) in lines.into_iter().enumerate() {
        shapes.push(Shape::text(line, top.plus(point(0.0, LINE * nth as f64)), Align::Middle, font, ink));
    }
}
