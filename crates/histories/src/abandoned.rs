//! Linearizability with operations that were abandoned: each took effect before it ended, or never does (Aguilera, Frølund:
//! Strict Linearizability and the Power of Aborting, 2003). A pending operation, by contrast, may take effect at any later time.

use crate::causal::StoreOperation;
use crate::kv::{Input, Key, Output, Value};
use crate::order::{self, Order};
use crate::verdict::{Budget, Verdict};
use crate::{Effect, Model, Operation};
use rustc_hash::FxHashSet;

/// Judges the history of a store. `ends` has a time for each operation that was abandoned, which is pending in `history`.
pub fn judge_with_abandoned(history: &[StoreOperation], ends: &[Option<u64>], budget: Budget) -> Verdict {
    if let holds @ Verdict::Holds { .. } = with_likely_outcomes(history, ends, budget) {
        return holds;
    }
    let ended = |(operation, end): (&StoreOperation, &Option<u64>)| {
        let StoreOperation { client, input, invoked, answer } = operation.clone();
        let answer = answer.map(|(at, output)| (at, Some(output))).or(end.map(|at| (at, None)));
        Operation { client, input, invoked, answer }
    };
    let history: Vec<_> = history.iter().zip(ends).map(ended).collect();
    order::judge(&PossibleValues(Key::default()), Order::RealTime, &history, budget)
}

/// Judges the history as if just those abandoned writes had taken effect whose value somebody found. That is far quicker than
/// trying every choice, and almost always the right one.
fn with_likely_outcomes(history: &[StoreOperation], ends: &[Option<u64>], budget: Budget) -> Verdict {
    let found = history.iter().filter_map(|operation| match (&operation.input.1, operation.output()) {
        (Input::Get, Some(Output::Read(Some(value)))) | (Input::Cas { expect: value, .. }, Some(Output::Done)) => {
            Some(value)
        }
        _ => None,
    });
    let found: FxHashSet<&String> = found.collect();
    let (mut places, mut likely) = (Vec::new(), Vec::new());
    for (place, (operation, end)) in history.iter().zip(ends).enumerate() {
        let answer = match (end, &operation.input.1) {
            (None, _) => operation.answer.clone(),
            (Some(end), Input::Put(value) | Input::Cas { value, .. }) if found.contains(value) => {
                Some((*end, Output::Done))
            }
            (Some(_), _) => continue,
        };
        places.push(place);
        likely.push(Operation { answer, ..operation.clone() });
    }
    order::decide(&Key::default(), Order::RealTime, &likely, budget).in_places(&places)
}

/// A key with all values that it may have. An abandoned operation adds to them, and answers rule them out.
#[derive(Clone)]
struct PossibleValues(Key);

impl Model for PossibleValues {
    type State = Vec<Value>;
    type Input = Input;
    /// Nothing if the operation was abandoned.
    type Output = Option<Output>;

    fn start(&self) -> Vec<Value> {
        vec![self.0.start()]
    }

    fn apply(&self, values: &Vec<Value>, input: &Input, output: Option<&Option<Output>>) -> Option<Vec<Value>> {
        let mut after = if output == Some(&None) { values.clone() } else { Vec::new() };
        for value in values.iter().filter_map(|value| self.0.apply(value, input, output.and_then(Option::as_ref))) {
            if !after.contains(&value) {
                after.push(value);
            }
        }
        (!after.is_empty()).then_some(after)
    }

    fn effect(&self, input: &Input, output: Option<&Option<Output>>) -> Effect {
        match (output, self.0.effect(input, output.and_then(Option::as_ref))) {
            // A read rules values out.
            (Some(Some(_)), Effect::Reads) => Effect::Changes,
            (Some(None), Effect::Overwrites) => Effect::Adds,
            (_, effect) => effect,
        }
    }

    fn as_seen_by(&self, operations: &[Operation<Input, Option<Output>>]) -> PossibleValues {
        let plain = |operation: &Operation<Input, Option<Output>>| {
            let Operation { client, input, invoked, answer } = operation.clone();
            Operation { client, input, invoked, answer: answer.and_then(|(at, output)| Some((at, output?))) }
        };
        PossibleValues(self.0.as_seen_by(&Vec::from_iter(operations.iter().map(plain))))
    }

    fn weight(&self, values: &Vec<Value>) -> usize {
        size_of_val(values) + values.iter().map(|value| self.0.weight(value)).sum::<usize>()
    }
}
