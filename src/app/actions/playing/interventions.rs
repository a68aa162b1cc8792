//! Applies interventions to the current run, and undoes them.

use super::{edit, run};
use crate::app::actions::shell::{link, view};
use crate::app::browser;
use crate::app::handle::{App, with_tools};
use crate::app::state::State;
use crate::app::state::lessons::lesson::Task;
use crate::app::state::playing::context_actions::Act;
use crate::app::state::playing::describe;
use crate::app::state::playing::run::{CurrentRun, Undone};
use crate::app::state::shell::ui::{Detail, Place};
use crate::locale::word;
use netsplit_analysis::why::StateField;
use netsplit_run::sandbox::is_unplayed_sandbox;
use netsplit_run::state::TreeStep;
use netsplit_run::{Refusal, Scenario, Selection, Tree, gallery};
use netsplit_sim::{Control, Intervention, NodeId};

/// Plays another branch.
pub(crate) fn switch_branch(app: &App, to: u32) {
    match app.change(|state| state.run.switch_branch(to)) {
        Ok(()) => {
            app.stage().borrow_mut().another_future();
            link::push(app);
        }
        Err(reason) => app.show_error(Place::Intervention, reason),
    }
}

/// The same run anew, with something about its scenario changed.
pub(crate) fn restart_with(app: &App, change: impl FnOnce(&mut Scenario)) {
    if !app.state().run.capabilities().can_replay {
        return app.remark(word::IS_LOG);
    }
    let mut scenario = app.state().run.session().scenario().clone();
    change(&mut scenario);
    match CurrentRun::start(scenario) {
        Ok(mut run) => {
            // A scenario begins again with its plan. A sandbox has none.
            let stays_by_hand = app.state().run.is_by_hand() && is_unplayed_sandbox(run.session().scenario());
            let is_by_hand = stays_by_hand && run.intervene(Intervention::Control(Control::ByHand(true)), true).is_ok();
            edit::begin_anew(app, run, !is_by_hand, None);
        }
        Err(reason) => app.show_error(Place::Intervention, reason),
    }
}

/// Carries out a context action.
pub(crate) fn act(app: &App, act: &Act) {
    match act {
        Act::Do(what) => intervene(app, what.clone()),
        Act::Both(one, other) => {
            intervene(app, one.clone());
            intervene(app, other.clone());
        }
        Act::Edit(change) => edit::change(app, change),
        Act::Turn(node) => view::turn_node(app, *node),
        Act::Give(command) => command.run(app),
        Act::Open(name) => {
            if let Some(Err(reason)) = gallery::find(name).map(|scenario| run::start(app, scenario)) {
                app.show_error(Place::Intervention, reason);
            }
        }
        &Act::WhyRole(node) => with_tools!(|app, node: NodeId| ask_why_role(app, node)),
        Act::Inspect => app.change(|state| {
            state.ui.menu = None;
            // A message would arrive while it is being read.
            if matches!(state.run.selection, Some(Selection::Message(_))) {
                state.run.set_playing(false);
            }
            state.run.hold(false);
            state.ui.show(Detail::Thing);
        }),
        Act::Ask(form) => app.change(|state| {
            state.ui.menu = None;
            state.run.hold(false);
            state.run.selection = Some(form.subject());
            state.ui.show(Detail::Thing);
            state.ui.form = Some(*form);
        }),
    }
}

fn ask_why_role(app: &App, node: NodeId) {
    app.change(|State { run, why_state, ui, .. }| {
        run.set_playing(false);
        run.select(Some(Selection::Node(node)));
        let path = vec![TreeStep::Key("role".to_owned())];
        why_state.ask(run, node, StateField { durable: false, path });
        ui.show(Detail::Thing);
    });
}

/// Interferes with the run. What is wrong with that is told where it was done.
pub(crate) fn intervene(app: &App, what: Intervention<Tree>) {
    intervene_all(app, vec![what]);
}

/// The same for several interventions, up to the first that is refused or breaks an invariant.
pub(crate) fn intervene_all(app: &App, all: Vec<Intervention<Tree>>) {
    let Some(first) = all.first() else { return };
    app.address().borrow_mut().expect(&app.state().run, first);
    let done = app.change(|state| {
        let takes_over = state.can_switch_by_hand() || state.run.is_by_hand();
        let State { run, ui, lesson, .. } = state;
        ui.menu = None;
        ui.trouble = None;
        run.hold(false);
        let was_at_end = run.at_end();
        let before = run.branches().current();
        let event = run.intervene_all(all, takes_over)?;
        // A new branch is called after what it began with.
        let branch = run.branches().current();
        if branch != before {
            let name = describe::event(run, event, ui.language);
            run.rename_branch(branch, &name);
        }
        ui.form = None;
        // An unfolded inbox covers its neighbours, so it stays only while the moves are its own.
        ui.unfolded_inbox.take_if(|node| run.node_of(event) != Some(*node));
        if run.is_by_hand() {
            run.set_playing(false);
        } else if let Some(lesson) = lesson {
            // In a lesson, time stands still until somebody has done something, and predicted what comes of it.
            let waits = matches!(lesson.task(run), Task::Predict | Task::Act);
            run.set_playing(!waits && !browser::wants_calm());
        } else if was_at_end && takes_over {
            // The run had stopped by itself, and the person wants to see more.
            run.set_playing(!browser::wants_calm());
        }
        Ok::<_, Refusal>(())
    });
    match done {
        Ok(()) => link::push(app),
        Err(reason) => app.show_error(Place::Intervention, reason),
    }
}

/// Plays the branch in which the scenario's plan goes on.
pub(crate) fn restore_plan(app: &App) {
    let was_playing = app.state().run.playing();
    let planned = app.change(|state| state.run.planned_branch());
    switch_branch(app, planned);
    app.change(|state| state.run.set_playing(was_playing));
}

/// Takes back the latest intervention, or else the latest change of the scenario.
pub(crate) fn undo(app: &App) {
    // After a change, a run by hand goes on by hand. That is no action of its own.
    let was_by_hand = app.earlier().borrow().last().is_some_and(|earlier| earlier.was_by_hand);
    if was_by_hand && app.state().run.has_only_switched() && edit::go_back(app) {
        return;
    }
    let undone = app.change(|state| {
        (state.ui.menu, state.ui.trouble) = (None, None);
        let State { run, ui, .. } = state;
        let name = run.latest_intervention().map(|event| describe::event(run, event, ui.language));
        run.undo(&name.unwrap_or_default())
    });
    match undone {
        Ok(Undone::Nothing) if edit::go_back(app) => {}
        Ok(Undone::Nothing) => app.remark(word::NOTHING_TO_UNDO),
        Ok(undone) => {
            app.stage().borrow_mut().another_future();
            link::push(app);
            if undone == Undone::KeptAsBranch {
                app.remark(word::UNDONE);
            }
        }
        Err(reason) => app.show_error(Place::Intervention, reason),
    }
}

/// Cuts the gathered nodes off from the others.
pub(crate) fn cut_off(app: &App, nodes: &[NodeId]) {
    let group = nodes.iter().map(|node| (*node).into()).collect();
    intervene(app, Intervention::Partition(vec![group]));
    app.change(|state| {
        state.run.gathered.clear();
        state.run.gathering = false;
    });
}
