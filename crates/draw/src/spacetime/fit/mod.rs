//! Chooses the visible time range. A short run is shown whole until somebody pans or zooms. Whenever a whole run is shown,
//! its long idle stretches are folded; they stay folded while one looks closer.

mod steps;

use super::SpaceTimeView;
use super::activity::{Activity, Forecast, horizon};
use super::lit::Lit;
use crate::Glance;
use crate::axis::{Axis, TICK};
use crate::folds::{FoldedScale, Folds, Idle};
use crate::window::Window;
use netsplit_run::Session;
use netsplit_sim::{EventId, Time};

/// How wide the columns of a logical axis are at first, in pixels.
const TICKS: f64 = 22.0;
/// In the large diagram, an event of a long run has at first about so many pixels of the axis...
const ROOM: f64 = 13.0;
/// ...unless less than so many seconds of watching would be in view.
const LEAST_WATCHED: f64 = 1.5;
/// The room beside a whole run, in pixels: half a stamp...
const MARGIN: f64 = 44.0;
/// ...but at most this share of the width.
const MOST_MARGIN: f64 = 0.1;

/// Whether the run is shown whole.
#[derive(Default)]
pub struct Fit {
    /// What the forecast depends on: the number of interventions, the time of the last, and whether the end is recorded.
    basis: Option<(usize, Option<Time>, bool)>,
    forecast: Forecast,
    /// Whether somebody has chosen another range.
    is_released: bool,
    /// How many entries the clocks had when some were last in view.
    entries: usize,
}

impl Fit {
    /// Makes a new forecast at the next frame.
    pub fn forget(&mut self) {
        self.basis = None;
    }
    /// Leaves the range to the person.
    pub fn release(&mut self) {
        self.is_released = true;
    }
    /// Whether the whole run is kept in view.
    pub fn is_whole(&self) -> bool {
        self.forecast.is_short && !self.is_released
    }
    /// How many events the run will have, if it is short.
    pub fn events(&self) -> Option<u32> {
        self.forecast.is_short.then_some(self.forecast.activity.events)
    }
}

