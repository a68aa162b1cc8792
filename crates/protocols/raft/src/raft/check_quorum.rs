//! CheckQuorum: a leader that does not hear from a majority steps down (thesis, §6.2), so that clients look for
//! another. And a server that hears from a leader ignores candidates (§4.2.3). The second rule needs the first:
//! followers stay with a leader whose messages reach them, so the leader itself must notice when their replies do not
//! reach it.

use super::server::{Role, Server};
use super::{Line, Msg, Raft, Reads, RequestVote, Timer};
use netsplit_sim::{Cx, Span};

impl Server {
    /// At a leader's election timeout: steps down unless a quorum has replied since the last check.
    pub(super) fn check_quorum(&mut self, cx: &mut Cx<Raft>) {
        let Role::Leader { peers } = &mut self.role else {
            return;
        };
        let answered = |server| server == cx.me || peers.iter().any(|peer| peer.server == server && *peer.active);
        let heard = self.in_force.0.configuration.decided(answered);
        peers.iter_mut().for_each(|peer| *peer.active = false);
        if heard {
            cx.line(Line::QuorumHeard);
            return self.reset_election_timer(cx);
        }
        cx.line(Line::QuorumLost);
        self.leader_id = None;
        self.become_follower(cx);
    }

    /// Records a message from the leader: no election is needed for the minimum election timeout. With leases, the
    /// server measures that time by its clock, because a user can fire a timer early.
    pub(super) fn hear_leader(&mut self, cx: &mut Cx<Raft>) {
        let config = &self.settings.config;
        let (shortest, _) = config.election_timeout;
        if config.pre_vote || config.check_quorum {
            *self.hears_leader = true;
            cx.set_timer(Timer::Silence, shortest..shortest);
        }
        if config.reads == Reads::Lease {
            *self.promised = cx.counted() + shortest;
        }
    }

    /// Forgets the recent contact with the leader, so that the server may vote again.
    pub(super) fn forget_leader(&mut self) {
        (*self.hears_leader, *self.promised) = (false, Span::ZERO);
    }

    /// Whether it leads, or has heard from a leader within the minimum election timeout. A higher term does not reset
    /// this: the old leader may not know of that term, and may still serve reads under its lease.
    pub fn hears_leader(&self, cx: &Cx<Raft>) -> bool {
        self.is_leader() || *self.hears_leader || self.keeps_promise(cx)
    }

    /// Whether a leader's lease may depend on this server. If so, it votes for nobody, not even itself.
    pub(super) fn keeps_promise(&self, cx: &Cx<Raft>) -> bool {
        cx.counted() < *self.promised
    }

    /// Whether to deny a vote because a leader is alive. A candidate in a leadership transfer is exempt.
    pub(super) fn protects_leader(&self, ask: &RequestVote, cx: &Cx<Raft>) -> bool {
        self.settings.config.check_quorum && !*ask.disrupt && self.hears_leader(cx)
    }

    /// Whether to drop a RequestVote without adopting its term, because a leader is alive.
    pub(super) fn ignores(&self, msg: &Msg, cx: &mut Cx<Raft>) -> bool {
        let later = |ask: &RequestVote| ask.term > self.disk.current_term;
        let ignored = matches!(msg, Msg::RequestVote(ask) if later(ask) && self.protects_leader(ask, cx));
        if ignored {
            cx.line(Line::IgnoreVote);
        }
        ignored
    }
}
