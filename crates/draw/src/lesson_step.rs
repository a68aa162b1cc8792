//! What the pictures know of a lesson's step or a note, beside its `show`: where it began, and what its text names.

use netsplit_run::Cursor;
use netsplit_sim::card::{Item, Value};
use netsplit_teaching::lesson::notes::{PlacedNote, RowChange};
use netsplit_teaching::lesson::{Piece, pieces};

/// A step of a lesson or a note, with the messages and values that its text names.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct LessonStep {
    /// Its number, from 0.
    pub place: usize,
    /// Where the run stands when it begins.
    pub start: Cursor,
    /// The words that are written as code.
    code: Vec<String>,
    values: Vec<Value>,
    /// The rows whose changes stay marked.
    pub changes: Vec<RowChange>,
}

impl LessonStep {
    /// The step with this number and this text.
    pub fn new(place: usize, start: Cursor, text: &str) -> LessonStep {
        let value = |piece| if let Piece::Value(value) = piece { Some(value) } else { None };
        let code = text.split('`').skip(1).step_by(2).map(str::to_owned).collect();
        LessonStep {
            place,
            start,
            code,
            values: pieces(text).into_iter().filter_map(value).collect(),
            changes: Vec::new(),
        }
    }

    /// The step of the note with this number.
    pub fn of_note(place: usize, note: &PlacedNote) -> LessonStep {
        LessonStep { changes: note.changes.clone(), ..LessonStep::new(place, note.at, &note.text.en) }
    }

    /// Whether the text names a type of message.
    pub(crate) fn names_type(&self, name: &str) -> bool {
        self.code.iter().any(|word| word.eq_ignore_ascii_case(name))
    }

    /// Whether the text names one of the values among `items`.
    pub(crate) fn names_value(&self, items: &[Item]) -> bool {
        let is_named = |value: &Value| {
            self.values.iter().any(|it| it.text == value.text && (it.key.is_none() || it.key == value.key))
        };
        items.iter().flat_map(Item::parts).any(|item| matches!(item, Item::Value(value) if is_named(value)))
    }
}
