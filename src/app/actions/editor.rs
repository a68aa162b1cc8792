//! Connects the editor's text field to its state: typing, keys, undo and search. The text operations are in `app::editing`.

use super::script_file;
use crate::app::browser;
use crate::app::editing::history::Change;
use crate::app::editing::selected::{Selected, byte_offset, utf16_offset};
use crate::app::editing::{completion, files, javascript, lines, search};
use crate::app::editor_state::{EditorState, FIELD, SEARCH};
use crate::app::handle::App;
use crate::app::state::State;
use std::ops::Range;
use wasm_bindgen::JsCast;
use web_sys::{Event, HtmlInputElement, HtmlTextAreaElement, InputEvent, KeyboardEvent};

fn field() -> Option<HtmlTextAreaElement> {
    browser::element(FIELD)?.dyn_into().ok()
}

fn is_in_field(event: &Event) -> bool {
    field().is_some_and(|field| event.target().as_ref() == Some(field.as_ref()))
}

/// The field's selection, as offsets in a text.
fn selection_in(field: &HtmlTextAreaElement, text: &str) -> Range<usize> {
    let offset = |units: Result<Option<u32>, _>| byte_offset(text, units.ok().flatten().unwrap_or(0));
    offset(field.selection_start())..offset(field.selection_end())
}

/// Changes the editor's state without a render, for what nothing shows.
fn note(app: &App, change: impl FnOnce(&mut EditorState)) {
    if let Some(mut state) = app.borrow_mut() {
        change(&mut state.editor);
    }
}

/// Listens to the events for which Yew has no attribute, and to those outside the field.
pub(crate) fn listen(app: &App) {
    let on = |name, heard: fn(&App, Event)| {
        let app = app.clone();
        browser::listen(&browser::document(), name, move |event| heard(&app, event));
    };
    on("selectionchange", |app, _| {
        if browser::has_focus(FIELD) {
            follow_selection(app);
        }
    });
    on("beforeinput", |app, event| {
        if is_in_field(&event) {
            before_input(app, event.unchecked_ref());
        }
    });
    on("compositionstart", |app, _| note(app, |editor| editor.history.end_step()));
    on("pointerdown", |app, _| note(app, |editor| editor.tab_leaves = false));
    // Whoever goes through the page with Tab passes the editor without indenting anything.
    on("keydown", |app, event| {
        let key = event.dyn_ref().map(KeyboardEvent::key).unwrap_or_default();
        let is_passing = key == "Tab" && !event.default_prevented();
        let has_escaped = key == "Escape" && is_in_field(&event);
        if key != "Shift" {
            note(app, |editor| editor.tab_leaves = is_passing || has_escaped);
        }
    });
}

/// Takes over the field's selection. The browser reports it only later, so every edit asks first.
fn follow_selection(app: &App) {
    let Some(field) = field() else { return };
    let selection = selection_in(&field, &app.state().editor.text);
    if selection != app.state().editor.selection {
        let is_backward = field.selection_direction().ok().flatten().as_deref() == Some("backward");
        note(app, |editor| editor.select(selection, is_backward));
        app.notify();
    }
}

/// Gives the field the text and the selection of the state at once, because the next key may come before the next render.
pub(crate) fn show(app: &App) {
    let Some(field) = field() else { return };
    let (Selected { text, selection }, is_backward) = (app.state().editor.selected(), app.state().editor.is_backward);
    if field.value() != text {
        field.set_value(&text);
    }
    let [start, end] = [selection.start, selection.end].map(|at| utf16_offset(&text, at));
    let _ = field.set_selection_range_with_direction(start, end, if is_backward { "backward" } else { "forward" });
}

fn before_input(app: &App, event: &InputEvent) {
    follow_selection(app);
    match (event.input_type().as_str(), event.data()) {
        // From the browser's menu, or from a keyboard whose Z has another name.
        (kind @ ("historyUndo" | "historyRedo"), _) => undo(app, kind == "historyRedo"),
        (_, Some(text)) if files::is_scenario_file(&text) => script_file::open_scenario(app, &text),
        _ => return,
    }
    event.prevent_default();
}

/// The browser has changed the text in the field.
pub(crate) fn input(app: &App, event: InputEvent) {
    let Some(field) = field() else { return };
    let text = field.value();
    let after = Selected { selection: selection_in(&field, &text), text };
    // Extensions and tests send plain events, which have no type of input.
    let kind = event.dyn_ref().map(InputEvent::input_type).unwrap_or_default();
    let change = match kind.as_str() {
        "insertText" => Change::Insert,
        "deleteContentBackward" | "deleteContentForward" => Change::Delete,
        kind if kind.contains("Composition") => Change::Compose,
        _ => Change::Command,
    };
    app.change(|State { editor, drafts, .. }| {
        editor.write(after, change, browser::now(), drafts);
        editor.tab_leaves = false;
        if change != Change::Command {
            let vocabulary = if editor.is_javascript { javascript::vocabulary } else { netsplit_script::vocabulary };
            editor.offers = completion::offers(&editor.text, &editor.tokens, editor.caret(), vocabulary);
        }
    });
}

fn write(app: &App, after: Selected, change: Change) {
    app.change(|State { editor, drafts, .. }| editor.write(after, change, browser::now(), drafts));
    show(app);
}

