//! The moves that begin at a node: its timers, its requests, and its crash or restart.

use super::making;
use crate::app::handle::App;
use crate::app::icons::{Icon, icon};
use crate::app::state::playing::context_actions::{self, Act};
use crate::app::state::playing::timers::timer_action;
use crate::locale::word;
use netsplit_run::{NodeNow, faults, form};
use netsplit_sim::{Condition, Intervention};
use netsplit_text::told;
use yew::prelude::*;

/// A button's icon and margins are as wide as so many letters.
const ICON_WIDTH: usize = 4;

pub(super) struct OwnMove {
    pub button: Html,
    /// The words on the button.
    text: String,
}

impl OwnMove {
    /// In Latin letters. A Chinese character counts as two.
    pub fn width(&self) -> usize {
        ICON_WIDTH + self.text.chars().map(|letter| letter.len_utf8().min(2)).sum::<usize>()
    }
}

pub(super) fn own_moves(app: &App, node: &NodeNow) -> Vec<OwnMove> {
    let mut moves = Vec::new();
    if node.condition == Condition::Up {
        moves.extend(timers(app, node));
        moves.extend(requests(app, node));
    }
    moves.push(crash_or_restart(app, node));
    moves
}

/// One button for each name. Of several timers with that name, the first one expires.
fn timers(app: &App, node: &NodeNow) -> Vec<OwnMove> {
    let state = app.state();
    let (run, language) = (&state.run, state.ui.language);
    let mut names = Vec::new();
    for timer in &node.timers {
        if !names.contains(&timer.name) {
            names.push(timer.name);
        }
    }
    let timer = |name: &'static str| {
        let (owner, text) = (run.name(node.id), timer_action(run, node.id, name, language));
        let label = language.pick(told!("Let {owner}'s timer expire: {text}", "让 {owner} 的定时器到期：{text}"));
        let button = html! {
            <button type="button" class="own-move" key={format!("timer {name}")} data-timer={name} title={label.clone()} aria-label={label}
                onclick={making(app, Intervention::Fire(node.id.into(), Some(name.to_owned())))}>
                { icon(Icon::Clock) }<span>{ &text }</span>
            </button>
        };
        OwnMove { button, text }
    };
    names.into_iter().map(timer).collect()
}

fn requests(app: &App, node: &NodeNow) -> Vec<OwnMove> {
    let state = app.state();
    let mut moves = Vec::new();
    for action in context_actions::ready_requests(&state.run, node.id, state.ui.language) {
        let Act::Do(what @ Intervention::Invoke(_, op)) = &action.act else { continue };
        let text = form::asked(state.run.about(), &op.clone().into());
        let button = html! {
            <button type="button" class="own-move" key={moves.len()} data-request={text.clone()} title={action.label.clone()}
                onclick={making(app, what.clone())}>{ icon(Icon::Send) }<span>{ &text }</span></button>
        };
        moves.push(OwnMove { button, text });
    }
    moves
}

/// It is one button, so that it keeps the focus from a crash to the restart.
fn crash_or_restart(app: &App, node: &NodeNow) -> OwnMove {
    let (state, id) = (app.state(), node.id);
    let (name, language) = (state.run.name(id), state.ui.language);
    let (label, what) = match node.condition {
        Condition::Up => (word::try_crash_node(name), Intervention::crash(id.into())),
        Condition::Down => (word::try_restart(name), Intervention::Restart(id.into())),
        Condition::Paused => (word::try_resume(name), Intervention::Resume(id.into())),
    };
    let (label, fault) = (language.pick(label), faults::of(&what));
    let text = if node.condition == Condition::Up { "" } else { language.of(fault.name) };
    let button = html! {
        <button type="button" class="own-move" key="power" data-power={fault.key} title={label.clone()} aria-label={label}
            onclick={making(app, what)}>{ icon(fault.icon.into()) }if !text.is_empty() { <span>{ text }</span> }</button>
    };
    OwnMove { button, text: text.to_owned() }
}
