//! The settings of the protocol: the program, and Maelstrom's test.

use crate::checks::answering::MustAnswer;
use crate::deployment::{Checks, Rules};
use crate::execution::digest::Digest;
use crate::launch::{Launch, disk_with};
use netsplit_common::impossible::within;
use netsplit_common::{Impossible, Words, words};
use netsplit_maelstrom::{Consistency, Test, Topology, Workload, workload_name};
use netsplit_sim::{Ratio, Span};
use netsplit_wasi_types::Limits;
use serde::de::IntoDeserializer;
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use std::collections::BTreeMap;

/// As many as a scenario's workloads may generate.
const MOST_REQUESTS: u64 = 100_000;
const MILLION: u64 = 1_000_000;
/// A node that loops reaches the higher limit within an hour.
const INSTRUCTION_LIMITS: std::ops::RangeInclusive<u64> = MILLION..=MILLION * MILLION;

/// What is said about files that no disk can hold.
pub const BAD_FILES: Words = words(
    "the files must be a JSON object of texts, with paths like data/a.txt, none of which is a directory too",
    "文件必须写成由文本组成的 JSON 对象，路径形如 data/a.txt，且不能同时是目录",
);

/// What a scenario can set. The names and defaults are Maelstrom's.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields, rename_all = "kebab-case")]
pub struct Config {
    /// The name of the program's file.
    pub program: String,
    /// Its digest. A run finds its program by this alone.
    pub digest: Option<Digest>,
    #[serde(serialize_with = "write_workload", deserialize_with = "read_workload")]
    workload: Option<Workload>,
    time_limit: Span,
    /// Requests per second, of all clients together.
    rate: u32,
    /// The mean time between requests, in place of a rate that is no whole number.
    every: Option<Span>,
    recovery: Span,
    topology: Topology,
    availability: Option<Ratio>,
    consistency: Consistency,
    key_count: Option<u32>,
    max_txn_length: u32,
    max_writes_per_key: u32,
    /// The timeouts of `lin-kv` and of the final polls of `kafka` grow with it.
    mean_latency: Span,
    /// The most instructions that a node may run without waiting.
    pub instruction_limit: u64,
    /// When faults end. A setting, and not read from the timeline, so that a fault which is added moves no request.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    repairs: Vec<Span>,
    thorough: bool,
    strict: bool,
    requests_until: Option<Span>,
    init_timeout: Option<Span>,
    /// The most steps of the checker.
    steps: Option<u64>,
    pub(crate) power_cuts: bool,
    /// Stored runs have this key. It has no effect.
    #[serde(skip_serializing)]
    revision: Option<u32>,
    /// Each entry is `NAME=value`.
    env: Vec<String>,
    args: Vec<String>,
    /// The texts of the files that every node finds, by their paths.
    files: BTreeMap<String, String>,
    rules: Option<Rules>,
    elects_within: Option<Span>,
    serves_within: Option<Span>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) must_answer: Option<MustAnswer>,
    /// Each entry is `NAME=CONDITION`.
    pub(crate) invariants: Vec<String>,
    /// The same, for what must be true when the recovery is over.
    pub(crate) eventually: Vec<String>,
    /// The same, for what a search must reach.
    pub(crate) sometimes: Vec<String>,
    /// Each entry is like `transfer(to: node)`.
    pub(crate) requests: Vec<String>,
    /// The most instructions of all nodes together.
    pub(crate) instruction_budget: Option<u64>,
    /// Whether the test belongs to a lab.
    pub(crate) lab: bool,
}

impl Default for Config {
    fn default() -> Config {
        Config::of(&Test::new(Workload::Echo))
    }
}

impl Config {
    /// The settings of a test, without a program. The numbers of nodes and clients are no settings.
    pub fn of(test: &Test) -> Config {
        let span = |micros: u64| Span(micros.saturating_mul(1_000));
        let rate = test.period.map_or(0, |period| (MILLION / period.max(1)) as u32);
        let has_timeouts = matches!(test.workload, Some(Workload::LinKv | Workload::Kafka));
        Config {
            program: String::new(),
            digest: None,
            workload: test.workload,
            time_limit: span(test.time_limit),
            rate,
            every: test.period.filter(|period| MILLION.checked_div(rate.into()) != Some(*period)).map(span),
            recovery: span(test.recovery),
            topology: test.topology,
            availability: test.availability.map(|share| Ratio::new(share, MILLION as u32)),
            consistency: test.consistency,
            key_count: test.key_count,
            max_txn_length: test.max_txn_length,
            max_writes_per_key: test.max_writes_per_key,
            mean_latency: span(if has_timeouts { test.latency } else { 0 }),
            instruction_limit: Limits::default().fuel,
            repairs: test.repairs.iter().copied().map(span).collect(),
            thorough: test.thorough,
            strict: test.strict,
            requests_until: test.requests_until.map(span),
            init_timeout: test.init_timeout.map(span),
            steps: test.steps,
            power_cuts: false,
            revision: None,
            env: Vec::new(),
            args: Vec::new(),
            files: BTreeMap::new(),
            rules: None,
            elects_within: None,
            serves_within: None,
            must_answer: None,
            invariants: Vec::new(),
            eventually: Vec::new(),
            sometimes: Vec::new(),
            requests: Vec::new(),
            instruction_budget: None,
            lab: false,
        }
    }

