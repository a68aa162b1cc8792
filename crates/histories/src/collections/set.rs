//! Sets whose elements are numbered, so that a read or a state takes about a bit for each element.

use super::{Members, NEVER, answered, by_key};
use crate::formats::{self, Call, Mistake, SetCall};
use crate::order::Order;
use crate::{Effect, KeyedOperation, Model, Operation};
use indexmap::IndexSet;
use rustc_hash::FxBuildHasher;

/// An operation together with its answer.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Step {
    /// The element is added (true) or removed.
    Update(usize, bool),
    /// The element was found (true) or not.
    Contains(usize, bool),
    /// These were all elements.
    Read(Members),
    /// A pending `contains` or `read`, which says nothing.
    Unanswered,
}

impl Step {
    /// Whether it found an element, if it says anything about that element.
    pub fn found(&self, element: usize) -> Option<bool> {
        match self {
            Step::Contains(asked, found) => (*asked == element).then_some(*found),
            Step::Read(members) => Some(members.contains(element)),
            Step::Update(..) | Step::Unanswered => None,
        }
    }
}

/// A set of numbers, empty at first.
#[derive(Clone, Copy)]
pub struct Set;

impl Model for Set {
    type State = Members;
    type Input = Step;
    type Output = ();

    fn start(&self) -> Members {
        Members::default()
    }

    fn apply(&self, state: &Members, step: &Step, output: Option<&()>) -> Option<Members> {
        let right = match step {
            Step::Update(element, present) => return Some(state.with(*element, *present)),
            Step::Contains(element, found) => state.contains(*element) == *found,
            Step::Read(members) => members == state,
            Step::Unanswered => true,
        };
        (right || output.is_none()).then(|| state.clone())
    }

    fn effect(&self, step: &Step, _: Option<&()>) -> Effect {
        if matches!(step, Step::Update(..)) { Effect::Adds } else { Effect::Reads }
    }

    fn weight(&self, state: &Members) -> usize {
        size_of_val(state) + state.bytes()
    }
}

/// A history of sets, one operation for each call.
pub struct Numbered {
    pub history: Vec<KeyedOperation<Set>>,
    /// The elements by number.
    pub elements: IndexSet<String, FxBuildHasher>,
}

impl Numbered {
    pub fn new(calls: &[Call]) -> Result<Numbered, Mistake> {
        let mut elements: IndexSet<String, FxBuildHasher> = IndexSet::default();
        let mut number =
            |name: &str| elements.get_index_of(name).unwrap_or_else(|| elements.insert_full(name.into()).0);
        let history = formats::history::<Set>(calls, |call| {
            let step = match SetCall::of(call)? {
                SetCall::Add(element) => Step::Update(number(&element), true),
                SetCall::Remove(element) => Step::Update(number(&element), false),
                SetCall::Contains(element, Some(found)) => Step::Contains(number(&element), found),
                SetCall::Read(Some(names)) => Step::Read(names.map(|name| number(&name)).collect()),
                SetCall::Contains(_, None) | SetCall::Read(None) => Step::Unanswered,
            };
            Ok((step, Some(())))
        })?;
        Ok(Numbered { history, elements })
    }
}

/// Gives an element a key of its own if all reads of its set were over before its first update: linearizability is local.
pub fn split_by_element(history: &mut [KeyedOperation<Set>]) {
    for (set, places) in by_key(history.iter().map(|operation| operation.input.0.as_str())).into_iter().enumerate() {
        let all = || places.iter().map(|place| &history[*place]);
        let last_read = all().filter(|operation| matches!(operation.input.1, Step::Read(_))).map(answered).max();
        let early = all().filter(|operation| Some(operation.invoked) <= last_read);
        let readable: Members = early
            .filter_map(|operation| match operation.input.1 {
                Step::Update(element, _) => Some(element),
                _ => None,
            })
            .collect();
        for place in places {
            let (key, step) = &mut history[place].input;
            *key = match step {
                Step::Update(element, _) | Step::Contains(element, _) if !readable.contains(*element) => {
                    format!("{set} {element}")
                }
                _ => set.to_string(),
            };
        }
    }
}

/// Drops the pending updates whose effect no answer shows: they need not have happened. The indexes of the rest.
pub fn drop_unseen_updates(history: &mut Vec<KeyedOperation<Set>>, order: Order) -> Vec<usize> {
    let mut needed = vec![true; history.len()];
    for places in by_key(history.iter().map(|operation| operation.input.0.as_str())) {
        for &place in &places {
            let Operation { input: (_, Step::Update(element, present)), answer: None, .. } = history[place] else {
                continue;
            };
            let others = || places.iter().map(|other| &history[*other]);
            let adds = others().filter(|other| other.input.1 == Step::Update(element, true));
            // In real time, an answer shows it only after it began, and a removal only after an add began.
            let from = match order {
                Order::RealTime => adds.map(|add| add.invoked).min().unwrap_or(NEVER).max(history[place].invoked),
                Order::Client => 0,
            };
            needed[place] =
                others().any(|other| answered(other) >= from && other.input.1.found(element) == Some(present));
        }
    }
    let places = (0..history.len()).filter(|place| needed[*place]).collect();
    let mut needed = needed.into_iter();
    history.retain(|_| needed.next() == Some(true));
    places
}
