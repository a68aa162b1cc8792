//! The reading that is open. The current run is the figure of its open part.

use netsplit_run::chapter::Reading;
use netsplit_teaching::course::Chapter;

pub(crate) struct OpenChapter {
    pub chapter: &'static Chapter,
    pub reading: Reading,
    /// The place of the open part, from 0.
    pub place: usize,
}

impl OpenChapter {
    pub fn is_at_end(&self) -> bool {
        self.place + 1 == self.reading.parts.len()
    }
}
