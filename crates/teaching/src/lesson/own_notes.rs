//! Writes and changes a file of notes for somebody who never sees it. The file has no `scenario`: it travels with its run.
//!
//! Each note names its event, and the run's hash there. So it is shown in exactly those runs that have come to the same move in the
//! same way. After an undo, in another branch or with other nodes it stays in the file, and waits for its move.

use super::notes::{Notes, place};
use netsplit_run::file::document::{Document, written};
use netsplit_run::{Session, Tree, open};
use netsplit_sim::{EventId, Planned, Span};
use std::collections::BTreeMap;

/// A table of the file. Keys that the page's form does not know stay as they are.
type Keys = BTreeMap<String, Tree>;

/// A file of notes that is being changed.
#[derive(Clone, Default, Debug)]
pub struct OwnNotes {
    top: Keys,
    /// In the order of their events.
    notes: Vec<Keys>,
}

/// A note as somebody writes it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Draft {
    /// The sentence.
    pub text: String,
    /// The names of the nodes to look at.
    pub look: Vec<String>,
    /// The names of the nodes that are wrong, each with its word.
    pub wrong: Vec<(String, String)>,
    moment: Moment,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
struct Moment {
    event: EventId,
    after: Span,
    hash: u64,
}

impl Moment {
    fn at_cursor(session: &dyn Session) -> Option<Moment> {
        let event = session.cursor().latest()?;
        let after = session.cursor().time.since(session.trace().event(event)?.at);
        Some(Moment { event, after, hash: session.hash() })
    }
}

impl Draft {
    /// An empty note at the cursor. Nothing before the first event.
    pub fn at_cursor(session: &dyn Session) -> Option<Draft> {
        Some(Draft { text: String::new(), look: Vec::new(), wrong: Vec::new(), moment: Moment::at_cursor(session)? })
    }
}

impl OwnNotes {
    /// The notes of a file, in its order. Those without a hash are tied to their moments in the run with these `moves`.
    pub fn of(file: &Notes, moves: &[Planned<Tree>]) -> OwnNotes {
        let mut top = top_of(file);
        let mut notes: Vec<Keys> = match top.remove("note") {
            Some(Tree::List(notes)) => notes.into_iter().filter_map(table).collect(),
            _ => Vec::new(),
        };
        if file.notes.iter().any(|note| note.hash.is_none()) {
            for ((keys, note), moment) in notes.iter_mut().zip(&file.notes).zip(moments(file, moves)) {
                if note.hash.is_none() {
                    tie(keys, moment);
                }
            }
        }
        OwnNotes { top, notes }
    }

    /// What a link holds of a file. The notes that Netsplit has written for a changed rule would make it too long for a chat,
    /// so whoever opens it writes them again ([`Notes::original_to_tell`](netsplit_run::notes::Notes::original_to_tell)).
    pub fn for_link(file: &Notes) -> String {
        if !file.search.as_ref().is_some_and(|search| search.is_generated) {
            return file.text.clone();
        }
        let mut top = top_of(file);
        top.retain(|key, _| !["note", "with-rule"].contains(&key.as_str()));
        OwnNotes { top, notes: Vec::new() }.print()
    }

    /// From now on nobody could write the notes again, so links hold them.
    fn take_over(&mut self) {
        if let Some(Tree::Map(search)) = self.top.get_mut("search") {
            search.remove("generated");
        }
    }

    /// Gives the run a title, or none if this is empty.
    pub fn set_title(&mut self, title: &str) {
        self.take_over();
        self.top.remove("zh");
        self.top.remove("title");
        if !title.trim().is_empty() {
            self.top.insert("title".to_owned(), one_line(title));
        }
    }

