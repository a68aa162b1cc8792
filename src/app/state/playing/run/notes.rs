//! The notes of the run: which one is shown, and the way to the next. They lie ahead of what is recorded, so a second run finds
//! their moments.

use super::{CurrentRun, LEAD_IN, NORMAL, SPEEDS};
use netsplit_protocols::picture::PictureKind;
use netsplit_scenario::{Cursor, Progress, Scenario, Session, Tree};
use netsplit_sim::{EventId, Planned, Span, Time};
use netsplit_study::internal::best_scenarios;
use netsplit_study::lesson::internal::notes::{Notes, PlacedNote, begin, place};
use netsplit_study::why::Failure;
use std::rc::Rc;

/// The time to find a note's nodes in the picture, and to read one of its English letters, in milliseconds.
const TO_LOOK: f64 = 1500.0;
const TO_READ_LETTER: f64 = 45.0;
/// *Next* reaches its note within so many seconds of watching, and a run that plays by itself within so many.
const NEXT_SECONDS: u64 = 1;
const PLAY_SECONDS: u64 = 6;

/// What a run knows of its notes.
#[derive(Default)]
pub(super) struct RunNotes {
    pub source: Source,
    /// The notes that came with a link or a file, or were written here. They find their moments again after every move.
    pub own: Option<Rc<Notes>>,
    /// The own notes as they were before one was deleted, and the run's moves at that time.
    pub before_deletion: Option<(String, Vec<Planned<Tree>>)>,
    /// Somebody else has written them, and the reader has not taken the run over.
    pub is_reading: bool,
    /// Whether the page shows notes. A lesson has its own texts, and people can switch them off.
    is_on: bool,
    /// The picture that a note has asked for last.
    picture: Option<PictureKind>,
    /// How much longer playing waits at a note, in milliseconds.
    lingers: f64,
    /// Whether playing stops at the next note.
    stops_at_next: bool,
}

#[derive(Default)]
pub(super) enum Source {
    #[default]
    Nothing,
    /// The gallery has notes for the scenario, and nobody has asked for them yet.
    Wanted,
    Loading,
    Placed(Placed),
}

pub(super) struct Placed {
    pub file: Rc<Notes>,
    notes: Vec<PlacedNote>,
    /// For each note of the file, its moment if the run has it.
    pub moments: Vec<Option<Cursor>>,
    /// The interventions of the run that they are about.
    moves: Vec<Planned<Tree>>,
    failure: Option<ToldFailure>,
}

/// The failure that a run's notes end in.
#[derive(Clone, Copy)]
pub(crate) struct ToldFailure {
    /// The invariant or the consistency model.
    pub name: &'static str,
    /// Where the run has shown it.
    pub at: Cursor,
}

impl RunNotes {
    pub fn of(scenario: &Scenario) -> RunNotes {
        let source = if best_scenarios::has_notes(scenario) { Source::Wanted } else { Source::Nothing };
        RunNotes { source, ..RunNotes::default() }
    }

    /// Whether playing waits: for the notes to load, or for somebody to read one.
    pub fn holds_run(&self) -> bool {
        self.is_on && (self.lingers > 0.0 || matches!(self.source, Source::Wanted | Source::Loading))
    }

    /// Lets so many milliseconds of reading pass.
    pub fn read_for(&mut self, wall: f64) {
        self.lingers = (self.lingers - wall).max(0.0);
    }

    /// Somebody has pressed play or pause.
    pub fn interrupt(&mut self) {
        (self.lingers, self.stops_at_next) = (0.0, false);
    }
}

impl CurrentRun {
    /// Shows the notes or leaves them out, and turns to the picture of the note that was reached last.
    pub fn follow_notes(&mut self, is_on: bool) {
        self.notes.is_on = is_on;
        let is_outdated = !matches!(&self.notes.source, Source::Placed(it) if it.moves == self.session.interventions());
        if is_outdated && let Some(own) = self.notes.own.clone() {
            self.notes.is_reading = false;
            self.set_notes(own, self.session.interventions().to_vec());
        }
        let Some(wanted) = self.directing_note().map(|note| note.picture) else { return };
        if self.notes.picture.replace(wanted) != Some(wanted) && self.pictures()[0] != wanted {
            self.open_on(wanted);
        }
    }

    /// The scenario whose notes must be fetched. It says so once.
    pub fn take_wanted_notes(&mut self) -> Option<String> {
        if !self.notes.is_on || !matches!(self.notes.source, Source::Wanted) {
            return None;
        }
        self.notes.source = Source::Loading;
        Some(self.session.scenario().name.clone())
    }

    /// Takes the gallery's notes, or goes on without if they could not be loaded. They are about the scenario as it is planned.
    pub fn receive_notes(&mut self, scenario: &str, file: Option<Rc<Notes>>) {
        if !matches!(self.notes.source, Source::Loading) || self.session.scenario().name != scenario {
            return;
        }
        self.notes.source = Source::Nothing;
        if let Some(file) = file {
            self.set_notes(file, Vec::new());
        }
        // Nobody should wait long for the first one.
        if let Some(first) = self.notes().first().filter(|_| self.playing && self.cursor() == Cursor::default()) {
            let lead_in = self.session.scenario().pace.scale(LEAD_IN, 1);
            self.reach(Time(first.at.time.0.saturating_sub(lead_in.0 + 1)), u32::MAX);
        }
    }

