//! Saves the script as a file, and opens scripts and scenario files that are given to the editor.

use super::program;
use crate::app::actions::labs::open_lab;
use crate::app::actions::lessons::{lesson, own_notes};
use crate::app::actions::playing::run;
use crate::app::actions::shell::{dialog, link, visit};
use crate::app::browser;
use crate::app::browser::file_errors::{not_text, too_large, unreadable};
use crate::app::handle::App;
use crate::app::state::editor::code::FILE;
use crate::app::state::editor::drafts::SCENARIO_FILES;
use crate::app::state::editor::files;
use crate::app::state::lessons::lesson::LessonFile;
use crate::app::state::shell::address;
use crate::app::state::shell::ui::{Dialog, Place, Shelf};
use crate::locale::{ErrorMessage, word};
use netsplit_run::file::{Kind, LONGEST_FILE};
use netsplit_run::lab::LabFile;
use netsplit_run::program::{held, named};
use netsplit_run::{Session, file};
use netsplit_teaching::address::Address;
use netsplit_teaching::lesson::notes;
use web_sys::File;

/// The largest file that is read, in bytes: the longest scenario file, in UTF-16.
const LARGEST: f64 = 2.0 * LONGEST_FILE as f64;

/// The ending of a file that holds a link. Any device shows it as text, from which the link can be copied.
pub(crate) const LINK_ENDING: &str = ".link.txt";

/// Saves what stands in the editor, whether it compiles or not.
pub(crate) fn save(app: &App) {
    let state = app.state();
    let scenario = state.run.session().scenario();
    download(&named(scenario).map_or_else(|| files::name(&scenario.name), |main| main.name), &state.editor.text);
}

/// Saves a node in JavaScript with the files that it imports.
pub(crate) fn save_all(app: &App) {
    save(app);
    held::imports(app.state().run.session().scenario()).iter().for_each(|(name, text)| download(name, text));
}

fn download(name: &str, text: &str) {
    // With `text/plain`, some browsers would add `.txt` to the name.
    browser::save(name, "application/octet-stream", text);
}

/// Lets the person choose a file to open.
pub(crate) fn choose() {
    if let Some(field) = browser::element(FILE) {
        field.click();
    }
}

/// Reads a file. A scenario file is opened as that, and the text of any other goes to `put`.
pub(crate) fn open(app: &App, file: File, put: fn(&App, String)) {
    let app = app.clone();
    wasm_bindgen_futures::spawn_local(async move {
        match text_of(&file).await {
            Ok(text) if files::is_scenario_file(&text) => open_scenario(&app, &text),
            Ok(text) => put(&app, text),
            Err(reason) => app.change(|state| state.editor.file_error = Some(reason)),
        }
    });
}

async fn text_of(file: &File) -> Result<String, ErrorMessage> {
    if file.size() > LARGEST {
        return Err(too_large(file, LARGEST));
    }
    let bytes = browser::bytes_of(file).await.ok_or_else(|| unreadable(file))?;
    browser::exact_text(&bytes).and_then(|text| files::editable(&text)).ok_or_else(|| not_text(file))
}

/// Opens a scenario file or a lesson that was dropped on the page.
pub(crate) fn open_dropped(app: &App, file: File) {
    let app = app.clone();
    wasm_bindgen_futures::spawn_local(async move {
        match text_of(&file).await {
            Ok(text) => open_scenario(&app, &text),
            Err(reason) => app.show_error(Place::Link, reason),
        }
    });
}

/// Opens the link in a file.
pub(crate) fn open_link(app: &App, file: File) {
    let app = app.clone();
    wasm_bindgen_futures::spawn_local(async move {
        let text = match text_of(&file).await {
            Ok(text) => text,
            Err(reason) => return app.show_error(Place::Link, reason),
        };
        let fragment = text.rsplit('#').next().unwrap_or_default().trim();
        match address::read(fragment) {
            Err(reason) => app.show_error(Place::Link, reason),
            // That file could be this one.
            Ok((Address::File(_), _)) => app.show_error(Place::Link, unreadable(&file)),
            Ok(_) => {
                link::save(&app); // The way back.
                visit::go_to_fragment(&app, fragment);
            }
        }
    });
}

/// Runs a scenario file, a lesson or a lab. One with a mistake goes to the gallery's field for files, where it can be mended.
pub(crate) fn open_scenario(app: &App, text: &str) {
    let text = files::with_line_feeds(text);
    app.change(|state| state.drafts.keep(SCENARIO_FILES, None, &text));
    let is_open = match file::kind(&text) {
        Kind::Lesson if file::has_notes(&text) => {
            notes::read(&text, None).is_ok_and(|file| own_notes::open_file(app, &file).is_ok())
        }
        Kind::Lesson => LessonFile::own(text.clone()).is_ok_and(|file| lesson::begin_own(app, file).is_ok()),
        Kind::Lab => LabFile::read(&text, None).is_ok_and(|lab| open_lab::begin_own(app, lab).is_ok()),
        _ => {
            program::open_scenario_file(app, &text)
                || file::open(&text).map(|session| show_scenario(app, session)).is_ok()
        }
    };
    if is_open {
        return dialog::close(app, Dialog::Gallery);
    }
    app.change_ui(|ui| (ui.shelf, ui.given_file) = (Shelf::File, Some(text)));
    dialog::open(app, Dialog::Gallery);
}

fn show_scenario(app: &App, session: Box<dyn Session>) {
    let had_script = app.state().editor.base().is_some();
    link::save(app); // The way back.
    run::show_session(app, session);
    if had_script {
        app.remark(word::SCENARIO_FILE_OPENED);
    }
}
