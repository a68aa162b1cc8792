//! What came of a test, as text and as JSON. Simulated runs and real ones are told alike.

use super::stderr::StandardErrors;
use crate::terminal;
use netsplit_run::program::maelstrom;
use netsplit_run::program::maelstrom::{Finding, Op, Quantiles, Record, Report, Statistics, Test};
use netsplit_sim::Span;
use netsplit_text::line;
use serde_json::{Value, json};
use std::fmt::{Display, Formatter, Result};
use std::path::PathBuf;
use std::time::Duration;

/// So many operations of a failure are printed.
const SHOWN_OPERATIONS: usize = 12;
/// So many stopped nodes are printed with their reasons. Nodes that run one program mostly stop for one reason.
const SHOWN_STOPS: usize = 2;

/// A test that is over.
pub struct Outcome {
    /// Its settings.
    pub test: Test,
    /// The seed of its requests, faults and latencies.
    pub seed: u64,
    /// How long it took, in its own time.
    pub time: Span,
    /// Hash, number of events and link, if it was simulated.
    pub simulated: Option<(u64, u32, String)>,
    /// The clients' history.
    pub records: Vec<Record>,
    /// What the nodes logged.
    pub errors: StandardErrors,
    /// What the judges found.
    pub report: Report,
    /// Operations, messages and latencies.
    pub statistics: Statistics,
    /// The nodes that could not go on.
    pub stopped: Vec<Stopped>,
    /// Why the run ended before the test did, if no node is to blame.
    pub unfinished: Option<String>,
    /// Whether a node has stopped at a function that the simulation lacks. A failure has no verdict then.
    pub lacks_function: bool,
    /// The file that holds the run.
    pub saved: Option<PathBuf>,
    /// The folder with the history and the logs, if it did not pass.
    pub folder: Option<PathBuf>,
    /// What to do next: pairs of a purpose and a command.
    pub next: Vec<(&'static str, String)>,
}

/// A node that could not go on.
pub struct Stopped {
    /// A sentence that names the node.
    pub reason: String,
    /// The last lines of its standard error.
    pub stderr: Vec<String>,
}

impl Outcome {
    /// Whether the test holds; nothing if that is not known.
    pub fn holds(&self) -> Option<bool> {
        let judged = self.report.holds().filter(|holds| self.unfinished.is_none() || !holds);
        let holds = self.stopped.is_empty() && judged?;
        (holds || !self.lacks_function).then_some(holds)
    }

    /// The verdict, in the words of `netsplit run`.
    fn word(&self) -> &'static str {
        self.holds().map_or("unknown", |holds| if holds { "holds" } else { "fails" })
    }

    /// The first reason why the test does not hold.
    fn reason(&self) -> Option<String> {
        let sentence = |finding: &Finding| finding.sentence.en.to_string();
        let stopped = self.stopped.first().map(|stopped| stopped.reason.clone());
        let failed = || self.report.failure().map(sentence);
        let undecided = || self.report.findings.iter().find(|finding| finding.holds.is_none()).map(sentence);
        stopped.or_else(failed).or_else(|| self.unfinished.clone()).or_else(undecided)
    }

    /// The verdict with its reason.
    pub fn verdict(&self) -> String {
        match self.reason() {
            _ if self.holds() == Some(true) => "all holds".to_owned(),
            Some(reason) => format!("{}: {reason}", self.word()),
            None => self.word().to_owned(),
        }
    }

    /// The findings that mean something: after a run that ended early, only violations do.
    fn findings(&self) -> impl Iterator<Item = &Finding> {
        let is_whole = self.stopped.is_empty() && self.unfinished.is_none();
        self.report.findings.iter().filter(move |finding| is_whole || finding.holds == Some(false))
    }

    /// The operations that show a finding.
    fn operations(&self, finding: &Finding) -> impl Iterator<Item = &Record> {
        finding.operations.iter().filter_map(|place| self.records.get(*place))
    }

    fn operation_in_json(&self, record: &Record) -> Value {
        let (key, value) = match &record.op {
            Op::Get { key } => (Some(key), Value::Null),
            Op::Write { key, value } | Op::Send { key, message: value } => (Some(key), json!(value)),
            Op::Cas { key, from, to } => (Some(key), json!([from, to])),
            Op::Broadcast(element) | Op::Insert(element) => (None, json!(element)),
            Op::Add(delta) => (None, json!(delta)),
            Op::Echo(_) | Op::Assign(_) | Op::Txn(_) => (None, json!(record.op.argument())),
            Op::Init | Op::Topology | Op::Generate | Op::Read | Op::FinalRead | Op::Poll | Op::FinalPoll(_) => {
                (None, Value::Null)
            }
        };
        let (outcome, answer) = match record.completed.as_ref().map(|(_, outcome)| outcome) {
            Some(maelstrom::Outcome::Ok(body)) => ("ok", Some(body)),
            Some(maelstrom::Outcome::Failed(body)) => ("failed", Some(body)),
            Some(maelstrom::Outcome::Indefinite(body)) => ("indefinite", Some(body)),
            Some(maelstrom::Outcome::Malformed(body, _)) => ("malformed", Some(body)),
            Some(maelstrom::Outcome::Skipped) => ("skipped", None),
            Some(maelstrom::Outcome::Timeout) | None => ("indefinite", None),
        };
        json!({
            "client": format!("c{}", record.client),
            "node": format!("n{}", self.test.node_of(record.client)),
            "f": record.op.name(),
            "key": key,
            "value": value,
            "invoked": record.invoked.at * 1_000,
            "completed": record.completed.as_ref().map(|(when, _)| when.at * 1_000),
            "outcome": outcome,
            "answer": answer.map(|body| serde_json::from_str(body.text()).unwrap_or_else(|_| json!(body.text()))),
            "text": record.describe(&self.test).en,
        })
    }

