//! Crashes in the middle of a handler, and power cuts. Only people's own programs have them: any other process changes its disk
//! in one step, before it sends anything.
//!
//! A handler takes no time, so such a crash comes after it, and takes back its later effects. Nobody can tell the
//! difference, as long as the node has had no other input and its messages have not left. And whoever plans the crash has
//! seen the handler already.

use serde::{Deserialize, Serialize};

/// How a node crashes. The default is an ordinary crash.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct CrashMode {
    /// Only so many effects of its latest handler have happened; more, if a later one is a message that has left.
    pub effects: Option<u16>,
    /// In place of that, it falls at the nth point, from 1, at which the handler has emptied a file and not yet written it, or at
    /// the last one if there are fewer. Stored runs count emptying and writing as one effect, so these points have numbers of their own.
    pub emptied: Option<u16>,
    /// If it is a power cut: the seed of what it loses. With 0, that is everything that was not synced.
    pub power_cut: Option<u32>,
}

impl CrashMode {
    /// Whether the node crashes between two handlers, and keeps all that it has written.
    pub fn is_ordinary(self) -> bool {
        self == CrashMode::default()
    }
}
