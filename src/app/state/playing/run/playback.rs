//! Playback: advances a run by a frame, by a step, or to a given time.

use super::{CurrentRun, LONGEST_FRAME};
use crate::app::state::searches::breakpoints::Ending;
use crate::locale::{Language, word};
use netsplit_analysis::find::{Query, Way};
use netsplit_run::gallery::is_intro;
use netsplit_run::sandbox::is_sandbox;
use netsplit_run::{Cursor, Progress, Selection};
use netsplit_sim::{Span, Time};

/// Between two looks at the clock, this many events are played.
const BATCH: u32 = 256;
/// As fast as it goes: simulated time that is asked for at a time.
const STRIDE: Span = Span::millis(100);

impl CurrentRun {
    /// Starts or stops.
    pub fn set_playing(&mut self, playing: bool) {
        self.playing = playing;
        self.owed = 0.0;
        self.notes.interrupt();
    }
    /// Lets time stand still, or pass again, without stopping the run.
    pub fn hold(&mut self, held: bool) {
        self.held = held;
    }

    /// Why the run goes no further, if the cursor is at the end of a run that has reached a limit.
    pub fn limit_here(&self, language: Language) -> Option<String> {
        let limit = self.session.limit_reached().filter(|_| self.cursor().events >= self.session.trace().len())?;
        Some(language.pick(word::limit_reached(language.either(&limit))))
    }

    /// Plays for a frame: what `wall` milliseconds of watching are worth, but no longer than `enough` says. True if
    /// anything moved.
    pub fn play(&mut self, wall: f64, mut enough: impl FnMut() -> bool) -> bool {
        self.notes.read_for(wall, self.speed);
        if !self.moving() || self.session.awaited().is_some() {
            return false;
        }
        match self.pace() {
            Some(pace) => {
                let pace = pace.max(self.pace_to_next_note());
                self.owed += wall.min(LONGEST_FRAME) / 1000.0 * pace.0 as f64;
                let due = self.owed.floor();
                self.owed -= due;
                let until = self.cursor().time + Span(due as u64);
                self.play_until(until, &mut enough);
            }
            None => {
                while self.playing && !enough() {
                    let (before, until) = (self.cursor().events, self.cursor().time + STRIDE);
                    self.play_until(until, &mut enough);
                    if self.cursor().events == before || self.session.awaited().is_some() {
                        break; // Nothing is left to happen for a while; there is no hurry then.
                    }
                }
            }
        }
        true
    }

    fn play_until(&mut self, until: Time, enough: &mut impl FnMut() -> bool) {
        let end = self.session.scenario().until;
        // The last moment of an intro is its point, also for somebody who watches it again.
        let plays_on = (self.past_end && !is_intro(self.session.scenario())) || !self.has_end();
        let stop = if plays_on || self.cursor().time >= end { Time::NEVER } else { end };
        let note = self.next_note().map(|note| note.at).or(self.notes.end);
        let until = note.map_or(until, |note| until.min(note.time));
        loop {
            if self.awaits_move() && note.is_none() {
                self.playing = false;
                return;
            }
            let due = self.breakpoints.due().unwrap_or(Time::NEVER);
            // Several events may have the time of a note.
            let left = note.map(|note| note.events - self.cursor().events).filter(|left| *left > 0);
            let progress = self.advance(until.min(stop).min(due), left.map_or(BATCH, |left| left.min(BATCH)));
            if self.playing && note.is_some_and(|note| self.cursor() >= note) {
                return self.linger();
            }
            match progress {
                Progress::Reached => break,
                Progress::Paused if enough() || !self.playing => break,
                Progress::Paused => {}
                Progress::Full if self.session.awaited().is_some() => return,
                Progress::Full => {
                    self.playing = false;
                    return;
                }
                // A lesson or a note marks it in the picture, and says where the run stops.
                Progress::Violated if self.breakpoints.awaits_step() || note.is_some() => {}
                Progress::Violated => {
                    self.playing = false;
                    self.selection = self.cursor().latest().map(Selection::Event);
                    return;
                }
            }
        }
        if self.has_come() {
            self.playing = false;
        } else if self.cursor().time >= stop {
            self.past_end = true;
            self.playing = false;
        }
    }

    /// Plays at `most` so many events; with break points one by one, and no further than to where one of them stops the run.
    fn advance(&mut self, until: Time, most: u32) -> Progress {
        if !self.breakpoints.armed() {
            return self.session.advance(until, most);
        }
        self.breakpoints.before(&*self.session);
        for _ in 0..most {
            let before = self.session.cursor().events;
            let progress = self.session.advance(until, 1);
            let stopped = self.session.cursor().events > before && self.breakpoints.after(&*self.session);
            if stopped {
                self.playing = false;
                self.selection = self.cursor().latest().map(Selection::Event);
            }
            if self.breakpoints.due().is_some_and(|due| due < until) {
                break;
            }
            if stopped || progress != Progress::Paused {
                return progress;
            }
        }
        Progress::Paused
    }

