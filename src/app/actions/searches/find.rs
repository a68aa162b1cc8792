//! Searches the run for a condition or a pattern of messages.

use crate::app::browser;
use crate::app::handle::App;
use crate::app::state::State;
use crate::app::state::searches::find::{FIELD, Finder, Found};
use crate::app::state::shell::ui::Detail;
use netsplit_analysis::find::Way;
use netsplit_run::Selection;

/// Changes nothing but what is shown of what is looked for.
pub(crate) fn change_ui(app: &App, change: impl FnOnce(&mut Finder)) {
    app.change(|state| change(&mut state.finder));
}

/// Has what the panel offers fit the run.
pub(crate) fn prepare(app: &App) {
    app.change(|State { run, finder, .. }| finder.prepare(run));
}

/// Writes a condition into the field, and runs until it matches or goes back to where it did.
pub(crate) fn run_until_this(app: &App, text: String, back: bool) {
    open(app);
    write(app, text);
    run_until(app, back);
}

/// Opens the panel, and has what is typed go into the field.
pub(crate) fn open(app: &App) {
    app.change(|state| {
        state.ui.show(Detail::Find);
        state.run.hold(false);
        state.finder.eager = true;
    });
    attend(app);
}

/// Has what is typed go into the field, if somebody wants that and the field is there by now.
pub(crate) fn attend(app: &App) {
    if app.state().finder.eager && browser::focus(FIELD) {
        app.change(|state| state.finder.eager = false);
    }
}

/// Something else stands in the field.
pub(crate) fn write(app: &App, text: String) {
    app.change(|state| {
        state.finder.text = text;
        state.finder.mistake = None;
        state.run.breakpoints.give_up();
    });
}

/// Plays until the condition in the field matches, or goes back to where it last did.
pub(crate) fn run_until(app: &App, back: bool) {
    app.change(|state| {
        let State { run, finder, .. } = state;
        if let Some(query) = finder.read(run) {
            let way = if back { Way::Back } else { Way::Forward(run.horizon()) };
            run.start_pursuit(query, way);
        }
    });
    look_at_mistake(app);
}

/// Keeps the condition in the field as a break point.
pub(crate) fn keep_break(app: &App) {
    app.change(|state| {
        let State { run, finder, .. } = state;
        if let Some(query) = finder.read(run) {
            run.breakpoints.keep(&finder.text, query);
        }
    });
    look_at_mistake(app);
}

/// Whoever has made a mistake stays in the field, where it is.
pub(super) fn look_at_mistake(app: &App) {
    let at = app.state().finder.mistake.as_ref().map(|mistake| (mistake.at, mistake.length));
    if let Some((at, length)) = at {
        browser::mark(FIELD, &app.state().finder.text, at, length);
    }
}

/// Looks for the pattern, or shows another place of it: `by` further on.
pub(crate) fn step_match(app: &App, by: isize) {
    app.change(|state| {
        let State { run, finder, .. } = state;
        match finder.found.as_ref().map(|found| (found.at, found.matches.len())) {
            Some((_, 0)) | None => finder.search(run),
            Some((at, count)) => finder.show((at + count).saturating_add_signed(by) % count),
        }
    });
    bring_match(app);
}

/// Shows one of the places.
pub(crate) fn show_match(app: &App, at: usize) {
    app.change(|state| state.finder.show(at));
    bring_match(app);
}

/// Looks for another pattern.
pub(crate) fn choose_pattern(app: &App, choose: impl FnOnce(&mut Finder)) {
    app.change(|state| {
        choose(&mut state.finder);
        state.finder.found = None;
    });
}

/// Goes to the moment at which the place that is shown is complete, and brings all of it into view.
fn bring_match(app: &App) {
    let last = app.change(|state| {
        let last = state.finder.found.as_ref().and_then(Found::shown).and_then(|found| found.events.last().copied())?;
        state.run.go_to(last.0 + 1);
        state.run.selection = state.run.selection.filter(|thing| !matches!(thing, Selection::Event(_)));
        Some(last)
    });
    if last.is_some() {
        let state = app.state();
        if let Some(lit) = state.finder.lit() {
            app.stage().borrow_mut().bring(lit, state.run.session());
        }
    }
}
