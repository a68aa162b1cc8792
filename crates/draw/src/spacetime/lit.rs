//! A highlighted set of events and the messages between them, such as the causes of a value.

use crate::folds::Idle;
use netsplit_sim::trace::What;
use netsplit_sim::{EventId, MsgId, Time, Trace};
use netsplit_text::SharedSort;
use std::cmp::Reverse;

/// More folds than this make a diagram harder to read.
const MOST_GAPS: usize = 6;

/// What stands out.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Lit {
    /// In the order of the run.
    events: Vec<EventId>,
    /// In the order of sending.
    messages: Vec<MsgId>,
    /// The event that decided a failure.
    decisive: Option<EventId>,
    /// Whether they explain a failure, so that no other event matters.
    is_explanation: bool,
}

impl Lit {
    /// These events and the messages that they received.
    pub fn of(mut events: Vec<EventId>, trace: &Trace) -> Lit {
        events.sort_unstable();
        events.dedup();
        let received = events.iter().filter_map(|event| match trace.event(*event)?.what {
            What::Deliver(message) => Some(message),
            _ => None,
        });
        let mut messages: Vec<MsgId> = received.collect();
        messages.sort_unstable();
        Lit { events, messages, ..Lit::default() }
    }
    /// These events and these messages.
    pub fn exactly(mut events: Vec<EventId>, mut messages: Vec<MsgId>) -> Lit {
        events.sort_unstable();
        messages.sort_unstable();
        Lit { events, messages, ..Lit::default() }
    }
    /// With messages that never arrived, and a mark on the event that decided a failure.
    #[must_use]
    pub fn explaining(mut self, lost: &[MsgId], decisive: Option<EventId>) -> Lit {
        self.messages.extend(lost);
        self.messages.sort_unstable();
        Lit { decisive, is_explanation: true, ..self }
    }
    /// The event that decided a failure.
    pub(crate) fn decisive(&self) -> Option<EventId> {
        self.decisive
    }
    /// If they explain a failure: the longest stretches before and between them, the longest first.
    pub(crate) fn gaps(&self, trace: &Trace) -> Vec<Idle> {
        let times = self.events.iter().filter(|_| self.is_explanation).filter_map(|event| trace.event(*event));
        let times: Vec<Time> = [Time::ZERO].into_iter().chain(times.map(|row| row.at)).collect();
        let mut gaps: Vec<Idle> = times.windows(2).map(|pair| Idle { from: pair[0], to: pair[1] }).collect();
        gaps.shared_sort_by_key(|gap| Reverse(gap.length()));
        gaps.truncate(MOST_GAPS);
        gaps
    }
    /// The events.
    pub fn events(&self) -> &[EventId] {
        &self.events
    }
    /// Whether an event stands out.
    pub(crate) fn has(&self, event: EventId) -> bool {
        self.events.binary_search(&event).is_ok()
    }
    /// Whether a message does.
    pub(crate) fn carries(&self, message: MsgId) -> bool {
        self.messages.binary_search(&message).is_ok()
    }
}
