//! Finds the messages that a failure needs to come late or never, in a run that is played by hand.
//!
//! There a message waits until a move delivers it, so no fault stands for its absence. Each such message is delivered at once in a
//! replay. So is its reply, because a question alone seldom changes anything.

use super::{Search, has_delivered, just_after, planned};
use crate::why::record::Record;
use netsplit_run::Recorded;
use netsplit_sim::{EventId, Intervention, MsgId};

/// The most messages that are tried, from the failure backwards.
const MOST_TRIED: usize = 40;

impl Search<'_> {
    /// The messages whose arrival at once avoids the failure, in the order of their sending.
    pub(super) fn late_messages(&mut self) -> Vec<MsgId> {
        let outline = self.outline;
        let mut held_back = Vec::new();
        for (event, step) in outline.steps.range(..outline.end) {
            if step.matters() {
                let sent = outline.record[*event].sent.iter().copied();
                held_back.extend(sent.filter(|id| is_held_back(outline.record, *id, outline.end)));
            }
        }
        let mut needed = Vec::new();
        for id in held_back.into_iter().rev().take(MOST_TRIED) {
            if !self.is_spent() && self.is_avoided_by(id) {
                needed.push(id);
            }
        }
        needed.reverse();
        needed
    }

    fn is_avoided_by(&mut self, id: MsgId) -> bool {
        let Recorded::Run(recording) = self.session.recorded() else { return false };
        let Some(mail) = self.session.trace().message(id) else { return false };

        // Only the receiver's handler knows whether there is a reply, and its name.
        let mut world = recording.world_after(mail.cause.0 + 1);
        let earlier = world.in_flight();
        world.deliver(mail.name);
        let mut moves = vec![planned(just_after(mail.sent), Intervention::Deliver(mail.name))];
        for sent in world.in_flight() {
            if sent.name.to == mail.name.from && earlier.iter().all(|it| it.id != sent.id) {
                moves.push(planned(just_after(just_after(mail.sent)), Intervention::Deliver(sent.name)));
            }
        }

        let Some(trial) = self.play_with(None, &moves) else { return false };
        // A move loses the message if its receiver is down.
        !trial.fails && has_delivered(&*trial.session, mail.name) && self.is_allowed(&*trial.session)
    }
}

/// Whether a message waits for a move until the `end`, or while its receiver handles something newer.
fn is_held_back(record: &Record, id: MsgId, end: EventId) -> bool {
    let message = &record[id];
    if message.is_lost || !record[message.arrival_by(end).unwrap_or(end)].is_by_hand {
        return false;
    }
    let Some(arrival) = record.arrivals(id).filter(|arrival| *arrival <= end).min() else { return true };
    let is_newer = |event: EventId| record.received(event).is_none_or(|other| other.sender > message.sender);
    let mut meanwhile = record.before(arrival).take_while(|event| Some(*event) > message.sender);
    // The end of a write belongs to an earlier event.
    meanwhile.any(|event| record.handler(event) == event && is_newer(event))
}
