//! Ends all that is under way in a run, and waits for the protocol to recover.

use super::{Attack, EVENTS_PER_NODE, Phase};
use crate::hunt::FaultKind;
use crate::hunt::coverage::leads;
use netsplit_run::{Recorded, Scenario};
use netsplit_script::script::is_recovering;
use netsplit_sim::{Intervention, NodeId};

impl Attack {
    /// Loses the messages in flight, restarts nodes, and repairs everything, as far as these faults are allowed.
    /// The node of the latest event and the leaders restart, or else `everybody`.
    pub fn interrupt(&mut self, everybody: bool, first: &Scenario) {
        let Some(here) = self.latest_node() else { return };
        self.repair(first);
        let others = (0..self.shown.len() as u16).map(NodeId).filter(|node| *node != here);
        for node in std::iter::once(here).chain(others) {
            if everybody || node == here || leads(&self.shown[node.index()]) {
                self.carry_out((Intervention::crash(node.into()), None), true);
                self.repair(first);
            }
        }
        self.lose_messages(here);
        self.repair(first);
    }

    /// If single messages cannot be lost, a node is cut off until its own have arrived.
    fn lose_messages(&mut self, here: NodeId) {
        let mut until = self.now();
        for mail in self.in_flight().into_iter().filter(|mail| mail.name.from != mail.name.to) {
            if self.allowance.allows(FaultKind::Lose) {
                self.carry_out((Intervention::Drop(mail.name), None), true);
            } else if mail.name.from == here {
                until = until.max(mail.due);
                if !self.allowance.allows(FaultKind::Part) {
                    self.carry_out((Intervention::Cut(here.into(), mail.name.to.into()), None), true);
                }
            }
        }
        if until > self.now() {
            self.carry_out((Intervention::Partition(vec![vec![here.into()]]), None), true);
            self.play_until(Phase::default(), until, EVENTS_PER_NODE * self.shown.len() as u32);
        }
    }

    /// Crashes fewer than half of the nodes, often the busy ones. The others get a few requests, and the time to finish them.
    pub fn go_on_without_minority(&mut self) {
        for _ in 0..(self.shown.len() - 1) / 2 {
            let busy = if self.draw.one_in(2) { self.leader().or(self.latest_node()) } else { None };
            let node = busy.unwrap_or_else(|| self.anybody());
            self.carry_out((Intervention::crash(node.into()), None), true);
        }
        let events = EVENTS_PER_NODE * self.shown.len() as u32;
        for _ in 0..self.draw.between(1, 3) {
            self.play_until(Phase::default(), self.now() + self.timeout.scale(1, 2), events);
            let node = self.leader().unwrap_or_else(|| self.anybody());
            self.ask(node).into_iter().for_each(|request| self.carry_out((request, None), false));
        }
        self.play_until(Phase::default(), self.now() + self.timeout.scale(1, 2), events);
        if !self.recovers() {
            self.play_until(Phase::default(), self.now() + self.timeout + self.about.settles, 16 * events);
        }
    }

    /// Plays without faults and requests until every `eventually` holds, and says whether that came soon.
    pub fn recovers(&mut self) -> bool {
        let until = self.now() + self.about.settles;
        let most = self.session.cursor().events + EVENTS_PER_NODE * self.shown.len() as u32;
        while self.is_recovering() == Some(true) {
            if self.step(until, most).is_none() {
                return false;
            }
        }
        true
    }

    /// Whether an `eventually` fails at the moment. `None` if the protocol has no such check.
    pub fn is_recovering(&self) -> Option<bool> {
        match self.session.recorded() {
            Recorded::Run(run) => is_recovering(run),
            Recorded::Log(_) => None,
        }
    }
}
