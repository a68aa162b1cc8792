//! Assigns numbers to clients that have names in the file.

use super::{Event, Value};
use indexmap::IndexSet;
use rustc_hash::FxBuildHasher;

/// The names of clients.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Names(IndexSet<String, FxBuildHasher>);

/// Numbers from here on stand for names, and so many do: more than a history has events.
const FIRST: i64 = Event::NOBODY + 1;
const MOST: i64 = 1 << 32;

const ANONYMOUS: &str = "the unnamed client";

impl Names {
    /// The number of a process.
    pub(super) fn number(&mut self, process: &Value) -> i64 {
        match process {
            Value::Int(number) if *number >= FIRST + MOST => *number,
            named => FIRST + self.0.insert_full(named.plain()).0 as i64,
        }
    }

    /// The number of the one client of a file that names no process.
    pub(super) fn anonymous(&mut self) -> i64 {
        FIRST + self.0.insert_full(ANONYMOUS.to_owned()).0 as i64
    }

    /// Whether the file names no process.
    pub(super) fn has_anonymous(&self) -> bool {
        self.0.contains(ANONYMOUS)
    }

    /// The name of a client, if it has one.
    pub fn get(&self, process: i64) -> Option<&str> {
        let place = usize::try_from(process.checked_sub(FIRST)?).ok()?;
        self.0.get_index(place).map(String::as_str)
    }

    /// What a client is called: `process 3`, or its name.
    pub fn client(&self, process: i64) -> String {
        self.get(process).map_or_else(|| format!("process {process}"), str::to_owned)
    }
}
