//! The leader's record of each follower's progress, and flow control (§5.3; thesis, §10.2.2).
//!
//! A leader sends each snapshot or batch of entries once, because it can be large and the link slow. If there is no
//! reply when the second heartbeat is due, that heartbeat probes for the last entry sent. A follower that missed
//! something refuses it. The leader then goes back to where the logs may match, and sends again from there. A server
//! that is down gets only heartbeats.
//!
//! One loss can cause several refusals, and a refusal can be duplicated. So each message carries an attempt number,
//! which the reply repeats: a refusal of an earlier attempt is stale.

use super::{AppendEntries, Config, Disk, Index, InstallSnapshot, Line, Log, Raft, Term};
use netsplit_sim::digest::Added;
use netsplit_sim::{Cx, NodeId};
use serde::Serialize;
use std::collections::VecDeque;
use std::hash::{Hash, Hasher};

/// What a leader knows of another server (Figure 2, Volatile state on leaders).
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Peer {
    /// The server.
    pub server: NodeId,
    /// The next entry to send, if nothing is in flight.
    pub next_index: Index,
    /// The highest index at which its log is known to match the leader's.
    pub match_index: Index,
    /// The highest entry sent. From `next_index` up to here an answer is outstanding.
    pub sent_index: Index,
    /// Whether it has replied since the leader's last quorum check (CheckQuorum).
    #[serde(skip_serializing_if = "Added::is_idle")]
    pub active: Added<bool>,
    /// Whether the entries sent last are still unacknowledged after a heartbeat.
    #[serde(skip_serializing_if = "Added::is_idle")]
    pub overdue: Added<bool>,
    /// How often the leader has backtracked in its log for this server.
    #[serde(skip_serializing_if = "Added::is_idle")]
    pub attempt: Added<u32>,
    /// The last index of each batch in flight, except the latest batch (pipelining).
    #[serde(skip_serializing_if = "Added::is_idle")]
    pub earlier: Added<VecDeque<Index>>,
}

/// Gives the derived hash. `Added` would compare `earlier` with an empty queue, and on some processors `memcmp` is so slow for
/// unallocated buffers that this takes a quarter of an event's time.
impl Hash for Peer {
    fn hash<H: Hasher>(&self, state: &mut H) {
        let Peer { server, next_index, match_index, sent_index, active, overdue, attempt, earlier } = self;
        (server, next_index, match_index, sent_index, active, overdue, attempt).hash(state);
        if earlier.is_empty() {
            Added(()).hash(state);
        } else {
            earlier.hash(state);
        }
    }
}

impl Peer {
    /// A peer whose log is unknown: `next_index` is a guess.
    pub(super) fn new(server: NodeId, next_index: Index) -> Peer {
        Peer {
            server,
            next_index,
            match_index: 0,
            sent_index: 0,
            active: Added(false),
            overdue: Added(false),
            attempt: Added(0),
            earlier: Added::default(),
        }
    }

    /// Records that its log matches up to `index`. Replies may be reordered, so the indices never decrease.
    pub(super) fn has_stored(&mut self, index: Index) {
        self.match_index = self.match_index.max(index);
        self.next_index = self.next_index.max(index + 1);
        self.earlier.retain(|end| *end > index);
        *self.overdue &= self.under_way() > 0;
    }

    /// Backtracks after a refusal. The peer's log may match up to `index`, where its entry is of `term`.
    pub(super) fn has_refused(&mut self, index: Index, term: Term, log: &Log) {
        self.next_index = log.may_agree_up_to(index, term) + 1;
        self.sent_index = self.next_index - 1;
        self.earlier.clear();
        *self.overdue = false;
        *self.attempt += 1;
    }

    /// The last entry that it has or that is in flight to it.
    fn last_sent(&self) -> Index {
        self.sent_index.max(self.next_index - 1)
    }

    /// The number of batches in flight; a snapshot counts as one.
    fn under_way(&self) -> usize {
        if self.sent_index < self.next_index { 0 } else { 1 + self.earlier.len() }
    }
}

/// The leader's state that sending needs.
pub(super) struct Sender<'a> {
    pub disk: &'a Disk,
    pub config: &'a Config,
    pub commit_index: Index,
    pub round: u64,
}

impl Sender<'_> {
    /// Whether there are new entries for a server, and room in its pipeline. Only one message may be in flight until
    /// the logs are known to match, and while a snapshot is being sent.
    pub fn may_send_more(&self, peer: &Peer) -> bool {
        let Disk { log, .. } = self.disk;
        let meet = peer.match_index + 1 == peer.next_index && peer.next_index > log.base_index();
        let most = if meet { self.config.pipeline } else { 1 };
        log.last_index() > peer.last_sent() && peer.under_way() < most as usize
    }

    /// Sends the next entries, or the snapshot if they have been compacted.
    pub fn send_entries(&self, peer: &mut Peer, cx: &mut Cx<Raft>) {
        let Disk { log, snapshot, .. } = self.disk;
        let last_sent = peer.last_sent();
        *peer.overdue = false;
        if last_sent < log.base_index() {
            let snapshot = (**snapshot).clone().expect("entries are dropped once a snapshot stands for them");
            cx.line(Line::SendSnapshot);
            peer.sent_index = snapshot.last_index;
            return cx.send(peer.server, InstallSnapshot { term: self.disk.current_term, leader_id: cx.me, snapshot });
        }
        if peer.under_way() > 0 {
            peer.earlier.push_back(peer.sent_index);
        }
        let msg = self.append_entries(peer, last_sent, cx.me);
        let entries = log.from(last_sent + 1, self.config.max_entries).to_vec();
        peer.sent_index = last_sent + entries.len() as Index;
        cx.send(peer.server, AppendEntries { entries, ..msg });
    }

    /// Sends a heartbeat. If a reply is overdue, the heartbeat also probes whether everything has arrived.
    pub fn send_heartbeat(&self, peer: &mut Peer, cx: &mut Cx<Raft>) {
        let base = self.disk.log.base_index();
        let prev_log_index = match peer.under_way() > 0 && !*peer.overdue {
            // The heartbeat may overtake the entries just sent, so it must be acceptable without them.
            true if peer.next_index > base => peer.next_index - 1,
            true => 0,
            false => peer.last_sent().max(base),
        };
        peer.sent_index = peer.last_sent();
        *peer.overdue = peer.under_way() > 0;
        cx.send(peer.server, self.append_entries(peer, prev_log_index, cx.me));
    }

    fn append_entries(&self, peer: &Peer, prev_log_index: Index, me: NodeId) -> AppendEntries {
        AppendEntries {
            term: self.disk.current_term,
            leader_id: me,
            prev_log_index,
            prev_log_term: self.disk.log.term_at(prev_log_index).unwrap_or(0),
            entries: Vec::new(),
            leader_commit: self.commit_index,
            round: Added(self.round),
            attempt: peer.attempt,
        }
    }
}
