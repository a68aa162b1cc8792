//! Chooses the number of worker threads.

use std::num::NonZeroUsize;
use std::thread::available_parallelism;

/// So many as somebody asked for, or else one for each core.
pub fn threads(asked: Option<NonZeroUsize>) -> usize {
    asked.map_or_else(|| available_parallelism().map_or(1, NonZeroUsize::get), NonZeroUsize::get).min(256)
}
