//! A timeline in a form that survives changes. Times and numbers of messages mean nothing once an earlier entry is gone or
//! the seed is another. So each entry becomes a step that waits for the kind of event that it followed, and takes the kind of
//! message that it took (Scott et al.: Minimizing Faulty Executions of Distributed Systems, 2016).

use netsplit_run::session::{Progress, Session};
use netsplit_run::tree::Tree;
use netsplit_sim::trace::{EventRow, What};
use netsplit_sim::{EventId, Intervention, MsgName, NodeId, Planned, Span, Time, Trace, in_order};

/// A step waits for its event at least so much longer than it did.
pub const PATIENCE: Span = Span::millis(200);

/// An entry of a timeline, relative to the one before it.
#[derive(Clone)]
pub struct Step {
    pub gap: Span,
    what: Intervention<Tree>,
    /// The kind of event that it follows at once, and how much sooner than `gap` such an event counts.
    after: Option<(EventKind, Span)>,
    /// The type of the message that it names, and how long that had been in flight.
    message: Option<(&'static str, Span)>,
}

/// A node, the sender of what arrives there, and the name of that message or of a timer.
pub type EventKind = (NodeId, Option<NodeId>, &'static str);

pub fn kind_of(trace: &Trace, row: &EventRow) -> Option<EventKind> {
    match row.what {
        What::Deliver(id) => trace.message(id).map(|message| (row.node, Some(message.name.from), message.tag.name)),
        What::Timer(name) => Some((row.node, None, name)),
        What::Durable => Some((row.node, None, "")),
        What::Boot | What::Fault(_) => None,
    }
}

/// The steps of a timeline, given the trace of its run.
pub fn steps_of(timeline: &[Planned<Tree>], trace: &Trace) -> Vec<Step> {
    let mut before = Time::ZERO;
    let step = |Planned { when, what }: Planned<Tree>| {
        let (gap, events) = (when.at.since(before), trace.first_after(before)..trace.first_after(when.at));
        before = when.at;
        let rows = || trace.events_in(events.clone()).map(|(_, row)| row);
        let first = rows().find(|row| row.at == when.at).filter(|_| when.after > 0);
        let after = first.and_then(|row| kind_of(trace, row)).map(|kind| {
            let earlier = rows().rfind(|row| row.at < when.at && kind_of(trace, row) == Some(kind));
            (kind, earlier.map_or(gap, |row| when.at.since(row.at).scale(1, 2)))
        });
        let sent = || trace.messages_in(0..trace.sent_before(events.end)).map(|(_, message)| message);
        let message = what.message().and_then(|name| sent().rfind(|message| message.name == name));
        Step { gap, what, after, message: message.map(|message| (message.tag.name, when.at.since(message.sent))) }
    };
    in_order(timeline.to_vec()).into_iter().map(step).collect()
}

/// Carries out steps in a run that has not begun, up to a violation. They become its interventions. False if that takes `most`
/// events or more.
pub fn carry_out(steps: &[Step], session: &mut dyn Session, most: u32) -> bool {
    let tolerance = session.scenario().tolerates();
    // The messages that steps have named, each with the one that stands for it here.
    let mut renamed: Vec<(MsgName, MsgName)> = Vec::new();
    let mut before = Time::ZERO;
    for step in steps {
        match wait(step, before, session, most) {
            Progress::Reached => before = session.cursor().time,
            Progress::Violated => return true,
            Progress::Paused | Progress::Full => return false,
        }
        let mut what = step.what.clone();
        if let Some(old) = what.message() {
            let original = |name| MsgName { copy: 0, ..name };
            let known =
                renamed.iter().find(|(it, _)| *it == original(old)).map(|it| MsgName { copy: old.copy, ..it.1 });
            let Some((tag, age)) = step.message else { continue };
            let alike = session.in_flight().into_iter().filter(|mail| match known {
                Some(name) => mail.name == name,
                None => {
                    (mail.name.from, mail.name.to, mail.tag.name) == (old.from, old.to, tag)
                        && renamed.iter().all(|(_, taken)| *taken != mail.name)
                }
            });
            let Some(mail) = alike.min_by_key(|mail| before.since(mail.sent).0.abs_diff(age.0)) else { continue };
            what = with_message(what, mail.name);
            if matches!(what, Intervention::Delay(_, by) if !tolerance.allows_delay(mail.due.since(mail.sent) + by)) {
                continue;
            }
            renamed.push((original(old), original(mail.name)));
        }
        // What cannot be done here is left undone.
        let _refusal = session.intervene(what);
    }
    true
}

/// Plays until a step is due. If its event does not come, it is due all the same.
fn wait(step: &Step, before: Time, session: &mut dyn Session, most: u32) -> Progress {
    let sooner = step.after.map_or(Span::ZERO, |(_, sooner)| sooner.min(step.gap));
    let left = most.saturating_sub(session.cursor().events);
    // Steps of one instant follow each other at once, but only after all nodes have started.
    if step.gap > Span::ZERO || session.cursor().events == 0 {
        let due = before + (step.gap - sooner);
        let progress = session.advance(if step.after.is_some() { due } else { rounded_up(due) }, left);
        if progress != Progress::Reached {
            return progress;
        }
    }
    let Some((kind, _)) = step.after else { return Progress::Reached };
    while session.cursor().events < most {
        let event = EventId(session.cursor().events);
        let progress = session.advance(before + step.gap + step.gap.max(PATIENCE), 1);
        if progress != Progress::Paused {
            return progress;
        }
        if session.trace().event(event).and_then(|row| kind_of(session.trace(), row)) == Some(kind) {
            return Progress::Reached;
        }
    }
    Progress::Paused
}

/// To a tenth of a millisecond, which people can read.
pub fn rounded_up(time: Time) -> Time {
    Time(time.0.next_multiple_of(Span::micros(100).0))
}

/// The same intervention on another message.
pub fn with_message(what: Intervention<Tree>, name: MsgName) -> Intervention<Tree> {
    match what {
        Intervention::Drop(_) => Intervention::Drop(name),
        Intervention::Duplicate(_) => Intervention::Duplicate(name),
        Intervention::Deliver(_) => Intervention::Deliver(name),
        Intervention::Damage(_) => Intervention::Damage(name),
        Intervention::Delay(_, by) => Intervention::Delay(name, by),
        other => other,
    }
}
