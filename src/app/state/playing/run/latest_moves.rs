//! Reads the moves of a run from its trace, so that a link or a file shows them as the person who made them saw them.

use super::CurrentRun;
use netsplit_analysis::picture::diagram::is_client;
use netsplit_sim::trace::{EventRow, FaultRow, What};
use netsplit_sim::{EventId, InterventionKind, NodeId};
use std::ops::Range;

/// While the run plays, the result of a move stays for so many seconds of watching.
const SECONDS: u64 = 3;
/// The most events that are searched for the beginning of a round.
const LONGEST_ROUND: u32 = 400;

impl CurrentRun {
    /// The moves by hand among some events.
    pub fn moves_in(&self, events: Range<u32>) -> impl DoubleEndedIterator<Item = EventId> {
        let trace = self.session.trace();
        let is_move = move |(id, row): &(EventId, &EventRow)| match row.what {
            What::Boot | What::Durable => false,
            What::Timer(name) if self.session.about().only_paces(name) => false,
            What::Deliver(_) | What::Timer(_) | What::Fault(_) => {
                trace.is_by_hand(id.0) && trace.switch_at(*id).is_none()
            }
        };
        trace.events_in(events).filter(is_move).map(|(id, _)| id)
    }

    /// The intervention that an event is, if it is one.
    pub fn fault_of(&self, event: EventId) -> Option<&FaultRow> {
        let trace = self.session.trace();
        let What::Fault(index) = trace.event(event)?.what else { return None };
        trace.faults().get(index as usize)
    }

    /// The node at which an event is shown. For what happens to a message, that is its receiver.
    pub fn node_of(&self, event: EventId) -> Option<NodeId> {
        let receiver = self.fault_of(event).and_then(|fault| fault.aim.message).map(|name| name.to);
        receiver.or(self.session.trace().event(event)?.somewhere())
    }

    /// The events whose reasons stand in the figure, the latest first.
    pub fn explained_events(&self) -> Vec<EventId> {
        let cursor = self.cursor();
        if self.is_by_hand() {
            self.latest_round()
        } else if self.stepped_to == Some(cursor) && !self.moving() && self.capabilities().can_play_by_hand {
            Vec::from_iter(cursor.latest())
        } else {
            Vec::from_iter(self.result_of_move())
        }
    }

    /// The latest move. If it has taken a message, also the moves right before it whose messages waited along with that one.
    fn latest_round(&self) -> Vec<EventId> {
        let end = self.cursor().events;
        let mut round = Vec::new();
        let mut last_sending = 0;
        for event in self.moves_in(end.saturating_sub(LONGEST_ROUND)..end).rev() {
            match self.sending_of(event) {
                Some(sending) if event.0 > last_sending => {
                    last_sending = last_sending.max(sending.0);
                    round.push(event);
                }
                _ if round.is_empty() => return vec![event],
                _ => break,
            }
        }
        round
    }

    /// The event that sent the message which a move delivers or drops. A round drops the messages for a node that is down.
    fn sending_of(&self, event: EventId) -> Option<EventId> {
        let trace = self.session.trace();
        let message = match trace.event(event)?.what {
            What::Deliver(message) => message,
            _ => {
                self.message(self.fault_of(event).filter(|fault| fault.kind == InterventionKind::Drop)?.aim.message?)?
            }
        };
        Some(trace.message(message)?.cause)
    }

    /// In a run that goes by itself, the event that the person's latest move has led to. The picture shows other faults itself.
    fn result_of_move(&self) -> Option<EventId> {
        let (event, trace, cursor) = (self.latest_move?, self.session.trace(), self.cursor());
        let row = trace.event(event)?;
        if event.0 >= cursor.events || cursor.time.since(row.at) > self.pace()?.scale(SECONDS, 1) {
            return None;
        }
        match self.fault_of(event)?.kind {
            InterventionKind::Duplicate | InterventionKind::Delay => Some(event),
            InterventionKind::Invoke if !is_client(self.session(), row.node) => Some(event),
            InterventionKind::Deliver | InterventionKind::Fire => {
                let node = self.node_of(event)?;
                let mut instant = trace.events_in(event.0 + 1..cursor.events).take_while(|(_, it)| it.at == row.at);
                instant.find(|(_, it)| it.node == node).map(|(id, _)| id)
            }
            _ => None,
        }
    }
}
