//! Invariants: properties that must hold after every event, and reports of their violations.

use crate::Bilingual;
use crate::digest::StateHasher;
use crate::history::History;
use crate::ids::{EventId, NodeId};
use crate::intervention::Planned;
use crate::process::Protocol;
use crate::trace::Trace;
use crate::world::World;
use netsplit_text::SharedSort;
use serde::Serialize;

/// What a monitor looks at: the world right after an event.
pub struct Scene<'a, P: Protocol> {
    /// The world.
    pub world: &'a World<P>,
    /// The trace up to and including the event: the ground truth of messages and causes. After a rewind it also holds
    /// later events, so a monitor must not look beyond `event`.
    pub trace: &'a Trace,
    /// The client operations up to and including the event. Like `trace`, it may also hold later ones.
    pub history: &'a History<P>,
    /// The event.
    pub event: EventId,
    /// The event's node; `None` for an event of the network.
    pub node: Option<NodeId>,
    /// The entries of the scenario's timeline that are still to come, in order.
    pub ahead: &'a [Planned<P::Op>],
}

/// Checks invariants after every event. A monitor may keep ghost state, because some properties cover the whole run:
/// "at most one leader is ever elected in a term". For speed, it should check only what the event can have changed.
pub trait Monitor<P: Protocol>: Clone + Default + 'static {
    /// Checks the world after an event. Returns the first violation that it has not reported before; see [`Reported`].
    fn after(&mut self, scene: &Scene<P>) -> Result<(), Violation>;

    /// The monitor that the model checker begins with. It may leave out the invariants that need time, whose violations
    /// mean nothing there and could hide others.
    fn timeless() -> Self {
        Self::default()
    }

    /// Drops all that it has cached about the nodes' states, and returns whether it can. If not, the model checker shows it a
    /// simulated crash before each event, so a crash must leave its ghost state as it is.
    fn drop_caches(&mut self) -> bool {
        false
    }

    /// Hashes the ghost state that can affect later verdicts, without times or event ids. The model checker
    /// ([`Locals`](crate::locals::Locals)) uses this hash to recognise that two orders of events reach the same state.
    fn hash_memory(&self, _hasher: &mut StateHasher) {}

    /// The limit that the run has reached, in words. A recording then takes no more events. Only protocols that run
    /// other people's code need limits of their own. The answer must depend on the events alone, so that a run ends
    /// at the same event on every platform.
    fn limit_reached(&self) -> Option<&Bilingual> {
        None
    }
    /// About how many bytes a checkpoint of this monitor and the world keeps alive; 0 if it does not measure that. A
    /// recording keeps fewer checkpoints of large worlds.
    fn bytes(&self, _world: &World<P>) -> u64 {
        0
    }
    /// How much work the events so far took, if it counts that. A step is about as much work as an interpreter needs
    /// to add two numbers.
    fn steps(&self) -> Option<u64> {
        None
    }
}

/// The monitor for protocols without invariants.
impl<P: Protocol> Monitor<P> for () {
    fn after(&mut self, _scene: &Scene<P>) -> Result<(), Violation> {
        Ok(())
    }
}

/// The invariants that a monitor has found violated. Each is reported once, so that none hides another.
#[derive(Clone, Debug, Default)]
pub struct Reported(Vec<&'static str>);

impl Reported {
    /// Returns the first violation in `found` whose invariant has not been reported yet, and marks it as reported.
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
    /// Whether nothing has been reported.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }
}

/// A violation of an invariant, with its evidence.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct Violation {
    /// The invariant's name, as the catalogue lists it.
    pub invariant: &'static str,
    /// The event after which it did not hold.
    pub event: EventId,
    /// The facts that show the violation, each with its node and event, oldest first.
    pub evidence: Vec<Evidence>,
}

/// One piece of evidence: a fact that holds at a node since an event.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct Evidence {
    /// Where.
    pub node: NodeId,
    /// Since when.
    pub event: EventId,
    /// The fact, as a clause without the node's name: "became leader of term 3".
    pub text: String,
    /// The same in Simplified Chinese.
    #[serde(skip)]
    pub zh: String,
}

impl Evidence {
    /// A piece of evidence in both languages; build the text with [`told!`](crate::told).
    pub fn new(node: NodeId, event: EventId, Bilingual { en, zh }: Bilingual) -> Evidence {
        Evidence { node, event, text: en, zh }
    }
    /// Sorts evidence by event.
    pub fn sort(pieces: &mut [Evidence]) {
        pieces.shared_sort_by_key(|piece| piece.event);
    }
}

impl Violation {
    /// Adds this violation to `known`, unless that has one of the same invariant already.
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
