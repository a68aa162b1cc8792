//! Invariants: what must hold after every event, and what is said when it does not.

use crate::Bilingual;
use crate::digest::StateHasher;
use crate::history::History;
use crate::ids::{EventId, NodeId};
use crate::process::Protocol;
use crate::trace::Trace;
use crate::world::World;
use serde::Serialize;

/// What a monitor looks at: the world right after an event.
pub struct Scene<'a, P: Protocol> {
    /// The world.
    pub world: &'a World<P>,
    /// What happened so far, the event included: the ground truth of who sent what and what caused what. After going
    /// back it holds what was recorded later, too; a monitor looks at nothing beyond `event`.
    pub trace: &'a Trace,
    /// What clients asked and were told so far, the event included; the same holds for it.
    pub history: &'a History<P>,
    /// The event.
    pub event: EventId,
    /// Where it happened; nowhere if it is an event of the network.
    pub node: Option<NodeId>,
}

/// Watches a run for violated invariants. It may remember what it saw (ghost state), since some properties speak of
/// all of a run: "at most one leader is ever elected in a term". Called after every event, so it should look only at
/// what the event can have changed.
pub trait Monitor<P: Protocol>: Clone + Default + 'static {
    /// Looks at the world after an event. Returns the first violation that is new; [`Reported`] knows which one is.
    fn after(&mut self, scene: &Scene<P>) -> Result<(), Violation>;

    /// Takes into a hash what it remembers of the past that can change what it says later, but nothing of when that was: no
    /// time, and no number of an event. Whoever goes through all orders of events ([`Locals`](crate::locals::Locals)) tells
    /// by it whether two of them come to the same.
    fn hash_memory(&self, _hasher: &mut StateHasher) {}
}

/// For protocols that promise nothing.
impl<P: Protocol> Monitor<P> for () {
    fn after(&mut self, _scene: &Scene<P>) -> Result<(), Violation> {
        Ok(())
    }
}

/// The invariants that a monitor has found violated. Each is reported once, so that none hides another.
#[derive(Clone, Debug, Default)]
pub struct Reported(Vec<&'static str>);

impl Reported {
    /// Of what was found after an event, the first violation of an invariant that has not been reported yet.
    pub fn first_new(&mut self, found: impl IntoIterator<Item = Result<(), Violation>>) -> Result<(), Violation> {
        let new = found.into_iter().filter_map(Result::err).find(|violation| !self.has(violation.invariant));
        let Some(violation) = new else { return Ok(()) };
        self.0.push(violation.invariant);
        Err(violation)
    }
    /// Whether an invariant has been reported.
    pub fn has(&self, invariant: &str) -> bool {
        self.0.contains(&invariant)
    }
    /// Whether none has.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }
}

/// An invariant that does not hold: data first, prose second.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct Violation {
    /// The invariant's name, as the catalogue lists it.
    pub invariant: &'static str,
    /// The event after which it did not hold.
    pub event: EventId,
    /// What is wrong, each piece with the node and the event where it can be seen; the earliest first.
    pub evidence: Vec<Evidence>,
}

/// One piece of evidence: at this node, since this event, this is so.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct Evidence {
    /// Where.
    pub node: NodeId,
    /// Since when.
    pub event: EventId,
    /// What: a clause without the node's name, such as "became leader of term 3"...
    pub text: String,
    /// ...and the same in Simplified Chinese.
    #[serde(skip)]
    pub zh: String,
}

impl Evidence {
    /// A piece of evidence in both languages; [`told!`](crate::told) makes the words.
    pub fn new(node: NodeId, event: EventId, Bilingual { en, zh }: Bilingual) -> Evidence {
        Evidence { node, event, text: en, zh }
    }
    /// Puts pieces into the order in which it happened.
    pub fn sort(pieces: &mut [Evidence]) {
        pieces.sort_by_key(|piece| piece.event);
    }
}

impl Violation {
    /// Joins what is known of a run, unless there is a violation of the same invariant already.
    pub(crate) fn join(self, known: &mut Vec<Violation>) {
        if known.iter().all(|violation| violation.invariant != self.invariant) {
            known.push(self);
        }
    }
    /// The nodes that the evidence names, in its order, each once.
    pub fn nodes(&self) -> Vec<NodeId> {
        let mut nodes: Vec<NodeId> = Vec::new();
        for piece in &self.evidence {
            if !nodes.contains(&piece.node) {
                nodes.push(piece.node);
            }
        }
        nodes
    }
}
