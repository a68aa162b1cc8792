//! Decides linearizability of a queue whose values are distinct, in O(n log n).
//!
//! Such a history is linearizable unless it has one of four violations (Henzinger, Sezgin, Vafeiadis 2013): a value is
//! dequeued that was not enqueued, or is dequeued twice, or overtakes an older value, or the queue is found empty although
//! it holds some value at every instant of that dequeue.
//!
//! A pending enqueue happened only if its value was dequeued. Pending dequeues take the values that nobody else took: the
//! earliest dequeue takes the value whose enqueue was answered first, because that value is in the way first.

use super::{Linearization, NEVER, answered};
use crate::KeyedOperation;
use crate::anomaly::Violation;
use crate::models::queue::{Input, Output, Queue};
use netsplit_text::told;
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet, BinaryHeap};

/// An operation's index, and when it was invoked and answered.
#[derive(Clone, Copy)]
struct Interval {
    place: usize,
    invoked: u64,
    answered: u64,
}

/// A value's way through the queue.
struct Item<'a> {
    value: &'a str,
    enqueue: Interval,
    dequeue: Option<Interval>,
}

impl Item<'_> {
    /// It cannot have left the queue before this instant.
    fn leaves_after(&self) -> u64 {
        self.dequeue.map_or(NEVER, |dequeue| dequeue.invoked.max(self.enqueue.invoked))
    }

    /// It has left the queue by this instant.
    fn leaves_before(&self) -> u64 {
        self.dequeue.map_or(NEVER, |dequeue| dequeue.answered)
    }

    fn places(&self) -> impl Iterator<Item = usize> {
        [Some(self.enqueue), self.dequeue].into_iter().flatten().map(|interval| interval.place)
    }
}

/// A linearization of the operations with these indexes; `None` if a value is enqueued twice.
pub fn decide(history: &[KeyedOperation<Queue>], places: &[usize]) -> Option<Linearization> {
    let mut items: BTreeMap<&str, Item> = BTreeMap::new();
    let (mut taken, mut empty, mut pending) = (Vec::new(), Vec::new(), Vec::new());
    for &place in places {
        let operation = &history[place];
        let interval = Interval { place, invoked: operation.invoked, answered: answered(operation) };
        match (&operation.input.1, operation.output()) {
            (Input::Enqueue(value), None | Some(Output::Done)) => {
                if items.insert(value, Item { value, enqueue: interval, dequeue: None }).is_some() {
                    return None;
                }
            }
            (Input::Dequeue, Some(Output::Dequeued(Some(value)))) => taken.push((value.as_str(), interval)),
            (Input::Dequeue, Some(Output::Dequeued(None))) => empty.push(interval),
            (Input::Dequeue, None) => pending.push(interval),
            _ => return None,
        }
    }
    Some(pair(items, &taken, pending).and_then(|items| {
        let order = queue_order(&items)?;
        Ok(linearize(&items, &order, empty_instants(&items, &empty)?))
    }))
}

/// Gives each value its dequeue. The values that were in the queue, sorted by the answer of their enqueue.
fn pair<'a>(
    mut items: BTreeMap<&'a str, Item<'a>>,
    taken: &[(&str, Interval)],
    mut pending: Vec<Interval>,
) -> Result<Vec<Item<'a>>, Violation> {
    for &(value, dequeue) in taken {
        let Some(item) = items.get_mut(value) else {
            let sentence = told!("{value} was dequeued, but nobody enqueued it", "{value} 已出队，但从未入队");
            return Err(Violation::new("thin-air", sentence, [dequeue.place]));
        };
        if let Some(other) = item.dequeue.replace(dequeue) {
            let sentence = told!("{value} was dequeued twice", "{value} 出队了两次");
            return Err(Violation::new("duplicate", sentence, item.places().chain([other.place])));
        }
        if dequeue.answered < item.enqueue.invoked {
            let sentence = told!("{value} was dequeued before its enqueue began", "{value} 在开始入队之前就已出队");
            return Err(Violation::new("future-read", sentence, item.places()));
        }
    }
    let happened = |item: &Item| item.dequeue.is_some() || item.enqueue.answered != NEVER;
    let mut items: Vec<Item> = items.into_values().filter(happened).collect();
    items.sort_by_key(|item| item.enqueue.answered);
    pending.sort_by_key(|dequeue| dequeue.invoked);
    for (item, dequeue) in items.iter_mut().filter(|item| item.dequeue.is_none()).zip(pending) {
        item.dequeue = Some(dequeue);
    }
    Ok(items)
}

