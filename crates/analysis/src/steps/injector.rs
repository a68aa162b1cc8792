//! Makes the interventions of a run that follows steps, and turns them into a timeline.
//!
//! Nobody knows in advance how long a message must wait for its step. So it is delayed for as long as it may be, and delivered when
//! its step comes. On the timeline, the two become one delay of the right length.

use crate::tolerance::allowance::Allowance;
use netsplit_run::{Session, Tree};
use netsplit_sim::trace::MessageRow;
use netsplit_sim::{EventId, Intervention, Moment, MsgId, MsgName, Planned, Span, Time};

/// No message waits longer for its step, and no step for its timer.
pub(super) const LONGEST_WAIT: Span = Span::secs(600);

pub(super) struct Injector {
    pub session: Box<dyn Session>,
    /// The faults that may be added to those of the steps.
    allowance: Allowance,
    holds: Vec<Hold>,
    /// The interventions that the timeline has in another form or not at all, by their places.
    replaced: Vec<(usize, Option<Intervention<Tree>>)>,
}

/// A message that waits for its step.
struct Hold {
    id: MsgId,
    name: MsgName,
    /// When it would have arrived.
    due: Time,
    /// The place of its delay among the interventions.
    entry: usize,
    most: Span,
}

impl Injector {
    pub fn new(session: Box<dyn Session>, allowance: Allowance) -> Injector {
        Injector { session, allowance, holds: Vec::new(), replaced: Vec::new() }
    }

    /// Makes an intervention. If it `is_added` to those of the steps, it must be allowed.
    pub fn inject(&mut self, what: Intervention<Tree>, is_added: bool) -> Option<EventId> {
        if is_added && !self.allowance.admit(&what, &[], 0) {
            return None;
        }
        self.session.intervene(what).ok()
    }

    /// By how much a message may be delayed.
    pub fn longest_delay(&self, message: &MessageRow) -> Span {
        self.allowance.tolerance().delay.unwrap_or(LONGEST_WAIT) - message.ends.since(message.sent)
    }

    /// Keeps a message from arriving, if that is allowed.
    pub fn hold(&mut self, id: MsgId, message: &MessageRow, is_added: bool) {
        let most = self.longest_delay(message);
        let entry = self.session.interventions().len();
        if most > Span::ZERO && self.inject(Intervention::Delay(message.name, most), is_added).is_some() {
            self.holds.push(Hold { id, name: message.name, due: message.ends, entry, most });
        }
    }

    /// When a message that is held would have arrived.
    pub fn held(&self, id: MsgId) -> Option<Time> {
        self.holds.iter().find(|hold| hold.id == id).map(|hold| hold.due)
    }

    /// Lets a message that is held arrive at once.
    pub fn release(&mut self, id: MsgId) {
        let entry = self.session.interventions().len();
        if let Some(name) = self.end_hold(id, self.session.cursor().time)
            && self.inject(Intervention::Deliver(name), false).is_some()
        {
            self.replaced.push((entry, None));
        }
    }

    /// Gives the delay of a held message the length with which it arrives at a time.
    pub fn end_hold(&mut self, id: MsgId, at: Time) -> Option<MsgName> {
        let hold = self.holds.swap_remove(self.holds.iter().position(|hold| hold.id == id)?);
        let by = at.since(hold.due).min(hold.most);
        self.replaced.push((hold.entry, (by > Span::ZERO).then_some(Intervention::Delay(hold.name, by))));
        Some(hold.name)
    }

    /// The timeline that gives the same run.
    pub fn timeline(&self) -> Vec<Planned<Tree>> {
        let made = self.session.interventions();
        let mut entries: Vec<_> = made.iter().map(|planned| Some(&planned.what)).collect();
        for (entry, what) in &self.replaced {
            entries[*entry] = what.as_ref();
        }
        let mut timeline = Vec::new();
        let mut instant = Time::ZERO;
        let mut left_out = 0;
        for (Planned { when, .. }, what) in made.iter().zip(entries) {
            if when.at > instant {
                instant = when.at;
                left_out = 0;
            }
            // A moment counts the earlier events of its instant, and each entry is one.
            let when = Moment { after: when.after.saturating_sub(left_out), ..*when };
            match what {
                Some(what) => timeline.push(Planned { when, what: what.clone() }),
                None => left_out += 1,
            }
        }
        timeline
    }
}
