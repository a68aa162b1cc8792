//! The facts that notes tell, as data. `listing.rs` finds them, and `wording.rs` puts them into words.

use super::voice::Rule;
use crate::picture::Act;
use crate::why::changes::Change;
use netsplit_sim::{Bilingual, EventId, NodeId};
use serde_json::Value;

/// The most important first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Rank {
    Main,
    /// The failure needs it, but a reader could guess it from what follows.
    Cause,
    Minor,
    Aside,
}

/// Something that happens in an event.
#[derive(Clone)]
pub(super) struct Fact {
    pub event: EventId,
    /// The node that does it. Without one, it is told by a whole clause.
    pub node: Option<NodeId>,
    pub kind: FactKind,
    /// The messages, timeouts, requests and faults that it tells.
    pub acts: Vec<Act>,
    pub rank: Rank,
    /// Whether it deserves a new note.
    pub is_opening: bool,
}

/// It has values and not the numbers of events or messages, so equal ones can be told together.
#[derive(Clone, PartialEq)]
pub(super) enum FactKind {
    Starts,
    Timeout(&'static str),
    /// A client sends its request, and any other node gets one.
    Request {
        text: String,
        is_client: bool,
    },
    /// `fields` is null unless they matter.
    Arrival {
        from: NodeId,
        kind: String,
        timing: Timing,
        fields: Value,
    },
    OwnArrival {
        kind: String,
        fields: Value,
    },
    /// What the script's author says of a state or a message.
    Moment {
        text: Bilingual,
        detail: Bilingual,
    },
    /// What a protocol says of the rule that ran.
    Rule(Rule),
    Sets(Vec<Change>),
    Becomes {
        role: String,
        changes: Vec<Change>,
    },
    Sends(String),
    Answers {
        request: String,
        answer: String,
        is_client: bool,
    },
    /// The script stops with an error.
    Mistake,
    /// Nothing else is known of a step that must be told.
    Step,
    Crashes,
    Restarts,
    /// The variables that a restart has lost, each with its value if that is small.
    Forgets(Vec<(String, Option<Value>)>),
    /// Any other fault, as an index of the record's faults.
    Fault(usize),
    /// Messages that never arrive.
    Missed {
        from: NodeId,
        kind: String,
        to: Vec<NodeId>,
    },
    /// From here on, the nodes run the same lines again and again.
    Repeats,
}

/// When a message arrives.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Timing {
    Usual,
    Late,
    Again,
}

impl Fact {
    pub fn new(event: EventId, node: Option<NodeId>, kind: FactKind, rank: Rank) -> Fact {
        Fact { event, node, kind, acts: Vec::new(), rank, is_opening: false }
    }

    /// Whether it only says what sets its event off.
    pub fn is_input(&self) -> bool {
        use FactKind::{Arrival, OwnArrival, Request, Starts, Timeout};
        matches!(self.kind, Starts | Timeout(_) | Request { .. } | Arrival { .. } | OwnArrival { .. })
    }

    pub fn is_fault(&self) -> bool {
        matches!(self.kind, FactKind::Crashes | FactKind::Restarts | FactKind::Fault(_))
    }

    /// Whether another node does the same in the other fact.
    pub fn is_like(&self, other: &Fact) -> bool {
        self.node != other.node && self.kind == other.kind
    }

    /// The variables of its node that it names.
    pub fn variables(&self) -> Vec<&str> {
        match &self.kind {
            FactKind::Sets(changes) | FactKind::Becomes { changes, .. } => {
                changes.iter().map(Change::variable).collect()
            }
            FactKind::Forgets(variables) => variables.iter().map(|(name, _)| name.as_str()).collect(),
            _ => Vec::new(),
        }
    }
}
