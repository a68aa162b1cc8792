//! Checks a run's transactions: which isolation levels its clients observed.

use crate::clients::Clients;
use crate::now::OpNow;
use crate::session::{Recorded, Session};
use crate::state::tree;
use netsplit_histories::transactions::register::Micro;
use netsplit_histories::transactions::{Isolation, Kind, Report, Status, Transaction, judge};
use netsplit_histories::verdict::{Budget, Verdict};
use netsplit_protocols::shared::record::Record;
use netsplit_sim::EventId;
use serde::Deserialize;
use serde_json::Value;
use std::cell::LazyCell;
use std::collections::BTreeMap;

/// What the transactions of a run come to.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Isolated {
    /// What was found.
    pub report: Report<String>,
    /// When each transaction was answered that the report names.
    answered: Vec<Option<EventId>>,
}

/// What every store with transactions promises.
pub const PROMISED: Isolation = Isolation::SnapshotIsolation;

impl Isolated {
    /// Whether the promise was kept; nothing if nobody knows.
    pub fn holds(&self) -> Option<bool> {
        self.has(PROMISED)
    }
    /// Whether the transactions had an isolation; nothing if nobody knows.
    pub fn has(&self, isolation: Isolation) -> Option<bool> {
        match self.report.verdict(isolation) {
            Verdict::Holds { .. } => Some(true),
            Verdict::Fails(_) => Some(false),
            Verdict::Unknown(_) => None,
        }
    }
    /// The smallest anomaly that an isolation forbids, and when its transactions were answered.
    pub fn evidence(&self, isolation: Isolation) -> Option<(Kind, Vec<EventId>)> {
        let forbidden = self.report.anomalies.iter().filter(|anomaly| anomaly.kind.forbidden_by() <= isolation);
        let anomaly = forbidden.min_by_key(|anomaly| anomaly.minimal.len())?;
        Some((anomaly.kind, anomaly.minimal.iter().filter_map(|place| *self.answered.get(*place)?).collect()))
    }
    /// If it was not: when the last of the transactions was answered that show it.
    pub fn moment(&self) -> Option<EventId> {
        self.moment_without(PROMISED)
    }
    /// The same for any isolation.
    pub fn moment_without(&self, isolation: Isolation) -> Option<EventId> {
        let Verdict::Fails(refutation) = self.report.verdict(isolation) else { return None };
        refutation.minimal.iter().filter_map(|place| *self.answered.get(*place)?).max()
    }
}

/// Judges the transactions of a history. Nothing if there are none that were answered.
pub fn judge_transactions(history: &[OpNow], budget: Budget) -> Option<Isolated> {
    let (mut transactions, answered): (Vec<_>, Vec<_>) = answered(history).unzip();
    if transactions.is_empty() {
        return None;
    }
    transactions.extend(unanswered(&transactions));
    Some(Isolated { report: judge(&transactions, budget), answered })
}

/// The same for a run up to its cursor. Most runs have no transactions, and their history is not built.
pub fn judge_transactions_of(session: &dyn Session, budget: Budget) -> Option<Isolated> {
    if let Recorded::Run(recording) = session.recorded() {
        let mut has_transactions = false;
        recording.operations(&mut |operation| {
            if !has_transactions && let Some((.., said)) = operation.answer {
                has_transactions = record(&tree(said, session.names())).is_some();
            }
        });
        if !has_transactions {
            return None;
        }
    }
    judge_transactions(&session.history(), budget)
}

/// What the transactions of a history read and wrote, if they were answered.
pub fn records(history: &[OpNow]) -> Vec<Record> {
    history.iter().filter_map(|now| Record::deserialize(record(&now.answer.as_ref()?.2)?).ok()).collect()
}

/// What a transaction read and wrote, if this is the answer to one.
fn record(answer: &Value) -> Option<&Value> {
    answer.as_object()?.values().next()?.get("record")
}

type Known = Transaction<Micro<String, u64>>;

/// The transactions that were answered, and when. A version is called by the start of the transaction that wrote it.
fn answered(history: &[OpNow]) -> impl Iterator<Item = (Known, Option<EventId>)> + '_ {
    let clients = LazyCell::new(|| Clients::of(history)); // most protocols have no transactions
    history.iter().enumerate().filter_map(move |(place, now)| {
        let (event, _, said) = now.answer.as_ref()?;
        let Record { start, read, wrote, .. } = Record::deserialize(record(said)?).ok()?;
        let reads = read.iter().map(|(key, by)| Micro::Read(key.to_string(), Some((*by > 0).then_some(*by))));
        let writes = wrote.iter().map(|key| Micro::Write(key.to_string(), start));
        let transaction = Transaction {
            client: clients.asked_by[place] as u32,
            operations: reads.chain(writes).collect(),
            invoked: 2 * u64::from(now.invoked.0.0),
            answered: Some(2 * u64::from(event.0) + 1),
            status: Status::Committed,
        };
        Some((transaction, Some(*event)))
    })
}

/// Those that others read from, and whose own clients were never answered.
fn unanswered(known: &[Known]) -> Vec<Known> {
    let of = |one: &Known| one.operations.clone();
    let mut written: BTreeMap<u64, Vec<String>> = BTreeMap::new();
    for operation in known.iter().flat_map(of) {
        if let Micro::Read(key, Some(Some(by))) = operation {
            let keys = written.entry(by).or_default();
            if !keys.contains(&key) {
                keys.push(key);
            }
        }
    }
    for operation in known.iter().flat_map(of) {
        if let Micro::Write(_, start) = operation {
            written.remove(&start);
        }
    }
    let transaction = |(nth, (start, keys)): (usize, (u64, Vec<String>))| Transaction {
        client: u32::MAX - nth as u32,
        operations: keys.into_iter().map(|key| Micro::Write(key, start)).collect(),
        invoked: 0,
        answered: None,
        status: Status::Unknown,
    };
    written.into_iter().enumerate().map(transaction).collect()
}
