//! Judges counters and sets by their final reads. Each must reflect every update that was acknowledged before it, any of
//! those that were not, and nothing else. Earlier reads may be as stale as they like.

use super::history::is_update;
use super::{Finding, History};
use crate::anomaly::Violation;
use crate::causal::Meter;
use crate::collections::{Members, Numbered, Step, answered, by_key};
use crate::formats::{self, Call, Mistake, Value};
use crate::models::counter::{Input, Output};
use crate::verdict::{Budget, Unknown, Verdict};
use netsplit_text::told;
use std::collections::BTreeMap;

/// The indexes of one key's operations that did not fail, and of its final reads.
type Key = (Vec<usize>, Vec<usize>);

/// The finding if no final read is wrong. Unless an answer shows an update, even a system that does nothing gets that far.
fn nothing_wrong(calls: &[Call], keys: &[Key]) -> Finding {
    let mut operations = keys.iter().flat_map(|(places, _)| places).map(|place| &calls[*place]);
    if keys.is_empty() {
        Finding::NothingJudged(told!("no final read was answered", "没有任何最终读取得到应答"))
    } else if operations.any(shows_update) {
        Finding::of(Ok(()))
    } else {
        Finding::NothingJudged(told!("no update was acknowledged or read", "没有任何更新被确认或读到"))
    }
}

/// Whether an operation is an acknowledged update, or a read of something other than the initial state.
fn shows_update(call: &Call) -> bool {
    call.answer.as_ref().is_some_and(|(_, said)| match said {
        _ if is_update(call) => true,
        Value::List(all) | Value::Set(all) => !all.is_empty(),
        other => !matches!(other, Value::Nil | Value::Int(0) | Value::Bool(false)),
    })
}

/// The keys that have a final read.
fn keys(history: &History) -> Vec<Key> {
    let (calls, finals) = (&history.contents().calls, history.final_reads());
    let groups = by_key(calls.iter().map(|call| call.key.as_ref().map(Value::plain))).into_iter().map(|mut places| {
        places.retain(|place| !calls[*place].failed);
        let reads: Vec<usize> = places.iter().copied().filter(|place| finals.contains(place)).collect();
        (places, reads)
    });
    groups.filter(|(_, reads)| !reads.is_empty()).collect()
}

/// Whether the history of a store has final reads of one key by two clients.
pub fn compares_reads(calls: &[Call], register: bool) -> Result<bool, Mistake> {
    let (_, mut history) = formats::stores(calls, register)?;
    let mut calls = calls.iter();
    history.retain(|_| calls.next().is_some_and(|call| !call.failed));
    Ok(crate::convergence::compares_reads(&history))
}

/// Each final read is the sum of the acknowledged additions and of some of the others.
pub fn judge_counters(history: &History, budget: Budget) -> Result<Finding, Mistake> {
    let (operations, keys) = (formats::counters(&history.contents().calls)?, keys(history));
    let (mut meter, mut gave_up) = (Meter::new(budget), None);
    for (places, reads) in &keys {
        for &place in reads {
            let read = &operations[place];
            let Some(&Output::Read(count)) = read.output() else { continue };
            let (mut certain, mut uncertain) = (0, Vec::new());
            for operation in places.iter().map(|place| &operations[*place]) {
                match operation.input.1 {
                    Input::Add(more) if answered(operation) < read.invoked => certain += i128::from(more),
                    Input::Add(more) if operation.invoked < answered(read) => uncertain.push(i128::from(more)),
                    _ => {}
                }
            }
            match is_subset_sum(i128::from(count) - certain, &mut uncertain, &mut meter) {
                Ok(true) => {}
                Ok(false) => return Ok(Finding::of(Err(wrong_count(place, count, certain, uncertain.len())))),
                Err(unknown) => gave_up = Some(unknown),
            }
        }
    }
    Ok(match gave_up {
        Some(unknown) => Finding::Verdict(Verdict::Unknown(unknown), None),
        None => nothing_wrong(&history.contents().calls, &keys),
    })
}

fn wrong_count(read: usize, count: i64, sum: i128, uncertain: usize) -> Violation {
    let sentence = match uncertain {
        0 => told!(
            "a final read returned {count}, but the acknowledged updates add up to {sum}",
            "最终读取返回 {count}，但已确认的更新之和为 {sum}"
        ),
        _ => told!(
            "a final read returned {count}, but the acknowledged updates add up to {sum}, and no choice of the \
             unacknowledged ones ({uncertain}) makes up the difference",
            "最终读取返回 {count}，但已确认的更新之和为 {sum}，且 {uncertain} 个未确认的更新无论如何取舍都补不上差额"
        ),
    };
    Violation::new("wrong-count", sentence, [read])
}

