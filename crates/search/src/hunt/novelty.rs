//! Finds the points of a run: the events at which a line or branch runs, a variable changes, a timer starts or a type of message
//! is sent, for the first time at that node since the latest fault. A program's variables are its files and the fields that it shows.

mod variables;

use netsplit_protocols::any::AnyWorld;
use netsplit_run::{Recorded, Session, faults};
use netsplit_sim::digest::digest;
use netsplit_sim::{Condition, EventId, NodeId};
use std::collections::{BTreeMap, BTreeSet};

/// What a node can do in an event.
#[derive(Hash)]
enum Feature<'a> {
    Line(u16),
    Send(&'a str),
    Timer(&'a str),
    /// Whether the variable is durable, and the digest of its name.
    Change(bool, u64),
}

#[derive(Default)]
pub struct Novelty {
    /// The digests of the features that each node has had since the latest fault.
    known: BTreeSet<(NodeId, u64)>,
    /// The digests of the variables that have not changed since then, under those of their features.
    unchanged: BTreeMap<(NodeId, u64), u64>,
}

impl Novelty {
    /// From a run's cursor on, everything is new.
    pub fn new(session: &dyn Session) -> Novelty {
        let mut novelty = Novelty::default();
        if let Recorded::Run(run) = session.recorded() {
            (0..run.world().size() as u16).for_each(|node| drop(novelty.changes(run.world(), NodeId(node))));
        }
        novelty
    }

    /// If the event that has just happened is a point: a digest of its features, which is the same at every node.
    pub fn of(&mut self, session: &dyn Session, event: EventId) -> Option<u64> {
        let (node, features) = self.features(session, event)?;
        let known = self.known.len();
        self.known.extend(features.iter().map(|feature| (node, *feature)));
        (self.known.len() > known).then(|| sum(&features))
    }

    /// The same digest, whether or not anything is new. For callers that count for themselves.
    pub fn class_of(&mut self, session: &dyn Session, event: EventId) -> Option<u64> {
        self.features(session, event).map(|(_, features)| sum(&features))
    }

    fn features(&mut self, session: &dyn Session, event: EventId) -> Option<(NodeId, BTreeSet<u64>)> {
        let Recorded::Run(run) = session.recorded() else { return None };
        let (world, trace) = (run.world(), run.trace());
        if trace.faults().last().is_some_and(|it| it.event == event && faults::of_kind(it.kind).family.is_some()) {
            *self = Novelty::new(session);
        }
        let node = trace.event(event)?.somewhere().filter(|node| world.condition(*node) == Condition::Up)?;
        let started = world.timers(node).into_iter().filter(|(_, cause, _)| *cause == event);
        let features: BTreeSet<u64> = (trace.path_of(event).map(Feature::Line))
            .chain(trace.sent_by(event).map(|(_, message)| Feature::Send(message.tag.name)))
            .chain(started.map(|(name, ..)| Feature::Timer(name)))
            .map(|feature| digest(&feature))
            .chain(self.changes(world, node))
            .collect();
        Some((node, features))
    }

    /// The features of a node's variables that have changed for the first time.
    fn changes(&mut self, world: &dyn AnyWorld, node: NodeId) -> Vec<u64> {
        let mut changes = Vec::new();
        for (feature, value) in self.unknown_variables(world, node) {
            if self.unchanged.insert((node, feature), value).is_some_and(|before| before != value) {
                changes.push(feature);
            }
        }
        changes
    }

    /// The feature and the digest of each variable that has not changed yet.
    fn unknown_variables(&self, world: &dyn AnyWorld, node: NodeId) -> Vec<(u64, u64)> {
        if let Some(mut all) = netsplit_program::variables(world, node) {
            all.retain(|(name, _)| !self.known.contains(&(node, *name)));
            return all;
        }
        let mut all = Vec::new();
        for (is_durable, state) in [(true, Some(world.durable(node))), (false, world.volatile(node))] {
            let Some(state) = state else { continue };
            let feature = |name| digest(&Feature::Change(is_durable, name));
            let unknown = variables::digests(state, &|name| !self.known.contains(&(node, feature(name))));
            all.extend(unknown.into_iter().map(|(name, value)| (feature(name), value)));
        }
        all
    }
}

fn sum(features: &BTreeSet<u64>) -> u64 {
    features.iter().fold(0, |sum, feature| sum.wrapping_add(*feature))
}
