//! Finds the servers that confirmed a read. The leader forgets them when it answers, so they come from the trace.

use crate::picture::Request;
use netsplit_protocols::raft::Line;
use netsplit_sim::trace::{MessageRow, What};
use netsplit_sim::{EventId, NodeId, Trace};

/// A read is looked for among so many events of the leader.
const RECENT: usize = 64;

/// The leader, and those who replied to what it sent between a read's arrival and its answer. `latest` is its latest event.
pub(super) fn confirmers(trace: &Trace, latest: EventId, read: &Request) -> Option<Vec<NodeId>> {
    let answers: u16 = Line::AnswerQuery.into();
    let mut replies: Vec<(NodeId, EventId)> = Vec::new();
    let mut is_answered = false;
    let mut event = latest;
    for _ in 0..RECENT {
        let row = trace.event(event).filter(|row| row.at >= read.invoked)?;
        is_answered |= trace.lines_of(event).any(|line| line == answers)
            && trace.sent_by(event).any(|(_, sent)| sent.name.to == read.node);
        if is_answered && let Some(message) = delivered(trace, event) {
            if message.name.from == read.node {
                let mut nodes = vec![row.node];
                for (node, asked) in replies {
                    if asked >= event && !nodes.contains(&node) {
                        nodes.push(node);
                    }
                }
                return Some(nodes);
            }
            replies.extend(delivered(trace, message.cause).map(|question| (message.name.from, question.cause)));
        }
        event = row.before;
    }
    None
}

fn delivered(trace: &Trace, event: EventId) -> Option<&MessageRow> {
    let What::Deliver(message) = trace.event(event)?.what else { return None };
    trace.message(message)
}
