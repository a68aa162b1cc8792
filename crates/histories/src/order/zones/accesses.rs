//! The operations on a single-valued object, with values numbered, and the candidate writes of each read.

use crate::register::{self, Held};
use crate::{Model, Operation};
use rustc_hash::FxHashMap;

/// A value, by its number.
type Value = u32;

/// What an operation says about the value that it found.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Found {
    /// Nothing: it wrote whatever there was.
    Nothing,
    /// It was this one.
    Is(Value),
    /// It was another one.
    IsNot(Value),
}

impl Found {
    /// Whether it can have found this value.
    pub fn admits(self, value: Value) -> bool {
        match self {
            Found::Nothing => true,
            Found::Is(found) => value == found,
            Found::IsNot(missed) => value != missed,
        }
    }
}

/// An operation.
#[derive(Clone, Copy, Debug)]
pub struct Access {
    /// When it was asked for.
    pub from: u64,
    /// When it was answered; [`NEVER`] while it is pending.
    pub to: u64,
    pub found: Found,
    pub wrote: Option<Value>,
}

/// When what is pending was answered.
pub const NEVER: u64 = u64::MAX;

/// Before all operations somebody wrote what was there at first: this one.
pub const FIRST: usize = 0;

/// That there was a value at some time between an operation's question and its answer.
#[derive(Clone, Copy, Debug)]
struct Fact {
    value: Value,
    by: usize,
    from: u64,
}

/// The operations, in the order in which they were asked for.
pub struct Accesses {
    pub all: Vec<Access>,
    /// Their places in the history. That of the first has no meaning.
    pub places: Vec<usize>,
    /// By value, who wrote it.
    writers: Vec<Writers>,
    /// For each: of what was known before it was asked for, the fact that began last, and the last one about another value.
    known: Vec<[Fact; 2]>,
}

/// Who wrote a value, in the order in which they were asked to.
#[derive(Clone, Debug, Default)]
struct Writers {
    answered: Vec<usize>,
    /// When the last of the first so many had been answered.
    over: Vec<u64>,
    pending: Vec<usize>,
}

/// Which write a read read.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Source {
    /// There is none that it can have read.
    Nobody,
    /// Certainly this one.
    Write(usize),
    /// One of several.
    Several,
}

impl Accesses {
    /// Nothing if some of the operations are more than reads and writes of whole values.
    pub fn new<M: Model>(model: &M, operations: &[Operation<M::Input, M::Output>]) -> Option<Accesses> {
        let mut numbers: FxHashMap<Held, Value> = FxHashMap::default();
        let mut number = |value| {
            let next = numbers.len() as Value;
            *numbers.entry(value).or_insert(next)
        };
        let first = number(model.held_at_first());
        // Times begin at 1 here, so that what was there at first was there before.
        let mut all = vec![(Access { from: 0, to: 0, found: Found::Nothing, wrote: Some(first) }, usize::MAX)];
        for (place, operation) in operations.iter().enumerate() {
            let register::Access { found, wrote } = model.access(&operation.input, operation.output())?;
            if operation.answer.is_none() && wrote.is_none() {
                continue;
            }
            let found = match found {
                None => Found::Nothing,
                Some(register::Found::Is(value)) => Found::Is(number(value)),
                Some(register::Found::IsNot(value)) => Found::IsNot(number(value)),
                Some(register::Found::Impossible) => return None,
            };
            let to = operation.answer.as_ref().map_or(NEVER, |(when, _)| when.saturating_add(1));
            let from = operation.invoked.saturating_add(1);
            all.push((Access { from, to, found, wrote: wrote.map(&mut number) }, place));
        }
        all.sort_by_key(|(access, _)| access.from);
        let (all, places): (Vec<Access>, Vec<usize>) = all.into_iter().unzip();
        let writers = writers(&all, numbers.len());
        let known = known(&all);
        Some(Accesses { all, places, writers, known })
    }

    /// Which write a read read, as far as that follows from who was asked and answered when.
    pub fn source(&self, read: usize) -> Source {
        let Access { found: Found::Is(value), .. } = self.all[read] else { return Source::Several };
        let mut can = self.can_have_read(read, value);
        match (can.next(), can.next()) {
            (None, _) => Source::Nobody,
            (Some(write), None) => Source::Write(write),
            _ => Source::Several,
        }
    }

