//! What an invariant read when it last held. While all of that stays the same, it would take the same steps and hold
//! again, so it need not run.

use crate::cost::Cost;
use crate::{Script, Value};
use netsplit_sim::world::Mail;
use netsplit_sim::{NodeId, Scene};
use netsplit_text::SharedSort;

/// A node, the place of its variable, and the value.
pub(super) type Read = (NodeId, u16, Value);

/// The inputs of one run of an invariant.
#[derive(Default)]
pub(super) struct Inputs {
    /// The variables of nodes, by node and [place](crate::ScriptNode::place), in that order. Each has the number of its
    /// latest read.
    variables: Vec<((NodeId, u16), Value, u32)>,
    reads: u32,
    /// The number of reads before the latest statement but one, and before the latest.
    statements: [u32; 2],
    /// It read something that is not compared: a clock, a request, a message, or what is durable while a write is pending.
    pub is_incomplete: bool,
    /// It saw that nobody asked or was answered.
    pub saw_no_requests: bool,
    /// It saw that no message of these names was sent.
    pub unsent: Vec<&'static str>,
    /// It asked what is durable. Without a pending write, that is the variable itself.
    pub saw_disks: bool,
}

/// A run of an invariant that held and changed no ghost variable.
pub(super) struct Held {
    inputs: Inputs,
    ghosts: Vec<Value>,
    up: Vec<bool>,
    /// The run's limits count this again whenever it is skipped, so that they do not depend on skipping.
    pub cost: Cost,
}

impl Inputs {
    pub fn note(&mut self, node: NodeId, place: u16, value: &Value) {
        self.reads = self.reads.saturating_add(1);
        match self.variables.binary_search_by_key(&(node, place), |(key, ..)| *key) {
            Ok(at) => self.variables[at].2 = self.reads,
            Err(at) => self.variables.insert(at, ((node, place), value.clone(), self.reads)),
        }
    }
    pub fn begin_statement(&mut self) {
        self.statements = [self.statements[1], self.reads];
    }
    /// What has led to a `fail` at some nodes, in the order of the latest reads.
    pub fn deciding(&self, nodes: &[NodeId]) -> Vec<Read> {
        let mut all: Vec<_> = self.variables.iter().collect();
        all.shared_sort_by_key(|(.., nth)| *nth);
        // A loop over the nodes has passed those that it read before the named ones, and before the last condition.
        let named = all.iter().find(|((node, _), ..)| nodes.contains(node)).map_or(0, |(.., nth)| *nth);
        let first = named.min(self.statements[0] + 1);
        all.retain(|((node, _), _, nth)| *nth >= first && (nodes.len() < 2 || nodes.contains(node)));
        all.into_iter().map(|((node, place), value, _)| (*node, *place, value.clone())).collect()
    }
    pub fn held(self, scene: &Scene<Script>, ghosts: Vec<Value>, cost: Cost) -> Option<Held> {
        (!self.is_incomplete).then(|| Held { inputs: self, ghosts, up: up(scene).collect(), cost })
    }
}

impl Held {
    pub fn is_unchanged(&self, scene: &Scene<Script>, ghosts: &[Value]) -> bool {
        let Scene { world, history, event, .. } = *scene;
        let has_requests = || history.invoked_in(event).is_some() || history.answered_in(event).next().is_some();
        let is_same = |((node, place), value, _): &((NodeId, u16), Value, u32)| {
            world.view(*node).and_then(|view| view.at(*place)) == Some(value)
                && !(self.inputs.saw_disks && world.unsynced(*node) > 0)
        };
        !(self.inputs.saw_no_requests && has_requests())
            && self.inputs.variables.iter().all(is_same)
            && self.inputs.unsent.iter().all(|name| sent(scene, name).is_empty())
            && self.ghosts == ghosts
            && up(scene).eq(self.up.iter().copied())
    }
}

/// The messages of a name that have left their node in the latest event, in order.
pub(super) fn sent<'a>(scene: &Scene<'a, Script>, name: &str) -> Vec<&'a Mail<Script>> {
    let Scene { world, trace, event, .. } = *scene;
    // The trace answers sooner, but that of an exploration has no messages.
    if trace.sent() > 0 && trace.sent_by(event).all(|(_, message)| message.tag.name != name) {
        return Vec::new();
    }
    let mut sent = Vec::from_iter(world.in_flight().map(|(_, mail)| mail));
    sent.retain(|mail| mail.cause == event && mail.body.name == name && mail.name.copy == 0);
    sent.shared_sort_by_key(|mail| mail.id);
    sent
}

fn up<'a>(scene: &Scene<'a, Script>) -> impl Iterator<Item = bool> + 'a {
    let world = scene.world;
    world.ids().map(move |node| world.view(node).is_some())
}
