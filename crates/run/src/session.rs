//! The protocol-independent interface to a run, used by the page, the command line and the JavaScript API.

use crate::check::Unplayable;
use crate::model::Scenario;
pub use crate::now::{NodeNow, OpNow, Outcome, StateNow, TimerNow};
use crate::tree::Tree;
use crate::verdicts::Judged;
use netsplit_conditions::Sight;
use netsplit_histories::verdict::Level;
use netsplit_protocols::About;
pub use netsplit_protocols::any::MailNow;
use netsplit_protocols::any::{AnyObserver, AnyRecording};
use netsplit_sim::{
    Bilingual, EventId, Intervention, Localise, MsgId, MsgName, Network, NodeId, Planned, Time, Trace, Violation, told,
};
use serde::{Deserialize, Serialize};
use serde_json::Value;
use std::cell::RefCell;
use std::ops::Range;
use std::rc::Rc;

/// A run that plays, stops, goes back, and can be interfered with.
///
/// It has a *cursor*: how many events are over, and what time it is. What has been played once is *recorded*; going
/// back and forth within it recomputes the very same states. An intervention at the cursor discards what was recorded
/// after it, and whatever people did later; what the scenario itself plans for later stays.
pub trait Session {
    /// The scenario, with its seed as it now is and without what people did since.
    fn scenario(&self) -> &Scenario;
    /// What the protocol says about itself.
    fn about(&self) -> &'static About;
    /// Whether it is the log of a system somewhere else: it can be looked at, and nothing can be done to it.
    fn is_log(&self) -> bool {
        matches!(self.recorded(), Recorded::Log(_))
    }
    /// What a log says of an event in its own words.
    fn said(&self, _event: EventId) -> Option<&str> {
        None
    }
    /// The strongest consistency model that clients may count on with the scenario's settings; nothing if there are no
    /// such clients.
    fn promise(&self) -> Option<Level>;
    /// The nodes' names, by id.
    fn names(&self) -> &[String];
    /// For each node, its part: an index into [`About::parts`].
    fn parts(&self) -> &[usize];

    /// Where the cursor is.
    fn cursor(&self) -> Cursor;
    /// Everything recorded so far, before and after the cursor.
    fn trace(&self) -> &Trace;
    /// The time up to which the run is recorded: that of the last event, or later if it is known that nothing
    /// happened since.
    fn recorded_until(&self) -> Time;
    /// Plays up to a time, but at most `budget` events; stops early at the first new violation.
    fn advance(&mut self, until: Time, budget: u32) -> Progress;
    /// The limit that the recorded run has reached, in words. It cannot grow any further then.
    fn limit_reached(&self) -> Option<Bilingual> {
        None
    }
    /// Where the cursor was going when it met an input of a program that cannot be executed here, and whose output is not
    /// remembered. [`Session::advance`] says [`Progress::Full`] then. [`Session::fast_forward`] goes on once the output is known.
    fn awaited(&self) -> Option<Cursor> {
        None
    }
    /// Plays to a cursor that this run is known to reach, past violations.
    fn fast_forward(&mut self, to: Cursor);
    /// Plans what people did in an earlier life of this run; only before it is played.
    fn plan(&mut self, interventions: &[Planned<Tree>]) -> Result<(), Unplayable>;
    /// Prepares an unplayed run for a caller who only goes forward: a step back may replay the run from its start. The observer
    /// sees its first events in order, and usually all of them.
    fn forward_only(&mut self, _observer: Rc<RefCell<dyn AnyObserver>>) {}
    /// Goes one event forward; false if nothing is left to happen.
    fn step(&mut self) -> bool;
    /// Goes to the moment right after the first `events` events, back or (as far as recorded) forward.
    fn seek(&mut self, events: u32);
    /// Goes to a time, back or (as far as recorded) forward.
    fn seek_time(&mut self, time: Time);

