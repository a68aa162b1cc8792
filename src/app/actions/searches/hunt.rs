//! Starts a hunt through other runs of the scenario, and opens the runs it finds.

use super::{find, told_find};
use crate::app::actions::editor::script;
use crate::app::actions::playing::{edit, run};
use crate::app::actions::shell::link;
use crate::app::handle::App;
use crate::app::state::State;
use crate::app::state::editor::program::{Pending, digest};
use crate::app::state::playing::run::CurrentRun;
use crate::app::state::searches::opened_find::{OpenedFind, Search};
use crate::app::state::shell::ui::{Detail, Place};
use crate::locale::{ErrorMessage, word};
use crate::worker::FoundRun;
use netsplit_run::Link;
use netsplit_run::link::decode;

/// Opens the panel, and searches for any broken promise. The first find takes over the frame.
pub(crate) fn open(app: &App) {
    if !app.state().run.capabilities().can_search {
        return app.remark(word::IS_LOG);
    }
    app.change(|State { run, hunt, ui, .. }| {
        ui.show(Detail::Find);
        let goes_on = hunt.is_searching() && hunt.condition.is_none() && hunt.is_about(run.session().scenario());
        if !goes_on {
            hunt.start(run, None);
        }
        hunt.ends_at_first = true;
    });
}

/// Opens the first find of such a search. Notes need the shrunk run, but a program's run has none, and opens at once.
pub(crate) fn go_on(app: &App) {
    let (found, is_program) = {
        let State { hunt, run, editor, theory, .. } = &*app.state();
        let Some(first) = hunt.finds.first().filter(|_| hunt.ends_at_first && theory.is_none()) else { return };
        // Somebody who has typed on is working on other code.
        if editor.is_ahead() || !hunt.is_about(run.session().scenario()) {
            return;
        }
        let is_program = run.capabilities().needs_runtime;
        let shrunk = hunt.finds.iter().find(|found| hunt.shrinking(found).is_none());
        let Some(found) = shrunk.or(is_program.then_some(first)) else { return };
        (found.clone(), is_program)
    };
    match link_of(app, &found.link) {
        Ok(link) if !is_program => {
            app.change(|state| state.hunt.ends_at_first = false);
            told_find::tell(app, link.scenario.with_deeds(&link.interventions), None);
        }
        _ => show_find(app, &found, &found.subject),
    }
}

/// Searches for a run in which the condition in the field is so, or for any broken promise if there is none.
pub(crate) fn start(app: &App) {
    app.change(|State { run, hunt, finder, .. }| {
        if finder.text.trim().is_empty() {
            hunt.start(run, None);
        } else if finder.read(run).is_some() {
            hunt.start(run, Some(finder.text.trim().to_owned()));
        }
    });
    find::look_at_mistake(app);
}

/// Opens the panel, and goes through every order of events.
pub(crate) fn explore(app: &App) {
    if !app.state().run.capabilities().can_explore {
        return app.remark(word::CANNOT_EXPLORE);
    }
    app.change(|State { run, hunt, ui, .. }| {
        ui.show(Detail::Find);
        hunt.explore(run);
    });
}

/// Explores anew, under a constraint on states.
pub(crate) fn explore_while(app: &App, constraint: &str) {
    app.change(|state| constraint.clone_into(&mut state.hunt.constraint));
    explore(app);
}

/// Stops the search. What it has found stays.
pub(crate) fn stop(app: &App) {
    app.change(|State { run, hunt, .. }| {
        hunt.stop();
        hunt.resume_run(run);
    });
}

/// Opens a run that was found, as a branch of this name.
pub(crate) fn show_find(app: &App, found: &FoundRun, name: &str) {
    script::run_pending(app); // Or it would replace the find a moment later.
    app.change(|state| {
        state.hunt.finish_with(found);
        state.opened_find = Some(OpenedFind { search: Search::Hunt, events: found.events, link: found.link.clone() });
        state.retest.forget();
        state.retest.begun_with = None;
    });
    if let Ok(find) = link_of(app, &found.link)
        && let Some(program) = digest(&find.scenario)
    {
        return app.change(|state| state.programs.after_link(program, find, Pending::ShowFind));
    }
    match open_find(app, found, name) {
        Ok(()) => app.change(|state| state.ui.show(Detail::Thing)),
        Err(reason) => app.show_error(Place::Intervention, reason),
    }
}

/// Ends the search, and opens a run that has no verdict. It takes the place of the current run, which can be undone.
pub(crate) fn show_without_verdict(app: &App, link: &str) {
    script::run_pending(app);
    app.change(|state| state.hunt.stop());
    let opened = link_of(app, link).and_then(|link| {
        match digest(&link.scenario) {
            Some(program) => app.change(|state| state.programs.after_link(program, link, Pending::ShowFind)),
            None => edit::begin_anew(app, CurrentRun::follow(&link)?, false, None),
        }
        Ok(())
    });
    if let Err(reason) = opened {
        app.show_error(Place::Intervention, reason);
    }
}

/// Reads the link to a run of the hunt. That of a script keeps its name and its task, and with them its drafts.
fn link_of(app: &App, link: &str) -> Result<Link, ErrorMessage> {
    let mut find = decode(link)?;
    let state = app.state();
    let searched = state.run.session().scenario();
    if state.run.capabilities().can_edit_source {
        find.scenario.name.clone_from(&searched.name);
        (find.scenario.prose, find.scenario.prose_zh) = (searched.prose.clone(), searched.prose_zh.clone());
    }
    Ok(find)
}

/// A find that is no branch of the current run takes its place, which can be undone.
fn open_find(app: &App, found: &FoundRun, name: &str) -> Result<(), ErrorMessage> {
    let find = link_of(app, &found.link)?;
    let interventions = app.state().hunt.branch(&find, app.state().run.session().scenario());
    match interventions.filter(|_| found.is_branch) {
        Some(interventions) => {
            app.change(|state| state.run.open_branch(state.hunt.origin, interventions, find.cursor, name))?;
            app.stage().borrow_mut().another_future();
            link::push(app);
        }
        None => edit::begin_anew(app, CurrentRun::follow(&find)?, false, None),
    }
    run::enlarge_short_run(app);
    Ok(())
}
