//! The guide of a run without notes: what its scenario says of itself, things to try, and the way to its next fault.

use super::{own_run, to_try};
use crate::app::actions::playing::interventions;
use crate::app::actions::playing::run::go_to_milestone;
use crate::app::handle::App;
use crate::app::icons::Icon;
use crate::app::panels::lessons::course::ways;
use crate::app::panels::widgets::controls::{act, on_command};
use crate::app::panels::widgets::guide::{Content, Forward};
use crate::app::state::playing::context_actions::{self, Act};
use crate::app::state::playing::describe;
use crate::app::state::playing::run::CurrentRun;
use crate::app::state::shell::command::Command;
use netsplit_run::sandbox::is_sandbox;
use netsplit_text::{Words, told, words};
use yew::prelude::*;

const TO_END: Words = words("To the end", "跳到结尾");
const TO_SANDBOX: Words = words("Try it in the sandbox", "到沙盒里试试");
const LEFT_NOTES: Words = words(
    "You have changed the run, so its notes no longer apply. Play on to see what follows. Undo brings the notes back.",
    "你改变了这次运行，原来的注释不再适用。继续播放，看看会发生什么。撤销可以找回注释。",
);
const START_AGAIN: Words = words("Start again", "重新开始");

pub(crate) fn guide(app: &App) -> Content {
    let state = app.state();
    let (run, language) = (&state.run, state.ui.language);
    // After a takeover, the scenario's text would tell of faults that never come.
    let words = match own_run::takeover(run).or(run.has_left_notes().then_some(LEFT_NOTES)) {
        Some(said) => html! { <p class="guide-text" role="status" data-taken-over="">{ language.of(said) }</p> },
        None => text(app),
    };
    let mut actions = to_try::actions(app);
    actions.retain(|action| !matches!(action.act, Act::Open(_)));
    let previous = run.milestones().iter().rfind(|it| it.at < run.cursor()).map(|it| it.at);
    let back = match previous {
        Some(at) => Some(act(app, move |app| go_to_milestone(app, at))),
        None => (run.cursor().events > 0).then(|| on_command(app, Command::Start)),
    };
    // The foot then leads back to the plan.
    let is_taken_over = run.is_built_in() && !run.follows_plan() && !is_sandbox(run.session().scenario());
    let has_side_way = is_taken_over && state.course.has_led_here() && state.explored_step().is_none();
    let offers = html! {
        <>if has_side_way { <div class="guide-outcome">{ ways::aside(app) }</div> }{ to_try::buttons(app, actions) }</>
    };
    Content { title: state.title().to_owned(), words, offers, back, forward: forward(app, run), ..Content::default() }
}

/// What the scenario says of itself.
pub(crate) fn text(app: &App) -> Html {
    let state = app.state();
    html! { <p class="guide-text" data-description="">{ describe::watch(state.run.session().scenario(), state.ui.language) }</p> }
}

fn forward(app: &App, run: &CurrentRun) -> Option<Html> {
    let way_back = |label, action| Forward { label, icon: Icon::Restart, action, is_primary: false };
    let in_course = |is_primary| app.state().course.has_led_here().then(|| ways::forward(app, is_primary)).flatten();
    if is_sandbox(run.session().scenario()) || !run.is_built_in() {
        in_course(false)
    } else if !run.cancelled().is_empty() {
        way_back(app.say(own_run::RESTORE), "restore-plan").on(act(app, interventions::restore_plan))
    } else if !run.follows_plan() {
        way_back(app.say(START_AGAIN), "start-again").on(on_command(app, Command::Again))
    } else if let Some(next) = run.next_milestone().filter(|it| it.at > run.cursor()) {
        let label = &next.label;
        let label = app.language().pick(told!([label], "Next: {label}", "下一步：{label}"));
        Forward::to(&label, "next-moment").on(on_command(app, Command::NextMoment))
    } else if run.cursor().time < run.session().scenario().until {
        Forward::to(app.say(TO_END), "to-end").on(act(app, |app| app.change(|state| state.run.go_to_end())))
    } else if let Some(forward) = in_course(true) {
        Some(forward)
    } else {
        let (label, action, onclick) = onward(app)?;
        Forward::to(&label, action).on(onclick)
    }
}

/// Where to go after a scenario: to the protocol's next, and after the last to its sandbox. Returns the label, the
/// `data-action` and the callback.
pub(crate) fn onward(app: &App) -> Option<(String, &'static str, Callback<MouseEvent>)> {
    let state = app.state();
    if let Some(next) = context_actions::next_scenario(&state.run, state.ui.language) {
        return Some((next.label, "next-scenario", act(app, move |app| interventions::act(app, &next.act))));
    }
    state
        .can_switch_by_hand()
        .then(|| (app.say(TO_SANDBOX).to_owned(), "to-sandbox", on_command(app, Command::Sandbox)))
}