/// The order in which the items pass through the queue. Of those that can be enqueued next, the next is the one that can
/// leave first.
fn queue_order(items: &[Item]) -> Result<Vec<usize>, Violation> {
    let mut waiting: Vec<usize> = (0..items.len()).collect();
    waiting.sort_by_key(|item| Reverse(items[*item].enqueue.invoked));
    let mut not_enqueued: BTreeSet<usize> = (0..items.len()).collect();
    let mut deadlines: BTreeSet<(u64, usize)> = items.iter().map(Item::leaves_before).zip(0..).collect();
    let (mut ready, mut order) = (BinaryHeap::new(), Vec::with_capacity(items.len()));
    while let (Some(&oldest), Some(&(deadline, urgent))) = (not_enqueued.first(), deadlines.first()) {
        while let Some(item) = waiting.pop_if(|item| items[*item].enqueue.invoked <= items[oldest].enqueue.answered) {
            ready.push(Reverse((items[item].leaves_after(), item)));
        }
        let Reverse((leaves_after, next)) = ready.pop().unwrap_or(Reverse((NEVER, oldest)));
        if leaves_after > deadline {
            return Err(overtaken(&items[oldest], &items[urgent]));
        }
        not_enqueued.remove(&next);
        deadlines.remove(&(items[next].leaves_before(), next));
        order.push(next);
    }
    Ok(order)
}

fn overtaken(older: &Item, newer: &Item) -> Violation {
    let (old, new) = (older.value, newer.value);
    let sentence = told!(
        "{old} was enqueued before {new}, but {new} was dequeued first",
        "{old} 先于 {new} 入队，但 {new} 先出队"
    );
    Violation::new("out-of-order", sentence, older.places().chain(newer.places()))
}

/// For each dequeue that found nothing, an instant at which the queue can have been empty. Sorted.
fn empty_instants(items: &[Item], empty: &[Interval]) -> Result<Vec<(u64, usize)>, Violation> {
    // The half-open stretches of time in which the queue certainly holds something.
    let mut occupied: Vec<(u64, u64)> = Vec::new();
    for item in items.iter().filter(|item| item.enqueue.answered < item.leaves_after()) {
        match occupied.last_mut() {
            Some((_, end)) if item.enqueue.answered <= *end => *end = item.leaves_after().max(*end),
            _ => occupied.push((item.enqueue.answered, item.leaves_after())),
        }
    }
    let mut instants = Vec::with_capacity(empty.len());
    for dequeue in empty {
        let begun = &occupied[..occupied.partition_point(|(start, _)| *start <= dequeue.invoked)];
        let instant = begun.last().map_or(0, |(_, end)| *end).max(dequeue.invoked);
        if instant > dequeue.answered {
            return Err(never_empty(items, *dequeue));
        }
        instants.push((instant, dequeue.place));
    }
    instants.sort_unstable();
    Ok(instants)
}

/// Names the items that keep the queue occupied during a dequeue, one after the other.
fn never_empty(items: &[Item], dequeue: Interval) -> Violation {
    let (mut places, mut until, mut rest) = (vec![dequeue.place], dequeue.invoked, items);
    while until < dequeue.answered {
        let (enqueued, later) = rest.split_at(rest.partition_point(|item| item.enqueue.answered <= until));
        let Some(item) = enqueued.iter().max_by_key(|item| item.leaves_after()) else { break };
        places.extend(item.places());
        (until, rest) = (item.leaves_after(), later);
    }
    let sentence = told!(
        "a dequeue found nothing, although the queue was never empty meanwhile",
        "出队时队列一直非空，却没有取到值"
    );
    Violation::new("false-empty", sentence, places)
}

/// Lets every operation take effect as early as it can. An item enters after each empty instant that it cannot leave by.
fn linearize(items: &[Item], order: &[usize], empty: Vec<(u64, usize)>) -> Vec<(u64, usize)> {
    let mut empty = empty.into_iter().peekable();
    let (mut instants, mut enqueued, mut dequeued) = (Vec::new(), 0, 0);
    for item in order.iter().map(|item| &items[*item]) {
        while let Some((instant, place)) = empty.next_if(|(instant, _)| *instant < item.leaves_after()) {
            instants.push((instant, place));
            enqueued = instant.max(enqueued);
        }
        enqueued = item.enqueue.invoked.max(enqueued);
        instants.push((enqueued, item.enqueue.place));
        if let Some(dequeue) = item.dequeue {
            dequeued = dequeue.invoked.max(enqueued).max(dequeued);
            instants.push((dequeued, dequeue.place));
        }
    }
    instants.extend(empty);
    instants
}
