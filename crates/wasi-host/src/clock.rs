//! A program's two clocks, in nanoseconds.

use crate::abi::{CallResult, Errno};

/// Each look at the clock takes this long. So two timestamps differ, and a loop that waits for a time ends.
pub const TICK: u64 = 1_000;

/// The monotonic clock starts here, because Go's runtime refuses a clock that shows 0.
const UPTIME: u64 = 1_000_000_000;

/// A timeout beyond this time, which is about 146 years, never expires.
const HORIZON: u64 = 1 << 62;

#[derive(Clone, Copy)]
pub enum ClockId {
    Wall,
    /// Also the clocks of processor time.
    Monotonic,
}

impl ClockId {
    pub fn new(id: u64) -> CallResult<Self> {
        match id {
            0 => Ok(ClockId::Wall),
            1..=3 => Ok(ClockId::Monotonic),
            _ => Err(Errno::Invalid.into()),
        }
    }
}

#[derive(Default)]
pub struct Clock {
    /// On the caller's monotonic clock. Ticks put it a little ahead of the step's time.
    now: u64,
    /// How far the wall clock is ahead of `now`.
    wall_offset: i128,
}

impl Clock {
    pub fn set(&mut self, monotonic: u64, wall: u64) {
        self.now = self.now.max(monotonic);
        self.wall_offset = i128::from(wall) - i128::from(monotonic);
    }

    /// The time on the caller's monotonic clock.
    pub fn now(&self) -> u64 {
        self.now
    }

    pub fn advance(&mut self, span: u64) {
        self.now = self.now.saturating_add(span);
    }

    /// The time as the program sees it.
    pub fn read(&mut self, id: ClockId) -> u64 {
        self.advance(TICK);
        clamp(i128::from(self.now) + self.offset(id))
    }

    /// When a timeout expires, on the caller's clock. It counts from `since`; without that, it is a time on the clock `id`.
    pub fn deadline(&self, id: ClockId, timeout: u64, since: Option<u64>) -> Option<u64> {
        let start = since.map_or(-self.offset(id), i128::from);
        Some(clamp(start + i128::from(timeout))).filter(|&time| time < HORIZON)
    }

    fn offset(&self, id: ClockId) -> i128 {
        match id {
            ClockId::Wall => self.wall_offset,
            ClockId::Monotonic => UPTIME.into(),
        }
    }
}

fn clamp(time: i128) -> u64 {
    time.clamp(0, u64::MAX.into()) as u64
}
