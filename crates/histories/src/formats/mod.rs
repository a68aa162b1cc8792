//! Reads history files: Jepsen's logs, its EDN histories, and JSON. `docs/histories.md` describes the formats.
//!
//! Files are streamed and not trusted. An error has a line and a column, and a file that is too large to check is
//! rejected before it fills the memory.

mod calls;
mod contents;
pub(crate) mod failed_update;
mod jepsen;
mod maps;
mod names;
mod notation;
mod packed;
mod reading;
mod source;
mod transactions;
mod value;

pub(crate) use calls::Pairing;
pub use calls::{Call, Event};
pub use contents::Contents;
pub use failed_update::failed_update;
pub use names::Names;
pub(crate) use packed::words as packed_words;
pub(crate) use reading::locks;
pub use reading::{History, counters, queues, sets, stores};
pub(crate) use reading::{SetCall, history, unknown};
pub use source::{LONGEST_FILE, Mistake, Position};
pub use transactions::{lists, registers};
pub use value::Value;

use std::io::BufRead;

/// How a history is written down.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Format {
    /// Lines of a Jepsen log, or of its `history.txt`.
    Jepsen,
    /// A Jepsen history in EDN.
    Edn,
    /// JSON objects, one after the other or in an array.
    JsonLines,
}

impl Format {
    /// All there are.
    pub const ALL: [Format; 3] = [Format::Jepsen, Format::Edn, Format::JsonLines];

    /// Its name on the command line.
    pub fn name(self) -> &'static str {
        match self {
            Format::Jepsen => "jepsen",
            Format::Edn => "edn",
            Format::JsonLines => "jsonl",
        }
    }
}

/// So many operations a history has at most.
pub(crate) const MOST_OPERATIONS: usize = 4_000_000;

/// Reads a history, in the format that it looks like if none is given. What did not happen is left out.
pub fn read(format: Option<Format>, from: impl BufRead) -> Result<Vec<Call>, Mistake> {
    let mut calls = read_all(format, from)?;
    calls.retain(|call| !call.failed);
    Ok(calls)
}

/// The same with what did not happen.
pub fn read_all(format: Option<Format>, from: impl BufRead) -> Result<Vec<Call>, Mistake> {
    let contents = Contents::read(format, from)?;
    contents.needs_questions()?;
    Ok(contents.calls)
}
