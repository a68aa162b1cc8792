//! Says how much a verdict rests on, and whether that is too little.

use super::finding::Missing;
use super::keys::Keys;
use crate::op::Op;
use crate::outcome::Outcome;
use crate::record::{Moment, Record};
use crate::settings::Test;
use netsplit_text::{Bilingual, told};
use std::collections::{BTreeMap, BTreeSet};

/// A test with fewer requests has no verdict.
const FEWEST: usize = 3;
/// An operation was tried too little if it succeeded fewer times than this, and in less than one case out of so many.
const FEW: usize = 10;
/// An operation has stopped working if so many of its last requests failed. Timeouts keep clients busy, so fewer of them do.
const LAST_REQUESTS: usize = 30;
const LAST_TIMEOUTS: usize = 5;

/// Why a history is too little for a verdict.
pub struct Lack {
    pub why: Bilingual,
    /// The invocation of an operation that did not succeed.
    pub example: Option<Moment>,
}

impl Lack {
    fn new(mut why: Bilingual, example: Option<&Record>) -> Lack {
        if example.is_some_and(|record| record.op == Op::Poll) {
            why = told!(
                [why],
                "{why}. A poll includes the commit_offsets that follows it",
                "{why}。poll 包括紧随其后的 commit_offsets"
            );
        }
        Lack { why, example: example.map(|record| record.invoked) }
    }
}

/// For each kind of operation: how many were begun, and how many of them were served.
fn counts<'a>(records: impl Iterator<Item = &'a Record>) -> BTreeMap<&'static str, (usize, usize)> {
    let mut counts: BTreeMap<_, (usize, usize)> = BTreeMap::new();
    for record in records.filter(|record| record.counts()) {
        let (begun, served) = counts.entry(record.op.request()).or_default();
        (*begun, *served) = (*begun + 1, *served + usize::from(record.is_served()));
    }
    counts
}

/// The operations that a verdict rests on, such as "105 operations that succeeded (48 add, 57 read), 5 of them after
/// the recovery".
pub fn describe(test: &Test, records: &[Record], keys: &Keys) -> Bilingual {
    let counts = counts(records.iter());
    let all: usize = counts.values().map(|(_, served)| served).sum();
    let kinds: Vec<String> = counts.iter().map(|(name, (_, served))| format!("{served} {name}")).collect();
    let kinds = if kinds.len() > 1 { format!(" ({})", kinds.join(", ")) } else { String::new() };
    let served = told!("{all} operations that succeeded{kinds}", "{all} 个成功的操作{kinds}");
    match records.iter().filter(|record| record.is_final(test) && record.is_served()).count() {
        0 => served,
        _ if keys.acknowledged > 0 => {
            let Keys { acknowledged, read_again, .. } = keys;
            told!(
                [served],
                "{served}; {read_again} of the {acknowledged} written keys were read again at the end",
                "{served}；写入过的 {acknowledged} 个键中有 {read_again} 个在最后被再次读取"
            )
        }
        finals => {
            told!([served], "{served}, {finals} of them after the recovery", "{served}，其中 {finals} 个在恢复期之后")
        }
    }
}

/// Why the history is too little for a verdict, if it is.
pub fn lacking(test: &Test, records: &[Record], keys: &Keys, may_serve_little: bool) -> Option<(Missing, Lack)> {
    if !may_serve_little && let Some(lack) = never_served(records) {
        return Some((Missing::Successes, lack));
    }
    if let Some(lack) = unread(test, records) {
        return Some((Missing::FinalRead, lack));
    }
    if !may_serve_little && let Some(lack) = seldom_served(records) {
        return Some((Missing::Successes, lack));
    }
    if let Some(lack) = stopped_serving(test, records) {
        return Some((Missing::Service, lack));
    }
    Some((Missing::Sharing, Lack::new(keys.unshared()?, None)))
}

/// Adds how the first of some operations ended.
fn with_example<'a>(what: Bilingual, mut unserved: impl Iterator<Item = &'a Record>) -> Lack {
    match unserved.find_map(|record| Some((record, record.outcome()?.describe(&record.op)))) {
        Some((record, outcome)) => {
            let why =
                told!([what, outcome], "{what}; the first ended with {outcome}", "{what}；第一个的结果是{outcome}");
            Lack::new(why, record.counts().then_some(record))
        }
        None => Lack::new(what, None),
    }
}

/// Says so if no operation succeeded, or none of some kind.
fn never_served(records: &[Record]) -> Option<Lack> {
    let begun = || records.iter().filter(|record| record.counts());
    let served: BTreeSet<&str> =
        begun().filter(|record| record.is_served()).map(|record| record.op.request()).collect();
    let unserved = || begun().filter(|record| !served.contains(record.op.request()));
    let what = match unserved().next() {
        Some(record) if !served.is_empty() => told!("no {} succeeded", "没有任何 {} 成功", record.op.request()),
        _ if begun().any(|record| record.succeeded().is_some()) => return None,
        _ => told!("no operation succeeded", "没有任何操作成功"),
    };
    Some(with_example(what, unserved()))
}

