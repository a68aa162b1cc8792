//! What a transaction did, as the answer to it says. Every store with transactions says it in this way, as the field `record`:
//! then they are judged. They promise snapshot isolation at least.

use super::kv::Text;
use serde::{Deserialize, Serialize};

/// A transaction that is over.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub struct Record {
    /// When it began: no other one began then.
    pub start: u64,
    /// When it took effect; 0 if it wrote nothing.
    pub commit: u64,
    /// What it read, and when the transaction began that had written that; 0 if none had.
    pub read: Vec<(Text, u64)>,
    /// What it wrote.
    pub wrote: Vec<Text>,
}
