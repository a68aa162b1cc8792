//! Adds the events of the run, and notes which of them repeat an earlier one, are asides, or are quiet.
//!
//! For a liveness failure or a program, the needed events are unknown. So the story has the last 150 steps, without
//! repetitions and timers that do nothing. If a program has more than ten steps with the same message types and changed
//! variables, only the last two stay in view.
//!
//! If a program's answers are wrong, the steps of the other requests are folded. Such a request stays in view only if
//! it may be about the same key, and it changes a node's variables, writes while the wrong requests run, or has a late
//! or duplicated message.

use super::steps::{Importance, Outline};
use crate::why::record::{Input, Record};
use netsplit_sim::{EventId, NodeId};
use std::collections::{BTreeMap, BTreeSet};

/// So many of the last events are steps. In a longer run, repetitions are left out first.
pub(super) const MOST_EVENTS: usize = 500;
/// If nobody knows what the failure needs, so many of the last events that may matter stay in view.
const MOST_GUESSED: usize = 150;
/// An activity is routine if it has more events.
const ROUTINE: usize = 10;
/// So many events stay in view of a routine, and of one type while something waits, even if their values differ.
const MOST_ROUNDS: usize = 2;

/// An event without its values: its node, what sets it off, the variables that it changes, and what it sends to whom.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct EventType<'a> {
    node: Option<NodeId>,
    input: (&'a str, Option<NodeId>),
    variables: BTreeSet<&'a str>,
    /// Each with whether it is lost.
    sent: Vec<(&'a str, NodeId, bool)>,
}

/// What the events of a type have in common at all nodes: their input, their variables, and the types of their messages.
type Activity<'a> = (&'a str, BTreeSet<&'a str>, BTreeSet<&'a str>);

