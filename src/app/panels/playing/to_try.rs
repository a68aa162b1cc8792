//! The few things to try that suit the run, such as a crash of its leader.

use crate::app::actions::playing::interventions;
use crate::app::browser;
use crate::app::handle::App;
use crate::app::icons::{Icon, icon};
use crate::app::panels::widgets::controls::{act, on_command};
use crate::app::state::playing::context_actions::{self, Act, ContextAction};
use crate::app::state::shell::command::Command;
use crate::locale::word;
use netsplit_run::sandbox::is_sandbox;
use netsplit_sim::Intervention;
use netsplit_text::{Words, words};
use yew::prelude::*;

const CLICK_TO_INSPECT: Words = words("Or click a node.", "或点击节点。");

/// All of them.
pub(crate) fn actions(app: &App) -> Vec<ContextAction> {
    let state = app.state();
    context_actions::to_try(&state.run, state.is_figure_only(), state.ui.language)
}

/// The row below the figure. *Change a rule* takes the place of the request, which a sandbox needs and a client's menu has, too.
pub(crate) fn below_figure(app: &App) -> Html {
    let (state, mut actions) = (app.state(), actions(app));
    if state.offers_rule_change() && !is_sandbox(state.run.session().scenario()) {
        actions.retain(|action| !matches!(action.act, Act::Do(Intervention::Invoke(..))));
    }
    buttons(app, actions)
}

/// A button for each.
pub(crate) fn buttons(app: &App, actions: Vec<ContextAction>) -> Html {
    let one = |ContextAction { label, icon: sign, act: what }: ContextAction| {
        html! {
            <button type="button" class="button try" onclick={act(app, move |app| carry_out(app, &what))} data-try="">
                { icon(sign) }<span>{ label }</span>
            </button>
        }
    };
    html! {
        if !actions.is_empty() && !app.state().ui.presenting {
            <div class="to-try" role="group" aria-label={app.say(word::TRY)}>
                { for actions.into_iter().map(one) }
                if app.state().offers_rule_change() {
                    <button type="button" class="button try" onclick={on_command(app, Command::ChangeRule)} data-action="change-rule">
                        { icon(Icon::Edit) }<span>{ app.say(word::CHANGE_RULE) }</span>
                    </button>
                }
                <p class="to-try-hint">{ app.say(CLICK_TO_INSPECT) }</p>
            </div>
        }
    }
}

fn carry_out(app: &App, what: &Act) {
    let was_reading = app.state().is_reading();
    interventions::act(app, what);
    // The run stood still for a note, and the reader wants to see what comes of the fault.
    if was_reading {
        app.change(|state| state.run.set_playing(!browser::wants_calm()));
    }
}
