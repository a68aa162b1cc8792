//! The replicated state machine, and the answers of `lin-kv`.

use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};

/// Maelstrom's codes for requests that certainly had no effect.
pub enum Refusal {
    NodeNotFound = 1,
    Unavailable = 11,
    KeyDoesNotExist = 20,
    PreconditionFailed = 22,
}

impl Refusal {
    pub fn body(self) -> Value {
        json!({ "type": "error", "code": self as u8 })
    }
}

/// A write, or with `expected` a compare-and-set.
#[derive(Serialize, Deserialize)]
pub struct Write {
    pub key: i64,
    pub expected: Option<i64>,
    pub value: i64,
}

#[derive(Default)]
pub struct Store {
    values: BTreeMap<i64, i64>,
    applied_requests: BTreeSet<String>,
}

impl Store {
    pub fn read(&self, key: i64) -> Value {
        match self.values.get(&key) {
            Some(value) => json!({ "value": value }),
            None => Refusal::KeyDoesNotExist.body(),
        }
    }

    /// Returns the answer, unless the request was applied before. The network may duplicate a proposal on its way to
    /// the leader, and then the log holds it twice.
    pub fn apply(&mut self, request: &str, write: Write) -> Option<Value> {
        if !self.applied_requests.insert(request.to_owned()) {
            return None;
        }
        Some(match (write.expected, self.values.get(&write.key)) {
            (Some(_), None) => Refusal::KeyDoesNotExist.body(),
            (Some(expected), Some(&actual)) if expected != actual => Refusal::PreconditionFailed.body(),
            _ => {
                self.values.insert(write.key, write.value);
                json!({})
            }
        })
    }
}
