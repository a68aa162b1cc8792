//! The models that require one total order: linearizability and sequential consistency.

mod explaining;
mod judging;
mod linear;
mod memory;
mod minimal;
mod object;
mod sequential;
mod stamps;
mod table;
mod walk;
mod zones;

pub use crate::verdict::Order;
pub use judging::{Judging, Progress, decide, judge};

use crate::verdict::{Contradiction, Refutation};
use crate::{KeyedOperation, Model, Operation};
use std::collections::BTreeMap;

/// What a search has found.
#[derive(Clone, PartialEq, Eq, Debug)]
enum Found {
    /// An order of the operations, by their places. Pending ones that need not have happened are left out.
    Order(Vec<usize>),
    /// There is none.
    Stuck {
        /// As many operations as could be put in order, by their places.
        longest: Vec<usize>,
        /// The one that was answered next, and cannot come after them with that answer.
        stuck: usize,
    },
    /// There is none, for some of them contradict each other.
    Clash(Clashing),
    /// It took too many bytes.
    TooLarge,
}

impl Found {
    /// What it shows of why there is no order.
    fn refutation(&self) -> Refutation {
        match self {
            Found::Clash(clash) => Refutation {
                contradiction: clash.contradiction,
                stuck: clash.clashing.last().copied(),
                ..Refutation::default()
            },
            Found::Stuck { longest, stuck } => {
                Refutation { longest: longest.clone(), stuck: Some(*stuck), ..Refutation::default() }
            }
            Found::Order(_) | Found::TooLarge => Refutation::default(),
        }
    }
}

/// Operations that contradict each other, by their places.
#[derive(Clone, PartialEq, Eq, Debug)]
struct Clashing {
    /// What is wrong, if a sentence says it.
    contradiction: Option<Contradiction>,
    /// Those whose answers contradict each other.
    clashing: Vec<usize>,
    /// The same and those that show that there is no other explanation.
    operations: Vec<usize>,
}

/// A search under way, of one kind or the other.
#[allow(
    clippy::large_enum_variant,
    reason = "there are as many as a history has keys, and each holds far more than itself"
)]
enum Search<M: Model> {
    Linear(object::Search<M>),
    Sequential(sequential::Search<M>),
}

impl<M: Model> Search<M> {
    /// Goes on for at most so many steps, which it takes from `steps`, or until it takes more bytes than that. `None` if it
    /// is not finished.
    fn run(&mut self, steps: &mut u64, bytes: usize) -> Option<Found> {
        match self {
            Search::Linear(search) => search.run(steps, bytes),
            Search::Sequential(search) => search.run(steps, bytes),
        }
    }

    fn bytes(&self) -> usize {
        match self {
            Search::Linear(search) => search.bytes(),
            Search::Sequential(search) => search.bytes(),
        }
    }

    /// How many events of the history it can explain so far.
    fn progress(&self) -> usize {
        match self {
            Search::Linear(search) => search.progress(),
            Search::Sequential(search) => 2 * search.progress(),
        }
    }
}

/// An operation without its key.
fn unkeyed<M: Model>(operation: &KeyedOperation<M>) -> Operation<M::Input, M::Output> {
    let Operation { client, input: (_, input), invoked, answer } = operation;
    Operation { client: *client, input: input.clone(), invoked: *invoked, answer: answer.clone() }
}

/// The operations on one key.
struct Part<M: Model> {
    operations: Vec<Operation<M::Input, M::Output>>,
    /// The place of each in the whole history.
    places: Vec<usize>,
}

/// A history, key by key.
fn by_key<M: Model>(history: &[KeyedOperation<M>]) -> BTreeMap<&str, Part<M>> {
    let mut parts: BTreeMap<&str, Part<M>> = BTreeMap::new();
    for (place, operation) in history.iter().enumerate() {
        let new = || Part { operations: Vec::new(), places: Vec::new() };
        let part = parts.entry(&operation.input.0).or_insert_with(new);
        part.operations.push(unkeyed::<M>(operation));
        part.places.push(place);
    }
    parts
}
