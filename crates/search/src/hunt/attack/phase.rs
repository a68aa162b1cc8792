//! The faults of one phase of a run. Independently drawn faults rarely combine into a failure, so each phase follows one tactic.

use super::Attack;
use super::client_load::{Asked, ClientLoad};
use super::rounds::{Outage, Rounds};
use crate::hunt::fault_rule::Selector::{self, Here};
use crate::hunt::fault_rule::{Action, FaultRule, Lengths, Share, Trigger};
use crate::sweep;
use netsplit_sim::{Manner, Span, Time};
use std::ops::Range;

/// The faults and the load of a stretch of a run.
#[derive(Clone, Debug, Default)]
pub struct Phase {
    /// Faults that wait for something to happen.
    pub rules: Vec<FaultRule>,
    /// Faults that come one after the other.
    pub rounds: Option<Rounds>,
    /// What clients ask.
    pub client_load: ClientLoad,
    /// The average time between two requests; nothing if only faults bring requests with them.
    pub pace: Option<Span>,
}

impl Phase {
    /// No faults, and a request now and then.
    pub fn quiet(pace: Span) -> Phase {
        Phase { pace: Some(pace), ..Phase::default() }
    }
}

/// A family of phases, aimed at one thing that protocols get wrong.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Tactic {
    /// Several nodes begin something at once, and those who answer restart: was the answer on the disk?
    Race,
    /// A broadcast reaches only some nodes, and its sender fails: who completes what is half done?
    PartialBroadcast,
    /// A node answers a client and is cut off: do the others know what it has promised?
    AnswerThenIsolate,
    /// Leaders are cut off in quick succession, each right after a request.
    LeaderChurn,
    /// A partition outlasts the timeouts, and clients ask on both sides of it.
    Split,
    /// Every broadcast reaches barely enough nodes, and each time others: does one node in common tell the next round enough?
    BareQuorum,
    /// Nodes crash, and others crash while they deal with that.
    Cascade,
    /// One thing goes wrong, or two.
    IsolatedFault,
    /// Faults of a few kinds, at rare events.
    Swarm,
    /// Each type of message is lost, late or doubled at a rate of its own, and nodes restart and time out at any moment.
    Noise,
}

/// Timeouts do not shrink with the network's latency: what is to outlast them counts in units of at least this part of one.
const UNITS_PER_TIMEOUT: u64 = 125;

impl Attack {
    /// A phase of a tactic.
    pub fn phase(&mut self, tactic: Tactic) -> Phase {
        let requests = self.exam_load.as_ref().map_or_else(|| sweep::requests(self.about), |load| load.names());
        let client_load = ClientLoad::draw(&mut self.draw, self.about, requests, self.changes);
        let plain = Phase { client_load, ..Phase::default() };
        let mut phase = match tactic {
            Tactic::Race => self.race(plain),
            Tactic::PartialBroadcast => self.partial_broadcast(plain),
            Tactic::AnswerThenIsolate => self.answer_then_isolate(plain),
            Tactic::LeaderChurn => self.leader_churn(plain),
            Tactic::Split => self.split(plain),
            Tactic::BareQuorum => self.bare_quorum(plain),
            Tactic::Cascade => self.cascade(plain),
            Tactic::Swarm => self.swarm(plain),
            Tactic::IsolatedFault => self.isolated_fault(plain),
            Tactic::Noise => self.noise(plain),
        };
        phase.rules.extend(self.own_request_rule());
        phase
    }

    fn race(&mut self, mut plain: Phase) -> Phase {
        // At the start nobody is in charge yet, so requests are enough to make rivals.
        let opening = self.now() == Time::ZERO && !self.draw.one_in(4);
        let (odds, timers) = if opening { (1, 0) } else { (self.any([1, 1, 2]), self.any([0, 2, 3])) };
        let rules = vec![FaultRule::at(Trigger::Replied, odds, &[Action::Crash(Here, Span::ZERO)])];
        let rounds = Rounds { length: self.hops(2..5), outage: Outage::Duel, timers, requests: 0 };
        plain.client_load.few_values = false; // rivals that want the same cannot disagree
        Phase { rules, rounds: Some(rounds), ..plain }
    }

