//! Actions of the script editor: run the script, and test it as the solution of an exercise or a lab.

use super::code;
use crate::app::actions::analysis::story;
use crate::app::actions::playing::{edit, run};
use crate::app::actions::searches::retest;
use crate::app::actions::shell::{link, view};
use crate::app::browser;
use crate::app::browser::site_files;
use crate::app::handle::{App, with_tools};
use crate::app::state::State;
use crate::app::state::editor::code::FIELD;
use crate::app::state::editor::program::{Pending, digest};
use crate::app::state::labs::origin::Origin;
use crate::app::state::playing::run::{CurrentRun, MOST_AT_ONCE};
use crate::app::state::searches::opened_find::{OpenedFind, Search};
use crate::app::state::shell::ui::{Place, Small, Text};
use crate::locale::ErrorMessage;
use netsplit_run::link::decode;
use netsplit_run::script::editable;
use netsplit_run::{Capabilities, Cursor, Scenario, Selection, Tree, Unplayable, gallery, program};
use netsplit_search::grade::Answer;
use netsplit_sim::Time;
use netsplit_text::words;

/// Opens the editor, with the first of the protocols to begin with if the run is of no script.
pub(crate) fn open(app: &App) {
    if !app.state().run.capabilities().can_edit_source {
        let first = gallery::entries().find(|entry| Capabilities::of_protocol(entry.about.name).can_edit_source);
        let Some(scenario) = first.and_then(|entry| entry.scenario().ok()) else { return };
        if let Err(reason) = run::start(app, scenario) {
            return app.show_error(Place::Intervention, reason);
        }
    }
    app.change_ui(|ui| {
        (ui.text, ui.small, ui.left_open) = (Some(Text::Code), Small::Text, true);
    });
    browser::focus(FIELD);
    // The field may be missing or hidden until the next render.
    app.change(|state| state.editor.wants_focus = !browser::has_focus(FIELD));
}

/// Opens the editor. A protocol of the catalogue that is written as a script becomes the person's own: the run stays the
/// same, and the browser's Back returns to the catalogue's.
pub(crate) fn edit_protocol(app: &App) {
    let own = editable(app.state().run.session().scenario());
    match own.map(|scenario| begun(app, scenario)) {
        Some(Ok(mut run)) => {
            // The code is the same, so the event is, too. After an edit, only the time counts.
            run.go_to_milestone(app.state().run.cursor());
            let playing = app.state().run.playing();
            link::save(app);
            run::put(app, run, playing);
            link::push(app);
        }
        Some(Err(reason)) => return app.show_error(Place::Intervention, reason),
        None => {}
    }
    open(app);
}

/// Starts the run again with a value for one of the script's settings, or with its default.
pub(crate) fn set(app: &App, name: &str, value: Option<Tree>) -> Result<(), Unplayable> {
    let mut scenario = app.state().run.session().scenario().clone();
    scenario.config.remove(name);
    scenario.config.extend(value.map(|value| (name.to_owned(), value)));
    if scenario != *app.state().run.session().scenario() {
        edit::begin_anew(app, CurrentRun::start(scenario)?, true, None);
    }
    Ok(())
}

/// Gives the editor the whole window, or brings the other panels back.
pub(crate) fn fill_window(app: &App) {
    let fills = !app.state().editor_fills();
    if fills {
        edit_protocol(app);
    }
    app.change_ui(|ui| ui.editor_fills = fills);
}

/// Runs what stands in the editor, at the moment that is shown and with all that was done to the run.
pub(crate) fn rerun(app: &App) {
    let Some(scenario) = app.change(|state| state.editor.submit(state.retest.opened.as_ref())) else { return };
    // Lessons, embedded runs and told finds have no editor: a draft must not replace their run.
    let is_told_find = app.state().run.told_find().is_some() && !app.state().is_workbench();
    if app.state().lesson.is_some() || app.state().ui.embedded || is_told_find {
        return;
    }
    if scenario.as_ref().is_ok_and(|scenario| digest(scenario).is_some()) {
        program::forget(); // The outputs of every version that was ever typed would stay.
    }
    story::undo_rewind(app);
    match scenario.and_then(|scenario| Ok(begun(app, scenario)?)) {
        Ok(run) => {
            let playing = app.state().run.playing();
            let nodes = run.capabilities().needs_runtime.then(|| edit::same(run.session().names().len()));
            let has_other_nodes = run.session().names() != app.state().run.session().names();
            retest::after_edit(app, || story::keep_open(app, || run::replace(app, run, playing)));
            // Or the cards would keep the room that an exception in half a line has taken.
            nodes.iter().for_each(|nodes| app.stage().borrow_mut().renumber(nodes));
            if has_other_nodes {
                app.stage().borrow_mut().forget();
            }
            link::save(app); // A reload finds the draft by the script in the address.
        }
        Err(reason) => app.change(|state| state.editor.refused = Some(reason)),
    }
}

