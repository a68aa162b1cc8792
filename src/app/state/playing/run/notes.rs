//! The notes of the run: which one is shown, and the way to the next. They lie ahead of what is recorded, so a second run finds
//! their moments.

use super::{CurrentRun, NORMAL, SPEEDS, Standing};
use crate::app::browser::load::Load;
use netsplit_analysis::why::Failure;
use netsplit_protocols::picture::PictureKind;
use netsplit_run::{Cursor, Progress, Scenario, Session, Tree};
use netsplit_sim::{Planned, Span, Time};
use netsplit_teaching::best_scenarios;
use netsplit_teaching::lesson::notes::{Notes, PlacedNote, begin, place};
use netsplit_text::Bilingual;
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
    /// How much longer playing waits at a note at the usual speed, in milliseconds.
    lingers: f64,
    /// Whether playing stops at the next note.
    stops_at_next: bool,
    /// Where playing stops although no note stands there.
    pub end: Option<Cursor>,
    /// The note to begin at when they have loaded, from 0.
    first: usize,
    /// The moment at which the reader has turned to the answer. It is shown until the run moves.
    answer_at: Option<Cursor>,
}

#[derive(Default)]
pub(super) enum Source {
    #[default]
    Nothing,
    /// The gallery has notes for the scenario, and nobody has asked for them yet.
    Wanted,
    Loading {
        _load: Load,
    },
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
        self.is_on && (self.lingers > 0.0 || matches!(self.source, Source::Wanted | Source::Loading { .. }))
    }

    /// Lets so many milliseconds of reading pass. Whoever plays faster waits less, but nobody waits longer.
    pub fn read_for(&mut self, wall: f64, speed: usize) {
        let (_, faster, slower) = SPEEDS[speed.clamp(NORMAL, SPEEDS.len() - 1)];
        let read = if faster == 0 { f64::INFINITY } else { wall * faster as f64 / slower as f64 };
        self.lingers = (self.lingers - read).max(0.0);
    }

    /// Somebody has pressed play or pause.
    pub fn interrupt(&mut self) {
        (self.lingers, self.stops_at_next, self.end) = (0.0, false, None);
    }
}

