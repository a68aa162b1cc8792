//! Maps keys to commands, unless the focused element needs the key.

use crate::app::browser;
use crate::app::handle::{App, with_tools};
use crate::app::state::shell::command::Command;
use crate::app::state::shell::guide::Guide;
use crate::app::state::shell::ui::Dialog;
use std::cell::Cell;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{Element, KeyboardEvent};

/// Listens to the keyboard.
pub(crate) fn listen(app: &App) {
    browser::ignore_keys_of_input_methods();
    // After a click the button keeps the focus, but Space then means the run and not the button again.
    let by_pointer = Rc::new(Cell::new(false));
    let (pressed, app) = (by_pointer.clone(), app.clone());
    browser::listen(&browser::window(), "pointerdown", move |_: web_sys::Event| pressed.set(true));
    browser::listen(&browser::window(), "keydown", move |event: KeyboardEvent| {
        let app = &app;
        browser::set_root_attribute("data-keys", Some(""));
        if event.key() == "Tab" {
            by_pointer.set(false);
        }
        // The browser's own history spans all fields of the form, and knows nothing of the file.
        let is_building = app.state().ui.dialog == Some(Dialog::Builder) && !event.default_prevented();
        if let Some(key) = undo_key(&event).filter(|_| is_building) {
            event.prevent_default();
            return with_tools!(|app, key: UndoKey| {
                app.change(|state| match key {
                    UndoKey::Undo => state.builder.undo(),
                    UndoKey::Redo => state.builder.redo(),
                });
            });
        }
        if let Some(command) = heard(app, &event, by_pointer.get()) {
            event.prevent_default();
            // Whoever holds a key down goes on and on, but does not turn something on and off.
            if command.goes_on() || !event.repeat() {
                command.run(app);
            }
        }
    });
}

/// A key that moves through the history of changes.
pub(crate) enum UndoKey {
    Undo,
    Redo,
}

/// Whether a key is `Ctrl+Z`, or `Ctrl+Shift+Z` or `Ctrl+Y`.
pub(crate) fn undo_key(event: &KeyboardEvent) -> Option<UndoKey> {
    let is_command = (event.ctrl_key() || event.meta_key()) && !event.alt_key();
    match is_command.then(|| event.key().to_ascii_lowercase())?.as_str() {
        "z" if !event.shift_key() => Some(UndoKey::Undo),
        "z" | "y" => Some(UndoKey::Redo),
        _ => None,
    }
}

fn heard(app: &App, event: &KeyboardEvent, by_pointer: bool) -> Option<Command> {
    if event.default_prevented() || event.alt_key() {
        return None;
    }
    let key = event.key();
    // The field of a dialog that has just closed keeps the focus until the next frame.
    let typing = browser::is_field(event.target()) && !operates(event, "dialog:not([open]) *");
    let ctrl = event.ctrl_key() || event.meta_key();
    let spelled = if ctrl { format!("^{}", key.to_ascii_lowercase()) } else { letter(&key) };
    let command = *Command::ALL.iter().find(|command| command.keys().contains(&spelled.as_str()))?;
    // Whoever waits for a dialog to load may already type into it.
    let dialog = app.state().ui.dialog.is_some() || app.is_waiting();
    let has_steps = matches!(app.state().guide(), Some(Guide::Notes | Guide::Lesson | Guide::Chapter));
    match command {
        // The browser closes a popover itself.
        Command::Clear if matches!(browser::document().query_selector(":popover-open"), Ok(Some(_))) => return None,
        Command::Clear | Command::Palette => return Some(command),
        Command::FillEditor if key == "F2" && !dialog => return Some(command),
        // A clicker has these two keys. Elsewhere they scroll.
        Command::Onward | Command::Backward if !app.state().ui.presenting && !has_steps => return None,
        _ if typing || dialog => return None,
        _ => {}
    }
    let own = match key.as_str() {
        " " => !by_pointer && operates(event, "button, a, summary, input, [role=tab], [role=option]"),
        "ArrowLeft" | "ArrowRight" | "Home" | "End" => {
            operates(event, "input, [role=tab], [role=separator], [role=menuitem], [role=option]")
        }
        _ => false,
    };
    (!own).then_some(command)
}

/// Single letters mean the same with Shift, but for what only Shift can write.
fn letter(key: &str) -> String {
    if key.len() == 1 { key.to_ascii_lowercase() } else { key.to_owned() }
}

/// Whether the focus is on something that has its own use for the key.
fn operates(event: &KeyboardEvent, selector: &str) -> bool {
    let element = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    element.is_some_and(|element| element.matches(selector).unwrap_or(false))
}