    /// Gives the run the notes of a file, which are about its scenario with these `moves`.
    pub fn set_notes(&mut self, file: Rc<Notes>, moves: Vec<Planned<Tree>>) {
        let scenario = self.session.scenario();
        let written = match &file.with_rule {
            _ if file.scenario == *scenario => &file.notes[..],
            Some(with_rule) if with_rule.scenario == *scenario => std::slice::from_ref(&with_rule.note),
            _ => &[],
        };
        let (mut notes, mut moments, mut failure) = (Vec::new(), vec![None; written.len()], None);
        if let Ok(mut second) = begin(written, scenario, &moves) {
            let placed = place(written, &mut *second);
            moments = placed.iter().map(|note| Some(note.as_ref().ok()?.at)).collect();
            notes = placed.into_iter().flatten().collect();
            if notes.iter().any(|note: &PlacedNote| !note.marks.wrong.is_empty()) {
                failure = failure_of(&mut *second);
            }
        }
        self.notes.source = Source::Placed(Placed { file, notes, moments, moves, failure });
    }

    /// Whoever has taken the run over has another one, of which the notes say nothing.
    pub(super) fn placed(&self) -> Option<&Placed> {
        let Source::Placed(placed) = &self.notes.source else { return None };
        (self.notes.is_on && placed.moves == self.session.interventions()).then_some(placed)
    }

    /// The notes, in order.
    pub fn notes(&self) -> &[PlacedNote] {
        self.placed().map_or(&[], |placed| &placed.notes)
    }
    /// The file that they come from.
    pub fn notes_file(&self) -> Option<&Rc<Notes>> {
        self.placed().map(|placed| &placed.file)
    }
    /// The failure that they end in.
    pub fn told_failure(&self) -> Option<ToldFailure> {
        self.placed()?.failure
    }
    /// Whether the run has notes, or is about to.
    pub fn has_notes(&self) -> bool {
        match self.notes.source {
            Source::Wanted | Source::Loading => self.notes.is_on && self.session.interventions().is_empty(),
            Source::Nothing | Source::Placed(_) => !self.notes().is_empty(),
        }
    }
    /// Whether the notes tell what happens here. After the last one, the page does that as in any run.
    pub fn is_told(&self) -> bool {
        self.has_notes() && self.notes().last().is_none_or(|last| self.cursor() <= last.at)
    }

    /// How many notes stand at the cursor or before it.
    pub fn reached_notes(&self) -> usize {
        self.notes().partition_point(|note| note.at <= self.cursor())
    }
    /// The note at the cursor.
    pub fn note(&self) -> Option<&PlacedNote> {
        self.notes().iter().find(|note| note.at == self.cursor())
    }
    /// The note that says what the picture shows: the one that was reached last, or else the first.
    pub fn directing_note(&self) -> Option<&PlacedNote> {
        self.notes().get(self.reached_notes().saturating_sub(1))
    }
    /// The first note after the cursor.
    pub fn next_note(&self) -> Option<&PlacedNote> {
        self.notes().get(self.reached_notes())
    }
    /// Where *Back* leads: to the last note before the cursor, or else to the start. By hand, that is before the first move.
    pub fn previous_stop(&self) -> Option<Cursor> {
        if let Some(note) = self.notes().iter().rfind(|note| note.at < self.cursor()) {
            return Some(note.at);
        }
        let first_move =
            if self.is_by_hand() { self.moves_in(0..self.cursor().events).next() } else { Some(EventId(0)) };
        let events = first_move?.0;
        let latest = events.checked_sub(1).and_then(|id| self.session.trace().event(EventId(id)));
        Some(Cursor { events, time: latest.map_or(Time::ZERO, |row| row.at) }).filter(|start| *start < self.cursor())
    }

    /// Plays to the next note, and stops there. False if it was on its way there already.
    pub fn play_to_next_note(&mut self) -> bool {
        let was_on_its_way = self.playing && self.notes.stops_at_next;
        self.set_playing(true);
        self.notes.stops_at_next = true;
        !was_on_its_way
    }

    /// The least simulated time per second of watching, so that a long way to the next note does not take long.
    pub(super) fn pace_to_next_note(&self) -> Span {
        let Some(next) = self.next_note().filter(|_| self.notes.stops_at_next || self.speed >= NORMAL) else {
            return Span::ZERO;
        };
        let from = self.reached_notes().checked_sub(1).map_or(Time::ZERO, |last| self.notes()[last].at.time);
        next.at.time.since(from).scale(1, if self.notes.stops_at_next { NEXT_SECONDS } else { PLAY_SECONDS })
    }

    /// Playing has come to a note. It stops at the last one, and else waits until a reader has had time for it.
    pub fn linger(&mut self) {
        let letters = self.note().map_or(0, |note| note.text.en.chars().count());
        let (_, faster, slower) = SPEEDS[self.speed.clamp(NORMAL, SPEEDS.len() - 1)];
        if self.notes.stops_at_next || self.next_note().is_none() {
            self.set_playing(false);
        } else if faster > 0 {
            self.notes.lingers = (TO_LOOK + TO_READ_LETTER * letters as f64) * slower as f64 / faster as f64;
        }
    }
}

/// Plays on to the first violation, or else to the end.
fn failure_of(session: &mut dyn Session) -> Option<ToldFailure> {
    let until = session.scenario().until;
    while session.violations().is_empty() && session.advance(until, u32::MAX) == Progress::Paused {}
    let at = match session.violations().first() {
        Some(violation) => Cursor { events: violation.event.0 + 1, time: session.trace().event(violation.event)?.at },
        None => session.cursor(),
    };
    Some(ToldFailure { name: Failure::all(session).first()?.name, at })
}
