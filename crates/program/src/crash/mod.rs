//! What is left of a node after a kill in the middle of a handler, or a power cut (`netsplit_sim::CrashMode`).

mod loss;
mod power_cut;

pub use loss::{Effect, Loss};

use crate::deployment::Deployment;
use crate::execution::effects::{Progress, empties, path_of};
use crate::execution::files::Files;
use crate::execution::reaction::Reaction;
use crate::letter::Envelope;
use netsplit_sim::{CrashMode, NodeId, Protocol, World};
use serde::Serialize;
use std::hash::{Hash, Hasher};
use std::rc::Rc;
use std::sync::Arc;

/// What the engine keeps of a node through a crash.
#[derive(Clone, Default, Serialize)]
#[serde(transparent)]
pub(crate) struct Durable {
    pub files: Files,
    /// What the crash has lost, while the node is down.
    #[serde(skip)]
    pub loss: Option<Rc<Loss>>,
}

impl Hash for Durable {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.files.hash(state);
    }
}

/// What a node that is down has lost in its crash, if that was no ordinary one.
pub(crate) fn loss_at<P: Protocol>(world: &World<P>, node: NodeId) -> Option<&Rc<Loss>> {
    world.node(node).typed_disk().downcast_ref::<Durable>()?.loss.as_ref()
}

/// A node's latest event.
#[derive(Clone, Copy)]
pub(crate) struct Handler<'a> {
    pub deployment: &'a Deployment,
    pub files_before: &'a Files,
    pub files: &'a Files,
    pub reactions: &'a [Arc<Reaction>],
}

/// One of a handler's effects, as a part of a step.
struct Part<'a> {
    reaction: &'a Reaction,
    from: Progress,
    to: Progress,
}

impl<'a> Handler<'a> {
    /// Its effects. With `splits_writes`, emptying a file is one of them.
    fn parts(self, splits_writes: bool) -> Vec<Part<'a>> {
        let mut parts = Vec::new();
        for reaction in self.reactions {
            let mut ends = reaction.effects.clone();
            if splits_writes {
                ends.extend(&reaction.emptied);
                ends.sort_by_key(|it| it.messages + it.changes + it.syncs);
                ends.dedup();
            }
            let mut from = Progress::default();
            for to in ends {
                parts.push(Part { reaction, from, to });
                from = to;
            }
        }
        parts
    }

    pub fn effects(self) -> Vec<Effect> {
        self.parts(false).iter().map(Part::effect).collect()
    }

    /// The number of points at which it has emptied a file and not yet written it.
    pub fn emptied_points(self) -> usize {
        self.reactions.iter().map(|reaction| reaction.emptied.len()).sum()
    }

    /// The files after a crash, and what it has lost.
    pub fn crash(self, mode: CrashMode, can_unsend: bool) -> (Files, Loss) {
        let emptied = mode.emptied.filter(|_| self.emptied_points() > 0);
        let parts = self.parts(emptied.is_some());
        let mut kept = mode.effects.map_or(parts.len(), usize::from);
        if let Some(nth) = emptied {
            let points = (1..).zip(&parts).filter(|(_, part)| part.reaction.emptied.contains(&part.to));
            kept = points.take(nth.into()).last().map_or(kept, |(count, _)| count);
        }
        if !can_unsend && let Some(last) = parts.iter().rposition(|part| self.mail(part).next().is_some()) {
            kept = kept.max(last + 1);
        }
        let mut files = self.files.clone();
        let mut loss = Loss::default();
        if kept < parts.len() {
            let (done, undone) = parts.split_at(kept);
            files = self.files_before.clone();
            for part in done {
                files.change_between(part.reaction, part.from, part.to);
            }
            let emptying = done.last().filter(|_| emptied.is_some()).and_then(Part::emptying);
            loss.after = emptying.or_else(|| done.last().map(Part::effect));
            loss.before = Some(undone[0].effect());
            loss.unwritten =
                loss::damage(&self.files.disk(), &files.disk()).into_iter().map(|(path, _)| path).collect();
            loss.unsent = undone.iter().flat_map(|part| self.mail(part)).map(|it| it.message.dest).collect();
        }
        if let Some(seed) = mode.power_cut {
            let left = power_cut::survivors(&files, seed);
            loss.power_cut = Some(loss::damage(&files.disk(), &left));
            files = Files::synced(left);
        }
        (files, loss)
    }

    /// The messages of an effect that go to the network. The answers to the set-up do not.
    fn mail(self, part: &Part<'a>) -> impl Iterator<Item = &'a Envelope> {
        let messages = &part.reaction.messages[part.from.messages..part.to.messages];
        messages.iter().filter(move |it| self.deployment.id(it.message.dest).is_some())
    }
}

impl Part<'_> {
    fn emptying(&self) -> Option<Effect> {
        let change = self.reaction.changes[self.from.changes..self.to.changes].last()?;
        empties(change).then(|| Effect::Empty(path_of(change).to_owned()))
    }

    fn effect(&self) -> Effect {
        let Part { reaction, from, to } = self;
        if to.changes > from.changes {
            Effect::of_change(&reaction.changes[to.changes - 1])
        } else if to.syncs > from.syncs {
            Effect::Sync(reaction.syncs[from.syncs].path.clone())
        } else {
            let Envelope { message, kind, .. } = &reaction.messages[from.messages];
            Effect::Send(kind.to_string(), message.dest)
        }
    }
}
