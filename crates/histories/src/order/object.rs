//! Checks linearizability of one object with two algorithms. `zones` uses the reads-from relation and needs an object
//! that holds a single value; `linear` searches through the possible next operations. If the reads-from relation is
//! known, `zones` decides at once. Otherwise either may be faster, so they share the steps.

use super::{Found, linear, zones};
use crate::{Model, Operation};

/// After so many steps it is looked anew which way is worth going: whether there are choices to make shows on the way.
const TURN: u64 = 10_000;

/// A search under way.
pub struct Search<M: Model> {
    model: M,
    operations: Vec<Operation<M::Input, M::Output>>,
    zones: Option<zones::Search>,
    /// Begun when the other has choices to make.
    walk: Option<linear::Search<M>>,
    /// It took too many bytes, and the other goes on alone.
    walk_ended: bool,
}

impl<M: Model> Search<M> {
    /// A search that has not begun.
    pub fn new(model: &M, operations: Vec<Operation<M::Input, M::Output>>) -> Self {
        let zones = zones::Search::new(model, &operations);
        Search { model: model.clone(), operations, zones, walk: None, walk_ended: false }
    }

    /// Goes on for at most so many steps, which it takes from `steps`, or until it takes more bytes than that. `None` if it
    /// is not finished.
    pub fn run(&mut self, steps: &mut u64, bytes: usize) -> Option<Found> {
        while *steps > 0 {
            let share = TURN.min(*steps);
            let mut left = share;
            let found = self.take_turns(&mut left, bytes);
            *steps -= (share - left).max(1);
            if found.is_some() {
                return found;
            }
        }
        None
    }

    fn take_turns(&mut self, steps: &mut u64, bytes: usize) -> Option<Found> {
        if let Some(zones) = &mut self.zones {
            let alone = !zones.has_choices() || self.walk_ended;
            let share = if alone { *steps } else { *steps / 2 };
            let mut left = share;
            let found = zones.run(&mut left, bytes);
            *steps -= share - left;
            match found {
                Some(Found::TooLarge) if !self.walk_ended => self.zones = None,
                Some(found) => return Some(found),
                None if alone => return None,
                None => {}
            }
        }
        let walk = self.walk.get_or_insert_with(|| linear::Search::new(&self.model, &self.operations));
        match walk.run(steps, bytes) {
            Some(Found::TooLarge) if self.zones.is_some() => (self.walk, self.walk_ended) = (None, true),
            found => return found,
        }
        None
    }

    /// How many bytes it takes, and may take in its next step.
    pub fn bytes(&self) -> usize {
        self.walk.as_ref().map_or(0, linear::Search::bytes) + self.zones.as_ref().map_or(0, zones::Search::bytes)
    }

    /// How many of the history's events it can explain so far.
    pub fn progress(&self) -> usize {
        self.walk.as_ref().map_or(0, linear::Search::progress)
    }
}
