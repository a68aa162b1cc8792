//! Tells one event of an explanation: what arrived, which lines ran, what they read and changed, and what was sent.

use super::code::interface::Wording;
use super::code::{Code, code_of};
use super::record::Record;
use super::recorder::record;
use super::telling::inputs::input_text;
use super::telling::messages::{fate, fields_text, oddity, sent_text};
use super::text::{CHANGES, Detail, Sides, at_most, clauses, listed, same};
use netsplit_run::{Capabilities, Session};
use netsplit_sim::{Bilingual, EventId, Time, told};
use netsplit_text::CollectSet;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use std::collections::BTreeSet;

/// So many changes, variables or messages of one step are told.
const MOST_PARTS: usize = 8;
/// A node's state before an event is that after one of so many earlier ones. The others are a crash and a start.
const EARLIER: usize = 4;

/// One event of an explanation.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Step {
    /// The event.
    pub event: EventId,
    /// When it happened.
    pub at: Time,
    /// What happened, with what the message carried.
    #[serde(with = "Sides")]
    pub text: Bilingual,
    /// The lines that ran, the variables that they read and changed, the messages and the answers.
    pub details: Vec<Detail>,
}

/// Tells events as they went in a run, in its order. The cursor must be after them.
pub fn steps(session: &dyn Session, events: &[EventId]) -> Vec<Step> {
    let trace = session.trace();
    let events: BTreeSet<EventId> = events.iter().copied().filter(|event| event.0 < trace.len()).collect_set();
    let Some(last) = events.last() else { return Vec::new() };
    if !Capabilities::of(session.scenario()).can_replay {
        return Vec::new();
    }
    let mut wanted = BTreeSet::new();
    for event in &events {
        wanted.extend(std::iter::successors(Some(*event), |it| trace.event(*it)?.before.some()).take(1 + EARLIER));
        wanted.extend(trace.event(*event).map(|row| row.cause));
    }
    let code = code_of(session, *last);
    let finishes_one = |event| trace.event(event).is_some_and(|row| events.contains(&row.cause));
    let mut record = record(session, &*code, *last, &|event| wanted.contains(&event) || finishes_one(event));
    record.is_told_in_full = true;
    detailed(&record, &*code, &Vec::from_iter(events), false)
}

/// Events with all their details. With `in_full`, each line that ran is quoted.
pub(super) fn detailed(record: &Record, code: &dyn Code, events: &[EventId], in_full: bool) -> Vec<Step> {
    let wanted: Vec<_> = events.iter().map(|event| (*event).into()).collect();
    let mut all = Vec::new();
    for (&event, wording) in events.iter().zip(code.wordings(record, &wanted)) {
        let mut details = code.lines(event, in_full);
        if details.is_empty() {
            details.extend(wording.sentence.clone().map(|sentence| Detail::new(told!("rule", "规则"), sentence)));
        }
        let sent = sent_text(record, &record[event].sent, true, &|id| fate(record, id, EventId::NONE));
        let sent = at_most(sent, MOST_PARTS, ("messages", "条消息"));
        let answers = record.answered_in(event).map(|it| told!("`{}` with {}", "`{}`：{}", it.text, it.answer_text));
        details.extend([
            Detail::new(told!("reads", "读取"), reads(record, code, event)),
            Detail::new(told!("changes", "改变"), changes(record, code, event, false)),
            Detail::new(told!("on disk", "磁盘"), changes(record, code, event, true)),
            Detail::new(told!("sends", "发送"), clauses(&sent)),
            Detail::new(
                told!("answers", "响应"),
                clauses(&at_most(answers.collect(), MOST_PARTS, ("answers", "个响应"))),
            ),
        ]);
        details.retain(|detail| !detail.text.en.is_empty());
        all.push(Step { event, at: record[event].at, text: input(record, event, &wording), details });
    }
    all
}

/// What happened to the node: `n2 receives vote(term: 2) from n1, sent at #4`.
fn input(record: &Record, event: EventId, wording: &Wording) -> Bilingual {
    let Some((message, cause)) = record.received(event).zip(record[event].cause) else {
        return input_text(record, event, wording);
    };
    let node = record.name(message.to);
    let from = record.name(message.from);
    let what = fields_text(record, message);
    let odd = oddity(record, event, &|earlier| Some(same(earlier.to_string())));
    told!(
        [odd],
        "{node} receives {what} from {from}, sent at {cause}{odd}",
        "{node} 收到 {from} 在 {cause} 发出的 {what}{odd}"
    )
}

/// The small variables that an event is known to have read and not changed, with their values.
pub(super) fn read_values(record: &Record, code: &dyn Code, event: EventId) -> Vec<(String, Value)> {
    let mut all = Vec::new();
    for name in code.reads(record, event) {
        if let Some(value) = record.value(event, &name)
            && record[event].changes.iter().all(|change| change.variable() != name)
        {
            all.push((name, value.clone()));
        }
    }
    all
}

fn reads(record: &Record, code: &dyn Code, event: EventId) -> Bilingual {
    let values = read_values(record, code, event).into_iter();
    let told = values.map(|(name, value)| same(format!("{name} = {}", record.printer().value(&value))));
    listed(&at_most(told.collect(), MOST_PARTS, ("variables", "个变量")))
}

fn changes(record: &Record, code: &dyn Code, event: EventId, is_durable: bool) -> Bilingual {
    let mut told = Vec::new();
    for change in &record[event].changes {
        let variable = record[event].node.and_then(|node| record.variables[node.index()].get(change.variable()));
        if variable.is_some_and(|variable| variable.is_durable == is_durable) {
            told.push(code.change_text(record, change).unwrap_or_else(|| change.text(record.printer())));
        }
    }
    listed(&at_most(told, MOST_PARTS, CHANGES))
}
