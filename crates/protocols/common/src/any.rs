//! Type-erased recordings and worlds: any protocol behind `dyn`, with its messages, operations and states as
//! serialisable values. Code that uses these traits is compiled once for all protocols. The generic engine is
//! instantiated only behind them.

mod begin;
mod behind;
mod locals;
mod shown;
pub mod write_back;

use crate::HashRing;
use crate::picture::Picture;
pub(crate) use begin::config;
pub use begin::{AnyProtocol, Begun, Looped, Misunderstood, Obstacle, Outset, Settings, usual_settings};
pub use locals::AnyLocals;
use netsplit_sim::card::{Card, Content, Item, Quorum, Row};
use netsplit_sim::process::ErasedSerialize;
use netsplit_sim::{
    Clock, Condition, EventId, Excerpt, Face, Intervention, Manner, Moment, MsgId, MsgName, Network, NodeId, OpId,
    Planned, Played, Sample, Seed, Span, Tag, Time, Trace, Violation,
};
use serde::Serialize;
use serde_json::{Error, Value};
pub use shown::Described;
pub(crate) use shown::{LastRequest, SeeSent};
use std::cell::RefCell;
use std::ops::{ControlFlow, Range};
use std::rc::Rc;

/// Makes a range of the requests of a closed loop, by the loop's number.
type MoreRequests = Box<dyn Fn(usize, Range<usize>) -> Vec<Intervention<Value>>>;

/// Sees the events of a recording of any protocol as they are recorded.
pub trait AnyObserver {
    /// A message was sent.
    fn sent(&mut self, body: &dyn ErasedSerialize);
    /// An event is over.
    fn after(&mut self, event: EventId, trace: &Trace, world: &dyn AnyWorld);
}

/// A recording of any protocol.
pub trait AnyRecording {
    /// The world at the cursor.
    fn world(&self) -> &dyn AnyWorld;
    /// The world right after the first `events` events.
    fn world_after(&self, events: u32) -> Box<dyn AnyWorld>;
    /// The trace of everything recorded so far.
    fn trace(&self) -> &Trace;
    /// The time up to which the run is fully recorded.
    fn recorded_until(&self) -> Time;
    /// The digest of one event alone: its input, and the resulting state of its node.
    fn digest(&self, event: EventId) -> Option<u64>;
    /// The first violation of each invariant.
    fn violations(&self) -> &[Violation];
    /// The limit of its protocol that the run has reached, in words.
    fn limit_reached(&self) -> Option<&netsplit_sim::Bilingual> {
        None
    }
    /// The typed monitor at the end of the trace.
    fn monitor(&self) -> Option<&dyn std::any::Any> {
        None
    }
    /// The metrics over time.
    fn curves(&self) -> Vec<Sample>;
    /// Calls `see` with the content of a recorded message.
    fn message(&self, id: MsgId, see: &mut dyn FnMut(&dyn ErasedSerialize));
    /// Calls `see` with each client operation, in the order of invocation.
    fn operations(&self, see: &mut dyn FnMut(Invoked));
    /// Replays a range of recorded events, and calls `see` with each message sent and each resulting world, until it
    /// breaks.
    fn review(&self, events: Range<u32>, see: &mut dyn FnMut(Seen) -> ControlFlow<()>);
    /// Replays a range of recorded events, and calls `see` with the world after each.
    fn watch(&self, events: Range<u32>, see: &mut dyn FnMut(EventId, &dyn AnyWorld));
    /// Replays a range of recorded events, and calls `see` with each message sent, and with the truth if it is forged.
    fn contents(&self, _events: Range<u32>, _see: &mut SeeSent) {}
    /// Calls `see` with the last request of each node at the cursor.
    fn last_requests(&self, _see: &mut dyn FnMut(LastRequest)) {}
    /// An operation and its recorded answer, each if the protocol describes it.
    fn operation(&self, _id: OpId) -> (Option<Row>, Option<Vec<Item>>) {
        (None, None)
    }
    /// As [`Entry::arrows`](crate::Entry::arrows), at the cursor.
    fn arrows(&self, _subject: Option<NodeId>) -> Option<crate::Arrows> {
        None
    }
    /// The protocol's own picture at the cursor, which may show the latest request.
    fn picture(&self) -> Option<Picture> {
        self.world().picture()
    }
    /// Replays a range of recorded events, and adds them to a picture of phases.
    fn add_phases(&self, _events: Range<u32>, _phases: &mut crate::picture::Phases) {}
    /// What the handler of a recorded event has said of its decisions. It takes a replay; the cursor stays.
    fn said(&self, _event: EventId, _with_figure: bool) -> netsplit_sim::Said {
        Default::default()
    }
    /// The range from the latest checkpoint before `events` up to `events`. Replaying it needs no other events.
    fn stretch(&self, events: u32) -> Range<u32>;
    /// Prepares the first `events` events for replaying subsets of them.
    fn excerpts(&self, events: u32) -> Box<dyn AnyExcerpts>;

