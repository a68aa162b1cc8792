//! CheckQuorum: a leader that hears no majority steps down (thesis, §6.2), so that clients look for another; and a server
//! that hears a leader lets nobody depose it (§4.2.3). The second needs the first: followers cling to a leader whose
//! messages reach them, so it must notice itself when theirs do not reach it.

use super::server::{Role, Server};
use super::{Line, Msg, Raft, Reads, RequestVote, Timer};
use netsplit_sim::{Cx, Span};

impl Server {
    /// A leader's election timeout has passed: who has answered since the last time?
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

    /// A leader spoke: for the shortest election timeout nobody else need lead. If it counts on that for a lease, this server
    /// goes by its clock. A timer will not do, for people can make it run out.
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

    /// Somebody else may lead as well.
    pub(super) fn forget_leader(&mut self) {
        (*self.hears_leader, *self.promised) = (false, Span::ZERO);
    }

    /// Whether it leads, or has heard from a leader within the shortest election timeout. A later term changes nothing about
    /// that: whoever led the earlier one may not know of it, and still answer reads from its lease.
    pub fn hears_leader(&self, cx: &Cx<Raft>) -> bool {
        self.is_leader() || *self.hears_leader || self.keeps_promise(cx)
    }

    /// Whether a leader's lease may rest on it: then it votes for nobody, itself included.
    pub(super) fn keeps_promise(&self, cx: &Cx<Raft>) -> bool {
        cx.counted() < *self.promised
    }

    /// Whether a candidate comes too early, and its leader has not sent it.
    pub(super) fn protects_leader(&self, ask: &RequestVote, cx: &Cx<Raft>) -> bool {
        self.settings.config.check_quorum && !*ask.disrupt && self.hears_leader(cx)
    }

    /// A server that hears a leader does not even take over the term of a candidate, unless that leader wants it so.
    pub(super) fn ignores(&self, msg: &Msg, cx: &mut Cx<Raft>) -> bool {
        let later = |ask: &RequestVote| ask.term > self.disk.current_term;
        let ignored = matches!(msg, Msg::RequestVote(ask) if later(ask) && self.protects_leader(ask, cx));
        if ignored {
            cx.line(Line::IgnoreVote);
        }
        ignored
    }
}
