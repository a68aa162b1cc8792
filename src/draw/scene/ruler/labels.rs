//! Places a ruler's labels so that none overlaps another. One that finds no room is left out.

use crate::draw::geometry::{Point, Rect, point};
use crate::draw::scene::{Colour, Pen, Shape};

/// The free room at each end of a label, in pixels.
pub(super) const PADDING: f64 = 4.0;

pub(super) struct Labels {
    /// Labels stay between its left and right edges.
    plot: Rect,
    taken: Vec<Rect>,
    shapes: Vec<Shape>,
}

impl Labels {
    pub fn new(plot: Rect) -> Labels {
        Labels { plot, taken: Vec::new(), shapes: Vec::new() }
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
