//! Consistency models and their verdicts, with evidence. Operations are identified by their index in the checked
//! history.

use netsplit_text::{Bilingual, Localise, told};
use serde::{Deserialize, Serialize};
use std::fmt;

pub use netsplit_consistency::{Level, Order};

/// What a history comes to at a level.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Verdict {
    /// It satisfies the model.
    Holds {
        /// An order of the operations that shows it, where the model asks for one order; pending operations that need not
        /// have happened are left out.
        order: Option<Vec<usize>>,
    },
    /// It does not.
    Fails(Refutation),
    /// Nobody knows: the search was given up.
    Unknown(Unknown),
}

/// Why a history does not satisfy a model.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Refutation {
    /// A few operations, in the order of the history, that already fail alone: without any one of them, and the reads that
    /// only it explains, the others hold. Empty where none were found within the budget.
    ///
    /// Where a search for one order failed, to be without an operation is to know nothing of it but what was asked: it may
    /// have happened at any time, or not at all.
    pub minimal: Vec<usize>,
    /// Where a search for one order failed: as many operations as could be put in order.
    pub longest: Vec<usize>,
    /// Where a search for one order failed: the operation answered next, which fits nowhere after them.
    pub stuck: Option<usize>,
    /// Where the failure is that something must come before itself: the steps of that cycle, each from where the one
    /// before it leads, the last back to the first.
    pub cycle: Vec<Edge>,
    /// What is wrong in a sentence, where one says it.
    #[serde(default)]
    pub contradiction: Option<Contradiction>,
}

impl Verdict {
    /// The same of operations that have these places in a larger history.
    #[must_use]
    pub fn in_places(self, places: &[usize]) -> Verdict {
        match self {
            Verdict::Holds { order } => {
                Verdict::Holds { order: order.map(|order| order.into_iter().map(|at| places[at]).collect()) }
            }
            Verdict::Fails(refutation) => Verdict::Fails(refutation.in_places(places)),
            Verdict::Unknown(why) => Verdict::Unknown(why),
        }
    }
}

impl Refutation {
    /// The few operations that contradict each other, in the order of the history: those of the sentence that says what is
    /// wrong, if there is one.
    pub fn culprits(&self) -> Vec<usize> {
        let mut culprits = self.contradiction.map_or_else(|| self.minimal.clone(), |wrong| wrong.operations());
        culprits.sort_unstable();
        culprits.dedup();
        culprits
    }

    /// The same of operations that have these places in a larger history.
    #[must_use]
    pub fn in_places(self, places: &[usize]) -> Refutation {
        let all = |list: Vec<usize>| list.into_iter().map(|at| places[at]).collect();
        let edge = |edge: Edge| Edge { from: places[edge.from], to: places[edge.to], ..edge };
        Refutation {
            minimal: all(self.minimal),
            longest: all(self.longest),
            stuck: self.stuck.map(|at| places[at]),
            cycle: self.cycle.into_iter().map(edge).collect(),
            contradiction: self.contradiction.map(|contradiction| contradiction.in_places(places)),
        }
    }
}

/// What is wrong with the answers of an object that holds one value at a time, such as a key of a store.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Contradiction {
    /// It found a value that nobody ever wrote, and that was not there at first.
    NeverWritten {
        /// It found the value.
        read: usize,
    },
    /// It found a value and was answered before anybody had been asked to write it.
    NotYetWritten {
        /// It found the value.
        read: usize,
        /// The first that was asked to write it.
        write: usize,
    },
    /// A stale read: it found a value that had been overwritten before it was asked for.
    Stale {
        /// It found the old value. It may have been a compare-and-set.
        read: usize,
        /// It wrote or found a newer value, and was answered before `read` was asked for.
        newer: usize,
        /// Who wrote that newer value, if `newer` only found it.
        overwrote: Option<usize>,
        /// It wrote or found the old value before the newer one was there. Nothing if that was there at first.
        older: Option<usize>,
    },
    /// Two compare-and-sets found the same value, though the first of them replaced it.
    ReplacedTwice {
        /// Who wrote that value. Nothing if it was there at first.
        wrote: Option<usize>,
        /// One of them.
        first: usize,
        /// The other.
        second: usize,
    },
    /// A compare-and-set failed although the expected value was there all the time.
    RefusedWrongly {
        /// The compare-and-set.
        refused: usize,
    },
}

impl Contradiction {
    /// The same of operations that have these places in a larger history.
    #[must_use]
    pub(crate) fn in_places(self, places: &[usize]) -> Contradiction {
        let at = |place: usize| places[place];
        match self {
            Contradiction::NeverWritten { read } => Contradiction::NeverWritten { read: at(read) },
            Contradiction::NotYetWritten { read, write } => {
                Contradiction::NotYetWritten { read: at(read), write: at(write) }
            }
            Contradiction::Stale { read, newer, overwrote, older } => Contradiction::Stale {
                read: at(read),
                newer: at(newer),
                overwrote: overwrote.map(at),
                older: older.map(at),
            },
            Contradiction::ReplacedTwice { wrote, first, second } => {
                Contradiction::ReplacedTwice { wrote: wrote.map(at), first: at(first), second: at(second) }
            }
            Contradiction::RefusedWrongly { refused } => Contradiction::RefusedWrongly { refused: at(refused) },
        }
    }

    /// All operations that it names.
    pub(crate) fn operations(&self) -> Vec<usize> {
        match *self {
            Contradiction::NeverWritten { read } => vec![read],
            Contradiction::NotYetWritten { read, write } => vec![read, write],
            Contradiction::Stale { read, newer, overwrote, older } => {
                older.into_iter().chain(overwrote).chain([newer, read]).collect()
            }
            Contradiction::ReplacedTwice { wrote, first, second } => wrote.into_iter().chain([first, second]).collect(),
            Contradiction::RefusedWrongly { refused } => vec![refused],
        }
    }
}

/// One thing must come before another.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Edge {
    /// What comes first.
    pub from: usize,
    /// What comes after it.
    pub to: usize,
    /// Why.
    pub because: Because,
}

/// Why one operation must come before another.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Because {
    /// The same client asked for it first.
    Session,
    /// It was over before the other began.
    RealTime,
    /// The other read what it wrote.
    ReadFrom,
    /// The other overwrote what it wrote.
    WrittenAfter,
    /// It read what the other overwrote.
    ReadBefore,
}

/// Why nobody knows.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Unknown {
    /// So many steps did not suffice.
    Steps(u64),
    /// So many bytes of memory did not suffice.
    Bytes(usize),
    /// The same value was written twice to one place, and it would matter which of the two was read.
    Ambiguous,
}

impl Localise for Unknown {
    fn localise(&self) -> Bilingual {
        match self {
            Unknown::Steps(steps) => told!("gave up after {steps} steps", "{steps} 步后放弃"),
            Unknown::Bytes(bytes) => told!("gave up at {bytes} bytes of memory", "用到 {bytes} 字节内存时放弃"),
            Unknown::Ambiguous => told!("a value was written twice to one place", "同一处两次写入了同一个值"),
        }
    }
}

impl fmt::Display for Unknown {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.localise().en)
    }
}

/// How much a search may use.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Budget {
    /// So many steps, each some tens of nanoseconds to microseconds.
    pub steps: u64,
    /// So many bytes of memory.
    pub bytes: usize,
}