/// Says so if hardly any operation succeeded, or hardly any of some kind.
fn seldom_served(records: &[Record]) -> Option<Lack> {
    let counts = counts(records.iter());
    let mut unserved = records.iter().filter(|record| record.counts() && !record.is_served());
    if let Some((name, (begun, served))) =
        counts.iter().find(|(_, (begun, served))| *served < FEW && served * FEW < *begun)
    {
        let what = told!("{name} succeeded only {served} of {begun} times", "{begun} 次 {name} 中只有 {served} 次成功");
        return Some(Lack::new(what, unserved.rfind(|record| record.op.request() == *name)));
    }
    let all: usize = counts.values().map(|(_, served)| served).sum();
    if all >= FEWEST {
        return None;
    }
    let what =
        told!("too few operations succeeded for a verdict: {all}", "成功的操作太少，无法得出结论：只有 {all} 个");
    if records.iter().filter(|record| !record.op.is_set_up()).count() < FEWEST {
        return Some(Lack::new(
            told!([what], "{what}. Raise the rate or the time limit", "{what}。请调高速率或时限"),
            unserved.next_back(),
        ));
    }
    // A slow node that has served all it was asked is not to blame for the requests that its clients skipped.
    unserved.next_back().map(|record| Lack::new(what, Some(record)))
}

/// Says so if final reads were due, but none succeeded. Where each node must converge, each must answer one.
fn unread(test: &Test, records: &[Record]) -> Option<Lack> {
    let finals = || records.iter().filter(|record| record.is_final(test));
    if finals().any(|record| !record.op.is_final()) {
        let what = told!("no operation succeeded after the recovery", "恢复期之后没有任何操作成功");
        return (!finals().any(Record::is_served)).then(|| with_example(what, finals()));
    }
    let nodes = |ok: bool| -> BTreeSet<u32> {
        finals().filter(|record| record.is_served() == ok).map(|record| test.node_of(record.client)).collect()
    };
    let names: Vec<String> = nodes(false).difference(&nodes(true)).map(|node| format!("n{node}")).collect();
    let list = Bilingual::list(&names);
    let is_unread = |record: &&Record| names.contains(&format!("n{}", test.node_of(record.client)));
    if !names.is_empty() && !finals().filter(is_unread).any(Record::counts) {
        let why = told!(
            [list],
            "no final read was made at {list}, whose clients still waited for answers: the recovery is too short",
            "{list} 上没有进行最终读取，因为其客户端仍在等待响应：恢复期太短"
        );
        return Some(Lack::new(why, records.iter().filter(is_unread).rfind(|it| it.counts() && !it.is_served())));
    }
    let example = finals().filter(is_unread).find(|record| record.counts())?;
    Some(Lack::new(told!([list], "no final read succeeded at {list}", "{list} 上没有任何最终读取成功"), Some(example)))
}

/// Says so if a node has fallen silent for good, or a kind of operation has stopped succeeding, and no fault explains it.
fn stopped_serving(test: &Test, records: &[Record]) -> Option<Lack> {
    let latest = || records.iter().rev().filter(|record| record.counts() && record.completed.is_some());
    let calm_from = test.calm_from();
    let is_calm = |record: &&Record| record.invoked.at >= calm_from;
    let timed_out = |record: &&Record| record.outcome() == Some(&Outcome::Timeout);
    let is_silent = |node: &u32| {
        let mut unanswered = latest().filter(|record| test.node_of(record.client) == *node).take_while(timed_out);
        unanswered.next().filter(is_calm).is_some() && unanswered.next().is_some()
    };
    if let Some(node) = (0..test.nodes).find(is_silent) {
        let first = latest().filter(|record| test.node_of(record.client) == node).take_while(timed_out).last();
        return Some(Lack::new(
            told!("n{node} answered none of its last requests", "n{node} 没有响应最后的几个请求"),
            first,
        ));
    }
    counts(records.iter()).into_keys().find_map(|name| {
        let of_kind = latest().take_while(is_calm).filter(|record| record.op.request() == name);
        let unserved: Vec<&Record> = of_kind.take_while(|record| !record.is_served()).collect();
        let count = unserved.len();
        let what = told!("{name} did not succeed the last {count} times", "最后 {count} 次 {name} 都没有成功");
        let has_stopped = count >= LAST_REQUESTS || unserved.iter().copied().filter(timed_out).count() >= LAST_TIMEOUTS;
        has_stopped.then(|| with_example(what, unserved.into_iter().rev()))
    })
}
