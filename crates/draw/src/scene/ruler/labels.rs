//! Places a ruler's labels so that none overlaps another. One that finds no room is left out.

use crate::geometry::{Point, Rect, point};
use crate::scene::shape::{Colour, Pen, Shape};

/// The free room at each end of a label, in pixels.
pub(super) const PADDING: f64 = 4.0;
/// A line stops so far from the middle of a label.
const CLEARANCE: f64 = 17.0;

pub(super) struct Labels {
    /// Labels stay between its left and right edges.
    plot: Rect,
    /// Where the lines through all lanes are: true time, and the stamps.
    lines: Vec<f64>,
    taken: Vec<Rect>,
    shapes: Vec<Shape>,
}

impl Labels {
    pub fn new(plot: Rect, lines: Vec<f64>) -> Labels {
        Labels { plot, lines, taken: Vec::new(), shapes: Vec::new() }
    }

    /// Whether no line through all lanes would meet a label.
    pub fn is_clear(&self, label: &Shape) -> bool {
        label
            .label_rect()
            .is_some_and(|rect| self.lines.iter().all(|x| (x - rect.middle.x).abs() > rect.size.x / 2.0 + 2.0))
    }

    /// Adds the first of some labels that has room, and prefers one that no line meets.
    pub fn place_any(&mut self, labels: &[(Shape, Colour)]) -> bool {
        let (clear, crossed): (Vec<_>, Vec<_>) = labels.iter().partition(|(label, _)| self.is_clear(label));
        clear.into_iter().chain(crossed).any(|(label, ground)| self.place(label.clone(), Some(*ground)))
    }

    /// A line from `top` down through all lanes, with a gap round each label that it meets.
    pub fn line_from(&self, top: Point, pen: Pen) -> Vec<Shape> {
        let bottom = self.plot.at(0.0, 1.0).y + 2.0;
        let met = self.taken.iter().filter(|rect| {
            (top.y..bottom).contains(&rect.middle.y) && (rect.middle.x - top.x).abs() < rect.size.x / 2.0
        });
        let mut gaps: Vec<f64> = met.map(|rect| rect.middle.y).collect();
        gaps.sort_by(f64::total_cmp);
        let starts = [top.y].into_iter().chain(gaps.iter().map(|y| y + CLEARANCE));
        let ends = gaps.iter().map(|y| y - CLEARANCE).chain([bottom]);
        let parts = starts.zip(ends).filter(|(start, end)| start < end);
        parts.map(|(start, end)| Shape::line(point(top.x, start), point(top.x, end), pen)).collect()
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
        self.shapes.push(Shape::line(from, to.toward(from, 0.3), Pen::solid(ink, 2.0)));
    }

    /// They are painted last, over all lines.
    pub fn into_shapes(self) -> Vec<Shape> {
        self.shapes
    }
}
