//! The reads and writes of a finished transaction. Every transactional store returns them in the `record` field of its
//! answer, where the checker finds them. These stores promise at least snapshot isolation.

use super::kv::Text;
use serde::{Deserialize, Serialize};

/// A finished transaction.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub struct Record {
    /// Its start timestamp, which is unique.
    pub start: u64,
    /// Its commit timestamp; 0 if it wrote nothing.
    pub commit: u64,
    /// The keys that it read, each with the start timestamp of the writer; 0 if there was none.
    pub read: Vec<(Text, u64)>,
    /// The keys that it wrote.
    pub wrote: Vec<Text>,
}
