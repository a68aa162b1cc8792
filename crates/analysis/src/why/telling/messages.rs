//! Messages in words: what they carry, and what becomes of them.

use crate::why::record::{Message, Oddity, Record};
use crate::why::text::{NODES, at_most, listed, same};
use crate::why::value::shortened;
use netsplit_program::label;
use netsplit_sim::{Bilingual, EventId, InterventionKind, MsgId, NodeId, told};
use serde_json::Value;
use std::collections::BTreeSet;

/// So many receivers of one message are named, and so many of its fields.
const MOST_RECEIVERS: usize = 5;
const MOST_FIELDS: usize = 12;
/// The characters for a description or a label: usually, and if the reader has asked for everything.
const LONGEST_DESCRIPTION: usize = 60;
const LONGEST_IN_FULL: usize = 4_000;

/// A message with what it carries, in its protocol's words if that has any.
pub(in crate::why) fn message_text(record: &Record, message: &Message) -> Bilingual {
    let Some(Bilingual { en, zh }) = &message.description else { return same(fields_text(record, message)) };
    let room = if record.is_told_in_full { LONGEST_IN_FULL } else { LONGEST_DESCRIPTION };
    let [en, zh] = [en, zh].map(|content| with_content(message, &shortened(content, room)));
    Bilingual { en, zh }
}

/// `vote(term: 2)`. A message of bytes has its label in place of its fields.
pub(in crate::why) fn fields_text(record: &Record, message: &Message) -> String {
    let fields = message.fields();
    if let Some(label) = label(&fields).filter(|_| message.description.is_some()) {
        return with_content(message, &shortened(label, LONGEST_IN_FULL));
    }
    let mut told = Vec::new();
    match fields {
        Value::Object(fields) => {
            for (name, value) in fields.iter().take(MOST_FIELDS) {
                told.push(format!("{name}: {}", record.printer().value(value)));
            }
            told.extend((fields.len() > MOST_FIELDS).then(|| "…".to_owned()));
        }
        Value::Null => {}
        other => told.push(record.printer().value(&other)),
    }
    with_content(message, &told.join(", "))
}

fn with_content(Message { kind, .. }: &Message, content: &str) -> String {
    if content.is_empty() { kind.clone() } else { format!("{kind}({content})") }
}

/// Some messages, the equal ones together: `vote to n1, n2, and to n3 (lost)`. `fate_of` gives the words in brackets.
pub(in crate::why) fn sent_text(
    record: &Record,
    sent: &[MsgId],
    in_full: bool,
    fate_of: &dyn Fn(MsgId) -> Bilingual,
) -> Vec<Bilingual> {
    let mut groups: Vec<(Bilingual, Bilingual, BTreeSet<NodeId>)> = Vec::new();
    for id in sent {
        let message = &record[*id];
        let what = if in_full { message_text(record, message) } else { same(&message.kind) };
        let fate = fate_of(*id);
        if let Some((.., receivers)) = groups.iter_mut().find(|group| group.0 == what && group.1 == fate) {
            receivers.insert(message.to);
        } else {
            let place = groups.iter().rposition(|group| group.0 == what).map_or(groups.len(), |equal| equal + 1);
            groups.insert(place, (what, fate, BTreeSet::from([message.to])));
        }
    }
    let mut told: Vec<Bilingual> = Vec::new();
    for (nth, (what, fate, receivers)) in groups.iter().enumerate() {
        let to = listed(&at_most(receivers.iter().map(|to| same(record.name(*to))).collect(), MOST_RECEIVERS, NODES));
        let fate = match receivers.len() {
            _ if fate.en.is_empty() => same(""),
            1 => told!([fate], " ({fate})", "（{fate}）"),
            _ => told!([fate], " (each {fate})", "（均{fate}）"),
        };
        let text = match told.pop_if(|_| groups[nth - 1].0 == *what) {
            Some(equal) => told!([equal, to, fate], "{equal}, and to {to}{fate}", "{equal}，也发给 {to}{fate}"),
            None => told!([what, to, fate], "{what} to {to}{fate}", "{what} 给 {to}{fate}"),
        };
        told.push(text);
    }
    told
}

/// What is unusual about a message's way up to the event `end`. Empty if nothing is.
pub(in crate::why) fn fate(record: &Record, id: MsgId, end: EventId) -> Bilingual {
    let message = &record[id];
    let is_hit = |kind| record.faults.iter().any(|fault| fault.message == Some(id) && fault.kind == kind);
    let is_late = message.arrival_by(end).is_none() && message.sender < Some(end) && end.some().is_some();
    if message.is_lost && record.arrivals(id).next().is_some() {
        told!("lost, but a duplicate arrives", "丢失，但其副本到达")
    } else if message.lost_by.is_some_and(|fault| record.faults[fault].is_crash()) {
        told!("lost: it is down", "因对方崩溃而丢失")
    } else if message.lost_by.is_some_and(|fault| Some(record.faults[fault].event) > message.sender) {
        told!("lost: the link fails while it is on its way", "因途中链路中断而丢失")
    } else if message.is_lost {
        told!("lost", "丢失")
    } else if is_hit(InterventionKind::Delay) && is_late {
        told!("delayed, and still on its way at the end", "被延迟，到最后仍在途中")
    } else if is_hit(InterventionKind::Delay) {
        told!("delayed", "被延迟")
    } else if is_hit(InterventionKind::Duplicate) {
        told!("duplicated", "被复制")
    } else if is_hit(InterventionKind::Damage) {
        told!("damaged on its way", "在途中被损坏")
    } else if is_late && !record.clients.contains(&message.to) {
        told!("still on its way at the end", "到最后仍在途中")
    } else {
        same("")
    }
}

/// What is unusual about the message that an event receives. Empty if nothing is, or if the reason has no `name`.
pub(in crate::why) fn oddity(
    record: &Record,
    event: EventId,
    name: &dyn Fn(EventId) -> Option<Bilingual>,
) -> Bilingual {
    if record.received(event).is_some_and(|message| message.is_lie) {
        return told!(" (the message that it got is a lie)", "（它收到的消息是谎言）");
    }
    match record
        .oddity(event, &|earlier| name(earlier).is_some())
        .and_then(|(oddity, earlier)| Some((oddity, name(earlier)?)))
    {
        Some((Oddity::Duplicate, it)) => {
            told!([it], " (a duplicate: it came in {it}, too)", "（重复的消息：{it}已收到过）")
        }
        Some((Oddity::AfterCrash, it)) => told!([it], " (sent before the crash of {it})", "（发于{it}的崩溃之前）"),
        Some((Oddity::Overtaken(other), it)) => {
            let kind = &record[other].kind;
            if record.received(event).is_some_and(|message| message.kind == *kind) {
                told!([it], " (late: a newer one came in {it})", "（迟到：{it}已收到更新的消息）")
            } else {
                told!(
                    [it],
                    " (late: `{kind}` was sent after it, but came in {it})",
                    "（迟到：{it}已收到比它晚发出的 `{kind}`）"
                )
            }
        }
        None => same(""),
    }
}
