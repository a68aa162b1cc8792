//! The aim `handovers`: one leader of a store after the other is cut off, and the clients ask at the worst moments.
//!
//! The test has no other requests. They would hide what these look for: a later write repairs a wrong value, and any entry of
//! a leader's own term commits the earlier ones. Only the roles are read from what nodes show, so the answers decide.

use super::Attack;
use super::exam_steps::USUAL_ANSWER;
use crate::hunt::fault_rule::{Action, Selector, Share};
use netsplit_run::program::maelstrom::Op;
use netsplit_sim::{Condition, Intervention, NodeId, Prominence, Span};

/// Messages that are held back for so long arrive when the aim releases them.
const HELD: Span = Span::secs(10);

/// Once in a test, a leader may get so many writes in a row. That is more than it usually sends at once to a node that is behind.
const BACKLOG: u32 = 110;

/// How a leader loses its role.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Deposal {
    /// Only a bare majority has its last write, and none of them hears that it is committed.
    BareMajority,
    /// The answers to its last heartbeat arrive when it has a successor.
    LateAnswers,
    /// One follower stands while the others still hear the leader. With kills, those have just restarted.
    OneLink,
    /// It hears of the next term before it is asked for its vote.
    LateCandidate,
    /// It pauses, if the test has pauses, and resumes with a request waiting.
    Pause,
    /// It has copied a request that a follower passed on, and never answers that.
    Forwarded,
}

/// What the clients have written.
#[derive(Default)]
struct Written {
    /// The number of keys and of values so far. Each value is written once.
    count: u32,
    /// The key of the last write that a leader could commit.
    latest: u32,
    /// The keys that were written at a leader which was cut off, with each node that has yet to be asked for them.
    doubtful: Vec<(u32, NodeId)>,
}

impl Written {
    fn next(&mut self) -> u32 {
        self.count += 1;
        self.count
    }
    fn value(&mut self) -> u32 {
        100 + self.next()
    }
}

impl Attack {
    /// Plays until the time limit.
    pub(super) fn handovers(&mut self) {
        let mut written = Written::default();
        let mut leader = self.leader().unwrap_or(NodeId(0));
        while self.goes_on() {
            self.serve(leader, &mut written);
            // Leaders that work in vain leave logs that differ. One that then only copies its log must commit none of it: that
            // is Figure 8 of the Raft paper.
            let in_vain = self.any([0, 0, 0, 1, 2, 2]);
            if in_vain > 0 && self.draw.one_in(5) {
                self.write_backlog(leader, &mut written);
            }
            if in_vain == 0 {
                self.depose(leader, &mut written);
                leader = self.await_successor(leader);
            }
            let mut former = None;
            for _ in 0..in_vain {
                self.isolate(leader, former);
                self.write_in_vain(leader, &mut written);
                former = Some(leader);
                leader = self.await_successor(leader);
            }
            if in_vain > 0 && !self.draw.one_in(4) {
                let answers = self.draw.between(1, 3) * (self.servers / 2);
                self.await_answers(leader, answers, None);
                self.isolate(leader, None);
                leader = self.await_successor(leader);
            }
        }
    }

    /// A leader that was just elected must know the latest write. As soon as it has overwritten that, the others must not tell of it.
    fn serve(&mut self, leader: NodeId, written: &mut Written) {
        let key = written.latest;
        let value = written.value();
        self.ask_at(leader, Op::Get { key });
        self.ask_and_wait(leader, Op::Write { key, value });
        let look = self.any([Op::Get { key }, Op::Cas { key, from: value, to: value }]);
        for node in self.everybody().into_iter().filter(|node| *node != leader) {
            self.ask_at(node, look.clone());
        }
        for node in self.everybody() {
            if self.world().is_some_and(|world| world.condition(node) == Condition::Paused) {
                self.intervene(Intervention::Resume(node.into()));
            }
        }
        // The former leader hears only its minority for a while. Then it gets old answers, before it hears of its successor.
        self.wait(if self.minority() > 1 { USUAL_ANSWER } else { Span::millis(1) }, None);
        self.intervene(Intervention::Heal);
        self.deliver_late_messages();
        for node in self.everybody() {
            if node != leader && self.prominence(node) == Some(Prominence::Leading) {
                self.ask_at(node, Op::Get { key });
            }
        }
        for (key, _) in written.doubtful.extract_if(.., |(_, node)| *node == leader) {
            self.ask_and_wait(leader, Op::Get { key });
        }
        self.wait(USUAL_ANSWER, None);
    }

