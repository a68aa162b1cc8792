//! Checks linearizability of a single-valued object from the reads-from relation.
//!
//! If every value was written once, the relation is known, and the zone test (chains.rs) decides as fast as a sort,
//! however many operations overlap. Otherwise the unambiguous operations must pass the test, and the history is
//! linearizable if the others fit into their order (placing.rs). If a read does not fit, the search tries each of its
//! candidate writes. A conflict involves only a few chains, and backtracking skips the choices that affect none of
//! them.
//!
//! - An operation without a response took effect if its value was read. Otherwise it is left out.
//! - The initial value is a write before all others.
//! - A failed compare-and-set read some other value.

mod accesses;
mod chains;
mod contradiction;
mod placing;

use super::{Clashing, Found};
use crate::{Model, Operation};
use accesses::{Accesses, FIRST, NEVER, Source};
use chains::{Chains, Clash};
use placing::Placing;

/// A search under way.
pub struct Search {
    accesses: Accesses,
    /// By access, the write that it read, where that is certain or being tried.
    sources: Vec<Option<usize>>,
    /// What can only have found something that was never there. If it was answered, that is the end.
    impossible: Vec<usize>,
    choices: Vec<Choice>,
    /// So many steps are to be taken before there is something new to know.
    owed: u64,
    /// Whether everything has been looked at once.
    begun: bool,
}

/// A read of which it is being tried what it read.
struct Choice {
    read: usize,
    /// What is left to be tried, the likeliest last.
    left: Vec<usize>,
    /// The earlier choices on which it depends that nothing was right so far.
    blamed: Vec<usize>,
    /// What shows that nothing was right so far.
    grounds: Vec<usize>,
    clash: Option<Clash>,
}

impl Search {
    /// A search that has not begun; nothing if the operations are more than reads and writes of whole values.
    pub fn new<M: Model>(model: &M, operations: &[Operation<M::Input, M::Output>]) -> Option<Search> {
        let accesses = Accesses::new(model, operations)?;
        let owed = accesses.all.len() as u64;
        let (sources, impossible, choices) = Default::default();
        Some(Search { accesses, sources, impossible, choices, owed, begun: false })
    }

    /// Whether everything has been looked at once, and there are choices.
    pub fn has_choices(&self) -> bool {
        self.begun
    }

    /// How many bytes it takes, roughly.
    pub fn bytes(&self) -> usize {
        self.accesses.all.len() * 250
    }

    /// Goes on for at most so many steps, which it takes from `steps`, or until it takes more bytes than that. `None` if it
    /// is not finished.
    pub fn run(&mut self, steps: &mut u64, bytes: usize) -> Option<Found> {
        if self.bytes() > bytes {
            return Some(Found::TooLarge);
        }
        loop {
            let paid = self.owed.min(*steps);
            *steps -= paid;
            self.owed -= paid;
            if self.owed > 0 {
                return None;
            }
            if !self.begun
                && let Some(clash) = self.begin()
            {
                return Some(self.refuted(&clash, self.clashing(&clash)));
            }
            let clash = match self.look() {
                Ok(Ok(order)) => return Some(Found::Order(self.places(order))),
                Ok(Err(read)) => self.choose(read),
                Err(clash) => Some(clash),
            };
            if let Some(found) = clash.and_then(|clash| self.go_back(clash)) {
                return Some(found);
            }
            self.owed = self.accesses.all.len() as u64;
        }
    }

    fn places(&self, accesses: Vec<usize>) -> Vec<usize> {
        accesses.into_iter().filter(|access| *access != FIRST).map(|access| self.accesses.places[access]).collect()
    }

    /// Finds out what is certain.
    fn begin(&mut self) -> Option<Clash> {
        self.begun = true;
        let all = &self.accesses.all;
        self.sources = vec![None; all.len()];
        for (read, access) in all.iter().enumerate() {
            match self.accesses.source(read) {
                Source::Write(write) => self.sources[read] = Some(write),
                Source::Nobody if access.to == NEVER => self.impossible.push(read),
                Source::Nobody => return Some(Clash::NoSource(read)),
                Source::Several => {}
            }
        }
        None
    }

    /// An order of all; or an operation that does not fit into one of the others, though that one alone shows nothing.
    fn look(&self) -> Result<Result<Vec<usize>, usize>, Clash> {
        let chains = Chains::new(&self.accesses, &self.sources)?;
        if let Some(read) = self.impossible.iter().copied().find(|access| chains.is_present(*access)) {
            return Err(Clash::NoSource(read));
        }
        let order = chains.order()?;
        let all = &self.accesses.all;
        let others: Vec<usize> =
            (0..all.len()).filter(|access| chains.is_open(*access) && all[*access].wrote.is_none()).collect();
        if others.is_empty() && order.iter().all(|access| !chains.is_open(*access)) {
            return Ok(Ok(order));
        }
        let placing = Placing::new(&self.accesses, &order);
        Ok(match placing.unsuited(|access| chains.is_open(access)) {
            Some(writer) => Err(writer),
            None => placing.place(others),
        })
    }

