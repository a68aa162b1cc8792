//! Busy waiting counts as waiting.
//!
//! A program may yield, look at the clock or try to read in a loop. Simulated time would never pass for it. So after many such
//! calls it is paused, until input comes or a short time has passed. We cannot know which time it waits for: the pauses start
//! short and double, so it is late by at most as long as it has waited, and at most by [`LONGEST_PAUSE`].

use crate::abi::{CallError, CallResult};
use netsplit_wasi_types::Reason;

const SHORTEST_PAUSE: u64 = 1_000_000;
const LONGEST_PAUSE: u64 = 32_000_000;
/// A program that spins for this many nanoseconds while its input waits will never read it.
const PATIENCE: u64 = 3_000_000_000;

/// The weight of idle calls at which the program is paused.
const THRESHOLD: u32 = 10_000;

/// A call that achieved nothing, and its weight. Runtimes look at the clock often while they do real work.
#[derive(Clone, Copy)]
pub enum Idle {
    Yield = 100,
    ClockRead = 1,
}

/// What the program did since it last read, printed a message or really waited.
#[derive(Default)]
pub struct Spin {
    weight: u32,
    /// When the last pause began, and its length.
    pause: Option<(u64, u64)>,
    /// For how long it has left its input unread.
    ignored: u64,
}

impl Spin {
    pub fn count(&mut self, call: Idle) {
        self.weight += call as u32;
    }

    pub fn reset(&mut self) {
        *self = Spin::default();
    }

    /// Pauses the program if it has spun for long enough.
    pub fn check(&mut self, now: u64, has_input: bool) -> CallResult {
        if self.weight < THRESHOLD {
            return Ok(());
        }
        if has_input && let Some((began, length)) = self.pause {
            // A step that comes late is not the program's fault.
            self.ignored += length.min(now - began);
        }
        if self.ignored >= PATIENCE {
            return Err(CallError::Stop(Reason::Deadlocked));
        }
        let length = self.pause.map_or(SHORTEST_PAUSE, |(_, length)| LONGEST_PAUSE.min(2 * length));
        (self.weight, self.pause) = (0, Some((now, length)));
        Err(CallError::Wait(Some(now.saturating_add(length))))
    }
}