impl CurrentRun {
    /// Shows the notes or leaves them out, and turns to the picture of the note that was reached last.
    pub fn follow_notes(&mut self, is_on: bool) {
        self.notes.is_on = is_on;
        if self.notes.answer_at != Some(self.cursor()) {
            self.notes.answer_at = None;
        }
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

    /// The same run, which begins at this note once the gallery's notes have loaded.
    pub fn opening_at_note(mut self, place: usize) -> CurrentRun {
        self.notes.first = place;
        self
    }

    /// Whether the gallery's notes must be fetched.
    pub fn wants_notes(&self) -> bool {
        self.notes.is_on && matches!(self.notes.source, Source::Wanted)
    }
    /// Waits for them. They are dropped with the run, or if it gets others.
    pub fn await_notes(&mut self, load: Load) {
        self.notes.source = Source::Loading { _load: load };
    }

    /// Takes the gallery's notes, or goes on without if they could not be loaded. They are about the scenario as it is planned.
    pub fn receive_notes(&mut self, file: Option<Rc<Notes>>) {
        self.notes.source = Source::Nothing;
        if let Some(file) = file {
            self.set_notes(file, Vec::new());
        }
        // A scenario opens with a sentence in view. A link keeps its moment.
        let has_just_begun = self.standing == Standing::Fresh && self.cursor() == Cursor::default();
        let first = self.notes().get(self.notes.first).or(self.notes().last());
        if let Some(first) = first.map(|note| note.at).filter(|_| has_just_begun) {
            let was_playing = self.playing;
            self.go_to_milestone(first);
            self.set_playing(was_playing);
            if was_playing {
                self.linger();
            }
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
            let is_find = file.search.is_some() && !notes.is_empty();
            if is_find || notes.iter().any(|note: &PlacedNote| !note.marks.wrong.is_empty()) {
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
    /// The answer to their question, once the last of them is reached.
    pub fn answer(&self) -> Option<&Bilingual> {
        let is_over = !self.notes().is_empty() && self.next_note().is_none();
        self.notes_file()?.answer.as_ref().filter(|_| is_over)
    }
    /// Whether the reader has turned to it.
    pub fn shows_answer(&self) -> bool {
        self.notes.answer_at.is_some() && self.answer().is_some()
    }
    /// Turns to the answer, or back to the last note.
    pub fn show_answer(&mut self, is_shown: bool) {
        self.set_playing(false);
        self.notes.answer_at = is_shown.then(|| self.cursor());
    }
    /// The failure that they end in.
    pub fn told_failure(&self) -> Option<ToldFailure> {
        self.placed()?.failure
    }
    /// Whether the run has notes, or is about to.
    pub fn has_notes(&self) -> bool {
        match self.notes.source {
            Source::Wanted | Source::Loading { .. } => self.notes.is_on && self.session.interventions().is_empty(),
            Source::Nothing | Source::Placed(_) => !self.notes().is_empty(),
        }
    }
    /// Whether the run had the gallery's notes until somebody took it over.
    pub fn has_left_notes(&self) -> bool {
        self.notes.is_on && matches!(&self.notes.source, Source::Placed(it) if it.moves != self.session.interventions())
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
    /// The last note before the cursor.
    pub fn previous_note(&self) -> Option<&PlacedNote> {
        self.notes().iter().rfind(|note| note.at < self.cursor())
    }

    /// How far the cursor has come, in notes: 2 at the second, and 2.5 halfway from there to the third.
    pub fn place_among_notes(&self) -> f64 {
        let passed = self.reached_notes();
        let Some((from, to)) = self.stretch(passed).filter(|(from, to)| from < to) else { return passed as f64 };
        passed as f64 + self.cursor().time.since(from).0 as f64 / to.since(from).0 as f64
    }
    /// The time at such a place.
    pub fn time_among_notes(&self, place: f64) -> Option<Time> {
        let (from, to) = self.stretch(place as usize)?;
        Some(from + Span((to.since(from).0 as f64 * place.fract()) as u64))
    }
    /// The times between which the run goes to the next note, after so many have been passed.
    fn stretch(&self, passed: usize) -> Option<(Time, Time)> {
        let to = self.notes().get(passed)?.at.time;
        Some((passed.checked_sub(1).map_or(Time::ZERO, |last| self.notes()[last].at.time), to))
    }

    /// Plays to the next note, and stops there. False if it was on its way there already.
    pub fn play_to_next_note(&mut self) -> bool {
        let was_on_its_way = self.playing && self.notes.stops_at_next;
        self.set_playing(true);
        self.notes.stops_at_next = true;
        !was_on_its_way
    }

    /// Plays to a moment, and stops there as at a last note.
    pub fn play_to(&mut self, end: Cursor) {
        self.set_playing(true);
        self.notes.end = Some(end);
    }

    /// The least simulated time per second of watching, so that a long way to the next note does not take long.
    pub(super) fn pace_to_next_note(&self) -> Span {
        let is_hurried = self.notes.stops_at_next || self.speed >= NORMAL;
        let Some((from, to)) = self.stretch(self.reached_notes()).filter(|_| is_hurried) else { return Span::ZERO };
        to.since(from).scale(1, if self.notes.stops_at_next { NEXT_SECONDS } else { PLAY_SECONDS })
    }

    /// Playing has come to a note. It stops at the last one, and else waits until a reader has had time for it.
    pub fn linger(&mut self) {
        if self.notes.stops_at_next || self.next_note().is_none() {
            self.set_playing(false);
        } else {
            self.notes.lingers = self.note().map_or(TO_LOOK, reading_time);
        }
    }
}

/// How long playing waits at a note, in milliseconds.
pub(crate) fn reading_time(note: &PlacedNote) -> f64 {
    TO_LOOK + TO_READ_LETTER * note.text.en.chars().count() as f64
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
