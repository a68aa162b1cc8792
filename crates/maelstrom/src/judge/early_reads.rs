//! Finds a read of a set or a counter that no staleness explains. The checker looks only at the final reads.

use super::finding::Finding;
use crate::choices::Workload;
use crate::json;
use crate::op::Op;
use crate::record::Record;
use crate::settings::Test;
use crate::sightings::{Sightings, sightings};
use netsplit_text::told;
use std::collections::BTreeSet;

/// Once a counter has more possible values, only the least and the greatest are kept.
const MOST_SUMS: usize = 4_096;

/// The first such read.
pub fn impossible(property: &'static str, test: &Test, records: &[Record]) -> Option<Finding> {
    invented(property, test, records).or_else(|| match test.workload {
        Some(Workload::Broadcast | Workload::GSet) if test.thorough => no_number(property, test.workload, records),
        Some(Workload::GCounter | Workload::PnCounter) if test.thorough => no_sum(property, test.workload, records),
        _ => None,
    })
}

/// Finds a read of a set with an element that it cannot have.
fn invented(property: &'static str, test: &Test, records: &[Record]) -> Option<Finding> {
    let Sightings { elements, invented } = sightings(test.workload, records);
    let (read, element) = invented?;
    let add = elements.get(&element).map(|sighting| sighting.add);
    let (anomaly, sentence) = match add.map(|add| records[add].is_refused()) {
        None => ("thin-air", told!("a read has {element}, which nobody added", "某次读取含有从未添加的 {element}")),
        Some(true) => (
            "thin-air",
            told!(
                "a read has {element}, although its addition was refused",
                "某次读取含有 {element}，但它的添加已被拒绝"
            ),
        ),
        Some(false) => (
            "future-read",
            told!("a read has {element} before anybody added it", "某次读取在 {element} 被添加之前就含有它"),
        ),
    };
    let operations = add.into_iter().chain([read]).collect::<BTreeSet<usize>>();
    Some(Finding::broken(property, anomaly, sentence, operations.into_iter().collect()))
}

/// Finds a read of a set with an element of a type that no client adds.
fn no_number(property: &'static str, workload: Option<Workload>, records: &[Record]) -> Option<Finding> {
    records.iter().enumerate().find_map(|(place, read)| {
        let element = json::excerpt(json::elements(read.result(workload)?)?.find(|it| it.parse::<u32>().is_err())?);
        let sentence = told!("a read has {element}, which nobody added", "某次读取含有从未添加的 {element}");
        Some(Finding::broken(property, "thin-air", sentence, vec![place]))
    })
}

/// Finds a read of a counter that is no sum of additions which began before its answer.
fn no_sum(property: &'static str, workload: Option<Workload>, records: &[Record]) -> Option<Finding> {
    let early = records.iter().enumerate().filter(|(_, record)| record.op == Op::Read);
    let reads: BTreeSet<(_, usize, i64)> =
        early.filter_map(|(place, it)| Some((it.succeeded()?, place, it.result(workload)?.parse().ok()?))).collect();
    let mut possible = records.iter().filter(|record| record.counts() && !record.is_refused()).peekable();
    let (mut sums, mut least, mut greatest) = (Some(BTreeSet::from([0])), 0, 0);
    for (answered, place, value) in reads {
        while let Some(record) = possible.next_if(|record| record.invoked <= answered) {
            let Op::Add(delta) = record.op else { continue };
            let delta = i64::from(delta);
            (least, greatest) = (least + delta.min(0), greatest + delta.max(0));
            sums = sums.map(|sums| sums.into_iter().flat_map(|sum| [sum, sum + delta]).collect());
            sums = sums.filter(|sums| sums.len() <= MOST_SUMS);
        }
        if !(least..=greatest).contains(&value) || sums.as_ref().is_some_and(|sums| !sums.contains(&value)) {
            let sentence = told!(
                "a read returned {value}, but no choice of the additions so far has that sum",
                "某次读取返回 {value}，但此前的累加无论如何取舍都得不到这个和"
            );
            return Some(Finding::broken(property, "wrong-count", sentence, vec![place]));
        }
    }
    None
}
