//! Reliable FIFO channels over a network that loses, duplicates and reorders messages. Most papers on distributed
//! algorithms assume them ("processes are connected by reliable FIFO channels").
//!
//! The sender numbers its messages to each neighbour, and retransmits them until they are acknowledged. The receiver
//! delivers ("hands up") each number once, in order, and buffers messages that arrive early. All of this is durable
//! state, so a crash only causes a delay.

use crate::Impossible;
use crate::impossible::{in_order, long_enough};
use netsplit_sim::ordered::{Map, Set};
use netsplit_sim::{NodeId, Span};
use serde::Serialize;
use std::collections::VecDeque;

/// What travels on a channel.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum Packet<M> {
    /// A message for the receiving process.
    Data {
        /// Its sequence number on this channel, from 0.
        seq: u64,
        /// The payload.
        body: M,
    },
    /// A cumulative acknowledgement: everything below this number has arrived.
    Receipt {
        /// The number that is expected next.
        next: u64,
    },
}

/// The timers of a process that uses channels.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Timer {
    /// The process's next spontaneous action.
    Act,
    /// Retransmit the unacknowledged messages.
    Resend,
}

impl Timer {
    /// The timer's name.
    pub fn name(self) -> &'static str {
        match self {
            Timer::Act => "act",
            Timer::Resend => "resend",
        }
    }
}

/// The most messages that one channel retransmits at a time.
const FEW: usize = 16;

/// One process's ends of the channels to and from its neighbours.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub struct Channels<M> {
    out: Map<NodeId, Outgoing<M>>,
    into: Map<NodeId, Incoming<M>>,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
struct Outgoing<M> {
    /// The sequence number of the first unacknowledged message.
    first: u64,
    /// The unacknowledged messages, starting at `first`.
    unconfirmed: VecDeque<M>,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
struct Incoming<M> {
    /// The next expected number; all lower ones have been delivered.
    next: u64,
    /// Messages that arrived early and wait for their turn.
    early: Map<u64, M>,
    /// Numbers above `next` that have been delivered; used only for unordered delivery.
    ahead: Set<u64>,
}

impl<M> Default for Channels<M> {
    fn default() -> Self {
        Channels { out: Map::new(), into: Map::new() }
    }
}
impl<M> Default for Outgoing<M> {
    fn default() -> Self {
        Outgoing { first: 0, unconfirmed: VecDeque::new() }
    }
}
impl<M> Default for Incoming<M> {
    fn default() -> Self {
        Incoming { next: 0, early: Map::new(), ahead: Set::new() }
    }
}

impl<M: Clone> Channels<M> {
    /// Queues a message for a neighbour, and returns the packet to send.
    pub fn send(&mut self, to: NodeId, body: M) -> Packet<M> {
        let out = self.out.entry(to).or_default();
        let seq = out.first + out.unconfirmed.len() as u64;
        out.unconfirmed.push_back(body.clone());
        Packet::Data { seq, body }
    }

    /// Handles a data packet, and returns the messages that can be delivered now, in order. Reply with
    /// [`Channels::receipt`].
    pub fn arrived(&mut self, from: NodeId, seq: u64, body: M) -> Vec<M> {
        let into = self.into.entry(from).or_default();
        if seq >= into.next {
            into.early.entry(seq).or_insert(body);
        }
        let mut ready = Vec::new();
        while let Some(body) = into.early.remove(&into.next) {
            into.next += 1;
            ready.push(body);
        }
        ready
    }

    /// Like [`Channels::arrived`], but unordered: returns the message at once, unless it is a duplicate.
    pub fn arrived_in_any_order(&mut self, from: NodeId, seq: u64, body: M) -> Option<M> {
        let into = self.into.entry(from).or_default();
        let new = seq >= into.next && into.ahead.insert(seq);
        while into.ahead.remove(&into.next) {
            into.next += 1;
        }
        new.then_some(body)
    }

    /// The acknowledgement to send to a neighbour.
    pub fn receipt(&self, from: NodeId) -> Packet<M> {
        Packet::Receipt { next: self.into.get(&from).map_or(0, |into| into.next) }
    }

    /// Handles an acknowledgement: the neighbour has everything below `next`.
    pub fn confirmed(&mut self, by: NodeId, next: u64) {
        if let Some(out) = self.out.get_mut(&by) {
            while out.first < next && out.unconfirmed.pop_front().is_some() {
                out.first += 1;
            }
        }
    }

    /// Whether every sent message has been acknowledged.
    pub fn is_idle(&self) -> bool {
        self.out.values().all(|out| out.unconfirmed.is_empty())
    }

    /// The packets to retransmit: the first few unacknowledged messages of each channel.
    pub fn again(&self) -> Vec<(NodeId, Packet<M>)> {
        let of = |(to, out): (&NodeId, &Outgoing<M>)| {
            let (to, numbered) = (*to, (out.first..).zip(out.unconfirmed.iter().take(FEW).cloned()));
            numbered.map(|(seq, body)| (to, Packet::Data { seq, body })).collect::<Vec<_>>()
        };
        self.out.iter().flat_map(of).collect()
    }

    /// The number of messages sent to a neighbour.
    pub fn sent(&self, to: NodeId) -> u64 {
        self.out.get(&to).map_or(0, |out| out.first + out.unconfirmed.len() as u64)
    }
    /// The unacknowledged messages to a neighbour, with their sequence numbers.
    pub fn unconfirmed(&self, to: NodeId) -> impl Iterator<Item = (u64, &M)> {
        self.out.get(&to).into_iter().flat_map(|out| (out.first..).zip(&out.unconfirmed))
    }
    /// Whether the message with this number from a neighbour has been delivered.
    pub fn has_handed_up(&self, from: NodeId, seq: u64) -> bool {
        self.into.get(&from).is_some_and(|into| seq < into.next || into.ahead.contains(&seq))
    }
    /// One more than the highest number delivered from a neighbour.
    pub fn handed_up_to(&self, from: NodeId) -> u64 {
        let top = |into: &Incoming<M>| into.ahead.last().map_or(into.next, |seq| into.next.max(seq + 1));
        self.into.get(&from).map_or(0, top)
    }
}

/// The deadline for a healed channel to deliver and acknowledge a backlog. It allows for retransmission in small
/// batches, and for messages that are much slower than usual.
pub fn patience(backlog: usize, resend: Span, usual_latency: Span) -> Span {
    let round = resend + usual_latency.scale(4, 1);
    Span::secs(4) + round.scale(2 * (backlog.div_ceil(FEW) + 2) as u64, 1)
}

/// Validates the settings `act` and `resend`.
pub fn check_spans(act: (Span, Span), resend: Span) -> Result<(), Impossible> {
    long_enough("act", act.0)?;
    in_order("act", act)?;
    long_enough("resend", resend)
}
