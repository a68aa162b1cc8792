//! The bully algorithm's three invariants. Two depend on time, and are checked only while the trace shows that the
//! network meets the algorithm's assumptions.

use super::{Bully, BullyNode, State};
use netsplit_common::shared::calm::Calm;
use netsplit_common::shared::ghost::fault;
use netsplit_sim::digest::StateHasher;
use netsplit_sim::ordered::Map;
use netsplit_sim::{EventId, Evidence, Monitor, NodeId, Reported, Scene, Span, Time, Violation, told};
use std::hash::Hash;

/// What has been seen so far.
#[derive(Clone, Default)]
pub struct Invariants {
    calm: Calm,
    /// When somebody was last asked for an election.
    asked: Time,
    /// Who has ever led, and since which event, the last time.
    led: Map<NodeId, EventId>,
    /// What each node was, and since which event.
    was: Map<NodeId, (State, EventId)>,
    reported: Reported,
}

impl Monitor<Bully> for Invariants {
    fn after(&mut self, scene: &Scene<Bully>) -> Result<(), Violation> {
        let Some(settings) = scene.world.ids().find_map(|node| Some(scene.world.view(node)?.settings())) else {
            return Ok(());
        };
        let answer = settings.config.answer_timeout;
        let patience = (answer + settings.config.check).scale(4, 1);
        let bound = answer.scale(1, 2);
        self.calm.watch(scene, bound);
        let announced = self.note(scene);
        let settled = self.settled(scene, patience, bound);
        self.reported.first_new([announced.and(settled)])
    }
    fn hash_memory(&self, hasher: &mut StateHasher) {
        self.led.keys().for_each(|node| node.hash(hasher));
    }
}

impl Invariants {
    /// Nobody follows a node that never led.
    fn note(&mut self, scene: &Scene<Bully>) -> Result<(), Violation> {
        let event = scene.event;
        let Some(node) = scene.node else { return Ok(()) };
        let Some(view) = scene.world.view(node) else {
            self.was.remove(&node);
            return Ok(());
        };
        if fault(scene).is_some() && (view.leader().is_none() || view.leads()) {
            self.asked = scene.world.now(); // an election may have begun
        }
        if self.was.get(&node).is_some_and(|(state, _)| state == view.state()) {
            return Ok(());
        }
        self.was.insert(node, (view.state().clone(), event));
        match view.state() {
            State::Leading => {
                self.led.insert(node, event);
            }
            State::Following(leader) if !self.led.contains_key(leader) => {
                let text = told!("follows n{}, which has never led", "跟随 n{}，而它从未领导过", leader.0 + 1);
                let evidence = vec![Evidence::new(node, event, text)];
                return Err(Violation { invariant: "followed-has-led", event, evidence });
            }
            _ => {}
        }
        Ok(())
    }

    /// While the network has kept its word for long enough: one leader, the highest, known to all.
    fn settled(&self, scene: &Scene<Bully>, patience: Span, bound: Span) -> Result<(), Violation> {
        let Scene { world, event, .. } = *scene;
        let up = || world.ids().filter_map(|node| Some((node, world.view(node)?)));
        let Some((highest, _)) = up().last() else { return Ok(()) };
        let astray = |(_, view): &(NodeId, &BullyNode)| view.leader() != Some(highest);
        if !up().any(|node| astray(&node))
            || world.now().since(self.asked) < patience
            || !self.calm.holds(scene, patience, bound)
        {
            return Ok(());
        }
        let since = |node: NodeId| self.was.get(&node).map_or(event, |(_, since)| *since);
        let leaders: Vec<NodeId> = up().filter(|(_, view)| view.leads()).map(|(node, _)| node).collect();
        if leaders.len() > 1 {
            let leads = |node: NodeId| Evidence::new(node, since(node), told!("leads", "自任领导者"));
            return Err(Violation {
                invariant: "one-leader",
                event,
                evidence: leaders.into_iter().map(leads).collect(),
            });
        }
        let evidence = up().filter(astray).map(|(node, view)| {
            let text = match view.leader() {
                Some(leader) if leader == node => told!(
                    "leads, although the higher node n{} is up",
                    "自任领导者，尽管更高的节点 n{} 在线",
                    highest.0 + 1
                ),
                Some(leader) => {
                    told!("follows n{}, although n{} is up", "跟随 n{}，尽管 n{} 在线", leader.0 + 1, highest.0 + 1)
                }
                None => told!("knows no leader, although n{} is up", "不知道领导者，尽管 n{} 在线", highest.0 + 1),
            };
            Evidence::new(node, since(node), text)
        });
        let mut evidence: Vec<Evidence> = evidence.collect();
        Evidence::sort(&mut evidence);
        Err(Violation { invariant: "highest-leads", event, evidence })
    }
}
