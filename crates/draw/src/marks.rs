//! The marks that mean the same in every drawing: a value, a lost message, a node that is down, and a partition.

use super::geometry::{Point, Rect, point};
use super::{Palette, Surface, signs};

/// How long a tooth of a partition's break is, and how far it stands out, in pixels.
const TOOTH: Point = point(6.0, 2.25);

/// The box of a value: solid if it is committed, and dashed until then.
pub(super) fn value(surface: &Surface, palette: &Palette, rect: Rect, tone: usize, is_settled: bool) {
    surface.round_rect(rect.grown(-0.5), (rect.size.y / 4.0).min(7.0));
    surface.fill(&if is_settled { palette.fill(tone).clone() } else { palette.pale(tone) });
    surface.dashes(if is_settled { &[] } else { &[4.0, 3.0] });
    surface.stroke(&palette.tones[tone], if is_settled { 0.75 } else { 1.25 });
    surface.dashes(&[]);
}

/// A red cross at each place where a message is lost. `size` is half its width.
pub(super) fn lost(surface: &Surface, palette: &Palette, places: impl IntoIterator<Item = Point>, size: f64) {
    surface.begin_path();
    for at in places {
        signs::cross(surface, at, size);
    }
    surface.stroke(&palette.lost, 0.45 * size);
}

/// A cross on a red disc: this node is down.
pub(super) fn down(surface: &Surface, palette: &Palette, at: Point, radius: f64) {
    surface.disc(at.x, at.y, radius);
    surface.fill(&palette.danger);
    surface.begin_path();
    signs::cross(surface, at, 0.4 * radius);
    surface.stroke(&palette.surface, 0.23 * radius);
}

/// The break between two sides of a partition. It passes behind `words`.
pub(super) fn partition(surface: &Surface, palette: &Palette, start: Point, end: Point, words: &[Rect]) {
    let across = end.minus(start).unit().right();
    let teeth = 2 * (start.distance(end) / TOOTH.x / 2.0).max(1.0) as u32;
    surface.begin_path();
    let mut is_open = false;
    for nth in 0..=teeth {
        let at = start.toward(end, f64::from(nth) / f64::from(teeth));
        let tip = at.plus(across.times(if nth % 2 == 0 { TOOTH.y } else { -TOOTH.y }));
        let was_open = std::mem::replace(&mut is_open, !words.iter().any(|word| word.grown(2.0).contains(tip)));
        if was_open && is_open { surface.line_to(tip.x, tip.y) } else { surface.move_to(tip.x, tip.y) }
    }
    surface.stroke(&palette.danger, 1.5);
}
