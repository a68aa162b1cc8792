//! Type-erased processes without time, for a model checker that explores every order of events.

use crate::Entry;
use netsplit_sim::NodeId;
use netsplit_sim::locals::{Act, Came, Judged, Locals, Shown};

/// A type-erased [`Locals`]: local states, messages and monitor states, stored under numbers.
pub trait AnyLocals {
    /// The target node of each client request, in order.
    fn asked(&self) -> Vec<NodeId>;
    /// The invariants to check in every configuration.
    fn invariants(&self) -> &[&'static str];
    /// Whether a local state is stored under this number.
    fn has_state(&self, number: u32) -> bool;
    /// Whether a message is stored under this number.
    fn has_message(&self, number: u32) -> bool;
    /// Whether a monitor state is stored under this number.
    fn has_memory(&self, number: u32) -> bool;
    /// The name of the armed timer at index `place` in a local state.
    fn timer(&self, state: u32, place: u8) -> &'static str;
    /// The local state of that number.
    fn shown(&self, state: u32) -> Shown<'_>;
    /// Stores the local state after the latest act.
    fn keep_state(&mut self, number: u32);
    /// Stores the latest act's message at index `place`.
    fn keep_message(&mut self, place: usize, number: u32);
    /// Stores the monitor's state after the latest [`AnyLocals::judge`].
    fn keep_memory(&mut self, number: u32);
    /// Whether a receiver in this local state will always ignore the message.
    fn is_outdated(&self, message: u32, state: u32) -> bool;
    /// Runs one step of a node from a local state.
    fn act(&mut self, at: NodeId, state: u32, act: Act, choices: &[u64]) -> Came;
    /// The lines and branches that the latest act ran.
    fn path(&self) -> &[u16] {
        &[]
    }
    /// Runs the monitor on one step of a node, in which it has `sent` these messages.
    fn judge(&mut self, memory: Option<u32>, before: &[u32], at: NodeId, act: Act, after: u32, sent: &[u32]) -> Judged;
    /// The monitor after the latest [`AnyLocals::judge`], until it is stored.
    fn monitor(&self) -> Option<&dyn std::any::Any> {
        None
    }
}

/// The processes of a protocol, and the invariants to check.
pub(super) struct Held<P: Entry> {
    pub locals: Locals<P, P::Monitor>,
    pub invariants: Vec<&'static str>,
}

impl<P: Entry> AnyLocals for Held<P> {
    fn asked(&self) -> Vec<NodeId> {
        self.locals.asked()
    }
    fn monitor(&self) -> Option<&dyn std::any::Any> {
        Some(self.locals.monitor()?)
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
    fn shown(&self, state: u32) -> Shown<'_> {
        self.locals.shown(state)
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
    fn path(&self) -> &[u16] {
        self.locals.path()
    }
    fn judge(&mut self, memory: Option<u32>, before: &[u32], at: NodeId, act: Act, after: u32, sent: &[u32]) -> Judged {
        let judged = self.locals.judge(memory, before, at, act, after, sent);
        Judged { violated: judged.violated.filter(|name| self.invariants.contains(name)), ..judged }
    }
}
