//! A history, as a driver records it at the clients.

use crate::choices::Workload;
use crate::op::Op;
use crate::outcome::Outcome;
use crate::settings::Test;
use netsplit_text::{Bilingual, told};
use serde::Serialize;

/// When something happened at a client.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize)]
pub struct Moment {
    /// A number that grows from event to event. The judge goes by it, since many events may share a time.
    pub order: u64,
    /// The time, in microseconds. The statistics go by it.
    pub at: u64,
}

/// An operation of a history.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub struct Record {
    /// The number of its client.
    pub client: u32,
    /// The operation.
    pub op: Op,
    /// When it began.
    pub invoked: Moment,
    /// When and how it ended; `None` while it is pending.
    pub completed: Option<(Moment, Outcome)>,
}

impl Record {
    /// The operation in one line: its times, its client and node, what was asked, and what came of it.
    pub fn describe(&self, test: &Test) -> Bilingual {
        let (client, node, asked, from) =
            (self.client, test.node_of(self.client), self.op.describe(), seconds(self.invoked));
        let Some((when, outcome)) = &self.completed else {
            return told!(
                [asked],
                "from {from} s, c{client} at n{node}: {asked} → no answer yet",
                "自 {from} 秒起，c{client} 请求 n{node}：{asked} → 尚无响应"
            );
        };
        let (to, outcome) = (seconds(*when), outcome.describe(&self.op));
        told!(
            [asked, outcome],
            "{from} to {to} s, c{client} at n{node}: {asked} → {outcome}",
            "{from} 至 {to} 秒，c{client} 请求 n{node}：{asked} → {outcome}"
        )
    }

    pub(crate) fn outcome(&self) -> Option<&Outcome> {
        self.completed.as_ref().map(|(_, outcome)| outcome)
    }

    /// Whether it is an operation of the workload that was begun.
    pub(crate) fn counts(&self) -> bool {
        !self.op.is_set_up() && self.outcome() != Some(&Outcome::Skipped)
    }

    /// Whether it is one of the operations after the recovery.
    pub(crate) fn is_final(&self, test: &Test) -> bool {
        self.op.is_final() || test.has_final_reads() && self.invoked.at >= *test.final_reads().start()
    }

    /// Whether it got a definite error.
    pub(crate) fn is_refused(&self) -> bool {
        matches!(self.outcome(), Some(Outcome::Failed(_)))
    }

    pub(crate) fn is_served(&self) -> bool {
        self.outcome().is_some_and(|outcome| outcome.serves(&self.op))
    }

    /// When it succeeded.
    pub(crate) fn succeeded(&self) -> Option<Moment> {
        self.completed.as_ref().filter(|(_, outcome)| outcome.is_ok()).map(|(when, _)| *when)
    }

    /// Its result as JSON, if it succeeded and has one.
    pub(crate) fn result(&self, workload: Option<Workload>) -> Option<&str> {
        let Some(Outcome::Ok(answer)) = self.outcome() else { return None };
        answer.field(self.op.result_field(workload == Some(Workload::Broadcast))?)
    }
}

/// An operation and its outcome, as a part of a sentence.
pub fn clause(record: &Record, test: &Test) -> Bilingual {
    let node = test.node_of(record.client);
    let asked = record.op.describe();
    match record.outcome() {
        None | Some(Outcome::Timeout) => {
            told!([asked], "{asked} at n{node} got no answer", "n{node} 上的 {asked} 没有得到响应")
        }
        Some(outcome) => {
            let outcome = outcome.describe(&record.op);
            told!([asked, outcome], "{asked} at n{node} gave {outcome}", "n{node} 上的 {asked} 得到 {outcome}")
        }
    }
}

/// With a tenth of a millisecond, because an operation on one machine takes little more.
fn seconds(moment: Moment) -> String {
    format!("{}.{:04}", moment.at / 1_000_000, moment.at % 1_000_000 / 100)
}
