//! Turns pointer and keys into strokes, and shows the stroke that is being made.

use super::layout::LANE_REACH;
use super::shapes::{arrow, circle, rectangle};
use super::{AREA, Editor, Interaction, NAME};
use crate::app::actions::playing::drawing::pick;
use crate::app::browser;
use netsplit_analysis::drawing::{Anchor, DrawingEdit};
use netsplit_draw::geometry::{Point, point};
use netsplit_run::drawing::Position;
use netsplit_sim::NodeId;
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{HtmlElement, HtmlInputElement};
use yew::prelude::*;

/// The free positions, the selection, the cursor and the line that is being drawn.
pub(super) fn overlay(editor: &Editor) -> Html {
    let Editor { drawing, layout, .. } = editor;
    let interaction = editor.interaction.borrow();
    let [start, target] = [interaction.start, interaction.target].map(|it| Some(layout.anchor_point(drawing, it?)));
    let lane = |node: NodeId| {
        let reach = layout.turned(0.0, LANE_REACH);
        let corner = layout.on_lane(node, 0.4).minus(reach);
        let size = layout.on_lane(node, f64::from(layout.steps) + 0.5).plus(reach).minus(corner);
        let tick = |step: u32| {
            let at = Position { step, node };
            match drawing.event(at) {
                Some(_) => circle("drawing-handle", layout.spot(drawing, at), 16.0),
                None => circle("drawing-tick", layout.point(at), 2.5),
            }
        };
        html! {
            <g data-lane={drawing.lanes[node.index()].clone()}>
                { rectangle("drawing-reach", corner, size) }<g>{ for (1..=layout.steps).map(tick) }</g>
            </g>
        }
    };
    html! {
        <g aria-hidden="true">
            <g>{ for layout.nodes().map(lane) }</g>
            <g class="drawing-preview">
                if let Some(event) = editor.selected() { { circle("drawing-selected", layout.spot(drawing, event.at), 11.0) } }
                { for start.into_iter().chain(target).map(|at| circle("drawing-target", at, 8.0)) }
                if let Some((from, to)) = start.zip(target).filter(|(from, to)| from != to) { { arrow(from, to) } }
                { rectangle("drawing-cursor", layout.spot(drawing, editor.cursor()).minus(point(14.0, 14.0)), point(28.0, 28.0)) }
            </g>
        </g>
    }
}

/// A finger draws on a lane, and scrolls between the lanes. Browsers ignore `touch-action` inside an SVG, and Yew's listeners for
/// touches are passive. Returns the reference for the panel's element.
#[hook]
pub(super) fn use_touch_drawing(interaction: Rc<RefCell<Interaction>>) -> NodeRef {
    let panel = use_node_ref();
    use_effect_with(panel.clone(), move |panel| {
        let moved = Closure::<dyn Fn(Event)>::new(move |event: Event| {
            let interaction = interaction.borrow();
            let is_dragging = interaction.start.is_some() && !interaction.takes_two_clicks;
            if (is_dragging || !interaction.cut_stroke.is_empty()) && event.cancelable() {
                event.prevent_default();
            }
        });
        let panel = panel.get();
        if let Some(panel) = &panel {
            let _ = panel.add_event_listener_with_callback("touchmove", moved.as_ref().unchecked_ref());
        }
        move || {
            if let Some(panel) = panel {
                let _ = panel.remove_event_listener_with_callback("touchmove", moved.as_ref().unchecked_ref());
            }
        }
    });
    panel
}

/// The pointer's place in the figure's pixels, also outside it.
pub(super) fn anywhere(event: &PointerEvent) -> Option<Point> {
    let bounds = browser::element(AREA)?.first_element_child()?.get_bounding_client_rect();
    Some(point(f64::from(event.client_x()) - bounds.left(), f64::from(event.client_y()) - bounds.top()))
}

/// The pointer's place in the figure, if it is in it.
fn pointer(event: &PointerEvent) -> Option<Point> {
    let bounds = browser::element(AREA)?.first_element_child()?.get_bounding_client_rect();
    anywhere(event).filter(|at| (0.0..bounds.width()).contains(&at.x) && (0.0..bounds.height()).contains(&at.y))
}

/// On a Mac, a click with Ctrl is a right click.
pub(super) fn is_main_button(event: &PointerEvent) -> bool {
    event.is_primary() && event.button() == 0 && !event.ctrl_key()
}

/// A line begins on a lane or on an event's numbers or cross. It ends on the nearest lane, however far that is.
fn target(editor: &Editor, event: &PointerEvent) -> Option<Anchor> {
    let pointer = pointer(event)?;
    if let Some(at) = editor.layout.label_at(&editor.drawing, pointer) {
        return Some(Anchor::Event(at));
    }
    let (anchor, distance) = editor.layout.nearest(&editor.drawing, pointer);
    (distance <= LANE_REACH || editor.interaction.borrow().start.is_some()).then_some(anchor)
}

