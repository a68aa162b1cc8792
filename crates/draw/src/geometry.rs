//! Points, hulls and easing: the plane geometry of the drawings.

use netsplit_text::SharedSort;

/// A point or a direction, in CSS pixels; y points down.
#[derive(Clone, Copy, PartialEq, Debug, Default)]
pub struct Point {
    /// To the right.
    pub x: f64,
    /// Down.
    pub y: f64,
}

/// A point.
pub const fn point(x: f64, y: f64) -> Point {
    Point { x, y }
}

impl Point {
    /// This way plus that way.
    pub fn plus(self, other: Point) -> Point {
        point(self.x + other.x, self.y + other.y)
    }
    /// The way from `other` to here.
    pub fn minus(self, other: Point) -> Point {
        point(self.x - other.x, self.y - other.y)
    }
    /// So many times as far.
    pub fn times(self, factor: f64) -> Point {
        point(self.x * factor, self.y * factor)
    }
    /// A share `t` of the way from here to `other`.
    pub fn toward(self, other: Point, t: f64) -> Point {
        self.plus(other.minus(self).times(t))
    }
    /// The point at a share of the quadratic Bézier curve from here to `end`.
    pub(crate) fn along_curve(self, control: Point, end: Point, share: f64) -> Point {
        self.toward(control, share).toward(control.toward(end, share), share)
    }
    /// Small boxes that cover the same curve.
    pub(crate) fn boxes_along(self, control: Point, end: Point) -> impl Iterator<Item = Rect> {
        let count = (self.distance(end) / 16.0).ceil() as u32;
        (0..count).map(move |nth| {
            let [from, to] = [nth, nth + 1].map(|it| self.along_curve(control, end, f64::from(it) / f64::from(count)));
            Rect::between(from.min(to), from.max(to))
        })
    }
    /// The control point of a curve from here to `end`, `bend` pixels to the right of the straight way.
    pub(crate) fn control_toward(self, end: Point, bend: f64) -> Point {
        self.toward(end, 0.5).plus(end.minus(self).unit().right().times(bend))
    }
    /// The lesser of each coordinate.
    pub fn min(self, other: Point) -> Point {
        point(self.x.min(other.x), self.y.min(other.y))
    }
    /// The greater of each coordinate.
    pub fn max(self, other: Point) -> Point {
        point(self.x.max(other.x), self.y.max(other.y))
    }
    /// The distance to another point.
    pub fn distance(self, other: Point) -> f64 {
        other.minus(self).length()
    }
    /// How far it is from the origin.
    pub(crate) fn length(self) -> f64 {
        self.x.hypot(self.y)
    }
    /// The same direction with length one; zero stays zero.
    pub fn unit(self) -> Point {
        let length = self.length();
        if length > 0.0 { self.times(1.0 / length) } else { self }
    }
    /// A quarter turn: to the right of who looks along this direction (y points down).
    pub fn right(self) -> Point {
        point(-self.y, self.x)
    }
    /// Positive if `other` is clockwise from this direction on the screen.
    pub(crate) fn cross(self, other: Point) -> f64 {
        self.x * other.y - self.y * other.x
    }
    /// The share of one direction in another.
    pub(crate) fn dot(self, other: Point) -> f64 {
        self.x * other.x + self.y * other.y
    }
    /// The distance to the stretch between two points.
    pub fn distance_to_stretch(self, a: Point, b: Point) -> f64 {
        let way = b.minus(a);
        let along = if way.length() > 0.0 { self.minus(a).dot(way) / way.dot(way) } else { 0.0 };
        self.distance(a.toward(b, along.clamp(0.0, 1.0)))
    }
}

/// An upright rectangle.
#[derive(Clone, Copy, PartialEq, Debug, Default)]
pub struct Rect {
    /// Its centre.
    pub middle: Point,
    /// Its width and height.
    pub size: Point,
}

impl Rect {
    /// The rectangle with this top left corner.
    pub fn from_corner(corner: Point, size: Point) -> Rect {
        Rect { middle: corner.plus(size.times(0.5)), size }
    }
    /// The rectangle from its top left to its bottom right corner.
    pub(crate) fn between(start: Point, end: Point) -> Rect {
        Rect::from_corner(start, end.minus(start))
    }
    /// The least rectangle round both.
    pub fn union(self, other: Rect) -> Rect {
        Rect::between(self.corner().min(other.corner()), self.at(1.0, 1.0).max(other.at(1.0, 1.0)))
    }
    /// Its top left corner.
    pub fn corner(self) -> Point {
        self.middle.minus(self.size.times(0.5))
    }
    /// The point at shares of its width and height.
    pub fn at(self, x: f64, y: f64) -> Point {
        self.corner().plus(point(self.size.x * x, self.size.y * y))
    }
    /// Wider on every side; narrower if `by` is negative.
    pub fn grown(self, by: f64) -> Rect {
        Rect { size: self.size.plus(point(2.0 * by, 2.0 * by)), ..self }
    }
    /// The same without a strip at its top.
    pub(crate) fn below(self, strip: f64) -> Rect {
        Rect::from_corner(self.corner().plus(point(0.0, strip)), self.size.minus(point(0.0, strip)))
    }
    /// The free room between two rectangles, across and down. They overlap if both are negative.
    pub(crate) fn gap(self, other: Rect) -> Point {
        let (apart, reach) = (self.middle.minus(other.middle), self.size.plus(other.size).times(0.5));
        point(apart.x.abs() - reach.x, apart.y.abs() - reach.y)
    }
    /// Whether they share more than an edge.
    pub(crate) fn overlaps(self, other: Rect) -> bool {
        let gap = self.gap(other);
        gap.x < -0.01 && gap.y < -0.01
    }
    /// Whether a point is inside it, and not on its edge.
    pub(crate) fn contains(self, at: Point) -> bool {
        self.overlaps(Rect { middle: at, size: Point::default() })
    }
    /// Where the line from its middle toward a point leaves it; that point if it lies inside.
    pub(crate) fn edge_toward(self, to: Point) -> Point {
        let way = to.minus(self.middle);
        let share = (self.size.x / 2.0 / way.x.abs()).min(self.size.y / 2.0 / way.y.abs());
        self.middle.toward(to, share.min(1.0))
    }
}

