//! The aimed faults of a graded run, for exercises and labs alike. Random faults seldom last long, strike all nodes, or come at
//! the worst moment. These wait for an answer or a change of role, and choose leaders first.
//!
//! Exercises use the aims `minority`, `each-node`, `restarts`, `rotation`, `role-changes`, `former-leader` and
//! `late-messages`.

use super::exam_steps::{Seen, USUAL_ANSWER};
use super::{Attack, Phase};
use crate::hunt::fault_rule::{Action, FaultRule, Selector, Share, Trigger};
use crate::hunt::{FaultKind, MOST_EVENTS};
use netsplit_run::lab::Aim;
use netsplit_sim::trace::What;
use netsplit_sim::{Intervention, NodeId, Prominence, Span, Target, Time};

/// An outage lasts so long before every node is asked: a little more than exams allow for an election.
const OUTAGE: Span = Span::millis(2_200);
/// Now and then it goes on for so long without requests, to outlast generous leases and a limited number of retries.
const LONG_OUTAGE: Span = Span::secs(10);
/// Nodes are isolated for so long: several usual timeouts, and too few for a backoff to grow beyond a lab's patience.
const ISOLATION: Span = Span::secs(3);
/// The time between two requests of an exam.
const PACE: Option<Span> = Some(Span::millis(200));

impl Attack {
    /// Plays an aim once. `turn` counts the earlier runs with this aim, and `outage` takes nodes out.
    pub fn aim(&mut self, aim: Aim, outage: FaultKind, turn: usize) {
        match aim {
            Aim::Minority => self.long_outage(outage, None),
            Aim::EachNode => self.long_outage(outage, Some(NodeId((turn as u64 % self.servers) as u16))),
            Aim::Restarts => {
                // Every other test of a lab lets its nodes work for long before their first restart.
                if let Some(limit) = self.time_limit.filter(|_| turn % 2 == 1) {
                    self.wait(Time(limit.0 / 4 * 3).max(self.now()).since(self.now()), None);
                }
                self.restarts();
            }
            // With few late messages, a leader stays in charge, and gets the requests that a follower has given up on.
            Aim::LateMessages if self.time_limit.is_some() && turn % 2 == 1 => self.slow_network(4, Share::One),
            Aim::LateMessages => {
                // A lab has too few runs to leave that to chance.
                if let Some(leader) = self.leader().filter(|_| self.time_limit.is_some()) {
                    self.late_votes(leader);
                }
                self.slow_network(1, Share::Most);
            }
            Aim::Rotation => self.rotation(),
            Aim::RoleChanges => self.role_changes(),
            Aim::FormerLeader => self.former_leader(),
            Aim::Points => self.at_every_point(outage),
            Aim::Handovers => self.handovers(),
            Aim::Races => self.races(turn),
            Aim::Isolation => self.isolation(),
            Aim::LateAnswers => self.late_answers(turn),
        }
    }

    /// The kinds of faults that may take a node out of this run.
    pub fn outages(&self) -> Vec<FaultKind> {
        let kinds = [FaultKind::Crash, FaultKind::Pause, FaultKind::Part];
        kinds.into_iter().filter(|kind| self.allowance.allows(*kind)).collect()
    }

    /// One node or a minority fails for seconds, leaders first, each right after an answer. Clients go on asking.
    fn long_outage(&mut self, kind: FaultKind, only: Option<NodeId>) {
        let most = if only.is_some() { 1 } else { self.minority().max(1) };
        // A lab has too few runs to leave the hardest case to chance.
        let (is_lab, mut victims) = (self.time_limit.is_some(), Vec::<Target>::new());
        for nth in 0..if is_lab { most } else { self.draw.between(1, most) } {
            if nth > 0 && self.draw.one_in(2) {
                self.wait(Span::millis(600), PACE);
            }
            let leader =
                self.leader().filter(|it| !victims.contains(&(*it).into()) && (is_lab || !self.draw.one_in(4)));
            let mut victim = only.or(leader).unwrap_or_else(|| self.server());
            while victims.contains(&victim.into()) {
                victim = self.server();
            }
            victims.push(victim.into());
            self.await_answer(victim);
            if self.draw.one_in(2) {
                self.fire(None, victim, &[(Span::ZERO, Action::Blackout)]);
            }
            let outage = match kind {
                FaultKind::Crash => self.crash(victim),
                FaultKind::Pause => Intervention::Pause(victim.into()),
                _ => Intervention::Partition(vec![victims.clone()]),
            };
            self.fault(outage);
        }
        self.wait(self.time_limit.map_or(OUTAGE, |limit| limit.since(self.now())), PACE);
        self.ask_everybody();
        if self.draw.one_in(4) {
            self.wait(LONG_OUTAGE, None);
            if self.draw.one_in(4) {
                self.ask_everybody();
            }
        }
    }

