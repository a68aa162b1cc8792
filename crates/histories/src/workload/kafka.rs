//! Judges Maelstrom's `kafka`: each key is an append-only log. `send` returns a message's offset, and `poll` returns
//! messages from where its client left off. Offsets may have gaps. A message may stay unseen for any time, as long as no
//! later one is seen. The anomalies have the names that Maelstrom gives them.

use super::Finding;
use crate::anomaly::Violation;
use crate::formats::{self, Call, Mistake, Value};
use netsplit_text::{Bilingual, told};
use std::collections::BTreeMap;
use std::ops::Bound::Excluded;

/// A message with its offset, as a client was told.
#[derive(Clone, Copy)]
struct Record<'a> {
    /// The index of the operation.
    place: usize,
    polled: bool,
    offset: i64,
    message: &'a Value,
    /// How often its client had been moved to other offsets before.
    assignment: usize,
}

/// All that is known of one key.
#[derive(Default)]
struct Log<'a> {
    /// By message, the indexes of its sends.
    sends: BTreeMap<&'a Value, Vec<usize>>,
    /// In the order of invocation.
    records: Vec<Record<'a>>,
}

/// By offset, a record of it: that of a poll, if there is one.
type Offsets<'a> = BTreeMap<i64, Record<'a>>;

pub fn judge(calls: &[Call]) -> Result<Finding, Mistake> {
    let logs = logs(calls)?;
    if logs.values().all(|log| log.records.is_empty()) {
        return Ok(Finding::NothingJudged(told!("no message was acknowledged or polled", "没有任何消息被确认或拉取")));
    }
    Ok(Finding::of(logs.iter().try_for_each(|(key, log)| {
        let offsets = log.offsets(key)?;
        log.check_origins(key, &offsets, calls)?;
        check_losses(key, &offsets)?;
        log.check_clients(key, &offsets, calls)
    })))
}

/// Says how many acknowledged messages no poll returned, if there are any.
pub fn unseen(calls: &[Call]) -> Option<Bilingual> {
    let logs = logs(calls).ok()?;
    let offsets = logs.iter().filter_map(|(key, log)| log.offsets(key).ok());
    let count = offsets.flat_map(Offsets::into_values).filter(|record| !record.polled).count();
    (count > 0)
        .then(|| told!("acknowledged messages that no poll returned: {count}", "已确认但从未被拉取的消息：{count} 条"))
}

fn logs(calls: &[Call]) -> Result<BTreeMap<String, Log<'_>>, Mistake> {
    let mut by_time: Vec<usize> = (0..calls.len()).collect();
    by_time.sort_by_key(|place| calls[*place].invoked);
    let mut logs: BTreeMap<String, Log> = BTreeMap::new();
    let mut assignments: BTreeMap<i64, usize> = BTreeMap::new();
    for place in by_time {
        let call = &calls[place];
        let answer = call.answer.as_ref().filter(|_| !call.failed).map(|(_, said)| said);
        let assignment = assignments.entry(call.process).or_default();
        match (call.function.as_str(), answer) {
            // A poll without an answer may have moved its client too.
            ("assign" | "subscribe" | "crash", _) | ("poll", None) => *assignment += 1,
            ("send" | "poll", _) => {
                let wrong = |value: &Value| Mistake::new(call.at, format!("{} of {value}", call.function), FORMS);
                let said = answer.unwrap_or(&call.value);
                for part in said.list().ok_or_else(|| wrong(said))? {
                    note(&mut logs, part, place, answer.map(|_| *assignment)).ok_or_else(|| wrong(part))?;
                }
            }
            _ => return Err(formats::unknown(call, "send, poll, assign, crash")),
        }
    }
    Ok(logs)
}

const FORMS: &str = "[[:send KEY MESSAGE]] with the answer [[:send KEY [OFFSET MESSAGE]]], or [[:poll]] with the answer \
                     [[:poll {KEY [[OFFSET MESSAGE] ...]}]]";

/// Takes in one part of an operation, which has an assignment if it succeeded. `None` if the part is malformed.
fn note<'a>(
    logs: &mut BTreeMap<String, Log<'a>>,
    part: &'a Value,
    place: usize,
    assignment: Option<usize>,
) -> Option<()> {
    let record = |polled, pair: &'a Value| match pair.list()? {
        [Value::Int(offset), message] => {
            Some(Record { place, polled, offset: *offset, message, assignment: assignment? })
        }
        _ => None,
    };
    let (function, rest) = part.list()?.split_first()?;
    match (function.plain().as_str(), rest) {
        ("send", [key, sent]) => {
            let record = if assignment.is_some() { Some(record(false, sent)?) } else { None };
            let log = logs.entry(key.plain()).or_default();
            log.sends.entry(record.map_or(sent, |record| record.message)).or_default().push(place);
            log.records.extend(record);
        }
        ("poll", [] | [Value::Nil]) => {}
        ("poll", [Value::Map(polled)]) => {
            for (key, pairs) in polled.iter().filter(|(_, pairs)| *pairs != Value::Nil) {
                let log = logs.entry(key.plain()).or_default();
                for pair in pairs.list()? {
                    log.records.push(record(true, pair)?);
                }
            }
        }
        _ => return None,
    }
    Some(())
}