    /// All that a read can have read, the likeliest first: what was written last.
    pub fn sources(&self, read: usize) -> Vec<usize> {
        let found = self.all[read].found;
        let values = (0..self.writers.len() as Value).filter(|value| found.admits(*value));
        let mut sources: Vec<usize> = values.flat_map(|value| self.can_have_read(read, value)).collect();
        sources.sort_by_key(|write| (self.all[*write].to == NEVER, std::cmp::Reverse(self.all[*write].from)));
        sources
    }

    /// The writers of a value that were asked to before the read was answered, and that nothing had overwritten for certain
    /// before it was asked for.
    fn can_have_read(&self, read: usize, value: Value) -> impl Iterator<Item = usize> + '_ {
        let writers = &self.writers[value as usize];
        let answered = self.all[read].to;
        let in_time = move |write: &usize| self.all[*write].from < answered;
        let overwritten = self.other_than(read, value).from;
        let late = writers.answered.partition_point(in_time);
        let gone = writers.over.partition_point(|over| *over < overwritten).min(late);
        let answered = writers.answered[gone..late].iter().rev().copied();
        let answered = answered.filter(move |write| self.all[*write].to >= overwritten);
        let pending = writers.pending.iter().copied().take_while(in_time);
        answered.chain(pending).filter(move |write| *write != read)
    }

    /// Of what was known before an operation was asked for, the fact that began last and is not about this value.
    fn other_than(&self, access: usize, value: Value) -> &Fact {
        let [last, other] = &self.known[access];
        if last.value == value { other } else { last }
    }

    /// Who showed another value, after all writes of the one that was read, and before it was read.
    pub fn shown_otherwise(&self, read: usize) -> Option<usize> {
        let Found::Is(value) = self.all[read].found else { return None };
        Some(self.other_than(read, value).by).filter(|by| *by != FIRST)
    }

    /// All who wrote what was read.
    pub fn wrote_what_was_read(&self, read: usize) -> impl Iterator<Item = usize> + '_ {
        let value = if let Found::Is(value) = self.all[read].found { Some(value) } else { None };
        let writers = value.map(|value| &self.writers[value as usize]);
        writers.into_iter().flat_map(|writers| writers.answered.iter().chain(&writers.pending)).copied()
    }
}

fn writers(all: &[Access], values: usize) -> Vec<Writers> {
    let mut writers = vec![Writers::default(); values];
    for (at, access) in all.iter().enumerate() {
        let Some(value) = access.wrote else { continue };
        let writers = &mut writers[value as usize];
        if access.to == NEVER {
            writers.pending.push(at);
        } else {
            writers.over.push(access.to.max(writers.over.last().copied().unwrap_or(0)));
            writers.answered.push(at);
        }
    }
    writers
}

/// What was known before each was asked for.
fn known(all: &[Access]) -> Vec<[Fact; 2]> {
    let mut over: Vec<usize> = (0..all.len()).filter(|at| all[*at].to != NEVER).collect();
    over.sort_by_key(|at| all[*at].to);
    let mut over = over.into_iter().peekable();
    let nothing = Fact { value: Value::MAX, by: FIRST, from: 0 };
    let mut latest = [nothing, nothing];
    let mut known = Vec::with_capacity(all.len());
    for access in all {
        while let Some(by) = over.next_if(|by| all[*by].to < access.from) {
            let found = if let Found::Is(value) = all[by].found { Some(value) } else { None };
            for value in found.into_iter().chain(all[by].wrote) {
                learn(&mut latest, Fact { value, by, from: all[by].from });
            }
        }
        known.push(latest);
    }
    known
}

fn learn([last, other]: &mut [Fact; 2], fact: Fact) {
    if fact.value != last.value && fact.from >= last.from {
        (*other, *last) = (*last, fact);
    } else if fact.value == last.value {
        *last = if fact.from >= last.from { fact } else { *last };
    } else if fact.from >= other.from {
        *other = fact;
    }
}
