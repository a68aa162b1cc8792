//! Writes a step's journal. A loop that repeats a call without effect does not make it grow.

use netsplit_wasi_types::{Call, Journal};
use std::collections::BTreeSet;

const MOST_MISSING: usize = 64;

#[derive(Default)]
pub struct JournalWriter {
    pub journal: Journal,
    /// What was synced since the latest change.
    synced: BTreeSet<String>,
    missing: BTreeSet<String>,
}

impl JournalWriter {
    pub fn print(&mut self, lines: usize) {
        if lines > 0 {
            self.journal.calls.push(Call::Print(lines));
        }
    }

    pub fn change(&mut self, call: Call) {
        self.synced.clear();
        self.journal.calls.push(call);
    }

    pub fn sync(&mut self, path: &str) {
        if self.synced.insert(path.to_owned()) {
            self.journal.calls.push(Call::Sync(path.to_owned()));
        }
    }

    pub fn miss(&mut self, path: &str) {
        if self.missing.len() < MOST_MISSING && self.missing.insert(path.to_owned()) {
            self.journal.missing.push(path.to_owned());
        }
    }
}
