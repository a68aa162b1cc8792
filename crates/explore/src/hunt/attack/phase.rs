//! The faults of one phase of a run. A phase uses only a few kinds of fault, and uses them often (Groce et al.: Swarm
//! Testing, 2012). Independently drawn faults rarely combine into a failure, so each phase follows one tactic.

use super::Attack;
use super::client_load::{Asked, ClientLoad};
use super::rounds::{Outage, Rounds};
use crate::hunt::fault_rule::Selector::{self, Here};
use crate::hunt::fault_rule::{Action, FaultRule, Share, Trigger, some_kinds};
use netsplit_sim::{Manner, Span, Time};
use netsplit_study::sweep;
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
    /// Old messages arrive again just when another node takes over.
    StaleMessages,
    /// Messages of some types are lost, while the others arrive.
    Filter,
    /// Nodes crash, and others crash while they deal with that.
    Cascade,
    /// One thing goes wrong, or two.
    IsolatedFault,
    /// Any faults at any triggers.
    RandomRules,
    /// A few faults of any kinds, each after a rare event.
    Scatter,
    /// Each type of message is lost, late or doubled at a rate of its own, and nodes restart and time out at any moment.
    Noise,
}

/// Timeouts do not shrink with the network's latency: what is to outlast them counts in units of at least this.
const TIMEOUT_UNIT: Span = Span::millis(8);

impl Attack {
    /// A phase of a tactic.
    pub fn phase(&mut self, tactic: Tactic) -> Phase {
        let requests = self.exam_load.as_ref().map_or_else(|| sweep::requests(self.about), |load| load.names());
        let client_load = ClientLoad::draw(&mut self.draw, self.about, requests, self.changes);
        let plain = Phase { client_load, ..Phase::default() };
        match tactic {
            Tactic::Race => self.race(plain),
            Tactic::PartialBroadcast => self.partial_broadcast(plain),
            Tactic::AnswerThenIsolate => self.answer_then_isolate(plain),
            Tactic::LeaderChurn => self.leader_churn(plain),
            // Without leaders nobody takes over, and both sides of a partition go on serving their clients.
            Tactic::StaleMessages if self.coverage.has_leaders || self.draw.one_in(4) => self.stale_messages(plain),
            Tactic::Split | Tactic::StaleMessages => self.split(plain),
            Tactic::Filter => self.filter(plain),
            Tactic::Cascade => self.cascade(plain),
            Tactic::IsolatedFault => self.isolated_fault(plain),
            Tactic::RandomRules => self.random_rules(plain),
            Tactic::Noise => self.noise(plain),
            Tactic::Scatter => self.scatter(plain),
        }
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
        let (length, outage) = (self.long(7..9), self.any([Outage::Partition, Outage::Island, Outage::Cuts]));
        plain.client_load.asked = Asked::Leaders;
        let pace = Some(length.scale(1, self.any([8, 16, 32])));
        Phase { rounds: Some(Rounds { length, outage, timers: 0, requests: 1 }), pace, ..plain }
    }

    fn stale_messages(&mut self, mut plain: Phase) -> Phase {
        let length = self.long(5..6);
        let actions = (0..24).map(|nth| (self.mean_latency.scale(nth, 3), Action::Ask(Selector::Leader))).collect();
        let rules = vec![
            FaultRule { actions, ..FaultRule::at(Trigger::Rivals, 1, &[]) },
            FaultRule::at(Trigger::Broadcast, 1, &[Action::Again(Share::All, length.scale(6, 1))]),
        ];
        plain.client_load.keys = 1;
        let rounds = Rounds { length, outage: Outage::Partition, timers: self.any([4, 8]), requests: 0 };
        Phase { rules, rounds: Some(rounds), ..plain }
    }

    fn filter(&mut self, plain: Phase) -> Phase {
        let (all_but_one, some) = (!(1 << (self.server().0 % 64)), self.draw.0.below(u64::MAX));
        let deaf = self.any([u64::MAX, all_but_one, some]);
        let rules = self.lose_types(deaf);
        let outage = self.any([Outage::Partition, Outage::Crash]);
        let rounds = Rounds { length: self.long(4..7), outage, timers: self.any([0, 2]), requests: 1 };
        Phase { rules, rounds: self.any([None, Some(rounds)]), pace: Some(self.hops(0..5)), ..plain }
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
        let triggers = self.some_triggers(2).into_iter();
        let rules = triggers
            .map(|(trigger, usual)| FaultRule::plain(&mut self.draw, trigger, usual, self.mean_latency))
            .collect();
        Phase { rules, pace: Some(self.hops(0..5)), ..plain }
    }