    /// How much work the recorded events took, if the protocol counts it ([`Monitor::steps`](netsplit_sim::Monitor::steps)).
    fn steps(&self) -> Option<u64> {
        None
    }
    /// An independent copy of the run up to the cursor, if it can be copied.
    fn fork(&self, _how: netsplit_sim::Fork) -> Option<Box<dyn AnyRecording>> {
        None
    }

    /// Puts the nodes at sites. Call it only before playing.
    fn set_sites(&mut self, _sites: &netsplit_sim::Sites) {}
    /// Lets the closed loops go on beyond their first requests. Call it only before playing.
    fn continue_loops(&mut self, _more: MoreRequests) {}
    /// Turns off the sampling of metrics. Only the final values remain available.
    fn without_curves(&mut self);
    /// Takes no more checkpoints, so every step back replays the run from its start.
    fn without_checkpoints(&mut self) {}
    /// Shows each newly recorded event to an observer, until an intervention or an undo.
    fn observe(&mut self, _observer: Rc<RefCell<dyn AnyObserver>>) {}
    /// Plays up to a time, at most `budget` events.
    fn advance(&mut self, until: Time, budget: u32) -> Played;
    /// Plays to the moment after `events` events, at `time`, without stopping at violations. Stops early after `most`
    /// events.
    fn fast_forward(&mut self, events: u32, time: Time, most: u32);
    /// Plays one event; false if nothing is left to happen.
    fn step(&mut self) -> bool;
    /// Moves the cursor to just after the first `events` recorded events.
    fn seek(&mut self, events: u32);
    /// Goes to a recorded time.
    fn seek_time(&mut self, time: Time);
    /// Intervenes at the cursor. Returns the event and its moment.
    fn intervene(&mut self, what: Intervention<Value>) -> Result<(EventId, Moment), Error>;
    /// Reads an intervention, and does not carry it out.
    fn validate(&self, _what: Intervention<Value>) -> Result<(), Error> {
        Ok(())
    }
    /// Whether anything of a part of the scenario's plan is still to come after the cursor.
    fn has_ahead(&self, _part: netsplit_sim::PlanPart) -> bool {
        false
    }
    /// The number of the user's interventions.
    fn deeds(&self) -> usize;
    /// Plans the user's interventions from a saved run.
    fn replay_deeds(&mut self, deeds: &mut dyn Iterator<Item = Planned<Value>>) -> Result<(), Misunderstood>;
    /// Undoes the user's last intervention; false if there is none.
    fn undo(&mut self) -> bool;
}

