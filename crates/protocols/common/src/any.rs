//! Any protocol behind `dyn`: a recording, and worlds at a moment, with messages, operations and states erased. What is above
//! this crate is the same for every protocol and is compiled once, not once for each; what is below is compiled here, and
//! nowhere a second time.

mod begin;
mod behind;
mod locals;
pub mod write_back;

use crate::HashRing;
pub use begin::{AnyProtocol, BeginLocals, Begun, Looped, Misunderstood, Obstacle, Outset};
pub use locals::AnyLocals;
use netsplit_sim::process::ErasedSerialize;
use netsplit_sim::{
    Clock, Condition, EventId, Excerpt, Face, Intervention, Manner, Moment, MsgId, MsgName, Network, NodeId, OpId,
    Planned, Played, Sample, Seed, Span, Tag, Time, Trace, Violation,
};
use serde::Serialize;
use serde_json::{Error, Value};
use std::ops::{ControlFlow, Range};

/// A recording of any protocol.
pub trait AnyRecording {
    /// The world at the cursor.
    fn world(&self) -> &dyn AnyWorld;
    /// The world right after so many events.
    fn world_after(&self, events: u32) -> Box<dyn AnyWorld>;
    /// All that happened.
    fn trace(&self) -> &Trace;
    /// Up to when the run is recorded.
    fn recorded_until(&self) -> Time;
    /// The digest of an event alone.
    fn digest(&self, event: EventId) -> Option<u64>;
    /// The first violation of each invariant.
    fn violations(&self) -> &[Violation];
    /// How the measures went.
    fn curves(&self) -> Vec<Sample>;
    /// Shows what a message of the recorded run says.
    fn message(&self, id: MsgId, see: &mut dyn FnMut(&dyn ErasedSerialize));
    /// Shows the clients' operations, in the order of invocation.
    fn operations(&self, see: &mut dyn FnMut(Invoked));
    /// Goes through recorded events once more, from one number up to another, and shows what the trace does not keep, until
    /// that is enough.
    fn review(&self, events: Range<u32>, see: &mut dyn FnMut(Seen) -> ControlFlow<()>);
    /// The same, and shows the world that each left.
    fn watch(&self, events: Range<u32>, see: &mut dyn FnMut(EventId, &dyn AnyWorld));
    /// From which number on recorded events can be gone through, up to the first `events`, without going through others.
    fn stretch(&self, events: u32) -> Range<u32>;
    /// The first `events` events, ready to be played again in part.
    fn excerpts(&self, events: u32) -> Box<dyn AnyExcerpts>;

    /// Samples no measures as it goes on: only those at the end can be had.
    fn without_curves(&mut self);
    /// Plays up to a time, with so many events at most.
    fn advance(&mut self, until: Time, budget: u32) -> Played;
    /// Plays to the moment after so many events and that time, through violations, with `most` events at most.
    fn fast_forward(&mut self, events: u32, time: Time, most: u32);
    /// Plays one event; false if nothing is left to happen.
    fn step(&mut self) -> bool;
    /// Goes to the moment after so many recorded events.
    fn seek(&mut self, events: u32);
    /// Goes to a recorded time.
    fn seek_time(&mut self, time: Time);
    /// Intervenes; answers with the event, and the moment that it was.
    fn intervene(&mut self, what: Intervention<Value>) -> Result<(EventId, Moment), Error>;
    /// How many interventions of people there were.
    fn deeds(&self) -> usize;
    /// Plans what people did in an earlier life of this run.
    fn replay_deeds(&mut self, deeds: &mut dyn Iterator<Item = Planned<Value>>) -> Result<(), Misunderstood>;
    /// Takes back the latest intervention of people; false if there is none.
    fn undo(&mut self) -> bool;
}

/// A world of any protocol, at a moment.
pub trait AnyWorld {
    /// When it is.
    fn moment(&self) -> Moment;
    /// How many events are over.
    fn events(&self) -> u32;
    /// The hash of the run so far.
    fn hash(&self) -> u64;
    /// The network.
    fn network(&self) -> &Network;
    /// Who has a link to a node.
    fn neighbours(&self, node: NodeId) -> &[NodeId];
    /// Whether a node is up.
    fn condition(&self, node: NodeId) -> Condition;
    /// Whether a node says what it should.
    fn manner(&self, node: NodeId) -> Manner;
    /// What a node shows; nothing while it is down.
    fn face(&self, node: NodeId) -> Option<Face>;
    /// Name, by which event armed, when due.
    fn timers(&self, node: NodeId) -> Vec<(&'static str, EventId, Time)>;
    /// How many writes of a node are not durable yet.
    fn unsynced(&self, node: NodeId) -> usize;
    /// A node's latest event.
    fn latest(&self, node: NodeId) -> EventId;
    /// A node's clock.
    fn clock(&self, node: NodeId) -> &Clock;
    /// How long a write takes, and whether the disk says so before it is done.
    fn disk(&self, node: NodeId) -> (Span, bool);
    /// What a crash leaves of a node.
    fn durable(&self, node: NodeId) -> &dyn ErasedSerialize;
    /// The rest of its state; nothing while it is down.
    fn volatile(&self, node: NodeId) -> Option<&dyn ErasedSerialize>;
    /// The messages on their way.
    fn in_flight(&self) -> Vec<MailNow>;
    /// The circle that says which keys belong to which node, if there is one.
    fn ring(&self) -> Option<HashRing>;
    /// Whether a message on its way can come to say something else.
    fn can_be_damaged(&self, name: MsgName) -> bool;
    /// A copy, to go another way.
    fn fork(&self) -> Box<dyn AnyWorld>;
    /// How much is yet to happen: messages on their way, timers, writes.
    fn upcoming(&self) -> usize;
    /// How many nodes there are.
    fn size(&self) -> usize;
    /// A digest of all states.
    fn states(&self) -> u64;
    /// The messages on their way that will arrive, each with a digest of what it says.
    fn letters(&self) -> Vec<(MsgName, u64)>;
    /// Delivers one of them at once.
    fn deliver(&mut self, name: MsgName);
    /// Lets other coins fall from here on.
    fn reseed(&mut self, seed: Seed);
}

/// The events of a run of any protocol, ready to be played again in part.
pub trait AnyExcerpts {
    /// Plays some of them, and shows the world that each left.
    fn play(&self, keep: &[EventId], see: &mut dyn FnMut(EventId, &dyn AnyWorld)) -> Excerpt;
}

/// A client's operation.
pub struct Invoked<'a> {
    /// Its number in the run.
    pub id: OpId,
    /// Where it was invoked.
    pub node: NodeId,
    /// What was asked.
    pub op: &'a dyn ErasedSerialize,
    /// The event and time of the invocation.
    pub invoked: (EventId, Time),
    /// The answer, with its event and time; nothing while it is pending.
    pub answer: Option<(EventId, Time, &'a dyn ErasedSerialize)>,
}

/// What the trace does not keep.
pub enum Seen<'a> {
    /// A message was sent that says this.
    Sent(&'a dyn ErasedSerialize),
    /// An event is over, which left things so.
    Over(EventId, &'a dyn AnyWorld),
}

/// A message on its way.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
pub struct MailNow {
    /// Its number in the run.
    pub id: MsgId,
    /// From, to, how-many-th.
    pub name: MsgName,
    /// How it is drawn and called.
    pub tag: Tag,
    /// When it was sent.
    pub sent: Time,
    /// When it arrives or vanishes.
    pub due: Time,
    /// It will vanish.
    pub doomed: bool,
    /// It is not what the sender's process said.
    pub lie: bool,
}