    /// Cuts off a leader that has just acknowledged a write.
    fn depose(&mut self, leader: NodeId, written: &mut Written) {
        let mut others = self.everybody();
        others.retain(|node| *node != leader);
        let Some(&follower) = self.draw.0.pick(&others) else { return };
        let way = self.any([
            Deposal::BareMajority,
            Deposal::BareMajority,
            Deposal::LateAnswers,
            Deposal::OneLink,
            Deposal::LateCandidate,
            Deposal::Pause,
            Deposal::Forwarded,
        ]);
        if way == Deposal::BareMajority {
            self.cut_off(follower, self.minority(), &[leader]);
            if self.draw.one_in(2) {
                self.write_backlog(leader, written);
            }
        }
        let key = written.next();
        let value = written.value();
        written.latest = key;
        self.ask_and_wait(leader, Op::Write { key, value });
        match way {
            Deposal::BareMajority => {}
            Deposal::LateAnswers => self.await_answers(leader, self.servers - 1, Some(HELD)),
            Deposal::OneLink => {
                self.fault(Intervention::Cut(leader.into(), follower.into()));
                self.await_event(self.election_time(), |it, seen| seen.node == follower && it.is_broadcast(seen));
                for voter in others.into_iter().filter(|node| *node != follower) {
                    self.fire(None, voter, &[(Span::ZERO, Action::Crash(Selector::Here, Span::ZERO))]);
                }
            }
            Deposal::LateCandidate => return self.contest_leader(),
            Deposal::Pause => self.fault(Intervention::Pause(leader.into())),
            Deposal::Forwarded => {
                let to = written.value();
                self.ask_at(follower, Op::Cas { key, from: value, to });
                self.await_relay(leader);
                self.wait(self.mean_latency.scale(3, 2), None);
            }
        }
        let size = self.any([1, self.minority()]);
        self.cut_off(leader, size, &[follower]);
    }

    fn write_backlog(&mut self, leader: NodeId, written: &mut Written) {
        if written.count >= BACKLOG {
            return;
        }
        let end = written.count + BACKLOG;
        while written.count < end && self.goes_on() && self.prominence(leader) == Some(Prominence::Leading) {
            let mut last = None;
            for _ in 0..(self.clients.len() as u64).div_ceil(self.servers) {
                let key = written.next();
                last = self.ask_at(leader, Op::Write { key, value: key }).or(last);
            }
            self.await_client(last);
        }
    }

    fn write_in_vain(&mut self, leader: NodeId, written: &mut Written) {
        let key = written.next();
        written.doubtful.extend(self.everybody().into_iter().map(|node| (key, node)));
        for _ in 0..self.any([1, 1, 3]) {
            self.ask_at(leader, Op::Write { key, value: written.value() });
        }
    }

    /// Cuts off a leader with a minority. If the `former` one is in it, that loses its entries, although others still have them.
    fn isolate(&mut self, leader: NodeId, former: Option<NodeId>) {
        match former.filter(|former| *former != leader) {
            Some(former) if self.minority() > 1 && !self.draw.one_in(4) => {
                self.fault(Intervention::Partition(vec![vec![leader.into(), former.into()]]));
            }
            _ => drop(self.cut_off(leader, self.minority(), &[])),
        }
    }

    /// The next leader. If none comes, the network heals.
    fn await_successor(&mut self, leader: NodeId) -> NodeId {
        self.await_election().unwrap_or_else(|| {
            self.intervene(Intervention::Heal);
            self.await_election().or_else(|| self.leader()).unwrap_or(leader)
        })
    }

    /// Plays until a leader has received so many messages. With `held`, they are only sent, and are late by so much.
    fn await_answers(&mut self, leader: NodeId, mut count: u64, held: Option<Span>) {
        self.await_event(USUAL_ANSWER.scale(2, 1), |it, seen| {
            match held {
                Some(by) if it.sender(seen) == Some(leader) => {
                    it.fire(Some(seen.event), seen.node, &[(Span::ZERO, Action::Hold(Share::All, by))]);
                }
                None if seen.node == leader && it.sender(seen).is_some() => {}
                _ => return false,
            }
            count = count.saturating_sub(1);
            count == 0
        });
    }
}
