//! Finds what is under the pointer: an event, a message, a node, or a moment.

use super::SpaceTimeView;
use super::area::Area;
use super::labels::Subject;
use crate::Thing;
use crate::axis::{Axis, TICK};
use crate::geometry::{Point, Rect, point};
use netsplit_sim::{NodeId, Time};

/// How near the pointer must be to an event or a message, in pixels.
const NEAR: f64 = 7.0;
/// Among steps, an event is so many times as easy to hit: large enough for a finger.
const STEP_REACH: f64 = 2.5;

impl SpaceTimeView {
    /// The moment that somebody means who points into a lane: on a logical axis, that of the lane's latest event there.
    pub(super) fn moment_at(&self, pointer: Point) -> Time {
        let place = self.scale().time(pointer.x.max(self.gutter));
        let column = Time(place.0 + TICK.0 / 2);
        let nodes = self.lanes.at(pointer.y).filter(|_| self.showing.axis == Axis::Logical);
        let nodes = nodes.map_or(&[][..], |lane| self.tracks.nodes_in(lane));
        let times = nodes.iter().filter_map(|node| self.index.line(*node)?.time_at(column));
        times.max().unwrap_or_else(|| self.time_on_axis(place))
    }
    /// The moment of a node at a place on the screen, for dragging a cut.
    pub fn moment_of(&self, node: NodeId, x: f64, y: f64) -> Time {
        let place = self.scale().time(self.turned(point(x, y)).x.max(self.gutter));
        match self.axis() {
            Axis::Physical => place,
            Axis::Logical => self.index.line(node).and_then(|line| line.time_at(place)).unwrap_or(Time::ZERO),
        }
    }

    /// The box of a node's name on the canvas, if the node has a lane of its own.
    pub fn name_on_canvas(&self, node: NodeId) -> Option<Rect> {
        let lane = self.lanes.visible().find(|lane| self.tracks.alone(*lane) == Some(node))?;
        Some(Rect { middle: self.turned(point(self.gutter / 2.0, self.lanes.y(lane))), size: point(self.gutter, 0.0) })
    }

    /// What is at a place: an event, a message, a node (its name), or a moment.
    pub fn hit(&self, x: f64, y: f64) -> Option<Thing> {
        let pointer = self.turned(point(x, y));
        if pointer.x < self.gutter {
            return self.lanes.at(pointer.y).and_then(|lane| self.tracks.alone(lane)).map(Thing::Node);
        }
        if let Some(node) = self.handle_at(pointer) {
            return Some(Thing::Handle(node));
        }
        let moment = (pointer.x <= self.size.x).then(|| Thing::Moment(self.moment_at(pointer)));
        // The subject is laid out on the screen, so its pointer is not turned.
        let told = || self.subject.hit(point(x, y), NEAR);
        self.event_at(pointer).or_else(told).or_else(|| self.message_at(pointer)).or(moment)
    }
    fn event_at(&self, pointer: Point) -> Option<Thing> {
        if pointer.y < self.lanes.top {
            let near = self.rows.marks.iter().map(|mark| (mark.id, (mark.x - pointer.x).abs()));
            return nearest(near).map(Thing::Event);
        }
        let stamped = self.labels.iter().filter(|_| self.topic.is_some()).find_map(|label| match label.subject {
            Subject::Event(event) if Area::of(label.at, label.phrase.width, 0.0, 0.0).holds(self.turned(pointer)) => {
                Some(event)
            }
            _ => None,
        });
        let reach = if self.topic.is_some() { STEP_REACH } else { 1.0 };
        // Of events at the same place, the last.
        let near = self.rows.dots.iter().rev().map(|dot| (dot.id, dot.at.distance(pointer) / reach));
        stamped.or_else(|| nearest(near)).map(Thing::Event)
    }
    fn message_at(&self, pointer: Point) -> Option<Thing> {
        let near = self.arrows().map(|flight| {
            let middle = self.arrow_point(flight, 0.5);
            let distance =
                pointer.distance_to_stretch(flight.from, middle).min(pointer.distance_to_stretch(middle, flight.to));
            ((flight.id, flight.name), distance * 1.4)
        });
        nearest(near).map(|(id, name)| Thing::Message(id, name))
    }
}

/// What is near enough, and nearest.
fn nearest<T>(candidates: impl Iterator<Item = (T, f64)>) -> Option<T> {
    candidates.filter(|(_, away)| *away <= NEAR).min_by(|a, b| a.1.total_cmp(&b.1)).map(|(what, _)| what)
}
