//! The form in which somebody writes the note at the cursor, and the run's title.

use crate::app::state::playing::describe;
use crate::app::state::playing::run::CurrentRun;
use crate::locale::Language;
use netsplit_run::notes::{LONGEST_NOTE, MOST_NOTES};
use netsplit_sim::NodeId;
use netsplit_teaching::lesson::{Draft, OwnNotes};
use netsplit_text::told;

/// What stands in the form.
#[derive(Clone, PartialEq, Eq)]
pub(crate) struct Entries {
    pub title: String,
    pub draft: Draft,
    /// The note of the file that the draft replaces, by its place.
    pub changed: Option<usize>,
    /// The stray notes that are to be deleted.
    pub deleted: Vec<usize>,
}

pub(crate) struct NoteForm {
    pub entries: Entries,
    /// What stood there when it opened.
    first: Entries,
    /// The file before the change, and the number of its notes.
    file: OwnNotes,
    count: usize,
}

impl NoteForm {
    /// The form for the note at the cursor, or for a first draft there, which marks the `wrong` nodes. Nothing before the first event.
    pub fn open(run: &CurrentRun, wrong: Vec<(NodeId, String)>, language: Language) -> Option<NoteForm> {
        let name = |node: NodeId| run.session().names()[node.index()].clone();
        let mut draft = Draft::at_cursor(run.session())?;
        draft.wrong = wrong.into_iter().map(|(node, word)| (name(node), word)).collect();
        let (mut file, mut title, mut changed, mut count) = (OwnNotes::default(), String::new(), None, 0);
        if let Some((notes, moments)) = run.notes_to_edit() {
            (file, count) = (OwnNotes::of(notes, run.session().interventions()), moments.len());
            title.extend(notes.title.as_ref().map(|title| language.either(title)));
            changed = moments.iter().position(|at| *at == Some(run.cursor()));
            draft.text.extend(changed.map(|place| language.either(&notes.notes[place].step.text)));
        }
        if let Some(note) = run.note() {
            draft.look = note.marks.look.iter().copied().map(name).collect();
        } else if count < MOST_NOTES
            && let Some((node, text)) = first_draft(run, language)
        {
            (draft.look, draft.text) = (Vec::from_iter(node.map(name)), text);
        }
        let entries = Entries { title, draft, changed, deleted: Vec::new() };
        Some(NoteForm { first: entries.clone(), entries, file, count })
    }

    /// Whether there was a note at the cursor.
    pub fn had_note(&self) -> bool {
        self.first.changed.is_some()
    }
    /// Whether the person has typed in the note's text.
    pub fn has_own_text(&self) -> bool {
        self.entries.draft.text != self.first.draft.text
    }
    /// Whether the run has no room for another note.
    pub fn is_full(&self) -> bool {
        self.entries.changed.is_none() && self.count - self.entries.deleted.len() >= MOST_NOTES
    }

    /// Whether the person has entered anything.
    pub fn is_changed(&self) -> bool {
        self.entries != self.first
    }
    /// The file as it was, if the person has deleted a note.
    pub fn file_before_deletion(&self) -> Option<String> {
        let is_emptied = self.entries.changed.is_some() && self.entries.draft.text.trim().is_empty();
        (is_emptied || !self.entries.deleted.is_empty()).then(|| self.file.print())
    }

    /// The file with what the person has entered; nothing if that changes nothing. A first draft that they have not touched
    /// counts only if they `accept` it.
    pub fn file(mut self, accepts: bool) -> Option<String> {
        let is_untouched = self.entries.draft == self.first.draft && self.entries.changed == self.first.changed;
        // Whoever has come to delete stray notes has not asked for another.
        let accepts = accepts && self.entries.deleted.is_empty();
        let has_note = !self.is_full() && (accepts || !is_untouched || self.had_note());
        let adds_draft = has_note && !self.had_note() && !self.entries.draft.text.trim().is_empty();
        if !self.is_changed() && !adds_draft {
            return None;
        }
        let Entries { title, mut draft, changed, deleted } = self.entries;
        if title != self.first.title {
            self.file.set_title(&title);
        }
        if !has_note {
            draft.text.clear();
        }
        self.file.write(&draft, changed, &deleted);
        Some(self.file.print())
    }
}

/// The node that has acted last, and its reason. By hand, there is none before the first move.
fn first_draft(run: &CurrentRun, language: Language) -> Option<(Option<NodeId>, String)> {
    let event = if run.is_by_hand() { describe::weightiest_events(run).first()?.1 } else { run.cursor().latest()? };
    let describe::Reason { action, cause, .. } = describe::reason(run, event, language)?;
    let action = describe::capitalised(action, run.names());
    let with_cause = cause.map(|cause| language.pick(told!("{action}. {cause}.", "{action}。{cause}。")));
    let text = with_cause.filter(|text| text.chars().count() <= LONGEST_NOTE);
    let text = text.unwrap_or_else(|| language.pick(told!("{action}.", "{action}。")));
    Some((run.node_of(event), text.chars().take(LONGEST_NOTE).collect()))
}
