//! Two events that are compared: the run's pinned and selected one. The figure marks the chain of events between them, and the
//! entries of their clocks that decide.

use super::layout::ROW;
use super::shapes::{circle, label, polyline, rectangle};
use super::{Editor, Statement};
use netsplit_analysis::drawing::{DrawnEvent, DrawnOrder};
use netsplit_draw::geometry::{Point, point};
use netsplit_protocols::DiagramKind;
use netsplit_text::{Bilingual, told};
use yew::prelude::*;

fn order(editor: &Editor) -> Option<DrawnOrder<'_>> {
    editor.drawing.order(editor.picked.as_slice().try_into().ok()?)
}

fn picked(editor: &Editor) -> impl Iterator<Item = &DrawnEvent> {
    editor.picked.iter().filter_map(|id| editor.drawing.event_by_id(*id))
}

/// A picked event's name, or else a letter that no event has.
fn name(editor: &Editor, event: &DrawnEvent) -> String {
    if !event.name.is_empty() {
        return event.name.clone();
    }
    let is_free = |letter: &String| !editor.drawing.events.iter().any(|it| it.name.eq_ignore_ascii_case(letter));
    let nth = editor.picked.iter().position(|id| *id == event.id).unwrap_or(0);
    ('A'..='Z').map(String::from).filter(is_free).nth(nth).unwrap_or_else(|| event.id.to_string())
}

/// How the two are ordered and why, or the request to pick the second.
pub(super) fn statement(editor: &Editor) -> Option<Statement> {
    let Some(order) = order(editor) else {
        let first = name(editor, picked(editor).last()?);
        return Some(Statement::plain(told!(
            "Click another event to compare it with {first}.",
            "点击另一个事件，与 {first} 比较。"
        )));
    };
    let [a, b] = order.events.map(|event| name(editor, event));
    let messages = order.chain.windows(2).filter(|step| step[0].node != step[1].node).count();
    let node = &editor.drawing.lanes[order.events[0].at.node.index()];
    let chain = match messages {
        _ if order.is_concurrent() => {
            told!("No chain of messages leads from one to the other.", "两者之间没有消息链。")
        }
        0 => told!("{a} comes first at {node}.", "在 {node} 上 {a} 在前。"),
        1 => told!("The marked chain has 1 message.", "标出的链包含 1 条消息。"),
        _ => told!("The marked chain has {messages} messages.", "标出的链包含 {messages} 条消息。"),
    };
    let text = if order.is_concurrent() {
        told!("{a} and {b} are concurrent.", "{a} 与 {b} 并发。")
    } else {
        told!("{a} happened before {b}.", "{a} 先于 {b} 发生。")
    };
    let reason = match clocks(editor, &order, [&a, &b]) {
        Some(clocks) => told!([chain, clocks], "{chain} {clocks}", "{chain}{clocks}"),
        None => chain,
    };
    Some(Statement { text, reason: Some(reason), is_bad: false })
}

/// The numbers of broadcasts and of banks are no clocks of events.
fn has_clocks(editor: &Editor) -> bool {
    editor.drawing.notation.kind == DiagramKind::Clocks
}

/// What the clocks say of the order.
fn clocks(editor: &Editor, order: &DrawnOrder<'_>, [a, b]: [&str; 2]) -> Option<Bilingual> {
    if !has_clocks(editor) {
        return None;
    }
    let [first, second] = order.events.map(|event| event.numbers.as_slice());
    if let ([x], [y]) = (first, second) {
        return Some(if x < y && !order.is_concurrent() {
            told!("So {a} has the smaller clock: {x} < {y}.", "所以 {a} 的时钟值较小：{x} < {y}。")
        } else {
            told!("Their clocks, {x} and {y}, do not show that.", "从时钟值 {x} 和 {y} 看不出这一点。")
        });
    }
    Some(match order.greater_entries() {
        [None, Some(_)] if !order.is_concurrent() => {
            told!("No entry of {a} is greater: {first:?} < {second:?}.", "{a} 没有更大的分量：{first:?} < {second:?}。")
        }
        [Some(one), Some(other)] if order.is_concurrent() => {
            let entry = |index: usize, own: &[u64], other: &[u64]| {
                (editor.drawing.lanes[index].clone(), format!("{} > {}", own[index], other[index]))
            };
            let (a_node, a_values) = entry(one, first, second);
            let (b_node, b_values) = entry(other, second, first);
            told!(
                "{a} has the greater entry for {a_node} ({a_values}), and {b} for {b_node} ({b_values}).",
                "{a} 的 {a_node} 分量更大（{a_values}），{b} 的 {b_node} 分量更大（{b_values}）。"
            )
        }
        _ => told!("Their vectors do not show that, so they are wrong.", "向量没有体现这一点，所以向量有误。"),
    })
}

/// The chain, which lies below the lanes and arrows.
pub(super) fn chain(editor: &Editor) -> Html {
    let Some(order) = order(editor).filter(|order| !order.is_concurrent()) else { return Html::default() };
    let points: Vec<Point> = order.chain.iter().map(|at| editor.layout.point(*at)).collect();
    polyline("drawn-chain", &points)
}

/// A ring and a name at each picked event. If they are concurrent, each one's greater entry is framed.
pub(super) fn marks(editor: &Editor) -> Html {
    let Editor { drawing, layout, .. } = editor;
    let ring = |event: &DrawnEvent| {
        html! {
            <>
                { circle("drawn-picked", layout.point(event.at), 11.0) }
                if event.name.is_empty() {
                    { label("drawn-name drawn-letter", layout.labels(drawing, event.at).name, &name(editor, event)) }
                }
            </>
        }
    };
    let mut frames = Vec::new();
    if let Some(order) = order(editor).filter(|order| order.is_concurrent() && has_clocks(editor))
        && let [Some(one), Some(other)] = order.greater_entries()
    {
        for (event, entry) in order.events.into_iter().zip([one, other]) {
            let corner = layout.labels(drawing, event.at).numbers.plus(point(layout.cell * entry as f64 - 2.0, -2.0));
            frames.push(rectangle("drawn-deciding", corner, point(layout.cell + 4.0, ROW + 4.0)));
        }
    }
    html! { <><g>{ for picked(editor).map(ring) }</g><g>{ for frames }</g></> }
}