impl<'a> Log<'a> {
    /// Each offset has one message, and is given to one send.
    fn offsets(&self, key: &str) -> Result<Offsets<'a>, Violation> {
        let mut offsets = Offsets::new();
        let (polls, sends): (Vec<&Record>, Vec<&Record>) = self.records.iter().partition(|record| record.polled);
        for record in sends.into_iter().chain(polls) {
            let Some(other) = offsets.insert(record.offset, *record) else { continue };
            if other.message != record.message || !record.polled {
                let (offset, one, two) = (record.offset, other.message, record.message);
                let sentence = told!(
                    "offset {offset} of key {key} has two messages, {one} and {two}",
                    "键 {key} 的偏移量 {offset} 上有两条消息：{one} 和 {two}"
                );
                return Err(Violation::new("inconsistent-offsets", sentence, [other.place, record.place]));
            }
        }
        Ok(offsets)
    }

    /// Each message was sent before it was seen, and has no more offsets than sends.
    fn check_origins(&self, key: &str, offsets: &Offsets, calls: &[Call]) -> Result<(), Violation> {
        let sends = |message: &Value| self.sends.get(message).into_iter().flatten().copied().collect::<Vec<usize>>();
        for &Record { place, message, .. } in self.records.iter().filter(|record| record.polled) {
            let (sends, answered) = (sends(message), calls[place].answer.as_ref().map_or(0, |(when, _)| *when));
            let (name, sentence) = if sends.is_empty() {
                (
                    "thin-air",
                    told!(
                        "{message} was polled from key {key}, but never sent",
                        "从键 {key} 拉取到从未发送的 {message}"
                    ),
                )
            } else if sends.iter().all(|send| calls[*send].failed) {
                (
                    "G1a",
                    told!(
                        "{message} was polled from key {key}, but its send failed",
                        "从键 {key} 拉取到发送失败的 {message}"
                    ),
                )
            } else if sends.iter().all(|send| calls[*send].invoked > answered) {
                (
                    "future-read",
                    told!(
                        "{message} was polled from key {key} before it was sent",
                        "{message} 尚未发送就从键 {key} 被拉取"
                    ),
                )
            } else {
                continue;
            };
            return Err(Violation::new(name, sentence, sends.into_iter().chain([place])));
        }
        let mut copies: BTreeMap<&Value, Vec<&Record>> = BTreeMap::new();
        for record in offsets.values() {
            let copies = copies.entry(record.message).or_default();
            copies.push(record);
            if copies.len() > sends(record.message).iter().filter(|send| !calls[**send].failed).count() {
                let (message, first, second) = (record.message, copies[0].offset, record.offset);
                let sentence = told!(
                    "{message} stands at the offsets {first} and {second} of key {key}",
                    "{message} 同时出现在键 {key} 的偏移量 {first} 和 {second} 上"
                );
                return Err(Violation::new("duplicate", sentence, copies.iter().map(|record| record.place)));
            }
        }
        Ok(())
    }

    /// A client's sends get growing offsets. Its polls go on from offset to offset until it is assigned anew.
    fn check_clients(&self, key: &str, offsets: &Offsets, calls: &[Call]) -> Result<(), Violation> {
        let mut latest: BTreeMap<(i64, Option<usize>), &Record> = BTreeMap::new();
        for record in &self.records {
            let client = (calls[record.place].process, record.polled.then_some(record.assignment));
            let Some(before) = latest.insert(client, record) else { continue };
            let (from, to, places) = (before.offset, record.offset, [before.place, record.place]);
            let within = before.place == record.place;
            if to <= from {
                let name = match (record.polled, within) {
                    (false, _) => "nonmonotonic-send",
                    (true, true) => "int-nonmonotonic-poll",
                    (true, false) => "nonmonotonic-poll",
                };
                let sentence = told!(
                    "a client got offset {to} of key {key} after offset {from}",
                    "客户端在键 {key} 的偏移量 {from} 之后得到了偏移量 {to}"
                );
                return Err(Violation::new(name, sentence, places));
            }
            if let Some((skipped, shown)) =
                offsets.range((Excluded(from), Excluded(to))).next().filter(|_| record.polled)
            {
                let sentence = told!(
                    "a client polled the offsets {from} and {to} of key {key}, but not {skipped}",
                    "客户端拉取了键 {key} 的偏移量 {from} 和 {to}，却跳过了 {skipped}"
                );
                let name = if within { "int-poll-skip" } else { "poll-skip" };
                return Err(Violation::new(name, sentence, places.into_iter().chain([shown.place])));
            }
        }
        Ok(())
    }
}

/// Each message before the last one that was polled was polled too.
fn check_losses(key: &str, offsets: &Offsets) -> Result<(), Violation> {
    let Some(last) = offsets.values().rfind(|record| record.polled) else { return Ok(()) };
    let Some((offset, lost)) = offsets.range(..last.offset).find(|(_, record)| !record.polled) else { return Ok(()) };
    let later = last.offset;
    let sentence = told!(
        "offset {offset} of key {key} was acknowledged and never polled, although offset {later} was",
        "键 {key} 的偏移量 {offset} 已确认却从未被拉取，而偏移量 {later} 已被拉取"
    );
    Err(Violation::new("lost-write", sentence, [lost.place, last.place]))
}