    fn partial_broadcast(&mut self, plain: Phase) -> Phase {
        let (long, restart) = (self.long(3..9), Action::Crash(Here, Span::ZERO));
        let lose = self.any([Action::Lose(Share::Most), Action::Hold(Share::Most, long)]);
        let fail = self.any([
            restart,
            restart,
            Action::Crash(Here, long),
            Action::Pause(Here, long),
            Action::Part(Here, 0, long),
        ]);
        let rules = vec![FaultRule::at(Trigger::Broadcast, self.any([1, 1, 2]), &[lose, fail])];
        Phase { rules, pace: Some(self.hops(0..5)), ..plain }
    }

    fn answer_then_isolate(&mut self, mut plain: Phase) -> Phase {
        let long = self.long(5..8);
        let mut actions = vec![Action::Blackout, Action::Part(Here, 0, long), Action::Lie(&Manner::LIES)];
        actions.extend(std::iter::repeat_n(Action::Fire(Selector::Another), self.any([0, 8, 16])));
        let mut rule = FaultRule { rest: long, ..FaultRule::at(Trigger::Answered, self.any([1, 1, 2]), &actions) };
        // The answer itself may still arrive.
        rule.actions[1].0 = self.any([Span::ZERO, self.mean_latency.scale(2, 1)]);
        plain.client_load.asked = Asked::Clients;
        Phase { rules: vec![rule], pace: Some(long.scale(1, self.any([2, 8]))), ..plain }
    }

    fn leader_churn(&mut self, plain: Phase) -> Phase {
        let outage =
            self.any([Outage::Partition, Outage::Partition, Outage::Partition, Outage::Cuts, Outage::SlowLinks]);
        let rounds =
            Rounds { length: self.hops(2..5), outage, timers: self.any([1, 2]), requests: self.any([1, 2, 2]) };
        Phase { rounds: Some(rounds), ..plain }
    }

    fn split(&mut self, mut plain: Phase) -> Phase {
        let (length, outage) = (self.long(5..9), self.any([Outage::Partition, Outage::Island, Outage::Cuts]));
        plain.client_load.asked = Asked::Leaders;
        let pace = Some(length.scale(1, self.any([8, 16, 32])));
        Phase { rounds: Some(Rounds { length, outage, timers: self.any([0, 0, 4]), requests: 1 }), pace, ..plain }
    }

    fn bare_quorum(&mut self, plain: Phase) -> Phase {
        let other_kinds = self.any([0, 0, 1]);
        let mut rules = self.swarm_rules(other_kinds);
        for name in self.coverage.message_types.clone() {
            let lengths = Lengths { longest: self.long(3..8), halvings: 2 };
            let thin_out = Action::ThinOut(name, self.any([0, 0, 2, 6]), lengths);
            rules.push(FaultRule::at(Trigger::Sent(name), 1, &[thin_out]));
        }
        Phase { rules, pace: Some(self.long(2..5)), ..plain }
    }

    fn cascade(&mut self, plain: Phase) -> Phase {
        let doublings = self.any([0..6, 7..9, 8..9]);
        let crash = Action::Crash(Here, self.long(doublings));
        let rule = FaultRule::at(self.any([Trigger::Rare, Trigger::Spoke]), self.any([2, 4, 8, 16]), &[crash]);
        let rounds = Rounds { length: self.long(8..9), outage: Outage::Crash, timers: 0, requests: 1 };
        let pace = self.hops(2..6);
        let (rounds, pace) = self.any([(Some(rounds), None), (None, Some(pace))]);
        Phase { rules: vec![FaultRule { left: self.any([2, 3, 4]), ..rule }], rounds, pace, ..plain }
    }

