//! Recognises pointer gestures on the drawings: drag, pan, zoom, lasso, and drawing a link between nodes.

use super::{Board, NOTCH, Stage};
use crate::app::state::playing::run::CurrentRun;
use netsplit_draw::Thing;
use netsplit_sim::{NodeId, Time};
use web_sys::WheelEvent;

/// A pointer that is down.
#[derive(Clone, Copy)]
pub(super) struct Grip {
    pointer: i32,
    board: Board,
    thing: Option<Thing>,
    start: (f64, f64),
    at: (f64, f64),
    /// Where it is on the canvas of the cluster, which can be zoomed meanwhile.
    canvas: (f64, f64),
    moved: bool,
}

/// What a gesture asks for.
#[derive(Clone, PartialEq, Debug)]
pub(crate) enum Gesture {
    /// Nothing, or nothing but to be drawn.
    None,
    /// Shows the moment at this place of a time line.
    Scrub(f64),
    /// Drags the cut through a node's lane to another time.
    Cut(NodeId, Time),
    /// Links two nodes.
    Link(NodeId, NodeId),
    /// Gathers nodes.
    Gather(Vec<NodeId>),
    /// Leaves what was dragged where it is.
    Drop,
    /// Clicks on something, or beside everything.
    Click(Option<Thing>),
}

/// Further than this, a press is a drag; in pixels.
const SLACK: f64 = 4.0;

impl Stage {
    /// A pointer goes down. While nodes are gathered, it begins a line round them, on a card too: cards leave little
    /// room between them.
    pub fn press(&mut self, board: Board, pointer: i32, at: (f64, f64), gathering: bool) -> Gesture {
        let thing = self.hit(board, at);
        self.take_grip(pointer);
        let canvas = self.cluster.on_canvas(at.0, at.1);
        self.grips.push(Grip { pointer, board, thing, start: at, at, canvas, moved: false });
        if gathering && board == Board::Cluster {
            self.lasso = vec![at];
        }
        let scrubs = matches!(board, Board::Timeline | Board::Measures) && thing != Some(Thing::Window);
        if scrubs { Gesture::Scrub(at.0) } else { Gesture::None }
    }

    /// A pointer moves. With Shift, nodes are dragged even while links are drawn.
    pub fn point(&mut self, board: Board, pointer: i32, at: (f64, f64), shift: bool, run: &CurrentRun) -> Gesture {
        let Some(grip) = self.take_grip(pointer) else {
            self.hover_at(board, at);
            return Gesture::None;
        };
        let far = (at.0 - grip.start.0).hypot(at.1 - grip.start.1) > SLACK;
        let moved = grip.moved || far;
        let canvas = self.cluster.on_canvas(at.0, at.1);
        let other = self.grips.iter().find(|it| it.board == Board::Cluster && board == Board::Cluster).copied();
        self.grips.push(Grip { at, canvas, moved, ..grip });
        if !moved {
            return Gesture::None;
        }
        self.stale = true;
        if let Some(other) = other {
            self.lasso.clear();
            self.wire = None;
            self.cluster.hold([grip.start, canvas], Some([other.start, other.canvas]));
            return Gesture::None;
        }
        if self.is_lassoing() {
            self.lasso.push(at);
            return Gesture::None;
        }
        match (board, grip.thing) {
            (Board::Cluster, Some(Thing::Node(node))) if run.editing && !shift => self.wire = Some((node, at)),
            (Board::Cluster, Some(Thing::Node(node))) => {
                self.wire = None;
                self.cluster.drag(node, at.0, at.1);
            }
            (Board::SpaceTime, Some(Thing::Handle(node))) => {
                return Gesture::Cut(node, self.spacetime.moment_of(node, at.0, at.1));
            }
            (Board::SpaceTime | Board::Compared | Board::Operations, _) => self.drag_diagram(grip, at),
            (Board::Timeline, Some(Thing::Window)) => {
                let first = self.timeline.dragged(at.0 - grip.at.0);
                self.spacetime.begin_at(first, run.session());
            }
            (Board::Timeline | Board::Measures, _) => return Gesture::Scrub(at.0),
            (Board::Cluster, _) => self.cluster.hold([grip.start, canvas], None),
        }
        Gesture::None
    }

