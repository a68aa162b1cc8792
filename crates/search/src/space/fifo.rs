//! FIFO links for an exploration, which by itself delivers any message at any time. Messages get sequence numbers, and a
//! receiver ignores those that are no newer than the last one from the same sender. So a message arrives in order, or never.

use super::steps::keep;
use netsplit_protocols::any::AnyLocals;
use netsplit_sim::NodeId;
use netsplit_sim::digest::digest;
use netsplit_sim::locals::{Act, Came, Judged, Shown};

/// The processes of a protocol, behind FIFO links.
pub struct Fifo {
    inner: Box<dyn AnyLocals>,
    nodes: usize,
    /// By the number of a local state.
    counters: Vec<Counters>,
    /// By the number of a message.
    stamps: Vec<Stamp>,
    /// Those of the latest act.
    fresh: (Counters, Vec<Stamp>),
}

/// For each other node: the sequence number of the latest message to it, and from it. They outlast a crash, as the links do.
#[derive(Clone, Default, Hash)]
struct Counters {
    sent: Vec<u32>,
    received: Vec<u32>,
}

/// The sender of a message, and its sequence number from 1 on.
#[derive(Clone, Copy, Default)]
struct Stamp {
    from: usize,
    number: u32,
}

impl Fifo {
    pub fn new(inner: Box<dyn AnyLocals>, nodes: usize) -> Fifo {
        Fifo { inner, nodes, counters: Vec::new(), stamps: Vec::new(), fresh: Default::default() }
    }
}

impl AnyLocals for Fifo {
    fn act(&mut self, at: NodeId, state: u32, act: Act, choices: &[u64]) -> Came {
        let mut counters = match act {
            Act::Boot => Counters { sent: vec![0; self.nodes], received: vec![0; self.nodes] },
            _ => self.counters[state as usize].clone(),
        };
        if let Act::Deliver(message) = act {
            let Stamp { from, number } = self.stamps[message as usize];
            counters.received[from] = number;
        }
        let (mut came, mut stamps) = (self.inner.act(at, state, act, choices), Vec::new());
        for (to, content) in &mut came.sent {
            let number = counters.sent.get_mut(to.index()).map_or(0, |latest| {
                *latest += 1;
                *latest
            });
            *content = digest(&(*content, number));
            stamps.push(Stamp { from: at.index(), number });
        }
        came.state = digest(&(came.state, &counters));
        self.fresh = (counters, stamps);
        came
    }
    fn is_outdated(&self, message: u32, state: u32) -> bool {
        let Stamp { from, number } = self.stamps[message as usize];
        number <= self.counters[state as usize].received[from] || self.inner.is_outdated(message, state)
    }
    fn keep_state(&mut self, number: u32) {
        keep(&mut self.counters, number, self.fresh.0.clone());
        self.inner.keep_state(number);
    }
    fn keep_message(&mut self, place: usize, number: u32) {
        keep(&mut self.stamps, number, self.fresh.1[place]);
        self.inner.keep_message(place, number);
    }

    fn asked(&self) -> Vec<NodeId> {
        self.inner.asked()
    }
    fn invariants(&self) -> &[&'static str] {
        self.inner.invariants()
    }
    fn has_state(&self, number: u32) -> bool {
        self.inner.has_state(number)
    }
    fn has_message(&self, number: u32) -> bool {
        self.inner.has_message(number)
    }
    fn has_memory(&self, number: u32) -> bool {
        self.inner.has_memory(number)
    }
    fn timer(&self, state: u32, place: u8) -> &'static str {
        self.inner.timer(state, place)
    }
    fn shown(&self, state: u32) -> Shown<'_> {
        self.inner.shown(state)
    }
    fn keep_memory(&mut self, number: u32) {
        self.inner.keep_memory(number);
    }
    fn monitor(&self) -> Option<&dyn std::any::Any> {
        self.inner.monitor()
    }
    fn path(&self) -> &[u16] {
        self.inner.path()
    }
    fn judge(&mut self, memory: Option<u32>, before: &[u32], at: NodeId, act: Act, after: u32, sent: &[u32]) -> Judged {
        self.inner.judge(memory, before, at, act, after, sent)
    }
}
