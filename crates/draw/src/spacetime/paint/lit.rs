//! Paints the highlighted events, and fades the others.

use super::Painter;
use crate::geometry::Point;
use crate::marks;
use crate::spacetime::flight::{End, Flight};
use crate::spacetime::lit::Lit;
use crate::spacetime::rows::Sort;
use netsplit_sim::NodeId;
use netsplit_sim::ordered::Map;

/// How strongly the rest is veiled.
const UNLIT: f64 = 0.7;
/// The radius of the ring around the decisive event, in pixels.
const RING: f64 = 9.0;

impl Painter<'_> {
    /// What stands out: its events, the messages between them, and along each lane the way from one to the next.
    pub(super) fn lit(&self) {
        let Some(lit) = self.glance.lit.filter(|lit| !lit.events().is_empty()) else { return };
        let trace = self.glance.session.trace();
        self.surface.begin_path();
        self.surface.add_rect(self.left(), self.top(), self.right() - self.left(), self.bottom() - self.top());
        self.surface.opacity(if self.field.has_steps { UNLIT / 3.0 } else { UNLIT });
        self.surface.fill(&self.palette.surface);
        self.surface.opacity(1.0);
        self.clear_folds();
        let flights = || self.view.rows.flights.iter().filter(|flight: &&Flight| lit.carries(flight.id));
        // Among steps, the look of an arrow has a meaning of its own.
        let flights = || flights().filter(|_| !self.field.has_steps);
        self.flight_lines(flights(), &self.palette.accent, 2.0);
        self.heads(flights().filter(|flight| flight.end != End::Cross), &self.palette.accent);
        marks::lost(self.surface, self.palette, flights().filter(|it| it.end == End::Cross).map(|it| it.to), 4.0);
        let mut lanes: Map<NodeId, Vec<Point>> = Map::new();
        for event in lit.events() {
            let node = trace.event(*event).and_then(|row| row.somewhere());
            if let (Some(node), Some(at)) = (node, self.field.place(*event)) {
                lanes.entry(node).or_default().push(at);
            }
        }
        self.surface.begin_path();
        for pair in lanes.values().flat_map(|places| places.windows(2)) {
            self.surface.add_line(pair[0].x, pair[0].y, pair[1].x, pair[1].y);
        }
        self.surface.stroke(&self.palette.accent, 2.0);
        self.surface.begin_path();
        lanes.values().flatten().for_each(|at| self.surface.add_disc(at.x, at.y, 4.5));
        self.surface.fill(&self.palette.accent);
        self.surface.stroke(&self.palette.surface, 1.25);
        for dot in self.view.rows.dots.iter().filter(|dot| lit.has(dot.id)) {
            if let Sort::Fault(index) = dot.sort {
                self.fault(dot, index);
            }
        }
        self.network_events(lit);
        if let Some(at) = lit.decisive().and_then(|event| self.field.place(event)) {
            self.surface.disc(at.x, at.y, RING);
            self.surface.stroke(&self.palette.danger, 2.5);
        }
    }

    /// An event of the whole network has no lane: it is a line through all of them.
    fn network_events(&self, lit: &Lit) {
        let trace = self.glance.session.trace();
        for event in lit.events() {
            let is_nowhere = trace.event(*event).is_some_and(|row| row.somewhere().is_none());
            let Some(place) = self.view.index.place_of(trace, *event).filter(|_| is_nowhere) else { continue };
            let (x, is_decisive) = (self.field.scale.x(place), lit.decisive() == Some(*event));
            self.surface.begin_path();
            self.surface.add_line(x, self.top(), x, self.bottom());
            self.surface.stroke(if is_decisive { &self.palette.danger } else { &self.palette.accent }, 2.0);
        }
    }
}