    /// Writes a note, in place of the one that is `changed`, and deletes others. Notes count from 0. An empty note is deleted, too.
    pub fn write(&mut self, draft: &Draft, changed: Option<usize>, deleted: &[usize]) {
        self.take_over();
        let mut keys = changed.and_then(|place| self.notes.get(place)).cloned().unwrap_or_default();
        let all = std::mem::take(&mut self.notes).into_iter().enumerate();
        self.notes =
            all.filter(|(place, _)| changed != Some(*place) && !deleted.contains(place)).map(|(_, it)| it).collect();
        if draft.text.trim().is_empty() {
            return;
        }
        let text = one_line(&draft.text);
        if keys.get("text") != Some(&text) && keys.get("zh") != Some(&text) {
            // These said the same in other words.
            keys.retain(|key, _| !["zh", "caption", "caption-zh"].contains(&key.as_str()));
            keys.insert("text".to_owned(), text);
        }
        keys.insert("look".to_owned(), Tree::List(draft.look.iter().cloned().map(Tree::Text).collect()));
        if keys.get("hash") != Some(&hash(draft.moment.hash)) {
            keys.remove("wrong");
            if !draft.wrong.is_empty() {
                let words = draft.wrong.iter().map(|(node, word)| (node.clone(), Tree::Text(word.clone())));
                keys.insert("wrong".to_owned(), Tree::Map(words.collect()));
            }
        }
        tie(&mut keys, Some(draft.moment));
        let later = self.notes.iter().position(|other| order(other) > order(&keys));
        self.notes.insert(later.unwrap_or(self.notes.len()), keys);
    }

    /// The file.
    pub fn print(&self) -> String {
        let lines = |keys: &Keys| String::from_iter(keys.iter().map(|(key, it)| format!("{key} = {}\n", written(it))));
        let mut text = lines(&self.top);
        if self.notes.is_empty() {
            // The key tells a file of notes from a scenario.
            text.push_str("note = []\n");
        }
        for note in &self.notes {
            text.push_str("\n[[note]]\n");
            text.push_str(&lines(note));
        }
        text
    }
}

/// The keys of a file, without `scenario`.
fn top_of(file: &Notes) -> Keys {
    let document = Document::read(&file.text).ok();
    let mut top = document.and_then(|it| table(it.get(&[])?.clone())).unwrap_or_default();
    top.remove("scenario");
    top
}

fn table(tree: Tree) -> Option<Keys> {
    if let Tree::Map(keys) = tree { Some(keys) } else { None }
}

fn one_line(text: &str) -> Tree {
    Tree::Text(text.split_whitespace().collect::<Vec<_>>().join(" "))
}

fn hash(hash: u64) -> Tree {
    Tree::Text(format!("{hash:016x}"))
}

/// The moment of each note, if the run shows it.
fn moments(file: &Notes, moves: &[Planned<Tree>]) -> Vec<Option<Moment>> {
    let mut all = vec![None; file.notes.len()];
    let Ok(mut session) = open(file.scenario.clone()) else { return all };
    if session.plan(moves).is_err() {
        return all;
    }
    for (moment, placed) in all.iter_mut().zip(place(&file.notes, &mut *session)) {
        let Ok(placed) = placed else { continue };
        session.seek(placed.at.events);
        *moment = Moment::at_cursor(&*session)
            .map(|at_event| Moment { after: placed.at.time.since(session.cursor().time), ..at_event });
    }
    all
}

/// A note without a moment gets a hash that no run has.
fn tie(keys: &mut Keys, moment: Option<Moment>) {
    keys.retain(|key, _| !["when", "event", "after"].contains(&key.as_str()));
    keys.insert("hash".to_owned(), hash(moment.map_or(0, |moment| moment.hash)));
    let Some(Moment { event, after, .. }) = moment else { return };
    keys.insert("event".to_owned(), Tree::Int(event.0.into()));
    if after > Span::ZERO {
        keys.insert("after".to_owned(), Tree::Text(format!("{}ns", after.0)));
    }
}

/// The event of a note, and the time since then.
fn order(keys: &Keys) -> (i64, Span) {
    let event = if let Some(Tree::Int(event)) = keys.get("event") { *event } else { 0 };
    let after = if let Some(Tree::Text(after)) = keys.get("after") { after.parse().ok() } else { None };
    (event, after.unwrap_or(Span::ZERO))
}
