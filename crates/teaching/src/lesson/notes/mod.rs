//! Finds the moments of a run's notes, by playing them as the steps of a lesson.

mod changes;

pub use changes::RowChange;
pub use netsplit_run::notes::{LONGEST_NOTE, LONGEST_TITLE, MOST_NOTES};

use super::direction::Direction;
use super::marks::Marks;
use super::subject::{Missing, Stretch, Subject};
use super::{nodes, play};
use changes::Cards;
use netsplit_analysis::find::Lexicon;
use netsplit_analysis::picture::opening;
use netsplit_conditions::Query;
use netsplit_protocols::picture::PictureKind;
use netsplit_run::file::{self, FileError};
use netsplit_run::{Cursor, Scenario, Session, Tree, Unplayable, notes as stored, open, open_unhashed};
use netsplit_sim::{Localise, Planned, Time, told};
use netsplit_text::Bilingual;
use std::rc::Rc;

/// A file of notes that can be played.
pub type Notes = stored::Notes<Query>;
/// One of them.
pub type Note = stored::Note<Query>;

/// Reads a file of notes (`docs/notes.md`). A file that comes with its run has no `scenario`, and is `given` that.
///
/// # Errors
/// What is wrong with it, and where.
pub fn read(text: &str, given: Option<&Scenario>) -> Result<Notes, FileError> {
    let first_picture =
        |scenario: &Scenario| open_unhashed(scenario.clone()).map_or(PictureKind::Cards, |session| opening(&*session));
    let notes = file::notes(text, given, &first_picture)?;
    let session = open_unhashed(notes.scenario.clone());
    let names = session.map(|session| Lexicon::of(&*session).names(&*session)).unwrap_or_default();
    notes.read(|written| {
        Query::read(&written.text, &names).map_err(|mistake| file::misread_condition(text, written, mistake))
    })
}

/// A note at its moment of a run.
#[derive(Clone, PartialEq, Debug)]
pub struct PlacedNote {
    /// The moment.
    pub at: Cursor,
    /// The sentence.
    pub text: Bilingual,
    /// The same in a few words.
    pub caption: Option<Bilingual>,
    /// The picture that shows it.
    pub picture: PictureKind,
    /// What that picture shows.
    pub direction: Direction,
    /// The nodes that it is about.
    pub marks: Marks,
    /// The acts, rows and counts that it is about.
    pub subject: Rc<Subject>,
    /// What has changed at those nodes since the note before.
    pub changes: Vec<RowChange>,
}

/// Why a run does not show a note.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Misplaced {
    /// Its condition does not come true after the note before, or the run is over first.
    NeverComes,
    /// Its event comes before the note before.
    OutOfOrder,
    /// It stands at the same moment as the note before.
    SameMoment,
    /// No node has a role that it marks.
    MarksNobody,
    /// The run has another hash at its moment.
    OtherRun,
    /// The run lacks a part of its subject.
    Lacks(Missing),
}

impl Localise for Misplaced {
    fn localise(&self) -> Bilingual {
        match self {
            Misplaced::NeverComes => told!("the run ends before its moment comes", "它的时刻还没到，运行就结束了"),
            Misplaced::OutOfOrder => told!("its event is earlier than the note before", "它的事件早于上一条注释"),
            Misplaced::SameMoment => told!(
                "it stands at the moment of the note before: give it `when`, `event` or `after`",
                "它与上一条注释在同一时刻：请给它写上 `when`、`event` 或 `after`"
            ),
            Misplaced::OtherRun => {
                told!("it was written for a move that this run does not have", "它所针对的那一步不在这次运行中")
            }
            Misplaced::Lacks(missing) => missing.localise(),
            Misplaced::MarksNobody => told!("no node has a role that it marks", "没有节点具有它所标记的角色"),
        }
    }
}

