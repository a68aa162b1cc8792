//! The latest request of a run, for pictures that show where it has been.

use netsplit_sim::trace::{MessageRow, Trace};
use netsplit_sim::{History, NodeId, Protocol};
use std::ops::Range;

/// A request is followed for so many events of the run.
const MOST_EVENTS: u32 = 20_000;
/// So many of its messages are listed.
const MOST_MESSAGES: usize = 512;

/// The request that was invoked last, as it stands at some moment.
pub struct LatestRequest<'a, P: Protocol> {
    /// Where it was invoked.
    pub node: NodeId,
    /// What was asked.
    pub op: &'a P::Op,
    /// The answer, if it has come.
    pub answer: Option<&'a P::Ret>,
    trace: &'a Trace,
    /// From its invocation up to its answer, or up to that moment.
    events: Range<u32>,
}

impl<'a, P: Protocol> LatestRequest<'a, P> {
    /// The latest one after so many events of a run. Nothing before the first request.
    pub fn after(events: u32, history: &'a History<P>, trace: &'a Trace) -> Option<Self> {
        let all = history.operations();
        let latest = all[..all.partition_point(|it| it.invoked.0.0 < events)].last()?;
        let answer = latest.answer.as_ref().filter(|(event, ..)| event.0 < events);
        let (start, end) = (latest.invoked.0.0, answer.map_or(events, |(event, ..)| event.0 + 1));
        let events = start..end.min(start.saturating_add(MOST_EVENTS));
        Some(LatestRequest { node: latest.node, op: &latest.op, answer: answer.map(|(.., ret)| ret), trace, events })
    }

    /// The first 512 messages that it has set off before its answer, also by way of timers, in the order of sending.
    pub fn messages(&self) -> Vec<&'a MessageRow> {
        let (mut followed, mut messages) = (Vec::new(), Vec::new());
        for (event, row) in self.trace.events_in(self.events.clone()) {
            if followed.is_empty() || followed.binary_search(&row.cause.0).is_ok() {
                followed.push(event.0);
                messages.extend(self.trace.sent_by(event).map(|(_, message)| message));
            }
        }
        messages.truncate(MOST_MESSAGES);
        messages
    }
}
