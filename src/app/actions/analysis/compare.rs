//! Comparing the run with another branch.

use crate::app::actions::playing::{edit, run};
use crate::app::handle::{App, with_tools};
use crate::app::state::State;
use crate::app::state::analysis::comparison::{ComparisonState, MOST};
use crate::app::state::editor::program::{Pending, digest};
use crate::app::state::playing::run::CurrentRun;
use crate::app::state::shell::ui::{Detail, Place};
use crate::locale::{ErrorMessage, word};
use netsplit_analysis::compare::{Parting, Side};
use netsplit_run::link::decode;
use netsplit_run::{Link, Selection, Unplayable};
use netsplit_sim::{EventId, Time};

/// Compares the current run with a branch.
pub(crate) fn begin(app: &App, number: u32) {
    let done = app.change(|state| {
        let compared = ComparisonState::open(&mut state.run, number)?;
        let parting = compared.comparison().parting();
        state.compared = Some(compared);
        // It begins with the clients, and not with the node that was just crashed.
        state.run.selection = None;
        state.ui.menu = None;
        state.ui.show(Detail::Comparison);
        Ok::<_, Unplayable>(parting.filter(|_| !state.run.playing()))
    });
    match done {
        Ok(parting) => {
            let mut stage = app.stage().borrow_mut();
            stage.reset_compared();
            parting.into_iter().for_each(|parting| stage.show_parting(parting.at));
        }
        Err(reason) => app.show_error(Place::Intervention, reason),
    }
}

/// Opens the comparison that was open when the link to the current run was made.
pub(crate) fn restore(app: &App, link: &Link) {
    let is_there = |number: &u32| app.state().run.branches().get(*number).is_some();
    if let Some(number) = link.view.compared.filter(is_there) {
        with_tools!(|app, number: u32| {
            begin(app, number);
            app.stage().borrow_mut().show_whole();
        });
    }
}

/// Compares a failing run with the neighbour that its explanation has found, and whose link has it as its first branch.
pub(crate) fn with_neighbour(app: &App, link: &str) {
    let opened = decode(link).map_err(ErrorMessage::from).and_then(|link| match digest(&link.scenario) {
        Some(program) => {
            app.change(|state| state.programs.after_link(program, link, Pending::ShowNeighbour));
            Ok(())
        }
        None => show_neighbour(app, &link),
    });
    opened.err().into_iter().for_each(|reason| app.show_error(Place::Intervention, reason));
}

/// A neighbour that changes the scenario's timeline is no branch of the current run. Then both take that run's place, which
/// can be undone.
pub(crate) fn show_neighbour(app: &App, link: &Link) -> Result<(), ErrorMessage> {
    if app.state().run.session().scenario().timeline != link.scenario.timeline {
        let mut run = CurrentRun::follow(link)?;
        run.switch_branch(0)?;
        edit::begin_anew(app, run, false, None);
    }
    let name = app.language().of(word::WHY_HOLDS);
    let number = app.change(|state| state.run.add_branch(link.interventions.clone(), link.cursor, name));
    begin(app, number);
    crate::app::actions::shell::link::push(app);
    Ok(())
}

/// Puts the compared branch away.
pub(crate) fn end(app: &App) {
    app.change(|state| {
        state.compared = None;
        state.ui.leave_comparison();
    });
}

/// Compares with the branch that the current one left, or with another one if it left none; or no longer.
pub(crate) fn turn(app: &App) {
    if app.state().is_comparing() {
        return end(app);
    }
    let other = {
        let state = app.state();
        let branches = state.run.branches();
        let parent = branches.get(branches.current()).and_then(|branch| branch.parent);
        parent.or_else(|| branches.all().iter().rev().map(|it| it.number).find(|it| *it != branches.current()))
    };
    match other {
        Some(number) => begin(app, number),
        None => app.remark(word::NO_OTHER_BRANCH),
    }
}

/// Goes to where the two runs part.
pub(crate) fn go_to_parting(app: &App) {
    let parting = app.state().compared.as_ref().and_then(|compared| compared.comparison().parting());
    go_to_difference(app, parting);
}

/// Goes to the next event that differs, or to the one before.
pub(crate) fn step_difference(app: &App, on: bool) {
    if !app.state().is_comparing() {
        return app.remark(word::NOTHING_COMPARED);
    }
    let next = {
        let state = app.state();
        let (run, now) = (&state.run, state.run.cursor().time);
        state.compared.as_ref().and_then(|it| it.comparison().next_after(it.traces(run), now, on))
    };
    go_to_difference(app, next);
}

fn go_to_difference(app: &App, to: Option<Parting>) {
    match to {
        Some(Parting { side: Side::Here, event, .. }) => run::go_to(app, event),
        Some(Parting { side: Side::There, event, .. }) => choose(app, event),
        None => app.remark(word::NO_FURTHER_DIFFERENCE),
    }
}

/// Picks an event of the compared branch: both runs go to its time.
pub(crate) fn choose(app: &App, event: EventId) {
    let at = app.change(|state| {
        let State { run, compared, ui, .. } = state;
        let compared = compared.as_mut()?;
        let row = *compared.session().trace().event(event)?;
        run.set_playing(false);
        run.reach(row.at, MOST);
        let twin = compared.comparison().counterpart(Side::There, event);
        let twin = twin.filter(|it| run.session().trace().event(*it).is_some_and(|other| other.at == row.at));
        run.select(twin.map(Selection::Event).or(row.somewhere().map(Selection::Node)));
        compared.choose(event);
        ui.menu = None;
        Some(row.at)
    });
    at.into_iter().for_each(|at: Time| app.stage().borrow_mut().reveal(at));
}

/// A thing of the compared branch was clicked that is in both runs, or nowhere.
pub(crate) fn select_in_both(app: &App, thing: Selection) {
    let known = match thing {
        Selection::Message(name) => app.state().run.message(name).is_some(),
        _ => true,
    };
    if known {
        run::select(app, Some(thing));
    }
}
