//! The things that a sentence can tell of a run, and that a figure then draws.

use netsplit_sim::trace::{Fate, MessageRow};
use netsplit_sim::{EventId, MsgId, Trace};

/// Something that happens in a run.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Act {
    /// A message, whether it arrives or not.
    Message(MsgId),
    /// A timeout, a request, or a fault such as a crash.
    Event(EventId),
}

impl Act {
    /// The condition by which `subject.acts` of a note names it. `names` are those of the nodes. Nothing if the trace lacks it.
    ///
    /// A message that has arrived by the event `told_at` is named by its arrival, so that it is numbered in that order.
    pub fn condition(self, trace: &Trace, names: &[String], told_at: EventId) -> Option<String> {
        let (test, event) = match self {
            Act::Event(event) => (String::from("event"), event),
            Act::Message(id) => match trace.message(id)? {
                &MessageRow { fate: Fate::Delivered(event), .. } if event <= told_at => {
                    (String::from("event deliver"), event)
                }
                row => (format!("event send {:?} to {:?}", row.tag.name, names.get(row.name.to.index())?), row.cause),
            },
        };
        Some(format!("{test} and events == {}", event.0 + 1))
    }
}