/// Puts another text into the editor. The one that was there stays among its versions.
pub(crate) fn put_text(app: &App, text: String) {
    write(app, Selected { text: files::with_line_feeds(&text), selection: 0..0 }, Change::Replace);
}

/// Undoes a step of typing, or redoes one.
pub(crate) fn undo(app: &App, redo: bool) {
    app.change(|State { editor, drafts, .. }| editor.undo(redo, browser::now(), drafts));
    show(app);
}

/// Selects a span of the text, and has what is typed go there.
pub(crate) fn select(app: &App, span: Range<usize>) {
    app.change(|state| state.editor.select(span, false));
    show(app);
    browser::focus(FIELD);
}

/// Puts the caret at the end of a line, counted from 1.
pub(crate) fn select_line(app: &App, line: u32) {
    let lengths: usize = app.state().editor.text.split('\n').take(line as usize).map(|line| line.len() + 1).sum();
    let end = lengths.saturating_sub(1);
    select(app, end..end);
}

/// Replaces the word before the caret with a name.
pub(crate) fn complete(app: &App, name: String) {
    let before = app.state().editor.selected();
    write(app, before.replace(completion::word_before(&before.text, before.selection.end), &name), Change::Command);
    browser::focus(FIELD);
}

/// Whether a key belongs to an input method. Safari ends the composition before the key that ends it, which then has code 229.
fn is_composing(event: &KeyboardEvent) -> bool {
    event.is_composing() || event.key_code() == 229
}

/// The keys that mean something of their own in the field.
pub(crate) fn key(app: &App, event: KeyboardEvent) {
    if is_composing(&event) {
        return;
    }
    follow_selection(app);
    let (before, offer, tab_leaves) = {
        let editor = &app.state().editor;
        (editor.selected(), editor.offers.first().cloned(), editor.tab_leaves)
    };
    // Windows reports AltGr as Ctrl with Alt.
    let ctrl = (event.ctrl_key() || event.meta_key()) && !event.alt_key();
    let edit = |after| write(app, after, Change::Command);
    match (event.key().to_ascii_lowercase().as_str(), ctrl, offer) {
        ("tab" | "escape", false, _) if tab_leaves => return,
        ("escape", false, _) => app.change(|state| state.editor.offers.clear()),
        ("tab", false, _) if event.shift_key() => edit(lines::outdent(&before)),
        ("tab", false, Some(name)) | (" ", true, Some(name)) => complete(app, name),
        ("tab", false, None) => edit(lines::indent(&before)),
        ("enter", false, _) => edit(lines::new_line(&before)),
        ("}", false, _) if let Some(after) = lines::close_block(&before) => write(app, after, Change::Insert),
        ("/", true, _) => edit(lines::toggle_comment(&before)),
        ("z", true, _) => undo(app, event.shift_key()),
        ("y", true, _) => undo(app, true),
        ("f", true, _) => open_search(app, &before.text[before.selection.clone()]),
        ("s", true, _) => script_file::save(app),
        ("o", true, _) => script_file::choose(),
        _ => return,
    }
    event.prevent_default();
}

/// Goes to the search field, with the selected text as the query if that is part of one line.
fn open_search(app: &App, selected: &str) {
    let Some(field) = browser::element(SEARCH).and_then(|it| it.dyn_into::<HtmlInputElement>().ok()) else { return };
    if !selected.is_empty() && !selected.contains('\n') {
        field.set_value(selected);
        search(app, selected.to_owned());
    }
    browser::focus(SEARCH);
    field.select();
}

/// Searches for a text, from the selection on.
pub(crate) fn search(app: &App, query: String) {
    note(app, |editor| editor.query = query);
    go_to_match(app, |matches, selection| search::next(matches, selection.start));
}

/// Selects the match after the selection.
pub(crate) fn next_match(app: &App) {
    go_to_match(app, |matches, selection| search::next(matches, selection.end));
}

/// Selects the match before the selection.
pub(crate) fn previous_match(app: &App) {
    go_to_match(app, |matches, selection| search::previous(matches, selection.start));
}

fn go_to_match(app: &App, pick: impl FnOnce(&[Range<usize>], Range<usize>) -> Option<Range<usize>>) {
    app.change(|State { editor, .. }| {
        if let Some(found) = pick(&search::matches(&editor.text, &editor.query), editor.selection.clone()) {
            editor.select(found, false);
        }
    });
    // A selection in another field would end a composition in the search field, and Safari would move the focus.
    if !browser::has_focus(SEARCH) {
        show(app);
    }
}

/// The keys of the search field: Enter goes from match to match, and Escape back to the text, with the match selected.
pub(crate) fn search_key(app: &App, event: &KeyboardEvent) {
    match event.key().as_str() {
        _ if is_composing(event) => return,
        "Enter" if event.shift_key() => previous_match(app),
        "Enter" => next_match(app),
        "Escape" => {
            note(app, |editor| editor.query.clear());
            let selection = app.state().editor.selection.clone();
            select(app, selection);
        }
        "f" if event.ctrl_key() || event.meta_key() => open_search(app, ""),
        _ => return,
    }
    event.prevent_default();
}