/// Whether some of the terms add up to the target. The possible sums are kept as ranges: small terms leave few gaps.
fn is_subset_sum(target: i128, terms: &mut [i128], meter: &mut Meter) -> Result<bool, Unknown> {
    terms.sort_unstable_by_key(|term| term.abs());
    let mut sums = vec![(0, 0)];
    for term in terms {
        meter.spend(sums.len() as u64)?;
        meter.allow(4 * size_of_val(sums.as_slice()))?;
        let shifted: Vec<(i128, i128)> = sums.iter().map(|(from, to)| (from + *term, to + *term)).collect();
        sums.extend(shifted);
        sums.sort();
        sums.dedup_by(|(from, to), (_, end)| {
            let touches = *from <= *end + 1;
            *end = if touches { (*end).max(*to) } else { *end };
            touches
        });
    }
    Ok(sums.iter().any(|(from, to)| (*from..=*to).contains(&target)))
}

/// What happened to one element of a set. Operations are given by their indexes.
#[derive(Default)]
struct Element {
    /// When the first add was invoked.
    first_add: Option<u64>,
    /// The first answer that shows that it is in the set: that of an add, or of a read that found it.
    known: Option<(u64, usize)>,
    removed: bool,
    /// When the last update was answered.
    settled: u64,
}

/// Each final read has every element that was acknowledged or seen before, and none that nobody added. An element that
/// is also removed may be in the set or not, but the final reads must agree on it.
pub fn judge_sets(history: &History) -> Result<Finding, Mistake> {
    let (numbered, keys) = (Numbered::new(&history.contents().calls)?, keys(history));
    Ok(match keys.iter().try_for_each(|(places, reads)| check_set(&numbered, places, reads)) {
        Ok(()) => nothing_wrong(&history.contents().calls, &keys),
        wrong => Finding::of(wrong),
    })
}

fn check_set(numbered: &Numbered, places: &[usize], reads: &[usize]) -> Result<(), Violation> {
    let elements = elements(numbered, places);
    // By removed element: the first final read after its updates, and whether that read has it.
    let mut first_reads: BTreeMap<usize, (usize, bool)> = BTreeMap::new();
    for &place in reads {
        let read = &numbered.history[place];
        let Step::Read(members) = &read.input.1 else { continue };
        for (&number, element) in &elements {
            let (name, has) = (&numbered.elements[number], members.contains(number));
            if has && element.first_add.is_none_or(|invoked| invoked > answered(read)) {
                let sentence =
                    told!("a final read has {name}, which nobody had added", "最终读取含有从未添加的 {name}");
                return Err(Violation::new("thin-air", sentence, [place]));
            }
            let known = element.known.filter(|(when, _)| *when < read.invoked && element.first_add.is_some());
            if let Some((_, shown_by)) = known.filter(|_| !has && !element.removed) {
                let sentence = told!("a final read lacks {name}, which had been added", "最终读取缺少已添加的 {name}");
                return Err(Violation::new("lost-write", sentence, [shown_by, place]));
            }
            if element.removed && element.settled < read.invoked {
                let (other, other_has) = *first_reads.entry(number).or_insert((place, has));
                if other_has != has {
                    let sentence =
                        told!("one final read has {name}, and another lacks it", "各次最终读取对 {name} 不一致");
                    return Err(Violation::new("divergence", sentence, [other, place]));
                }
            }
        }
    }
    Ok(())
}

/// The elements that the operations with these indexes update or find, by number.
fn elements(numbered: &Numbered, places: &[usize]) -> BTreeMap<usize, Element> {
    let mut by_answer = places.to_vec();
    by_answer.sort_by_key(|place| answered(&numbered.history[*place]));
    let mut elements: BTreeMap<usize, Element> = BTreeMap::new();
    let mut previous = &Members::default();
    for place in by_answer {
        let operation = &numbered.history[place];
        let (invoked, when) = (operation.invoked, answered(operation));
        match &operation.input.1 {
            Step::Update(number, added) => {
                let element = elements.entry(*number).or_default();
                (element.settled, element.removed) = (when, element.removed || !added);
                if *added {
                    element.first_add = Some(element.first_add.map_or(invoked, |first| first.min(invoked)));
                    element.known.get_or_insert((when, place));
                }
            }
            Step::Read(members) => {
                for number in members.difference(previous) {
                    elements.entry(number).or_default().known.get_or_insert((when, place));
                }
                previous = members;
            }
            Step::Contains(..) | Step::Unanswered => {}
        }
    }
    elements
}
