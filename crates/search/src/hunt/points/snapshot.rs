//! Tells whether a run has come to the same state as another.

use netsplit_run::{Recorded, Session};
use netsplit_sim::NodeId;
use netsplit_sim::digest::digest;

/// A digest of the nodes' states, their timers and pending writes, the messages in flight, and what clients were told. It leaves
/// out when messages and timers are due, and what invariants remember.
pub fn of(session: &dyn Session) -> u64 {
    let Recorded::Run(run) = session.recorded() else { return 0 };
    let world = run.world();
    let mut sum = world.states();
    let mut add = |part: u64| sum = sum.wrapping_add(part);
    for node in (0..world.size() as u16).map(NodeId) {
        add(digest(&(node, world.unsynced(node) as u64)));
        world.timers(node).iter().for_each(|(name, ..)| add(digest(&(node, name))));
    }
    world.letters().iter().for_each(|(_, content)| add(*content));
    run.operations(&mut |operation| {
        let answer = operation.answer.and_then(|(.., answer)| serde_json::to_string(answer).ok());
        add(digest(&(operation.id, answer)));
    });
    sum
}
