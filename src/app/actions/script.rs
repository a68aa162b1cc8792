//! Writing a protocol, and having it judged.

use super::{edit, run};
use crate::app::author::FIELD;
use crate::app::browser;
use crate::app::desk::Desk;
use crate::app::lab::Lab;
use crate::app::state::State;
use crate::app::ui::{Place, Small, Text};
use crate::locale::{ErrorMessage, Word};
use netsplit_scenario::{Scenario, Selection, Unplayable, catalogue, gallery, link};
use wasm_bindgen_futures::spawn_local;

/// So many events are played at once to come to the moment that was shown.
const MOST: u32 = 200_000;

/// Opens the editor, with the first of the protocols to begin with if the run is of no script.
pub(crate) fn open(desk: &Desk) {
    if desk.state().lab.session().scenario().script().is_none() {
        let first = gallery::entries().find(|entry| entry.about.name == catalogue::SCRIPT);
        let Some(scenario) = first.and_then(|entry| entry.scenario().ok()) else { return };
        if let Err(reason) = run::start(desk, scenario) {
            return desk.complain(Place::Deed, reason);
        }
    }
    desk.dress(|ui| {
        (ui.text, ui.small, ui.left_open) = (Text::Code, Small::Text, true);
    });
    browser::focus(FIELD);
}

/// Runs what stands in the editor, at the moment that is shown and with all that was done to the run.
pub(crate) fn rerun(desk: &Desk) {
    let Some(scenario) = desk.change(|state| state.author.submit()) else { return };
    match scenario.and_then(|scenario| begun(desk, scenario)) {
        Ok(lab) => {
            let playing = desk.state().lab.playing();
            if let Some(mut state) = desk.borrow_mut() {
                state.author.expect();
            }
            run::replace(desk, lab, playing);
        }
        Err(reason) => desk.change(|state| state.author.refused = Some(ErrorMessage::from(reason))),
    }
}

fn begun(desk: &Desk, scenario: Scenario) -> Result<Lab, Unplayable> {
    let state = desk.state();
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

/// Has the examiner judge what stands in the editor.
pub(crate) fn judge(desk: &Desk) {
    desk.change(|State { author, examiner, lab, .. }| {
        lab.set_playing(false);
        if author.mistakes.is_empty() {
            examiner.begin(&author.text);
        }
    });
}

/// Has the examiner stop.
pub(crate) fn stop_judging(desk: &Desk) {
    desk.change(|state| state.examiner.stop());
}

/// Shows the run in which the solution failed.
pub(crate) fn show_failure(desk: &Desk) {
    let Some(found) = desk.state().examiner.found.clone() else { return };
    let lab = link::decode(&found.link).map_err(ErrorMessage::from);
    match lab.and_then(|link| Lab::follow(&link).map_err(ErrorMessage::from)) {
        Ok(lab) => edit::begin_anew(desk, lab, false, None),
        Err(reason) => desk.complain(Place::Deed, reason),
    }
}

/// Puts a solution into the editor, as if it had been typed: it can be undone there.
pub(crate) fn show_solution(desk: &Desk) {
    let desk = desk.clone();
    let name = desk.state().examiner.name().rsplit('/').next().unwrap_or("").to_owned();
    spawn_local(async move {
        match browser::fetch(&format!("solutions/{name}.script")).await {
            Some(text) => browser::type_into(FIELD, 0..usize::MAX, &text),
            None => desk.complain(Place::Deed, ErrorMessage::new(Word::SolutionUnreachable, &[])),
        }
    });
}
