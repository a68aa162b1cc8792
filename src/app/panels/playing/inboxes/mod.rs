//! The inboxes of a run by hand: for each node, its waiting messages, its timers and its requests, each one click away.
//! They are buttons beside the canvas, so they are the same in every picture, cover nothing, and work by keyboard.
//!
//! Each inbox stays level with its node (`src/app/stage/anchored.rs`), so it has only so many lines. It shows its newest
//! messages, and folds the older ones.

mod keyboard;
mod own_moves;

use super::reasons::sentence;
use crate::app::actions::playing::{by_hand, interventions, pointer};
use crate::app::browser;
use crate::app::handle::App;
use crate::app::icons::{Icon, icon};
use crate::app::panels::use_app;
use crate::app::panels::widgets::controls::{act, on_command};
use crate::app::panels::widgets::items::Items;
use crate::app::panels::widgets::markdown::with_code;
use crate::app::stage::INBOXES;
use crate::app::state::playing::context_actions;
use crate::app::state::playing::describe;
use crate::app::state::shell::command::Command;
use crate::locale::word;
use keyboard::{Keyboard, use_keyboard};
use netsplit_analysis::picture::{Stack, inboxes};
use netsplit_draw::Thing;
use netsplit_run::by_hand::waiting;
use netsplit_run::{NodeNow, Selection, Tree, faults};
use netsplit_sim::{Condition, EventId, Intervention, NodeId};
use netsplit_text::{Words, told, words};
use own_moves::{OwnMove, own_moves};
use yew::prelude::*;

const TITLE: Words = words("Inboxes", "收件箱");
const ROUND: Words = words("Deliver all", "全部送达");
const DROP_REST: Words = words("Drop the rest", "丢弃其余");
/// Of a large run, so many inboxes are shown, and so many stacks of each.
const MOST_INBOXES: usize = 24;
const MOST_STACKS: usize = 40;
/// About so many letters fit into a line of an inbox. If fewer do, the labels are shortened.
const LETTERS_IN_LINE: usize = 52;

#[component]
pub(crate) fn Inboxes() -> Html {
    let app = use_app();
    let Keyboard { onkeydown, onpointerdown } = use_keyboard();
    let state = app.state();
    let (run, language) = (&state.run, state.ui.language);
    let stacks = inboxes(run.session());
    let is_empty = stacks.iter().all(Vec::is_empty);
    let mut nodes = run.session().nodes();
    if nodes.len() > MOST_INBOXES {
        let mut room = 0..MOST_INBOXES;
        nodes.retain(|node| {
            let matters = is_empty || !stacks[node.id.index()].is_empty();
            run.selection == Some(Selection::Node(node.id)) || (matters && room.next().is_some())
        });
    }
    let others = stacks.len() - nodes.len();
    html! {
        <section class="inboxes" aria-label={language.of(TITLE)} {onkeydown} {onpointerdown}>
            <ul id={INBOXES}>{ for nodes.iter().map(|node| inbox(&app, node, &stacks[node.id.index()])) }</ul>
            if others > 0 {
                <p class="faint">{ language.pick(told!("{others} more nodes: select one to see its inbox.", "另有 {others} 个节点：选中即可查看其收件箱。")) }</p>
            }
        </section>
    }
}

/// The moves that concern all inboxes. They share a line with the sandbox's settings, which leaves the inboxes more height.
pub(crate) fn common_moves(app: &App) -> Html {
    let state = app.state();
    let (run, language) = (&state.run, state.ui.language);
    let is_empty = waiting(run.session()).is_empty();
    let button = |command: Command, name: &'static str, sign: Icon, label: Words| {
        html! {
            <button type="button" class="button" data-action={name} aria-disabled={is_empty.to_string()}
                title={command.title(language)} onclick={on_command(app, command)}>{ icon(sign) }<span>{ language.of(label) }</span></button>
        }
    };
    let partition = context_actions::cut_in_two(run, language);
    html! {
        <div class="common-moves">
            { button(Command::DeliverRound, "deliver-round", Icon::Last, ROUND) }
            { button(Command::DropRest, "drop-rest", Icon::Close, DROP_REST) }
            if state.can_switch_by_hand() {
                <button type="button" class="button" title={partition.label.clone()} aria-label={partition.label.clone()}
                    onclick={act(app, move |app| interventions::act(app, &partition.act))}>
                    { icon(partition.icon) }<span class="large-only">{ &partition.label }</span>
                </button>
            }
            { super::own_run::line(app) }
        </div>
    }
}

