//! The story's sequence diagram. For the keyboard and for screen readers it is a list box, with an option for each step in view.
//! An option cannot hold a button, so the buttons of the folds lie on top of the list.

use crate::app::actions::analysis::story;
use crate::app::actions::playing::run;
use crate::app::browser;
use crate::app::panels::use_app;
use crate::app::panels::widgets::shape::shape;
use netsplit_exchange::SequenceDrawing;
use netsplit_run::Selection;
use netsplit_sim::EventId;
use netsplit_text::{Words, words};
use yew::prelude::*;

const STEPS: Words = words("The steps that led to the failure", "导致故障的步骤");

#[component]
pub(super) fn Diagram() -> Html {
    let app = use_app();
    let state = app.state();
    let events = state.story().map(|why| why.events()).unwrap_or_default();
    let current = state.marked_event().filter(|event| events.contains(event));
    // The story opens with its decisive step in view, although the run stands at its end.
    // Only a step that the reader chose is told in full.
    // Beside code, it opens at the step whose lines are marked.
    let is_selected = state.run.selection == current.map(Selection::Event);
    let is_chosen = is_selected || current != events.last().copied() || state.is_workbench();
    let chosen = if is_chosen { current } else { None };
    let steps = state.story().and_then(|why| why.story()).map_or(&[][..], |story| &story.steps);
    let decisive = steps
        .iter()
        .find(|step| step.is_decisive)
        .or(steps.iter().rfind(|step| step.is_conflict))
        .map(|step| step.event);
    let end = if chosen.is_none() { events.last().copied() } else { None };
    // In a low window the whole panel scrolls. It opens with its heading in view.
    let scrollers: &[&str] = if chosen.is_some() { &[story::BODY, story::PANEL] } else { &[story::BODY] };
    use_effect_with((chosen.or(decisive), state.ui.story_width, state.ui.prefers_figure), move |(shown, ..)| {
        // Coming from the end, it has as much as fits of what the decisive step has led to.
        for event in shown.iter().flat_map(|shown| end.into_iter().chain([*shown])) {
            reveal(event, scrollers);
        }
    });
    let Some(sequence) = state.sequence() else { return Html::default() };
    let width = state.ui.story_width;
    let SequenceDrawing { heads, bands, shapes, folds, height } =
        sequence.draw(width.into(), &|index| chosen == Some(steps[index].event));
    let folds = folds.into_iter().map(|(fold, y)| {
        let app = app.clone();
        let toggle = Callback::from(move |()| app.change(|state| state.why_state.toggle_fold(fold.owner)));
        let onclick = toggle.reform(|_: MouseEvent| ());
        let onkeydown = move |event: KeyboardEvent| {
            if matches!(event.key().as_str(), "Enter" | " ") {
                event.prevent_default();
                toggle.emit(());
            }
        };
        html! {
            <g role="button" tabindex="0" transform={format!("translate(4 {y})")} aria-label={fold.name}
                aria-expanded={fold.is_open.to_string()} {onclick} {onkeydown}>
                <rect y="-12" width="78" height="24" rx="5" />
                <text x="5" y="4">{ if fold.is_open { "▾ " } else { "▸ " } }{ fold.label }</text>
            </g>
        }
    });
    let options = bands.into_iter().zip(sequence.in_view()).map(|(band, index)| {
        let (app, event) = (app.clone(), steps[index].event);
        html! {
            <g id={id(event)} role="option" aria-selected={(current == Some(event)).to_string()}
                aria-label={sequence.describe(index)} data-event={event.0.to_string()}
                onclick={move |_: MouseEvent| run::go_to(&app, event)}>{ shape(band) }</g>
        }
    });
    let onkeydown = {
        let app = app.clone();
        move |event: KeyboardEvent| {
            match (event.key().as_str(), events.as_slice()) {
                (key @ ("ArrowUp" | "ArrowDown"), _) => _ = story::walk(&app, key == "ArrowDown"),
                ("Home", [to, ..]) | ("End", [.., to]) => run::go_to(&app, *to),
                _ => return,
            }
            event.prevent_default();
        }
    };
    html! {
        <div class="story-diagram">
            <svg class="story-heads" height={SequenceDrawing::HEAD_HEIGHT.to_string()} aria-hidden="true">
                { for heads.into_iter().map(shape) }
            </svg>
            <div class="story-steps" id={story::STEPS_LIST} role="listbox" tabindex="0" aria-label={app.say(STEPS)}
                aria-activedescendant={current.map(id)} {onkeydown}>
                <svg height={height.to_string()} role="none">
                    { for options }
                    <g aria-hidden="true">{ for shapes.into_iter().map(shape) }</g>
                </svg>
            </div>
            <svg class="story-folds" height={height.to_string()} role="none">{ for folds }</svg>
        </div>
    }
}

fn id(event: EventId) -> String {
    format!("story-step-{}", event.0)
}

/// Scrolls to a step. `scrollIntoView` would also scroll a page that embeds this one.
fn reveal(event: EventId, scrollers: &[&str]) {
    let Some(step) = browser::document().get_element_by_id(&id(event)) else { return };
    for scroller in scrollers.iter().copied().filter_map(browser::element) {
        let (step, view) = (step.get_bounding_client_rect(), scroller.get_bounding_client_rect());
        let above = view.top() + SequenceDrawing::HEAD_HEIGHT - step.top();
        let below = step.bottom() + SequenceDrawing::HEAD_HEIGHT - view.bottom();
        scroller.scroll_by_with_x_and_y(0.0, if above > 0.0 { -above } else { below.max(0.0) }.round());
    }
}
