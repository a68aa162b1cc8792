//! Folds long idle stretches out of a time axis. A *place* is a position on the folded axis, in nanoseconds: outside the
//! folds it grows as time does, and each fold has the same short length.

use super::axis::Axis;
use super::scale::Scale;
use netsplit_sim::{Span, Time, Trace};

/// A stretch is folded if it is at least this share of all that stays unfolded.
const LONG: f64 = 1.0 / 3.0;
/// With one fold, the rest of the axis is about so many times as long as the fold.
const REST: f64 = 14.0;
/// Less than this is never left unfolded, in nanoseconds.
const LEAST: f64 = 1_000.0;
/// Any number of breaks is worth it if the rest is then shown so many times as large.
const GREAT_GAIN: f64 = 12.0;
/// Otherwise there is one break at most for so many pixels...
const BREAK_ROOM: f64 = 200.0;
/// ...and the rest must be shown so many times as large...
const GAIN: f64 = 5.0;
/// ...or so many times, if events are crowded without folds.
const CROWDED_GAIN: f64 = 1.5;
/// Events are crowded if each has less than this, in pixels.
const CROWDED: f64 = 14.0;

/// A stretch of time without events, and without a message of the usual latency in flight. While a failure is explained,
/// only its events count.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct Idle {
    pub from: Time,
    pub to: Time,
}

impl Idle {
    pub fn length(self) -> Span {
        self.to.since(self.from)
    }
    /// How many events are strictly inside it.
    pub(crate) fn events(self, trace: &Trace) -> u32 {
        trace.first_after(Time(self.to.0.saturating_sub(1))).saturating_sub(trace.first_after(self.from))
    }
}

/// The folded stretches of an axis.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Folds {
    /// In order, each with the place where it begins.
    all: Vec<(Idle, f64)>,
    /// The length of each on the axis, in nanoseconds.
    length: f64,
}

impl Folds {
    /// The folds that make a run of so many `events` readable on `width` pixels. `idle` has its longest idle stretches, the
    /// longest first. It is busy until `end`, and idle from there to `now`.
    pub fn choose(idle: &[Idle], end: Time, now: Time, events: u32, width: f64) -> Folds {
        let (whole, room) = (end.0 as f64, width / f64::from(events.max(1)));
        let (mut count, mut rest, mut left) = (0, whole, whole);
        for (folded, stretch) in (1_usize..).zip(idle) {
            left -= stretch.length().0 as f64;
            let gain = whole / left.max(LEAST);
            let usual = if room / gain < CROWDED { CROWDED_GAIN } else { GAIN };
            let wanted = if folded as f64 * BREAK_ROOM > width { GREAT_GAIN } else { usual };
            if left >= LEAST && stretch.length().0 as f64 >= LONG * left && gain >= wanted {
                (count, rest) = (folded, left);
            }
        }
        let length = rest.max(LEAST) / (REST + count as f64 / 2.0);
        let mut folds = Folds { all: Vec::new(), length };
        let tail = Some(Idle { from: end, to: now }).filter(|tail| tail.length().0 as f64 > length);
        idle[..count].iter().copied().chain(tail).for_each(|stretch| folds.insert(stretch));
        folds
    }

    fn insert(&mut self, stretch: Idle) {
        self.all.insert(self.all.partition_point(|(other, _)| *other < stretch), (stretch, 0.0));
        self.lay_out();
    }

    fn lay_out(&mut self) {
        let mut saved = 0.0;
        for (stretch, place) in &mut self.all {
            *place = stretch.from.0 as f64 - saved;
            saved += stretch.length().0 as f64 - self.length;
        }
    }

    /// Unfolds the stretches for which `stays` is false.
    pub fn retain(&mut self, stays: impl Fn(Idle) -> bool) {
        self.all.retain(|(stretch, _)| stays(*stretch));
        self.lay_out();
    }

    /// The folded stretches, in order.
    pub fn stretches(&self) -> impl Iterator<Item = Idle> + '_ {
        self.all.iter().map(|(stretch, _)| *stretch)
    }

    /// The length of a fold on the axis, in nanoseconds.
    pub fn length(&self) -> f64 {
        self.length
    }

    /// The place of a time. Both are in nanoseconds, and may be negative.
    pub fn place(&self, time: f64) -> f64 {
        let before = &self.all[..self.all.partition_point(|(stretch, _)| stretch.from.0 as f64 <= time)];
        let Some((stretch, place)) = before.last() else { return time };
        let share = ((time - stretch.from.0 as f64) / stretch.length().0 as f64).min(1.0);
        place + share * self.length + (time - stretch.to.0 as f64).max(0.0)
    }

    /// The time at a place.
    pub fn time(&self, place: f64) -> f64 {
        let before = &self.all[..self.all.partition_point(|(_, begin)| *begin <= place)];
        let Some((stretch, begin)) = before.last() else { return place };
        let share = ((place - begin) / self.length).min(1.0);
        stretch.from.0 as f64 + share * stretch.length().0 as f64 + (place - begin - self.length).max(0.0)
    }
}

