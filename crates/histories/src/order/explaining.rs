//! Explains why a history fails: how far it can be ordered, the response that fits nowhere after that, a one-sentence
//! reason, and a small set of operations that fails by itself.

use super::minimal::Minimizing;
use super::{Clashing, Found, Order, object, unkeyed, zones};
use crate::verdict::Refutation;
use crate::{KeyedOperation, Model, Operation};

/// An explanation that is being found. If the order must keep real time, all operations are on one key.
pub struct Explaining<M: Model> {
    model: M,
    order: Order,
    history: Vec<KeyedOperation<M>>,
    /// What is known so far.
    why: Refutation,
    /// Operations that probably fail alone; nothing is known of the others.
    suspects: Vec<usize>,
    stage: Stage<M>,
}

/// What is being found out.
enum Stage<M: Model> {
    /// Whether all can be explained that was answered before this time. If so, that is as far as the history can be.
    Longest(u64, object::Search<M>),
    /// What contradicts itself in what was answered so far.
    Contradiction(zones::Search),
    /// Which few operations already fail.
    Minimal(Minimizing<M>),
}

impl<M: Model> Explaining<M> {
    /// Of a history, and what a search found wrong with it.
    pub fn new(model: M, order: Order, history: Vec<KeyedOperation<M>>, found: Found) -> Self {
        let nothing = Minimizing::new(model.clone(), order, Vec::new(), &[]);
        let (why, suspects) = (found.refutation(), Vec::new());
        let mut explaining = Explaining { model, order, history, why, suspects, stage: Stage::Minimal(nothing) };
        match found {
            Found::Clash(clash) => explaining.look_before(u64::MAX, clash),
            Found::Stuck { longest, stuck } => explaining.look_at_all(longest, stuck),
            Found::Order(_) | Found::TooLarge => {}
        }
        explaining
    }

    /// What is known so far.
    pub fn why(&self) -> &Refutation {
        &self.why
    }

    /// Goes on for at most so many steps, which it takes from `steps`. Whether all is known that can be.
    pub fn run(&mut self, steps: &mut u64, bytes: usize) -> bool {
        while *steps > 0 {
            match &mut self.stage {
                Stage::Longest(time, search) => match search.run(steps, bytes) {
                    None => {}
                    Some(Found::Clash(clash)) => {
                        let time = *time;
                        self.look_before(time, clash);
                    }
                    Some(Found::Stuck { longest, stuck }) => self.look_at_all(longest, stuck),
                    Some(Found::Order(longest)) => {
                        self.why.longest = self.fitting(longest);
                        self.minimize();
                    }
                    Some(Found::TooLarge) => self.minimize(),
                },
                Stage::Contradiction(search) => {
                    let Some(found) = search.run(steps, bytes) else { continue };
                    if let Found::Clash(clash) = found {
                        self.why.contradiction = clash.contradiction;
                        self.suspects = clash.operations;
                    }
                    self.minimize();
                }
                Stage::Minimal(minimizing) => {
                    if let Some(minimal) = minimizing.run(steps, bytes) {
                        self.why.minimal = minimal;
                        return true;
                    }
                }
            }
        }
        false
    }

    /// Something contradicts itself in what was answered before a time. Perhaps something else already did, before the last
    /// of that was answered.
    fn look_before(&mut self, time: u64, clash: Clashing) {
        let answer = |place: &usize| self.history[*place].answer.as_ref().map(|(when, _)| (*when, *place));
        let answered = |place: &usize| answer(place).filter(|(when, _)| *when < time);
        let last = clash.clashing.iter().filter_map(answered).max();
        self.why.contradiction = clash.contradiction;
        self.why.stuck = last.map(|(_, place)| place);
        self.suspects = clash.operations;
        let before = last.map_or(0, |(when, _)| when);
        let operations = until::<M>(&self.history, before);
        self.stage = Stage::Longest(before, object::Search::new(&self.model, operations));
    }

    /// Those of an order that fit where they stand. What was not answered yet when the order was searched for may have been
    /// answered otherwise later.
    fn fitting(&self, order: Vec<usize>) -> Vec<usize> {
        let mut state = self.model.start();
        let fits = |place: &usize| {
            let Operation { input: (_, input), answer, .. } = &self.history[*place];
            let after = self.model.apply(&state, input, answer.as_ref().map(|(_, output)| output));
            after.map(|after| state = after).is_some()
        };
        order.into_iter().filter(|place| Some(*place) != self.why.stuck).filter(fits).collect()
    }

    /// A search got that far and no further.
    fn look_at_all(&mut self, longest: Vec<usize>, stuck: usize) {
        let answered = self.history[stuck].answer.as_ref().map_or(u64::MAX, |(when, _)| *when);
        (self.why.longest, self.why.stuck) = (longest, Some(stuck));
        // In real time, what was asked for later has nothing to do with it.
        let in_time = |place: &usize| self.order == Order::Client || self.history[*place].invoked <= answered;
        self.suspects = (0..self.history.len()).filter(in_time).collect();
        let search = match self.order {
            Order::RealTime => zones::Search::new(&self.model, &until::<M>(&self.history, answered.saturating_add(1))),
            Order::Client => None,
        };
        match search {
            Some(search) => self.stage = Stage::Contradiction(search),
            None => self.minimize(),
        }
    }

    fn minimize(&mut self) {
        let history = std::mem::take(&mut self.history);
        self.stage = Stage::Minimal(Minimizing::new(self.model.clone(), self.order, history, &self.suspects));
    }
}

/// The operations as they stood at a time: what was answered later was not yet.
fn until<M: Model>(history: &[KeyedOperation<M>], time: u64) -> Vec<Operation<M::Input, M::Output>> {
    let then = |operation: &KeyedOperation<M>| {
        let operation = unkeyed::<M>(operation);
        Operation { answer: operation.answer.filter(|(when, _)| *when < time), ..operation }
    };
    history.iter().map(then).collect()
}
