//! When a run is busy and when it is idle: as far as it is recorded, and for a short run up to its end.

use super::steps::Topic;
use crate::folds::Idle;
use netsplit_run::{Capabilities, Progress, Session};
use netsplit_sim::{Fork, Span, Time, Trace};

/// A run of at most so many events is short: the diagram shows it whole.
pub const SHORT: u32 = 140;
/// So many of the longest idle stretches are kept, so no axis has more folds.
const MOST_IDLE: usize = 24;
/// A message keeps the run busy for at most so many times the mean latency. One that is held back can cross a fold.
const SLOW: u64 = 2;

/// A summary of the first events of a trace.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Activity {
    /// How many events have been read.
    pub events: u32,
    /// The time of the last event, or the end of the last message.
    pub end: Time,
    /// The greatest Lamport time.
    pub lamport: u32,
    /// The longest idle stretches, the longest first.
    pub idle: Vec<Idle>,
    /// How many messages were sent, and for how long they kept the run busy together, in nanoseconds.
    messages: (u64, u64),
}

impl Activity {
    /// Reads the events that are new.
    pub fn read(&mut self, trace: &Trace) {
        for (id, row) in trace.events_in(self.events..trace.len()) {
            let stretch = Idle { from: self.end, to: row.at };
            if stretch.from < stretch.to && self.idle.get(MOST_IDLE - 1).is_none_or(|it| it.length() < stretch.length())
            {
                self.idle.insert(self.idle.partition_point(|it| it.length() >= stretch.length()), stretch);
                self.idle.truncate(MOST_IDLE);
            }
            self.end = self.end.max(row.at);
            for (_, message) in trace.sent_by(id) {
                let (count, sum) = self.messages;
                let longest = sum.checked_div(count).map_or(u64::MAX, |mean| mean.saturating_mul(SLOW));
                let latency = message.ends.since(row.at).0.min(longest);
                self.end = self.end.max(row.at + Span(latency));
                if latency > 0 {
                    self.messages = (count + 1, sum.saturating_add(latency));
                }
            }
            self.lamport = self.lamport.max(row.lamport);
        }
        self.events = trace.len();
    }
}

/// What a run will do if nobody intervenes. With it, a short run keeps one scale while it plays.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Forecast {
    /// Of a long run, only its beginning, or nothing.
    pub activity: Activity,
    /// Whether the run is short, and `activity` is all of it.
    pub is_short: bool,
    /// Whether it ends early at a violation, where playing stops.
    pub stops_early: bool,
    /// The last step of `activity` on an axis of steps.
    pub steps: u32,
}

impl Forecast {
    /// Plays a copy of the run for at most [`SHORT`] events. A program is never executed for this.
    pub fn of(session: &dyn Session) -> Forecast {
        if session.trace().len() > SHORT || session.names().len() > SHORT as usize {
            return Forecast::default();
        }
        let horizon = horizon(session);
        // A copy knows nothing of interventions after the cursor.
        let is_behind = session.interventions().last().is_some_and(|it| it.when.at > session.cursor().time);
        let capabilities = Capabilities::of(session.scenario());
        let is_known =
            is_violated(session) || !capabilities.can_replay || is_behind || session.recorded_until() >= horizon;
        let can_copy = !is_known && !capabilities.needs_runtime;
        let mut copy = if can_copy { session.fork(Fork::default()) } else { None };
        let is_over = is_known || copy.as_mut().is_some_and(|copy| plays_to(&mut **copy, horizon));
        let mut activity = Activity::default();
        let (trace, mut steps) = (copy.as_ref().map_or(session.trace(), |copy| copy.trace()), Vec::new());
        activity.read(trace);
        if let Some(topic) = Topic::of(session) {
            topic.number(trace, &mut steps);
        }
        activity.end = activity.end.min(horizon.max(session.recorded_until()));
        let stops_early = copy.as_ref().map_or(is_violated(session), |copy| is_violated(&**copy));
        Forecast { activity, is_short: is_over, stops_early, steps: steps.pop().unwrap_or(0) }
    }
}

/// Whether the last recorded event violates an invariant.
fn is_violated(session: &dyn Session) -> bool {
    session.violations().iter().any(|violation| violation.event.0 + 1 == session.trace().len())
}

/// The end of the scenario. An intervention after it gets as much time again.
pub fn horizon(session: &dyn Session) -> Time {
    let end = session.scenario().until;
    let late = session.interventions().last().map(|it| it.when.at).filter(|at| *at >= end);
    late.map_or(end, |at| at + end.since(Time::ZERO))
}

/// Whether the run gets to a time, or to a violation, within [`SHORT`] events.
fn plays_to(session: &mut dyn Session, time: Time) -> bool {
    while session.trace().len() <= SHORT {
        match session.advance(time, SHORT + 1 - session.trace().len()) {
            Progress::Reached | Progress::Violated => return session.trace().len() <= SHORT,
            Progress::Full => return false,
            Progress::Paused => {}
        }
    }
    false
}
