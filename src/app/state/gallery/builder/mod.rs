//! The state of the dialog that builds a scenario. The file's text is the only truth: the form shows what the text says,
//! and changes the text. So the two cannot differ, and a mistake in either is a mistake in the file.

pub(crate) mod changes;
pub(crate) mod faults;
pub(crate) mod format;
pub(crate) mod outline;

use netsplit_run::check::Step;
use netsplit_run::file::FileError;
use netsplit_run::file::document::Document;
use netsplit_run::{file, program};
use outline::Outline;
use std::rc::Rc;

/// So many changes can be undone.
const REMEMBERED: usize = 100;

/// A path through a scenario file: `path!["timeline", 2, "at"]`.
macro_rules! file_path {
    ($($step:expr),+) => { [$(netsplit_run::check::Step::from($step)),+] };
}
pub(crate) use file_path as path;

/// The scenario that somebody is building.
#[derive(Default)]
pub(crate) struct BuilderState {
    /// The file.
    pub text: String,
    /// The file as it was when they began.
    pub original: String,
    /// Whether they began with no scenario.
    pub is_new: bool,
    /// Whether it has changes that have not been run.
    pub is_changed: bool,
    /// The latest text that was TOML, and its protocol.
    pub form: Option<Rc<(Document, Outline)>>,
    /// Why the file cannot be played.
    pub error: Option<FileError>,
    /// What the latest change had to adapt to another protocol.
    pub adapted: changes::Adapted,
    /// The id of the element that gets the focus once it is rendered.
    pub focus: Option<String>,
    earlier: Vec<String>,
    undone: Vec<String>,
    /// Where the latest change was typed. Keystrokes in one field are undone together.
    typed_in: Option<String>,
}

impl BuilderState {
    /// Begins with a file.
    pub fn of(text: String, is_new: bool) -> BuilderState {
        let mut state = BuilderState { original: text.clone(), is_new, ..BuilderState::default() };
        state.read(text);
        state
    }

    /// Takes a changed file. `typed_in` is the id of the field, if the change is a keystroke.
    pub fn put(&mut self, text: String, typed_in: Option<String>) {
        if typed_in.is_none() || typed_in != self.typed_in {
            self.earlier.push(self.text.clone());
            self.earlier.drain(..self.earlier.len().saturating_sub(REMEMBERED));
        }
        (self.typed_in, self.is_changed) = (typed_in, true);
        self.undone.clear();
        self.read(text);
    }

    /// Takes the latest change back.
    pub fn undo(&mut self) {
        if let Some(text) = self.earlier.pop() {
            self.undone.push(self.text.clone());
            self.typed_in = None;
            self.read(text);
        }
    }
    /// Makes the latest change again that was taken back.
    pub fn redo(&mut self) {
        if let Some(text) = self.undone.pop() {
            self.earlier.push(self.text.clone());
            self.read(text);
        }
    }
    /// The file before the changes in a field began, if the latest change was made there.
    pub fn before_changes_in(&self, field: &str) -> Option<Document> {
        Document::read(self.earlier.last().filter(|_| self.typed_in.as_deref() == Some(field))?).ok()
    }
    pub fn can_undo(&self) -> bool {
        !self.earlier.is_empty()
    }

    /// The file for the form to change; nothing while it is not TOML.
    pub fn document(&self) -> Option<&Document> {
        self.form.as_ref().map(|form| &form.0).filter(|document| document.text() == self.text)
    }
    /// The place of the mistake, if it has one.
    pub fn wrong_at(&self) -> Option<&[Step]> {
        changes::place_of(self.document()?, self.error.as_ref()?)
    }

    fn read(&mut self, text: String) {
        if let Ok(document) = Document::read(&text) {
            let outline = Outline::of(&document);
            self.form = Some(Rc::new((document, outline)));
        }
        (self.error, self.text) = (mistake(&text), text);
        self.adapted = changes::Adapted::default();
    }
}

/// What is wrong with a scenario file. A program that is not loaded is no mistake: the page asks for it when the file is run.
pub(crate) fn mistake(text: &str) -> Option<FileError> {
    let error = file::open(text).err()?;
    let named = file::parse(text).ok().and_then(|scenario| program::named(&scenario));
    let lacks_program = named.is_some_and(|named| named.digest.and_then(program::program_bytes).is_none());
    (!lacks_program).then_some(error)
}

/// The id of the field for a place of the file.
pub(crate) fn field_id(path: &[Step]) -> String {
    let step = |step: &Step| match step {
        Step::Key(key) => format!("-{key}"),
        Step::Index(index) => format!("-{index}"),
    };
    std::iter::once("form".to_owned()).chain(path.iter().map(step)).collect()
}
