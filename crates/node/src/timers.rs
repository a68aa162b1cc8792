//! The timers that are set, in the order in which they expire.

use std::collections::BTreeMap;
use std::time::{Duration, Instant};

/// Names a timer, so that it can be cancelled.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct TimerId(Key);

/// The deadline, and a serial number.
type Key = (Duration, u64);

pub(crate) struct Timers<T> {
    /// Times count from here, because an `Instant` would overflow with `Duration::MAX`.
    start: Instant,
    /// The time of the last `expire`.
    expired_before: Duration,
    serial: u64,
    pending: BTreeMap<Key, T>,
}

impl<T> Timers<T> {
    pub fn new() -> Timers<T> {
        Timers { start: Instant::now(), expired_before: Duration::ZERO, serial: 0, pending: BTreeMap::new() }
    }

    pub fn set(&mut self, delay: Duration, value: T) -> TimerId {
        self.serial += 1;
        let key = (self.start.elapsed().saturating_add(delay), self.serial);
        self.pending.insert(key, value);
        TimerId(key)
    }

    pub fn cancel(&mut self, timer: TimerId) {
        self.pending.remove(&timer.0);
    }

    pub fn time_to_next(&self) -> Option<Duration> {
        let (deadline, _) = self.pending.keys().next()?;
        Some(deadline.saturating_sub(self.start.elapsed()))
    }

    /// Marks the timers that are due. One that is set afterwards waits for the next call, even without a delay.
    pub fn expire(&mut self) {
        self.expired_before = self.start.elapsed();
    }

    pub fn pop_expired(&mut self) -> Option<T> {
        let first = self.pending.first_entry()?;
        let (deadline, _) = *first.key();
        if deadline < self.expired_before { Some(first.remove()) } else { None }
    }
}
