//! What a student does with the code of a lab, besides typing and checking it.

use super::open_lab::begin_own;
use crate::app::actions::editor::{code, script};
use crate::app::actions::playing::edit;
use crate::app::actions::shell::view;
use crate::app::handle::App;
use crate::app::state::editor::draft::Draft;
use crate::app::state::labs::open_lab;
use crate::app::state::playing::run::CurrentRun;
use crate::app::state::shell::ui::Place;
use crate::locale::ErrorMessage;
use netsplit_run::lab::LabFile;

/// Plays the first test of a level with the code in the editor.
pub(crate) fn watch_level(app: &App, level: usize) {
    script::run_pending(app);
    view::uncover_picture(app);
    let test =
        app.state().open_lab.file().map(|lab| lab.test_of_source(lab.first_test(level), &app.state().editor.text));
    match test.map(|test| Ok::<_, ErrorMessage>(CurrentRun::start(test?)?)) {
        Some(Ok(run)) => edit::begin_anew(app, run, true, None),
        Some(Err(reason)) => app.show_error(Place::Intervention, reason),
        None => {}
    }
}

/// The student's code that has passed most levels of the lab before the open one; of equals, the latest.
pub(crate) fn earlier_code(app: &App) -> Option<Draft> {
    let state = app.state();
    state.drafts.of(&state.open_lab.file()?.address_before()?).into_iter().rev().max_by_key(Draft::levels_passed)
}

/// Puts that into the editor.
pub(crate) fn begin_with_earlier_code(app: &App) {
    if let Some(draft) = earlier_code(app) {
        code::put_text(app, draft.text);
    }
    script::open(app);
}

/// Opens the current version of an earlier lab, with the code in the editor.
pub(crate) fn open_current(app: &App) {
    let Some(address) = app.state().open_lab.file().and_then(LabFile::newer_address) else { return };
    let load = app.load(open_lab::load_named(address), |app, loaded| {
        let (code, owner) = (app.state().editor.text.clone(), app.state().editor.owner);
        if let Err(reason) = loaded.and_then(|lab| begin_own(app, lab)) {
            return app.show_error(Place::Intervention, reason);
        }
        app.change(|state| state.editor.owner = owner);
        code::put_text(app, code);
        script::run_pending(app);
        script::open(app);
    });
    app.address().borrow_mut().wait(load);
}
