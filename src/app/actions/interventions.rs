//! Applies interventions to the current run, and undoes them.

use super::{edit, link, run, view};
use crate::app::browser;
use crate::app::context_actions::Act;
use crate::app::describe;
use crate::app::handle::App;
use crate::app::lab::Lab;
use crate::app::lesson_state::Task;
use crate::app::state::State;
use crate::app::ui::{Detail, Place};
use crate::locale::word;
use netsplit_scenario::internal::is_sandbox;
use netsplit_scenario::state::TreeStep;
use netsplit_scenario::{Refusal, Scenario, Selection, Tree, Unplayable, gallery};
use netsplit_sim::internal::Control;
use netsplit_sim::{Intervention, NodeId};
use netsplit_study::why::StateField;

/// Plays another branch.
pub(crate) fn switch_branch(app: &App, to: u32) {
    match app.change(|state| state.lab.switch_branch(to)) {
        Ok(()) => {
            app.stage().borrow_mut().another_future();
            link::push(app);
        }
        Err(reason) => app.show_error(Place::Intervention, reason),
    }
}

/// The same run anew, with something about its scenario changed.
pub(crate) fn restart_with(app: &App, change: impl FnOnce(&mut Scenario)) {
    if !app.state().lab.capabilities().can_replay {
        return app.remark(word::IS_LOG);
    }
    let mut scenario = app.state().lab.session().scenario().clone();
    change(&mut scenario);
    match Lab::start(scenario) {
        Ok(mut lab) => {
            // A scenario begins again with its plan. A sandbox has none.
            let stays_by_hand = app.state().lab.is_by_hand() && is_sandbox(lab.session().scenario());
            let is_by_hand = stays_by_hand
                && lab.session().scenario().timeline.is_empty()
                && lab.intervene(Control::ByHand(true).intervention(), true).is_ok();
            edit::begin_anew(app, lab, !is_by_hand, None);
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
        Act::WhyRole(node) => app.change(|State { lab, why_state, ui, .. }| {
            lab.set_playing(false);
            lab.select(Some(Selection::Node(*node)));
            let path = vec![TreeStep::Key("role".to_owned())];
            why_state.ask(lab, *node, StateField { durable: false, path });
            ui.show(Detail::Thing);
        }),
        Act::Inspect => app.change(|state| {
            state.ui.menu = None;
            // A message would arrive while it is being read.
            if matches!(state.lab.selection, Some(Selection::Message(_))) {
                state.lab.set_playing(false);
            }
            state.lab.hold(false);
            state.ui.show(Detail::Thing);
        }),
        Act::Ask(form) => app.change(|state| {
            state.ui.menu = None;
            state.lab.hold(false);
            state.lab.selection = Some(form.subject());
            state.ui.show(Detail::Thing);
            state.ui.form = Some(*form);
        }),
    }
}

/// Interferes with the run. What is wrong with that is told where it was done.
pub(crate) fn intervene(app: &App, what: Intervention<Tree>) {
    intervene_all(app, vec![what]);
}

/// The same for several interventions, up to the first that is refused or breaks an invariant.
pub(crate) fn intervene_all(app: &App, all: Vec<Intervention<Tree>>) {
    let Some(first) = all.first() else { return };
    app.address().borrow_mut().expect(&app.state().lab, first);
    let done = app.change(|state| {
        let takes_over = state.can_switch_by_hand() || state.lab.is_by_hand();
        let State { lab, ui, lesson, .. } = state;
        ui.menu = None;
        ui.trouble = None;
        lab.hold(false);
        let was_at_end = lab.at_end();
        let before = lab.branches().current();
        let event = lab.intervene_all(all, takes_over)?;
        // A new branch is called after what it began with.
        let branch = lab.branches().current();
        if branch != before {
            let name = describe::event(lab, event, ui.language);
            lab.rename_branch(branch, &name);
        }
        ui.form = None;
        if lab.is_by_hand() {
            lab.set_playing(false);
        } else if let Some(lesson) = lesson {
            // In a lesson, time stands still until somebody has done something, and predicted what comes of it.
            let waits = matches!(lesson.task(lab), Task::Predict | Task::Act);
            lab.set_playing(!waits && !browser::wants_calm());
        } else if was_at_end && takes_over {
            // The run had stopped by itself, and the person wants to see more.
            lab.set_playing(!browser::wants_calm());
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
    let was_playing = app.state().lab.playing();
    let planned = app.change(|state| state.lab.planned_branch());
    switch_branch(app, planned);
    app.change(|state| state.lab.set_playing(was_playing));
}

/// Takes back the latest thing that was done; what it led to is kept as a branch.
pub(crate) fn undo(app: &App) {
    let undone = app.change(|state| {
        (state.ui.menu, state.ui.trouble) = (None, None);
        let State { lab, ui, .. } = state;
        let what = lab.latest_intervention().map(|event| describe::event(lab, event, ui.language));
        let undone = lab.undo()?;
        let kept = lab.branches().all().last().filter(|branch| undone && branch.name.is_empty());
        if let (Some(number), Some(what)) = (kept.map(|branch| branch.number), what) {
            lab.rename_branch(number, &what);
        }
        Ok::<_, Unplayable>(undone)
    });
    match undone {
        Ok(true) => {
            app.stage().borrow_mut().another_future();
            link::push(app);
            app.remark(word::UNDONE);
        }
        Ok(false) if edit::go_back(app) => {}
        Ok(false) => app.remark(word::NOTHING_TO_UNDO),
        Err(reason) => app.show_error(Place::Intervention, reason),
    }
}

/// Cuts the gathered nodes off from the others.
pub(crate) fn cut_off(app: &App, nodes: &[NodeId]) {
    let group = nodes.iter().map(|node| (*node).into()).collect();
    intervene(app, Intervention::Partition(vec![group]));
    app.change(|state| {
        state.lab.gathered.clear();
        state.lab.gathering = false;
    });
}
