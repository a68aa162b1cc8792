//! Gives a puzzle's hints, switches its rule on and off again, and lets Netsplit answer a question.

use super::lesson;
use crate::app::actions::playing::interventions;
use crate::app::actions::searches::told_find;
use crate::app::handle::App;
use crate::app::state::lessons::progress;
use crate::app::state::lessons::puzzle::{PuzzleState, RuleOn};
use crate::app::state::playing::run::CurrentRun;
use crate::app::state::shell::ui::Place;
use netsplit_run::Session;
use netsplit_sim::Fork;
use netsplit_teaching::lesson::begin;
use netsplit_teaching::lesson::puzzle::{Hint, play_solution, with_rule};

/// Shows the next hint. If one with a move is shown already, it does what that says.
pub(crate) fn hint(app: &App) {
    match change(app, |open, _| open.hint.take()) {
        Some(Hint::Next { next, .. }) => {
            let what = next.intervention(app.state().run.session());
            if let Some(what) = what {
                interventions::intervene(app, what);
            }
        }
        Some(Hint::GoBack { events, .. }) => app.change(|state| state.run.go_to(events)),
        Some(Hint::StartAgain) => lesson::again(app),
        None => {
            change(app, |open, session| {
                open.give_hint(session);
                Some(())
            });
        }
    }
}

/// Opens the run of the player's moves with the rule on.
pub(crate) fn switch_rule_on(app: &App) {
    let replay = change(app, |open, session| {
        let solution = session.fork(Fork::default())?;
        let replay = with_rule(&open.puzzle, session);
        if let Ok(replay) = &replay {
            open.rule_on = Some(RuleOn { solution, skipped: replay.skipped_text() });
        }
        Some(replay)
    });
    match replay {
        Some(Ok(replay)) => show_run(app, replay.session),
        Some(Err(reason)) => app.show_error(Place::Intervention, reason),
        None => {}
    }
}

/// Goes back to the player's own run.
pub(crate) fn switch_rule_off(app: &App) {
    if let Some(rule_on) = change(app, |open, _| open.rule_on.take()) {
        show_run(app, rule_on.solution);
    }
}

/// Searches for a run that the question's change breaks, although its answer says that there is none.
pub(crate) fn search(app: &App) {
    let Some(file) = app.state().lesson.as_ref().map(|open| open.file.clone()) else { return };
    let Some(question) = file.question() else { return };
    told_find::search_change(app, question.original.clone(), question.changed.clone());
}

/// Tells the solution of a question. Whoever asks for that has not solved the puzzle.
///
/// A search would end at any failure, with as few nodes as will do. That is seldom the one that the question asks for.
pub(crate) fn tell_solution(app: &App) {
    let Some(file) = app.state().lesson.as_ref().map(|open| open.file.clone()) else { return };
    progress::show(&file.address);
    tell_recorded(app);
}

/// Opens the failing run that a question's file holds, as a told run.
pub(crate) fn tell_recorded(app: &App) {
    let runs = app.state().lesson.as_ref().and_then(|open| {
        let mut session = begin(open.lesson()).ok()?;
        play_solution(&open.puzzle.as_ref()?.puzzle, &mut *session);
        Some((session.scenario().clone().with_deeds(session.interventions()), open.file.question()?.original.clone()))
    });
    if let Some((recorded, original)) = runs {
        told_find::tell(app, recorded, Some(original));
    }
}

fn show_run(app: &App, session: Box<dyn Session>) {
    let Some(open) = app.change(|state| state.lesson.take()) else { return };
    let mut run = CurrentRun::around(session);
    run.open_on(open.step().show.picture);
    lesson::show(app, (open, run));
}

fn change<T>(app: &App, change: impl FnOnce(&mut PuzzleState, &dyn Session) -> Option<T>) -> Option<T> {
    app.change(|state| change(state.lesson.as_mut()?.puzzle.as_mut()?, state.run.session()))
}
