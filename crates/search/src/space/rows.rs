//! Stores configurations in a flat array. There are millions, so none has an allocation of its own.

/// Some configurations, all of so many words.
#[derive(Clone, Debug, Default)]
pub struct Rows {
    words: Vec<u32>,
    /// The digest of each.
    pub digests: Vec<u64>,
    /// How each was reached: from which configuration of the level before, and by which of its events.
    pub steps: Vec<(u32, u32)>,
}

impl Rows {
    /// How many there are.
    pub fn len(&self) -> usize {
        self.digests.len()
    }
    /// One of them.
    pub fn row(&self, at: usize) -> &[u32] {
        let width = self.words.len() / self.len();
        &self.words[at * width..][..width]
    }
    /// So many bytes they take.
    pub fn bytes(&self) -> usize {
        4 * self.words.capacity() + 8 * self.digests.capacity() + 8 * self.steps.capacity()
    }
    /// Adds one.
    pub fn push(&mut self, words: &[u32], digest: u64, step: (u32, u32)) {
        self.words.extend_from_slice(words);
        self.digests.push(digest);
        self.steps.push(step);
    }
}