    /// For programs, with the real time that the test took, and the engine's part of it. Times of the run are in
    /// nanoseconds, as in `netsplit run --json`.
    pub fn json(&self, took: Duration, in_engine: Duration) -> Value {
        let Statistics { operations, ok, failed, indefinite, skipped, traffic, .. } = &self.statistics;
        let quantiles = |of: &Quantiles| {
            let [median, p95, p99, max] = [of.median, of.p95, of.p99, of.max].map(|micros| micros * 1_000);
            json!({ "median": median, "p95": p95, "p99": p99, "max": max })
        };
        let per_operation =
            |(all, servers): (u64, u64)| json!({ "all": all as f64 / 100.0, "servers": servers as f64 / 100.0 });
        let finding = |it: &Finding| {
            let operations: Value = self.operations(it).map(|record| self.operation_in_json(record)).collect();
            json!({
                "property": it.property, "holds": it.holds, "anomaly": it.anomaly, "text": it.sentence.en,
                "operations": operations,
            })
        };
        let stopped = |it: &Stopped| json!({ "text": it.reason, "stderr": it.stderr });
        let simulated = self.simulated.as_ref();
        json!({
            "verdict": self.word(),
            "reason": self.reason(),
            "seed": self.seed,
            "nodes": self.test.nodes,
            "time": self.time.0,
            "seconds": took.as_secs_f64(),
            "interpreter_seconds": in_engine.as_secs_f64(),
            "engine": simulated.map(|_| crate::programs::engine()),
            "repeatable": simulated.is_some(),
            "hash": simulated.map(|(hash, ..)| format!("{hash:016x}")),
            "events": simulated.map(|(_, events, _)| events),
            "link": simulated.map(|(.., link)| link),
            "saved": self.saved.as_ref().map(|path| path.display().to_string()),
            "folder": self.folder.as_ref().map(|path| path.display().to_string()),
            "operations": { "all": operations, "ok": ok, "failed": failed, "indefinite": indefinite, "skipped": skipped },
            "messages": { "all": traffic.all, "servers": traffic.servers },
            "messages_per_operation": self.statistics.messages_per_operation().map(per_operation),
            "latency": self.statistics.latency.as_ref().map(quantiles),
            "stable_latency": self.statistics.stable_latency.as_ref().map(quantiles),
            "properties": self.findings().map(finding).collect::<Value>(),
            "stopped": self.stopped.iter().map(stopped).collect::<Value>(),
            "remarks": self.report.remarks.iter().map(|remark| json!(remark.en)).collect::<Value>(),
        })
    }
}

impl Display for Outcome {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        match &self.simulated {
            Some((hash, events, _)) => writeln!(f, "hash {hash:016x} events {events} time {}", self.time.exact())?,
            None => writeln!(f, "real processes for {}: this run cannot be repeated, and has no hash", self.time)?,
        }
        writeln!(f, "seed {}", self.seed)?;
        writeln!(f, "{} {}", self.test.nodes, if self.test.nodes == 1 { "node" } else { "nodes" })?;
        for told in self.statistics.lines().iter().chain(&self.report.remarks) {
            writeln!(f, "{}", line(&told.en))?;
        }
        for finding in self.findings() {
            let word = finding.holds.map_or("unknown", |holds| if holds { "holds" } else { "violated" });
            writeln!(f, "{}: {word} ({})", finding.property, line(&finding.sentence.en))?;
            for record in self.operations(finding).take(SHOWN_OPERATIONS) {
                writeln!(f, "  {}", line(&record.describe(&self.test).en))?;
            }
            if let more @ 1.. = finding.operations.len().saturating_sub(SHOWN_OPERATIONS) {
                writeln!(f, "  and {more} more, which --json prints")?;
            }
        }
        for Stopped { reason, stderr } in self.stopped.iter().take(SHOWN_STOPS) {
            writeln!(f, "stopped: {}", line(reason))?;
            if !stderr.is_empty() {
                writeln!(f, "  the end of its standard error:")?;
            }
            stderr.iter().try_for_each(|text| writeln!(f, "    {}", line(&text.replace('\t', "    "))))?;
        }
        if let more @ 1.. = self.stopped.len().saturating_sub(SHOWN_STOPS) {
            writeln!(f, "stopped: {more} more, which --json prints")?;
        }
        for (purpose, command) in &self.next {
            writeln!(f, "{purpose}:\n  {command}")?;
        }
        writeln!(f, "{}", terminal::verdict(self.holds(), &line(&self.verdict())))
    }
}
