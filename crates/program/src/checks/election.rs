//! Judges leader elections by the roles, terms and leaders that nodes show. These invariants fit any kind of election.

use super::breach::{At, Checked, Fact, breach, invariant};
use super::calm::Calm;
use crate::deployment::Deployment;
use crate::protocol::Program;
use crate::shown::{Claim, Shown};
use netsplit_common::Invariant;
use netsplit_sim::{EventId, Localise, NodeId, Scene, Span, told};
use std::collections::BTreeMap;
use std::rc::Rc;

pub(super) const ONE_LEADER: Invariant =
    invariant("one-leader-per-term", "No two nodes are leaders of the same term.", "同一任期不会有两个领导者。");
pub(super) const BY_MAJORITY: Invariant = invariant(
    "elected-by-majority",
    "A node leads a term only after a majority has reached that term.",
    "只有多数节点进入某个任期之后，才会有节点成为该任期的领导者。",
);
pub(super) const STABLE: Invariant = invariant(
    "stable-leader",
    "A majority that stays connected soon follows one leader, and keeps it.",
    "保持连通的多数节点很快会跟随同一个领导者，并且不再更换。",
);

/// So many terms without a fault say more than what the nodes show at one moment.
const MANY_TERMS: u64 = 4;

#[derive(Clone, Default)]
pub(super) struct ElectionWatch {
    /// What each node shows, and since which event.
    claims: BTreeMap<NodeId, (Shown, Claim, EventId)>,
    /// The highest term that each node has ever shown.
    highest: BTreeMap<NodeId, u64>,
    /// The first leader of each term. Checkpoints share them.
    leaders: Rc<BTreeMap<u64, At>>,
    calm: Calm,
    /// The majority's highest term when the calm began.
    first_term: u64,
    /// The leader and the term that the majority has agreed on.
    agreed: Option<(NodeId, u64)>,
}

impl ElectionWatch {
    pub fn note_claim(&mut self, deployment: &Deployment, scene: &Scene<Program>) -> Checked {
        let Some(node) = scene.node else { return Ok(()) };
        let Some(shown) = scene.world.view(node).and_then(|view| view.shown) else {
            self.claims.remove(&node);
            return Ok(());
        };
        if self.claims.get(&node).is_some_and(|(known, ..)| known == shown) {
            return Ok(());
        }
        let (claim, event) = (shown.claim(), scene.event);
        let (term, leads, at) = (claim.term, claim.is_leader, At { node, event });
        let since = self.claims.get(&node).filter(|(_, known, _)| *known == claim).map_or(event, |(.., since)| *since);
        self.claims.insert(node, (shown.clone(), claim, since));
        self.highest.entry(node).and_modify(|highest| *highest = term.max(*highest)).or_insert(term);
        match self.leaders.get(&term).copied() {
            Some(first) if leads && first.node != node => {
                let other = deployment.address(first.node);
                let too = told!("leads term {term}, and so did {other}", "与 {other} 都是任期 {term} 的领导者");
                breach(ONE_LEADER, [(first, told!("leads term {term}", "成为任期 {term} 的领导者")), (at, too)])
            }
            None if leads => {
                Rc::make_mut(&mut self.leaders).insert(term, at);
                let (count, all) = (self.highest.values().filter(|it| **it >= term).count(), deployment.test.nodes);
                let fact = told!(
                    "leads term {term}, which only {count} of {all} nodes have reached",
                    "成为任期 {term} 的领导者，但 {all} 个节点中只有 {count} 个进入了该任期"
                );
                if 2 * count > all as usize { Ok(()) } else { breach(BY_MAJORITY, [(at, fact)]) }
            }
            _ => Ok(()),
        }
    }

    pub fn check_stability(&mut self, deployment: &Deployment, within: Span, scene: &Scene<Program>) -> Checked {
        if self.calm.is_disturbed(deployment, within, scene) {
            (self.agreed, self.first_term) = (None, self.latest_term().map_or(0, |(term, _)| term));
        }
        if scene.world.now().since(self.calm.since) < within || self.calm.majority.is_empty() {
            return Ok(());
        }
        let agreed = self.agreement(deployment).filter(|agreed| self.agreed.is_none_or(|before| before == *agreed));
        if agreed.is_some() {
            self.agreed = agreed;
            return Ok(());
        }
        if self.calm.awaits_late_message(within, scene) {
            (self.calm.since, self.agreed) = (scene.world.now(), None);
            return Ok(());
        }
        match self.many_terms(scene) {
            Some(fact) => breach(STABLE, [fact]),
            None => breach(STABLE, self.disagreement(deployment, within, scene)),
        }
    }

    /// The highest term in the majority, and a node that has reached it.
    fn latest_term(&self) -> Option<(u64, NodeId)> {
        self.calm.majority.iter().filter_map(|node| Some((*self.highest.get(node)?, *node))).max()
    }

    /// The leader and the term that the whole majority shows.
    fn agreement(&self, deployment: &Deployment) -> Option<(NodeId, u64)> {
        let claim = |node: &NodeId| self.claims.get(node).map(|(_, claim, _)| claim);
        let leader = *self.calm.majority.iter().find(|node| claim(node).is_some_and(|it| it.is_leader))?;
        let (name, term) = (deployment.address(leader).to_string(), claim(&leader)?.term);
        let follows = |node| claim(node).is_some_and(|it| it.term == term && it.leader.as_ref() == Some(&name));
        self.calm.majority.iter().all(follows).then_some((leader, term))
    }

    /// Says so if one election has followed the other.
    fn many_terms(&self, scene: &Scene<Program>) -> Option<Fact> {
        let (term, node) = self.latest_term()?;
        let terms = Some(term - self.first_term).filter(|terms| *terms >= MANY_TERMS)?;
        let led = self.leaders.range(self.first_term + 1..).count();
        let time = Span::millis(scene.world.now().since(self.calm.since).0 / 100_000_000 * 100);
        let fact = told!(
            "has gone through {terms} terms in {time} without a fault, and {led} of them had a leader",
            "在没有故障的 {time} 内经历了 {terms} 个任期，其中 {led} 个有领导者"
        );
        Some((At { node, event: self.claims.get(&node)?.2 }, fact))
    }

    /// What each node of the majority shows, and then what is wrong with that.
    fn disagreement(&self, deployment: &Deployment, within: Span, scene: &Scene<Program>) -> Vec<Fact> {
        let (majority, event) = (&self.calm.majority, scene.event);
        let fact = |&node: &NodeId| match self.claims.get(&node) {
            Some((_, claim, since)) => (At { node, event: *since }, claim.localise()),
            None => (At { node, event }, told!("shows no state", "没有显示任何状态")),
        };
        let node = scene.node.filter(|node| majority.contains(node)).unwrap_or(majority[0]);
        let sentence = match self.agreed {
            Some((leader, term)) => {
                let leader = deployment.address(leader);
                told!(
                    "gives up {leader} as the leader of term {term}, although no fault has happened",
                    "在没有故障的情况下，不再以 {leader} 为任期 {term} 的领导者"
                )
            }
            None => told!(
                "is in a majority that has been connected for {within}, and does not agree on a leader and a term",
                "所在的多数节点已连通 {within}，却没有就领导者和任期达成一致"
            ),
        };
        majority.iter().map(fact).chain([(At { node, event }, sentence)]).collect()
    }
}
