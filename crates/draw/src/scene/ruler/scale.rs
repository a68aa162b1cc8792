//! Where a time is on a ruler. The scale keeps its length, and slides once true time has reached its place on it.

use crate::geometry::Rect;
use crate::scale::round_step;
use netsplit_protocols::picture::Ruler;
use netsplit_sim::Time;
use std::ops::Range;

/// Marks are at least so many pixels apart, unless the scale is short.
const APART: f64 = 140.0;
const MILLISECOND: f64 = 1e6;

pub(super) struct TimeScale {
    /// The box of all lanes.
    pub plot: Rect,
    /// The time at its left edge, in nanoseconds. It is negative while a clock's range may begin before the run.
    start: f64,
    /// In nanoseconds.
    length: f64,
}

impl TimeScale {
    /// It shows the `times` that a note asks for, as long as now is among them, and as far back as the ruler knows.
    pub fn new(ruler: &Ruler, times: Option<&Range<Time>>, plot: Rect) -> TimeScale {
        let doubt = ruler.lanes.iter().filter_map(|lane| lane.doubt).max().map_or(0.0, |doubt| doubt.0 as f64);
        let start = (ruler.now.0 as f64 - ruler.past.0 as f64).max(-doubt);
        if let Some(times) = times.filter(|times| times.contains(&ruler.now)) {
            let first = if times.start == Time::ZERO { start } else { start.max(times.start.0 as f64) };
            return TimeScale { plot, start: first, length: (times.end.0 as f64 - first).max(MILLISECOND) };
        }
        TimeScale { plot, start, length: (ruler.past.0 as f64 + ruler.future.0 as f64).max(MILLISECOND) }
    }

    /// The place of a time, or of the nearer edge if it lies outside.
    pub fn x(&self, time: Time) -> f64 {
        self.x_of_nanos(time.0 as f64)
    }
    pub fn x_unclamped(&self, time: Time) -> f64 {
        self.plot.at(self.share(time.0 as f64), 0.0).x
    }
    pub fn x_of_nanos(&self, nanos: f64) -> f64 {
        self.plot.at(self.share(nanos).clamp(0.0, 1.0), 0.0).x
    }
    /// 0 at the left edge, and 1 at the right.
    pub fn share(&self, nanos: f64) -> f64 {
        (nanos - self.start) / self.length
    }
    pub fn shows(&self, time: Time) -> bool {
        (0.0..=1.0).contains(&self.share(time.0 as f64))
    }

    /// The places and labels of round times. They are in milliseconds, as stamps and clocks are.
    pub fn marks(&self) -> impl Iterator<Item = (f64, String)> {
        let step = round_step((self.length * (APART / self.plot.size.x.max(APART)).min(0.25)).max(MILLISECOND));
        let first = (self.start.max(0.0) / step as f64).ceil() as u64;
        let times = (first..).map_while(move |nth| nth.checked_mul(step));
        let times = times.take_while(|time| self.share(*time as f64) <= 1.0);
        times.map(|time| (self.x(Time(time)), format!("{} ms", time / 1_000_000)))
    }
}
