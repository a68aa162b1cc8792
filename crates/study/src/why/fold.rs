//! Folds the events of an explanation into the steps that matter. An event that only passes something on is told with the
//! step that it leads to, and events that do the same are one step.

use super::changes::of_states;
use super::faults::is_client;
use super::history::History;
use super::observe::Observed;
use super::step::Narrator;
use super::text::{Detail, Sentence, at_most, joined, listed};
use netsplit_run::internal::Capabilities;
use netsplit_sim::trace::{EventRow, Trace, What};
use netsplit_sim::{Bilingual, EventId, told};
use netsplit_text::internal::SharedSort;
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

/// A chain of triggers is followed through so many events.
const MOST_TRIGGERS: usize = 6;
/// What happens so often in the same way is routine.
const ROUTINE: usize = 4;

/// A step with the events that are folded into it.
pub(super) struct Folded<'a> {
    pub it: &'a Observed,
    /// The events that changed nothing and led to it, in order.
    via: Vec<EventId>,
    /// The later events that did the same.
    alike: Vec<&'a Observed>,
}

/// An event and those that triggered it, back to a timer or a request; in order.
pub(super) fn triggers(trace: &Trace, event: EventId) -> Vec<EventId> {
    let trigger = |event: &EventId| {
        trace.event(*event).filter(|row| matches!(row.what, What::Deliver(_) | What::Durable)).map(|row| row.cause)
    };
    let mut chain: Vec<EventId> = std::iter::successors(Some(event), trigger).take(MOST_TRIGGERS).collect();
    chain.reverse();
    chain
}

/// The events up to `end` without idle polls: those that change or answer something, `roots`, and what triggers them.
pub(super) fn without_idle(narrator: &Narrator, history: &History, roots: &[EventId], end: EventId) -> Vec<EventId> {
    let trace = narrator.session.trace();
    let mut kept: BTreeSet<EventId> = roots.iter().copied().collect();
    kept.extend(narrator.history.iter().filter_map(|op| Some(op.answer.as_ref()?.0)));
    let mut rearming = BTreeSet::new();
    for (event, row) in trace.events_in(0..end.0.saturating_add(1)).rev() {
        let is_polling =
            matches!(row.what, What::Deliver(_) | What::Timer(_) | What::Durable) && history.is_idle(event);
        match (row.what, is_polling && !kept.contains(&event)) {
            (What::Timer(_), true) if rearming.contains(&event) => _ = kept.insert(event),
            (_, true) if !rearming.contains(&event) => {}
            // A timer that is overdue expires whoever started it, so the chain of a periodic one can end here.
            (What::Timer(_), _) => _ = (kept.insert(event), rearming.insert(row.cause)),
            _ => kept.extend([event].into_iter().chain(row.cause.some())),
        }
    }
    kept.into_iter().filter(|event| *event <= end).collect()
}

/// The steps of some events, which are in order. Each of `kept` is a step of its own.
pub(super) fn fold<'a>(narrator: &Narrator, events: &[&'a Observed], kept: &BTreeSet<EventId>) -> Vec<Folded<'a>> {
    let trace = narrator.session.trace();
    let causes: BTreeSet<EventId> = events.iter().filter_map(|it| trace.event(it.event)).map(|row| row.cause).collect();
    // Nobody sees what a program changes, and the clients of its test are ours.
    let is_test = Capabilities::of(narrator.session.scenario()).is_maelstrom_test;
    let mut counts: BTreeMap<_, usize> = BTreeMap::new();
    let kind = |event: EventId| {
        (trace.event(event).and_then(|row| input(trace, row)), trace.path_of(event).collect::<Vec<_>>())
    };
    let last = events.last().map_or(0, |it| it.event.0);
    (0..=last).for_each(|event| *counts.entry(kind(EventId(event))).or_default() += 1);
    let passes_on = |it: &Observed| match trace.event(it.event) {
        None => false,
        Some(_) if kept.contains(&it.event) => false,
        Some(row) if is_test => is_client(narrator.session, row.node),
        Some(_) if !it.answers.is_empty() || !causes.contains(&it.event) => false,
        // A message that is seldom handled like this is no poll, and to do nothing about it may be the fault.
        Some(EventRow { what: What::Deliver(_), .. }) => it.before == it.after && counts[&kind(it.event)] >= ROUTINE,
        Some(EventRow { what: What::Timer(_), .. }) => it.before == it.after,
        Some(row) => row.what == What::Durable,
    };
    let (passing, own): (Vec<&Observed>, Vec<&Observed>) = events.iter().partition(|it| passes_on(it));
    let passing: BTreeSet<EventId> = passing.iter().map(|it| it.event).collect();
    let mut steps: Vec<Folded> = Vec::new();
    // For each node, the step that has its latest event.
    let mut latest = BTreeMap::new();
    for (it, row) in own.into_iter().filter_map(|it| Some((it, trace.event(it.event)?))) {
        let previous = latest.get(&row.node).copied();
        let is_twin =
            |(nth, step): &(usize, &Folded)| previous <= Some(*nth) && does_the_same(narrator, step.it, it, row);
        let twin = steps.iter().enumerate().rfind(is_twin).map(|(nth, _)| nth).filter(|_| !kept.contains(&it.event));
        latest.insert(row.node, twin.unwrap_or(steps.len()));
        if let Some(twin) = twin {
            steps[twin].alike.push(it);
            continue;
        }
        let mut via = triggers(trace, it.event);
        via.pop();
        via.drain(..via.iter().rposition(|event| !passing.contains(event)).map_or(0, |last| last + 1));
        via.retain(|event| trace.event(*event).is_some_and(|row| row.what != What::Durable));
        steps.push(Folded { it, via, alike: Vec::new() });
    }
    steps
}

