//! The result of `netsplit test` in its recording of real processes. The recording is a ShiViz log, and its last events,
//! at the host `network`, are the evidence and the verdict.

use crate::shiviz::{Event, Execution};
use netsplit_sim::EventId;

/// The host of the events that happen at no node.
pub const NETWORK: &str = "network";
/// Begins the last event. `all holds`, `fails: REASON` or `unknown: REASON` follows.
pub const VERDICT: &str = "verdict: ";
/// Begins an event that names an operation which shows the failure.
pub const OPERATION: &str = "guilty operation: ";
/// Begins an event that repeats a line of a stopped node's standard error.
pub const STDERR: &str = "the end of the stopped node's stderr: ";

const NO_VERDICT: &str = "the recording ends before the test does";
/// The first client sends `init` within so many events: every node and every client has one before.
const SET_UP_EVENTS: usize = 2 * crate::shiviz::MOST_HOSTS;

/// How a recorded test ended.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct RecordedTest {
    /// Whether it passed; nothing if that is unknown.
    pub holds: Option<bool>,
    /// Why it did not pass, in English; empty if it did.
    pub reason: String,
    /// The event of the verdict, or else the last one.
    pub event: EventId,
    /// The operations that show a failure, each as its event and a line of English. Older recordings have none.
    pub operations: Vec<(EventId, String)>,
    /// The last lines of a stopped node's standard error, likewise.
    pub stderr: Vec<(EventId, String)>,
}

impl RecordedTest {
    /// The test that a log records; nothing if it is the log of something else.
    pub fn of(execution: &Execution) -> Option<RecordedTest> {
        let event = EventId(execution.events.len().checked_sub(1)? as u32);
        let of_network = |prefix: &str| -> Vec<(EventId, String)> {
            let events = (0..).map(EventId).zip(&execution.events);
            let found = events.filter_map(|(id, event)| Some((id, event, event.text.strip_prefix(prefix)?)));
            let found = found.filter(|(_, event, _)| execution.hosts[event.host.index()] == NETWORK);
            found.map(|(id, _, text)| (id, text.to_owned())).collect()
        };
        let verdict = of_network(VERDICT).pop().filter(|(id, _)| *id == event).map(|(_, text)| text);
        let (holds, reason) = match verdict.as_deref().map(|text| text.split_once(": ").unwrap_or((text, ""))) {
            Some(("all holds", _)) => (Some(true), ""),
            Some(("fails", reason)) => (Some(false), reason),
            Some(("unknown", reason)) => (None, reason),
            // The test was interrupted, or the disk was full.
            _ if execution.events.iter().take(SET_UP_EVENTS).any(is_init) => (None, NO_VERDICT),
            _ => return None,
        };
        let (operations, stderr) = (of_network(OPERATION), of_network(STDERR));
        Some(RecordedTest { holds, reason: reason.to_owned(), event, operations, stderr })
    }
}

fn is_init(event: &Event) -> bool {
    event.text.strip_prefix("sends to n").is_some_and(|rest| rest.contains(r#": {"type":"init","#))
}
