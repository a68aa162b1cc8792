//! Maps and sets stored as sorted vectors. Look-up is a binary search; insertion and removal shift the later entries.
//!
//! They can replace [`std::collections::BTreeMap`] and [`BTreeSet`](std::collections::BTreeSet), and have the same hash
//! and text form. Trees are faster beyond a few thousand entries, but the state of a process or a monitor holds fewer,
//! or grows at the end. A vector is copied as one block of memory, and needs little code for each key and value type:
//! trees make each protocol a sixth larger in the page.

mod map;
mod set;
#[cfg(test)]
mod tests;

pub use map::{Entries, Entry, Map};
pub use set::Set;

use std::ops::{Bound, RangeBounds};

/// The start and end index of a key range in a sorted vector of `rows` entries.
fn bounds<K>(range: &impl RangeBounds<K>, rows: usize, place: impl Fn(&K) -> Result<usize, usize>) -> [usize; 2] {
    let before = |key| place(key).unwrap_or_else(|at| at);
    let after = |key| place(key).map_or_else(|at| at, |at| at + 1);
    let start = match range.start_bound() {
        Bound::Included(key) => before(key),
        Bound::Excluded(key) => after(key),
        Bound::Unbounded => 0,
    };
    let end = match range.end_bound() {
        Bound::Included(key) => after(key),
        Bound::Excluded(key) => before(key),
        Bound::Unbounded => rows,
    };
    [start, end.max(start)]
}
