//! Counts a run's messages and bytes, in total and per request.

use super::ledger::Ledger;
use netsplit_run::session::OpNow;
use netsplit_sim::trace::{Fate, What};
use netsplit_sim::{EventId, Time, Trace};
use serde::Serialize;

/// Messages and bytes.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize)]
pub struct Volume {
    /// How many messages.
    pub messages: u64,
    /// How many bytes they have together, in the compact encoding that links use too.
    pub bytes: u64,
}

/// All that was sent.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize)]
pub struct Traffic {
    /// In all.
    pub sent: Volume,
    /// What of it the network lost, or found nobody at home for.
    pub lost: Volume,
    /// By type of message, in the order of first sending.
    pub types: Vec<(&'static str, Volume)>,
}

impl Volume {
    fn add(&mut self, bytes: u32) {
        self.messages += 1;
        self.bytes += u64::from(bytes);
    }
}

impl Traffic {
    /// What was sent in the first `events` events, as it stands at a time.
    pub fn of(trace: &Trace, ledger: &Ledger, events: u32, now: Time) -> Traffic {
        let mut traffic = Traffic::default();
        for (id, message) in trace.messages_in(0..trace.sent_before(events)) {
            let bytes = ledger.bytes(id).unwrap_or_default();
            traffic.sent.add(bytes);
            if matches!(message.fate, Fate::Lost | Fate::NobodyThere) && message.ends <= now {
                traffic.lost.add(bytes);
            }
            let name = message.tag.name;
            let place = traffic.types.iter().position(|(known, _)| *known == name).unwrap_or_else(|| {
                traffic.types.push((name, Volume::default()));
                traffic.types.len() - 1
            });
            traffic.types[place].1.add(bytes);
        }
        traffic
    }
}

/// No request.
const NOBODY: u32 = u32::MAX;

/// The events at which a request was made and answered.
pub(super) struct RequestEvents {
    invoked: EventId,
    answered: Option<EventId>,
}

impl RequestEvents {
    pub fn of(op: &OpNow) -> RequestEvents {
        RequestEvents { invoked: op.invoked.0, answered: op.answer.as_ref().map(|(event, ..)| *event) }
    }
}

/// [`set_off`] without the contents of the requests.
pub(super) fn set_off_by(trace: &Trace, ledger: &Ledger, events: u32, history: &[RequestEvents]) -> Vec<Volume> {
    let mut volumes = vec![Volume::default(); history.len()];
    let mut owners: Vec<u32> = Vec::with_capacity(events as usize);
    let mut requests = history.iter().enumerate().peekable();
    for (id, row) in trace.events_in(0..events) {
        let owner_of = |event: EventId| owners.get(event.index()).copied().unwrap_or(NOBODY);
        let owner = match row.what {
            What::Deliver(message) => trace.message(message).map_or(NOBODY, |message| owner_of(message.cause)),
            What::Durable => row.cause.some().map_or(NOBODY, owner_of),
            What::Fault(_) => {
                let made = requests.next_if(|(_, op)| op.invoked == id);
                made.map_or(NOBODY, |(request, _)| request as u32)
            }
            What::Timer(_) => {
                let armed_for = row.cause.some().map_or(NOBODY, owner_of);
                let waits = |op: &RequestEvents| op.answered.is_none_or(|answered| answered >= id);
                if history.get(armed_for as usize).is_some_and(waits) { armed_for } else { NOBODY }
            }
            What::Boot => NOBODY,
        };
        owners.push(owner);
        if let Some(volume) = volumes.get_mut(owner as usize) {
            trace.sent_by(id).for_each(|(message, _)| {
                volume.add(ledger.bytes(message).unwrap_or_default());
            });
        }
    }
    volumes
}
