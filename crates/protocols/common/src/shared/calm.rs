//! The premises of liveness invariants. Safety holds under any fault, but no protocol can promise progress, such as
//! electing a leader, while faults continue. This module decides for all monitors whether the system is healthy. It
//! uses the engine's data (interventions, losses, delays, clocks, disks), never the beliefs of processes. A protocol
//! uses the premise that its promise needs:
//!
//! - [`Healed`]: since the last intervention, every node is up, and every link works and loses nothing. Messages need
//!   only arrive, with no fixed bound: the eventual delivery of asynchronous algorithms.
//! - [`Calm`]: for a while, every message took less than a bound, and clocks and disks behaved correctly. Nodes may be
//!   down. This is the synchronous system that elections and timeouts assume.

use crate::shared::ghost::fault;
use netsplit_sim::ordered::Set;
use netsplit_sim::trace::{Fate, MessageRow, What};
use netsplit_sim::{Condition, Latency, Link, Network, NodeId, Protocol, Ratio, Scene, Span, Time, World};
use std::collections::VecDeque;

/// Tracks since when all nodes and links have worked.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Healed {
    since: Option<Time>,
    /// The nodes whose disks have fallen behind. Their messages are held back, perhaps for a long time.
    behind: Set<NodeId>,
    /// The messages that were slower than all later ones, as (arrival time, latency).
    slow: VecDeque<(Time, Span)>,
    /// Whether fewer than half of the nodes may be down.
    needs_only_majority: bool,
}

/// The number of slow messages to remember; the oldest is dropped first.
const MOST_SLOW: usize = 32;
/// With more writes than this under way, a disk has fallen behind.
const BEHIND: usize = 8;

impl Healed {
    /// One for which everything works even while fewer than half of the nodes are down.
    pub fn with_majority() -> Healed {
        Healed { needs_only_majority: true, ..Healed::default() }
    }

    /// Call it after every event. Returns since when everything has worked, if it does. The period restarts at every
    /// intervention except a client operation, and whenever a disk falls behind or catches up.
    pub fn after<P: Protocol>(&mut self, scene: &Scene<P>) -> Option<Time> {
        self.note_delay(scene);
        let booted = scene.trace.event(scene.event).is_some_and(|row| row.what == What::Boot);
        if self.changed_pace(scene) || booted || fault(scene).is_some_and(|name| name != "invoke") {
            let most_down = self.most_down(scene.world);
            self.since = (self.behind.is_empty() && works(scene.world, most_down)).then(|| scene.world.now());
        }
        self.since
    }

    /// Whether enough nodes are up, whatever else is broken.
    pub fn has_its_nodes<P: Protocol>(&self, world: &World<P>) -> bool {
        are_up(world, self.most_down(world))
    }

    fn most_down<P: Protocol>(&self, world: &World<P>) -> usize {
        if self.needs_only_majority { world.size().saturating_sub(1) / 2 } else { 0 }
    }

    /// Whether everything has worked for `span`, and no message in that time took more than a quarter of it. Such a
    /// slow message could explain why a node is still waiting.
    pub fn lasted<P: Protocol>(&self, scene: &Scene<P>, span: Span) -> bool {
        let now = scene.world.now();
        let sent_before = Time(now.0.saturating_sub(span.scale(1, 4).0));
        if self.slow.iter().any(|(came, took)| now.since(*came) < span && *took > span.scale(1, 4)) {
            return false;
        }
        self.since.is_some_and(|since| now.since(since) > span)
            && scene.world.in_flight().all(|(_, mail)| mail.sent >= sent_before)
    }

    fn note_delay<P: Protocol>(&mut self, scene: &Scene<P>) {
        let Some(row) = scene.trace.event(scene.event) else { return };
        let What::Deliver(id) = row.what else { return };
        let took = scene.trace.message(id).map_or(Span::ZERO, |mail| row.at.since(mail.sent));
        while self.slow.back().is_some_and(|(_, slower)| *slower <= took) {
            self.slow.pop_back();
        }
        self.slow.push_back((row.at, took));
        if self.slow.len() > MOST_SLOW {
            self.slow.pop_front();
        }
    }

    /// Whether the event's node has fallen behind with its disk, or has caught up.
    fn changed_pace<P: Protocol>(&mut self, scene: &Scene<P>) -> bool {
        scene.node.is_some_and(|node| match scene.world.unsynced(node) > BEHIND {
            true => self.behind.insert(node),
            false => self.behind.remove(&node),
        })
    }
}

/// Whether all nodes have started for the first time, and at most so many are down.
fn are_up<P: Protocol>(world: &World<P>, most_down: usize) -> bool {
    let down = world.ids().filter(|node| world.condition(*node) == Condition::Down);
    world.events() as usize >= world.size() && down.count() <= most_down
}

/// Whether the run goes by itself, at most so many nodes are down, none is paused, no clock drifts, and no link is cut or lossy.
fn works<P: Protocol>(world: &World<P>, most_down: usize) -> bool {
    if world.is_by_hand() {
        return false;
    }
    let Network { link, special, .. } = world.network();
    let mut links = std::iter::once(link).chain(special.values());
    let is_sound = |node| world.condition(node) != Condition::Paused && keeps_pace(world, node);
    links.all(|link| link.loss == Ratio::ZERO)
        && !is_cut(world.network())
        && world.ids().all(is_sound)
        && are_up(world, most_down)
}