    /// Each node is alone for a while. After that, the network works until the time limit.
    fn isolation(&mut self) {
        let sides = self.everybody().into_iter().map(|node| vec![node.into()]).collect();
        self.fault(Intervention::Partition(sides));
        self.wait(ISOLATION, PACE);
        self.intervene(Intervention::Heal);
        self.wait(self.time_limit.map_or(OUTAGE, |limit| limit.since(self.now())), PACE);
    }

    /// For some seconds, messages of one in `odds` events are late by more than a usual timeout. So answers arrive in a later
    /// round than their question.
    fn slow_network(&mut self, odds: u64, share: Share) {
        for _ in 0..12 {
            let (by, length) = (self.draw.millis(1, 1_500), self.draw.millis(100, 400));
            let rules = vec![FaultRule::at(Trigger::Anything, odds, &[Action::Hold(share, by)])];
            let phase = Phase { rules, pace: Some(Span::millis(300)), ..Phase::default() };
            self.play_until(phase, self.after(length), MOST_EVENTS);
        }
    }

    /// A leader's messages are late, and the votes for the first candidate arrive when that has begun its next election.
    fn late_votes(&mut self, leader: NodeId) {
        let mut candidate = None;
        self.await_event(self.election_time(), |it, seen| {
            if candidate == Some(seen.node) {
                return matches!(seen.what, What::Timer(_)) && it.session.trace().sent_by(seen.event).next().is_some();
            }
            if seen.node == leader || candidate.is_some() {
                it.fire(Some(seen.event), seen.node, &[(Span::ZERO, Action::Hold(Share::All, LONG_OUTAGE))]);
            } else if seen.becomes(Prominence::Striving) {
                candidate = Some(seen.node);
            }
            false
        });
        self.deliver_late_messages();
    }

    /// One node or all of them restart three times, and one is asked the same each time. If clocks may be wrong, theirs
    /// show the same time at each start.
    fn restarts(&mut self) {
        let asked = self.leader().filter(|_| self.draw.one_in(2)).unwrap_or_else(|| self.server());
        let victims = if self.draw.one_in(2) { vec![asked] } else { self.everybody() };
        let before = if self.draw.one_in(2) { Span::ZERO } else { self.draw.any_millis(1, 400) };
        let after = if self.draw.one_in(4) { Span::ZERO } else { self.draw.any_millis(1, 400) };
        for nth in 0..3 {
            if self.time_limit.is_some() {
                self.await_leader();
                self.await_answer(asked);
            }
            for node in &victims {
                let crash = self.crash(*node);
                self.fault(crash);
            }
            for node in &victims {
                if nth > 0 {
                    self.fault(Intervention::Clock((*node).into(), -((before + after).0 as i64), 0));
                }
                self.intervene(Intervention::Restart((*node).into()));
            }
            self.wait(before, None);
            self.ask_each_request(&[asked, asked]);
            self.wait(after, None);
        }
    }

    /// Each partition cuts off the latest leader with up to half of the nodes, and lasts until soon after the next one leads.
    fn rotation(&mut self) {
        let mut leader = self.leader();
        for _ in 0..6 {
            let victim = leader.unwrap_or_else(|| self.server());
            if self.allowance.allows(FaultKind::Crash) && self.draw.one_in(2) {
                leader = self.lose_last_request(victim);
                continue;
            }
            match self.draw.0.below(4) {
                0 => self.await_answer(victim),
                1 => {}
                _ => {
                    // What it sends for a request arrives, and the answers do not.
                    self.await_relay(victim);
                    self.wait(self.mean_latency.scale(3, 2), PACE);
                }
            }
            let size = self.draw.between(1, (self.servers / 2).max(1));
            self.cut_off(victim, size, &[]);
            let longest = self.draw.millis(200, 1_200).max(self.election_time());
            leader = self.await_event(longest, |it, seen| {
                if seen.becomes(Prominence::Striving) {
                    it.fire(Some(seen.event), seen.node, &[(Span::ZERO, Action::Again(Share::All, Span::millis(1)))]);
                }
                seen.becomes(Prominence::Leading)
            });
            if self.allowance.allows(FaultKind::Crash) && self.draw.one_in(2) {
                self.intervene(Intervention::Heal);
                self.restart_on_news(victim, leader);
            }
        }
    }

    /// A leader crashes with one request that nobody else has, and returns under a successor. That is the smallest conflict:
    /// one entry takes the place of another. Returns that successor.
    fn lose_last_request(&mut self, leader: NodeId) -> Option<NodeId> {
        self.intervene(Intervention::Heal);
        self.await_relay(leader);
        self.fire(None, leader, &[(Span::ZERO, Action::Blackout)]);
        self.fault(Intervention::crash(leader.into()));
        let mut next = self.await_election();
        // If it misses a whole term, the next leader must search for the place where their logs part.
        if let Some(missed) = next.filter(|_| self.draw.one_in(2)) {
            self.await_commit(missed);
            self.fire(None, missed, &[(Span::ZERO, Action::Crash(Selector::Here, Span::ZERO))]);
            next = self.await_election();
            self.await_commit(next.unwrap_or(missed));
        }
        self.intervene(Intervention::Restart(leader.into()));
        self.restart_on_news(leader, next);
        next
    }