impl Outline<'_> {
    /// `is_wait` says that the failure is about something that does not happen.
    pub fn add_run(&mut self, is_wait: bool) {
        let all = self.events_and_repetitions(is_wait);
        let news: Vec<_> = all.iter().filter(|(_, is_repetition)| !is_repetition).map(|(event, _)| *event).collect();
        let asides = self.asides(&news, is_wait);
        let news = news.into_iter().filter(|event| !asides.contains(event));
        let needed: BTreeSet<EventId> = match self.needed {
            Some(needed) => needed.iter().copied().collect(),
            // A test's clients never stop asking for something else, so few of a program's events are repetitions.
            None if self.code.has_hidden_state() => {
                self.beyond_routine(news).into_iter().rev().take(MOST_GUESSED).collect()
            }
            None => news.rev().take(MOST_GUESSED).collect(),
        };
        let is_long = all.len() > MOST_EVENTS;
        let mut added = 0;
        for (event, is_repetition) in all.into_iter().rev() {
            let is_needed = needed.contains(&event);
            if !is_needed && (added >= MOST_EVENTS || is_long && is_repetition) {
                continue;
            }
            if let Some(step) = self.add(event, None, if is_needed { Importance::Needed } else { Importance::Quiet }) {
                step.is_repetition = is_repetition;
                step.is_aside = asides.contains(&event);
                added += 1;
            }
        }
    }

    /// The events that are no faults, each with whether an earlier one has done the same since the last fault.
    fn events_and_repetitions(&self, is_wait: bool) -> Vec<(EventId, bool)> {
        let record = self.record;
        let last_cause = self.last_outside_cause();
        let mut seen: BTreeMap<EventType, Vec<String>> = BTreeMap::new();
        let mut all = Vec::new();
        for event in (0..=self.end.0).map(EventId).filter(|event| self.can_be_step(*event)) {
            if record.fault(event).is_some() {
                seen.clear();
                continue;
            }
            let is_unique = record.answered_in(event).next().is_some() || self.is_odd(event);
            let Some(event_type) = EventType::of(record, event).filter(|_| !is_unique) else {
                all.push((event, false));
                continue;
            };
            let earlier = seen.entry(event_type).or_default();
            let values = values(record, event);
            let is_further_round = is_wait && event > last_cause && earlier.len() >= MOST_ROUNDS;
            let is_repetition = is_further_round || earlier.contains(&values);
            all.push((event, is_repetition));
            if !is_repetition {
                earlier.truncate(MOST_EVENTS);
                earlier.push(values);
            }
        }
        all
    }

    /// All events of a rare activity, and the last ones of a frequent activity.
    fn beyond_routine(&self, events: impl Iterator<Item = EventId>) -> BTreeSet<EventId> {
        let mut by_activity: BTreeMap<(Activity, bool), Vec<EventId>> = BTreeMap::new();
        for event in events {
            by_activity.entry((activity(self.record, event), self.is_odd(event))).or_default().push(event);
        }
        let mut kept = BTreeSet::new();
        for events in by_activity.values() {
            kept.extend(events.iter().rev().take(if events.len() > ROUTINE { MOST_ROUNDS } else { ROUTINE }));
        }
        kept
    }

    /// The last fault or request. After it, the nodes are left to themselves.
    fn last_outside_cause(&self) -> EventId {
        let faults = self.record.faults.iter().map(|fault| fault.event);
        let asked = self.record.requests.iter().filter(|it| it.answered.is_none()).map(|it| it.asked).take(1);
        faults.chain(asked).filter(|event| *event <= self.end).max().unwrap_or(EventId(0))
    }

    fn can_be_step(&self, event: EventId) -> bool {
        match self.record[event].input {
            Input::Outside | Input::Continues(_) => false,
            Input::Start => self.record.has_effect(event),
            _ => true,
        }
    }

    /// Whether an event gets a message that is late or a duplicate. Only with hidden state can that do harm unseen.
    pub(super) fn is_odd(&self, event: EventId) -> bool {
        self.code.has_hidden_state() && self.record.oddity(event, &|_| true).is_some()
    }

    /// Adds the sender of each message that a step receives, and the arrival of each request that it answers.
    pub fn add_senders(&mut self) {
        let record = self.record;
        let mut next = EventId::NONE;
        while let Some((&event, _)) = self.steps.range(..next).next_back() {
            for request in record.answered_in(event) {
                self.add(request.asked, None, Importance::Quiet);
            }
            if let Some(sender) = record.received(event).and_then(|message| message.sender) {
                self.add(sender, None, Importance::Quiet);
            }
            next = event;
        }
    }
}

impl<'a> EventType<'a> {
    /// Nothing for a start and a request, which are never alike.
    fn of(record: &'a Record, event: EventId) -> Option<EventType<'a>> {
        let it = &record[event];
        let input = match it.input {
            Input::Message(id) if !record.clients.contains(&record[id].from) || record[id].sender.is_some() => {
                (record[id].kind.as_str(), Some(record[id].from))
            }
            Input::Timer(name) => (name, None),
            Input::Unknown => ("", None),
            _ => return None,
        };
        let sent = it.sent.iter().map(|id| &record[*id]).map(|it| (it.kind.as_str(), it.to, it.is_lost));
        let variables = it.changes.iter().map(|change| change.variable()).collect();
        Some(EventType { node: it.node, input, variables, sent: sent.collect() })
    }
}

fn activity(record: &Record, event: EventId) -> Activity<'_> {
    let it = &record[event];
    let input = match it.input {
        Input::Message(id) => record[id].kind.as_str(),
        Input::Timer(name) => name,
        _ => "",
    };
    let sent = it.sent.iter().map(|id| record[*id].kind.as_str()).collect();
    (input, it.changes.iter().map(|change| change.variable()).collect(), sent)
}

/// All values that an event gets, writes and sends, as one text to compare.
fn values(record: &Record, event: EventId) -> String {
    let messages = record.received(event).into_iter().chain(record[event].sent.iter().map(|id| &record[*id]));
    let mut text: String = messages.map(|message| message.json.as_str()).collect();
    for change in &record[event].changes {
        text += &format!("{}{}", change.place(), change.new);
    }
    text
}
