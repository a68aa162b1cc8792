//! Finds the acts of a subject: those that the author names, or else those that follow from how the run has come to the text.

use super::{Missing, Ordered, Stretch};
use crate::lesson::{Direction, Marks, Mentions, Step};
use netsplit_analysis::find::{Query, Watch, sights};
use netsplit_analysis::picture::{self, Act};
use netsplit_run::Session;
use netsplit_sim::trace::What;
use netsplit_sim::{EventId, InterventionKind, NodeId, Trace};
use std::ops::{ControlFlow, Range};

/// If nobody names them, more acts than this would be a tangle.
const MOST_IMPLIED: usize = 12;

/// When an act is told: at this event, and as its input (`false`) or as what it sends (`true`).
pub(super) type Order = (EventId, bool);

/// The acts that conditions match since so many events were over. One that matches nothing there has its latest match before.
pub(super) fn named(
    conditions: &[Query],
    since: u32,
    session: &dyn Session,
    missing: &mut Vec<Missing>,
) -> Vec<Ordered> {
    let (trace, mut acts) = (session.trace(), Vec::new());
    let recent = matches(conditions, since..session.cursor().events, session);
    let needs_earlier = recent.iter().any(Vec::is_empty);
    let earlier = matches(conditions, if needs_earlier { 0..since } else { 0..0 }, session);
    for (index, condition) in conditions.iter().enumerate() {
        let events = if recent[index].is_empty() {
            earlier[index].last().map_or(&[][..], std::slice::from_ref)
        } else {
            &recent[index]
        };
        let before = acts.len();
        for event in events {
            acts.extend(matched(condition, *event, trace));
        }
        if acts.len() == before {
            missing.push(Missing::Act(index));
        }
    }
    acts
}

/// For each condition, the events of a range that it matches.
fn matches(conditions: &[Query], events: Range<u32>, session: &dyn Session) -> Vec<Vec<EventId>> {
    let mut found = vec![Vec::new(); conditions.len()];
    if events.is_empty() || conditions.is_empty() {
        return found;
    }
    let mut watches: Vec<Watch> = conditions.iter().cloned().map(Watch::new).collect();
    sights(session, events.start..events.end + 1, &mut |sight| {
        for (watch, found) in watches.iter_mut().zip(&mut found) {
            if watch.after(sight) {
                found.push(EventId(sight.events() - 1));
            }
        }
        ControlFlow::Continue(())
    });
    found
}

/// What a condition means in an event that it matches: the messages that it names, or else the event's input.
fn matched(condition: &Query, event: EventId, trace: &Trace) -> Vec<Ordered> {
    let messages = condition.messages(event, trace);
    if messages.is_empty() {
        return Vec::from_iter(input(event, trace));
    }
    let is_sent_here = |id| trace.message(id).is_some_and(|row| row.cause == event);
    messages.into_iter().map(|id| ((event, is_sent_here(id)), Act::Message(id))).collect()
}

/// What has set an event off. A fault that hits a message stands for that message.
fn input(event: EventId, trace: &Trace) -> Option<Ordered> {
    let act = match trace.event(event)?.what {
        What::Boot | What::Durable => return None,
        What::Deliver(id) => Act::Message(id),
        What::Timer(_) => Act::Event(event),
        What::Fault(index) => match trace.faults().get(index as usize)?.aim.message {
            Some(name) => {
                let mut earlier = trace.messages_in(0..trace.sent_before(event.0)).rev();
                Act::Message(earlier.find(|(_, row)| row.name == name)?.0)
            }
            None => Act::Event(event),
        },
    };
    Some(((event, false), act))
}

