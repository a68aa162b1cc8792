//! Retests a failing run after each edit of its code, and opens the run of the answer.

use crate::app::actions::playing::{edit, run};
use crate::app::actions::shell::{link, view};
use crate::app::handle::App;
use crate::app::state::State;
use crate::app::state::editor::program::{Pending, digest};
use crate::app::state::playing::run::CurrentRun;
use crate::app::state::shell::ui::Place;
use crate::locale::ErrorMessage;
use crate::worker::RetestAnswer;
use netsplit_analysis::replay::{Judge, first_flaw};
use netsplit_run::link::decode;
use netsplit_run::{Capabilities, Expectation, Link, Scenario, open_to_judge};
use netsplit_sim::Time;

/// The first edit of a run plays at most this many of its events, to learn whether it fails. Finds have far fewer.
const LOOK_AHEAD: u32 = 2_000;

/// Whether the open run has a failure with a story. A missed expectation has none, and may only say that a bug did not show.
fn has_story(state: &State) -> bool {
    match state.programs.outcome(&state.run) {
        Some(outcome) => outcome.is_violated,
        None => state.conclusion().failure_name().is_some(),
    }
}

/// Whether an edit or an answer has made the open run, and nobody has intervened since.
fn is_untouched(state: &State) -> bool {
    state.retest.begun_with.as_deref() == Some(state.run.session().interventions())
}

/// Whether the next edit is tested against the open run. Half-written code fails all the time, so these are no finds: a run
/// that typing has made, a program that does not start, and the run with which an exercise or a lab opens.
pub(crate) fn is_find(app: &App) -> bool {
    let state = app.state();
    let does_not_start = state.programs.outcome(&state.run).is_some_and(|outcome| outcome.at.time == Time::ZERO);
    let fails = has_story(&state) || state.conclusion().holds() == Some(false);
    fails && !is_untouched(&state) && !does_not_start && !is_opening_run(app)
}

/// Whether a script's run is a find that has not been played up to its failure yet. A program's is executed ahead anyway.
fn fails_later(app: &App) -> bool {
    let state = app.state();
    let session = state.run.session();
    let is_ahead =
        !Capabilities::of(session.scenario()).needs_runtime && session.recorded_until() < session.scenario().until;
    if !is_ahead || is_untouched(&state) || is_opening_run(app) {
        return false;
    }
    open_to_judge(find_of(&state.run))
        .is_ok_and(|mut run| first_flaw(&mut *run, LOOK_AHEAD, Judge::Everything).0.is_some())
}

fn is_opening_run(app: &App) -> bool {
    let State { run, editor, exercise_runner, .. } = &*app.state();
    let scenario = run.session().scenario();
    let is_as_given = match exercise_runner.lab() {
        Some(file) => editor.runs(&file.first_version) && file.level_of_run(scenario).is_some(),
        None => exercise_runner.original() == Some(scenario),
    };
    is_as_given && app.earlier().borrow().is_empty() && run.session().interventions().is_empty()
}

fn find_of(run: &CurrentRun) -> Scenario {
    let session = run.session();
    let mut find = session.scenario().clone().with_deeds(session.interventions());
    find.until = find.until.max(session.recorded_until());
    // As in the run's own verdict: the scenario has expected nothing of a run that somebody has changed.
    if !session.interventions().is_empty() {
        find.expect.retain(|expected| matches!(expected, Expectation::Consistent(..)));
    }
    find
}

/// Replaces the run with that of edited code, and has the code retested.
pub(crate) fn after_edit(app: &App, replace: impl FnOnce()) {
    // A changed rule is compared with its original, and not with an earlier edit.
    let is_find = app.state().editor.rule_change.is_none() && (is_find(app) || fails_later(app));
    app.change(|state| {
        if is_find {
            state.retest.find = Some(find_of(&state.run));
            state.retest.is_taken_over = false;
        } else if !is_untouched(state) {
            state.retest.is_taken_over = true;
        }
        state.retest.cancel();
        state.retest.answer = None;
    });
    keep_find(app, replace);
}

/// Replaces the run with one of the editor's text. Any other replacement forgets the find.
fn keep_find(app: &App, replace: impl FnOnce()) {
    let mut retest = app.change(|state| {
        state.editor.expect();
        std::mem::take(&mut state.retest)
    });
    replace();
    retest.begun_with = Some(app.state().run.session().interventions().to_vec());
    app.change(|state| state.retest = retest);
}

/// Follows the search for a frame. If the code fails, and the open run does not show that, it opens the run that does.
pub(crate) fn go_on(app: &App) {
    let Some(mut state) = app.borrow_mut() else { return };
    let State { retest, editor, exercise_runner, hunt, programs, run, .. } = &mut *state;
    // Those searches take all the memories that a browser has for programs.
    if editor.is_javascript && (exercise_runner.is_busy() || hunt.is_searching()) {
        return retest.release_worker();
    }
    if editor.is_ahead() {
        return retest.cancel();
    }
    let has_news = retest.search(editor);
    let is_executing = programs.pending().is_some() || programs.progress().is_some() && programs.outcome(run).is_none();
    let is_due = !is_executing && std::mem::take(&mut retest.is_answer_new);
    let has_failing_run = is_due && retest.answer.as_ref().is_some_and(RetestAnswer::fails);
    let opens = has_failing_run && !is_own_run(&state) && !has_story(&state);
    drop(state);
    if opens {
        prepare(app);
    } else if has_news {
        app.notify();
    }
}

/// Whether the open run has work of the person that the find lacks.
fn is_own_run(state: &State) -> bool {
    state.retest.is_taken_over || !is_untouched(state) || state.run.branches().all().len() > 1
}

/// Shows the run of the answer: its failure, or the step at which the code acts differently.
pub(crate) fn show(app: &App) {
    view::uncover_picture(app);
    prepare(app);
}

/// Opens the run of the answer, as soon as its program has been executed.
fn prepare(app: &App) {
    let Some(link) = app.state().retest.answer.as_ref().and_then(|answer| answer.link.clone()) else { return };
    let opened = decode(&link).map_err(ErrorMessage::from).and_then(|link| {
        let Some(program) = digest(&link.scenario) else { return open(app, &link) };
        app.change(|state| state.programs.after_link(program, link, Pending::ShowRetest));
        Ok(())
    });
    if let Err(reason) = opened {
        app.show_error(Place::Link, reason);
    }
}

/// Opens the run of the answer. The panels and the focus stay, because somebody may be typing.
pub(crate) fn open(app: &App, link: &Link) -> Result<(), ErrorMessage> {
    let Some(answer) = app.state().retest.answer.clone() else { return Ok(()) };
    if app.state().editor.is_ahead() {
        return Ok(());
    }
    let mut run = CurrentRun::follow(link)?;
    run.keep_picture_of(&app.state().run);
    if is_own_run(&app.state()) {
        keep_find(app, || edit::begin_anew(app, run, false, None));
    } else {
        let nodes = edit::same(run.session().names().len());
        // A fresh hunt may have more nodes than the find.
        let has_other_nodes = run.session().names() != app.state().run.session().names();
        keep_find(app, || run::replace(app, run, false));
        if has_other_nodes {
            app.stage().borrow_mut().forget();
        } else {
            app.stage().borrow_mut().renumber(&nodes);
        }
    }
    app.change(|State { retest, .. }| {
        retest.opened = Some(link.scenario.clone());
        retest.is_taken_over = false;
    });
    run::enlarge_short_run(app);
    if let Some(event) = answer.difference
        && !answer.fails()
        && event.0 < link.cursor.events
    {
        run::go_to(app, event);
    }
    link::save(app);
    Ok(())
}
