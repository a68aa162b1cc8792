//! Playing by hand: the switch, and the moves that stand for more than a click on one message.

use super::interventions::{intervene, intervene_all};
use crate::app::browser;
use crate::app::handle::App;
use crate::app::state::playing::run::CurrentRun;
use crate::app::state::shell::ui::Ui;
use netsplit_run::by_hand::{possible_moves, waiting};
use netsplit_run::{Selection, Tree};
use netsplit_sim::{Condition, Control, Intervention, MsgName, NodeId};
use netsplit_text::{Words, words};

const NOT_BY_HAND: Words = words("This run cannot be played by hand.", "这次运行不能手动进行。");
const YOUR_MOVE: Words = words("It is your move: pick a message or a timer.", "轮到你了：请选择一条消息或一个定时器。");
const NO_MESSAGE: Words = words("No message is waiting.", "没有等待的消息。");

/// Hands the network to the person, or lets the run go on by itself.
pub(crate) fn switch(app: &App) {
    let was_by_hand = app.state().run.is_by_hand();
    if !app.state().can_switch_by_hand() {
        return app.remark(if was_by_hand { YOUR_MOVE } else { NOT_BY_HAND });
    }
    if was_by_hand && app.state().run.is_reading() {
        return app.change(|state| {
            state.run.set_reading(false);
            state.run.set_playing(false);
        });
    }
    // A small screen has no room for inboxes and a panel.
    if !was_by_hand && browser::is_small() {
        app.change_ui(Ui::show_figure_only);
    }
    intervene(app, Intervention::Control(Control::ByHand(!was_by_hand)));
    app.change(|state| state.run.set_playing(was_by_hand && !browser::wants_calm()));
}

/// The move that brings a message to its receiver. One that is down loses it, and one that is paused cannot take it.
pub(crate) fn delivery(name: MsgName, receiver: Condition) -> Option<Intervention<Tree>> {
    match receiver {
        Condition::Up => Some(Intervention::Deliver(name)),
        Condition::Down => Some(Intervention::Drop(name)),
        Condition::Paused => None,
    }
}

/// The deliveries of the waiting messages that are `wanted`, the oldest first.
pub(crate) fn deliveries(run: &CurrentRun, wanted: impl Fn(MsgName) -> bool) -> Vec<Intervention<Tree>> {
    if !run.is_by_hand() {
        return Vec::new();
    }
    let nodes = run.session().nodes();
    let names = waiting(run.session()).into_iter().map(|mail| mail.name).filter(|name| wanted(*name));
    names.filter_map(|name| delivery(name, nodes[name.to.index()].condition)).collect()
}

/// Delivers all that waits for one node, or for any. The answers wait for the next round.
pub(crate) fn deliver_all(app: &App, to: Option<NodeId>) {
    let moves = deliveries(&app.state().run, |name| to.is_none_or(|to| name.to == to));
    if moves.is_empty() { app.remark(NO_MESSAGE) } else { intervene_all(app, moves) }
}

/// Delivers the oldest message.
pub(crate) fn step(app: &App) {
    let first = possible_moves(app.state().run.session()).into_iter().next();
    match first {
        Some(oldest @ Intervention::Deliver(_)) => intervene(app, oldest),
        _ => app.remark(NO_MESSAGE),
    }
}

/// Drops all messages that wait.
pub(crate) fn drop_rest(app: &App) {
    let is_by_hand = app.state().run.is_by_hand();
    let all = if is_by_hand { waiting(app.state().run.session()) } else { Vec::new() };
    let moves: Vec<_> = all.into_iter().map(|mail| Intervention::Drop(mail.name)).collect();
    if moves.is_empty() { app.remark(NO_MESSAGE) } else { intervene_all(app, moves) }
}

/// Shows the run after so many events. The later moves stay.
pub(crate) fn go_to(app: &App, events: u32) {
    app.change(|state| {
        state.run.selection.take_if(|it| matches!(it, Selection::Event(_)));
        state.run.go_to(events);
    });
    app.stage().borrow_mut().follow(&app.state());
}

/// Tells the inboxes how many lines the picture leaves them.
pub(crate) fn fit_inboxes(app: &App) {
    let lines = app.stage().borrow().inbox_lines();
    if let Some(lines) = lines.filter(|lines| *lines != app.state().ui.inbox_lines) {
        app.change_ui(|ui| ui.inbox_lines = lines);
    }
}