/// Tracks the latest disturbance, to tell whether the system has been synchronous for a while.
#[derive(Clone, Debug, Default)]
pub struct Calm {
    /// The latest disturbance.
    since: Time,
}

impl Calm {
    /// Call it after every event. A disturbance is an intervention other than a client operation, or a message or write
    /// that takes `bound` or longer. Exactly `bound` is too slow: if an answer and a timeout are due at the same
    /// instant, either may come first.
    pub fn watch<P: Protocol>(&mut self, scene: &Scene<P>, bound: Span) {
        self.watch_for(scene, bound, &["invoke"]);
    }

    /// Like `watch`, for a protocol whose promise survives the kinds of intervention named in `harmless`.
    pub fn watch_for<P: Protocol>(&mut self, scene: &Scene<P>, bound: Span, harmless: &[&str]) {
        let Some(row) = scene.trace.event(scene.event) else { return };
        let disturbed = match row.what {
            What::Fault(_) => fault(scene).is_none_or(|name| !harmless.contains(&name)),
            What::Deliver(id) => scene.trace.message(id).is_some_and(|mail| row.at.since(mail.sent) >= bound),
            // Even a fast disk falls behind if it gets too many writes.
            What::Durable => scene.trace.event(row.cause).is_some_and(|write| row.at.since(write.at) >= bound),
            What::Boot | What::Timer(_) => false,
        };
        if disturbed {
            self.since = row.at;
        }
    }

    /// Whether the last `span` had no disturbance and no loss, every message took less than `bound`, no clock drifts,
    /// and no disk is slow or lies. Nodes may be down, but not paused.
    pub fn holds<P: Protocol>(&self, scene: &Scene<P>, span: Span, bound: Span) -> bool {
        !is_cut(scene.world.network()) && self.holds_beside_cuts(scene, span, bound)
    }

    /// Like `holds`, for a protocol that routes around cuts: messages on cut links may be lost, but no others.
    pub fn holds_beside_cuts<P: Protocol>(&self, scene: &Scene<P>, span: Span, bound: Span) -> bool {
        let Scene { world, trace, event, .. } = *scene;
        let now = world.now();
        let start = Time(now.0.saturating_sub(span.0));
        let sound = |node| {
            let (write, lies) = world.disk(node);
            world.condition(node) != Condition::Paused && keeps_pace(world, node) && write <= bound && !lies
        };
        if world.is_by_hand() || now.0 < span.0 || self.since > start || !world.ids().all(sound) {
            return false;
        }
        let in_time = |mail: &MessageRow| match mail.fate {
            _ if world.network().severed(mail.name.from, mail.name.to) => true,
            Fate::Lost | Fate::Doomed if mail.ends <= now => false,
            Fate::NobodyThere => true,
            Fate::Delivered(at) if at <= event => true,
            _ => now.since(mail.sent) < bound,
        };
        let sent = trace.messages_in(0..trace.sent_before(event.0.saturating_add(1))).rev();
        sent.take_while(|(_, mail)| mail.sent + bound >= start).all(|(_, mail)| in_time(mail))
    }
}

/// Whether any link is cut, or the network is partitioned.
fn is_cut(network: &Network) -> bool {
    !network.cut.is_empty() || network.sides.iter().any(|side| *side != network.sides[0])
}

fn keeps_pace<P: Protocol>(world: &World<P>, node: NodeId) -> bool {
    world.clock(node).drift() == 0
}

/// A generous deadline for a chain of `messages` messages in a healthy system. Each gets eight times the usual latency,
/// plus the time for a full queue of `BEHIND` disk writes.
pub fn patience_for<P: Protocol>(world: &World<P>, messages: u64) -> Span {
    let write = world.ids().map(|node| world.disk(node).0).max().unwrap_or_default();
    (usual_latency(world).scale(8, 1) + write.scale(BEHIND as u64, 1)).scale(messages, 1)
}

/// The mean latency of the slowest link, plus one write on the slowest disk. Liveness deadlines are multiples of it.
pub fn usual_latency<P: Protocol>(world: &World<P>) -> Span {
    let network = world.network();
    let links = std::iter::once(&network.link).chain(network.special.values());
    let slowest = links.map(mean).max().unwrap_or_default() + world.sites().map_or(Span::ZERO, |it| it.farthest());
    slowest + world.ids().map(|node| world.disk(node).0).max().unwrap_or_default()
}

fn mean(link: &Link) -> Span {
    let mean = match link.latency {
        Latency::Constant(span) | Latency::Normal(span, _) => span,
        Latency::Uniform(low, high) => low + (high - low).scale(1, 2),
        Latency::Exponential(least, more) => least + more,
        Latency::HeavyTail(least, most) => least.scale(3, 1).min(most), // the mean of a Pareto of shape 3/2
    };
    if link.reorder == Ratio::ZERO { mean } else { mean.scale(3, 1) } // held back for up to four times as long again
}