/// A world of any protocol, at a moment.
pub trait AnyWorld {
    /// The current moment.
    fn moment(&self) -> Moment;
    /// The number of events so far.
    fn events(&self) -> u32;
    /// The hash of the run so far.
    fn hash(&self) -> u64;
    /// The network.
    fn network(&self) -> &Network;
    /// The nodes that a node has links to.
    fn neighbours(&self, node: NodeId) -> &[NodeId];
    /// Whether a node is up.
    fn condition(&self, node: NodeId) -> Condition;
    /// Whether a node is honest, or how it lies.
    fn manner(&self, node: NodeId) -> Manner;
    /// The display data of a node; `None` while it is down.
    fn face(&self, node: NodeId) -> Option<Face>;
    /// Whether a node runs, and its face is that of a leader.
    fn leads(&self, node: NodeId) -> bool {
        self.face(node).is_some_and(|face| face.prominence == netsplit_sim::Prominence::Leading)
    }
    /// The card of a node, if its protocol describes one.
    fn card(&self, _node: NodeId) -> Option<Card> {
        None
    }
    /// Calls `see` with each message in flight that is `wanted`.
    fn contents(&self, _wanted: &dyn Fn(MsgId) -> bool, _see: &mut dyn FnMut(MsgId, Described<Content>)) {}
    /// As [`Entry::snapshots`](crate::Entry::snapshots).
    fn snapshots(&self) -> Vec<crate::picture::Snapshot> {
        Vec::new()
    }
    /// As [`Entry::HAS_LEADERS`](crate::Entry::HAS_LEADERS).
    fn has_leaders(&self) -> bool {
        true
    }
    /// The quorums that the picture outlines.
    fn quorums(&self) -> Vec<Quorum> {
        Vec::new()
    }
    /// As [`Entry::picture`](crate::Entry::picture), without a request.
    fn picture(&self) -> Option<Picture> {
        None
    }
    /// The armed timers of a node, as (name, arming event, due time).
    fn timers(&self, node: NodeId) -> Vec<(&'static str, EventId, Time)>;
    /// How many writes of a node are not durable yet.
    fn unsynced(&self, node: NodeId) -> usize;
    /// What waits for a write to be durable, at all nodes: the operation of each answer, and `None` for each message.
    fn unreleased(&self) -> Vec<Option<OpId>> {
        Vec::new()
    }
    /// A node's latest event.
    fn latest(&self, node: NodeId) -> EventId;
    /// A node's clock.
    fn clock(&self, node: NodeId) -> &Clock;
    /// How long a node's disk takes to make a write durable, and whether it lies about it.
    fn disk(&self, node: NodeId) -> (Span, bool);
    /// The durable state of a node.
    fn durable(&self, node: NodeId) -> &dyn ErasedSerialize;
    /// The volatile state of a node; `None` while it is down.
    fn volatile(&self, node: NodeId) -> Option<&dyn ErasedSerialize>;
    /// The messages on their way.
    fn in_flight(&self) -> Vec<MailNow>;
    /// The consistent-hashing ring, if the protocol has one.
    fn ring(&self) -> Option<HashRing>;
    /// Whether the protocol can corrupt this message in flight.
    fn can_be_damaged(&self, name: MsgName) -> bool;
    /// An independent copy of the world.
    fn fork(&self) -> Box<dyn AnyWorld>;
    /// The length of the event queue: messages in flight, timers and writes.
    fn upcoming(&self) -> usize;
    /// How many nodes there are.
    fn size(&self) -> usize;
    /// A digest of all states.
    fn states(&self) -> u64;
    /// The messages in flight that will arrive, each with a digest of receiver, sender and content.
    fn letters(&self) -> Vec<(MsgName, u64)>;
    /// Delivers a message in flight at once.
    fn deliver(&mut self, name: MsgName);
    /// Changes the seed for all later random draws.
    fn reseed(&mut self, seed: Seed);
    /// The typed world, for [`AnyExcerpts::seat`].
    fn typed(&self) -> Option<&dyn std::any::Any> {
        None
    }
}

/// The events of a run of any protocol, prepared for replaying subsets of them.
pub trait AnyExcerpts {
    /// Replays the events in `keep`, and calls `see` with the world after each.
    fn play(&self, keep: &[EventId], see: &mut dyn FnMut(EventId, &dyn AnyWorld)) -> Excerpt;
    /// Like `play`, and then calls `asked` with each client operation of the excerpt, with the excerpt's event ids.
    fn play_with_history(
        &self,
        keep: &[EventId],
        see: &mut dyn FnMut(EventId, &dyn AnyWorld),
        _asked: &mut dyn FnMut(Invoked),
    ) -> Excerpt {
        self.play(keep, see)
    }
    /// Gives a node the process that it has in another world of the same protocol before its first event.
    fn seat(&mut self, _node: NodeId, _other: &dyn AnyWorld) {}
    /// Whether the replays have used up the work that they may take. The latest one may have ended early.
    fn is_spent(&self) -> bool {
        false
    }
}

/// A client's operation.
pub struct Invoked<'a> {
    /// Its number in the run.
    pub id: OpId,
    /// Where it was invoked.
    pub node: NodeId,
    /// The request.
    pub op: &'a dyn ErasedSerialize,
    /// The event and time of the invocation.
    pub invoked: (EventId, Time),
    /// The answer, with its event and time; nothing while it is pending.
    pub answer: Option<(EventId, Time, &'a dyn ErasedSerialize)>,
}

/// Data that the trace does not keep, as [`AnyRecording::review`] reports it.
pub enum Seen<'a> {
    /// The content of a message that was sent.
    Sent(&'a dyn ErasedSerialize),
    /// An event has finished; this is the world after it.
    Over(EventId, &'a dyn AnyWorld),
}

/// A message on its way.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
pub struct MailNow {
    /// Its number in the run.
    pub id: MsgId,
    /// Its name: sender, receiver and sequence number.
    pub name: MsgName,
    /// The name and shape that it is drawn with.
    pub tag: Tag,
    /// When it was sent.
    pub sent: Time,
    /// When it arrives or is lost.
    pub due: Time,
    /// It will be lost.
    pub doomed: bool,
    /// It is not what the sender's process said.
    pub lie: bool,
}
