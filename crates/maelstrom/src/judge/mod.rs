//! Judges a history: the set-up, the shape of the answers, the workload's promise, and availability.

mod basis;
mod calls;
mod early_reads;
mod finding;
mod keys;
mod logs;
mod promise;
mod strict;

pub use finding::{Finding, Missing, Report, finding, is_too_hard, missing};

use crate::op::as_received;
use crate::outcome::Outcome;
use crate::record::Record;
use crate::settings::{TOTAL, Test};
use keys::Keys;
use netsplit_histories::verdict::Budget;
use netsplit_text::told;

const SET_UP: &str = "set-up";
const WELL_FORMED: &str = "well-formed";
const AVAILABLE: &str = "available";

/// What the checker may use, unless somebody says otherwise. `netsplit check` has the same.
pub const BUDGET: Budget = Budget { steps: 200_000_000, bytes: 1 << 30 };

/// So many operations show a lack of availability.
const SHOWN: usize = 3;

impl Test {
    fn budget(&self) -> Budget {
        Budget { steps: self.steps.unwrap_or(BUDGET.steps), ..BUDGET }
    }

    /// The names of the properties that are judged.
    pub fn properties(&self) -> Vec<&'static str> {
        if self.workload.is_none() {
            return vec![SET_UP];
        }
        [SET_UP, WELL_FORMED, promise::name(self)].into_iter().chain(self.availability.map(|_| AVAILABLE)).collect()
    }
}

/// Judges a history, or the beginning of one. The records are in the order of invocation.
///
/// A failure of a beginning is one of the whole history, except that an availability below 100% may yet be reached.
pub fn judge(test: &Test, records: &[Record]) -> Report {
    judge_within(test, records, test.budget())
}

/// The same for a caller that knows the faults, and judges for itself when the nodes must serve. However few operations
/// have succeeded under the faults, one after the recovery is then enough for a verdict.
pub fn judge_excusing_outages(test: &Test, records: &[Record]) -> Report {
    report(test, records, test.budget(), records.iter().any(|record| record.is_final(test) && record.is_served()))
}

/// The same with another budget for the checker's searches.
pub(crate) fn judge_within(test: &Test, records: &[Record], budget: Budget) -> Report {
    report(test, records, budget, false)
}

fn report(test: &Test, records: &[Record], budget: Budget, may_serve_little: bool) -> Report {
    if test.workload.is_none() {
        return Report { findings: vec![judge_set_up(records)], remarks: Vec::new() };
    }
    let (mut promised, mut remarks) = promise::judge(test, records, budget);
    let keys = Keys::of(test, records);
    // A node that does next to nothing, or has stopped answering, breaks no promise, but must not pass.
    if let Some((missing, lack)) =
        basis::lacking(test, records, &keys, may_serve_little).filter(|_| promised.holds != Some(false))
    {
        promised = Finding::lacking(promised.property, missing, lack.why);
        promised.operations.extend(records.iter().position(|record| Some(record.invoked) == lack.example));
    }
    if promised.holds == Some(true) {
        let (sentence, basis) = (promised.sentence, basis::describe(test, records, &keys));
        promised.sentence = told!([sentence, basis], "{sentence}; this rests on {basis}", "{sentence}；依据：{basis}");
        remarks.extend(keys.remark(test));
    }
    let mut findings = vec![judge_set_up(records), judge_shapes(test, records), promised];
    findings.extend(test.availability.map(|least| judge_availability(least, records)));
    Report { findings, remarks }
}

/// The index, record and outcome of each operation that has ended.
fn ended(records: &[Record]) -> impl Iterator<Item = (usize, &Record, &Outcome)> {
    records.iter().enumerate().filter_map(|(place, record)| Some((place, record, record.outcome()?)))
}

fn judge_set_up(records: &[Record]) -> Finding {
    let is_wrong = |outcome: &Outcome| !matches!(outcome, Outcome::Ok(_) | Outcome::Skipped);
    match ended(records).find(|(_, record, outcome)| record.op.is_set_up() && is_wrong(outcome)) {
        None => Finding::kept(SET_UP, told!("no node failed its set-up", "没有节点初始化失败")),
        Some((place, Record { op, .. }, outcome)) => {
            let outcome = outcome.describe(op);
            let sentence = told!(
                [outcome],
                "a node did not answer {op} with {op}_ok: {outcome}",
                "某个节点没有用 {op}_ok 响应 {op}：{outcome}"
            );
            Finding::broken(SET_UP, "set-up-failed", sentence, vec![place])
        }
    }
}

fn judge_shapes(test: &Test, records: &[Record]) -> Finding {
    match ended(records).find(|(_, record, outcome)| record.counts() && matches!(outcome, Outcome::Malformed(..))) {
        None => Finding::kept(WELL_FORMED, told!("no answer was malformed", "没有格式有误的响应")),
        Some((place, Record { op, client, .. }, outcome)) => {
            let (node, outcome, op) = (test.node_of(*client), outcome.describe(op), as_received(op));
            let sentence = told!([outcome], "{op} at n{node}: {outcome}", "n{node} 上的 {op}：{outcome}");
            Finding::broken(WELL_FORMED, "malformed-answer", sentence, vec![place])
        }
    }
}

fn judge_availability(least: u32, records: &[Record]) -> Finding {
    let all = || ended(records).filter(|(_, record, _)| record.counts());
    let unserved = || all().filter(|(_, record, _)| !record.is_served()).map(|(place, ..)| place);
    let count = all().count() as u64;
    let served = count - unserved().count() as u64;
    let needed = (count * u64::from(least)).div_ceil(TOTAL.into());
    let sentence = told!(
        "{served} of {count} operations succeeded, and {needed} had to",
        "{count} 个操作中有 {served} 个成功，要求至少 {needed} 个"
    );
    if served >= needed {
        Finding::kept(AVAILABLE, sentence)
    } else {
        Finding::broken(AVAILABLE, "unavailable", sentence, unserved().take(SHOWN).collect())
    }
}
