//! Judges queues and sets. If their values are distinct, linearizability is decided without a search, except for sets with
//! removals (`removals`). The general search takes all other histories.
//!
//! That takes O(n log n) for a queue, as for a register into which no value is put twice. A set without `read` is
//! judged element by element.

mod drains;
mod grow_only;
mod members;
mod queue;
mod removals;
mod set;

pub(crate) use members::Members;
pub(crate) use set::{Numbered, Step};

use crate::anomaly::{Named, Violation};
use crate::formats::{self, Call, Mistake};
use crate::models::queue::Queue;
use crate::order::{self, Order};
use crate::verdict::{Budget, Verdict};
use crate::{KeyedOperation, Model};
use set::Set;
use std::collections::BTreeMap;

/// An instant that never comes: the answer of a pending operation.
const NEVER: u64 = u64::MAX;

/// A linearization, or why there is none. Each entry is an instant and the index of the operation that takes effect just
/// after it. Entries with the same instant are in order.
type Linearization = Result<Vec<(u64, usize)>, Violation>;

/// Decides the operations with these indexes, which have one key; `None` if it is not made for them.
type Decider<M> = fn(&[KeyedOperation<M>], &[usize]) -> Option<Linearization>;

/// Judges operations on queues.
pub(crate) fn judge_queues(order: Order, calls: &[Call], budget: Budget, explain: bool) -> Result<Named, Mistake> {
    let judge = |calls: &[Call]| {
        let history = formats::queues(calls)?;
        let searched = || (search(&Queue, order, &history, budget, explain), None);
        Ok(decided::<Queue>(queue::decide, order, &history).unwrap_or_else(searched))
    };
    let Some((calls, places)) = drains::expand(calls)? else { return judge(calls) };
    let (verdict, anomaly) = judge(&calls)?;
    Ok((drains::collapse(verdict.in_places(&places)), anomaly))
}

/// Judges operations on sets.
pub(crate) fn judge_sets(order: Order, calls: &[Call], budget: Budget, explain: bool) -> Result<Named, Mistake> {
    let mut history = Numbered::new(calls)?.history;
    if order == Order::RealTime {
        set::split_by_element(&mut history);
    }
    let places = set::drop_unseen_updates(&mut history, order);
    let (verdict, anomaly) = decided::<Set>(grow_only::decide, order, &history).unwrap_or_else(|| match order {
        Order::RealTime => (removals::judge(&history, budget, explain), None),
        Order::Client => (search(&Set, order, &history, budget, explain), None),
    });
    Ok((verdict.in_places(&places), anomaly))
}

/// The verdict, if the decider settles it. A linearization also shows sequential consistency.
fn decided<M: Model>(decide: Decider<M>, order: Order, history: &[KeyedOperation<M>]) -> Option<Named> {
    let (mut instants, mut all) = (Vec::new(), true);
    for places in by_key(history.iter().map(|operation| operation.input.0.as_str())) {
        match decide(history, &places) {
            Some(Ok(more)) => instants.extend(more),
            Some(Err(violation)) if order == Order::RealTime => return Some(violation.named()),
            Some(Err(_)) | None => all = false,
        }
    }
    instants.sort_by_key(|(instant, _)| *instant);
    all.then(|| (Verdict::Holds { order: Some(instants.into_iter().map(|(_, place)| place).collect()) }, None))
}

/// The general search.
pub(crate) fn search<M: Model>(
    model: &M,
    order: Order,
    history: &[KeyedOperation<M>],
    budget: Budget,
    explain: bool,
) -> Verdict {
    let judge = if explain { order::judge } else { order::decide };
    judge(model, order, history, budget)
}

/// The indexes of equal keys, in groups.
pub(crate) fn by_key<K: Ord>(keys: impl Iterator<Item = K>) -> Vec<Vec<usize>> {
    let mut groups: BTreeMap<K, Vec<usize>> = BTreeMap::new();
    keys.enumerate().for_each(|(place, key)| groups.entry(key).or_default().push(place));
    groups.into_values().collect()
}

/// When an operation was answered.
pub(crate) fn answered<I, O>(operation: &crate::Operation<I, O>) -> u64 {
    operation.answer.as_ref().map_or(NEVER, |(when, _)| *when)
}
