//! How a check says what is wrong.

use netsplit_common::{Invariant, words};
use netsplit_sim::{Bilingual, EventId, NodeId};

/// An event of a node.
#[derive(Clone, Copy)]
pub(super) struct At {
    pub node: NodeId,
    pub event: EventId,
}

/// What a node did in an event, as a clause without its name.
pub(super) type Fact = (At, Bilingual);

/// A violated invariant.
#[derive(Clone)]
pub(super) struct Breach {
    pub invariant: &'static str,
    /// The last one sums them up.
    pub facts: Vec<Fact>,
    /// The index of the log entries that the facts are about.
    pub index: Option<u64>,
}

pub(super) type Checked<T = ()> = Result<T, Breach>;

pub(super) fn breach<T>(Invariant { name, .. }: Invariant, facts: impl IntoIterator<Item = Fact>) -> Checked<T> {
    Err(Breach { invariant: name, facts: facts.into_iter().collect(), index: None })
}

/// A breach by the log entries at an index.
pub(super) fn breach_at<T>(index: u64, invariant: Invariant, facts: impl IntoIterator<Item = Fact>) -> Checked<T> {
    breach(invariant, facts).map_err(|it| Breach { index: Some(index), ..it })
}

pub(super) const fn invariant(name: &'static str, en: &'static str, zh: &'static str) -> Invariant {
    Invariant { name, statement: words(en, zh), source: "docs/workloads.md" }
}
