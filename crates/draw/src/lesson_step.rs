//! What the pictures know of a lesson's step or a note, beside its `show`: where it began, and what its text is about.

use netsplit_run::Cursor;
use netsplit_teaching::lesson::notes::{PlacedNote, RowChange};
use netsplit_teaching::lesson::{Mentions, Subject};
use std::rc::Rc;

/// A step of a lesson or a note.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct LessonStep {
    /// Its number, from 0.
    pub place: usize,
    /// Where the run stands when it begins.
    pub start: Cursor,
    /// The types of messages and the values that its text marks.
    pub mentions: Mentions,
    /// What is drawn while the run stands at its start.
    pub subject: Rc<Subject>,
    /// The only changes that are marked. A lesson's step has those of the latest event instead.
    pub changes: Option<Vec<RowChange>>,
}

impl LessonStep {
    /// The step with this number and this text.
    pub fn new(place: usize, start: Cursor, text: &str) -> LessonStep {
        LessonStep { place, start, mentions: Mentions::of(text), ..LessonStep::default() }
    }

    /// The step of the note with this number.
    pub fn of_note(place: usize, note: &PlacedNote) -> LessonStep {
        let (subject, changes) = (note.subject.clone(), Some(note.changes.clone()));
        LessonStep { subject, changes, ..LessonStep::new(place, note.at, &note.text.en) }
    }
}