    /// How far to look for what may come: to the run's end, and where it was played beyond that, as far again.
    pub fn horizon(&self) -> Time {
        let end = self.session.scenario().until;
        if self.cursor().time < end {
            end.max(self.session.recorded_until())
        } else {
            self.cursor().time + end.since(Time::ZERO)
        }
    }
    /// Starts searching for the next match of a condition, or back to the one before.
    pub fn start_pursuit(&mut self, query: Query, way: Way) {
        self.playing = false;
        self.held = false;
        self.breakpoints.pursue(query, way, &*self.session);
    }
    /// Goes on with that, but no longer than `enough` says; true if it has ended.
    pub fn pursue(&mut self, enough: impl FnMut() -> bool) -> bool {
        let ended = self.session.awaited().is_none() && self.breakpoints.go_on(&mut *self.session, enough);
        if let (true, Some(Ending::Found(event))) = (ended, self.breakpoints.ending()) {
            self.selection = Some(Selection::Event(event));
        }
        self.past_end |= ended && self.cursor().time >= self.session.scenario().until;
        ended
    }

    /// Goes on to where the run was going when it had to wait for its program.
    pub fn catch_up(&mut self) {
        if let Some(goal) = self.session.awaited() {
            self.session.fast_forward(goal);
        }
    }
    /// To the end that its scenario gives it, past violations.
    pub fn go_to_end(&mut self) {
        let end = self.session.scenario().until;
        self.record(end, u32::MAX);
        self.go_to_time(end);
        self.playing = false;
    }

    /// Whether the run stands at the end that its scenario gives it.
    pub fn at_end(&self) -> bool {
        self.cursor().time == self.session.scenario().until && !is_sandbox(self.session.scenario())
    }

    /// Whether playing stops at the scenario's end. That was chosen for its plan, and would cut a person's own experiment short.
    fn has_end(&self) -> bool {
        !is_sandbox(self.session.scenario()) && self.cancelled().is_empty()
    }

    /// One event forward.
    pub fn step(&mut self) {
        self.playing = false;
        self.breakpoints.before(&*self.session);
        if self.session.step() {
            self.breakpoints.after_intervention(&*self.session);
        }
        self.stepped_to = Some(self.cursor());
    }
    /// Whether the step of a lesson is over.
    pub fn has_come(&self) -> bool {
        self.breakpoints.due().is_some_and(|due| self.cursor().time >= due)
    }
    /// One event back.
    pub fn step_back(&mut self) {
        let cursor = self.cursor();
        // In the quiet after an event, the first step back leads to the event itself.
        let quiet =
            cursor.latest().and_then(|id| self.session.trace().event(id)).is_some_and(|row| row.at < cursor.time);
        self.go_to(if quiet { cursor.events } else { cursor.events.saturating_sub(1) });
        self.stepped_to = Some(self.cursor());
    }
    /// To the moment right after so many events.
    pub fn go_to(&mut self, events: u32) {
        self.playing = false;
        self.session.seek(events.min(self.session.trace().len()));
    }
    /// To a time, as far as the run is recorded; at once, or with the run going on from there.
    pub fn go_to_time(&mut self, time: Time) {
        let until = self.session.recorded_until();
        self.session.seek_time(time.min(until));
    }

    /// To a time; what is not recorded yet is played first, but no more than so many events.
    pub fn reach(&mut self, time: Time, most: u32) {
        if time > self.session.recorded_until() {
            let until = self.session.recorded_until();
            self.session.seek_time(until);
            // By hand, only moves let time pass.
            if !self.awaits_move() {
                self.session.advance(time, most);
            }
        } else {
            self.session.seek_time(time);
        }
    }

    /// Records the run up to a time, but at most so many events more; the moment that is shown stays.
    pub fn record(&mut self, until: Time, most: u32) {
        let (here, enough) = (self.cursor(), self.session.trace().len().saturating_add(most));
        // Events at `until` itself may still be missing.
        if until < self.session.recorded_until() {
            return;
        }
        self.session.seek(self.session.trace().len());
        while self.session.trace().len() < enough
            && matches!(self.session.advance(until, most), Progress::Violated | Progress::Paused)
        {}
        self.return_to(here);
    }
    /// To a moment where the run stood before.
    pub fn return_to(&mut self, here: Cursor) {
        self.session.seek(here.events);
        if self.cursor().time < here.time {
            self.session.seek_time(here.time);
        }
    }
}
