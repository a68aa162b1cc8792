//! Tracks `steady`: for how long the network and the running nodes have worked. Unlike `calm`, it goes on while nodes are
//! down, so an invariant can ask what the others must do without them.

use crate::Script;
use netsplit_common::shared::ghost::fault;
use netsplit_sim::trace::What;
use netsplit_sim::{Condition, Ratio, Scene, Span, Time, World};

/// A message that takes longer is a disturbance, until it has arrived.
const SLOW_MESSAGE: Span = Span::millis(250);
/// So is a write that takes longer.
const SLOW_WRITE: Span = Span::millis(50);

/// The end of the latest disturbance, which may lie ahead. `None` while something is broken.
#[derive(Clone, Default)]
pub(super) struct Steady(Option<Time>);

impl Steady {
    /// Call it after every event. Returns for how long everything has worked.
    pub fn after(&mut self, scene: &Scene<Script>) -> Span {
        let (world, trace, now) = (scene.world, scene.trace, scene.world.now());
        let is_disturbed = trace.event(scene.event).is_some_and(|row| match row.what {
            What::Boot => true,
            What::Fault(_) => fault(scene) != Some("invoke"),
            What::Deliver(id) => trace.message(id).is_some_and(|mail| now.since(mail.sent) > SLOW_MESSAGE),
            What::Durable => trace.event(row.cause).is_some_and(|write| now.since(write.at) > SLOW_WRITE),
            What::Timer(_) => false,
        });
        if is_disturbed {
            let late = world.in_flight().filter(|(due, mail)| due.since(mail.sent) > SLOW_MESSAGE);
            self.0 = works(world).then(|| late.map(|(due, _)| due).fold(now, Time::max));
        }
        self.0.map_or(Span::ZERO, |since| now.since(since.min(now)))
    }
}

fn works(world: &World<Script>) -> bool {
    let network = world.network();
    let is_cut = !network.cut.is_empty() || network.sides.iter().any(|side| *side != network.sides[0]);
    let is_lossy = std::iter::once(&network.link).chain(network.special.values()).any(|link| link.loss != Ratio::ZERO);
    let is_sound = |node| {
        world.condition(node) != Condition::Paused && world.clock(node).drift() == 0 && world.disk(node).0 <= SLOW_WRITE
    };
    !world.is_by_hand() && !is_cut && !is_lossy && world.ids().all(is_sound)
}
