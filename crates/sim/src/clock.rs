//! A node's own clock: it may be set wrong and run too fast or too slow.

use crate::time::{Span, Time};

/// How a node's clock differs from the world's time.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Clock {
    /// The reading at the last adjustment, in nanoseconds.
    shown: u64,
    /// The world's time at the last adjustment.
    since: Time,
    /// The sum of all offsets so far, in nanoseconds; negative if the clock was set back.
    set: i64,
    /// How much too fast it runs, in parts per million; negative for too slow.
    drift: i32,
}

const MILLION: i64 = 1_000_000;

impl Clock {
    /// The largest drift in either direction, in parts per million: 50 %.
    pub const MAX_DRIFT: i32 = 500_000;

    /// The clock's reading at world time `now`.
    pub fn read(&self, now: Time) -> Time {
        if self.drift == 0 && self.since == Time::ZERO {
            return Time(self.shown.saturating_add(now.0));
        }
        Time(self.shown).add_scaled(now.since(self.since), self.pace())
    }

    /// The monotonic reading: it includes drift, but no offsets.
    pub fn counted(&self, now: Time) -> Span {
        Span(self.read(now).0.saturating_add_signed(-self.set))
    }

    /// The world time that passes while this clock advances by `local`.
    pub fn world_span(&self, local: Span) -> Span {
        if self.drift == 0 { local } else { local.scale(MILLION as u64, self.pace()) }
    }

    /// Sets it forward or back by an offset in nanoseconds, and to a new drift. It never shows less than zero.
    pub(crate) fn adjust(&mut self, now: Time, offset: i64, drift: i32) {
        let before = self.read(now).0;
        self.shown = before.saturating_add_signed(offset);
        self.set += self.shown as i64 - before as i64;
        self.since = now;
        self.drift = drift.clamp(-Self::MAX_DRIFT, Self::MAX_DRIFT);
    }

    /// How much too fast it runs, in parts per million.
    pub fn drift(&self) -> i32 {
        self.drift
    }

    fn pace(&self) -> u64 {
        (MILLION + i64::from(self.drift)) as u64
    }
}

impl Time {
    fn add_scaled(self, span: Span, per_million: u64) -> Time {
        self + span.scale(per_million, MILLION as u64)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_clock_drifts_from_where_it_was_set() {
        let mut clock = Clock::default();
        let second = |n: u64| Time(n * 1_000_000_000);
        assert_eq!(clock.read(second(3)), second(3));
        clock.adjust(second(10), 2_000_000_000, 100_000);
        assert_eq!(clock.read(second(10)), second(12));
        assert_eq!(clock.read(second(20)), second(23));
        assert_eq!(clock.world_span(Span::millis(110)), Span::millis(100));
        assert_eq!(clock.counted(second(20)), Span::secs(21));
        clock.adjust(second(20), -60_000_000_000, 0);
        assert_eq!(clock.read(second(21)), second(1));
        assert_eq!(clock.counted(second(21)), Span::secs(22), "whatever it was set to");
    }
}
