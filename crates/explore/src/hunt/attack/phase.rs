//! The faults of one phase of a run. A phase uses only a few kinds of fault, and uses them often (Groce et al.: Swarm
//! Testing, 2012). Independently drawn faults rarely combine into a failure, so each phase follows one tactic.

use super::Attack;
use super::demand::{Asked, Demand, has_transactions};
use super::rounds::{Outage, Rounds};
use crate::hunt::FaultKind;
use crate::hunt::trap::Whom::{self, Here};
use crate::hunt::trap::{Cue, Deed, Share, Trap};
use netsplit_sim::{Manner, Span, Time};
use std::ops::Range;

/// The faults and the load of a stretch of a run.
#[derive(Clone, Debug, Default)]
pub struct Phase {
    /// Faults that wait for something to happen.
    pub traps: Vec<Trap>,
    /// Faults that come one after the other.
    pub rounds: Option<Rounds>,
    /// What clients ask.
    pub demand: Demand,
    /// The average time between two requests; nothing if only faults bring requests with them.
    pub pace: Option<Span>,
    /// So many events more than usual, for faults that take long to have an effect.
    pub overtime: u32,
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
    Interruption,
    /// A node answers a client and is cut off: do the others know what it has promised?
    Desertion,
    /// The same, while a liar forges what it tells those who take over.
    Betrayal,
    /// Leaders are cut off in quick succession, each right after a request.
    Seesaw,
    /// A partition outlasts the timeouts, and clients ask on both sides of it.
    Split,
    /// Old messages arrive again just when another node takes over.
    Stragglers,
    /// The same, but the leader loses a few followers first: they are in a later term when it loses the others.
    Erosion,
    /// Messages arrive again much later, while clients write the same few values.
    Echoes,
    /// Messages of some types are lost, while the others arrive.
    Filter,
    /// Nodes crash, and others crash while they deal with that.
    Cascade,
    /// A client pauses in the middle of a request, and the others go on.
    Stall,
    /// One thing goes wrong, or two.
    Accident,
    /// Any faults at any cues.
    Ambush,
    /// The cluster changes again and again, while messages of some types are lost.
    Churn,
}

/// Timeouts do not shrink with the network's latency: what is to outlast them counts in units of at least this.
const TIMEOUT_UNIT: Span = Span::millis(8);

impl Attack {
    /// The tactic that deserves more turns in this kind of protocol.
    pub fn special_tactic(&self) -> Option<Tactic> {
        if self.budget.allows(FaultKind::Lie) || !self.liars.is_empty() {
            Some(Tactic::Betrayal)
        } else if has_transactions(self.about) {
            Some(Tactic::Stall)
        } else {
            // Without a leader, both sides of a partition go on serving their clients.
            (!self.clients.is_empty() && !self.reached.has_leaders()).then_some(Tactic::Split)
        }
    }

    /// A phase of a tactic.
    pub fn phase(&mut self, tactic: Tactic) -> Phase {
        let plain = Phase { demand: Demand::draw(&mut self.draw, self.about, self.changes), ..Phase::default() };
        match tactic {
            Tactic::Race => self.race(plain),
            Tactic::Interruption => self.interruption(plain),
            Tactic::Desertion => self.desertion(plain, &Manner::LIES),
            Tactic::Betrayal => self.desertion(plain, &[Manner::Equivocating, Manner::Corrupting]),
            // These two are about leaders. Where there are none, their turns go to others.
            Tactic::Seesaw if !self.reached.has_leaders() && self.draw.one_in(2) => self.phase(Tactic::Churn),
            Tactic::Stragglers if !self.reached.has_leaders() && !self.draw.one_in(4) => self.split(plain),
            Tactic::Seesaw => self.seesaw(plain),
            Tactic::Split => self.split(plain),
            Tactic::Stragglers => self.stragglers(plain, Outage::Partition, 5..6),
            Tactic::Erosion => self.stragglers(plain, Outage::Creeping, 6..7),
            Tactic::Echoes => self.echoes(plain),
            Tactic::Churn if self.about.ops.iter().any(|op| op.cluster) => self.churn(),
            Tactic::Filter | Tactic::Churn => self.filter(plain),
            Tactic::Cascade => self.cascade(plain),
            Tactic::Stall => self.stall(plain),
            Tactic::Accident => self.accident(plain),
            Tactic::Ambush => self.ambush(plain),
        }
    }