fn making(app: &App, what: Intervention<Tree>) -> Callback<MouseEvent> {
    act(app, move |app| interventions::intervene(app, what.clone()))
}

fn point_at(app: &App, thing: Option<Thing>) -> Callback<MouseEvent> {
    // On a small screen, the label of a message would cover the nodes.
    let thing = if browser::is_small() { None } else { thing };
    act(app, move |app| app.stage().borrow_mut().point_at(thing))
}

fn inbox(app: &App, node: &NodeNow, stacks: &[Stack]) -> Html {
    let (state, id) = (app.state(), node.id);
    let (name, language, lines) = (state.run.name(id), state.ui.language, state.ui.inbox_lines);
    // The node's own moves come first. If that leaves no line for a message, the newest one takes their place.
    let own = own_moves(app, node);
    let own_lines = own.iter().map(OwnMove::width).sum::<usize>().div_ceil(LETTERS_IN_LINE).min(lines);
    let can_fold = own_lines + stacks.len() > lines;
    let is_unfolded = can_fold && state.ui.unfolded_inbox == Some(id);
    let has_own_moves = is_unfolded || !can_fold || own_lines < lines;
    let room = if has_own_moves { lines - own_lines } else { lines };
    let shown = &stacks[stacks.len().saturating_sub(if is_unfolded { MOST_STACKS } else { room })..];
    let count = |stacks: &[Stack]| stacks.iter().map(|stack| stack.count).sum::<usize>();
    let (count, folded) = (count(stacks), count(stacks) - count(shown));
    let open_menu = {
        let app = app.clone();
        Callback::from(move |event: MouseEvent| pointer::open_node_menu(&app, id, &event))
    };
    let all = language.pick(match node.condition {
        Condition::Down => told!("Drop all {count}", "丢弃全部 {count} 条"),
        _ => told!("Deliver all {count}", "送达全部 {count} 条"),
    });
    let messages = shown.iter().map(|stack| {
        let sending = state.run.session().trace().message(stack.oldest.id).map(|row| row.cause).filter(|_| is_unfolded);
        html! {
            <key={stack.oldest.id.0}>
                { message(app, stack, node.condition) }
                if let Some(event) = sending { <SendersReason {event} /> }
            </>
        }
    });
    let class = classes!(
        "inbox",
        (node.condition != Condition::Up).then_some("stopped"),
        is_unfolded.then_some("unfolded"),
        (lines - shown.len().min(lines) <= 1 && !is_unfolded).then_some("full"),
        (lines == 1).then_some("low"),
        (own_lines + 2 * shown.len() <= lines).then_some("roomy"),
    );
    html! {
        <li key={id.0} {class} data-inbox={name.to_owned()} data-at={id.0.to_string()}
            onmouseenter={point_at(app, Some(Thing::Node(id)))} onmouseleave={point_at(app, None)}>
            <div class="inbox-box">
                <div class="inbox-moves" role="group" aria-label={name.to_owned()}>
                    if has_own_moves { <div class="inbox-own">{ for own.into_iter().map(|it| it.button) }</div> }
                    <div class="inbox-messages">
                        if can_fold { { fold(app, id, folded, is_unfolded) } }
                        <div>{ for messages }</div>
                    </div>
                </div>
                <div class="inbox-node">
                    <button type="button" class="inbox-name" aria-haspopup="menu" title={language.of(word::ACTIONS)} onclick={open_menu}>{ name }</button>
                    if count > 1 && node.condition != Condition::Paused {
                        <button type="button" data-deliver-all="" title={all.clone()} aria-label={all}
                            onclick={act(app, move |app| by_hand::deliver_all(app, Some(id)))}>
                            { language.pick(told!("all {count}", "全部 {count}")) }
                        </button>
                    }
                </div>
            </div>
        </li>
    }
}

