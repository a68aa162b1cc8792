//! Judges leader elections by the states that nodes show (docs/workloads.md, "Elections"). Clients cannot see an election, so no
//! workload can judge it.

use crate::deployment::Deployment;
use crate::protocol::Program;
use crate::shown::{Claim, Shown};
use netsplit_common::{Invariant, words};
use netsplit_maelstrom::Finding;
use netsplit_maelstrom::internal::finding;
use netsplit_sim::trace::What;
use netsplit_sim::{
    Bilingual, Condition, EventId, Evidence, Localise, NodeId, Ratio, Scene, Span, Time, Violation, told,
};
use std::collections::BTreeMap;
use std::rc::Rc;

const SOURCE: &str = "docs/workloads.md";

/// The verdict has the last so many facts of a violation, and its evidence has all.
const TOLD_FACTS: usize = 4;

const ONE_LEADER: Invariant = Invariant {
    name: "one-leader-per-term",
    statement: words("No two nodes are leaders of the same term.", "同一任期不会有两个领导者。"),
    source: SOURCE,
};
const BY_MAJORITY: Invariant = Invariant {
    name: "elected-by-majority",
    statement: words(
        "A node leads a term only after a majority has reached that term.",
        "只有多数节点进入某个任期之后，才会有节点成为该任期的领导者。",
    ),
    source: SOURCE,
};
const STABLE: Invariant = Invariant {
    name: "stable-leader",
    statement: words(
        "A majority that stays connected soon follows one leader, and keeps it.",
        "保持连通的多数节点很快会跟随同一个领导者，并且不再更换。",
    ),
    source: SOURCE,
};

pub(crate) const INVARIANTS: [Invariant; 3] = [ONE_LEADER, BY_MAJORITY, STABLE];

