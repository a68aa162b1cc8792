//! Judges what the user promises with `eventually`: it must be true when the test's recovery is over.
//!
//! That is before the final reads, which would set the nodes to work again. Like those, it counts only if nothing has disturbed
//! the recovery.

use super::OwnWatch;
use super::sight::ShownSight;
use crate::checks::breach::{At, Breach, Checked};
use crate::deployment::Deployment;
use crate::own_invariant::When;
use crate::protocol::Program;
use netsplit_sim::{Bilingual, NodeId, Scene, Span, told};

/// How the recovery has ended.
#[derive(Clone, Copy, Default)]
pub(super) enum Ending {
    #[default]
    NotYet,
    Disturbed,
    /// This node has shown nothing since its start, so nobody knows whether it agrees with the others.
    WithoutState(NodeId),
    Calm,
}

impl Ending {
    /// Why an `eventually` that was not violated has no verdict, if it has none.
    pub fn doubt(self, name: &str, deployment: &Deployment) -> Option<Bilingual> {
        let limit = Span::micros(deployment.test.time_limit);
        let why = match self {
            Ending::Calm => return None,
            Ending::NotYet => told!("the run has not reached the end of the recovery", "运行尚未到达恢复期的终点"),
            Ending::Disturbed => told!(
                "a fault or a request came after the time limit of {limit}, or a fault lasted beyond it",
                "时限 {limit} 之后仍有故障或请求，或有故障持续到时限之后"
            ),
            Ending::WithoutState(NodeId(node)) => told!(
                "n{node} has shown no state since its start. Show the state in `init`, too",
                "n{node} 启动后没有显示过状态。请在 `init` 中也显示状态"
            ),
        };
        Some(told!([why], "the invariant {name} cannot be judged, because {why}", "无法判定不变式 {name}，因为{why}"))
    }
}

impl OwnWatch {
    /// Judges the states that the nodes had before this event, which is the first after the recovery.
    pub(in crate::checks) fn after_recovery(
        &mut self,
        deployment: &Deployment,
        scene: &Scene<Program>,
        was_calm: bool,
    ) -> Checked {
        if !was_calm {
            self.ending = Ending::Disturbed;
            return Ok(());
        }
        let without_state = self.states.iter().position(Option::is_none);
        self.ending = without_state.map_or(Ending::Calm, |node| Ending::WithoutState(NodeId(node as u16)));
        let (sight, members) = (ShownSight { scene, states: &self.states }, self.members());
        for (nth, (invariant, progress)) in deployment.invariants.iter().zip(&self.progress).enumerate() {
            if invariant.when != When::Eventually || !invariant.condition.applies_to(&members) {
                continue;
            }
            let Some(witnesses) = invariant.condition.refute(&sight, &members) else { continue };
            let mut facts = sight.shown_facts(nth, &witnesses);
            let (text, recovery) = (invariant.text, Span::micros(deployment.test.recovery));
            let mut last = told!(
                "has had {recovery} without faults and requests, and `{text}` is still false",
                "已有 {recovery} 没有故障和请求，但 `{text}` 仍不成立"
            );
            // A name that was never shown may be misspelt, but it may just as well be what the nodes fail to reach.
            if let Some(why) = self.what_is_lacking(invariant, progress) {
                last = told!([last, why], "{last}; {why}", "{last}；{why}");
            }
            let node = facts.last().map_or(members[0], |(at, _)| at.node);
            facts.push((At { node, event: scene.event }, last));
            return Err(Breach { invariant: invariant.name, facts, index: None });
        }
        Ok(())
    }
}
