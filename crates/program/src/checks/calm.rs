//! Since when a majority has been left in peace. Only then can progress be asked of it.

use crate::deployment::Deployment;
use crate::protocol::Program;
use netsplit_sim::trace::What;
use netsplit_sim::{Condition, NodeId, Ratio, Scene, Span, Time};

#[derive(Clone, Default)]
pub(super) struct Calm {
    /// The time of the latest start, fault, repair, late message or request of the user's own.
    pub since: Time,
    /// Empty if there is none.
    pub majority: Vec<NodeId>,
}

impl Calm {
    /// Looks at an event, and says whether the calm begins anew. The nodes have the time `within` to recover.
    pub fn is_disturbed(&mut self, deployment: &Deployment, within: Span, scene: &Scene<Program>) -> bool {
        let disturbs = scene.trace.event(scene.event).is_some_and(|row| match row.what {
            What::Boot => true,
            What::Fault(_) => scene.history.invoked_in(scene.event).is_none_or(|it| it.op.op().is_none()),
            What::Deliver(id) => scene.trace.message(id).is_some_and(|it| is_late(it.sent, within, scene)),
            What::Timer(_) | What::Durable => false,
        });
        if disturbs {
            *self = Calm { since: scene.world.now(), majority: connected_majority(deployment, scene) };
        }
        disturbs
    }

    /// Whether a late message is still on its way to the majority. Its arrival will disturb the calm.
    pub fn awaits_late_message(&self, within: Span, scene: &Scene<Program>) -> bool {
        scene.world.in_flight().any(|(_, it)| is_late(it.sent, within, scene) && self.majority.contains(&it.name.to))
    }
}

/// No timeout can tell a message that is so late from a lost one.
fn is_late(sent: Time, within: Span, scene: &Scene<Program>) -> bool {
    scene.world.now().since(sent) > within.scale(1, 4)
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
