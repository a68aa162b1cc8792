//! How far another server is, and what it may be sent next (§5.3; thesis, §10.2.2).
//!
//! A leader does not repeat what may be lost: a snapshot or a batch of entries can be large, and the link long. It sends each
//! once. If there is no answer when a second heartbeat is due, that one starts behind what is under way. If something was lost,
//! the server lacks the entry before the heartbeat and refuses it: then the leader goes back to where the logs may meet, and
//! sends again from there. To a server that is down it sends heartbeats and nothing else.
//!
//! Several messages can be refused for one reason, and a refusal can arrive twice. So messages carry the number of the
//! attempt, and answers repeat it: a refusal of an earlier attempt is stale.

use super::{AppendEntries, Config, Disk, Index, InstallSnapshot, Line, Log, Raft, Term};
use netsplit_sim::digest::Added;
use netsplit_sim::{Cx, NodeId};
use serde::Serialize;
use std::collections::VecDeque;

/// What a leader knows of another server (Figure 2, Volatile state on leaders).
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Peer {
    /// Who.
    pub server: NodeId,
    /// The next entry to send, if nothing is under way.
    pub next_index: Index,
    /// The highest entry known to be the same there.
    pub match_index: Index,
    /// The highest entry sent. From `next_index` up to here an answer is outstanding.
    pub sent_index: Index,
    /// Whether it has answered since the leader looked last (CheckQuorum).
    #[serde(skip_serializing_if = "Added::is_idle")]
    pub active: Added<bool>,
    /// Whether a heartbeat has passed since the leader sent entries last, and they are not answered yet.
    #[serde(skip_serializing_if = "Added::is_idle")]
    pub overdue: Added<bool>,
    /// How often the leader has gone back in its log for this server.
    #[serde(skip_serializing_if = "Added::is_idle")]
    pub attempt: Added<u32>,
    /// Where the batches under way end that were sent before the last one (pipelining).
    #[serde(skip_serializing_if = "Added::is_idle")]
    pub earlier: Added<VecDeque<Index>>,
}

impl Peer {
    /// A server of whose log nothing is known: `next_index` is a guess.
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

    /// Its log is the same up to an index. Answers may overtake each other: never back.
    pub(super) fn has_stored(&mut self, index: Index) {
        self.match_index = self.match_index.max(index);
        self.next_index = self.next_index.max(index + 1);
        self.earlier.retain(|end| *end > index);
        *self.overdue &= self.under_way() > 0;
    }

    /// It lacks the entry before what it was sent. Its log may be the same up to an index at which its entry is of `term`.
    pub(super) fn has_refused(&mut self, index: Index, term: Term, log: &Log) {
        self.next_index = log.may_agree_up_to(index, term) + 1;
        self.sent_index = self.next_index - 1;
        self.earlier.clear();
        *self.overdue = false;
        *self.attempt += 1;
    }

    /// The last entry that it has or that is under way to it.
    fn last_sent(&self) -> Index {
        self.sent_index.max(self.next_index - 1)
    }

    /// How many batches are under way, a snapshot counted as one.
    fn under_way(&self) -> usize {
        if self.sent_index < self.next_index { 0 } else { 1 + self.earlier.len() }
    }
}

/// What a leader sends from.
pub(super) struct Sender<'a> {
    pub disk: &'a Disk,
    pub config: &'a Config,
    pub commit_index: Index,
    pub round: u64,
}

impl Sender<'_> {
    /// Whether there is something new for a server, and not too much under way to it. Before the logs are known to meet, and
    /// while a snapshot is under way, nothing else is sent.
    pub fn may_send_more(&self, peer: &Peer) -> bool {
        let Disk { log, .. } = self.disk;
        let meet = peer.match_index + 1 == peer.next_index && peer.next_index > log.base_index();
        let most = if meet { self.config.pipeline } else { 1 };
        log.last_index() > peer.last_sent() && peer.under_way() < most as usize
    }

    /// Sends the next entries, or if they are dropped, the snapshot that stands for them.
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

    /// Says that the leader is there, and if an answer is overdue, asks whether everything has arrived.
    pub fn send_heartbeat(&self, peer: &mut Peer, cx: &mut Cx<Raft>) {
        let base = self.disk.log.base_index();
        let prev_log_index = match peer.under_way() > 0 && !*peer.overdue {
            // It may overtake what was just sent: it starts where it is accepted all the same.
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