    fn isolated_fault(&mut self, plain: Phase) -> Phase {
        let count = self.any([1, 2]);
        let mut rules = self.swarm_rules(count);
        for rule in &mut rules {
            rule.left = 1;
            rule.odds *= 4;
        }
        Phase { rules, pace: Some(self.hops(0..5)), ..plain }
    }

    fn swarm(&mut self, plain: Phase) -> Phase {
        let kinds = self.draw.between(2, 4);
        let mut rules = self.swarm_rules(kinds);
        if self.draw.one_in(2) {
            // Requests come in bursts, so they overlap even under a light load.
            let actions = vec![(self.hops(0..3), Action::Ask(self.any([Here, Selector::Another])))];
            rules.push(FaultRule { actions, ..FaultRule::at(Trigger::Asked, 2, &[]) });
        } else if self.draw.one_in(2) {
            // Some states last for no more than an instant.
            rules.push(FaultRule::at(Trigger::Rare, 4, &[Action::Ask(Here)]));
        }
        Phase { rules, pace: Some(self.hops(0..5)), ..plain }
    }

    fn noise(&mut self, plain: Phase) -> Phase {
        let mut rules = Vec::new();
        for name in self.coverage.message_types.clone() {
            let (share, long) = (Share::Eighths(name, self.any([2, 4, 4, 6, 8])), self.long(2..8));
            let harms =
                [Action::Lose(share), Action::Lose(share), Action::Hold(share, long), Action::Again(share, long)];
            if self.draw.one_in(2) {
                rules.push(FaultRule::at(Trigger::Sent(name), 1, &[self.any(harms)]));
            }
        }
        for action in [Action::Crash(Here, Span::ZERO), Action::Fire(Selector::Another), Action::Release] {
            if self.draw.one_in(2) {
                let (trigger, odds) = self.any([(Trigger::Anything, 4), (Trigger::Anything, 16), (Trigger::Rare, 2)]);
                rules.push(FaultRule::at(trigger, odds, &[action]));
            }
        }
        let rounds =
            Rounds { length: self.hops(2..6), outage: Outage::Partition, timers: self.any([0, 1]), requests: 1 };
        Phase { rules, rounds: self.any([None, None, Some(rounds)]), pace: Some(self.hops(0..5)), ..plain }
    }

    /// Single messages of some types are late by about this time, one after the other, while all others are on time.
    pub fn stragglers(&mut self, late_by: Span) -> Phase {
        let mut rules = Vec::new();
        for name in self.coverage.message_types.clone() {
            if self.draw.one_in(3) {
                let hold = Action::Hold(Share::Eighths(name, 8), late_by);
                let rule = FaultRule::at(Trigger::Sent(name), self.any([1, 2]), &[hold]);
                rules.push(FaultRule { rest: late_by, ..rule });
            }
        }
        Phase { rules, ..Phase::default() }
    }

    /// A rule that stops much of what is under way, and lets some node begin something else.
    pub(super) fn interruption(&mut self) -> FaultRule {
        let (share, long) = (Share::InFlight(self.any([4, 6, 8])), self.long(3..8));
        let stop = self.any([Action::Lose(share), Action::Hold(share, long)]);
        let who = Selector::This(self.anybody());
        let begin = self.any([Action::Ask(who), Action::Fire(who), Action::Crash(who, Span::ZERO), Action::Release]);
        FaultRule::at(Trigger::Anything, 1, &[stop, begin])
    }

    pub(super) fn any<T: Clone, const N: usize>(&mut self, choices: [T; N]) -> T {
        choices[self.draw.0.below(N as u64) as usize].clone()
    }
    /// The time of a message, doubled so many times.
    fn hops(&mut self, doublings: Range<u64>) -> Span {
        self.mean_latency.scale(1 << self.draw.between(doublings.start, doublings.end - 1), 1)
    }
    /// The same for what is to outlast timeouts.
    pub fn long(&mut self, doublings: Range<u64>) -> Span {
        let unit = self.mean_latency.max(self.timeout.scale(1, UNITS_PER_TIMEOUT));
        self.hops(doublings).scale(unit.0, self.mean_latency.0)
    }
}