impl SpaceTimeView {
    /// Where times are.
    pub(super) fn scale(&self) -> FoldedScale<'_> {
        FoldedScale { places: self.window.scale, folds: &self.folds }
    }
    /// A time as the window counts it.
    pub(super) fn folded(&self, time: Time) -> Time {
        Time(self.folds.place(time.0 as f64).round() as u64)
    }

    /// The range with which a long run begins.
    pub(super) fn open(&mut self, session: &dyn Session, left: f64, width: f64) {
        let (pace, Activity { end, events, .. }) = (session.scenario().pace.0 as f64, &self.fit.forecast.activity);
        let readable = end.0 as f64 / f64::from(*events).max(1.0) * width / ROOM;
        let span = match self.axis() {
            Axis::Physical if self.is_large && readable > 0.0 => {
                readable.clamp(LEAST_WATCHED * pace, Window::AT_FIRST * pace)
            }
            Axis::Physical => Window::AT_FIRST * pace,
            Axis::Logical => width / TICKS * TICK.0 as f64,
        };
        (self.window, self.folds) = (Window::opening(span / Window::AT_FIRST, left, width), Folds::default());
        self.window.nearest = self.axis().nearest();
    }

    /// Keeps the range and the folds right for the run as it is.
    pub(super) fn keep_fit(&mut self, glance: &Glance) {
        let (session, trace) = (glance.session, glance.session.trace());
        if self.printed.is_some() {
            return;
        }
        if glance.contrast.is_some() {
            // One run may be busy where the other is idle.
            self.fit.release();
            return self.unfold(|_| false);
        }
        self.look_ahead(session);
        if self.topic.is_some() {
            return self.fit_steps();
        }
        if self.fit.is_whole() && self.is_illustration && self.axis() == Axis::Physical {
            return self.show_so_far(self.illustrated_until(glance));
        }
        if self.fit.is_whole() {
            let activity = self.fit.forecast.activity.clone();
            return self.show_activity(&activity, activity.end, session);
        }
        let gaps = glance.lit.filter(|_| self.folds.stretches().next().is_some()).map(|lit| lit.gaps(trace));
        self.unfold(|it| it.events(trace) == 0 || gaps.as_ref().is_some_and(|gaps| gaps.contains(&it)));
    }

    /// Brings the forecast up to date. A run that is no longer short is followed as any other.
    fn look_ahead(&mut self, session: &dyn Session) {
        let (done, was_whole) = (session.interventions(), self.fit.is_whole());
        let is_first = self.fit.basis.is_none() && self.fit.forecast == Forecast::default();
        let is_recorded = session.recorded_until() >= horizon(session);
        let basis = Some((done.len(), done.last().map(|it| it.when.at), is_recorded));
        let goes_on = self.fit.forecast.stops_early && session.trace().len() > self.fit.forecast.activity.events;
        if self.fit.basis != basis || goes_on {
            (self.fit.basis, self.fit.forecast) = (basis, Forecast::of(session));
        }
        self.fit.forecast.is_short &= session.trace().len() <= self.fit.forecast.activity.events;
        let is_known = self.fit.forecast.activity.events > 0;
        if !self.fit.is_whole() && (was_whole || (is_first && is_known && !self.fit.is_released)) {
            self.open(session, self.window.scale.left, self.window.scale.width);
        }
    }

    /// Shows all that is recorded. Of a short run it also shows the room for what is to come.
    pub fn zoom_out(&mut self, session: &dyn Session) {
        self.index.read(session, &self.showing, &self.tracks);
        self.look_ahead(session);
        if self.topic.is_some() {
            return self.show_all_steps();
        }
        self.fit.is_released = !self.fit.forecast.is_short;
        let (activity, most) = match self.fit.is_whole() {
            true => (self.fit.forecast.activity.clone(), Time::NEVER),
            false => (self.index.activity().clone(), session.recorded_until()),
        };
        self.show_activity(&activity, activity.end.min(most), session);
    }

    /// Shows a run that is busy until `end`.
    fn show_activity(&mut self, activity: &Activity, end: Time, session: &dyn Session) {
        let (width, now) = (self.window.scale.width, session.recorded_until().max(session.cursor().time));
        let end = if end == Time::ZERO { Time(session.scenario().pace.0) } else { end };
        let last = match self.axis() {
            Axis::Physical => {
                self.folds = Folds::choose(&activity.idle, end, now, activity.events, width);
                let with_tail = self.folds.place(end.0 as f64) + self.folds.length();
                if self.fit.is_whole() { with_tail } else { self.folds.place(now.max(end).0 as f64) }
            }
            Axis::Logical => (f64::from(activity.lamport) + 0.5) * TICK.0 as f64,
        };
        let margin = (MARGIN / width).min(MOST_MARGIN);
        let span = last.max(1_000.0) / (1.0 - 1.5 * margin);
        self.window.fit(-margin * span, (1.0 - margin) * span);
        self.window.look_aside();
    }

    /// Spreads a short run up to `end` over the width, with room for the labels of its first and last events.
    fn show_so_far(&mut self, end: Time) {
        let (width, activity) = (self.window.scale.width, &self.fit.forecast.activity);
        let idle = Vec::from_iter(activity.idle.iter().copied().filter(|it| it.to <= end));
        self.folds = Folds::choose(&idle, end, end, self.done, width);
        let margin = (MARGIN / width).min(MOST_MARGIN);
        let span = self.folds.place(end.0 as f64).max(1_000.0) / (1.0 - 2.5 * margin);
        self.window.fit(-margin * span, (1.0 - margin) * span);
        self.window.look_aside();
    }

    /// Shows a range of time, given in nanoseconds.
    pub(super) fn show_times(&mut self, from: f64, to: f64) {
        self.fit.release();
        self.window.show(self.folds.place(from), self.folds.place(to));
    }

    /// Unfolds the stretches for which `stays` is false. The same times stay in view.
    pub(super) fn unfold(&mut self, stays: impl Fn(Idle) -> bool) {
        if self.folds.stretches().all(&stays) {
            return;
        }
        let places = self.window.scale;
        let times = [places.from, places.from + places.span()].map(|place| self.folds.time(place));
        self.folds.retain(stays);
        self.window.fit(self.folds.place(times[0]), self.folds.place(times[1]));
    }

    /// Brings what stands out into view: by moving there, if it has room, and else by folding and zooming out.
    pub fn bring(&mut self, lit: &Lit, session: &dyn Session) {
        let (axis, row) = (self.axis(), |event: &EventId| session.trace().event(*event));
        let places = || lit.events().iter().filter_map(|event| self.index.place_of(session.trace(), *event));
        let (Some(first), Some(last)) = (places().min(), places().max()) else { return };
        for lane in lit.events().iter().filter_map(|event| self.tracks.lane(row(event)?.somewhere()?)) {
            self.lanes.reveal(lane);
        }
        if self.topic.is_some() {
            return self.window.follow();
        }
        let gaps = lit.gaps(session.trace());
        if axis == Axis::Physical && !gaps.is_empty() && !self.fit.is_whole() {
            // The polls and heartbeats between the steps of an explanation are folded like idle time.
            self.folds = Folds::choose(&gaps, last, last, lit.events().len() as u32, self.window.scale.width);
            let (from, to) = (self.folds.place(first.0 as f64), self.folds.place(last.0 as f64));
            let margin = (to - from).max(1_000.0) * MOST_MARGIN / 2.0;
            self.fit.release();
            self.window.fit(from - margin, to + margin);
            return self.window.look_aside();
        }
        let ends = |view: &SpaceTimeView| (view.folds.place(first.0 as f64), view.folds.place(last.0 as f64));
        let (from, to) = ends(self);
        if to - from > self.window.scale.span() * 0.8 {
            self.zoom_out(session);
            let (from, to) = ends(self);
            let margin = (to - from) * 0.15;
            if !self.fit.is_whole() {
                self.show_times(self.folds.time((from - margin).max(0.0)), self.folds.time(to + margin));
            }
        } else {
            self.window.reveal(Time(((from + to) / 2.0) as u64));
        }
        self.window.look_aside();
    }
}

#[cfg(test)]
mod tests;
