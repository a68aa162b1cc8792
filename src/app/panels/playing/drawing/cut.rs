//! The run's cut in a drawing. While it is on, the pointer and the keys move it, and draw nothing.

use super::layout::{LANE_REACH, Layout};
use super::shapes::{cut_line, rectangle};
use super::{Editor, Statement, input, wording};
use crate::app::actions::playing::drawing::move_cut;
use crate::app::state::shell::command::Command;
use netsplit_analysis::drawing::DrawnCrossing;
use netsplit_draw::geometry::{Point, point};
use netsplit_run::drawing::{Position, STEP};
use netsplit_sim::NodeId;
use netsplit_text::told;
use yew::prelude::*;

pub(super) fn crossing(editor: &Editor) -> Option<DrawnCrossing<'_>> {
    Some(editor.drawing.crossing(&editor.cut_line.as_ref()?.moments))
}

/// A lane's last step before the cut, or 0.
fn last_step(editor: &Editor, node: NodeId) -> u32 {
    let moment = editor.cut_line.as_ref().and_then(|line| line.moments.get(node.index()));
    moment.map_or(0, |time| (time.0 / STEP.0).min(editor.layout.steps.into()) as u32)
}

/// The latest step before the cut on any lane, or 0.
pub(super) fn last_of_all(editor: &Editor) -> u32 {
    editor.layout.nodes().map(|node| last_step(editor, node)).max().unwrap_or(0)
}

fn handle(editor: &Editor, node: NodeId) -> Point {
    editor.layout.on_lane(node, f64::from(last_step(editor, node)) + 0.5)
}

/// Whether the cut is consistent, and why.
pub(super) fn statement(editor: &Editor) -> Option<Statement> {
    let crossing = crossing(editor)?;
    let Some(arrow) = crossing.backwards.first() else {
        let how = told!("Drag across the lines to draw another.", "拖过各条线可另画一个切割。");
        let reason = match crossing.in_transit.len() {
            0 => told!("No message crosses it.", "没有消息穿过它。"),
            1 => told!(
                "All that is received before it is sent before it. 1 message is in transit.",
                "切割前收到的消息都在切割前发出。有 1 条消息在途。"
            ),
            count => told!(
                "All that is received before it is sent before it. {count} messages are in transit.",
                "切割前收到的消息都在切割前发出。有 {count} 条消息在途。"
            ),
        };
        let reason = Some(told!([reason, how], "{reason} {how}", "{reason}{how}"));
        return Some(Statement {
            text: told!("The cut is consistent.", "这个切割是一致的。"), reason, is_bad: false
        });
    };
    let [sender, receiver] = [arrow.from, arrow.to].map(|at| &editor.drawing.lanes[at.node.index()]);
    let message = wording::message(arrow);
    let reason = told!(
        [message],
        "{receiver} receives {message} before the cut, but {sender} sends it after the cut.",
        "{receiver} 在切割之前收到{message}，而 {sender} 在切割之后才发出它。"
    );
    Some(Statement {
        text: told!("The cut is not consistent.", "这个切割不一致。"),
        reason: Some(reason),
        is_bad: true,
    })
}

/// Where the cut goes through the lane that the keys act on.
pub(super) fn for_screen_readers(editor: &Editor) -> Html {
    let node = editor.cursor().node;
    let (name, step) = (&editor.drawing.lanes[node.index()], last_step(editor, node));
    let text = told!("{name}: the cut is after step {step}", "{name}：切割位于第 {step} 步之后");
    html! { <div class="hidden"><p aria-live="polite">{ editor.language.pick(text) }</p></div> }
}

pub(super) fn line(editor: &Editor, crossing: &DrawnCrossing<'_>) -> Html {
    let points: Vec<Point> = editor.layout.nodes().map(|node| handle(editor, node)).collect();
    let verdict = if crossing.backwards.is_empty() { "ok" } else { "bad" };
    html! { <g data-cut={verdict}>{ cut_line(&editor.layout, &points) }</g> }
}

