//! Checks against the true causal order that one event happened before another exactly when its vector is less.

use super::{Order, Vector, VectorClock};
use crate::textbook;
use netsplit_common::shared::ghost::{Causes, Flow, fault};
use netsplit_sim::{Bilingual, EventId, Evidence, Monitor, NodeId, Scene, Violation, told};
use std::collections::VecDeque;

/// What has been seen so far.
#[derive(Clone, Default)]
pub struct Invariants {
    flow: Flow,
    /// The latest events of each node that it has not lost in a crash, with their vectors.
    recent: Vec<VecDeque<(EventId, Vector)>>,
}

/// How many events of each node a new event is compared with. All would be quadratic, and what a wrong vector gets wrong
/// it gets wrong about recent events first.
const RECENT: usize = 6;

impl Monitor<VectorClock> for Invariants {
    fn after(&mut self, scene: &Scene<VectorClock>) -> Result<(), Violation> {
        let causes = self.flow.after(scene);
        let Some(node) = scene.node else { return Ok(()) };
        self.recent.resize(scene.world.size().max(self.recent.len()), VecDeque::new());
        match (causes, scene.world.view(node)) {
            (Some(_), Some(process)) if process.is_textbook() && textbook::is_start(scene) => Ok(()),
            (Some(causes), Some(process)) => {
                let judged = self.judge(scene.event, node, causes, process.clock(), |a, b| process.order(a, b));
                let recent = &mut self.recent[node.index()];
                recent.truncate(RECENT - 1);
                recent.push_front((scene.event, process.clock().clone()));
                judged
            }
            _ => {
                self.forget_lost(scene, node);
                Ok(())
            }
        }
    }
}

impl Invariants {
    /// Events that a crash undid have happened to nobody.
    fn forget_lost(&mut self, scene: &Scene<VectorClock>, node: NodeId) {
        if fault(scene).is_some() {
            let (flow, latest) = (&self.flow, self.flow.latest(node));
            let kept = |event| latest.is_some_and(|latest| flow.leads(node, event, latest));
            self.recent[node.index()].retain(|(event, _)| kept(*event));
        }
    }

    fn judge(
        &self,
        event: EventId,
        node: NodeId,
        causes: Causes,
        vector: &Vector,
        order: impl Fn(&Vector, &Vector) -> Order,
    ) -> Result<(), Violation> {
        for (other, recent) in self.recent.iter().enumerate() {
            let other = NodeId(other as u16);
            for (earlier, theirs) in recent {
                let led = self.flow.leads(other, *earlier, event);
                let said = order(theirs, vector);
                if led == (said == Order::Before) && said != Order::After && said != Order::Equal {
                    continue;
                }
                return Err(violation((other, *earlier, theirs), (node, event, vector), led, said, causes));
            }
        }
        Ok(())
    }
}

fn violation(
    (other, earlier, theirs): (NodeId, EventId, &Vector),
    (node, event, vector): (NodeId, EventId, &Vector),
    led: bool,
    said: Order,
    causes: Causes,
) -> Violation {
    let directly = [causes.before, causes.sent].contains(&Some(earlier));
    let theirs = words(theirs);
    let truth = match (led, directly) {
        (true, true) => {
            told!(
                "had an event at {theirs}, which directly caused the other",
                "在 {theirs} 有一个事件，它直接引起另一件"
            )
        }
        (true, false) => {
            told!("had an event at {theirs}, which led to the other", "在 {theirs} 有一个事件，它导致了另一件")
        }
        (false, _) => told!(
            "had an event at {theirs}, which had no influence on the other",
            "在 {theirs} 有一个事件，它对另一件没有影响"
        ),
    };
    let seems = match said {
        Order::Before => "先于",
        Order::After => "后于",
        Order::Equal => "相等",
        Order::Concurrent => "并发",
    };
    let said = Bilingual { en: said.word().to_owned(), zh: seems.to_owned() };
    let evidence = vec![
        Evidence::new(other, earlier, truth),
        Evidence::new(
            node,
            event,
            told!(
                [said],
                "had an event at {}, but by the vectors they are {said}",
                "在 {} 有一个事件，而按向量两者的关系是“{said}”",
                words(vector)
            ),
        ),
    ];
    Violation { invariant: "exact-causality", event, evidence }
}

fn words(vector: &Vector) -> String {
    let entries: Vec<String> = vector.entries().map(|(process, count)| format!("n{}:{count}", process.0 + 1)).collect();
    format!("[{}]", entries.join(" "))
}
