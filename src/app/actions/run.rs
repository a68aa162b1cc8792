//! Which run is on the table, and what is selected in it.

use super::{link, view};
use crate::app::desk::Desk;
use crate::app::hunters::Hunters;
use crate::app::lab::{Lab, Standing};
use crate::app::ui::{Detail, Diagram, Place, Text};
use crate::app::{address, browser, settings};
use crate::locale::{ErrorMessage, Word};
use netsplit_scenario::{Link, Scenario, Selection, Session, Unplayable};
use netsplit_sim::EventId;

/// Puts another run on the table.
pub(crate) fn put(desk: &Desk, lab: Lab, playing: bool) {
    desk.earlier().borrow_mut().clear();
    desk.change(|state| state.hunters = Hunters::default());
    replace(desk, lab, playing);
    desk.stage().borrow_mut().forget();
}

/// Puts another run in the place of the one on the table; `playing` is heeded unless the person asked for less motion.
pub(crate) fn replace(desk: &Desk, lab: Lab, playing: bool) {
    desk.change(|state| {
        let speed = state.lab.speed;
        state.end_lesson();
        state.ui.end_welcome();
        state.theory = None;
        state.beside = None;
        state.ui.leave_comparison();
        let mut before = std::mem::replace(&mut state.lab, lab);
        state.finder.follow(&mut before, &mut state.lab);
        state.lab.showing = settings::showing(state.lab.session());
        state.jury.dismiss();
        state.inquiry.forget();
        state.lab.speed = speed;
        state.lab.set_playing(playing && !browser::wants_calm());
        state.ui.menu = None;
        state.ui.form = None;
        state.ui.trouble = None;
        state.ui.edited = None;
    });
    desk.gauge().borrow_mut().forget();
    view::title(desk);
}

/// A run of a scenario, at its beginning for those who asked for less motion, and else shortly before something happens.
pub(super) fn begin(scenario: Scenario) -> Result<Lab, Unplayable> {
    if browser::wants_calm() { Lab::start(scenario) } else { Lab::start_lively(scenario) }
}

/// Starts a scenario of the gallery, or one that somebody wrote; why not, if it cannot be played.
pub(crate) fn start(desk: &Desk, scenario: Scenario) -> Result<(), Unplayable> {
    let lab = begin(scenario)?;
    put(desk, lab, true);
    link::push(desk);
    Ok(())
}

/// Shows a run that somebody's own scenario file has begun.
pub(crate) fn show_session(desk: &Desk, session: Box<dyn Session>) {
    put(desk, Lab::around(session), true);
    link::push(desk);
}

/// Shows the log of a real system, all of it.
pub(crate) fn show_log(desk: &Desk, log: Box<dyn Session>) {
    link::push(desk); // To come back to the run that was on the table.
    let mut lab = Lab::around(log);
    lab.go_to(u32::MAX);
    put(desk, lab, false);
    desk.dress(|ui| {
        ui.text = Text::Page;
        ui.diagram = Diagram::SpaceTime;
    });
    desk.stage().borrow_mut().show_whole();
    link::push_fragment(desk, address::LOG);
}

/// Shows the run that a link holds; true if there is one.
pub(crate) fn follow(desk: &Desk, link: &Link) -> Result<(), Unplayable> {
    let lab = Lab::follow(link)?;
    let differs = lab.standing == Standing::Differs;
    put(desk, lab, false);
    desk.stage().borrow_mut().set_places(&link.view.places);
    if desk.state().lab.alarm().is_some() {
        enlarge_short_run(desk);
    }
    desk.dress(|ui| {
        ui.set_folded(link.view.folded);
        ui.trouble = differs.then(|| (Place::Link, ErrorMessage::new(Word::DiffersWhy, &[])));
    });
    Ok(())
}

/// Lets a run fill the diagram if it plays for less than a second. Many finds are that short.
pub(super) fn enlarge_short_run(desk: &Desk) {
    let state = desk.state();
    let session = state.lab.session();
    if (1..session.scenario().pace.0).contains(&session.recorded_until().0) {
        desk.stage().borrow_mut().show_whole();
    }
}

/// Selects something, and shows it.
pub(crate) fn select(desk: &Desk, thing: Option<Selection>) {
    desk.change(|state| {
        state.lab.select(thing);
        state.ui.form = None;
        if state.ui.trouble.as_ref().is_some_and(|(place, _)| *place == Place::Deed) {
            state.ui.trouble = None;
        }
        if thing.is_some() && state.ui.detail != Detail::Comparison {
            state.ui.detail = Detail::Thing;
        }
    });
}

/// Compares an event with the one that is selected.
pub(crate) fn compare_events(desk: &Desk, with: EventId) {
    desk.change(|state| {
        if let Some(Selection::Event(event)) = state.lab.selection {
            state.lab.pinned = Some(event);
        }
    });
    select(desk, Some(Selection::Event(with)));
}

/// Keeps an event for comparison with others, or no longer.
pub(crate) fn pin(desk: &Desk, event: Option<EventId>) {
    desk.change(|state| state.lab.pinned = event);
}

/// Brings the diagram to the moment of an event.
pub(crate) fn go_to(desk: &Desk, event: EventId) {
    select(desk, Some(Selection::Event(event)));
    desk.stage().borrow_mut().follow(&desk.state());
}
