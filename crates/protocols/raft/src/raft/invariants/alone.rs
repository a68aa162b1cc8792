//! Commits by a server that is a majority by itself. Such a server commits within one handler, before its write is
//! durable. Until then no other node hears of the commit, and a crash undoes it, so the monitor counts it only once it
//! is written. Larger majorities need messages, which wait for the disk.

use super::{Seen, Settled};
use crate::raft::{Index, Server};
use netsplit_sim::{EventId, NodeId};
use std::collections::VecDeque;

/// The entries that servers committed alone and that may not be durable yet, in the order of events.
#[derive(Clone, Default)]
pub(super) struct DecidedAlone(VecDeque<Decision>);

/// An entry that a server committed alone.
#[derive(Clone)]
pub(super) struct Decision {
    pub index: Index,
    pub what: Settled,
}

impl DecidedAlone {
    /// Records the entries that a server applied in this event. The first `settled` entries are known already.
    pub fn note(&mut self, server: &Server, settled: usize, seen: Seen) {
        let noted = self.0.iter().rev().find(|decision| decision.what.seen.node == seen.node);
        let last = noted.map_or(settled as Index, |decision| decision.index);
        for index in last + 1..=server.last_applied() {
            let Some((entry, _, digest)) = server.entry_at(index) else { return };
            let what = Settled { entry: entry.clone(), digest, term: server.current_term(), seen };
            self.0.push_back(Decision { index, what });
        }
    }

    /// Removes and returns a server's decisions up to event `kept`, which are durable now.
    pub fn written(&mut self, node: NodeId, kept: EventId) -> Vec<Decision> {
        let is = |decision: &Decision| decision.what.seen.node == node && decision.what.seen.event <= kept;
        let written = self.0.iter().filter(|decision| is(decision)).cloned().collect();
        self.0.retain(|decision| !is(decision));
        written
    }

    /// Drops the decisions of a crashed server that were not durable.
    pub fn undo(&mut self, node: NodeId) {
        self.0.retain(|decision| decision.what.seen.node != node);
    }
}