    pub(crate) fn checks(&self) -> Checks {
        Checks { rules: self.rules, elects_within: self.elects_within, serves_within: self.serves_within }
    }

    pub(crate) fn launch(&self) -> Result<Launch, Impossible> {
        let mut env = Vec::new();
        for entry in &self.env {
            let wanted = words("write each variable as \"NAME=value\"", "请把每个变量写成 \"NAME=value\"");
            let (name, value) = entry.split_once('=').ok_or_else(|| Impossible::new("env", wanted))?;
            env.push((name.to_owned(), value.to_owned()));
        }
        let disk = disk_with(self.files.clone()).ok_or_else(|| Impossible::new("files", BAD_FILES))?;
        Ok(Launch { env, args: self.args.clone(), disk, tolerates_logs: self.lab })
    }

    /// The limits at which a node is stopped.
    pub(crate) fn limits(&self) -> Result<Limits, Impossible> {
        within("instruction-limit", self.instruction_limit, INSTRUCTION_LIMITS)?;
        Ok(Limits { fuel: self.instruction_limit, ..Limits::default() })
    }

    /// The test for so many nodes and clients.
    ///
    /// # Errors
    /// A setting is out of bounds.
    pub fn test(&self, nodes: u16, clients: u16) -> Result<Test, Impossible> {
        let micros = |span: Span| span.0 / 1_000;
        let mut test = Test::new(Workload::Echo);
        test.workload = self.workload;
        (test.nodes, test.concurrency) = (nodes.into(), clients.into());
        test.time_limit = micros(self.time_limit);
        test.period = self.every.map(micros).or(MILLION.checked_div(self.rate.into()));
        test.recovery = micros(self.recovery);
        test.topology = self.topology;
        test.availability = self.availability.map(millionths);
        test.consistency = self.consistency;
        test.key_count = self.key_count;
        test.max_txn_length = self.max_txn_length;
        test.max_writes_per_key = self.max_writes_per_key;
        test.thorough = self.thorough;
        test.strict = self.strict;
        test.requests_until = self.requests_until.map(micros);
        test.init_timeout = self.init_timeout.map(micros);
        test.steps = self.steps;
        test.latency = micros(self.mean_latency);
        test.repairs = self.repairs.iter().copied().map(micros).collect();
        let requests_end = test.time_limit.min(test.requests_until.unwrap_or(u64::MAX));
        if test.period.is_some_and(|period| requests_end > period.saturating_mul(MOST_REQUESTS)) {
            let words = words(
                "rate times time-limit is more than {most} requests; lower one of them",
                "rate 乘以 time-limit 超过 {most} 个请求；请调低其中之一",
            );
            return Err(Impossible::new("rate", words).with("most", MOST_REQUESTS));
        }
        test.check().map_err(|why| Impossible::told("workload", why))?;
        if test.workload.is_none() && self.serves_within.is_some() {
            return Err(Impossible::new(
                "serves-within",
                words("serves-within needs a workload", "serves-within 需要工作负载"),
            ));
        }
        if !self.eventually.is_empty() && matches!(self.workload, Some(Workload::Echo | Workload::UniqueIds)) {
            let words = words(
                "a test of echo or unique-ids has no recovery, at whose end `eventually` is judged. Use the workload none",
                "echo 和 unique-ids 的测试没有恢复期，而 `eventually` 在恢复期结束时判定。请使用工作负载 none",
            );
            return Err(Impossible::new("eventually", words));
        }
        if let Some(setting) = &self.must_answer {
            setting.check(&test, &self.requests).map_err(|why| Impossible::told("must-answer", why))?;
        }
        Ok(test)
    }
}

fn write_workload<S: Serializer>(workload: &Option<Workload>, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.serialize_str(workload_name(*workload))
}

fn read_workload<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Option<Workload>, D::Error> {
    let name = String::deserialize(deserializer)?;
    if name == workload_name(None) { Ok(None) } else { Workload::deserialize(name.into_deserializer()).map(Some) }
}

/// The most millionths that are not more than a ratio.
pub fn millionths(ratio: Ratio) -> u32 {
    let fits = |share: &u32| u64::from(*share) <= MILLION && Ratio::new(*share, MILLION as u32) <= ratio;
    (0..20).rev().fold(0, |share, bit| Some(share | 1 << bit).filter(fits).unwrap_or(share))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_test_comes_back_from_its_settings() {
        for (period, availability) in [(None, None), (Some(333_333), Some(1_000_000)), (Some(2_500_000), Some(999_001))]
        {
            let mut test = Test::new(Workload::LinKv);
            (test.period, test.availability, test.latency) = (period, availability, 200_000);
            test.repairs.extend(period);
            let written = serde_json::to_value(Config::of(&test)).expect("JSON");
            assert_eq!(Config::deserialize(written).expect("settings").test(5, 5), Ok(test));
        }
    }
}