    /// Restarts a replaced leader when it hears of its successor, and again after that one's next request.
    fn restart_on_news(&mut self, node: NodeId, successor: Option<NodeId>) {
        self.restart_on_message(node, successor);
        self.await_relay(successor.unwrap_or(node));
        self.restart_on_message(node, successor);
    }

    /// Restarts a node right after it has heard from another. A replaced leader changes its term then, or its log.
    fn restart_on_message(&mut self, node: NodeId, from: Option<NodeId>) {
        self.await_event(USUAL_ANSWER, |it, seen| seen.node == node && it.sender(seen) == from);
        self.fire(None, node, &[(Span::ZERO, Action::Crash(Selector::Here, Span::ZERO))]);
    }

    /// A node fails right after it has changed its role or answered a candidate. If none does, the leader fails.
    fn role_changes(&mut self) {
        for _ in 0..8 {
            let longest = if self.leader().is_some() { USUAL_ANSWER } else { self.election_time().max(USUAL_ANSWER) };
            let changed = self.await_event(longest.scale(2, 1), |it, seen| {
                let votes = it.sender(seen).is_some_and(|node| it.prominence(node) == Some(Prominence::Striving));
                if votes { it.draw.one_in(2) } else { seen.changed.is_some() && it.draw.one_in(3) }
            });
            let victim = changed.or_else(|| self.leader()).unwrap_or_else(|| self.server());
            let (kinds, length) = (self.outages(), self.draw.millis(100, 1_000));
            let action = match self.draw.0.pick(&kinds) {
                _ if changed.is_some() && kinds.contains(&FaultKind::Crash) => {
                    Action::Crash(Selector::Here, Span::ZERO)
                }
                Some(FaultKind::Crash) => Action::Crash(Selector::Here, length),
                Some(FaultKind::Pause) => Action::Pause(Selector::Here, length),
                _ => Action::Part(Selector::Here, 0, length),
            };
            self.fire(None, victim, &[(Span::ZERO, action)]);
            self.wait(Span::ZERO, None);
        }
    }

    /// A leader works in vain with a minority, is replaced, and leads again with another minority. What it remembers of the
    /// first time is wrong then, and so are the answers that reach it only now.
    fn former_leader(&mut self) {
        let Some(former) = self.leader() else { return };
        let first = self.cut_off(former, self.minority(), &[]);
        let late = self.now() + OUTAGE;
        self.await_event(OUTAGE + USUAL_ANSWER, |it, seen| {
            if it.now() > late && first.contains(&seen.node) && it.sender(seen) == Some(former) {
                it.fire(Some(seen.event), seen.node, &[(Span::ZERO, Action::Hold(Share::All, LONG_OUTAGE))]);
            }
            it.favour(former, seen)
        });
        let Some(next) = self.await_event(OUTAGE, |_, seen| seen.becomes(Prominence::Leading)) else { return };
        self.intervene(Intervention::Heal);
        self.wait(USUAL_ANSWER.scale(2, 1), PACE);
        self.cut_off(next, 1, &[]);
        if self.await_event(OUTAGE, |it, seen| it.favour(former, seen)).is_some() {
            self.deliver_late_messages();
            self.wait(Span::millis(1), None);
            self.cut_off(former, self.minority(), &first);
            self.wait(OUTAGE.scale(1, 2), PACE);
        }
    }

    /// Loses what other nodes send on a timeout, so that none of them is elected. Says whether this one was, in this event.
    fn favour(&mut self, node: NodeId, seen: Seen) -> bool {
        if seen.node != node && matches!(seen.what, What::Timer(_)) {
            self.fire(Some(seen.event), seen.node, &[(Span::ZERO, Action::Lose(Share::All))]);
        }
        seen.node == node && seen.becomes(Prominence::Leading)
    }

    /// Cuts off a side of this size: a node, and random ones that are not among `spared`. Returns that side.
    pub(super) fn cut_off(&mut self, node: NodeId, size: u64, spared: &[NodeId]) -> Vec<NodeId> {
        let mut side = self.everybody();
        side.retain(|it| *it != node && !spared.contains(it));
        while side.len() as u64 >= size.max(1) {
            side.remove(self.draw.0.below(side.len() as u64) as usize);
        }
        side.push(node);
        self.fault(Intervention::Partition(vec![side.iter().copied().map(Target::Node).collect()]));
        side
    }

    pub(super) fn minority(&self) -> u64 {
        self.servers.saturating_sub(1) / 2
    }

    /// No fault begins at a test's time limit.
    pub(super) fn fault(&mut self, what: Intervention<netsplit_run::Tree>) {
        if self.now() < self.time_limit.unwrap_or(Time::NEVER) {
            self.carry_out((what, None), true);
        }
    }
}
