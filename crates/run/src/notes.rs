//! The notes of a run as data (`docs/notes.md`). A note is a lesson's step without a question.

use super::edits::{Edit, undone};
use crate::lesson::Step;
use crate::model::Scenario;
use netsplit_sim::EventId;
use netsplit_text::Bilingual;

/// A run has at most so many notes.
pub const MOST_NOTES: usize = 20;
/// The most characters in the text of a note.
pub const LONGEST_NOTE: usize = 240;
/// The most characters in a title, a question or a caption.
pub const LONGEST_TITLE: usize = 100;
/// The most characters in an answer.
pub(crate) const LONGEST_ANSWER: usize = 400;

/// A file of notes. Its conditions are [`Written`](crate::lesson::Written) in the file, and queries once they are read.
#[derive(Clone, Debug)]
pub struct Notes<C> {
    /// The file itself.
    pub text: String,
    /// It stands in place of the scenario's title.
    pub title: Option<Bilingual>,
    /// The question that the run answers.
    pub question: Option<Bilingual>,
    /// The answer, which follows the last note.
    pub answer: Option<Bilingual>,
    /// The full name of the gallery's scenario to see next.
    pub next: Option<String>,
    /// Names the anomaly that the notes mark, if the protocol allows it.
    pub allowed: Option<Bilingual>,
    /// The run.
    pub scenario: Scenario,
    /// In the order of the run.
    pub notes: Vec<Note<C>>,
    /// The same run without its bug, or without the edits of its script.
    pub with_rule: Option<WithRule<C>>,
    /// Present if a search has written the file. Without notes it has found nothing, and `answer` says what it has covered.
    pub search: Option<SearchResult>,
}

/// What a search adds to its notes. They hold only for the code that it has searched.
#[derive(Clone, Default, Debug)]
pub struct SearchResult {
    /// How the run's script differs from its original, if the search was about a change.
    pub edits: Vec<Edit>,
    /// The events of the notes in which the change or the bug acts.
    pub acts_at: Vec<EventId>,
    /// Whether the notes are as Netsplit has written them for the change. A link then leaves them out.
    pub is_generated: bool,
}

impl SearchResult {
    /// The script of a scenario without the edits. Nothing if there are none, or the script does not have them.
    pub fn original_script(&self, scenario: &Scenario) -> Option<String> {
        if self.edits.is_empty() { None } else { undone(scenario.script()?, &self.edits) }
    }
}

impl<C> Notes<C> {
    /// The run's scenario with its original script, if a link has left out the notes that tell the change.
    pub fn original_to_tell(&self) -> Option<Scenario> {
        let search = self.search.as_ref().filter(|search| search.is_generated && self.notes.is_empty())?;
        Some(self.scenario.clone().with_script(&search.original_script(&self.scenario)?))
    }
}

/// One sentence at an event of a run.
#[derive(Clone, Debug)]
pub struct Note<C> {
    /// Its text, its marks and what the picture shows. Its `until` and `lasts` lead from the note before to this one.
    pub step: Step<C>,
    /// The event that it stands at, if it names that by its number.
    pub event: Option<EventId>,
    /// The hash that the run has there. In a run with another one, the note is not shown.
    pub hash: Option<u64>,
    /// The only changes that are marked, by the English labels of their rows.
    pub changes: Option<Vec<String>>,
}

/// A failure's run with the rule on, and the note on what the rule does there.
#[derive(Clone, Debug)]
pub struct WithRule<C> {
    /// The run.
    pub scenario: Scenario,
    /// Its caption is the text of the button that leads to it.
    pub note: Note<C>,
}

impl<C> Notes<C> {
    /// The same notes with their conditions read.
    ///
    /// # Errors
    /// Whatever is wrong with the first condition that cannot be read.
    pub fn read<D, E>(self, mut read: impl FnMut(C) -> Result<D, E>) -> Result<Notes<D>, E> {
        let mut note =
            |Note { step, event, hash, changes }| Ok(Note { step: Step::read(step, &mut read)?, event, hash, changes });
        let notes = self.notes.into_iter().map(&mut note).collect::<Result<_, E>>()?;
        let with_rule = match self.with_rule {
            Some(it) => Some(WithRule { scenario: it.scenario, note: note(it.note)? }),
            None => None,
        };
        Ok(Notes {
            text: self.text,
            title: self.title,
            question: self.question,
            answer: self.answer,
            next: self.next,
            allowed: self.allowed,
            scenario: self.scenario,
            notes,
            with_rule,
            search: self.search,
        })
    }
}

/// Splits an address such as `raft/intro/3` into the name of a scenario and the place of a note, from 0.
pub fn name_and_note(address: &str) -> (&str, usize) {
    let split = address.rsplit_once('/').filter(|(name, _)| name.contains('/'));
    let numbered = split.and_then(|(name, number)| Some((name, number.parse::<usize>().ok()?.saturating_sub(1))));
    numbered.unwrap_or((address, 0))
}
