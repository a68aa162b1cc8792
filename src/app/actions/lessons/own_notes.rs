//! Writes a person's own notes, and opens the notes of a link or a file.
//!
//! `src/app/state/playing/run/own_notes.rs` keeps the notes with the run, and `src/app/state/lessons/note_form.rs`
//! holds the form.

use crate::app::actions::analysis::compare;
use crate::app::actions::playing::run;
use crate::app::actions::shell::{dialog, link, view};
use crate::app::handle::{App, with_tools};
use crate::app::state::lessons::note_form::{Entries, NoteForm};
use crate::app::state::playing::run::CurrentRun;
use crate::app::state::searches::told_find;
use crate::app::state::shell::ui::{Dialog, Place, Ui};
use crate::locale::ErrorMessage;
use netsplit_run::file::FileError;
use netsplit_run::file::document::Document;
use netsplit_run::{Link, Scenario, Tree};
use netsplit_teaching::lesson::notes::Notes;
use netsplit_teaching::lesson::{OwnNotes, notes};
use netsplit_text::{Words, words};
use std::rc::Rc;

/// The name of the open form in the tab's storage.
const FORM: &str = "note-form";

const NO_NOTES_HERE: Words = words("You cannot write notes on this run.", "这次运行不能写注释。");
const DELETED: Words = words("The note is deleted. Undo brings it back.", "注释已删除。“撤销”可以恢复。");
const LACKS_RUN: Words = words(
    "This link has notes, but not their run, which follows after “?moves=”. It was cut off on its way: ask for it again.",
    "此链接有注释，却没有“?moves=”之后的运行。它在传递途中被截断了：请重新索取。",
);

/// Opens the form for the note at the cursor.
pub(crate) fn write(app: &App) {
    if !app.state().can_write_notes() {
        return app.remark(NO_NOTES_HERE);
    }
    app.change(|state| {
        state.run.set_playing(false);
        // Somebody who has switched notes off does not want the gallery's.
        state.ui.shows_notes |= state.run.own_notes().is_some();
    });
    app.change(|state| {
        if state.run.cursor().events == 0 {
            state.run.wake();
        }
        if state.run.note().is_none() {
            // A note stands at an event, and not in the quiet after it.
            state.run.go_to(state.run.cursor().events);
        }
        state.note_form = NoteForm::open(&state.run, state.wrong_nodes(), state.ui.language);
    });
    if app.state().note_form.is_some() {
        dialog::open(app, Dialog::Note);
    }
}

/// Changes what stands in the form.
pub(crate) fn enter(app: &App, change: impl FnOnce(&mut Entries)) {
    app.change(|state| state.note_form.as_mut().map(|form| change(&mut form.entries)));
}

/// The form as it is stored: the hash of its run, the title, the note's text, and the nodes to look at.
type StoredForm = Option<(u64, String, String, Vec<String>)>;

/// Stores what the person has typed in the open form, or that there is nothing.
pub(crate) fn keep_form(app: &App) {
    let state = app.state();
    let stored: StoredForm = state.note_form.as_ref().filter(|form| form.is_changed()).map(|form| {
        let Entries { title, draft, .. } = form.entries.clone();
        (state.run.session().hash(), title, draft.text, draft.look)
    });
    app.run_storage().keep(FORM, &stored);
}

/// Opens that form again, after a reload.
pub(crate) fn reopen_form(app: &App) {
    let Some((hash, title, text, look)) = app.run_storage().recall::<StoredForm>(FORM).flatten() else { return };
    if hash == app.state().run.session().hash() {
        write(app);
        enter(app, |entries| (entries.title, entries.draft.text, entries.draft.look) = (title, text, look));
    }
}

/// Closes the form, and keeps all that stands in it.
pub(crate) fn save(app: &App) {
    finish(app, true);
    link::save(app);
}

/// Closes the form, and keeps what the person has typed. Only *Cancel* throws that away.
pub(crate) fn leave(app: &App) {
    finish(app, false);
}

/// Closes the form, and changes nothing.
pub(crate) fn cancel(app: &App) {
    app.change(|state| state.note_form = None);
    dialog::close(app, Dialog::Note);
}

fn finish(app: &App, accepts_draft: bool) {
    if app.state().note_form.is_none() {
        return;
    }
    let Some(form) = app.change(|state| state.note_form.take()) else { return };
    dialog::close(app, Dialog::Note);
    let before_deletion = form.file_before_deletion();
    let Some(file) = form.file(accepts_draft) else { return };
    if let Err(reason) = set(app, file) {
        return app.show_error(Place::Link, reason);
    }
    if let Some(before) = before_deletion {
        app.change(|state| state.run.remember_deletion(before));
        app.remark(DELETED);
    }
    // A story would hide the note.
    app.change(|state| state.ui.story_open &= state.run.note().is_none());
}

