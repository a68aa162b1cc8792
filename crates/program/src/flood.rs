//! Notices a flood early, because each of its messages costs the time of an interpreter.

use crate::activity::Activity;
use crate::deployment::Deployment;
use crate::protocol::Program;
use netsplit_common::shared::flood::Flood;
use netsplit_maelstrom::{Address, Repeats};
use netsplit_sim::{Bilingual, NodeId, Scene, told};
use netsplit_wasi_types::shortened;
use std::collections::BTreeMap;

/// One request or timer may set off so many messages at once in a cluster of any size. Ours is a rule for protocols that
/// we know, and a stranger's program gets more room.
const USUAL_MESSAGES: usize = 400;

/// A flood either grows, or keeps the same messages going round.
#[derive(Clone, Default)]
pub(crate) struct FloodWatch {
    growth: Flood,
    repeats: Repeats,
}

impl FloodWatch {
    /// If the event shows a flood: a node that takes part, and a clause that follows its name.
    pub fn after(
        &mut self,
        deployment: &Deployment,
        scene: &Scene<Program>,
        activity: &Activity,
    ) -> Option<(NodeId, Bilingual)> {
        // What timers send is bounded by their period.
        let (id, received) = scene.node.zip(activity.received.as_ref())?;
        let (Address::Node(node), test) = (deployment.address(id), &deployment.test) else { return None };
        self.repeats.received(received);
        let now = scene.world.now().0 / 1_000;
        if let Some(why) = activity.sent.iter().find_map(|message| self.repeats.sent(test, now, node, message)) {
            return Some((id, why));
        }
        self.growth.after(scene, USUAL_MESSAGES.max((test.nodes as usize).pow(2))).err()?;
        commonest(scene)
    }
}

/// Describes the commonest type of the messages in flight.
fn commonest(scene: &Scene<Program>) -> Option<(NodeId, Bilingual)> {
    let (mut by_type, all) = (BTreeMap::new(), scene.world.in_flight().count());
    for (_, mail) in scene.world.in_flight() {
        by_type.entry(&mail.body.envelope.kind).or_insert((0, mail)).0 += 1;
    }
    let (count, mail) = by_type.into_values().max_by_key(|(count, _)| *count)?;
    let (dest, text) = (mail.body.envelope.message.dest, shortened(mail.body.envelope.message.body.text(), 160));
    let why = told!(
        "floods the network: messages set off more and more others. Of {all} in flight, {count} are like the one to \
         {dest}: {text}",
        "淹没了网络：消息引发的消息越来越多。在途的 {all} 条中，有 {count} 条与这条发给 {dest} 的相似：{text}"
    );
    Some((mail.name.from, why))
}
