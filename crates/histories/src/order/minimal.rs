//! Minimises a failing history by removing one operation at a time (Zeller, Hildebrandt 2002).
//!
//! Deleting a write would leave reads of a value that was never written, and almost every failure would shrink to one
//! such read. So a removed operation is *forgotten*: it may have happened at any time, or not at all. If the rest
//! fails, it fails whatever the forgotten operations did. Forgetting more never creates a failure, so an operation that
//! cannot be forgotten alone cannot be forgotten together with others either.

use super::{Found, Order, Search, object, sequential, unkeyed};
use crate::register::{self, Held};
use crate::{KeyedOperation, Model, Operation};
use rustc_hash::FxHashMap;

/// A history that fails, being made smaller.
pub struct Minimizing<M: Model> {
    model: M,
    order: Order,
    history: Vec<KeyedOperation<M>>,
    /// Who can have written what was found. Nothing where it is not known of all.
    values: Option<Values>,
    /// Which operations are kept, and which of them cannot be forgotten.
    kept: Vec<bool>,
    /// So many are to be forgotten at a time, the last of them before this one.
    many: usize,
    before: usize,
    /// Those that are being tried, and for how many more steps.
    trying: Option<(Vec<usize>, Search<M>, u64)>,
    /// Whether it was too hard to find out if some operation can be forgotten.
    unsure: bool,
}

/// So many steps it is worth to find out whether something can be forgotten.
const PATIENCE: u64 = 100_000;

/// So many operations are tried one by one.
const FEW: usize = 8;

impl<M: Model> Minimizing<M> {
    /// Of a history that has no such order, probably for these operations alone. If it must keep real time, all operations
    /// are on one key.
    pub fn new(model: M, order: Order, history: Vec<KeyedOperation<M>>, suspects: &[usize]) -> Self {
        let mut suspected = vec![false; history.len()];
        suspects.iter().for_each(|place| suspected[*place] = true);
        let mut minimizing = Minimizing {
            values: Values::new(&model, &history),
            model,
            order,
            kept: vec![true; history.len()],
            many: usize::MAX,
            before: 0,
            trying: None,
            unsure: false,
            history,
        };
        let others: Vec<usize> = (0..suspected.len()).filter(|place| !suspected[*place]).collect();
        minimizing.trying = (!others.is_empty()).then(|| minimizing.without(others));
        minimizing
    }

    /// Goes on for at most so many steps, which it takes from `steps`. `None` if they do not suffice; nothing is kept if it
    /// is too hard to say what must be.
    pub fn run(&mut self, steps: &mut u64, bytes: usize) -> Option<Vec<usize>> {
        while *steps > 0 {
            let Some((tried, mut search, patience)) = self.trying.take().or_else(|| self.next()) else {
                let kept = |place: &usize| self.kept[*place] && !self.unsure;
                return Some((0..self.history.len()).filter(kept).collect());
            };
            let limit = patience.min(*steps);
            let mut left = limit;
            let found = search.run(&mut left, bytes);
            *steps -= limit - left;
            match found {
                Some(Found::Stuck { .. } | Found::Clash(_)) => {
                    tried.into_iter().for_each(|place| self.kept[place] = false)
                }
                Some(Found::Order(_)) => {}
                None if limit < patience => self.trying = Some((tried, search, patience - limit)),
                None | Some(Found::TooLarge) => self.unsure |= self.many == 1,
            }
        }
        None
    }

    /// What is to be tried next: to forget some more operations.
    fn next(&mut self) -> Option<(Vec<usize>, Search<M>, u64)> {
        if self.before == 0 {
            let left = self.kept.iter().filter(|kept| **kept).count();
            let some = if left <= FEW { 1 } else { left.div_ceil(2) };
            (self.many, self.before) = (some.min(self.many / 2), self.history.len());
        }
        if self.many == 0 {
            return None;
        }
        let kept = (0..self.before).rev().filter(|place| self.kept[*place]);
        let tried: Vec<usize> = kept.take(self.many).collect();
        self.before = tried.last().copied().unwrap_or(0);
        if tried.is_empty() {
            return self.next();
        }
        Some(self.without(tried))
    }

    /// A search that finds out whether these can be forgotten too.
    fn without(&self, tried: Vec<usize>) -> (Vec<usize>, Search<M>, u64) {
        let mut kept = self.kept.clone();
        tried.iter().for_each(|place| kept[*place] = false);
        let needed = self.values.as_ref().map(|values| values.needed(&kept));
        let needed = |place: &usize| needed.as_ref().is_none_or(|needed| needed[*place]);
        let left = |place: usize| match kept[place] {
            true => self.history[place].clone(),
            false => forgotten::<M>(&self.history[place]),
        };
        let history: Vec<KeyedOperation<M>> = (0..self.history.len()).filter(needed).map(left).collect();
        (tried, search(&self.model, self.order, &history), PATIENCE)
    }
}

/// What operations found and wrote, with values as numbers, where they read and write whole values.
struct Values {
    found: Vec<Option<usize>>,
    /// By value.
    writers: Vec<Vec<usize>>,
}

impl Values {
    /// Nothing if some operation says only what it did not find: then whoever wrote something else matters to it.
    fn new<M: Model>(model: &M, history: &[KeyedOperation<M>]) -> Option<Values> {
        let mut numbers: FxHashMap<(&str, Held), usize> = FxHashMap::default();
        let mut values = Values { found: Vec::with_capacity(history.len()), writers: Vec::new() };
        for (place, operation) in history.iter().enumerate() {
            let (key, input) = &operation.input;
            let register::Access { found, wrote } = model.access(input, operation.output())?;
            let mut number = |value| {
                let next = numbers.len();
                *numbers.entry((key.as_str(), value)).or_insert(next)
            };
            let wrote = wrote.map(&mut number);
            values.found.push(match found {
                None | Some(register::Found::Impossible) => None,
                Some(register::Found::Is(value)) => Some(number(value)),
                Some(register::Found::IsNot(_)) => return None,
            });
            values.writers.resize(numbers.len(), Vec::new());
            if let Some(value) = wrote {
                values.writers[value].push(place);
            }
        }
        Some(values)
    }

    /// Which operations matter if only some are not forgotten: nobody misses a forgotten one that wrote what none of the
    /// others found.
    fn needed(&self, kept: &[bool]) -> Vec<bool> {
        let mut needed = kept.to_vec();
        let mut open: Vec<usize> = (0..kept.len()).filter(|place| kept[*place]).collect();
        let mut met = vec![false; self.writers.len()];
        while let Some(place) = open.pop() {
            let Some(value) = self.found[place].filter(|value| !std::mem::replace(&mut met[*value], true)) else {
                continue;
            };
            for writer in self.writers[value].iter().copied() {
                if !std::mem::replace(&mut needed[writer], true) {
                    open.push(writer);
                }
            }
        }
        needed
    }
}

/// An operation of which nothing is known but what was asked.
fn forgotten<M: Model>(operation: &KeyedOperation<M>) -> KeyedOperation<M> {
    Operation { invoked: 0, answer: None, ..operation.clone() }
}

/// A search through a whole history.
fn search<M: Model>(model: &M, order: Order, history: &[KeyedOperation<M>]) -> Search<M> {
    match order {
        Order::Client => Search::Sequential(sequential::Search::new(model, history)),
        Order::RealTime => Search::Linear(object::Search::new(model, history.iter().map(unkeyed::<M>).collect())),
    }
}
