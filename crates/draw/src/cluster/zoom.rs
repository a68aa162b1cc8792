//! Zooms and pans the cluster view. The point under a finger stays under it.

use crate::geometry::{Point, point};

/// What of the picture is on the canvas, and how much larger than usual.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Zoom {
    /// So many times as large as usual.
    pub times: f64,
    /// Where the picture's corner is on the canvas.
    pub corner: Point,
}

impl Default for Zoom {
    fn default() -> Zoom {
        Zoom { times: 1.0, corner: Point::default() }
    }
}

/// More makes no node easier to hit.
const MOST: f64 = 5.0;

impl Zoom {
    /// What of the picture is at a place of the canvas.
    pub fn under(&self, canvas: Point) -> Point {
        canvas.minus(self.corner).times(1.0 / self.times)
    }
    /// Where on the canvas a place of the picture is.
    pub fn on_canvas(&self, picture: Point) -> Point {
        picture.times(self.times).plus(self.corner)
    }

    /// One finger drags the picture: what it holds goes where it is.
    pub fn drag(&mut self, held: Point, finger: Point, size: Point) {
        self.corner = finger.minus(held.times(self.times));
        self.keep_in(size);
    }
    /// Two fingers do: each has what it holds, and where it is.
    pub fn pinch(&mut self, [one, other]: [(Point, Point); 2], size: Point) {
        let (held, fingers) = (one.0.distance(other.0).max(1.0), one.1.distance(other.1));
        self.times = (fingers / held).clamp(1.0, MOST);
        let middle = |a: Point, b: Point| a.plus(b).times(0.5);
        self.drag(middle(one.0, other.0), middle(one.1, other.1), size);
    }
    /// A wheel turns over a place of the picture.
    pub fn closer(&mut self, factor: f64, at: Point, size: Point) {
        let finger = self.on_canvas(at);
        self.times = (self.times * factor).clamp(1.0, MOST);
        self.drag(at, finger, size);
    }

    /// The picture covers the whole canvas.
    fn keep_in(&mut self, size: Point) {
        let least = size.times(1.0 - self.times);
        self.corner = point(self.corner.x.clamp(least.x.min(0.0), 0.0), self.corner.y.clamp(least.y.min(0.0), 0.0));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const SIZE: Point = Point { x: 400.0, y: 300.0 };

    #[test]
    fn fingers_keep_what_they_hold() {
        let mut zoom = Zoom::default();
        let (a, b) = (point(150.0, 100.0), point(250.0, 200.0));
        zoom.pinch([(a, point(100.0, 50.0)), (b, point(300.0, 250.0))], SIZE);
        assert_eq!(zoom.times, 2.0);
        assert_eq!((zoom.on_canvas(a), zoom.on_canvas(b)), (point(100.0, 50.0), point(300.0, 250.0)));
        assert_eq!(zoom.under(point(100.0, 50.0)), a);
    }

    #[test]
    fn the_picture_never_leaves_the_canvas() {
        let mut zoom = Zoom::default();
        zoom.drag(point(0.0, 0.0), point(90.0, 90.0), SIZE);
        assert_eq!(zoom, Zoom::default(), "as large as the canvas, it stays where it is");
        zoom.closer(2.0, point(400.0, 300.0), SIZE);
        assert_eq!(zoom.corner, point(-400.0, -300.0));
        zoom.drag(point(0.0, 0.0), point(-900.0, 50.0), SIZE);
        assert_eq!(zoom.corner, point(-400.0, 0.0));
        zoom.closer(0.1, point(10.0, 10.0), SIZE);
        assert_eq!(zoom, Zoom::default());
    }
}