/// A handle on each lane, and the cursor.
pub(super) fn overlay(editor: &Editor) -> Html {
    let square = |class: &'static str, node: NodeId, side: f64| {
        rectangle(class, handle(editor, node).minus(point(side / 2.0, side / 2.0)), point(side, side))
    };
    html! {
        <g aria-hidden="true">
            <g>{ for editor.layout.nodes().map(|node| square("drawing-cut-handle", node, 14.0)) }</g>
            <g class="drawing-preview">{ square("drawing-cursor", editor.cursor().node, 28.0) }</g>
        </g>
    }
}

pub(super) fn press(editor: &Editor, event: &PointerEvent) {
    let Some(at) = input::anywhere(event) else { return };
    // A finger scrolls between the lanes.
    let scrolls = event.pointer_type() == "touch" && editor.layout.is_between_lanes(at);
    if scrolls || !input::is_main_button(event) {
        return;
    }
    editor.interaction.borrow_mut().cut_stroke.clear();
    extend(editor, at);
}

pub(super) fn hover(editor: &Editor, event: &PointerEvent) {
    let is_drawing = !editor.interaction.borrow().cut_stroke.is_empty();
    if is_drawing && event.is_primary() {
        // A quick stroke may leave the figure before it is seen to cross the last lane.
        input::anywhere(event).into_iter().for_each(|at| extend(editor, at));
    }
}

pub(super) fn release(editor: &Editor, event: &PointerEvent) {
    hover(editor, event);
    cancel(editor, event);
}

pub(super) fn cancel(editor: &Editor, _: &PointerEvent) {
    editor.interaction.borrow_mut().cut_stroke.clear();
}

fn extend(editor: &Editor, at: Point) {
    editor.interaction.borrow_mut().cut_stroke.push(at);
    let positions = cut_by(&editor.layout, &editor.interaction.borrow().cut_stroke);
    if positions.iter().any(|at| last_step(editor, at.node) != at.step) {
        move_cut(&editor.app, &positions);
    }
}

/// For each lane that a stroke crosses, begins on or ends on: the last step before it.
fn cut_by(layout: &Layout, stroke: &[Point]) -> Vec<Position> {
    let (Some(&first), Some(&last)) = (stroke.first(), stroke.last()) else { return Vec::new() };
    let mut positions = Vec::new();
    for node in layout.nodes() {
        let aside = |at: Point| layout.aside(node, at);
        let crossed = stroke.windows(2).rfind(|part| (aside(part[0]) < 0.0) != (aside(part[1]) < 0.0));
        let at = match crossed {
            Some(part) => Some(part[0].toward(part[1], aside(part[0]) / (aside(part[0]) - aside(part[1])))),
            None => [first, last].into_iter().find(|end| aside(*end).abs() <= LANE_REACH),
        };
        positions.extend(at.map(|at| Position { step: layout.step_before(at), node }));
    }
    // A stroke that begins on a lane and meets no other drags that lane's handle.
    if let [only] = &mut positions[..]
        && layout.aside(only.node, first).abs() <= LANE_REACH
    {
        only.step = layout.step_before(last);
    }
    positions
}

/// Arrow keys along the lanes move the cut, and the others choose the lane.
pub(super) fn key(editor: &Editor, event: &KeyboardEvent) {
    if event.ctrl_key() || event.meta_key() || event.alt_key() {
        return;
    }
    let cursor = editor.cursor();
    if let Some((steps, lanes)) = input::arrow_key(editor, event) {
        let node =
            editor.layout.clamp(Position { node: NodeId(cursor.node.0.saturating_add_signed(lanes)), ..cursor }).node;
        editor.change(|it| {
            it.cursor = Some(Position { node, ..cursor });
            it.has_cursor_moved = true;
        });
        let step = last_step(editor, node).saturating_add_signed(steps.into()).min(editor.layout.steps);
        move_cut(&editor.app, &[Position { step, node }]);
    } else if event.key() == "Escape" {
        Command::Cut.run(&editor.app);
    } else if event.key() != " " {
        // The page's Space would let the run go on by itself.
        return;
    }
    event.prevent_default();
}
