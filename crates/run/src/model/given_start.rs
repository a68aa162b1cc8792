//! The cells of a scenario's `[start]` table.

use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// The state that the nodes start from. [`start_of`](crate::start_table::start_of) gives it by the nodes' numbers.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct GivenStart {
    /// The cells of the whole run, by column.
    pub shared: BTreeMap<String, String>,
    /// The cells of each node, by its name and then by column.
    pub rows: BTreeMap<String, BTreeMap<String, String>>,
}

impl GivenStart {
    /// Whether the nodes start as they always do.
    pub(crate) fn is_empty(&self) -> bool {
        self.shared.is_empty() && self.rows.is_empty()
    }
}
