//! The position of a message's arrow in the diagram.

use crate::geometry::Point;
use netsplit_sim::{MsgId, MsgName, Shape};

/// How a message's line ends.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum End {
    /// It arrived.
    Arrow,
    /// It was lost.
    Cross,
    /// It is on its way.
    Open,
}

/// A message in view.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Flight {
    /// Which.
    pub id: MsgId,
    /// Its name.
    pub name: MsgName,
    /// The part it plays.
    pub shape: Shape,
    /// Where its line begins.
    pub from: Point,
    /// Where its line ends.
    pub to: Point,
    /// How.
    pub end: End,
}

/// An arrow that comes this near to an event seems to touch it. In pixels.
const CLEARANCE: f64 = 7.0;

impl Flight {
    /// The control point of a curve that passes the events of other lanes, if the straight line runs through one.
    pub(super) fn detour(&self, mut events: impl Iterator<Item = Point>) -> Option<Point> {
        let Flight { from, to, .. } = *self;
        let is_between = |at: &Point| (at.y - from.y) * (to.y - at.y) > 0.0;
        events.find(|at| is_between(at) && at.distance_to_stretch(from, to) < CLEARANCE)?;
        // It passes before the event, because the event's own messages leave on the other side.
        let bends = [5.0 * CLEARANCE, -5.0 * CLEARANCE].map(|bend| from.control_toward(to, bend));
        bends.into_iter().min_by(|a, b| a.x.total_cmp(&b.x))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::geometry::point;
    use netsplit_sim::NodeId;

    #[test]
    fn an_arrow_goes_round_an_event_of_a_third_node() {
        let (from, between, to) = (point(0.0, 0.0), point(80.0, 80.0), point(160.0, 160.0));
        let name = MsgName { from: NodeId(0), to: NodeId(2), nth: 0, copy: 0 };
        let flight = Flight { id: MsgId(0), name, shape: Shape::Request, from, to, end: End::Arrow };
        assert_eq!(flight.detour([from, to, point(120.0, 80.0)].into_iter()), None);
        let middle = from.along_curve(flight.detour([between].into_iter()).unwrap(), to, 0.5);
        assert!(middle.distance(between) > 2.0 * CLEARANCE && middle.x < between.x);
    }
}
