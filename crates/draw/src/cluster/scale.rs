//! How much larger than usual the picture is drawn, so that it takes the room of its canvas.

use super::layout::{Demand, Layout, MOST_CARDS};
use super::{ClusterView, InboxPlace};
use crate::geometry::{Point, Rect, point};
use netsplit_sim::NodeId;

/// The scales that are tried for cards. They are few, so that growing data seldom changes the scale.
const OF_CARDS: [f64; 6] = [2.0, 1.8, 1.65, 1.5, 1.35, 1.2];
/// No enlarged picture of cards is smaller than this, in pixels.
const SMALLEST: Point = point(520.0, 270.0);
/// The same for a scene, and its least area and greatest scale.
const SMALLEST_SCENE: Point = point(700.0, 400.0);
const SCENE_AREA: f64 = 360_000.0;
const OF_SCENE: f64 = 1.6;
/// The number of rows that cards are expected to get, unless a lesson has measured them or a note names them.
const USUAL_ROWS: usize = 3;

impl ClusterView {
    /// The greatest scale at which the nodes have room for all their rows, and for messages between them.
    pub(super) fn fitting_scale(&self, shown: &[NodeId]) -> f64 {
        let canvas = self.canvas;
        let most = |smallest: Point| (canvas.x / smallest.x).min(canvas.y / smallest.y);
        if self.scene.is_some() {
            return (canvas.x * canvas.y / SCENE_AREA).sqrt().min(most(SMALLEST_SCENE)).clamp(1.0, OF_SCENE);
        }
        let expected =
            if self.lesson.is_some() { 0 } else { self.direction.named_rows().map_or(USUAL_ROWS, <[_]>::len) };
        let demand = Demand { rows: self.demand.rows.max(expected), ..self.demand };
        let footer = point(0.0, self.size.y - self.room().size.y);
        // Beside a column, the messages are in the inboxes.
        let has_room_for_messages = |seats: &Layout, scale: f64| {
            (self.inboxes == Some(InboxPlace::Beside) && seats.is_column())
                || (scale <= most(SMALLEST) && seats.is_roomy())
        };
        let fits = |scale: &f64| {
            let room = Rect::from_corner(Point::default(), canvas.times(1.0 / scale).minus(footer));
            let seats = self.seats(shown, room, demand);
            seats.shows_all(demand) && has_room_for_messages(&seats, *scale)
        };
        OF_CARDS.into_iter().filter(|_| shown.len() <= MOST_CARDS).find(fits).unwrap_or(1.0)
    }

    /// The nodes stay where they are on the canvas.
    pub(super) fn set_scale(&mut self, scale: f64) {
        let factor = self.scale() / scale;
        for node in &mut self.nodes {
            [node.at, node.from, node.to] = [node.at, node.from, node.to].map(|at| at.times(factor));
        }
        (self.scale, self.size) = (scale, self.canvas.times(1.0 / scale));
    }
}
