//! Opens and closes dialogs.
//!
//! Every dialog is always in the DOM, and opens or closes at once, before the next render. So on a slow machine, the
//! next key press still reaches the right field or command.

use crate::app::browser;
use crate::app::handle::App;
use crate::app::state::shell::ui::Dialog;
use wasm_bindgen::JsCast;
use web_sys::HtmlDialogElement;

/// Its element.
pub(crate) fn id(dialog: Dialog) -> &'static str {
    match dialog {
        Dialog::Gallery => "gallery",
        Dialog::Builder => "builder",
        Dialog::Help => "help",
        Dialog::Palette => "palette",
        Dialog::Performance => "performance",
        Dialog::Picture => "picture",
        Dialog::Log => "log",
        Dialog::Program => "program",
        Dialog::Save => "save",
        Dialog::Share => "share",
        Dialog::MovingPicture => "moving-picture",
        Dialog::Note => "note-form",
        Dialog::Opening => "course-opening",
    }
}

fn find(dialog: Dialog) -> Option<HtmlDialogElement> {
    browser::element(id(dialog))?.dyn_into().ok()
}

/// Shows a dialog at once.
pub(crate) fn show(dialog: Dialog) {
    find(dialog).filter(|element| !element.open()).inspect(|element| drop(element.show_modal()));
}

/// Hides a dialog at once.
pub(crate) fn hide(dialog: Dialog) {
    drop(find(dialog).filter(HtmlDialogElement::open).inspect(HtmlDialogElement::close));
}

/// Lays a dialog aside.
pub(crate) fn close(app: &App, dialog: Dialog) {
    app.change_ui(|ui| ui.dialog = ui.dialog.filter(|open| *open != dialog));
    hide(dialog);
}

/// Lays a dialog over the page.
pub(crate) fn open(app: &App, dialog: Dialog) {
    app.once_loaded(move |app| {
        app.change_ui(|ui| ui.dialog = Some(dialog));
        show(dialog);
    });
}