/// An invariant with the facts that violate it. The last fact sums them up.
type Broken = (&'static str, Vec<(NodeId, EventId, Bilingual)>);

#[derive(Clone, Default)]
pub(crate) struct ElectionWatch {
    /// What each node shows, and since which event.
    claims: BTreeMap<NodeId, (Shown, Claim, EventId)>,
    /// The highest term that each node has ever shown.
    highest: BTreeMap<NodeId, u64>,
    /// The first leader of each term. Checkpoints share them.
    leaders: Rc<BTreeMap<u64, (NodeId, EventId)>>,
    /// Since when nothing has disturbed the nodes.
    calm_since: Time,
    /// The majority that must have a leader; empty if there is none.
    majority: Vec<NodeId>,
    /// The leader and the term that it has agreed on.
    agreed: Option<(NodeId, u64)>,
    /// The first violation.
    broken: Option<Rc<(&'static str, Bilingual)>>,
}

impl ElectionWatch {
    /// Looks at an event. Only the first violation of a run is returned.
    pub fn after(&mut self, deployment: &Deployment, within: Span, scene: &Scene<Program>) -> Option<Violation> {
        if self.broken.is_some() {
            return None;
        }
        let checked = self.note_claim(deployment, scene).and_then(|()| self.check_stability(deployment, within, scene));
        let (invariant, facts) = checked.err()?;
        let sentences = facts.iter().skip(facts.len().saturating_sub(TOLD_FACTS)).map(|(node, _, fact)| {
            let name = deployment.address(*node);
            told!([fact], "{name} {fact}", "{name} {fact}")
        });
        let all = sentences.reduce(|all, next| told!([all, next], "{all}; {next}", "{all}；{next}"))?;
        self.broken = Some(Rc::new((invariant, all)));
        let evidence = facts.into_iter().map(|(node, event, fact)| Evidence::new(node, event, fact)).collect();
        Some(Violation { invariant, event: scene.event, evidence })
    }

    /// The violated invariant, or else all of them.
    pub fn findings(&self) -> Vec<Finding> {
        match self.broken.as_deref() {
            Some((invariant, sentence)) => vec![finding(invariant, false, sentence.clone())],
            None => INVARIANTS.map(|it| finding(it.name, true, it.statement.localise())).into(),
        }
    }

    fn note_claim(&mut self, deployment: &Deployment, scene: &Scene<Program>) -> Result<(), Broken> {
        let Some(node) = scene.node else { return Ok(()) };
        let Some(shown) = scene.world.view(node).and_then(|view| view.shown) else {
            self.claims.remove(&node);
            return Ok(());
        };
        if self.claims.get(&node).is_some_and(|(known, ..)| known == shown) {
            return Ok(());
        }
        let (claim, event) = (shown.claim(), scene.event);
        let (term, leads) = (claim.term, claim.is_leader);
        let since = self.claims.get(&node).filter(|(_, known, _)| *known == claim).map_or(event, |(.., since)| *since);
        self.claims.insert(node, (shown.clone(), claim, since));
        self.highest.entry(node).and_modify(|highest| *highest = term.max(*highest)).or_insert(term);
        match self.leaders.get(&term).copied() {
            Some((first, then)) if leads && first != node => {
                let other = deployment.address(first);
                let facts = vec![
                    (first, then, told!("leads term {term}", "成为任期 {term} 的领导者")),
                    (
                        node,
                        event,
                        told!("leads term {term}, and so did {other}", "与 {other} 都是任期 {term} 的领导者"),
                    ),
                ];
                Err((ONE_LEADER.name, facts))
            }
            None if leads => {
                Rc::make_mut(&mut self.leaders).insert(term, (node, event));
                let (count, all) = (self.highest.values().filter(|it| **it >= term).count(), deployment.test.nodes);
                let fact = told!(
                    "leads term {term}, which only {count} of {all} nodes have reached",
                    "成为任期 {term} 的领导者，但 {all} 个节点中只有 {count} 个进入了该任期"
                );
                if 2 * count > all as usize { Ok(()) } else { Err((BY_MAJORITY.name, vec![(node, event, fact)])) }
            }
            _ => Ok(()),
        }
    }

    fn check_stability(&mut self, deployment: &Deployment, within: Span, scene: &Scene<Program>) -> Result<(), Broken> {
        let now = scene.world.now();
        // No timeout can tell a message that is so late from a lost one.
        let is_late = |sent: Time| now.since(sent) > within.scale(1, 4);
        let disturbs = scene.trace.event(scene.event).is_some_and(|row| match row.what {
            What::Boot => true,
            What::Fault(_) => scene.history.invoked_in(scene.event).is_none(),
            What::Deliver(id) => scene.trace.message(id).is_some_and(|it| is_late(it.sent)),
            What::Timer(_) | What::Durable => false,
        });
        if disturbs {
            (self.calm_since, self.agreed, self.majority) = (now, None, connected_majority(deployment, scene));
        }
        if now.since(self.calm_since) < within || self.majority.is_empty() {
            return Ok(());
        }
        let agreed = self.agreement(deployment).filter(|agreed| self.agreed.is_none_or(|before| before == *agreed));
        if agreed.is_some() {
            self.agreed = agreed;
            return Ok(());
        }
        if scene.world.in_flight().any(|(_, mail)| is_late(mail.sent) && self.majority.contains(&mail.name.to)) {
            (self.calm_since, self.agreed) = (now, None);
            return Ok(());
        }
        Err((STABLE.name, self.disagreement(deployment, within, scene)))
    }

    /// The leader and the term that the whole majority shows.
    fn agreement(&self, deployment: &Deployment) -> Option<(NodeId, u64)> {
        let claim = |node: &NodeId| self.claims.get(node).map(|(_, claim, _)| claim);
        let leader = *self.majority.iter().find(|node| claim(node).is_some_and(|it| it.is_leader))?;
        let (name, term) = (deployment.address(leader).to_string(), claim(&leader)?.term);
        let follows = |node| claim(node).is_some_and(|it| it.term == term && it.leader.as_ref() == Some(&name));
        self.majority.iter().all(follows).then_some((leader, term))
    }

    /// What each node of the majority shows, and then what is wrong with that.
    fn disagreement(
        &self,
        deployment: &Deployment,
        within: Span,
        scene: &Scene<Program>,
    ) -> Vec<(NodeId, EventId, Bilingual)> {
        let fact = |node: &NodeId| match self.claims.get(node) {
            Some((_, claim, since)) => (*node, *since, claim.localise()),
            None => (*node, scene.event, told!("shows no state", "没有显示任何状态")),
        };
        let mut facts: Vec<_> = self.majority.iter().map(fact).collect();
        let node = scene.node.filter(|node| self.majority.contains(node)).unwrap_or(self.majority[0]);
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
        facts.push((node, scene.event, sentence));
        facts
    }
}

/// A majority of nodes that are up, hear each other, and hear nobody else. Empty if there is none, or if links lose messages.
fn connected_majority(deployment: &Deployment, scene: &Scene<Program>) -> Vec<NodeId> {
    let (world, all) = (scene.world, deployment.test.nodes as usize);
    let network = world.network();
    if network.special.values().chain([&network.link]).any(|link| link.loss != Ratio::ZERO) {
        return Vec::new();
    }
    let up: Vec<NodeId> = world.ids().take(all).filter(|node| world.condition(*node) == Condition::Up).collect();
    let hears = |from: NodeId, to: NodeId| from == to || !network.severed(from, to);
    let heard_by = |to: &NodeId| -> Vec<NodeId> { up.iter().copied().filter(|from| hears(*from, *to)).collect() };
    let is_closed = |group: &Vec<NodeId>| group.iter().all(|node| heard_by(node) == *group);
    up.iter().map(heard_by).find(|group| 2 * group.len() > all && is_closed(group)).unwrap_or_default()
}
