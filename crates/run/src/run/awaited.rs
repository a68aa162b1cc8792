//! Plays a program where it cannot be executed, as on the page's thread. There are only remembered outputs then. An event whose
//! output is not among them is taken back, so such a run may be short but is never wrong.

use super::Run;
use crate::LONGEST_RUN;
use crate::session::{Cursor, Session};
use netsplit_program::misses;
use netsplit_protocols::any::AnyRecording;
use netsplit_sim::{Fork, Played, Time};

impl Run {
    /// Plays at most one new event of a program. Nothing if it had to be taken back: the run then awaits `goal`.
    pub(super) fn if_known<T>(&mut self, goal: Cursor, play: impl FnOnce(&mut dyn AnyRecording) -> T) -> Option<T> {
        let (before, missed) = (self.cursor().time, misses());
        self.awaited = None;
        let played = play(&mut *self.recording);
        if !self.needs_runtime || misses() == missed {
            return Some(played);
        }
        let unknown = self.cursor();
        self.take_back(unknown.events - 1, goal);
        if self.cursor().time < before && before < unknown.time {
            self.recording.advance(before, 1);
        }
        None
    }

    /// Forgets all but the first `events` events.
    fn take_back(&mut self, events: u32, goal: Cursor) {
        self.recording.seek(events);
        if let Some(known) = self.recording.fork(Fork::default()) {
            self.recording = known;
        }
        self.awaited = Some(goal);
    }

    /// [`Session::fast_forward`] for a program.
    pub(super) fn fast_forward_known(&mut self, to: Cursor) {
        self.awaited = None;
        while self.cursor().events < to.events.min(LONGEST_RUN) {
            if self.if_known(to, |recording| recording.step()) != Some(true) {
                return;
            }
        }
        while self.cursor().time < to.time && self.cursor().events < LONGEST_RUN && !self.is_full() {
            if matches!(self.if_known(to, |recording| recording.advance(to.time, 1)), None | Some(Played::Reached)) {
                return;
            }
        }
    }

    /// Undoes the latest intervention in the recording, which then plays on to the cursor's time without it.
    pub(super) fn undo_known(&mut self) -> bool {
        // The events before its instant stay as they are.
        let before = self.interventions.last().and_then(|latest| latest.when.at.0.checked_sub(1));
        let events = before.map_or(0, |before| self.trace().first_after(Time(before)));
        let (time, missed) = (self.cursor().time, misses());
        self.awaited = None;
        let undone = self.recording.undo();
        if self.needs_runtime && misses() != missed {
            self.take_back(events, Cursor { events, time });
        }
        undone
    }
}
