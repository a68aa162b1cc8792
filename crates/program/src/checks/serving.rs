//! Judges that a connected majority serves. One node of it is enough, because followers may refuse what a leader takes.

use super::breach::{At, Checked, Fact, breach, invariant};
use super::calm::Calm;
use crate::deployment::Deployment;
use crate::protocol::Program;
use crate::request::Answer;
use netsplit_common::Invariant;
use netsplit_maelstrom::{Address, Outcome};
use netsplit_sim::{Bilingual, NodeId, Scene, Span, told};
use std::collections::BTreeMap;

pub(super) const SERVES: Invariant = invariant(
    "majority-serves",
    "A majority that stays connected soon has a node that serves its clients.",
    "保持连通的多数节点中，很快会有一个节点为客户端提供服务。",
);

/// A node that has failed so many requests does not serve.
const FAILURES: u32 = 2;
/// The code of a transaction that has lost to another.
const CONFLICT: &str = "30";

#[derive(Clone, Default)]
pub(super) struct ServingWatch {
    calm: Calm,
    /// How many requests each node has failed since the majority had to serve.
    failed: BTreeMap<NodeId, u32>,
}

impl ServingWatch {
    pub fn after(&mut self, deployment: &Deployment, within: Span, scene: &Scene<Program>) -> Checked {
        if self.calm.is_disturbed(deployment, within, scene) {
            self.failed.clear();
        }
        for operation in scene.history.answered_in(scene.event) {
            let (Address::Client(client), Some((.., Answer::Workload(op, outcome)))) =
                (deployment.address(operation.node), &operation.answer)
            else {
                continue;
            };
            let node = NodeId(deployment.test.node_of(client) as u16);
            let is_due = operation.invoked.1 >= self.calm.since + within && self.calm.majority.contains(&node);
            if !is_due || outcome.serves(op) || is_excused(outcome) {
                continue;
            }
            *self.failed.entry(node).or_default() += 1;
            let none_serves = self.calm.majority.iter().all(|node| self.failed.get(node) >= Some(&FAILURES));
            if none_serves && !self.calm.awaits_late_message(within, scene) {
                let (outcome, number) = (outcome.describe(op), node.0);
                let asked = told!([outcome], "asked n{number}: {op} → {outcome}", "请求 n{number}：{op} → {outcome}");
                let at = At { node: operation.node, event: scene.event };
                return breach(SERVES, [(at, asked), self.summed_up(At { node, ..at }, within)]);
            }
        }
        Ok(())
    }

    fn summed_up(&self, at: At, within: Span) -> Fact {
        let names: Vec<String> = self.calm.majority.iter().map(|node| format!("n{}", node.0)).collect();
        let names = Bilingual::list(&names);
        let sentence = told!(
            [names],
            "is in a majority ({names}) that has been connected for over {within}, and each of them still fails requests",
            "所在的多数节点（{names}）已连通超过 {within}，但每个节点上仍有请求失败"
        );
        (at, sentence)
    }
}

fn is_excused(outcome: &Outcome) -> bool {
    *outcome == Outcome::Skipped || matches!(outcome, Outcome::Failed(error) if error.field("code") == Some(CONFLICT))
}
