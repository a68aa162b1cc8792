//! The processes of any protocol outside time, for going through every order of events.

use crate::Entry;
use netsplit_sim::NodeId;
use netsplit_sim::locals::{Act, Came, Judged, Locals};

/// The local states of any protocol's processes, under numbers ([`Locals`]).
pub trait AnyLocals {
    /// Who is asked for what clients ask, one after the other.
    fn asked(&self) -> Vec<NodeId>;
    /// The invariants that configurations are held to.
    fn invariants(&self) -> &[&'static str];
    /// Whether a local state is here.
    fn has_state(&self, number: u32) -> bool;
    /// Whether a message is here.
    fn has_message(&self, number: u32) -> bool;
    /// Whether what a monitor remembers is here.
    fn has_memory(&self, number: u32) -> bool;
    /// What a timer is called that is armed in a local state.
    fn timer(&self, state: u32, place: u8) -> &'static str;
    /// Keeps the local state that the latest act left.
    fn keep_state(&mut self, number: u32);
    /// Keeps a message that the latest act sent, by its place among them.
    fn keep_message(&mut self, place: usize, number: u32);
    /// Keeps what the monitor remembers after the latest judgement.
    fn keep_memory(&mut self, number: u32);
    /// Whether a message has become meaningless to its receiver, which is in some local state.
    fn is_outdated(&self, message: u32, state: u32) -> bool;
    /// Lets something happen at a node in a local state.
    fn act(&mut self, at: NodeId, state: u32, act: Act, choices: &[u64]) -> Came;
    /// Shows the monitor what happened.
    fn judge(&mut self, memory: Option<u32>, before: &[u32], at: NodeId, act: Act, after: u32) -> Judged;
}

/// The processes of a protocol, and the invariants that configurations are held to.
pub(super) struct Held<P: Entry> {
    pub locals: Locals<P, P::Monitor>,
    pub invariants: Vec<&'static str>,
}

impl<P: Entry> AnyLocals for Held<P> {
    fn asked(&self) -> Vec<NodeId> {
        self.locals.asked()
    }
    fn invariants(&self) -> &[&'static str] {
        &self.invariants
    }
    fn has_state(&self, number: u32) -> bool {
        self.locals.has_state(number)
    }
    fn has_message(&self, number: u32) -> bool {
        self.locals.has_message(number)
    }
    fn has_memory(&self, number: u32) -> bool {
        self.locals.has_memory(number)
    }
    fn timer(&self, state: u32, place: u8) -> &'static str {
        self.locals.timer(state, place)
    }
    fn keep_state(&mut self, number: u32) {
        self.locals.keep_state(number);
    }
    fn keep_message(&mut self, place: usize, number: u32) {
        self.locals.keep_message(place, number);
    }
    fn keep_memory(&mut self, number: u32) {
        self.locals.keep_memory(number);
    }
    fn is_outdated(&self, message: u32, state: u32) -> bool {
        self.locals.is_outdated(message, state)
    }
    fn act(&mut self, at: NodeId, state: u32, act: Act, choices: &[u64]) -> Came {
        self.locals.act(at, state, act, choices)
    }
    fn judge(&mut self, memory: Option<u32>, before: &[u32], at: NodeId, act: Act, after: u32) -> Judged {
        let judged = self.locals.judge(memory, before, at, act, after);
        Judged { violated: judged.violated.filter(|name| self.invariants.contains(name)), ..judged }
    }
}
