//! The circuit breaker (Fowler: CircuitBreaker, after Nygard): a server that keeps failing gets no requests for a
//! while.

use super::Line;
use serde::Serialize;

/// The circuit breaker of a server. As in a fuse box, nothing passes while it is *open*.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum Breaker {
    /// All requests pass; so many have failed in a row.
    Closed(u32),
    /// None does.
    Open,
    /// One may pass as a trial: this attempt, once there is one.
    HalfOpen(Option<u64>),
}

impl Breaker {
    /// Whether a request may pass.
    pub(crate) fn lets_through(&self) -> bool {
        matches!(self, Breaker::Closed(_) | Breaker::HalfOpen(None))
    }
    /// An attempt passes.
    pub(super) fn pass(&mut self, attempt: u64) {
        if *self == Breaker::HalfOpen(None) {
            *self = Breaker::HalfOpen(Some(attempt));
        }
    }
    /// An attempt has ended. Returns the rule by which the breaker opens or closes, if it does.
    pub(super) fn judge(&mut self, attempt: u64, served: bool, limit: u32) -> Option<Line> {
        match self {
            Breaker::Closed(failures) => {
                *failures = if served { 0 } else { failures.saturating_add(1) };
                if served || *failures != limit {
                    return None;
                }
            }
            Breaker::HalfOpen(Some(trial)) if *trial == attempt => {
                if served {
                    *self = Breaker::Closed(0);
                    return Some(Line::CloseBreaker);
                }
            }
            _ => return None, // an attempt from before the rest
        }
        *self = Breaker::Open;
        Some(Line::OpenBreaker)
    }
}
