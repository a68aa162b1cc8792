//! Places a ruler's labels so that none overlaps another. One that finds no room is left out.

use crate::geometry::{Point, Rect, point};
use crate::scene::shape::{Colour, Pen, Shape};
use netsplit_text::SharedSort;

/// The free room at each end of a label, in pixels.
pub(super) const PADDING: f64 = 4.0;
/// A line stops so far from a label.
const CLEARANCE: f64 = 3.0;

pub(super) struct Labels {
    /// Labels stay between its left and right edges.
    plot: Rect,
    /// Small boxes that cover the arrows.
    arrows: Vec<Rect>,
    /// The bars, which the lines through all lanes pass behind.
    bars: Vec<Rect>,
    taken: Vec<Rect>,
    shapes: Vec<Shape>,
}

impl Labels {
    pub fn new(plot: Rect) -> Labels {
        Labels { plot, arrows: Vec::new(), bars: Vec::new(), taken: Vec::new(), shapes: Vec::new() }
    }

    /// Labels that have a choice keep off this arrow.
    pub fn avoid(&mut self, [start, end]: [Point; 2]) {
        self.arrows.extend(start.boxes_along(start.toward(end, 0.5), end));
    }
    pub fn hide_lines_behind(&mut self, bar: Rect) {
        self.bars.push(bar);
    }

    /// Whether a word is written at this height.
    pub fn has_word(&self, word: &str, y: f64) -> bool {
        self.shapes.iter().any(|it| matches!(it, Shape::Text { text, at, .. } if text == word && at.y == y))
    }

    /// Adds the first of some labels that has room, and prefers one that no arrow meets.
    pub fn place_any(&mut self, labels: &[Shape], ground: Option<Colour>) -> bool {
        let is_clear =
            |label: &&Shape| label.label_rect().is_some_and(|it| !self.arrows.iter().any(|a| a.overlaps(it)));
        let (clear, crossed): (Vec<_>, Vec<_>) = labels.iter().partition(is_clear);
        clear.into_iter().chain(crossed).any(|label| self.place(label.clone(), ground))
    }

    /// A line from `top` down through all lanes, with a gap at each label and each bar that it meets.
    pub fn line_from(&self, top: Point, pen: Pen) -> Vec<Shape> {
        let bottom = self.plot.at(0.0, 1.0).y + 2.0;
        let labels = self.taken.iter().map(|rect| Rect { size: rect.size.plus(point(-2.0, 2.0 * CLEARANCE)), ..*rect });
        let is_met = |rect: &Rect| (rect.middle.x - top.x).abs() < rect.size.x / 2.0 - 1.0;
        let mut gaps: Vec<Rect> = labels.chain(self.bars.iter().copied()).filter(is_met).collect();
        gaps.shared_sort_by(|a, b| a.corner().y.total_cmp(&b.corner().y));
        let (mut parts, mut start) = (Vec::new(), top.y);
        for (end, next) in gaps.iter().map(|gap| (gap.corner().y, gap.at(0.0, 1.0).y)).chain([(bottom, bottom)]) {
            // A speck between two labels would look like a part of them.
            if start + CLEARANCE < end.min(bottom) {
                parts.push(Shape::line(point(top.x, start), point(top.x, end.min(bottom)), pen));
            }
            start = start.max(next);
        }
        parts
    }

    /// Adds a label if its place is free. A `ground` hides the lines behind it.
    pub fn place(&mut self, label: Shape, ground: Option<Colour>) -> bool {
        let Some(rect) = label.label_rect() else { return false };
        let padded = Rect { size: rect.size.plus(point(2.0 * PADDING, 0.0)), ..rect };
        let is_inside = (padded.middle.x - self.plot.middle.x).abs() <= (self.plot.size.x - padded.size.x) / 2.0 + 0.01;
        if !is_inside || self.taken.iter().any(|other| other.overlaps(padded)) {
            return false;
        }
        self.taken.push(padded);
        let backing = Rect { size: point(padded.size.x - 2.0, 17.0), ..padded };
        self.shapes.extend(ground.map(|ground| Shape::filled(backing, 4.0, ground)));
        self.shapes.push(label);
        true
    }

    /// Adds a label at its own height, so that it covers `x`: with its middle if it can, or else with one of its ends.
    pub fn place_near(&mut self, label: &Shape, x: f64, ground: Option<Colour>) -> bool {
        let Some(rect) = label.label_rect() else { return false };
        let reach = ((self.plot.size.x - rect.size.x) / 2.0 - PADDING).max(0.0);
        [0.0, 0.5, -0.5].into_iter().any(|shift| {
            let middle = self.plot.middle.x + (x + shift * rect.size.x - self.plot.middle.x).clamp(-reach, reach);
            let mut moved = label.clone();
            if let Shape::Text { at, .. } | Shape::Phrase { at, .. } = &mut moved {
                at.x = middle - rect.size.x / 2.0;
            }
            self.place(moved, ground)
        })
    }

    /// Joins a label to what it names.
    pub fn tie(&mut self, from: Point, to: Point, ink: Colour) {
        self.shapes.push(Shape::line(from, to.toward(from, 0.3), Pen::solid(ink, 1.25)));
    }

    /// They are painted last, over all lines.
    pub fn into_shapes(self) -> Vec<Shape> {
        self.shapes
    }
}
