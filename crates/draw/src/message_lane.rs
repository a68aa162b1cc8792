//! The path of messages between two nodes. Each direction has its own lane, so a request and its reply pass each other.

use crate::geometry::{Point, Rect};

/// How far a lane lies from the line between the two middles.
const ASIDE: f64 = 5.0;
/// The bends that are tried to get round other nodes, in pixels at the control point.
const BENDS: [f64; 7] = [0.0, 70.0, -70.0, 150.0, -150.0, 240.0, -240.0];
/// So many straight stretches stand for a curve.
const STEPS: u32 = 12;

/// A lane, in the direction of travel: a quadratic Bézier curve.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Lane {
    /// At the edge of the sender.
    pub start: Point,
    pub control: Point,
    /// At the edge of the receiver.
    pub end: Point,
}

impl Lane {
    /// The lane from one node to another, bent to the right by `bend`.
    pub fn between(from: Rect, to: Rect, bend: f64) -> Lane {
        // Traffic keeps to the right. Small nodes have their lanes closer together.
        let aside = to.middle.minus(from.middle).unit().right().times(ASIDE.min(from.size.y * 0.2));
        let Lane { start, control, end } = Lane::middle_line(from, to, bend);
        Lane { start: start.plus(aside), control: control.plus(aside), end: end.plus(aside) }
    }
    /// The straight way from one point to another.
    pub fn straight(start: Point, end: Point) -> Lane {
        Lane { start, control: start.toward(end, 0.5), end }
    }
    /// The line between the two lanes of a link.
    pub fn middle_line(from: Rect, to: Rect, bend: f64) -> Lane {
        let control = from.middle.control_toward(to.middle, bend);
        let (start, end) = (from.edge_toward(control), to.edge_toward(control));
        Lane { start, control: if bend == 0.0 { start.toward(end, 0.5) } else { control }, end }
    }
    /// The least bend with which a link passes `others` and stays in `room`, or else is hidden least.
    pub fn bend_round(from: Rect, to: Rect, others: &[Rect], room: Rect) -> f64 {
        let hidden = |bend: &f64| {
            let covered = |at: &Point| !room.contains(*at) || others.iter().any(|other| other.grown(8.0).contains(*at));
            Lane::middle_line(from, to, *bend).points().filter(covered).count()
        };
        BENDS.into_iter().min_by_key(hidden).unwrap_or(0.0)
    }
    /// The place after a share of the way.
    pub fn at(&self, share: f64) -> Point {
        self.start.along_curve(self.control, self.end, share)
    }
    /// The direction after a share of the way, of length one.
    pub fn along(&self, share: f64) -> Point {
        self.control.toward(self.end, share).minus(self.start.toward(self.control, share)).unit()
    }
    /// The part from its start up to a share of the way.
    pub fn until(&self, share: f64) -> Lane {
        Lane { start: self.start, control: self.start.toward(self.control, share), end: self.at(share) }
    }
    /// The same path the other way.
    pub fn reversed(&self) -> Lane {
        Lane { start: self.end, control: self.control, end: self.start }
    }
    /// Small boxes that cover it.
    pub fn boxes(self) -> impl Iterator<Item = Rect> {
        self.start.boxes_along(self.control, self.end)
    }
    /// Its length, in pixels.
    pub fn length(&self) -> f64 {
        self.points().zip(self.points().skip(1)).map(|(a, b)| a.distance(b)).sum()
    }
    /// Its distance from a place.
    pub fn distance(&self, from: Point) -> f64 {
        let stretches = self.points().zip(self.points().skip(1));
        stretches.map(|(a, b)| from.distance_to_stretch(a, b)).fold(f64::MAX, f64::min)
    }

    /// Boxes one behind the other on the lane, `gap` apart, each as near to its share of the way as the others allow. They
    /// are given from the sender on, with their sizes. Nothing if the lane is too short.
    pub fn line_up(&self, boxes: &[(f64, Point)], gap: f64) -> Option<Vec<Rect>> {
        let way = self.end.minus(self.start);
        // The share of the way after which the middle of a box has moved by `size`, across or down.
        let past = |size: Point| ((size.x + gap) / way.x.abs()).min((size.y + gap) / way.y.abs());
        let half = |nth: usize| boxes.get(nth).map_or(Point::default(), |(_, size)| size.times(0.5));
        let before = |nth: usize| past(half(nth).plus(half(nth.wrapping_sub(1))));
        let (mut shares, mut least, mut most) = (Vec::new(), 0.0, 1.0 - gap / way.length());
        for (nth, (share, _)) in boxes.iter().enumerate() {
            least = share.max(least + before(nth));
            shares.push(least);
        }
        for (nth, share) in shares.iter_mut().enumerate().rev() {
            most = share.min(most - before(nth + 1));
            *share = most;
        }
        let rects = shares.iter().zip(boxes).map(|(share, (_, size))| Rect { middle: self.at(*share), size: *size });
        (most >= before(0) - 1e-9).then(|| rects.collect())
    }

    fn points(&self) -> impl Iterator<Item = Point> + use<> {
        let lane = *self;
        (0..=STEPS).map(move |step| lane.at(f64::from(step) / f64::from(STEPS)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::geometry::point;

    fn node(x: f64, y: f64) -> Rect {
        Rect { middle: point(x, y), size: point(60.0, 60.0) }
    }

    #[test]
    fn the_two_directions_pass_each_other() {
        let (a, b) = (node(0.0, 0.0), node(200.0, 0.0));
        let (there, back) = (Lane::between(a, b, 0.0), Lane::between(b, a, 0.0));
        assert_eq!((there.start, there.end), (point(30.0, 5.0), point(170.0, 5.0)));
        assert_eq!((back.start, back.end), (point(170.0, -5.0), point(30.0, -5.0)));
        assert_eq!(there.at(0.5), point(100.0, 5.0));
        assert!((there.distance(point(100.0, 8.0)) - 3.0).abs() < 1e-9);
    }

    #[test]
    fn a_link_bends_round_a_node_in_its_way_and_stays_in_the_picture() {
        let (a, between, b) = (node(40.0, 40.0), node(200.0, 40.0), node(360.0, 40.0));
        let room = Rect::from_corner(Point::default(), point(400.0, 300.0));
        assert_eq!(Lane::bend_round(a, b, &[], room), 0.0);
        let lane = Lane::middle_line(a, b, Lane::bend_round(a, b, &[between], room));
        assert!(lane.points().all(|at| room.contains(at) && !between.contains(at)));
    }

    #[test]
    fn boxes_line_up_in_their_order_if_the_lane_has_room() {
        let lane = Lane::middle_line(node(-30.0, 0.0), node(330.0, 0.0), 0.0);
        let line = |width: f64| lane.line_up(&[0.8, 0.9, 0.9].map(|share| (share, point(width, 20.0))), 5.0);
        let middles: Vec<f64> = line(60.0).unwrap().iter().map(|rect| rect.middle.x.round()).collect();
        assert_eq!((middles, line(100.0)), (vec![130.0, 195.0, 260.0], None));
    }

    #[test]
    fn nodes_on_top_of_each_other_still_have_a_lane() {
        let lane = Lane::between(node(50.0, 50.0), node(50.0, 50.0), 0.0);
        assert!(lane.at(0.3).x.is_finite() && lane.distance(point(50.0, 50.0)) < 1.0);
    }
}