/// Whether a later event has the same input and lines as an earlier one, and the same effect at another node or the next
/// effect of that sort at the same node, as one more vote or retry has.
fn does_the_same(narrator: &Narrator, earlier: &Observed, later: &Observed, row: &EventRow) -> bool {
    let trace = narrator.session.trace();
    let Some(first) = trace.event(earlier.event) else { return false };
    let [one, other] = [earlier, later].map(|it| of_states(&it.before, &it.after));
    let same_effect = match first.node == row.node {
        true => one.iter().map(|it| it.variable()).eq(other.iter().map(|it| it.variable())),
        false => one == other,
    };
    let is_another_sender = trace.event(row.cause).map(|it| it.node) != trace.event(first.cause).map(|it| it.node);
    let same_messages = earlier.sent.iter().map(|(.., body)| body).eq(later.sent.iter().map(|(.., body)| body));
    let is_retry = matches!(row.what, What::Timer(_)) && same_messages;
    input(trace, row).is_some_and(|kind| input(trace, first) == Some(kind))
        && (&earlier.received, &earlier.lines) == (&later.received, &later.lines)
        && same_effect
        && earlier.answers.is_empty()
        && later.answers.is_empty()
        && earlier.sent.iter().map(|(_, kind, _)| kind).eq(later.sent.iter().map(|(_, kind, _)| kind))
        && (first.node != row.node || is_another_sender || is_retry)
}

/// The type of an event's message, or the name of its timer.
fn input(trace: &Trace, row: &EventRow) -> Option<&'static str> {
    match row.what {
        What::Deliver(id) => trace.message(id).map(|mail| mail.tag.name),
        What::Timer(timer) => Some(timer),
        What::Boot | What::Durable | What::Fault(_) => None,
    }
}

impl Folded<'_> {
    /// The details that name the folded events.
    pub fn details(&self, narrator: &Narrator) -> impl Iterator<Item = Detail> {
        let alike = self.alike.iter().map(|it| event_in_brief(narrator, it.event, false)).collect();
        let details = [
            Detail { label: told!("via", "经由"), text: chain(narrator, &self.via) },
            Detail { label: told!("likewise", "同样"), text: listed(&at_most(alike, 4, ("events", "个事件"))) },
        ];
        details.into_iter().filter(|detail| !detail.text.en.is_empty())
    }
}

/// Events of which each triggers the next, with the lines that they ran.
pub(super) fn chain(narrator: &Narrator, events: &[EventId]) -> Bilingual {
    joined(&events.iter().map(|event| event_in_brief(narrator, *event, true)).collect::<Vec<_>>(), " → ", " → ")
}

fn event_in_brief(narrator: &Narrator, event: EventId, with_lines: bool) -> Bilingual {
    let (what, lines) = (narrator.trigger(event), narrator.line_numbers(narrator.session.trace().lines_of(event)));
    match with_lines && !lines.is_empty() {
        true => told!([what], "{what} ({event}, lines {lines})", "{what}（{event}，第 {lines} 行）"),
        false => told!([what], "{what} ({event})", "{what}（{event}）"),
    }
}

/// One line for the events up to `end` that are not `shown`: how many, and the commonest.
pub(super) fn others(trace: &Trace, shown: &[EventId], end: EventId) -> Option<Sentence> {
    let mut counts: BTreeMap<&str, usize> = BTreeMap::new();
    let rows = trace.events_in(0..end.0).filter(|(event, _)| shown.binary_search(event).is_err());
    rows.filter_map(|(_, row)| input(trace, row)).for_each(|kind| *counts.entry(kind).or_default() += 1);
    let (all, mut counts): (usize, Vec<_>) = (counts.values().sum(), counts.into_iter().collect());
    counts.shared_sort_by_key(|(_, count)| Reverse(*count));
    let kinds = counts.into_iter().map(|(kind, count)| told!("{count} × `{kind}`", "{count} × `{kind}`"));
    let kinds = listed(&at_most(kinds.collect(), 4, ("kinds", "种")));
    let text = told!([kinds], "Other messages and timers are left out: {kinds}.", "其他消息和定时器已略去：{kinds}。");
    (all > 0).then(|| Sentence::plain(text))
}
