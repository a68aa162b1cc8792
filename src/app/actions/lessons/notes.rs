//! Loads the notes of a scenario, and moves through them.

use crate::app::actions::analysis::story;
use crate::app::actions::playing::run;
use crate::app::actions::shell::link;
use crate::app::browser::{self, site_files};
use crate::app::handle::App;
use crate::app::state::playing::run::{CurrentRun, MOST_AT_ONCE};
use crate::app::state::shell::ui::Place;
use netsplit_teaching::address::Address;
use netsplit_teaching::lesson::notes;
use netsplit_text::{Words, words};
use std::rc::Rc;

const NO_NOTES: Words = words("This run's notes are missing. ", "缺少这次运行的注释。");

/// Fetches the notes of the open scenario, if the gallery has some and nobody has asked for them yet.
pub(crate) fn load(app: &App) {
    let Some(mut state) = app.borrow_mut().filter(|state| state.run.wants_notes()) else { return };
    let address = Address::Scenario(state.run.session().scenario().name.clone());
    let loading = async move { site_files::built_in(&address, |text| notes::read(&text, None)).await };
    state.run.await_notes(app.load(loading, |app, file| {
        // The run then plays as any other does.
        app.change(|state| {
            if let Err(reason) = &file {
                let (language, notes) = (state.ui.language, state.ui.language.of(NO_NOTES));
                state.ui.remark(format!("{notes}{}", reason.told(language)), browser::now());
            }
            state.run.receive_notes(file.ok().map(Rc::new));
        });
    }));
}

/// Plays on to the next note. A second press, or a wish for less motion, goes there at once. The answer follows the last.
pub(crate) fn next(app: &App) {
    if app.state().run.answer().is_some() {
        return app.change(|state| state.run.show_answer(true));
    }
    let Some(at) = app.state().run.next_note().map(|note| note.at) else { return };
    if browser::wants_calm() || !app.change(|state| state.run.play_to_next_note()) {
        run::go_to_milestone(app, at);
    }
}

/// Goes to the note before the cursor. With the rule on, that is the failure.
pub(crate) fn back(app: &App) {
    if app.state().run.shows_answer() {
        return app.change(|state| state.run.show_answer(false));
    }
    let previous = app.state().run.previous_note().map(|note| note.at);
    match previous {
        Some(at) => run::go_to_milestone(app, at),
        None if has_rule_on(&app.state().run) => switch_rule(app),
        None => {}
    }
}

/// Goes to a note, by its place from 0.
pub(crate) fn go_to(app: &App, place: usize) {
    let Some(at) = app.state().run.notes().get(place).map(|note| note.at) else { return };
    if app.state().run.shows_answer() {
        app.change(|state| state.run.show_answer(false));
    }
    run::go_to_milestone(app, at);
}

/// Shows a moment between two notes, as [`CurrentRun::place_among_notes`] counts.
pub(crate) fn go_between(app: &App, place: f64) {
    let Some(time) = app.state().run.time_among_notes(place) else { return };
    app.change(|state| {
        state.run.set_playing(false);
        state.run.record(time, MOST_AT_ONCE);
        state.run.go_to_time(time);
    });
}

/// Whether the run is the one that its notes show with the rule on.
pub(crate) fn has_rule_on(run: &CurrentRun) -> bool {
    let with_rule = run.notes_file().and_then(|file| file.with_rule.as_ref());
    with_rule.is_some_and(|it| it.scenario == *run.session().scenario())
}

/// Plays from the first note on. Somebody who only reads a run by hand must not set it off by pressing play at its end.
pub(crate) fn play_again(app: &App) {
    go_to(app, 0);
    app.change(|state| {
        state.run.set_playing(true);
        state.run.linger();
    });
}

/// Opens the whole story of the failure that the notes tell.
pub(crate) fn show_every_step(app: &App) {
    let Some(failure) = app.state().run.told_failure() else { return };
    if app.state().run.cursor() < failure.at {
        run::go_to_milestone(app, failure.at);
    }
    story::open(app, failure.name);
}

/// Goes from a failure to the same run with the rule on, or back, and there to the last note.
pub(crate) fn switch_rule(app: &App) {
    let Some(file) = app.state().run.notes_file().cloned() else { return };
    let Some(with_rule) = &file.with_rule else { return };
    let is_on = has_rule_on(&app.state().run);
    let mut other = match CurrentRun::start(if is_on { &file.scenario } else { &with_rule.scenario }.clone()) {
        Ok(other) => other,
        Err(reason) => return app.show_error(Place::Intervention, reason),
    };
    other.set_notes(file, Vec::new());
    other.set_reading(app.state().run.is_reading());
    run::replace(app, other, false);
    app.stage().borrow_mut().forget();
    let last = app.state().run.notes().last().map(|note| note.at);
    if let Some(at) = last {
        run::go_to_milestone(app, at);
    }
    link::push(app);
}
