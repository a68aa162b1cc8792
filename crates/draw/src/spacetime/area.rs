//! The area that a label covers on the screen.

use crate::geometry::{Point, point};
use crate::phrase::HEIGHT;

/// The height of the names above the entries of a vector.
pub const NAMES: f64 = 14.0;

/// A rectangle, by two corners.
#[derive(Clone, Copy)]
pub struct Area {
    pub least: Point,
    pub most: Point,
}

impl Area {
    /// The area of a phrase, with margins at its ends, and above and below.
    pub fn of(at: Point, width: f64, beside: f64, above: f64) -> Area {
        let half = HEIGHT / 2.0 + above;
        Area { least: point(at.x - beside, at.y - half), most: point(at.x + width + beside, at.y + half) }
    }
    /// The same with room for names above it, if it has them.
    pub fn named(self, has_names: bool) -> Area {
        Area { least: self.least.minus(point(0.0, if has_names { NAMES } else { 0.0 })), ..self }
    }
    pub fn meets(self, other: Area) -> bool {
        let (a, b) = (self, other);
        a.least.x < b.most.x && b.least.x < a.most.x && a.least.y < b.most.y && b.least.y < a.most.y
    }
    pub fn holds(self, at: Point) -> bool {
        (self.least.x..=self.most.x).contains(&at.x) && (self.least.y..=self.most.y).contains(&at.y)
    }
    pub fn is_crossed(self, from: Point, to: Point) -> bool {
        let least = point(from.x.min(to.x), from.y.min(to.y));
        if !self.meets(Area { least, most: point(from.x.max(to.x), from.y.max(to.y)) }) {
            return false;
        }
        let corners = [self.least, self.most, point(self.least.x, self.most.y), point(self.most.x, self.least.y)];
        let left = corners.iter().filter(|corner| to.minus(from).cross(corner.minus(from)) < 0.0).count();
        left % 4 != 0
    }
}