    fn race(&mut self, mut plain: Phase) -> Phase {
        // At the start nobody is in charge yet, so requests are enough to make rivals.
        let opening = self.now() == Time::ZERO && !self.draw.one_in(4);
        let (odds, timers) = if opening { (1, 0) } else { (self.any([1, 1, 2]), self.any([0, 2, 3])) };
        let traps = vec![Trap::at(Cue::Replied, odds, &[Deed::Crash(Here, Span::ZERO)])];
        let rounds = Rounds { length: self.hops(2..5), outage: Outage::Duel, timers, requests: 0 };
        plain.demand.few_values = false; // rivals that want the same cannot disagree
        Phase { traps, rounds: Some(rounds), ..plain }
    }

    fn interruption(&mut self, plain: Phase) -> Phase {
        let (long, restart) = (self.long(3..9), Deed::Crash(Here, Span::ZERO));
        let lose = self.any([Deed::Lose(Share::Most), Deed::Hold(Share::Most, long)]);
        let fail =
            self.any([restart, restart, Deed::Crash(Here, long), Deed::Pause(Here, long), Deed::Part(Here, 0, long)]);
        let traps = vec![Trap::at(Cue::Broadcast, self.any([1, 1, 2]), &[lose, fail])];
        Phase { traps, pace: Some(self.hops(0..5)), ..plain }
    }

    fn desertion(&mut self, mut plain: Phase, lies: &'static [Manner]) -> Phase {
        let long = self.long(5..8);
        let mut deeds = vec![Deed::Blackout, Deed::Part(Here, 0, long), Deed::Lie(lies)];
        deeds.extend(std::iter::repeat_n(Deed::Fire(Whom::Another), self.any([0, 8, 16])));
        let mut trap = Trap { rest: long, ..Trap::at(Cue::Answered, self.any([1, 1, 2]), &deeds) };
        // The answer itself may still arrive.
        trap.deeds[1].0 = self.any([Span::ZERO, self.tempo.scale(2, 1)]);
        plain.demand.asked = Asked::Clients;
        Phase { traps: vec![trap], pace: Some(long.scale(1, self.any([2, 8]))), ..plain }
    }

    fn seesaw(&mut self, plain: Phase) -> Phase {
        let outage =
            self.any([Outage::Partition, Outage::Partition, Outage::Partition, Outage::Cuts, Outage::SlowLinks]);
        let rounds =
            Rounds { length: self.hops(2..5), outage, timers: self.any([1, 2]), requests: self.any([1, 2, 2]) };
        Phase { rounds: Some(rounds), ..plain }
    }

    fn split(&mut self, mut plain: Phase) -> Phase {
        let (length, outage) = (self.long(7..9), self.any([Outage::Partition, Outage::Island, Outage::Cuts]));
        plain.demand.asked = Asked::Leaders;
        let pace = Some(length.scale(1, self.any([8, 16, 32])));
        Phase { rounds: Some(Rounds { length, outage, timers: 0, requests: 1 }), pace, ..plain }
    }

    fn stragglers(&mut self, mut plain: Phase, outage: Outage, doublings: Range<u64>) -> Phase {
        let length = self.long(doublings);
        let deeds = (0..24).map(|nth| (self.tempo.scale(nth, 3), Deed::Ask(Whom::Leader))).collect();
        let traps = vec![
            Trap { deeds, ..Trap::at(Cue::Rivals, 1, &[]) },
            Trap::at(Cue::Broadcast, 1, &[Deed::Again(Share::All, length.scale(6, 1))]),
        ];
        plain.demand.keys = 1;
        let rounds = Rounds { length, outage, timers: self.any([4, 8]), requests: 0 };
        Phase { traps, rounds: Some(rounds), ..plain }
    }

    fn echoes(&mut self, mut plain: Phase) -> Phase {
        let traps = vec![Trap::at(Cue::Spoke, 1, &[Deed::Again(Share::One, self.long(3..8))])];
        plain.demand.few_values = true;
        Phase { traps, pace: Some(self.hops(1..4)), ..plain }
    }

    fn churn(&mut self) -> Phase {
        let mut demand = Demand::draw(&mut self.draw, self.about, true);
        demand.asked = Asked::Anywhere;
        Phase { traps: self.lose_types(u64::MAX), demand, pace: Some(self.hops(0..3).scale(1, 2)), ..Phase::default() }
    }

