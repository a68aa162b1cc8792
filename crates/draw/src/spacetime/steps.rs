//! The axis of steps. Where the order of events is a protocol's topic, the large diagram gives each event a column of its own.

use netsplit_run::{Capabilities, Session};
use netsplit_sim::trace::{EventRow, MessageRow, What};
use netsplit_sim::{EventId, Shape, Trace};

/// What a diagram of steps is about.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Topic {
    /// Logical clocks that count every event.
    Clocks,
    /// Global snapshots.
    Snapshots,
}

impl Topic {
    /// A protocol's operations without arguments tell: a local event, or a snapshot of everything. A script can draw neither.
    pub fn of(session: &dyn Session) -> Option<Topic> {
        let topic = session.about().ops.iter().filter(|op| op.fields.is_empty()).find_map(|op| match op.name {
            "local" => Some(Topic::Clocks),
            "snapshot" => Some(Topic::Snapshots),
            _ => None,
        });
        topic.filter(|_| !Capabilities::of(session.scenario()).can_edit_source)
    }

    /// Whether a message is drawn. The acknowledgements of a channel advance a clock, but are no part of a snapshot.
    pub(super) fn shows_message(self, message: &MessageRow) -> bool {
        self == Topic::Clocks || message.tag.shape != Shape::Reply
    }

    /// Whether an event is drawn. What somebody did to a message is seen on its arrow.
    pub(super) fn shows_event(self, trace: &Trace, id: EventId, row: &EventRow) -> bool {
        match row.what {
            What::Boot => true,
            What::Deliver(message) => trace.message(message).is_some_and(|it| self.shows_message(it)),
            What::Fault(index) => trace.faults().get(index as usize).is_some_and(|it| it.aim.message.is_none()),
            What::Timer(_) | What::Durable => self == Topic::Clocks || trace.sent_by(id).next().is_some(),
        }
    }

    /// Extends `steps`, which has the step of each event, to the whole trace. All nodes start in step 0. An event that is not
    /// drawn stays in the step before it.
    pub(super) fn number(self, trace: &Trace, steps: &mut Vec<u32>) {
        for (id, row) in trace.events_in(steps.len() as u32..trace.len()) {
            let advances = row.what != What::Boot && self.shows_event(trace, id, row);
            steps.push(steps.last().copied().unwrap_or(0) + u32::from(advances));
        }
    }
}