/// The corners of the convex hull, clockwise on the screen; of fewer than three points, the points.
pub(crate) fn hull(points: &[Point]) -> Vec<Point> {
    let mut sorted = points.to_vec();
    sorted.shared_sort_by(|a, b| a.x.total_cmp(&b.x).then(a.y.total_cmp(&b.y)));
    sorted.dedup();
    if sorted.len() < 3 {
        return sorted;
    }
    let mut corners = half_hull(sorted.iter().copied());
    corners.extend(half_hull(sorted.iter().rev().copied()));
    corners
}

/// One half of the hull by Andrew's monotone chain, without its last point.
fn half_hull(points: impl Iterator<Item = Point>) -> Vec<Point> {
    let mut chain: Vec<Point> = Vec::new();
    for next in points {
        while let [.., a, b] = chain[..] {
            if b.minus(a).cross(next.minus(b)) > 0.0 {
                break;
            }
            chain.pop();
        }
        chain.push(next);
    }
    chain.pop();
    chain
}

/// A corner of a hull drawn at a distance: an arc round the corner from one angle to another, clockwise.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Corner {
    /// The corner itself.
    pub at: Point,
    /// Where its arc begins, in radians.
    pub from: f64,
    /// Where its arc ends: never before `from`.
    pub to: f64,
}

/// The outline round some points: the arcs of their hull's corners, to be joined by straight lines.
pub fn outline(points: &[Point]) -> Vec<Corner> {
    use std::f64::consts::{PI, TAU};
    let corners = hull(points);
    match corners[..] {
        [] => Vec::new(),
        [only] => vec![Corner { at: only, from: 0.0, to: TAU }],
        _ => (0..corners.len())
            .map(|at| {
                let (before, here) = (corners[(at + corners.len() - 1) % corners.len()], corners[at]);
                let after = corners[(at + 1) % corners.len()];
                // Clockwise round the hull, outward is to the left of the way.
                let outward = |from: Point, to: Point| {
                    let left = to.minus(from).right().times(-1.0);
                    left.y.atan2(left.x)
                };
                let (from, to) = (outward(before, here), outward(here, after));
                let turn = (to - from).rem_euclid(TAU);
                Corner { at: here, from, to: from + if corners.len() == 2 { PI } else { turn } }
            })
            .collect(),
    }
}

/// How far a movement is along after a share `t` of its time: it starts briskly and comes to rest gently.
pub(crate) fn ease(t: f64) -> f64 {
    1.0 - (1.0 - t.clamp(0.0, 1.0)).powi(3)
}

/// How long a movement takes, in milliseconds.
pub(crate) const EASE_MS: f64 = 150.0;

#[cfg(test)]
mod tests {
    use super::*;
    use std::f64::consts::TAU;

    #[test]
    fn a_hull_leaves_out_what_is_inside() {
        let square = [point(0.0, 0.0), point(4.0, 0.0), point(4.0, 4.0), point(0.0, 4.0)];
        let mut points = square.to_vec();
        points.extend([point(2.0, 2.0), point(1.0, 3.0), point(2.0, 0.0)]);
        let corners = hull(&points);
        assert_eq!(corners.len(), 4);
        assert!(square.iter().all(|corner| corners.contains(corner)));
        assert_eq!(hull(&[point(1.0, 1.0), point(1.0, 1.0)]), [point(1.0, 1.0)]);
    }

    #[test]
    fn an_outline_goes_round_once() {
        let shapes: [&[Point]; 4] = [
            &[point(5.0, 5.0)],
            &[point(0.0, 0.0), point(9.0, 3.0)],
            &[point(0.0, 0.0), point(9.0, 3.0), point(2.0, 8.0)],
            &[point(0.0, 0.0), point(4.0, 0.0), point(8.0, 0.0)],
        ];
        for points in shapes {
            let arcs = outline(points);
            let turned: f64 = arcs.iter().map(|arc| arc.to - arc.from).sum();
            assert!((turned - TAU).abs() < 1e-9, "{points:?}: {turned}");
            // Seen from the middle, every arc's middle is further out than its corner.
            let sum = points.iter().fold(Point::default(), |sum, at| sum.plus(*at));
            let middle = sum.times(1.0 / points.len() as f64);
            for arc in arcs.iter().filter(|_| points.len() > 1) {
                let angle = (arc.from + arc.to) / 2.0;
                let edge = arc.at.plus(point(angle.cos(), angle.sin()));
                assert!(edge.distance(middle) > arc.at.distance(middle), "{points:?} {arc:?}");
            }
        }
    }

    #[test]
    fn distances_to_a_stretch_end_at_its_ends() {
        let (a, b) = (point(0.0, 0.0), point(10.0, 0.0));
        assert_eq!(point(5.0, 3.0).distance_to_stretch(a, b), 3.0);
        assert_eq!(point(14.0, 3.0).distance_to_stretch(a, b), 5.0);
        assert_eq!(point(3.0, 4.0).distance_to_stretch(a, a), 5.0);
    }

    #[test]
    fn easing_starts_and_ends_where_it_should() {
        assert_eq!((ease(0.0), ease(1.0), ease(7.0), ease(-1.0)), (0.0, 1.0, 1.0, 0.0));
        assert!(ease(0.3) > 0.3);
    }
}
