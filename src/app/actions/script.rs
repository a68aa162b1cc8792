//! Actions of the script editor: run the script, and test it as the solution of an exercise.

use super::{edit, run};
use crate::app::browser;
use crate::app::editor_state::FIELD;
use crate::app::handle::App;
use crate::app::lab::Lab;
use crate::app::state::State;
use crate::app::ui::{Place, Small, Text};
use crate::locale::{ErrorMessage, Word};
use netsplit_scenario::{Scenario, Selection, Unplayable, catalogue, gallery, link};
use wasm_bindgen_futures::spawn_local;

/// So many events are played at once to come to the moment that was shown.
const MOST: u32 = 200_000;

/// Opens the editor, with the first of the protocols to begin with if the run is of no script.
pub(crate) fn open(app: &App) {
    if app.state().lab.session().scenario().script().is_none() {
        let first = gallery::entries().find(|entry| entry.about.name == catalogue::SCRIPT);
        let Some(scenario) = first.and_then(|entry| entry.scenario().ok()) else { return };
        if let Err(reason) = run::start(app, scenario) {
            return app.show_error(Place::Intervention, reason);
        }
    }
    app.change_ui(|ui| {
        (ui.text, ui.small, ui.left_open) = (Text::Code, Small::Text, true);
    });
    browser::focus(FIELD);
}

/// Runs what stands in the editor, at the moment that is shown and with all that was done to the run.
pub(crate) fn rerun(app: &App) {
    let Some(scenario) = app.change(|state| state.editor.submit()) else { return };
    match scenario.and_then(|scenario| begun(app, scenario)) {
        Ok(lab) => {
            let playing = app.state().lab.playing();
            if let Some(mut state) = app.borrow_mut() {
                state.editor.expect();
            }
            run::replace(app, lab, playing);
        }
        Err(reason) => app.change(|state| state.editor.refused = Some(ErrorMessage::from(reason))),
    }
}

fn begun(app: &App, scenario: Scenario) -> Result<Lab, Unplayable> {
    let state = app.state();
    let session = state.lab.session();
    let mut lab = Lab::start(scenario.clone())?;
    // What was done may make no sense any more: a request that the script no longer knows.
    if lab.session_mut().plan(session.interventions()).is_err() {
        lab = Lab::start(scenario)?;
    }
    lab.reach(session.cursor().time, MOST);
    lab.selection = state.lab.selection.filter(|thing| matches!(thing, Selection::Node(_)));
    Ok(lab)
}

/// Starts testing the script in the editor.
pub(crate) fn judge(app: &App) {
    app.change(|State { editor, exercise_runner, lab, .. }| {
        lab.set_playing(false);
        if editor.mistakes.is_empty() {
            exercise_runner.begin(&editor.text);
        }
    });
}

/// Stops testing the script.
pub(crate) fn stop_judging(app: &App) {
    app.change(|state| state.exercise_runner.stop());
}

/// Shows the run in which the solution failed.
pub(crate) fn show_failure(app: &App) {
    let Some(found) = app.state().exercise_runner.found.clone() else { return };
    let lab = link::decode(&found.link).map_err(ErrorMessage::from);
    match lab.and_then(|link| Lab::follow(&link).map_err(ErrorMessage::from)) {
        Ok(lab) => edit::begin_anew(app, lab, false, None),
        Err(reason) => app.show_error(Place::Intervention, reason),
    }
}

/// Puts a solution into the editor, as if it had been typed: it can be undone there.
pub(crate) fn show_solution(app: &App) {
    let app = app.clone();
    let name = app.state().exercise_runner.name().rsplit('/').next().unwrap_or("").to_owned();
    spawn_local(async move {
        match browser::fetch(&format!("solutions/{name}.script")).await {
            Some(text) => browser::type_into(FIELD, 0..usize::MAX, &text),
            None => app.show_error(Place::Intervention, ErrorMessage::new(Word::SolutionUnreachable, &[])),
        }
    });
}
