//! What a process did in its latest event.

use netsplit_maelstrom::Message;
use std::hash::{Hash, Hasher};
use std::sync::Arc;

/// The messages and logs of one event, as they were written.
#[derive(Clone, Debug, Default)]
pub struct Activity {
    /// The message that arrived.
    pub received: Option<Message>,
    /// The messages that it sent.
    pub sent: Vec<Message>,
    /// The lines of its standard error.
    pub stderr: Vec<Arc<str>>,
}

impl Activity {
    /// The beginning of an event in which this message arrives.
    pub(crate) fn receiving(message: &Message) -> Activity {
        Activity { received: Some(message.clone()), ..Activity::default() }
    }
}

/// It follows from the process's state and input, which a run's hash has already.
impl Hash for Activity {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}
