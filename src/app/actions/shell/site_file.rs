//! Opens the file beside the page that the address names.

use crate::app::actions::editor::program;
use crate::app::actions::labs::open_lab::begin as begin_lab;
use crate::app::actions::lessons::{course, lesson, own_notes};
use crate::app::actions::playing::{drawing_warnings, run};
use crate::app::browser::site_files;
use crate::app::handle::App;
use crate::app::state::editor::program::WantedRun;
use crate::app::state::labs::open_lab;
use crate::app::state::lessons::course::Listing;
use crate::app::state::lessons::lesson::LessonFile;
use crate::locale::ErrorMessage;
use netsplit_run::course::Course;
use netsplit_run::file::Kind;
use netsplit_run::lab::LabFile;
use netsplit_run::{Capabilities, Scenario, file};
use netsplit_teaching::address::{Address, SitePath};
use netsplit_teaching::lesson::notes;
use web_sys::File;

/// What a file has turned out to be.
enum Loaded {
    Scenario(Box<Scenario>),
    Lesson(String),
    Lab(Box<LabFile>),
    Course(Course),
    /// A program, a recording or a log: whatever people can drop on the page.
    Other(Option<File>),
}

/// Opens a file, without a new entry in the browser's history. A lesson begins at `step`.
pub(crate) fn follow_address(app: &App, path: SitePath, step: usize) {
    let file = path.clone();
    app.open_when_loaded(async move { load(&file).await }, move |app, loaded| {
        // Not every file is a run.
        app.address().borrow_mut().stop_loading();
        show(app, path, loaded, step)
    });
}

async fn load(path: &SitePath) -> Result<Loaded, ErrorMessage> {
    if !path.is_text() {
        let parts = js_sys::Array::of1(&site_files::bytes(path).await?.into());
        return Ok(Loaded::Other(File::new_with_blob_sequence(&parts, path.file_name()).ok()));
    }
    let text = site_files::text(path).await?;
    Ok(match file::kind(&text) {
        Kind::Lesson => Loaded::Lesson(text),
        Kind::Lab => Loaded::Lab(open_lab::of_file(path, &text)?.into()),
        Kind::Course => file::course(&text).map(Loaded::Course).map_err(|error| path.error(error))?,
        _ => Loaded::Scenario(site_files::scenario(path, &text).await?.into()),
    })
}

fn show(app: &App, path: SitePath, loaded: Loaded, step: usize) -> Result<(), ErrorMessage> {
    match loaded {
        Loaded::Scenario(scenario) if Capabilities::of(&scenario).needs_runtime => {
            program::open_run(app, WantedRun::Scenario(scenario))
        }
        Loaded::Scenario(scenario) => {
            run::put(app, run::begin(*scenario).map_err(|error| path.error(error))?, true);
            drawing_warnings::show(app);
        }
        Loaded::Lesson(text) if file::has_notes(&text) => {
            own_notes::show_file(app, &notes::read(&text, None).map_err(|error| path.error(error))?, step)?;
        }
        Loaded::Lesson(text) => {
            let file = LessonFile::read(Address::File(path.clone()), text).map_err(|error| path.error(error))?;
            lesson::begin_in_place(app, file, step).map_err(|refusal| path.error(refusal))?;
        }
        Loaded::Lab(lab) => begin_lab(app, *lab)?,
        // The address stays that of the course until somebody chooses something.
        Loaded::Course(listed) => {
            course::choose(app, Listing::new(Some(path), listed));
            app.change_ui(|ui| ui.trouble = None);
            course::show(app);
        }
        Loaded::Other(file) => app.change_ui(|ui| ui.fetched_file = file),
    }
    Ok(())
}
