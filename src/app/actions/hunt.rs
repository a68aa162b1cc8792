//! Searching other runs of the scenario.

use super::{edit, find, link, run};
use crate::app::desk::Desk;
use crate::app::lab::Lab;
use crate::app::state::State;
use crate::app::ui::{Detail, Place};
use crate::locale::{ErrorMessage, Word};
use crate::worker::Found;
use netsplit_scenario::link::decode;

/// Opens the panel, and searches for any broken promise if nobody has hunted yet.
pub(crate) fn open(desk: &Desk) {
    if desk.state().lab.session().is_log() {
        return desk.remark(Word::IsLog);
    }
    desk.change(|State { lab, hunters, ui, .. }| {
        ui.show(Detail::Find);
        if !hunters.know(lab.session().scenario()) || (hunters.explores.is_some() && !hunters.are_out()) {
            hunters.set_out(lab, None);
        }
    });
}

/// Searches for a run in which the condition in the field is so, or for any broken promise if there is none.
pub(crate) fn start(desk: &Desk) {
    desk.change(|State { lab, hunters, finder, .. }| {
        if finder.text.trim().is_empty() {
            hunters.set_out(lab, None);
        } else if finder.read(lab).is_some() {
            hunters.set_out(lab, Some(finder.text.trim().to_owned()));
        }
    });
    find::look_at_mistake(desk);
}

/// Opens the panel, and goes through every order of events.
pub(crate) fn explore(desk: &Desk) {
    if desk.state().lab.session().is_log() {
        return desk.remark(Word::IsLog);
    }
    desk.change(|State { lab, hunters, ui, .. }| {
        ui.show(Detail::Find);
        hunters.explore(lab);
    });
}

/// Stops the search. What it has found stays.
pub(crate) fn stop(desk: &Desk) {
    desk.change(|State { lab, hunters, .. }| {
        hunters.stop();
        hunters.give_way(lab);
    });
}

/// Opens a run that was found, as a branch of this name.
pub(crate) fn show_find(desk: &Desk, found: &Found, name: &str) {
    match open_find(desk, found, name) {
        Ok(()) => desk.change(|state| {
            state.hunters.stop(); // whoever looks at a find has what they wanted
            state.ui.show(Detail::Thing);
        }),
        Err(reason) => desk.complain(Place::Deed, reason),
    }
}

/// A find that is no branch of the run on the table takes its place, which can be undone.
fn open_find(desk: &Desk, found: &Found, name: &str) -> Result<(), ErrorMessage> {
    let find = decode(&found.link)?;
    let deeds = desk.state().hunters.branch(&find, desk.state().lab.session().scenario());
    match deeds.filter(|_| found.is_branch) {
        Some(deeds) => {
            desk.change(|state| state.lab.open_branch(state.hunters.origin, deeds, find.cursor, name))?;
            desk.stage().borrow_mut().another_future();
            link::push(desk);
        }
        None => edit::begin_anew(desk, Lab::follow(&find)?, false, None),
    }
    run::enlarge_short_run(desk);
    Ok(())
}
