//! The fixed parts of a graded run. Random faults seldom last long or strike all nodes, and they are counted in events,
//! which a busy solution can use up. These steps are counted in time, and choose their victims by role or at random.

use super::{Attack, Phase};
use crate::hunt::fault_rule::{Action, FaultRule, Share, Trigger};
use crate::hunt::{FaultKind, MOST_EVENTS};
use netsplit_scenario::Scenario;
use netsplit_sim::{Intervention, NodeId, Span, Target, Time};

/// An outage lasts so long before every node is asked: a little more than exams allow for an election.
const OUTAGE: Span = Span::millis(2_200);
/// Now and then it goes on for so long without requests, to outlast generous leases and a limited number of retries.
const LONG_OUTAGE: Span = Span::secs(10);
/// Most answers take no longer than this...
const USUAL_ANSWER: Span = Span::millis(200);
/// ...and one that takes this long is late.
const LATE_ANSWER: Span = Span::millis(1_200);
/// Late messages are awaited for so long at the end.
const LATEST_MESSAGE: Span = Span::secs(5);

impl Attack {
    /// The kinds of faults that may take a node out of this run.
    pub fn outages(&self) -> Vec<FaultKind> {
        let kinds = [FaultKind::Crash, FaultKind::Pause, FaultKind::Part];
        kinds.into_iter().filter(|kind| self.allowance.allows(*kind)).collect()
    }

    /// Clients ask for a while, until the scenario's own faults are over.
    pub fn warm_up(&mut self, base: &Scenario) {
        let planned = base.timeline.iter().map(|planned| planned.when.at).max().unwrap_or_default();
        let length = self.draw.millis(100, 1_400).max(planned.since(Time::ZERO) + Span::millis(1));
        self.wait(length, Some(Span::millis(100)));
        self.repair(base);
    }

    /// A minority of the nodes fails for seconds, leaders first, each right after an answer. Clients go on asking.
    pub fn long_outage(&mut self, kind: FaultKind) {
        let minority = (self.shown.len() as u64).saturating_sub(1) / 2;
        let mut victims: Vec<Target> = Vec::new();
        for nth in 0..self.draw.between(1, minority.max(1)) {
            if nth > 0 && self.draw.one_in(2) {
                self.wait(Span::millis(600), Some(Span::millis(200)));
            }
            let leader = self.leader().filter(|it| !victims.contains(&(*it).into()) && !self.draw.one_in(4));
            let victim = leader.unwrap_or_else(|| self.anybody());
            if victims.contains(&victim.into()) {
                continue;
            }
            victims.push(victim.into());
            self.await_answer(victim);
            if self.draw.one_in(2) {
                self.fire(None, victim, &[(Span::ZERO, Action::Blackout)]);
            }
            let fault = match kind {
                FaultKind::Crash => Intervention::Crash(victim.into()),
                FaultKind::Pause => Intervention::Pause(victim.into()),
                _ => Intervention::Partition(vec![victims.clone()]),
            };
            self.carry_out((fault, None), true);
        }
        self.wait(OUTAGE, Some(Span::millis(200)));
        self.ask_everybody();
        if self.draw.one_in(4) {
            self.wait(LONG_OUTAGE, None);
            if self.draw.one_in(4) {
                self.ask_everybody();
            }
        }
    }

    /// For some seconds from the start, most messages are late by more than a usual timeout. So answers arrive in a later
    /// round than their question.
    pub fn slow_network(&mut self) {
        for _ in 0..12 {
            let (by, until) = (self.draw.millis(1, 1_500), self.now() + self.draw.millis(100, 400));
            let actions = vec![(Span::ZERO, Action::Hold(Share::Most, by))];
            let (left, rest, ready) = (u32::MAX, Span::ZERO, Time::ZERO);
            let rules = vec![FaultRule { trigger: Trigger::Anything, at: None, odds: 1, left, rest, ready, actions }];
            self.play_until(Phase { rules, pace: Some(Span::millis(300)), ..Phase::default() }, until, MOST_EVENTS);
        }
    }

