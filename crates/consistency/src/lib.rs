//! The consistency models by name. Protocols promise them and `netsplit-histories` judges them; neither needs the other.

use serde::{Deserialize, Serialize};

/// What the one order must keep.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Order {
    /// What was over before something else began comes first: linearizability.
    RealTime,
    /// What a client had answered before it asked for something else comes first: sequential consistency.
    Client,
}

/// A consistency model: what clients may count on.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Level {
    /// As if each operation had taken place at one instant between its question and its answer (Herlihy, Wing 1990).
    Linearizable,
    /// As if all operations had taken place one after the other, those of each client in its order (Lamport 1979).
    Sequential,
    /// As if each client saw what had caused what it sees (Ahamad et al. 1995).
    Causal,
    /// A client sees its own writes (Terry et al. 1994).
    ReadYourWrites,
    /// What a client has seen it does not see undone.
    MonotonicReads,
    /// The writes of a client are seen in its order.
    MonotonicWrites,
    /// Who sees a write sees what its client had seen before it.
    WritesFollowReads,
    /// Once nobody writes and all is delivered, all read the same (Terry et al. 1995).
    Convergent,
    /// One order of all writes explains every read, given its causes (Bouajjani et al. 2017). Neither it nor [`Level::Causal`] implies
    /// the other.
    CausalConvergence,
}

impl Level {
    /// All. None comes before one that implies it.
    pub const ALL: [Level; 9] = {
        let mut all = [Level::CausalConvergence; 9];
        all.split_at_mut(8).0.copy_from_slice(&Level::USUAL);
        all
    };

    /// Those by which every store is judged, whatever it promises. The strongest is first.
    pub const USUAL: [Level; 8] = [
        Level::Linearizable,
        Level::Sequential,
        Level::Causal,
        Level::ReadYourWrites,
        Level::MonotonicReads,
        Level::MonotonicWrites,
        Level::WritesFollowReads,
        Level::Convergent,
    ];

    /// Its name, as the command takes it and the page's links have it.
    pub fn name(self) -> &'static str {
        match self {
            Level::Linearizable => "linearizable",
            Level::Sequential => "sequential",
            Level::Causal => "causal",
            Level::ReadYourWrites => "read-your-writes",
            Level::MonotonicReads => "monotonic-reads",
            Level::MonotonicWrites => "monotonic-writes",
            Level::WritesFollowReads => "writes-follow-reads",
            Level::Convergent => "convergent",
            Level::CausalConvergence => "causal-convergence",
        }
    }

    /// The one order of all operations that it asks for, if it asks for one.
    pub fn order(self) -> Option<Order> {
        match self {
            Level::Linearizable => Some(Order::RealTime),
            Level::Sequential => Some(Order::Client),
            _ => None,
        }
    }

    /// The next weaker ones: whoever has this has those.
    pub fn implies(self) -> &'static [Level] {
        match self {
            Level::Linearizable => &[Level::Sequential],
            Level::Sequential => &[Level::Causal, Level::CausalConvergence],
            Level::Causal => {
                &[Level::ReadYourWrites, Level::MonotonicReads, Level::MonotonicWrites, Level::WritesFollowReads]
            }
            _ => &[],
        }
    }

    /// Whether it is `other`, or implies it in some steps.
    pub fn is_at_least(self, other: Level) -> bool {
        self == other || self.implies().iter().any(|weaker| weaker.is_at_least(other))
    }
}
