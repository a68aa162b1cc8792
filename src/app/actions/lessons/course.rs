//! Chooses a course, and goes from item to item.

use crate::app::actions::shell::dialog;
use crate::app::browser;
use crate::app::handle::{App, with_tools};
use crate::app::state::lessons::course::{Listing, order_to_continue};
use crate::app::state::lessons::progress;
use crate::app::state::shell::ui::{Dialog, Shelf};
use netsplit_teaching::address::{Address, SitePath};

/// The id of the button that leads from an opening to its first item.
pub(crate) const BEGIN: &str = "begin-section";

/// Follows this course from here on, also at the next visit.
pub(crate) fn choose(app: &App, listing: Listing) {
    progress::choose_course(listing.path.as_ref());
    app.change(|state| state.course.choose(listing));
}

/// Loads the teacher's course that the reader followed at their last visit. If that fails, Netsplit's own stays.
pub(crate) fn resume(app: &App) {
    let Some(path) = progress::course().filter(|_| progress::follows_teachers_course()) else { return };
    choose_file(app, path, |_, _| {});
}

/// Follows the stored progress, after saved work was loaded or deleted.
pub(crate) fn read_progress_again(app: &App) {
    app.change(|state| state.course.read_progress());
    if app.state().course.listing.path.is_none() {
        resume(app);
    }
}

/// Goes back from Netsplit's course to a teacher's. Its address says why, if the file cannot be loaded.
pub(crate) fn return_to(app: &App, path: SitePath) {
    choose_file(app, path, |app, path| go_to_fragment(app, &Address::File(path).to_string()));
}

fn choose_file(app: &App, path: SitePath, failed: fn(&App, SitePath)) {
    let load = app.load(Listing::load(path.clone()), move |app, listing| match listing {
        Ok(listing) => choose(app, listing),
        Err(_) => failed(app, path),
    });
    app.change(|state| state.course.next_course = load);
}

/// Shows the course's list.
pub(crate) fn show(app: &App) {
    app.change_ui(|ui| ui.shelf = Shelf::Course);
    dialog::open(app, Dialog::Gallery);
}

/// Goes on to the item with this index. If its section has an opening and begins with it, the opening comes first.
pub(crate) fn enter(app: &App, index: usize) {
    with_tools!(|app, index: usize| {
        if !app.state().course.listing.has_opening_before(index) {
            return open_item(app, index);
        }
        app.change(|state| state.course.announced = Some(index));
        dialog::close(app, Dialog::Gallery);
        dialog::open(app, Dialog::Opening);
        browser::focus(BEGIN);
    });
}

/// Opens the item with this index.
pub(crate) fn open_item(app: &App, index: usize) {
    dialog::close(app, Dialog::Opening);
    let Some(fragment) = app.state().course.listing.entries.get(index).map(|it| it.fragment.clone()) else { return };
    app.change(|state| state.course.enter(index));
    go_to_fragment(app, &fragment);
}

fn go_to_fragment(app: &App, fragment: &str) {
    dialog::close(app, Dialog::Gallery);
    let _ = browser::window().location().set_hash(fragment);
}

/// Opens the next item that is not done, or else the list.
pub(crate) fn go_on(app: &App) {
    with_tools!(|app| {
        let (listing, entered) = (app.state().course.listing.clone(), app.state().course.entered);
        let finding = async move {
            for index in
                order_to_continue(listing.entries.len(), entered).filter(|index| listing.address(*index).is_some())
            {
                let entry = &listing.entries[index];
                // The list says what is wrong with a file.
                if !entry.load().await.ok()?.is_done(&entry.fragment) {
                    return Some(index);
                }
            }
            None
        };
        let load = app.load(finding, |app, index| match index {
            Some(index) => enter(app, index),
            None => show(app),
        });
        app.change(|state| state.course.next_item = load);
    });
}