    /// One node or all of them restart three times, and one is asked the same each time. If clocks may be wrong, theirs
    /// show the same time at each start.
    pub fn restarts(&mut self) {
        let asked = self.leader().filter(|_| self.draw.one_in(2)).unwrap_or_else(|| self.anybody());
        let victims = if self.draw.one_in(2) { vec![asked] } else { self.everybody() };
        let before = if self.draw.one_in(2) { Span::ZERO } else { self.draw.any_millis(1, 400) };
        let after = if self.draw.one_in(4) { Span::ZERO } else { self.draw.any_millis(1, 400) };
        for nth in 0..3 {
            victims.iter().for_each(|node| self.carry_out((Intervention::Crash((*node).into()), None), true));
            for node in &victims {
                if nth > 0 {
                    let back = Intervention::Clock((*node).into(), -((before + after).0 as i64), 0);
                    self.carry_out((back, None), true);
                }
                self.intervene(Intervention::Restart((*node).into()));
            }
            self.wait(before, None);
            self.ask_each_request(&[asked, asked]);
            self.wait(after, None);
        }
    }

    /// Repairs everything, gives the solution time to recover, and then asks every node.
    pub fn final_requests(&mut self, base: &Scenario, recovery: Span) {
        self.repair(base);
        let arrived = self.in_flight().iter().map(|mail| mail.due).fold(self.now(), Time::max);
        self.wait(arrived.since(self.now()).min(LATEST_MESSAGE), None);
        // Requests can repair what a solution would never repair by itself, so half of the runs have none here.
        let pace = self.draw.one_in(2).then(|| recovery.scale(1, 8));
        self.wait(recovery.scale(1, 2), pace);
        self.wait(recovery.scale(1, 2) + USUAL_ANSWER, None);
        self.ask_everybody();
    }

    /// Sends every request to every node at once, and waits for the answers.
    fn ask_everybody(&mut self) {
        let asked = self.now();
        self.ask_each_request(&self.everybody());
        self.wait(USUAL_ANSWER, None);
        if self.is_waiting(asked) {
            self.wait(LATE_ANSWER - USUAL_ANSWER, None);
            // Deadlines are checked at events, and a solution may have none left.
            self.ask_each_request(&self.everybody());
        }
    }

    fn ask_each_request(&mut self, nodes: &[NodeId]) {
        for name in self.exam_load.as_ref().map(|load| load.names()).unwrap_or_default() {
            for node in nodes {
                let request = self.completed(name.clone());
                self.carry_out((Intervention::Invoke((*node).into(), request), None), false);
            }
        }
    }

    /// Sends a request to a node, and plays until just after its answer.
    fn await_answer(&mut self, node: NodeId) {
        const STEP: Span = Span::millis(4);
        let asked = self.now();
        self.ask(node).into_iter().for_each(|request| self.carry_out((request, None), false));
        for _ in 0..USUAL_ANSWER.0 / STEP.0 {
            if !self.is_waiting(asked) {
                break;
            }
            self.wait(STEP, None);
        }
    }

    /// Whether a request from this time on has no answer.
    fn is_waiting(&self, since: Time) -> bool {
        self.session.history().iter().any(|op| op.invoked.1 >= since && op.answer.is_none())
    }

    fn everybody(&self) -> Vec<NodeId> {
        (0..self.shown.len() as u16).map(NodeId).collect()
    }

    /// Plays without new faults. `pace` is the average time between two requests.
    fn wait(&mut self, length: Span, pace: Option<Span>) {
        let (until, before) = (self.now() + length, self.session.cursor().events);
        if !self.is_too_busy {
            self.play_until(Phase { pace, ..Phase::default() }, until, MOST_EVENTS);
            self.is_too_busy = self.session.cursor().events - before >= MOST_EVENTS;
        }
    }
}