/// Converts between times and pixels on a folded axis.
#[derive(Clone, Copy)]
pub struct FoldedScale<'a> {
    /// Converts between places and pixels.
    pub places: Scale,
    pub folds: &'a Folds,
}

impl<'a> FoldedScale<'a> {
    /// Where a time is.
    pub fn x(&self, time: Time) -> f64 {
        self.places.left + (self.folds.place(time.0 as f64) - self.places.from) / self.places.per_pixel
    }
    /// The time at `x`, in nanoseconds. It is negative before the run.
    pub fn nanos(&self, x: f64) -> f64 {
        self.folds.time(self.places.from + (x - self.places.left) * self.places.per_pixel)
    }
    /// The time at `x`.
    pub fn time(&self, x: f64) -> Time {
        Time(self.nanos(x).max(0.0) as u64)
    }
    /// The first and the last visible time.
    pub fn visible(&self) -> (Time, Time) {
        (self.time(self.places.left), self.time(self.places.left + self.places.width))
    }

    /// The folds whose middles are in view, each with that middle.
    pub fn breaks(self) -> impl Iterator<Item = (Idle, f64)> + use<'a> {
        let middles = self.folds.stretches().map(move |it| (it, (self.x(it.from) + self.x(it.to)) / 2.0));
        middles.filter(move |(_, x)| (0.0..=self.places.width).contains(&(x - self.places.left)))
    }

    /// The marks in view, at round times and at least `apart` pixels from each other. None is inside a fold.
    pub fn marks(&self, axis: Axis, apart: f64) -> Vec<(Time, f64)> {
        let (step, (first, last)) = (axis.step(&self.places, apart).0, self.visible());
        let begins = [Time::ZERO].into_iter().chain(self.folds.stretches().map(|it| it.to));
        let ends = self.folds.stretches().map(|it| it.from).chain([Time::NEVER]);
        let mut marks: Vec<(Time, f64)> = Vec::new();
        for (begin, end) in begins.zip(ends) {
            for time in (begin.max(first).0.div_ceil(step)..=end.min(last).0 / step).map(|nth| Time(nth * step)) {
                if marks.last().is_none_or(|(_, before)| self.x(time) - before >= apart - 0.5) {
                    marks.push((time, self.x(time)));
                }
            }
        }
        marks
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const MS: u64 = 1_000_000;

    fn idle(from: u64, to: u64) -> Idle {
        Idle { from: Time(from * MS), to: Time(to * MS) }
    }
    /// 23 ms of work, ten idle seconds, and 7 ms more.
    fn story() -> Folds {
        Folds::choose(&[idle(23, 10_023), idle(5, 6)], Time(10_030 * MS), Time(10_030 * MS), 30, 900.0)
    }

    #[test]
    fn a_long_idle_stretch_is_folded_and_a_short_one_is_not() {
        let folds = story();
        assert_eq!(folds.stretches().collect::<Vec<_>>(), [idle(23, 10_023)]);
        let share = folds.place(23e6) / folds.place(10_030e6);
        assert!(share > 0.7, "the first 23 ms have {share} of the axis");
    }

    #[test]
    fn places_grow_with_time_and_lead_back_to_it() {
        let folds = Folds::choose(&[idle(500, 9_000), idle(10, 490)], Time(9_010 * MS), Time(20_000 * MS), 30, 900.0);
        assert_eq!(folds.stretches().collect::<Vec<_>>(), [idle(10, 490), idle(500, 9_000), idle(9_010, 20_000)]);
        let times: Vec<f64> = (-10..21_000).map(|ms| f64::from(ms) * 1e6).collect();
        assert!(times.windows(2).all(|pair| folds.place(pair[0]) < folds.place(pair[1])));
        assert!(times.iter().all(|time| (folds.time(folds.place(*time)) - time).abs() < 1.0));
        assert!((folds.place(500e6) - folds.place(490e6) - 10e6).abs() < 1.0, "busy time keeps its length");
    }

    #[test]
    fn a_run_that_can_be_read_has_no_breaks() {
        let choose =
            |events| Folds::choose(&[idle(100, 200), idle(0, 40)], Time(200 * MS), Time(200 * MS), events, 800.0);
        assert_eq!((choose(9).stretches().count(), choose(40).stretches().count()), (0, 2));
    }

    #[test]
    fn marks_are_apart_and_outside_the_folds() {
        let folds = story();
        let scale = FoldedScale { places: Scale::over(0.0, folds.place(10_030e6), 50.0, 900.0), folds: &folds };
        let marks = scale.marks(Axis::Physical, 96.0);
        let times: Vec<u64> = marks.iter().map(|(time, _)| time.0 / MS).collect();
        assert_eq!(times[..6], [0, 5, 10, 15, 20, 10_025]);
        assert!(marks.windows(2).all(|pair| pair[1].1 - pair[0].1 >= 95.5));
        let [(stretch, x)] = scale.breaks().collect::<Vec<_>>()[..] else { panic!("there is one break") };
        assert!(stretch.from < scale.time(x) && scale.time(x) < stretch.to);
    }
}
