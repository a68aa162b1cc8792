//! The work that an event takes. It depends on the script and the event alone, not on the platform or on what
//! checkpoints share, so a run reaches its limits at the same event everywhere.

use std::hash::{Hash, Hasher};
use std::ops::AddAssign;

/// The work of one event.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Cost {
    /// The steps of the interpreter, without copying.
    pub steps: u64,
    /// The most parts that changes of variables can have copied.
    pub copied: u64,
    /// The number of messages sent.
    pub messages: u64,
    /// The parts of the messages that were sent and received. Each is hashed and measured.
    pub carried: u64,
    /// Whether it ended at the limit on its steps, on the size of a value or a node, or on timers.
    pub exceeds_limit: bool,
}

impl AddAssign for Cost {
    fn add_assign(&mut self, more: Cost) {
        self.steps += more.steps;
        self.copied += more.copied;
        self.messages += more.messages;
        self.carried += more.carried;
        self.exceeds_limit |= more.exceeds_limit;
    }
}

/// It is no part of a node's state.
impl Hash for Cost {
    fn hash<H: Hasher>(&self, _state: &mut H) {}
}
