//! Keeps what the nodes log, in case the test fails.

use netsplit_run::program::maelstrom::Test;
use std::collections::VecDeque;

/// So many bytes of standard error are kept, of all nodes together.
const MOST_ERROR_BYTES: usize = 64 << 20;

/// For each node, the end of its standard error.
pub struct StandardErrors(Vec<VecDeque<u8>>);

impl StandardErrors {
    /// Empty ones for the nodes of a test.
    pub fn new(test: &Test) -> StandardErrors {
        StandardErrors(vec![VecDeque::new(); test.nodes as usize])
    }

    /// Adds a line, which has no line break. The oldest bytes give way if the node has written its share.
    pub fn add(&mut self, node: usize, line: &str) {
        let share = MOST_ERROR_BYTES / self.0.len();
        let Some(text) = self.0.get_mut(node) else { return };
        text.extend(line.bytes().chain([b'\n']));
        text.drain(..text.len().saturating_sub(share));
    }

    /// The text of each node.
    pub fn texts(&self) -> impl Iterator<Item = Vec<u8>> {
        self.0.iter().map(|text| text.iter().copied().collect())
    }
}