    /// Every node as it is at the cursor.
    fn nodes(&self) -> Vec<NodeNow>;
    /// One node in full.
    fn state(&self, node: NodeId) -> Option<StateNow>;
    /// One node in full as it was right before the latest event there, for showing what that event changed; nothing
    /// if it has had none.
    fn state_before(&self, node: NodeId) -> Option<StateNow>;
    /// The messages on their way at the cursor, by number.
    fn in_flight(&self) -> Vec<MailNow>;
    /// Whether a message on its way can come to say something else: the protocol knows which of its fields can.
    fn can_be_damaged(&self, _name: MsgName) -> bool {
        false
    }
    /// What a message of the recorded run says.
    fn message(&self, id: MsgId) -> Option<Value>;
    /// The network at the cursor.
    fn network(&self) -> &Network;
    /// Who has a link to whom: each node's neighbours.
    fn neighbours(&self, node: NodeId) -> &[NodeId];
    /// The hash of the run up to the cursor.
    fn hash(&self) -> u64;
    /// The client operations invoked up to the cursor, in order.
    fn history(&self) -> Vec<OpNow>;
    /// The same one by one. Each takes more than a kilobyte, so a whole history can be larger than the rest of its run.
    fn each_operation(&self, see: &mut dyn FnMut(OpNow)) {
        self.history().into_iter().for_each(see);
    }
    /// All violations recorded so far, before and after the cursor; the first of each invariant.
    fn violations(&self) -> &[Violation];
    /// How each expectation of the scenario stands, as far as recorded.
    fn expectations(&self) -> Vec<Outcome>;
    /// Whether a consistency model explains what the clients of a store saw, as far as recorded; nothing if it is no store, or
    /// nobody has asked it anything yet.
    fn judged(&self, _level: Level) -> Option<Judged> {
        None
    }
    /// What was recorded, for whoever asks more of it than stands here: `netsplit-analysis` does.
    fn recorded(&self) -> Recorded<'_>;
    /// An independent copy of the run up to the cursor, which can go on in another way. A log has none.
    fn fork(&self, _how: netsplit_sim::Fork) -> Option<Box<dyn Session>> {
        None
    }

    /// Checks an intervention, and does not carry it out.
    fn validate(&self, _what: &Intervention<Tree>) -> Result<(), Unplayable> {
        Ok(())
    }
    /// Intervenes at the cursor; the intervention's own event happens at once.
    fn intervene(&mut self, what: Intervention<Tree>) -> Result<EventId, Refusal>;
    /// What people did, in order (what the scenario plans is not among it).
    fn interventions(&self) -> &[Planned<Tree>];
    /// Takes back the latest of [`Session::interventions`]; the cursor stays in time. False if there is none.
    fn undo(&mut self) -> bool;
}

impl dyn Session + '_ {
    /// The recording of a run that was played here. A log has none.
    fn recording(&self) -> Option<&dyn AnyRecording> {
        match self.recorded() {
            Recorded::Run(recording) => Some(recording),
            Recorded::Log(_) => None,
        }
    }
    /// The digest of one recorded event: its input, and the state that it left at its node. A log has none.
    pub fn digest(&self, event: EventId) -> Option<u64> {
        self.recording()?.digest(event)
    }
    /// The last of the first `events` events that can be replayed from one checkpoint.
    pub fn stretch(&self, events: u32) -> Range<u32> {
        self.recording().map_or(0..events, |recording| recording.stretch(events))
    }
}

/// What a session has recorded.
#[derive(Clone, Copy)]
pub enum Recorded<'a> {
    /// A run that was played here: all of it can be recomputed.
    Run(&'a dyn AnyRecording),
    /// The log of a system somewhere else.
    Log(&'a dyn AnyLog),
}

/// What there is of a log besides its trace.
pub trait AnyLog {
    /// The moment after so many events, at a time, as conditions see it.
    fn sight(&self, events: u32, time: Time) -> Box<dyn Sight + '_>;
    /// If the log is the recording of a test that has neither passed nor failed: why, in English.
    fn undecided(&self) -> Option<&str> {
        None
    }
}

/// A position in a run.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub struct Cursor {
    /// How many events are over.
    pub events: u32,
    /// What time it is: that of the last of them, or later, but not after the next.
    pub time: Time,
}

impl Cursor {
    /// The event that has just happened.
    pub fn latest(self) -> Option<EventId> {
        self.events.checked_sub(1).map(EventId)
    }
}

/// What came of playing on.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Progress {
    /// The time asked for is reached.
    Reached,
    /// The budget is used up before it.
    Paused,
    /// An invariant was violated by the event just before the cursor.
    Violated,
    /// The run is as long as a run can be: [`Session::limit_reached`] says why.
    Full,
}

/// Why an intervention does not take place.
#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
#[error("{}", self.localise().en)]
pub enum Refusal {
    /// It makes no sense in this run.
    #[error(transparent)]
    Impossible(#[from] Unplayable),
    /// There have been too many.
    TooMany(usize),
    /// The run is too long to go on.
    Full(u32),
}

impl Localise for Refusal {
    fn localise(&self) -> Bilingual {
        match self {
            Refusal::Impossible(unplayable) => unplayable.localise(),
            Refusal::TooMany(count) => told!(
                "{count} interventions are as many as a link can hold; start a new run",
                "链接最多容纳 {count} 项干预：请开始新的运行"
            ),
            Refusal::Full(events) => told!(
                "the run has {events} events and cannot grow further; start a new one",
                "运行已有 {events} 个事件，不能再长：请开始新的运行"
            ),
        }
    }
}
