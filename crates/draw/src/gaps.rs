//! Lines that pass behind words: they have a gap wherever they would strike one out.

use super::Surface;
use super::geometry::{Point, Rect};

/// A curve is looked at in steps of about so many pixels.
const STEP: f64 = 2.0;
/// A line is not thin, so its middle stays so far from a word.
const CLEARANCE: f64 = 1.5;

/// Adds a quadratic Bézier curve to the path, without the parts that lie in the boxes of `words`.
pub(super) fn add_curve(surface: &Surface, [start, control, end]: [Point; 3], words: &[Rect]) {
    let add_part = |from: f64, to: f64| {
        let (first, last) = (start.along_curve(control, end, from), start.along_curve(control, end, to));
        let control = start.toward(control, from).toward(control.toward(end, from), to);
        surface.move_to(first.x, first.y);
        surface.curve_to(control.x, control.y, last.x, last.y);
    };
    let bounds = Rect::between(start.min(control).min(end), start.max(control).max(end));
    let near: Vec<Rect> = words.iter().map(|it| it.grown(CLEARANCE)).filter(|it| it.overlaps(bounds)).collect();
    if near.is_empty() {
        return add_part(0.0, 1.0);
    }
    let steps = ((start.distance(control) + control.distance(end)) / STEP).ceil().max(1.0);
    // The share of the way at which the open part began.
    let mut begun = None;
    for step in 0..=steps as u32 {
        let share = f64::from(step) / steps;
        let at = start.along_curve(control, end, share);
        if !near.iter().any(|it| it.contains(at)) {
            begun.get_or_insert(share);
        } else if let Some(from) = begun.take() {
            add_part(from, share - 1.0 / steps);
        }
    }
    if let Some(from) = begun {
        add_part(from, 1.0);
    }
}

/// The same curve, shortened until the head of an arrow at its end lies on no word. At least a fifth of it remains.
pub(super) fn before_words([start, control, end]: [Point; 3], head: f64, words: &[Rect]) -> [Point; 3] {
    let until = |share: f64| [start, start.toward(control, share), start.along_curve(control, end, share)];
    let is_clear = |[_, control, tip]: &[Point; 3]| {
        let middle = tip.minus(tip.minus(*control).unit().times(head / 2.0));
        !words.iter().any(|word| word.grown(head / 4.0).contains(middle) || word.contains(*tip))
    };
    (8..=40).rev().map(|step| until(f64::from(step) / 40.0)).find(is_clear).unwrap_or([start, control, end])
}