    /// Tries what a read can have read, if there is anything.
    fn choose(&mut self, read: usize) -> Option<Clash> {
        let mut left = self.accesses.sources(read);
        left.reverse();
        let Some(likeliest) = left.pop() else { return Some(Clash::NoSource(read)) };
        self.sources[read] = Some(likeliest);
        self.choices.push(Choice { read, left, blamed: Vec::new(), grounds: vec![read], clash: None });
        None
    }

    /// Goes back to the latest choice that has to do with what is wrong, and on to what it can be instead.
    fn go_back(&mut self, clash: Clash) -> Option<Found> {
        let mut blamed = self.blamed(&clash);
        let mut grounds = self.clashing(&clash);
        let mut clash = clash;
        while let Some(mut choice) = self.choices.pop() {
            self.sources[choice.read] = None;
            if !blamed.contains(&choice.read) {
                continue;
            }
            choice.blamed.extend(blamed.into_iter().filter(|read| *read != choice.read));
            choice.grounds.append(&mut grounds);
            let first = choice.clash.get_or_insert(clash).clone();
            if let Some(next) = choice.left.pop() {
                self.sources[choice.read] = Some(next);
                self.choices.push(choice);
                return None;
            }
            (blamed, grounds, clash) = (choice.blamed, choice.grounds, first);
            blamed.sort_unstable();
            blamed.dedup();
            grounds.sort_unstable();
            grounds.dedup();
        }
        Some(self.refuted(&clash, grounds))
    }

    /// What an operation read, what that one read, and so on.
    fn chain(&self, access: usize) -> impl Iterator<Item = usize> + '_ {
        let sources = |access: &usize| self.sources.get(*access).copied().flatten();
        std::iter::successors(Some(access), sources).take(self.accesses.all.len())
    }

    /// The choices that a clash depends on: those in its chains.
    fn blamed(&self, clash: &Clash) -> Vec<usize> {
        // Those that read each other in a round begin nowhere: the least stands for them.
        let first = |access: usize| self.chain(self.chain(access).last()?).min();
        let clashing: Vec<Option<usize>> = clash.operations().into_iter().map(first).collect();
        let chosen = self.choices.iter().map(|choice| choice.read);
        chosen.filter(|read| matches!(clash, Clash::Round(_)) || clashing.contains(&first(*read))).collect()
    }

    /// The operations whose answers clash.
    fn clashing(&self, clash: &Clash) -> Vec<usize> {
        let mut clashing = clash.operations();
        let pairs = match clash {
            Clash::Between(one, other) => vec![(one.answered.1, one.asked.1), (other.answered.1, other.asked.1)],
            Clash::Within { first, then } => vec![(*first, *then)],
            Clash::NoSource(_) | Clash::Twice { .. } | Clash::Round(_) => Vec::new(),
        };
        for (one, other) in pairs {
            // What joins them: all that is between.
            let (one, other): (Vec<usize>, Vec<usize>) = (self.chain(one).collect(), self.chain(other).collect());
            let common = one.iter().rev().zip(other.iter().rev()).take_while(|(one, other)| one == other).count();
            clashing.extend(&one[..one.len() - common]);
            clashing.extend(&other[..other.len() - common]);
        }
        let pending = clashing.iter().copied().filter(|access| self.accesses.all[*access].to == NEVER);
        let shown_by: Vec<usize> = pending.filter_map(|access| self.shown_by(access)).collect();
        clashing.extend(shown_by);
        clashing
    }

    /// Whose answer shows that a pending operation took effect.
    fn shown_by(&self, pending: usize) -> Option<usize> {
        let mut shown = vec![pending];
        let mut at = 0;
        while let Some(write) = shown.get(at).copied() {
            let readers = || (0..self.sources.len()).filter(|read| self.sources[*read] == Some(write));
            if let Some(answered) = readers().find(|read| self.accesses.all[*read].to != NEVER) {
                return Some(answered);
            }
            shown.extend(readers());
            at += 1;
        }
        None
    }

    /// There is no order, since these clash.
    fn refuted(&self, clash: &Clash, mut clashing: Vec<usize>) -> Found {
        clashing.sort_unstable();
        clashing.dedup();
        let mut operations = clashing.clone();
        for read in &clashing {
            // That it can have read nothing else.
            operations.extend(self.accesses.wrote_what_was_read(*read));
            operations.extend(self.accesses.shown_otherwise(*read));
        }
        operations.sort_unstable();
        operations.dedup();
        let contradiction = self.contradiction(clash);
        Found::Clash(Clashing { contradiction, clashing: self.places(clashing), operations: self.places(operations) })
    }
}