/// The acts of a text that names none. They add no node to the picture.
pub(super) fn implied(step: &Step, stretch: Stretch, session: &dyn Session) -> Vec<Ordered> {
    let Some(led_by) = stretch.led_by else { return Vec::new() };
    let (trace, marks) = (session.trace(), Marks::of(step, session));
    let direction = Direction::of(step, session);
    let is_marked = |node: NodeId| marks.is_empty() || marks.has(node);
    let mut acts = outages(stretch.since..session.cursor().events, trace);
    acts.retain(|(_, act)| nodes_of(*act, trace).into_iter().all(is_marked));
    if let Some(event) = stretch.event.or_else(|| trigger(led_by, stretch.since, session)) {
        let messages = led_by.until.as_ref().map(|it| matched(it, event, trace)).unwrap_or_default();
        let names_messages = led_by.until.as_ref().is_some_and(|it| !it.messages(event, trace).is_empty());
        if names_messages {
            acts.extend(messages);
        } else if let Some(input) = input(event, trace).filter(|(_, act)| is_news(*act, session)) {
            acts.extend(nodes_of(input.1, trace).into_iter().any(is_marked).then_some(input));
        }
        // A condition on what is sent has picked its messages.
        let has_picked = acts.iter().any(|(order, _)| *order == (event, true));
        if !has_picked && trace.event(event).is_some_and(|row| is_marked(row.node)) {
            acts.extend(sent(event, &direction, session));
        }
    }
    let has_messages = acts.iter().any(|(_, act)| matches!(act, Act::Message(_)));
    acts.extend(mentioned(&Mentions::of(&step.text.en), !has_messages, &direction, session));
    acts.retain(|(_, act)| nodes_of(*act, trace).into_iter().all(|node| direction.shows_node(node)));
    if acts.len() > MOST_IMPLIED {
        acts.retain(|(_, act)| matches!(act, Act::Event(_)));
    }
    acts
}

/// The event at which a step's condition has come true.
fn trigger(step: &Step, since: u32, session: &dyn Session) -> Option<EventId> {
    let condition = step.until.as_ref().filter(|it| !it.only_waits())?;
    if step.lasts.is_none() {
        return session.cursor().latest();
    }
    matches(std::slice::from_ref(condition), since..session.cursor().events, session)[0].first().copied()
}

/// The crashes, restarts and pauses among some events.
fn outages(events: Range<u32>, trace: &Trace) -> Vec<Ordered> {
    use InterventionKind::{Crash, Pause, Restart, Resume, Wipe};
    let faults = trace.faults().iter().filter(|it| events.contains(&it.event.0));
    let outages = faults.filter(|it| matches!(it.kind, Crash | Wipe | Restart | Pause | Resume));
    outages.map(|it| ((it.event, false), Act::Event(it.event))).collect()
}

/// What an event has sent, without heartbeats and what the step leaves out.
fn sent(event: EventId, direction: &Direction, session: &dyn Session) -> Vec<Ordered> {
    let mut acts = Vec::new();
    picture::sent(session, event.0..event.0 + 1, &mut |id, content| {
        let is_shown = session.trace().message(id).is_some_and(|row| direction.shows_type(row.tag.name));
        if is_shown && !content.is_heartbeat {
            acts.push(((event, true), Act::Message(id)));
        }
    });
    acts
}

/// The messages in flight whose type the text marks. A value may be on many, so it counts only if they are found `by_value`.
fn mentioned(mentions: &Mentions, by_value: bool, direction: &Direction, session: &dyn Session) -> Vec<Ordered> {
    let mut acts = Vec::new();
    let mail = direction.mail(session);
    let is_shown = |id| mail.binary_search_by_key(&id, |it| it.id).is_ok();
    for (id, content) in picture::in_flight(session, &is_shown) {
        let Some(row) = session.trace().message(id) else { continue };
        if mentions.has_type(row.tag.name) || (by_value && mentions.has_value(&content.items)) {
            acts.push(((row.cause, true), Act::Message(id)));
        }
    }
    acts
}

/// Whether an act says more than the picture does anyway. That shows a client's request, and a partition while it lasts.
fn is_news(act: Act, session: &dyn Session) -> bool {
    let trace = session.trace();
    match act {
        Act::Message(id) => {
            let mut is_heartbeat = false;
            let cause = trace.message(id).map_or(0, |row| row.cause.0);
            picture::sent(session, cause..cause + 1, &mut |sent, it| is_heartbeat |= sent == id && it.is_heartbeat);
            !is_heartbeat
        }
        Act::Event(event) => trace
            .event(event)
            .and_then(|row| row.somewhere())
            .is_some_and(|it| !picture::diagram::is_client(session, it)),
    }
}

fn nodes_of(act: Act, trace: &Trace) -> Vec<NodeId> {
    match act {
        Act::Message(id) => trace.message(id).map_or_else(Vec::new, |row| vec![row.name.from, row.name.to]),
        Act::Event(event) => Vec::from_iter(trace.event(event).and_then(|row| row.somewhere())),
    }
}
