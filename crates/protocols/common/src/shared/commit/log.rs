//! Queries on a commit log: the records that a process forces to disk, which are all that survives a crash.

use super::{Outcome, Txn};
use netsplit_sim::Cell;

/// A record of a log.
pub trait Record {
    /// The transaction it is about.
    fn txn(&self) -> Txn;
    /// The transaction's outcome, if this record holds one.
    fn decided(&self) -> Option<Outcome>;
    /// The letter that stands for this kind of record in the display.
    fn letter(&self) -> char;
    /// Whether this record finishes the transaction at this node.
    fn closes(&self) -> bool {
        self.decided().is_some()
    }
}

/// How a transaction ended, if the log says so.
pub fn outcome<R: Record>(log: &[R], txn: Txn) -> Option<Outcome> {
    log.iter().rev().filter(|record| record.txn() == txn).find_map(R::decided)
}

/// The last decided transaction in a log, and its outcome.
pub fn last<R: Record>(log: &[R]) -> Option<(Txn, Outcome)> {
    log.iter().rev().find_map(|record| Some((record.txn(), record.decided()?)))
}

/// The outcome of the last decided transaction, as a badge.
pub fn badge<R: Record>(log: &[R]) -> Option<&'static str> {
    last(log).map(|(_, outcome)| match outcome {
        Outcome::Committed => "COMMITTED",
        Outcome::Aborted => "ABORTED",
    })
}

/// How many records are shown: the last ones.
const SHOWN: usize = 12;

/// The last records of a log as cells, and the number of records before them. A record that finishes a transaction is
/// drawn solid.
pub fn strip<R: Record>(log: &[R]) -> (Vec<Cell>, u64) {
    let start = log.len().saturating_sub(SHOWN);
    let cell = |record: &R| {
        let (number, letter) = (record.txn().0, record.letter());
        Cell { tone: u64::from(number), solid: record.closes(), text: format!("{letter}{number}") }
    };
    (log[start..].iter().map(cell).collect(), start as u64)
}
