//! The controls that make a run one's own: the switch for playing by hand, the way to the sandbox, its number of nodes, and
//! the way back to a scenario's plan.

use super::start::Setup;
use crate::app::actions::playing::{interventions, start};
use crate::app::handle::App;
use crate::app::icons::{Icon, icon};
use crate::app::panels::trouble;
use crate::app::panels::widgets::controls::{act, on_command};
use crate::app::panels::widgets::parts::{self, tool_html};
use crate::app::state::playing::run::CurrentRun;
use crate::app::state::shell::command::Command;
use crate::app::state::shell::guide::Guide;
use crate::app::state::shell::ui::Place;
use crate::locale::word;
use netsplit_protocols::Part;
use netsplit_run::edit::Change;
use netsplit_run::sandbox::is_sandbox;
use netsplit_run::{faults, names};
use netsplit_sim::{NodeId, PlanPart};
use netsplit_text::{Words, words};
use yew::prelude::*;

pub(super) const RESTORE: Words = words("Bring the plan back", "恢复原计划");
const NODES: Words = words("Nodes", "节点");

pub(super) fn by_hand_switch(app: &App) -> Html {
    let state = app.state();
    html! {
        if state.can_switch_by_hand() {
            <button type="button" role="switch" class="button by-hand" data-action="by-hand" aria-checked={(state.run.is_by_hand() && !state.run.is_reading()).to_string()}
                title={Command::ByHand.title(state.ui.language)} aria-label={app.say(faults::BY_HAND.name)}
                aria-keyshortcuts={Command::ByHand.aria_keys()} onclick={on_command(app, Command::ByHand)}>
                { icon(Icon::Hand) }<span>{ app.say(faults::BY_HAND.name) }</span>
            </button>
        }
    }
}

pub(crate) fn sandbox_button(app: &App) -> Html {
    let state = app.state();
    html! {
        if state.can_switch_by_hand() && !is_sandbox(state.run.session().scenario()) {
            <button type="button" class="button bare turn to-sandbox" data-action="sandbox" title={app.say(word::OPEN_SANDBOX)}
                aria-label={app.say(word::SANDBOX)} onclick={on_command(app, Command::Sandbox)}>
                { icon(Icon::Sandbox) }<span>{ app.say(word::SANDBOX) }</span>
            </button>
        }
    }
}

/// The line below the figure: a sandbox's nodes and settings, or what the person has cancelled.
pub(crate) fn line(app: &App) -> Html {
    let state = app.state();
    if !state.can_switch_by_hand() || state.story().is_some() {
        return Html::default();
    }
    if is_sandbox(state.run.session().scenario()) {
        return tool_html!(|app| setup(app)).unwrap_or_else(|| parts::status(app));
    }
    let Some(said) = takeover(&state.run).filter(|_| state.guide() != Some(Guide::Description)) else {
        return Html::default();
    };
    html! {
        <div class="own-run" data-taken-over="">
            <span role="status">{ app.say(said) }</span>
            <button type="button" class="link" data-action="restore-plan" onclick={act(app, interventions::restore_plan)}>{ app.say(RESTORE) }</button>
        </div>
    }
}

fn setup(app: &App) -> Html {
    let state = app.state();
    html! {
        <>
            { trouble(app, Place::Network) }
            <Setup key={state.run.about().name}>
                <span aria-hidden="true">{ app.say(NODES) }</span>
                { for state.run.about().parts.iter().enumerate().map(|(number, part)| stepper(app, number, part)) }
            </Setup>
        </>
    }
}

/// Says which parts of the scenario's plan the person has cancelled, if any.
pub(super) fn takeover(run: &CurrentRun) -> Option<Words> {
    Some(match run.cancelled()[..] {
        [] => return None,
        [PlanPart::Faults] => words("You took over: the planned faults are dropped.", "你已接管：预定的故障不再发生。"),
        [PlanPart::Requests] => {
            words("You took over: the planned requests have stopped.", "你已接管：预定的请求不再发出。")
        }
        _ => words("You took over: no planned fault or request will come.", "你已接管：预定的故障和请求都不再发生。"),
    })
}

/// The nodes of one part, between a minus and a plus.
fn stepper(app: &App, number: usize, part: &Part) -> Html {
    let state = app.state();
    let (run, language) = (&state.run, state.ui.language);
    let count = names::count(run.session().scenario(), part);
    let nth = |nth: u16| names::nth(run.about(), part, nth.into());
    let last = run.session().parts().iter().rposition(|it| *it == number).map(|id| NodeId(id as u16));
    let removal = if count > part.least { last.map(Change::Remove) } else { None };
    let addition = Change::Add { part: number, beside: Some(last.unwrap_or(NodeId(0))) };
    let button = |which: Icon, label: String, change: Option<Change>| {
        html! {
            <button type="button" class="button bare" title={label.clone()} aria-label={label} disabled={change.is_none()}
                onclick={change.map(|change| act(app, move |app| start::resize(app, &change)))}>{ icon(which) }</button>
        }
    };
    html! {
        <span class="stepper" data-part={part.name}>
            { button(Icon::Remove, language.pick(word::remove_node(nth(count.saturating_sub(1)))), removal) }
            if count == 0 { <s>{ nth(0) }</s> } else { <strong>{ nth(0) }if count > 1 { { "–" }{ nth(count - 1) } }</strong> }
            { button(Icon::Add, language.pick(word::add_node(nth(count))), Some(addition)) }
        </span>
    }
}
