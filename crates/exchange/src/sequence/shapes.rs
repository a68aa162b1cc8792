//! The few shapes that the diagram is made of. The marks of faults look like those of the page's `draw/marks.rs`.

use netsplit_plot::{Anchor, Outline, Shape};

pub(super) type Point = (f64, f64);

/// A box around its centre.
#[derive(Clone, Copy)]
pub(super) struct Rect {
    pub centre: Point,
    pub width: f64,
    pub height: f64,
}

impl Rect {
    /// The area that both cover.
    pub fn overlap(self, other: Rect) -> f64 {
        let shared = |apart: f64, a: f64, b: f64| (a.midpoint(b) - apart.abs()).clamp(0.0, a.min(b));
        shared(self.centre.0 - other.centre.0, self.width, other.width)
            * shared(self.centre.1 - other.centre.1, self.height, other.height)
    }

    /// The length of the part of a straight line that it covers.
    pub fn covers(self, start: Point, end: Point) -> f64 {
        // The shares of the line at which it enters and leaves the box, along one axis.
        let shares = |from: f64, to: f64, centre: f64, size: f64| {
            let [a, b] = [-size, size].map(|side| (centre + side / 2.0 - from) / (to - from));
            (a.min(b), a.max(b))
        };
        let (x, y) =
            (shares(start.0, end.0, self.centre.0, self.width), shares(start.1, end.1, self.centre.1, self.height));
        (x.1.min(y.1).min(1.0) - x.0.max(y.0).max(0.0)).max(0.0) * (end.0 - start.0).hypot(end.1 - start.1)
    }

    /// Moved sideways until it lies between two edges.
    pub fn within(self, left: f64, right: f64) -> Rect {
        let x = self.centre.0.min(right - self.width / 2.0).max(left + self.width / 2.0);
        Rect { centre: (x, self.centre.1), ..self }
    }

    /// With round corners. At 10 by 10 pixels that is a dot.
    pub fn shape(self, class: &str) -> Shape {
        let (w, h) = ((self.width - 10.0).max(0.0), (self.height - 10.0).max(0.0));
        let (x, y, arc) = (self.centre.0 - w / 2.0, self.centre.1 - self.height / 2.0, "a5 5 0 0 1 ");
        path(class, format!("M{x:.1} {y:.1}h{w:.1}{arc}5 5v{h:.1}{arc}-5 5h-{w:.1}{arc}-5 -5v-{h:.1}{arc}5 -5z"))
    }
}

pub(super) fn path(class: &str, data: String) -> Shape {
    Shape { class: class.to_owned(), outline: Outline::Path(data) }
}

/// A line of text whose middle is at the point's height.
pub(super) fn text(class: &str, (x, y): Point, anchor: Anchor, words: &str) -> Shape {
    Shape { class: format!("seq-text {class}"), outline: Outline::Text(x, y + 4.0, anchor, words.to_owned()) }
}

pub(super) fn cross((x, y): Point) -> Shape {
    path("seq-cross", format!("M{:.1} {:.1}l10 10m0 -10l-10 10", x - 5.0, y - 5.0))
}

/// A cross on a red disc.
pub(super) fn down((x, y): Point) -> Vec<Shape> {
    vec![
        path("seq-conflict", format!("M{:.1} {y:.1}a7 7 0 0 0 14 0a7 7 0 0 0 -14 0", x - 7.0)),
        path("seq-down", format!("M{:.1} {:.1}l6 6m0 -6l-6 6", x - 3.0, y - 3.0)),
    ]
}

/// A level zigzag.
pub(super) fn partition(left: f64, right: f64, y: f64) -> Shape {
    let teeth = "l6 -4.5l6 4.5".repeat(((right - left) / 12.0) as usize);
    path("seq-partition", format!("M{left:.1} {:.1}{teeth}", y + 2.25))
}
