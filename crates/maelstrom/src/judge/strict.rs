//! What a strict test asks of a history that keeps its promise.

use super::finding::Finding;
use crate::choices::Workload;
use crate::op::Op;
use crate::outcome::PRECONDITION_FAILED;
use crate::record::Record;
use crate::settings::Test;
use netsplit_text::told;
use std::collections::BTreeMap;

/// What is wrong, if anything.
pub fn judge(property: &'static str, test: &Test, records: &[Record]) -> Option<Finding> {
    match test.workload {
        Some(Workload::LinKv) if test.strict => wrong_code(property, records),
        Some(Workload::GCounter | Workload::PnCounter) if test.strict => {
            different_sums(property, test.workload, records)
        }
        _ => None,
    }
}

/// An addition without an answer may count or not, but not at only some of the nodes.
fn different_sums(property: &'static str, workload: Option<Workload>, records: &[Record]) -> Option<Finding> {
    let finals = records.iter().enumerate().filter(|(_, record)| record.op == Op::FinalRead);
    let mut sums = finals.filter_map(|(place, read)| Some((place, read.result(workload)?.parse::<i64>().ok()?)));
    let (first, one) = sums.next()?;
    let (second, other) = sums.find(|(_, sum)| *sum != one)?;
    let sentence = told!("the final reads differ: {one} and {other}", "最终读取不一致：{one} 和 {other}");
    Some(Finding::broken(property, "wrong-count", sentence, vec![first, second]))
}

/// Error 22 says that the key has a value. Finds one for a key that nobody can have written.
fn wrong_code(property: &'static str, records: &[Record]) -> Option<Finding> {
    let mut first_writes = BTreeMap::new();
    for record in records.iter().filter(|it| it.counts() && !it.is_refused()) {
        if let Op::Write { key, .. } = record.op {
            first_writes.entry(key).or_insert(record.invoked);
        }
    }
    for (place, record) in records.iter().enumerate() {
        if let (Op::Cas { key, .. }, Some((answered, outcome))) = (&record.op, &record.completed)
            && outcome.is_error(PRECONDITION_FAILED)
            && first_writes.get(key).is_none_or(|first| first > answered)
        {
            let sentence = told!(
                "a cas got error 22, but key {key} has no value, which is error 20",
                "某次 cas 得到错误 22，但键 {key} 没有值，应为错误 20"
            );
            return Some(Finding::broken(property, "wrong-code", sentence, vec![place]));
        }
    }
    None
}
