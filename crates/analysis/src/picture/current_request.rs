//! Chooses the request that a node's card shows.
//!
//! A run records when a request is invoked and answered, not when a client takes it from its queue. A request counts as
//! begun if its invocation sent a message, or if it was answered. Later ones are queued, and are served in order.

use netsplit_protocols::any::{AnyRecording, Invoked};
use netsplit_sim::{EventId, OpId};

/// The candidates at one node.
#[derive(Clone, Copy, Default)]
struct Candidates {
    /// Answered by the node's latest event. The next request begins in the same event, and would hide this answer.
    just_answered: Option<OpId>,
    /// The newest that has begun, if it has no answer, or else the first that is queued behind it.
    working_on: Option<OpId>,
    last: Option<OpId>,
}

/// The request to show for each of so many nodes, at the cursor.
pub(super) fn by_node(recording: &dyn AnyRecording, nodes: usize) -> Vec<Option<OpId>> {
    let (world, trace) = (recording.world(), recording.trace());
    let events = world.events();
    // A crash ends the node's requests.
    let mut crashed = vec![EventId(0); nodes];
    for fault in trace.faults().iter().take_while(|fault| fault.event.0 < events) {
        if fault.kind.is_crash() {
            fault.aim.nodes.iter().for_each(|node| crashed[node.index()] = fault.event);
        }
    }
    let mut all = vec![Candidates::default(); nodes];
    recording.operations(&mut |Invoked { id, node, invoked: (invoked, _), answer, .. }| {
        let Some(here) = all.get_mut(node.index()).filter(|_| invoked.0 < events) else { return };
        here.last = Some(id);
        match answer.map(|(event, ..)| event).filter(|event| event.0 < events) {
            Some(event) => {
                here.working_on = None;
                here.just_answered = (event == world.latest(node)).then_some(id).or(here.just_answered);
            }
            None if invoked < crashed[node.index()] => {}
            None if here.working_on.is_none() || trace.sent_by(invoked).next().is_some() => here.working_on = Some(id),
            None => {}
        }
    });
    all.into_iter().map(|here| here.just_answered.or(here.working_on).or(here.last)).collect()
}