    fn random_rules(&mut self, plain: Phase) -> Phase {
        let (kinds, nodes) = (some_kinds(&mut self.draw, &self.allowance), self.shown.len() as u16);
        let triggers = self.some_triggers(4).into_iter();
        let rules = triggers
            .map(|(trigger, usual)| FaultRule::draw(&mut self.draw, trigger, usual, &kinds, self.mean_latency, nodes))
            .collect();
        Phase { rules, pace: Some(self.hops(0..6).scale(1, 2)), ..plain }
    }

    fn noise(&mut self, plain: Phase) -> Phase {
        let mut rules = Vec::new();
        for (trigger, _) in self.coverage.triggers().to_vec() {
            let Trigger::Sent(name) = trigger else { continue };
            let (share, long) = (Share::Eighths(name, self.any([2, 4, 4, 6])), self.long(2..8));
            let harms =
                [Action::Lose(share), Action::Lose(share), Action::Hold(share, long), Action::Again(share, long)];
            if self.draw.one_in(2) {
                rules.push(FaultRule::at(trigger, 1, &[self.any(harms)]));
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

    fn scatter(&mut self, plain: Phase) -> Phase {
        let mut rules = Vec::new();
        for _ in 0..self.draw.between(0, 3) {
            let trigger = self.any([Trigger::Rare, Trigger::Spoke]);
            rules.push(FaultRule { odds: self.any([1, 2, 4, 8]), ..self.any_rule(trigger) });
        }
        if self.draw.one_in(2) {
            rules.push(FaultRule { left: 2, ..FaultRule::at(Trigger::Rare, self.any([1, 4]), &[Action::Release]) });
        }
        Phase { rules, pace: Some(self.hops(0..6)), ..plain }
    }

    /// Single messages of some types are late by about this time, one after the other, while all others are on time.
    pub fn stragglers(&mut self, late_by: Span) -> Phase {
        let mut rules = Vec::new();
        for (trigger, _) in self.coverage.triggers().to_vec() {
            if let Trigger::Sent(name) = trigger
                && self.draw.one_in(3)
            {
                let hold = Action::Hold(Share::Type(name, u64::MAX), late_by);
                rules.push(FaultRule { rest: late_by, ..FaultRule::at(trigger, self.any([1, 2]), &[hold]) });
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

    /// A rule that fires once, with faults of any kinds.
    pub(super) fn any_rule(&mut self, trigger: Trigger) -> FaultRule {
        let (kinds, nodes) = (some_kinds(&mut self.draw, &self.allowance), self.shown.len() as u16);
        FaultRule { at: None, left: 1, ..FaultRule::draw(&mut self.draw, trigger, 1, &kinds, self.mean_latency, nodes) }
    }

    /// Fault rules that lose all messages of some types, to the nodes whose bits are set.
    fn lose_types(&mut self, deaf: u64) -> Vec<FaultRule> {
        let lose = |(trigger, _)| match trigger {
            Trigger::Sent(name) if self.draw.one_in(4) => {
                Some(FaultRule::at(trigger, 1, &[Action::Lose(Share::Type(name, deaf))]))
            }
            _ => None,
        };
        self.coverage.triggers().iter().copied().filter_map(lose).collect()
    }
    /// Up to so many triggers that were seen before, each with how often it comes.
    fn some_triggers(&mut self, most: u64) -> Vec<(Trigger, u64)> {
        let triggers = self.coverage.triggers();
        (0..self.draw.between(1, most)).filter_map(|_| self.draw.0.pick(triggers).copied()).collect()
    }
    fn any<T: Clone, const N: usize>(&mut self, choices: [T; N]) -> T {
        choices[self.draw.0.below(N as u64) as usize].clone()
    }
    /// The time of a message, doubled so many times.
    fn hops(&mut self, doublings: Range<u64>) -> Span {
        self.mean_latency.scale(1 << self.draw.between(doublings.start, doublings.end - 1), 1)
    }
    /// The same for what is to outlast timeouts.
    fn long(&mut self, doublings: Range<u64>) -> Span {
        self.hops(doublings).scale(self.mean_latency.max(TIMEOUT_UNIT).0, self.mean_latency.0)
    }
}