/// Brings back the note that has just been deleted; false if there is none.
pub(crate) fn undo_deletion(app: &App) -> bool {
    let before = app.state().run.notes_before_deletion().map(str::to_owned);
    let is_back = before.is_some_and(|file| set(app, file).is_ok());
    if is_back {
        link::save(app);
    }
    is_back
}

fn set(app: &App, file: String) -> Result<(), FileError> {
    app.change(|state| {
        state.ui.shows_notes = true;
        state.run.set_own_notes(&file)
    })?;
    // Going back must not give the answer of a search to other code.
    if app.state().run.search_result().is_none() {
        app.address().borrow_mut().keep_notes(file);
    }
    view::title(app);
    Ok(())
}

/// The browser's Back has led to an earlier state of a run. It gets the notes that have been written since.
pub(crate) fn restore(app: &App) -> Result<(), ErrorMessage> {
    let latest = app.address().borrow().latest_notes();
    Ok(latest.map_or(Ok(()), |file| set(app, file))?)
}

/// Opens the notes that the address holds. Whoever comes back to them finds the run as they left it, and others begin at the
/// note `first`, counted from 0.
pub(crate) fn follow_link(app: &App, text: &str, link: Option<&Link>, first: usize) -> Result<(), ErrorMessage> {
    let lacks_scenario = |it: Document| matches!(it.get(&[]), Some(Tree::Map(keys)) if !keys.contains_key("scenario"));
    if link.is_none() && Document::read(text).is_ok_and(lacks_scenario) {
        return Err(LACKS_RUN.into());
    }
    let file = notes::read(text, link.map(|link| &link.scenario))?;
    match (link, file.original_to_tell()) {
        (None, _) => show_file(app, &file, first),
        (Some(link), None) => show_link(app, OwnNotes::of(&file, &link.interventions).print(), link, first),
        (Some(link), Some(original)) => {
            let link = link.clone();
            with_tools!(|app, file: Notes, original: Scenario, link: Link, first: usize| {
                tell_again(app, file, original, link, first);
            });
            Ok(())
        }
    }
}

/// Opens a changed rule's find, once it has the notes that its link has left out.
fn tell_again(app: &App, file: Notes, original: Scenario, link: Link, first: usize) {
    // Every move in the open find has made an entry in the browser's history.
    let is_same = |own: &&Rc<Notes>| own.scenario == file.scenario && OwnNotes::for_link(own) == file.text;
    let known = app.state().run.own_notes().filter(is_same).map(|own| own.text.clone());
    let find = link.scenario.clone();
    let writing = async move {
        match known {
            Some(text) => Ok(Some(text)),
            None => told_find::write_notes(find, original).await.map_err(ErrorMessage::from),
        }
    };
    app.open_when_loaded(writing, move |app, text| {
        // If the run no longer fails, it opens without notes, and says that it differs.
        let file = text.map_or(Ok(file), |text| notes::read(&text, Some(&link.scenario)))?;
        // They are about the find itself, whatever moves somebody has made since.
        show_link(app, OwnNotes::of(&file, &[]).print(), &link, first)?;
        run::play_if_embedded(app);
        Ok(())
    });
}

fn show_link(app: &App, notes: String, link: &Link, first: usize) -> Result<(), ErrorMessage> {
    run::follow(app, link)?;
    let latest = app.address().borrow().latest_notes();
    set(app, latest.unwrap_or(notes))?;
    if app.address().borrow().is_revisited() {
        app.change(|state| state.run.set_reading(link.view.is_reading));
        compare::restore(app, link);
    } else {
        // The command's links say nothing of panels.
        if link.view.leaves_layout_open() {
            app.change_ui(Ui::show_figure_only);
        }
        begin_reading(app, first);
    }
    Ok(())
}

/// Opens a file of notes that names its scenario, at the note `first`, without a new entry in the browser's history.
pub(crate) fn show_file(app: &App, file: &Notes, first: usize) -> Result<(), ErrorMessage> {
    run::put(app, CurrentRun::start(file.scenario.clone())?, false);
    set(app, OwnNotes::of(file, &[]).print())?;
    begin_reading(app, first);
    Ok(())
}

/// Opens one that somebody has brought.
pub(crate) fn open_file(app: &App, file: &Notes) -> Result<(), ErrorMessage> {
    link::save(app); // The way back.
    show_file(app, file, 0)?;
    link::push(app);
    Ok(())
}

fn begin_reading(app: &App, first: usize) {
    // A number beyond the last note opens the last one.
    let Some(first) = app.state().run.notes().iter().take(first + 1).next_back().map(|note| note.at) else { return };
    app.change(|state| {
        state.run.selection = None;
        state.run.set_reading(true);
    });
    run::go_to_milestone(app, first);
}
