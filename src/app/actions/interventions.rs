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
use netsplit_scenario::state::TreeStep;
use netsplit_scenario::{Scenario, Selection, Tree, Unplayable, gallery};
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
        Ok(lab) => edit::begin_anew(app, lab, true, None),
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
    app.address().borrow_mut().expect(&app.state().lab, &what);
    let refused = app.change(|state| {
        state.ui.menu = None;
        state.ui.trouble = None;
        state.lab.hold(false);
        let before = state.lab.branches().current();
        let done = state.lab.intervene(what);
        // A new branch is called after what it began with.
        let branch = state.lab.branches().current();
        if let (Ok(event), true) = (&done, branch != before) {
            let name = describe::event(&state.lab, *event, state.ui.language);
            state.lab.rename_branch(branch, &name);
        }
        done.err()
    });
    match refused {
        Some(reason) => app.show_error(Place::Intervention, reason),
        None => {
            app.change(|state| {
                state.ui.form = None;

                // In a lesson, time stands still until somebody has done something, and predicted what comes of it.
                if let Some(lesson) = &state.lesson {
                    let waits = matches!(lesson.task(&state.lab), Task::Predict | Task::Act);
                    state.lab.set_playing(!waits && !browser::wants_calm());
                }
            });
            link::push(app);
        }
    }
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
