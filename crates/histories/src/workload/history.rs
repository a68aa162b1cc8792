//! A workload's history: its operations, and which of them are final reads.

use super::{Promise, Workload};
use crate::collections::by_key;
use crate::footprint;
use crate::formats::{Call, Contents, Format, Mistake, Pairing};
use crate::object::{Object, Standard};
use crate::verdict::Level;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::io::BufRead;

/// The operations of a test's clients, those that failed among them.
#[derive(Clone, Debug)]
pub struct History {
    contents: Contents,
    /// The indexes of the operations that are marked `final?`.
    marked: BTreeSet<usize>,
}

/// Why a file was not read.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Unread {
    /// It is no history.
    Mistake(Mistake),
    /// It takes more than so many bytes of memory.
    TooLarge(usize),
}

impl fmt::Display for Unread {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Unread::Mistake(mistake) => mistake.fmt(f),
            Unread::TooLarge(bytes) => write!(f, "the history alone takes more than {bytes} bytes of memory"),
        }
    }
}

impl std::error::Error for Unread {}

/// Whether an operation may have changed a counter or a set.
pub(super) fn is_update(call: &Call) -> bool {
    !call.failed && !matches!(call.function.as_str(), "read" | "contains")
}

impl History {
    /// A history that a program recorded. `final_reads` are the indexes of the reads that it made once the system had
    /// settled. If there are none, they are inferred, as for a file without marks.
    pub fn new(calls: Vec<Call>, final_reads: impl IntoIterator<Item = usize>) -> History {
        History { contents: Contents { calls, ..Contents::default() }, marked: final_reads.into_iter().collect() }
    }

    /// Reads a file, in the format that it looks like if none is given, within about so many bytes of memory.
    ///
    /// Long reads of a set take a sixth of the memory as text, so they stay a [`Value::Number`](crate::formats::Value),
    /// which prints as the list does. Such a history is for the workloads of sets only.
    pub fn read(
        workload: Workload,
        format: Option<Format>,
        from: impl BufRead,
        bytes: usize,
    ) -> Result<History, Unread> {
        let mut pairing = Pairing::new(workload.object() == Some(Object::Set), bytes).ignoring_case();
        let read = pairing.read(format, from);
        if pairing.is_full() {
            return Err(Unread::TooLarge(bytes));
        }
        let (contents, marked) = read.and_then(|()| pairing.finish()).map_err(Unread::Mistake)?;
        Ok(History { contents, marked })
    }

    /// The operations, and what was left out of the file.
    pub fn contents(&self) -> &Contents {
        &self.contents
    }

    /// The indexes of the answered final reads: those that are marked, if any is. Otherwise a client's last operation on a
    /// key is one, if it is a read that began after every update of that key was answered or, if pending, invoked.
    pub(super) fn final_reads(&self) -> BTreeSet<usize> {
        let calls = &self.contents.calls;
        let is_read = |place: &usize| {
            let call = calls.get(*place);
            call.is_some_and(|call| call.function == "read" && call.answer.is_some() && !call.failed)
        };
        if !self.marked.is_empty() {
            return self.marked.iter().copied().filter(is_read).collect();
        }
        let mut reads = BTreeSet::new();
        for mut places in by_key(calls.iter().map(|call| &call.key)) {
            places.sort_by_key(|place| calls[*place].invoked);
            let updates = places.iter().map(|place| &calls[*place]).filter(|call| is_update(call));
            let quiet = updates.map(|call| call.answer.as_ref().map_or(call.invoked, |(when, _)| *when)).max();
            let last: BTreeMap<i64, usize> = places.iter().map(|place| (calls[*place].process, *place)).collect();
            reads.extend(last.into_values().filter(is_read).filter(|read| Some(calls[*read].invoked) > quiet));
        }
        reads
    }

    /// How many bytes the history takes together with the copies and tables that a checker makes before it searches.
    pub(super) fn bytes_to_judge(&self, workload: Workload, promise: Promise) -> usize {
        // For each operation, and for each byte of its values. Rounded from the peak resident memory of
        // histories with 8,000 to 60,000 operations.
        let (each, copies) = match workload.object() {
            Some(Object::Set) => (900, 1),
            Some(Object::ListAppend | Object::RwRegister) => (1_200, 3),
            Some(_) => (1_000, 4),
            None => (700, 1),
        };
        let values = |call: &Call| {
            let answer = call.answer.iter().map(|(_, said)| said);
            answer.chain(&call.key).chain([&call.value]).map(footprint::value).sum::<usize>()
        };
        let bytes = self.contents.calls.iter().map(|call| values(call).saturating_mul(copies).saturating_add(each));
        bytes.fold(self.bytes_of_searches(workload, promise), usize::saturating_add)
    }

    /// How many bytes the searches take before their first step. Each key has its own, and so may each element of a set.
    fn bytes_of_searches(&self, workload: Workload, promise: Promise) -> usize {
        let (each, by_element) = match promise {
            Promise::Standard(Standard::Consistency(Level::Linearizable)) => {
                (1_600, workload.object() == Some(Object::Set))
            }
            Promise::Standard(Standard::Consistency(level)) if level != Level::Convergent => (5_000, false),
            _ => return 0,
        };
        let parts = self.contents.calls.iter().map(|call| (&call.key, by_element.then_some(&call.value)));
        parts.collect::<BTreeSet<_>>().len().saturating_mul(each)
    }
}
