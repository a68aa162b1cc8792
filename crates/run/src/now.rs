//! Display data of a run at one moment: nodes, timers and client operations.

use netsplit_sim::{Condition, EventId, Face, Manner, NodeId, OpId, Span, Time};
use serde::{Deserialize, Serialize};
use serde_json::Value;

/// A node at a moment.
#[derive(Clone, PartialEq, Debug, Serialize)]
pub struct NodeNow {
    /// Which.
    pub id: NodeId,
    /// Up, paused or down.
    pub condition: Condition,
    /// Whether it says what it should.
    pub manner: Manner,
    /// What it shows; nothing while it is down.
    pub face: Option<Face>,
    /// Its armed timers.
    pub timers: Vec<TimerNow>,
    /// How many of its writes are not durable yet.
    pub unsynced: usize,
    /// Its latest event.
    pub latest: Option<EventId>,
}

/// An armed timer.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
pub struct TimerNow {
    /// Its name.
    pub name: &'static str,
    /// When it was armed.
    pub armed: Time,
    /// When it runs out.
    pub due: Time,
}

/// A node's state in full.
#[derive(Clone, PartialEq, Debug, Serialize)]
pub struct StateNow {
    /// What a crash leaves.
    pub durable: Value,
    /// The rest; nothing while it is down.
    pub volatile: Option<Value>,
    /// What its own clock shows...
    pub clock: Time,
    /// ...and how much too fast it runs, in parts per million.
    pub drift: i32,
    /// How long its disk takes to make a write durable.
    pub disk: Span,
    /// Whether the disk says so before it is.
    pub disk_lies: bool,
    /// Its Lamport time.
    pub lamport: u32,
    /// Its vector clock: for each node, how many of its events this node can know of.
    pub vector: Vec<u32>,
}

/// A client operation.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct OpNow {
    /// Its number in the run.
    pub id: OpId,
    /// Where it was invoked...
    pub node: NodeId,
    /// ...and how often that node had crashed before: a client that starts again has forgotten what it was told.
    #[serde(default)]
    pub life: u32,
    /// What was asked.
    pub op: Value,
    /// The event and time of the invocation.
    pub invoked: (EventId, Time),
    /// The answer, with its event and time; nothing while it is pending.
    pub answer: Option<(EventId, Time, Value)>,
}

impl OpNow {
    /// The event at which a script ended it without an outcome. It does not take effect later.
    pub(crate) fn abandoned(&self) -> Option<EventId> {
        let (event, _, said) = self.answer.as_ref()?;
        (said == netsplit_script::ABANDONED).then_some(*event)
    }
}

/// How an expectation stands.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct Outcome {
    /// The expectation in words.
    pub text: String,
    /// Whether it is met; nothing while that is open.
    pub met: Option<bool>,
}