/// Opens the run in which notes find their moments.
///
/// # Errors
/// It cannot be played.
pub fn begin(notes: &[Note], scenario: &Scenario, moves: &[Planned<Tree>]) -> Result<Box<dyn Session>, Unplayable> {
    let needs_hashes = notes.iter().any(|note| note.hash.is_some());
    let mut session = if needs_hashes { open(scenario.clone()) } else { open_unhashed(scenario.clone()) }?;
    session.plan(moves)?;
    Ok(session)
}

/// Plays a run that has just been opened from note to note. A note that the run does not show leaves the others their places.
pub fn place(notes: &[Note], session: &mut dyn Session) -> Vec<Result<PlacedNote, Misplaced>> {
    session.advance(Time::ZERO, u32::MAX);
    let (mut before, mut previous) = (Cards::of(session), None);
    let mut all = Vec::new();
    for note in notes {
        let from = session.cursor();
        let mut placed = go_to(note, previous, session).and_then(|()| at_cursor(note, previous, &before, session));
        match &mut placed {
            Ok(placed) => {
                // Nobody has seen the state before the first note.
                if previous.is_none() && note.changes.is_none() {
                    placed.changes.clear();
                }
                before.follow(session);
                previous = Some(placed.at);
            }
            Err(_) => {
                session.seek(from.events);
                if session.cursor().time < from.time {
                    session.seek_time(from.time);
                }
            }
        }
        all.push(placed);
    }
    all
}

fn go_to(note: &Note, previous: Option<Cursor>, session: &mut dyn Session) -> Result<(), Misplaced> {
    if let Some(event) = note.event {
        if previous.is_some_and(|previous| previous.events > event.0 + 1) {
            return Err(Misplaced::OutOfOrder);
        }
        session.seek(session.trace().len().min(event.0 + 1));
        while session.cursor().events <= event.0 {
            if !session.step() {
                return Err(if note.hash.is_some() { Misplaced::OtherRun } else { Misplaced::NeverComes });
            }
        }
    }
    // Moves by hand may go on beyond the scenario's end.
    let last_move = session.interventions().last().map_or(Time::ZERO, |it| it.when.at);
    let end = session.scenario().until.max(last_move).max(session.cursor().time);
    if note.step.lasts.is_some_and(|lasts| lasts > end.since(session.cursor().time)) {
        return Err(Misplaced::NeverComes);
    }
    let found = play(&note.step, session, end).ok().flatten();
    if (note.step.until.is_some() && found.is_none()) || session.cursor().time > end {
        return Err(Misplaced::NeverComes);
    }
    if note.hash.is_some_and(|hash| hash != session.hash()) {
        return Err(Misplaced::OtherRun);
    }
    if previous >= Some(session.cursor()) { Err(Misplaced::SameMoment) } else { Ok(()) }
}

fn at_cursor(
    note: &Note,
    previous: Option<Cursor>,
    before: &Cards,
    session: &dyn Session,
) -> Result<PlacedNote, Misplaced> {
    let Note { step, changes, .. } = note;
    let mut targets = step.look.iter().chain(step.wrong.iter().map(|(target, _)| target));
    if targets.any(|target| nodes(target, session).is_empty()) {
        return Err(Misplaced::MarksNobody);
    }
    let since = previous.map_or(0, |it| it.events);
    let subject = Subject::of(step, Stretch { since, led_by: Some(step), event: note.event }, session);
    if let Some(missing) = subject.missing.first() {
        return Err(Misplaced::Lacks(*missing));
    }
    let (direction, marks) = (Direction::of(step, session).with(&subject), Marks::of(step, session));
    Ok(PlacedNote {
        at: session.cursor(),
        text: direction.renamed(&step.text, session),
        caption: step.caption.as_ref().map(|caption| direction.renamed(caption, session)),
        picture: step.show.picture,
        changes: before.changes(&marks, changes.as_deref(), session),
        direction,
        marks,
        subject: Rc::new(subject),
    })
}
