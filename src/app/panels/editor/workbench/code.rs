//! The tab with the code: the editor with the marks of the current event, and the bars below it.

use super::field::{Marks, SourceField};
use super::output::Output;
use super::question::question;
use super::status::{outcome, status};
use super::step::step_bar;
use super::variables::VariablesBar;
use crate::app::actions::analysis::story;
use crate::app::actions::editor::handler::{self, Occurrence};
use crate::app::browser;
use crate::app::panels::editor::drafts;
use crate::app::panels::shell::text::code::lit;
use crate::app::panels::use_app;
use crate::app::state::State;
use crate::app::state::editor::code::FIELD;
use crate::app::state::editor::executed::Executed;
use crate::app::state::editor::variables::Variables;
use crate::app::state::playing::describe;
use netsplit_analysis::why::{Printer, TreeStep, part_at};
use netsplit_run::link::Middle;
use netsplit_sim::EventId;
use netsplit_text::told;
use std::rc::Rc;
use yew::prelude::*;

#[component]
pub(super) fn Code() -> Html {
    let app = use_app();
    let state = app.state();
    let run = &state.run;
    // Whoever changes a rule gets the debugger's marks and bars only with the debugger's panels.
    let has_panels = !browser::is_small() && (state.middle() != Middle::Cluster || state.inspector().is_shown());
    let is_debugging = state.editor.rule_change.is_none() || has_panels || state.story().is_some();
    let event = state.marked_event().filter(|_| !run.playing() && is_debugging);
    let executed = event.map(|event| Executed::in_event(&state, event)).unwrap_or_default();
    let variables = use_variables(&state, event);
    // The step that a click on a value has led to, and its variable.
    let followed = use_state(|| None);
    let writer = writer(&state, variables.as_deref(), &followed);
    // The node at which other times are searched, and the line whose number was clicked last.
    let (node, clicked) = (use_state(|| None), use_state(|| None));
    // A step of the story shows its handler, whatever was clicked before.
    let clicked_line = clicked.filter(|_| !browser::has_focus(story::STEPS_LIST));
    let function = clicked_line.and_then(|line| executed.function_at(line)).or(executed.functions.first());
    let line = clicked_line.filter(|line| executed.lines.contains(line) || executed.function_at(*line).is_some());
    let line = line.or(function.map(|it| it.entry)).or(executed.lines.first().copied());
    let thrown = outcome(&state).and_then(|outcome| outcome.line);
    let thrown_here = thrown.filter(|it| executed.lines.contains(it) && state.run.alarm().is_some());
    let marked = writer.as_ref().and(followed.as_ref()).map(|(_, name)| name.clone());
    let reveal = use_reveal(&state, event, thrown_here.or(line));
    let reveal = event.zip(writer.as_ref()).map(|(event, (line, _))| (event.0, *line)).or(reveal);
    let lines = match run.playing() && !state.editor.is_ahead() && is_debugging {
        true => lit(run).into_iter().filter_map(|number| Some(state.editor.rows.get(number)? + 1)).collect(),
        false => executed.lines.clone(),
    };
    let marks = Marks {
        handlers: executed.functions.iter().map(|it| it.lines.clone()).collect(),
        statements: executed.statements.clone(),
        lines,
        writer,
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
    let describe = {
        let (app, variables) = (app.clone(), variables.clone());
        Callback::from(move |name: String| describe_value(&app.state(), variables.as_deref()?, &name))
    };
    let on_follow = Callback::from(move |step| followed.set(Some(step)));
    html! {
        <div class="workbench-code">
            { drafts::warning(&app) }
            <SourceField {marks} {on_gutter} {describe} />
            if is_debugging {
                { step_bar(&app, function.zip(line), &executed.functions, &node) }
                <VariablesBar {variables} {marked} {on_follow} />
            }
            if let Some(change) = &state.editor.rule_change { { question(&app, &state, change) } } else { { status(&app, &state) } }
            if is_debugging { <Output /> }
        </div>
    }
}

/// Finding them takes a replay, so they are kept while the run, the event and what is traced of it stay the same.
#[hook]
fn use_variables(state: &State, event: Option<EventId>) -> Option<Rc<Variables>> {
    let is_traced = event.and_then(|event| state.run.code_of(event)).is_some();
    let key = (event, event.map(|_| state.run.session().hash()), is_traced);
    (*use_memo(key, |_| Variables::at(state, event?).map(Rc::new))).clone()
}

/// The line that has changed the followed variable, if this is its step, with its label.
fn writer(state: &State, variables: Option<&Variables>, followed: &Option<(EventId, String)>) -> Option<(u32, String)> {
    let (event, name) = followed.as_ref()?;
    let line = variables.filter(|it| it.event == *event && !state.editor.is_ahead())?.writer(state, name)?;
    Some((line, state.ui.language.pick(told!("changes {name}", "改变 {name}"))))
}

/// `n1: term = 2, was 1`. Nothing if a name such as `raft.term` is no variable, nor a field of one.
fn describe_value(state: &State, variables: &Variables, name: &str) -> Option<String> {
    let path: Vec<TreeStep> = name.split('.').map(|key| TreeStep::Key(key.to_owned())).collect();
    let (TreeStep::Key(last), whole) = path.split_last()? else { return None };
    let printer = Printer::new(state.run.session().names());
    let (node, now) = (state.run.name(variables.node), printer.value(part_at(&variables.now, whole).get(last)?));
    let before = variables.before.as_ref().filter(|_| variables.has_changed(&path));
    Some(state.ui.language.pick(match before.map(|before| printer.value(part_at(before, &path))) {
        Some(before) => told!("{node}: {name} = {now}, was {before}", "{node}：{name} = {now}，原为 {before}"),
        None => told!("{node}: {name} = {now}", "{node}：{name} = {now}"),
    }))
}

/// Says which step the marks belong to.
fn label(state: &State, event: EventId) -> Option<String> {
    let row = state.run.session().trace().event(event)?;
    let (node, time) = (state.run.name(row.somewhere()?), describe::when(&state.run, row.at));
    Some(state.ui.language.pick(match state.step_number(event) {
        Some(step) => told!("step {step}, at {node}", "第 {step} 步，在 {node}"),
        None => told!("{time}, at {node}", "{time}，在 {node}"),
    }))
}

/// The line to scroll to. It changes when somebody steps to another event, but not under the hands of somebody who types,
/// and not when a run just stops.
#[hook]
fn use_reveal(state: &State, event: Option<EventId>, line: Option<u32>) -> Option<(u32, u32)> {
    let (wanted, handled, was_playing) = (use_mut_ref(|| None), use_mut_ref(|| None), use_mut_ref(|| true));
    let has_just_stopped = was_playing.replace(state.run.playing()) && state.run.alarm().is_none();
    if has_just_stopped || browser::has_focus(FIELD) {
        handled.replace(event);
    } else if let Some((id, line)) = event.zip(line)
        && handled.replace(event) != event
    {
        wanted.replace(Some((id.0, line)));
    }
    *wanted.borrow()
}
