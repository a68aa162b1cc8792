//! The tab with the code: the editor with the marks of the current event, and the bars below it.

use super::field::{Marks, SourceField};
use super::output::Output;
use super::status::{outcome, status};
use super::step::step_bar;
use crate::app::actions::handler::{self, Occurrence};
use crate::app::actions::story;
use crate::app::editor_state::FIELD;
use crate::app::executed::Executed;
use crate::app::panels::text::code::lit;
use crate::app::panels::{drafts, use_app};
use crate::app::state::State;
use crate::app::{browser, describe};
use netsplit_sim::EventId;
use netsplit_text::told;
use yew::prelude::*;

#[component]
pub(super) fn Code() -> Html {
    let app = use_app();
    let state = app.state();
    let lab = &state.lab;
    let event = state.marked_event().filter(|_| !lab.playing());
    let executed = event.map(|event| Executed::in_event(&state, event)).unwrap_or_default();
    // The node at which other times are searched, and the line whose number was clicked last.
    let (node, clicked) = (use_state(|| None), use_state(|| None));
    // A step of the story shows its handler, whatever was clicked before.
    let clicked_line = clicked.filter(|_| !browser::has_focus(story::STEPS_LIST));
    let function = clicked_line.and_then(|line| executed.function_at(line)).or(executed.functions.first());
    let line = clicked_line.filter(|line| executed.lines.contains(line) || executed.function_at(*line).is_some());
    let line = line.or(function.map(|it| it.entry)).or(executed.lines.first().copied());
    let thrown = outcome(&state).and_then(|outcome| outcome.line);
    let reveal = use_reveal(
        &state,
        event,
        thrown.filter(|it| executed.lines.contains(it) && state.lab.alarm().is_some()).or(line),
    );
    let lines = match lab.playing() && !state.editor.is_ahead() {
        true => lit(lab).into_iter().filter_map(|number| Some(state.editor.rows.get(number)? + 1)).collect(),
        false => executed.lines.clone(),
    };
    let marks = Marks {
        handlers: executed.functions.iter().map(|it| it.lines.clone()).collect(),
        lines,
        label: event.and_then(|event| label(&state, event)).unwrap_or_default(),
        thrown,
        reveal,
    };
    let on_gutter = {
        let (app, node, clicked) = (app.clone(), *node, clicked.clone());
        Callback::from(move |line| {
            clicked.set(Some(line));
            handler::go_to(&app, line, node, Occurrence::PreviousOrFirst);
        })
    };
    html! {
        <div class="workbench-code">
            { drafts::warning(&app) }
            <SourceField {marks} {on_gutter} />
            { step_bar(&app, function.zip(line), &executed.functions, &node) }
            { status(&app, &state) }
            <Output />
        </div>
    }
}

/// Says which step the marks belong to.
fn label(state: &State, event: EventId) -> Option<String> {
    let row = state.lab.session().trace().event(event)?;
    let (node, time) = (state.lab.name(row.somewhere()?), describe::when(&state.lab, row.at));
    let step = state.story().and_then(|why| why.story()?.steps.iter().find(|step| step.event == event));
    Some(state.ui.language.pick(match step.map(|step| step.number) {
        Some(step) => told!("step {step}, at {node}", "第 {step} 步，在 {node}"),
        None => told!("{time}, at {node}", "{time}，在 {node}"),
    }))
}

/// The line to scroll to. It changes when somebody steps to another event, but not under the hands of somebody who types,
/// and not when a run just stops.
#[hook]
fn use_reveal(state: &State, event: Option<EventId>, line: Option<u32>) -> Option<(u32, u32)> {
    let (wanted, handled, was_playing) = (use_mut_ref(|| None), use_mut_ref(|| None), use_mut_ref(|| true));
    let has_just_stopped = was_playing.replace(state.lab.playing()) && state.lab.alarm().is_none();
    if has_just_stopped || browser::has_focus(FIELD) {
        handled.replace(event);
    } else if let Some((id, line)) = event.zip(line)
        && handled.replace(event) != event
    {
        wanted.replace(Some((id.0, line)));
    }
    *wanted.borrow()
}
