//! The figures of a test: operations, messages and latencies.

use crate::address::Address;
use crate::op::Op;
use crate::outcome::Outcome;
use crate::record::Record;
use crate::settings::Test;
use crate::sightings::{Sighting, sightings};
use netsplit_text::{Bilingual, told};
use serde::Serialize;

/// The number of messages that were sent, whether they arrived or not.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default, Serialize)]
pub struct Traffic {
    /// All messages.
    pub all: u64,
    /// Those among nodes and services.
    pub servers: u64,
}

impl Traffic {
    /// Counts a message.
    pub fn count(&mut self, src: Address, dest: Address) {
        self.all += 1;
        self.servers += u64::from(![src, dest].iter().any(|end| matches!(end, Address::Client(_))));
    }
}

/// A distribution of times, in microseconds.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
pub struct Quantiles {
    /// The median; the greater one, if there are two.
    pub median: u64,
    /// The 95th percentile.
    pub p95: u64,
    /// The 99th percentile.
    pub p99: u64,
    /// The greatest.
    pub max: u64,
}

impl Quantiles {
    fn of(times: impl Iterator<Item = u64>) -> Option<Quantiles> {
        let mut times: Vec<u64> = times.collect();
        times.sort_unstable();
        let max = *times.last()?;
        let at = |percent: usize| times[times.len() * percent / 100];
        Some(Quantiles { median: at(50), p95: at(95), p99: at(99), max })
    }

    fn words(self) -> Bilingual {
        let [median, p95, p99, max] = [self.median, self.p95, self.p99, self.max].map(milliseconds);
        told!(
            "median {median}, 95% {p95}, 99% {p99}, maximum {max}",
            "中位数 {median}，95% {p95}，99% {p99}，最大 {max}"
        )
    }
}

fn milliseconds(micros: u64) -> String {
    match (micros / 1_000, micros % 1_000 / 100) {
        (whole @ 0..10, tenths @ 1..) => format!("{whole}.{tenths} ms"),
        (whole, _) => format!("{whole} ms"),
    }
}

/// The figures of a test. The set-up is no operation.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
pub struct Statistics {
    /// The operations that were begun.
    pub operations: u64,
    /// Those that succeeded.
    pub ok: u64,
    /// Those with a definite error.
    pub failed: u64,
    /// All others.
    pub indefinite: u64,
    /// The operations that were not begun, because all clients were busy.
    pub skipped: u64,
    /// The messages.
    pub traffic: Traffic,
    /// How long the successful operations took. A thorough test counts timeouts, too.
    pub latency: Option<Quantiles>,
    /// For the elements of a set: the time from the first answer that shows an element to the invocation of the last
    /// read that lacks it. Elements that the last read lacks are left out. A thorough test counts the clients' waiting, too.
    pub stable_latency: Option<Quantiles>,
}

impl Statistics {
    /// The figures of a history, which is in the order of invocation.
    pub fn of(test: &Test, records: &[Record], traffic: Traffic) -> Statistics {
        let begun = || records.iter().filter(|record| record.counts());
        let operations = begun().count() as u64;
        let ok = begun().filter_map(Record::succeeded).count() as u64;
        let failed = begun().filter(|record| record.is_refused()).count() as u64;
        let elements = sightings(test.workload, records).elements;
        let is_timed =
            |it: &&Record| it.succeeded().is_some() || test.thorough && it.outcome() == Some(&Outcome::Timeout);
        let stable = |element| if test.thorough { thorough_latency(element, records) } else { stable_latency(element) };
        Statistics {
            operations,
            ok,
            failed,
            indefinite: operations - ok - failed,
            skipped: records.iter().filter(|record| record.outcome() == Some(&Outcome::Skipped)).count() as u64,
            traffic,
            latency: Quantiles::of(begun().filter(is_timed).filter_map(duration)),
            stable_latency: Quantiles::of(elements.values().filter_map(stable)),
        }
    }

    /// All messages per operation, and those among servers, in hundredths. The challenges ask about the second.
    pub fn messages_per_operation(&self) -> Option<(u64, u64)> {
        let each = |messages: u64| (messages * 100 + self.operations / 2).checked_div(self.operations);
        each(self.traffic.all).zip(each(self.traffic.servers))
    }

    /// The figures as lines of text.
    pub fn lines(&self) -> Vec<Bilingual> {
        let Statistics { operations, ok, failed, indefinite, skipped, .. } = self;
        let mut lines = vec![told!(
            "operations: {operations} ({ok} ok, {failed} failed, {indefinite} indefinite)",
            "操作：{operations}（成功 {ok}，失败 {failed}，结果不确定 {indefinite}）"
        )];
        if *skipped > 0 {
            lines.push(told!("skipped because all clients were busy: {skipped}", "因所有客户端正忙而跳过：{skipped}"));
        }
        if let Some(both) = self.messages_per_operation() {
            let [all, servers] = <[u64; 2]>::from(both).map(|each| format!("{}.{:02}", each / 100, each % 100));
            lines.push(told!(
                "messages per operation: {servers} between servers, {all} in all",
                "每个操作的消息数：服务器之间 {servers}，总计 {all}"
            ));
        }
        if let Some(times) = self.latency.map(Quantiles::words) {
            lines.push(told!([times], "latency of operations: {times}", "操作延迟：{times}"));
        }
        if let Some(times) = self.stable_latency.map(Quantiles::words) {
            lines.push(told!([times], "stable latency: {times}", "稳定延迟：{times}"));
        }
        lines
    }
}

fn duration(record: &Record) -> Option<u64> {
    Some(record.completed.as_ref()?.0.at.saturating_sub(record.invoked.at))
}

/// A stable latency that no late answer improves. It counts from the add's invocation, includes the wait for the first read
/// from which on all have the element, and is no less than the add took.
fn thorough_latency(element: &Sighting, records: &[Record]) -> Option<u64> {
    let add = (element.last_present > element.last_absent).then(|| &records[element.add])?;
    let absent = element.last_absent.map_or(add.invoked, |absent| absent.max(add.invoked));
    let later = &records[records.partition_point(|record| record.invoked <= absent)..];
    let read = later.iter().find(|record| matches!(record.op, Op::Read | Op::FinalRead) && record.is_served());
    let visible = absent.at.saturating_sub(add.invoked.at) + read.and_then(duration).unwrap_or(0);
    Some(visible.max(duration(add).unwrap_or(0)))
}

fn stable_latency(element: &Sighting) -> Option<u64> {
    let known = element.acknowledged.into_iter().chain(element.first_seen.map(|(when, _)| when)).min()?;
    let is_stable = element.last_present > element.last_absent;
    is_stable.then(|| element.last_absent.map_or(0, |absent| absent.at.saturating_sub(known.at)))
}