/// The button that shows all of an inbox, or folds it again. `folded` messages are not shown.
fn fold(app: &App, node: NodeId, folded: usize, is_unfolded: bool) -> Html {
    let label = app.language().pick(match folded {
        _ if is_unfolded => told!("Fold the inbox", "收起收件箱"),
        0 => told!("Show timers and requests", "显示定时器和请求"),
        _ => told!("Show older messages: {folded}", "显示较早的消息：{folded} 条"),
    });
    let onclick = act(app, move |app| app.change_ui(|ui| ui.unfolded_inbox = (!is_unfolded).then_some(node)));
    html! {
        <button type="button" data-unfold="" aria-expanded={is_unfolded.to_string()} title={label.clone()} aria-label={label} {onclick}>
            if folded > 0 { { "+" }{ folded } } else { { icon(Icon::Down) } }
        </button>
    }
}

#[derive(Properties, PartialEq)]
struct SendersReasonProps {
    /// The event that sent a message.
    event: EventId,
}

/// Why a message was sent. Its sender said that long ago, and messages that look alike can have different reasons.
#[component]
fn SendersReason(&SendersReasonProps { event }: &SendersReasonProps) -> Html {
    let app = use_app();
    let state = app.state();
    let (run, language) = (&state.run, state.ui.language);
    let text = use_memo((event, run.session().digest(event), language), |_| {
        let reason = describe::reason(run, event, language)?;
        Some(format!("{} {}", sentence(&reason.action, language), sentence(&reason.cause?, language)))
    });
    html! { if let Some(text) = &*text { <p class="senders-reason">{ with_code(text) }</p> } }
}

fn message(app: &App, stack: &Stack, receiver: Condition) -> Html {
    let state = app.state();
    let (run, language, mail) = (&state.run, state.ui.language, stack.oldest);
    let (from, to) = (run.name(mail.name.from), run.name(mail.name.to));
    let described = format!("{} {from} → {to}", mail.tag.name);
    let title = language.pick(match receiver {
        Condition::Up => told!("Deliver {described}", "送达 {described}"),
        Condition::Down => told!("{to} is down, so this message would be lost", "{to} 已崩溃，这条消息会丢失"),
        Condition::Paused => told!("{to} is paused", "{to} 已暂停"),
    });
    let delivery = by_hand::delivery(mail.name, receiver);
    let label = |fault: &faults::Fault| format!("{} {described}", language.of(fault.name));

    html! {
        <div class={classes!("waiting", mail.lie.then_some("lie"), stack.content.is_heartbeat.then_some("heartbeat"))}
            onmouseenter={point_at(app, Some(Thing::Message(mail.id, mail.name)))} onmouseleave={point_at(app, Some(Thing::Node(mail.name.to)))}>
            <button type="button" data-deliver={described.clone()} data-number={mail.id.0.to_string()} {title} disabled={delivery.is_none()} onclick={delivery.map(|what| making(app, what))}>
                <span class="item-note">{ from }{ ": " }</span><strong>{ mail.tag.name }</strong>{ " " }
                if stack.count > 1 { <span class="waiting-count">{ "×" }{ stack.count }{ " " }</span> }
                { Items { names: run.names(), language }.content(&stack.content) }
            </button>
            <button type="button" data-duplicate={described.clone()} title={label(faults::DUPLICATE)} aria-label={label(faults::DUPLICATE)}
                onclick={making(app, Intervention::Duplicate(mail.name))}>{ icon(Icon::Duplicate) }</button>
            <button type="button" data-drop={described.clone()} title={label(faults::DROP)} aria-label={label(faults::DROP)}
                onclick={making(app, Intervention::Drop(mail.name))}>{ icon(Icon::Close) }</button>
        </div>
    }
}