    fn filter(&mut self, plain: Phase) -> Phase {
        let (all_but_one, some) = (!(1 << (self.server().0 % 64)), self.draw.0.below(u64::MAX));
        let deaf = self.any([u64::MAX, all_but_one, some]);
        let traps = self.lose_types(deaf);
        let outage = self.any([Outage::Partition, Outage::Crash]);
        let rounds = Rounds { length: self.long(4..7), outage, timers: self.any([0, 2]), requests: 1 };
        Phase { traps, rounds: self.any([None, Some(rounds)]), pace: Some(self.hops(0..5)), ..plain }
    }

    fn cascade(&mut self, plain: Phase) -> Phase {
        let doublings = self.any([0..6, 7..9, 8..9]);
        let crash = Deed::Crash(Here, self.long(doublings));
        let trap = Trap::at(self.any([Cue::Rare, Cue::Spoke]), self.any([2, 4, 8, 16]), &[crash]);
        let rounds = Rounds { length: self.long(8..9), outage: Outage::Crash, timers: 0, requests: 1 };
        let pace = self.hops(2..6);
        let (rounds, pace) = self.any([(Some(rounds), None), (None, Some(pace))]);
        Phase { traps: vec![Trap { left: self.any([2, 3, 4]), ..trap }], rounds, pace, ..plain }
    }

    fn stall(&mut self, mut plain: Phase) -> Phase {
        let (cue, odds) = self.any([(Cue::Spoke, 4), (Cue::Broadcast, 1), (Cue::Broadcast, 2)]);
        let trap = Trap::at(cue, odds, &[Deed::Pause(Here, self.long(8..9))]);
        plain.demand.asked = Asked::Clients;
        plain.demand.prefer_transactions();
        let traps = vec![Trap { at: self.draw.0.pick(&self.clients).copied(), ..trap }];
        Phase { traps, pace: Some(self.hops(4..6)), overtime: 3_000, ..plain }
    }

    fn accident(&mut self, plain: Phase) -> Phase {
        let cues = self.some_cues(2).into_iter();
        let traps = cues.map(|(cue, usual)| Trap::plain(&mut self.draw, cue, usual, self.tempo)).collect();
        Phase { traps, pace: Some(self.hops(0..5)), ..plain }
    }

    fn ambush(&mut self, plain: Phase) -> Phase {
        let (kinds, nodes) = (FaultKind::some(&mut self.draw, &self.budget), self.shown.len() as u16);
        let cues = self.some_cues(4).into_iter();
        let traps =
            cues.map(|(cue, usual)| Trap::draw(&mut self.draw, cue, usual, &kinds, self.tempo, nodes)).collect();
        Phase { traps, pace: Some(self.hops(0..6).scale(1, 2)), ..plain }
    }

    /// Traps that lose all messages of some types, to the nodes whose bits are set.
    fn lose_types(&mut self, deaf: u64) -> Vec<Trap> {
        let lose = |(cue, _)| match cue {
            Cue::Sent(name) if self.draw.one_in(4) => Some(Trap::at(cue, 1, &[Deed::Lose(Share::Type(name, deaf))])),
            _ => None,
        };
        self.reached.cues().into_iter().filter_map(lose).collect()
    }
    /// Up to so many cues that were seen before, each with how often it comes.
    fn some_cues(&mut self, most: u64) -> Vec<(Cue, u64)> {
        let cues = self.reached.cues();
        (0..self.draw.between(1, most)).filter_map(|_| self.draw.0.pick(&cues).copied()).collect()
    }
    fn any<T: Clone, const N: usize>(&mut self, choices: [T; N]) -> T {
        choices[self.draw.0.below(N as u64) as usize].clone()
    }
    /// The time of a message, doubled so many times.
    fn hops(&mut self, doublings: Range<u64>) -> Span {
        self.tempo.scale(1 << self.draw.between(doublings.start, doublings.end - 1), 1)
    }
    /// The same for what is to outlast timeouts.
    fn long(&mut self, doublings: Range<u64>) -> Span {
        self.hops(doublings).scale(self.tempo.max(TIMEOUT_UNIT).0, self.tempo.0)
    }
}
