//! Finds the handlers of messages and answers that waited for a disk. The trace has only the end of the write that released them,
//! and that write may be an earlier handler's.

use netsplit_run::{Recorded, Session};
use netsplit_sim::trace::What;
use netsplit_sim::{EventId, MsgName, NodeId, OpId};
use std::collections::BTreeMap;

/// The handler of each output that was held back.
#[derive(Default)]
pub(super) struct HeldBack {
    pub messages: BTreeMap<MsgName, EventId>,
    pub answers: BTreeMap<OpId, EventId>,
    /// For each of these handlers, the event that released its messages.
    pub releases: BTreeMap<EventId, EventId>,
}

impl HeldBack {
    /// Of a run up to its cursor.
    pub fn of(session: &dyn Session) -> HeldBack {
        let (trace, mut found) = (session.trace(), HeldBack::default());
        let last = trace.events_in(0..session.cursor().events).rfind(|(_, row)| row.what == What::Durable);
        let (Recorded::Run(recording), Some((last, _))) = (session.recorded(), last) else { return found };
        let (mut queues, mut before) = (BTreeMap::<NodeId, Vec<EventId>>::new(), 0);
        recording.watch(0..last.0 + 1, &mut |event, world| {
            let (held, Some(row)) = (world.unreleased(), trace.event(event)) else { return };
            held.iter().flatten().for_each(|op| _ = found.answers.entry(*op).or_insert(event));
            let (after, queue) = (held.iter().filter(|it| it.is_none()).count(), queues.entry(row.node).or_default());
            queue.extend((before..after).map(|_| event));
            let released = queue.drain(..(after..before).len().min(queue.len()));
            for (handler, (_, mail)) in released.zip(trace.sent_by(event).filter(|(_, mail)| mail.name.copy == 0)) {
                found.messages.insert(mail.name, handler);
                found.releases.insert(handler, event);
            }
            before = after;
        });
        found
    }
}
