//! The drawing in words: instructions, labels, and what screen readers say.

use super::{Editor, Statement};
use netsplit_analysis::drawing::{ArrowEnd, Drawing, DrawnArrow, DrawnCut, DrawnEvent, EventEffect};
use netsplit_protocols::DiagramKind;
use netsplit_run::drawing::Position;
use netsplit_sim::card::{Item, text};
use netsplit_text::{Bilingual, Localise, Words, told, words};
use yew::prelude::*;

pub(super) const DIAGRAM: Words = words("Your diagram", "你的时空图");
pub(super) const MARKER: Words = words("marker", "标记");
pub(super) const KEYS: Words = words(
    "Arrow keys move. Enter adds an event, and typing names it. Space begins and ends a drag. = compares, * loses a message, and Delete removes.",
    "方向键移动。Enter 添加事件，直接输入可为它命名。空格键开始和结束拖动。= 比较事件，* 丢失消息，Delete 删除。",
);
pub(super) const CUT_KEYS: Words = words(
    "Arrow keys choose a line, and move the cut along it. Escape ends the cut.",
    "方向键选择一条线，并沿它移动切割。Escape 结束切割。",
);

pub(super) fn instruction(editor: &Editor) -> Bilingual {
    let interaction = editor.interaction.borrow();
    match editor.drawing.notation.kind {
        _ if interaction.takes_two_clicks && interaction.start.is_some() => told!("Click where it ends.", "点击终点。"),
        _ if interaction.takes_two_clicks => {
            told!("Click where the arrow begins, or an event to move.", "点击箭头的起点，或要移动的事件。")
        }
        DiagramKind::Clocks => told!(
            "Click a line for an event. Drag from line to line for a message.",
            "点击一条线添加事件。从一条线拖到另一条线发送消息。"
        ),
        DiagramKind::Broadcasts => told!(
            "Click a line to broadcast. Drag an arrow's end to make it arrive later.",
            "点击一条线发出广播。拖动箭头的终点，让它晚些到达。"
        ),
        DiagramKind::Snapshots => told!(
            "Drag from line to line to send money. Click a line to start a snapshot.",
            "从一条线拖到另一条线来转账。点击一条线发起快照。"
        ),
    }
}

/// What follows from the loss of the selected message, if it is lost.
pub(super) fn loss(editor: &Editor) -> Option<Statement> {
    let drawing = &editor.drawing;
    let arrow = drawing.message(editor.selected()?.at).filter(|arrow| arrow.end == ArrowEnd::Lost)?;
    let [from, to] = [arrow.from, arrow.to].map(|at| &drawing.lanes[at.node.index()]);
    let reason = match drawing.notation.kind {
        DiagramKind::Clocks => {
            told!("{to} has no event for it, so its clock does not change.", "{to} 没有对应的事件，所以它的时钟不变。")
        }
        DiagramKind::Broadcasts => told!(
            "Nobody sends it again, so {to} must hold back every broadcast that depends on it.",
            "没有人重发它，所以 {to} 必须扣留所有依赖它的广播。"
        ),
        DiagramKind::Snapshots if drawing.needs_fifo() => told!(
            "Nobody sends it again. The channel is FIFO, so {to} holds back all later messages from {from}.",
            "没有人重发它。信道是 FIFO 的，所以 {to} 会扣留之后来自 {from} 的所有消息。"
        ),
        DiagramKind::Snapshots => told!("Nobody sends it again.", "没有人重发它。"),
    };
    let text = told!("The message from {from} to {to} is lost.", "从 {from} 到 {to} 的消息丢失了。");
    Some(Statement { text, reason: Some(reason), is_bad: false })
}

pub(super) fn message(arrow: &DrawnArrow) -> Bilingual {
    match &arrow.value {
        Some(value) => told!("{}", "{}", value.text),
        None if arrow.is_marker => told!("a marker", "标记"),
        None => told!("a message", "消息"),
    }
}

pub(super) fn effect(effect: &EventEffect) -> Bilingual {
    match effect {
        EventEffect::Delivers(posts) => {
            let posts = text(posts, &[]);
            told!([posts], "delivers {posts}", "交付 {posts}")
        }
        EventEffect::HoldsBack => told!("holds back", "扣留"),
        EventEffect::Records => told!("recorded", "已记录"),
    }
}

pub(super) fn numbers(numbers: &[u64]) -> String {
    numbers.iter().map(u64::to_string).collect::<Vec<_>>().join(" ")
}

pub(super) fn sum(drawing: &Drawing, cut: &DrawnCut) -> Bilingual {
    let plain = |item: &Item| match item {
        Item::Yes(verdict) | Item::No(verdict) => Item::note(told!([verdict], "({verdict})", "（{verdict}）")),
        _ => item.clone(),
    };
    text(&[Item::Group(cut.summary.iter().flat_map(Item::parts).map(plain).collect())], &drawing.lanes)
}

fn position(drawing: &Drawing, at: Position) -> Bilingual {
    told!("{}, step {}", "{} 第 {} 步", drawing.lanes[at.node.index()], at.step)
}

/// An event without its numbers.
pub(super) fn event(drawing: &Drawing, event: &DrawnEvent) -> Bilingual {
    let arrival = drawing.arrows.iter().find(|arrow| arrow.to == event.at);
    let arrow = arrival.or_else(|| drawing.arrows.iter().find(|arrow| arrow.from == event.at));
    let what = match arrow {
        None => drawing.notation.dot.word.localise(),
        Some(arrow) => {
            let message = message(arrow);
            let from = position(drawing, arrow.from);
            match arrival {
                Some(_) if event.is_lost => {
                    told!([message, from], "{message} from {from} is lost", "来自 {from}的 {message} 丢失")
                }
                Some(_) => told!([message, from], "receives {message} from {from}", "收到来自 {from}的 {message}"),
                None => told!([message], "sends {message}", "发送 {message}"),
            }
        }
    };
    let name = if event.name.is_empty() { String::new() } else { format!(" ({})", event.name) };
    let at = position(drawing, event.at);
    told!([at, what], "{at}{name}: {what}", "{at}{name}：{what}")
}

/// What is at the cursor, and all events as a list. In an exercise the fields' labels say it.
pub(super) fn for_screen_readers(editor: &Editor) -> Html {
    let Editor { drawing, language, .. } = editor;
    if drawing.is_exercise {
        return Html::default();
    }
    let in_full = |it: &DrawnEvent| {
        let effect = it.effect.as_ref().map(|it| language.pick(effect(it))).unwrap_or_default();
        format!("{}. {} {effect}", language.pick(event(drawing, it)), numbers(&it.numbers))
    };
    let at = editor.cursor();
    let here = drawing.event(at).map_or_else(|| language.pick(position(drawing, at)), in_full);
    html! {
        <div class="hidden">
            <p aria-live="polite">{ here }</p>
            <ul aria-label={language.of(DIAGRAM)} data-picture-text="">
                { for drawing.events.iter().map(|it| html! { <li>{ in_full(it) }</li> }) }
            </ul>
        </div>
    }
}