    /// A pointer goes up, over a run with so many nodes.
    pub fn release(&mut self, pointer: i32, nodes: usize) -> Gesture {
        let Some(grip) = self.take_grip(pointer) else { return Gesture::None };
        if let Some((from, pointer)) = self.wire.take() {
            self.stale = true;
            return self.wire_end(from, pointer).map_or(Gesture::None, |to| Gesture::Link(from, to));
        }
        if self.is_lassoing() {
            let gathered = self.lassoed(nodes);
            self.lasso.clear();
            if grip.moved {
                return Gesture::Gather(gathered);
            }
        }
        if grip.moved || grip.thing == Some(Thing::Window) { Gesture::Drop } else { Gesture::Click(grip.thing) }
    }

    /// The pointer leaves the drawings.
    pub fn leave(&mut self) {
        self.stale |= self.hover.take().is_some();
    }
    /// The browser has taken a pointer away.
    pub fn lose(&mut self, pointer: i32) {
        self.take_grip(pointer);
        self.lasso.clear();
        self.wire = None;
        self.stale = true;
    }

    /// The wheel turns over a diagram.
    pub fn turn_wheel(&mut self, board: Board, event: &WheelEvent) {
        self.stale = true;
        let (dx, dy) = (event.delta_x(), event.delta_y());
        let at = self.under(board, (f64::from(event.offset_x()), f64::from(event.offset_y())));
        if board == Board::Cluster {
            self.cluster.zoom(NOTCH.powf((-dy / 30.0).clamp(-3.0, 3.0)), at.0, at.1);
        } else if event.shift_key() || dx.abs() > dy.abs() {
            let along = if dx == 0.0 { dy } else { dx };
            match board {
                Board::SpaceTime => self.spacetime.pan_along(-along),
                _ => self.pan_diagram(board, (-along, 0.0)),
            }
        } else {
            let lines = if event.delta_mode() == WheelEvent::DOM_DELTA_PIXEL { 100.0 } else { 3.0 };
            let notches = (-dy / lines).clamp(-3.0, 3.0);
            let along = self.along(board, at);
            self.zoom_diagram(board, NOTCH.powf(notches), along);
        }
    }

    /// What a pointer that is down holds, taken out of its hand.
    fn take_grip(&mut self, pointer: i32) -> Option<Grip> {
        let at = self.grips.iter().position(|grip| grip.pointer == pointer)?;
        Some(self.grips.swap_remove(at))
    }

    /// One finger pans, two zoom.
    fn drag_diagram(&mut self, grip: Grip, at: (f64, f64)) {
        let other = self.grips.iter().find(|it| it.pointer != grip.pointer && it.board == grip.board);
        match other.map(|other| other.at) {
            Some(other) => {
                let along = |at: (f64, f64)| self.along(grip.board, at);
                let (other, was, is) = (along(other), along(grip.at), along(at));
                let (before, after) = ((was - other).abs().max(8.0), (is - other).abs().max(8.0));
                self.zoom_diagram(grip.board, after / before, (is + other) / 2.0);
            }
            None => self.pan_diagram(grip.board, (at.0 - grip.at.0, at.1 - grip.at.1)),
        }
    }

    /// How far along a diagram's axis a place is.
    fn along(&self, board: Board, at: (f64, f64)) -> f64 {
        match board {
            Board::SpaceTime => self.spacetime.along(at.0, at.1),
            _ => at.0,
        }
    }
    fn pan_diagram(&mut self, board: Board, by: (f64, f64)) {
        match board {
            Board::Operations => self.operations.pan(by.0, by.1),
            _ => self.spacetime.pan(by.0, by.1),
        }
    }
    fn zoom_diagram(&mut self, board: Board, factor: f64, x: f64) {
        match board {
            Board::Operations => self.operations.zoom(factor, x),
            _ => self.spacetime.zoom(factor, x),
        }
    }
}
