//! A space-time diagram that a person draws, and on which the real protocol runs.
//!
//! The scenario is the only state. `read.rs` plays it and finds the [`Drawing`] with its numbers, `edit.rs` changes the events, and
//! `schedule.rs` makes a scenario of them again. Every arrow points to a later step, so there can be no cycle.
//! `order.rs` compares two events and judges a cut.
//!
//! `crates/run/src/drawing.rs` says which scenarios are a drawing, and
//! `crates/protocols/clocks/src/textbook.rs` what its dots and arrows mean.

mod edit;
mod order;
mod read;
mod schedule;

pub use edit::{Anchor, DrawingEdit, DrawingError};
use netsplit_protocols::Notation;
use netsplit_run::drawing::Position;
use netsplit_run::{Scenario, Tree};
use netsplit_sim::card::{Item, Value};
use netsplit_sim::{EventId, MsgId, MsgName, NodeId, Trace};
pub use order::{DrawnCrossing, DrawnOrder};

/// A diagram, with what the protocol computed for it.
#[derive(Clone, Debug)]
pub struct Drawing {
    scenario: Scenario,
    trace: Trace,
    /// What dots and arrows mean.
    pub notation: Notation,
    /// The names of the nodes.
    pub lanes: Vec<String>,
    /// The numbers with which each node begins.
    pub initial: Vec<Vec<u64>>,
    /// The events, in the order of the run.
    pub events: Vec<DrawnEvent>,
    /// The messages.
    pub arrows: Vec<DrawnArrow>,
    /// The latest snapshot of each initiator.
    pub cuts: Vec<DrawnCut>,
    /// Whether the numbers are hidden, for the reader to fill in.
    pub is_exercise: bool,
}

/// A request, an arrival, or the place where a lost message would have arrived.
#[derive(Clone, Debug)]
pub struct DrawnEvent {
    /// Its position.
    pub at: Position,
    /// Its number in the run.
    pub id: EventId,
    /// Whether its message is lost. Nothing happens at the node then.
    pub is_lost: bool,
    /// Its name, which may be empty.
    pub name: String,
    /// The clock or the balance that it leaves. Empty for a marker that changes and records nothing.
    pub numbers: Vec<u64>,
    /// What else the protocol does in it.
    pub effect: Option<EventEffect>,
    cause: Cause,
}

/// What an event does besides changing numbers.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum EventEffect {
    /// It delivers these broadcasts.
    Delivers(Vec<Item>),
    /// It holds the arriving message back, because an earlier one is missing.
    HoldsBack,
    /// It records the node's state for a snapshot.
    Records,
}

/// A message.
#[derive(Clone, Debug)]
pub struct DrawnArrow {
    /// The event that sends it.
    pub from: Position,
    /// The event that receives it or loses it. If it is still in flight, a position after all events.
    pub to: Position,
    /// How it ends.
    pub end: ArrowEnd,
    /// The money or the text that it carries.
    pub value: Option<Value>,
    /// Whether it is the marker of a snapshot.
    pub is_marker: bool,
    id: MsgId,
}

/// How a message ends.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ArrowEnd {
    /// It reaches its receiver.
    Arrives,
    /// The network loses it.
    Lost,
    /// A file has neither delivered nor dropped it.
    InFlight,
}

/// A snapshot.
#[derive(Clone, Debug)]
pub struct DrawnCut {
    /// The events at which nodes recorded their states, by lane.
    pub events: Vec<Position>,
    /// The sum that it recorded.
    pub summary: Vec<Item>,
}

#[derive(Clone, PartialEq, Eq, Debug)]
enum Cause {
    /// A request, with a number that is unique in the drawing.
    Request(usize, Tree),
    Arrival(MessageKey),
}

/// Identifies a message across edits. Its `MsgName` changes when another message is drawn before it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
struct MessageKey {
    /// The request that led to it, directly or through other messages.
    request: usize,
    from: NodeId,
    to: NodeId,
    /// The number of earlier messages of that request on the same channel.
    nth: usize,
}

impl MessageKey {
    fn after(earlier: &[MessageKey], request: usize, MsgName { from, to, .. }: MsgName) -> MessageKey {
        let nth = earlier.iter().filter(|key| key.request == request && key.from == from && key.to == to).count();
        MessageKey { request, from, to, nth }
    }
}

impl Drawing {
    /// The event at a position.
    pub fn event(&self, at: Position) -> Option<&DrawnEvent> {
        self.events.iter().find(|event| event.at == at)
    }

    /// The event with a number of the run.
    pub fn event_by_id(&self, id: EventId) -> Option<&DrawnEvent> {
        self.events.iter().find(|event| event.id == id)
    }

    /// The message that ends at a position, or else the only one that is sent there.
    pub fn message(&self, at: Position) -> Option<&DrawnArrow> {
        if let Some(arriving) = self.arrows.iter().find(|arrow| arrow.to == at) {
            return Some(arriving);
        }
        let mut sent = self.arrows.iter().filter(|arrow| arrow.from == at);
        let first = sent.next()?;
        sent.next().is_none().then_some(first)
    }

    /// Whether the protocol takes each channel's messages only in the order of sending.
    pub fn needs_fifo(&self) -> bool {
        self.notation.fifo_unless.is_some_and(|bug| !self.scenario.bugs.iter().any(|on| on == bug))
    }

    /// The last step that has an event, or 0.
    pub fn last_step(&self) -> u32 {
        self.events.iter().map(|event| event.at.step).max().unwrap_or(0)
    }

    /// The snapshot that goes through a position, or else the one that was begun last.
    pub fn cut(&self, through: Option<Position>) -> Option<&DrawnCut> {
        let is_chosen = |cut: &DrawnCut| through.is_some_and(|at| cut.events.contains(&at));
        self.cuts.iter().max_by_key(|cut| (is_chosen(cut), cut.events.iter().min().copied()))
    }
}

impl DrawnEvent {
    fn new(at: Position, cause: Cause) -> DrawnEvent {
        DrawnEvent {
            at,
            id: EventId::NONE,
            is_lost: false,
            name: String::new(),
            numbers: Vec::new(),
            effect: None,
            cause,
        }
    }

    fn request(&self) -> usize {
        match self.cause {
            Cause::Request(request, _) | Cause::Arrival(MessageKey { request, .. }) => request,
        }
    }
}

impl DrawnCut {
    /// Whether a message is sent before the cut and arrives after it.
    pub fn has_in_transit(&self, arrow: &DrawnArrow) -> bool {
        self.events.iter().any(|cut| cut.node == arrow.from.node && arrow.from.step < cut.step)
            && self.events.iter().any(|cut| cut.node == arrow.to.node && arrow.to.step > cut.step)
            && arrow.end == ArrowEnd::Arrives
            && !arrow.is_marker
    }
}
