//! Judges what the checker of `kafka` leaves open: the ends of the logs, and the committed offsets.

use super::finding::{Finding, Missing};
use crate::choices::Workload;
use crate::json;
use crate::op::Op;
use crate::record::{Moment, Record};
use crate::settings::Test;
use netsplit_text::told;
use std::collections::{BTreeMap, BTreeSet};

/// What is wrong or unknown, if anything. Other workloads have nothing.
pub fn judge(property: &'static str, test: &Test, records: &[Record]) -> Option<Finding> {
    if test.thorough && test.workload == Some(Workload::Kafka) {
        incomplete_poll(property, test, records).or_else(|| wrong_commit(property, test, records)).or_else(|| {
            let is_polled = records.iter().any(|record| record.op.is_final() && record.is_served());
            (!is_polled).then(|| unanswered(property))
        })
    } else {
        unseen(property, records)
    }
}

fn unanswered(property: &'static str) -> Finding {
    Finding::lacking(property, Missing::FinalRead, told!("the final polls were not answered", "最终拉取没有得到响应"))
}

/// The key, offset and message of everything that a successful poll returned.
fn polled(poll: &Record) -> impl Iterator<Item = (u32, i64, u32)> {
    poll.result(Some(Workload::Kafka)).and_then(json::fields).into_iter().flatten().flat_map(|(key, log)| {
        let pairs = json::elements(log).into_iter().flatten().filter_map(json::tuple);
        pairs
            .filter_map(move |[offset, message]| Some((key.parse().ok()?, offset.parse().ok()?, message.parse().ok()?)))
    })
}

fn messages(poll: &Record) -> impl Iterator<Item = (u32, u32)> {
    polled(poll).map(|(key, _, message)| (key, message))
}

/// Finds a message of `kafka` that was acknowledged, and that no final poll returned. The checker lets the end of a log
/// stay unseen for any time, but here the message's own client has asked for it.
fn unseen(property: &'static str, records: &[Record]) -> Option<Finding> {
    let polled: BTreeSet<(u32, u32)> = records.iter().filter(|it| it.op.is_final()).flat_map(messages).collect();
    let (send, key, message, acknowledged) =
        records.iter().enumerate().find_map(|(place, record)| match record.op {
            Op::Send { key, message } if !polled.contains(&(key, message)) => {
                Some((place, key, message, record.succeeded()?))
            }
            _ => None,
        })?;
    let asks = |poll: &Record| {
        let is_later = poll.client == records[send].client && poll.invoked > acknowledged;
        is_later && matches!(poll.op, Op::FinalPoll(logs) if key < logs)
    };
    let is_over = records.iter().all(|record| record.completed.is_some() || !asks(record));
    Some(match records.iter().position(|record| asks(record) && record.succeeded().is_some()).filter(|_| is_over) {
        Some(poll) => {
            let sentence = told!(
                "message {message} of key {key} was acknowledged, but no final poll returned it",
                "键 {key} 的消息 {message} 已确认，但没有任何最终拉取返回它"
            );
            Finding::broken(property, "unseen", sentence, vec![send, poll])
        }
        None => unanswered(property),
    })
}

/// Finds a final poll that lacks a message which a client had been told of.
fn incomplete_poll(property: &'static str, test: &Test, records: &[Record]) -> Option<Finding> {
    records.iter().enumerate().filter(|(_, poll)| poll.is_served()).find_map(|(last, poll)| {
        let Op::FinalPoll(logs) = poll.op else { return None };
        let found: BTreeSet<(u32, u32)> = messages(poll).collect();
        let is_missing = |it: &(u32, u32)| it.0 < logs && !found.contains(it);
        let mut earlier =
            records.iter().enumerate().filter(|(_, it)| it.succeeded().is_some_and(|at| at < poll.invoked));
        let (first, (key, message)) = earlier.find_map(|(place, record)| match record.op {
            Op::Send { key, message } => is_missing(&(key, message)).then_some((place, (key, message))),
            _ => Some((place, messages(record).find(is_missing)?)),
        })?;
        let node = test.node_of(poll.client);
        let sentence = told!(
            "the final poll at n{node} lacks message {message} of key {key}",
            "n{node} 上的最终拉取缺少键 {key} 的消息 {message}"
        );
        Some(Finding::broken(property, "unseen", sentence, vec![first, last]))
    })
}

/// A poll's commit for one key.
struct Commit {
    /// The index of the poll.
    place: usize,
    began: Moment,
    /// When it was acknowledged, and its offset. A history does not tell what an unfinished poll has committed.
    done: Option<(Moment, i64)>,
}

/// The commits by key.
fn commits(records: &[Record]) -> BTreeMap<u32, Vec<Commit>> {
    let (mut all, mut assigned) = (BTreeMap::<u32, Vec<Commit>>::new(), BTreeMap::new());
    for (place, record) in records.iter().enumerate().filter(|(_, record)| record.counts()) {
        match &record.op {
            Op::Assign(keys) if record.is_served() => {
                assigned.insert(record.client, &keys[..]);
            }
            Op::Poll => {
                for key in assigned.get(&record.client).copied().unwrap_or_default() {
                    let last = polled(record).filter(|(other, ..)| other == key).map(|(_, offset, _)| offset).max();
                    if last.is_some() || !record.is_served() {
                        let commit = Commit { place, began: record.invoked, done: record.succeeded().zip(last) };
                        all.entry(*key).or_default().push(commit);
                    }
                }
            }
            _ => {}
        }
    }
    all
}

/// Finds a listed offset that nobody committed, or that a higher commit had replaced. So a node may keep the latest commit,
/// or the highest. Before the first, it may list nothing, or unless the test is strict, 0 or less.
fn wrong_commit(property: &'static str, test: &Test, records: &[Record]) -> Option<Finding> {
    let commits = commits(records);
    let check = |place: usize, list: &Record, key: u32| {
        let (answered, offsets) = list.succeeded().zip(list.result(Some(Workload::Kafka)))?;
        let listed: Option<i64> = json::field(offsets, &key.to_string()).and_then(|it| it.parse().ok());
        let begun = || commits.get(&key).into_iter().flatten().take_while(|it| it.began <= answered);
        if listed.is_some() && begun().any(|it| it.done.is_none()) {
            return None;
        }
        let source = begun().filter_map(|it| it.done).filter(|(_, it)| Some(*it) == listed).map(|(at, _)| at).max();
        if let Some(offset) = listed.filter(|offset| (*offset > 0 || test.strict) && source.is_none()) {
            let sentence = told!(
                "offset {offset} of key {key} is listed as committed, but nobody committed it",
                "键 {key} 的偏移量 {offset} 被列为已提交，但没有人提交过它"
            );
            return Some(Finding::broken(property, "thin-air", sentence, vec![place]));
        }
        let mut later = begun().filter(|it| Some(it.began) > source).filter_map(|it| Some((it.place, it.done?)));
        let (poll, (_, offset)) = later.find(|(_, (at, offset))| *at < list.invoked && Some(*offset) > listed)?;
        let sentence = told!(
            "offset {offset} of key {key} was committed after a poll, but a later list_committed_offsets misses that",
            "键 {key} 的偏移量 {offset} 已在拉取后提交，但之后的 list_committed_offsets 漏掉了这次提交"
        );
        Some(Finding::broken(property, "stale-read", sentence, vec![poll, place]))
    };
    records.iter().enumerate().find_map(|(place, list)| match &list.op {
        Op::Assign(keys) => keys.iter().find_map(|key| check(place, list, *key)),
        _ => None,
    })
}