/// Runs what was just typed, without waiting for the pause.
pub(crate) fn run_pending(app: &App) {
    if app.state().editor.is_pending() {
        with_tools!(|app| rerun(app));
    }
}

fn begun(app: &App, scenario: Scenario) -> Result<CurrentRun, Unplayable> {
    let state = app.state();
    let session = state.run.session();
    let mut run = CurrentRun::start(scenario.clone())?;
    // What was done may make no sense any more: a request that the script no longer knows.
    if run.session_mut().plan(session.interventions()).is_err() {
        run = CurrentRun::start(scenario)?;
    }
    match session.cursor().time {
        // The time does not say whether the nodes have started.
        Time::ZERO => run.session_mut().fast_forward(session.cursor()),
        // The run goes there as soon as the worker has.
        time if run.capabilities().needs_runtime => run.session_mut().fast_forward(Cursor { events: 0, time }),
        time => run.reach(time, MOST_AT_ONCE),
    }
    run.keep_picture_of(&state.run);
    run.selection = state.run.selection.filter(|thing| matches!(thing, Selection::Node(_)));
    Ok(run)
}

/// Starts testing the script in the editor.
pub(crate) fn judge(app: &App) {
    check(app, None);
}

/// The same at one level, counted from 0.
pub(crate) fn judge_level(app: &App, level: usize) {
    check(app, Some(level));
}

fn check(app: &App, only: Option<usize>) {
    app.change(|State { editor, exercise_runner, run, opened_find, .. }| {
        *opened_find = None;
        run.set_playing(false);
        let answer = match editor.scenario().filter(|_| editor.is_javascript) {
            Some(Ok(scenario)) => {
                program::named(&scenario).and_then(|it| Some(Answer::Program { digest: it.digest?, name: it.name }))
            }
            Some(Err(reason)) => return editor.refused = Some(reason),
            None => editor.mistakes.is_empty().then(|| Answer::Script(editor.text.clone())),
        };
        answer.into_iter().for_each(|answer| exercise_runner.begin(&editor.text, answer, only));
    });
}

/// Stops testing the script.
pub(crate) fn stop_judging(app: &App) {
    app.change(|state| state.exercise_runner.stop());
    app.remark(words("The check is stopped. The other levels are not checked.", "检验已停止。其余级别尚未检验。"));
}

/// Shows the run in which the solution failed. What was typed since the check stays in the editor.
pub(crate) fn show_failure(app: &App) {
    let Some(run) = app.state().exercise_runner.failure().and_then(|(_, failure)| failure.run.clone()) else { return };
    run_pending(app); // Or it would replace the failing run a moment later.
    view::uncover_picture(app);
    let opened = OpenedFind { search: Search::Check, events: run.events, link: run.link.clone() };
    app.change(|state| state.opened_find = Some(opened));
    let shown = decode(&run.link).map_err(ErrorMessage::from).and_then(|link| {
        match digest(&link.scenario) {
            Some(program) => app.change(|state| state.programs.after_link(program, link, Pending::ShowFind)),
            None => edit::begin_anew(app, CurrentRun::follow(&link)?, false, None),
        }
        Ok(())
    });
    if let Err(reason) = shown {
        app.show_error(Place::Intervention, reason);
    }
}

/// Opens the original of a changed exercise, or the current version of an earlier one, with what stands in the editor.
pub(crate) fn open_original(app: &App) {
    let (Origin::Changed(_, original) | Origin::Earlier(original)) = app.state().exercise_runner.origin.clone() else {
        return;
    };
    let (text, owner) = (app.state().editor.text.clone(), app.state().editor.owner);
    link::save(app); // The way back.
    match run::start(app, original.scenario().clone()) {
        Ok(()) => {
            app.change(|state| state.editor.owner = owner);
            code::put_text(app, text);
        }
        Err(reason) => app.show_error(Place::Intervention, reason),
    }
}

/// Puts a solution into the editor.
pub(crate) fn show_solution(app: &App) {
    let Some(exercise) = app.state().exercise_runner.name().map(str::to_owned) else { return };
    let path = format!("solutions/{}.script", exercise.rsplit('/').next().unwrap_or(""));
    let load = app.load(async move { site_files::built_in_text(&path).await }, |app, text| match text {
        Ok(text) => code::put_text(app, text),
        Err(reason) => app.show_error(Place::Intervention, reason),
    });
    app.change(|state| state.exercise_runner.solution = load);
}
