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

/// The error is an invariant's name with the facts that violate it. The last fact sums them up.
pub(super) type Checked<T = ()> = Result<T, (&'static str, Vec<Fact>)>;

pub(super) fn breach<T>(Invariant { name, .. }: Invariant, facts: impl IntoIterator<Item = Fact>) -> Checked<T> {
    Err((name, facts.into_iter().collect()))
}

pub(super) const fn invariant(name: &'static str, en: &'static str, zh: &'static str) -> Invariant {
    Invariant { name, statement: words(en, zh), source: "docs/workloads.md" }
}
