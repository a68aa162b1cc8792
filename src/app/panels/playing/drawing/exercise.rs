//! The part of a problem that is answered in a drawing: fields at its events, and events to click.

use super::Editor;
use super::layout::{ROW, value_of};
use super::shapes::{circle, label};
use crate::app::actions::lessons::practice;
use crate::app::panels::lessons::practice::{form, tags};
use crate::app::panels::widgets::controls::act;
use crate::app::state::lessons::practice::PracticeState;
use netsplit_draw::geometry::{Rect, point};
use netsplit_run::drawing::Position;
use netsplit_teaching::practice::{Field, Spot};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// The radius within which a click picks an event, in pixels.
const REACH: f64 = 16.0;
/// The class of the unseen marks at the events that the explanation is about.
const EXPLAINED: &str = "drawing-explained";

/// Whether deliveries and sums are shown. While numbers are hidden, they would give answers away.
pub(super) fn shows_results(editor: &Editor) -> bool {
    let is_solved = |open: &PracticeState| open.mark.as_ref().is_some_and(|mark| mark.is_right);
    let is_open = editor.printed_blanks.is_none();
    !editor.drawing.is_exercise || (is_open && editor.app.state().practice.as_ref().is_some_and(is_solved))
}

/// Whether an event has an empty box for its numbers.
pub(super) fn has_blank(editor: &Editor, at: Position) -> bool {
    if let Some(blanks) = &editor.printed_blanks {
        return blanks.contains(&at);
    }
    let state = editor.app.state();
    state.practice.as_ref().is_some_and(|open| open.problem.form.fields().iter().any(|field| field.at == Some(at)))
}

/// The fields are in the order of the run, so Tab reaches an event after its causes.
pub(super) fn overlay(editor: &Editor) -> Html {
    let state = editor.app.state();
    let Some(open) = &state.practice else { return Html::default() };
    let fields = open.problem.form.fields().iter().enumerate().filter(|_| editor.drawing.is_exercise);
    let scene = open.scene(open.shows_why);
    let explained = scene.explained.iter().chain(scene.compared.iter().flatten());
    html! {
        <>
            <g aria-hidden="true">{ choices(editor, open) }</g>
            <g>{ for explained.map(|at| circle(EXPLAINED, editor.layout.point(*at), REACH)) }</g>
            { for fields.filter_map(|(place, it)| field(editor, open, place, it)) }
        </>
    }
}

/// Scrolls to the events that the explanation is about, as many as fit beside the first. A problem begins at its start.
pub(super) fn reveal_explained(area: &HtmlElement) {
    area.scroll_to_with_x_and_y(0.0, 0.0);
    let Ok(marks) = area.query_selector_all(&format!(".{EXPLAINED}")) else { return };
    let rect = |element: &Element| {
        let it = element.get_bounding_client_rect();
        Rect::from_corner(point(it.left(), it.top()), point(it.width(), it.height()))
    };
    // The margin is for an event's numbers and effect.
    let mut events = (0..marks.length()).filter_map(|nth| Some(rect(marks.item(nth)?.dyn_ref()?).grown(ROW)));
    let (Some(mut wanted), room) = (events.next(), rect(area)) else { return };
    for event in events {
        let both = wanted.union(event);
        if both.size.x <= room.size.x && both.size.y <= room.size.y {
            wanted = both;
        }
    }
    let offset = wanted.middle.minus(room.middle);
    area.scroll_to_with_x_and_y(offset.x, offset.y);
}

fn choices(editor: &Editor, open: &PracticeState) -> Html {
    let tags = tags::of(open);
    let payloads = editor.layout.payloads(&editor.drawing, &value_of);
    let one = |spot: Spot| {
        let Spot::Event(at) = spot else { return None };
        let (middle, tag) = (editor.layout.point(at), tags.iter().find(|tag| tag.spot == spot));
        let is_missed =
            tag.is_some() && open.choice_at(spot).is_some_and(|place| !open.work.entry.picks.contains(&place));
        // After the answer, the numbers take the room of the words.
        let (place, words) = match (editor.drawing.is_exercise, tag.and_then(|tag| tag.is_right)) {
            (true, _) => {
                (editor.layout.bare_labels(&editor.drawing, at)[1], tag.map(|tag| editor.language.either(&tag.text)))
            }
            (false, is_right) => {
                let sign = is_right.filter(|_| !is_missed).map(|is_right| if is_right { "✓" } else { "✗" });
                (middle.plus(point(-1.5 * REACH, -0.6 * REACH)), sign)
            }
        };
        // People also click its name, or the label of the message that it receives.
        let is_named = editor.drawing.event(at).is_some_and(|event| !event.name.is_empty());
        let name = is_named.then(|| editor.layout.bare_labels(&editor.drawing, at)[0]);
        let arriving = editor.drawing.arrows.iter().position(|arrow| arrow.to == at && arrow.value.is_some());
        let others = name.into_iter().chain(arriving.map(|arrow| payloads[arrow]));
        Some(html! {
            <g class="drawing-choice" data-picked={tag.map(|_| (!is_missed).to_string())} data-right={tag.and_then(|it| it.is_right).map(|it| it.to_string())}
                onclick={act(&editor.app, move |app| practice::pick_at(app, spot))}>
                { for others.map(|place| circle("drawing-choice-target", place, ROW / 2.0)) }
                { circle("drawing-choice-ring", middle, REACH) }
                { for words.map(|words| label("drawing-choice-words", place, words)) }
            </g>
        })
    };
    open.problem.form.choices().iter().filter_map(|choice| one(choice.spot?)).collect()
}

fn field(editor: &Editor, open: &PracticeState, place: usize, field: &Field) -> Option<Html> {
    let Editor { app, drawing, layout, .. } = editor;
    let (corner, is_right) = (layout.labels(drawing, field.at?).numbers, open.is_field_right(place));
    Some(html! {
        <g class="drawing-answer" data-right={is_right.map(|it| it.to_string())}>
            <foreignObject x={corner.x.to_string()} y={corner.y.to_string()} width={layout.stamp.to_string()} height={ROW.to_string()}>
                <div xmlns="http://www.w3.org/1999/xhtml">{ form::input(app, open, place, field) }</div>
            </foreignObject>
            <text aria-hidden="true" x={(corner.x + layout.stamp).to_string()} y={(corner.y + 3.0).to_string()}>
                { is_right.map_or("", |is_right| if is_right { "✓" } else { "✗" }) }
            </text>
        </g>
    })
}