pub(super) fn press(editor: &Editor, event: &PointerEvent) {
    if !is_main_button(event) {
        return;
    }
    // A name that is being typed is stored first.
    if let Some(field) = browser::document().active_element().and_then(|it| it.dyn_into::<HtmlInputElement>().ok()) {
        let _ = field.blur();
    }
    let target = target(editor, event);
    editor.change(|it| {
        it.start = it.start.or(target);
        it.target = target;
    });
    if target.is_none() {
        // Between the lanes, a press selects the end of the arrow under it, or nothing.
        let end = pointer(event).and_then(|at| editor.layout.arrow_at(&editor.drawing, at));
        editor.change(|it| it.cursor = end);
        pick(&editor.app, None);
    }
}

pub(super) fn hover(editor: &Editor, event: &PointerEvent) {
    let target = target(editor, event);
    if target != editor.interaction.borrow().target {
        editor.change(|it| it.target = target);
    }
}

pub(super) fn release(editor: &Editor, event: &PointerEvent) {
    let end = target(editor, event);
    let is_first_click = editor.interaction.borrow().takes_two_clicks && editor.interaction.borrow().start == end;
    if event.is_primary() && !is_main_button(event) {
        finish(editor, None);
    } else if event.is_primary() && !is_first_click {
        finish(editor, end);
    }
}

pub(super) fn leave(editor: &Editor, _: &PointerEvent) {
    editor.change(|it| {
        it.target = None;
        if !it.takes_two_clicks {
            it.start = None;
        }
    });
}

/// Ends the line. One without a length is a click, and one without an end is dropped.
fn finish(editor: &Editor, end: Option<Anchor>) {
    let start = editor.interaction.borrow_mut().start.take();
    editor.change(|it| {
        it.target = None;
        it.error = None;
        it.takes_two_clicks = false;
    });
    match start.zip(end) {
        Some((from, to)) if from != to => editor.apply(&DrawingEdit::Line(from, to)),
        Some((Anchor::Gap(at), _)) => editor.apply(&DrawingEdit::Dot(at)),
        Some((Anchor::Event(at), _)) => select(editor, at),
        None => {}
    }
}

/// Selects an event, and picks it for a comparison. A loss happens at no node, so it is compared with nothing.
fn select(editor: &Editor, at: Position) {
    editor.change(|it| {
        it.cursor = Some(at);
        it.error = None;
    });
    pick(&editor.app, editor.drawing.event(at).filter(|event| !event.is_lost).map(|event| event.id));
}

pub(super) fn key(editor: &Editor, event: &KeyboardEvent) {
    if event.ctrl_key() || event.meta_key() || event.alt_key() {
        return;
    }
    let at = editor.cursor();
    let here = editor.drawing.anchor(at);
    let is_drawing_line = editor.interaction.borrow().start.is_some();
    if let Some((steps, lanes)) = arrow_key(editor, event) {
        move_cursor(editor, steps, lanes);
        return event.prevent_default();
    }
    match event.key().as_str() {
        " " | "Enter" | "*" if event.repeat() => {}
        " " | "Enter" if is_drawing_line => finish(editor, Some(here)),
        "Escape" if is_drawing_line => finish(editor, None),
        " " => editor.change(|it| {
            it.start = Some(here);
            it.target = None;
            it.error = None;
        }),
        "Enter" => editor.apply(&DrawingEdit::Dot(at)),
        "=" => select(editor, at),
        "*" => editor.apply(&DrawingEdit::Lose(at)),
        "Delete" | "Backspace" => editor.apply(&DrawingEdit::Delete(at)),
        key if key.chars().count() == 1 && key.chars().all(char::is_alphanumeric) && editor.selected().is_some() => {
            // The browser types the letter into the field, and the page's shortcuts do not see it.
            browser::focus(NAME);
            return event.stop_propagation();
        }
        _ => return,
    }
    event.prevent_default();
}

/// The steps and the lanes by which an arrow key moves.
pub(super) fn arrow_key(editor: &Editor, event: &KeyboardEvent) -> Option<(i16, i16)> {
    let (right, down) = match event.key().as_str() {
        "ArrowLeft" => (-1, 0),
        "ArrowRight" => (1, 0),
        "ArrowUp" => (0, -1),
        "ArrowDown" => (0, 1),
        _ => return None,
    };
    Some(if editor.layout.is_vertical { (down, right) } else { (right, down) })
}

fn move_cursor(editor: &Editor, steps: i16, lanes: i16) {
    let Position { step, node } = editor.cursor();
    let to = editor.layout.clamp(Position {
        step: step.saturating_add_signed(steps.into()),
        node: NodeId(node.0.saturating_add_signed(lanes)),
    });
    editor.change(|it| {
        it.cursor = Some(to);
        it.target = Some(editor.drawing.anchor(to));
        it.has_cursor_moved = true;
    });
}

/// Scrolls until the cursor is in view, with the labels around it.
pub(super) fn reveal_cursor(area: &HtmlElement) {
    const MARGIN: f64 = 56.0;
    let Ok(Some(cursor)) = area.query_selector(".drawing-cursor") else { return };
    let (inner, outer) = (cursor.get_bounding_client_rect(), area.get_bounding_client_rect());
    let needed = |before: f64, after: f64| (before - MARGIN).min(0.0) + (after + MARGIN).max(0.0);
    area.scroll_by_with_x_and_y(
        needed(inner.left() - outer.left(), inner.right() - outer.right()),
        needed(inner.top() - outer.top(), inner.bottom() - outer.bottom()),
    );
}
