//! What all nodes have printed, in order, up to the cursor.

use crate::app::actions::playing::run;
use crate::app::panels::use_app;
use crate::app::panels::widgets::controls::{act, through};
use crate::app::state::State;
use crate::app::state::playing::describe;
use crate::locale::word;
use netsplit_run::script::{may_print, printed_in};
use netsplit_run::{Scenario, Session, Tree};
use netsplit_sim::{EventId, Planned};
use netsplit_text::{Words, words};
use std::collections::BTreeMap;
use web_sys::Element;
use yew::prelude::*;

/// So many events are listed at first, and so many more on request.
const PAGE: usize = 100;

const OUTPUT: Words = words("Output", "输出");
const SCOPE: Words = words("of all nodes, up to this step", "所有节点，截至这一步");
const EARLIER: Words = words("Show earlier output", "显示更早的输出");
const STDOUT: Words = words(
    "Maelstrom would refuse a console.log that is no message. Use console.error there.",
    "Maelstrom 不接受不是消息的 console.log。在那里请改用 console.error。",
);

#[component]
pub(super) fn Output() -> Html {
    let app = use_app();
    let (state, language) = (app.state(), app.language());
    let (most, of_script, list) = (use_state(|| PAGE), use_mut_ref(ScriptOutput::default), use_node_ref());
    // One more shows whether there is more.
    let mut printed = match state.editor.is_javascript {
        true => of_javascript(&state, *most + 1),
        false => of_script.borrow_mut().latest(state.run.session(), *most + 1),
    };
    let has_more = printed.len() > *most;
    printed.truncate(*most);
    let last = printed.first().map(|(event, _)| *event);
    use_effect_with(printed.first().cloned(), {
        let list = list.clone();
        move |_| list.cast::<Element>().into_iter().for_each(|list| list.set_scroll_top(list.scroll_height()))
    });
    // It keeps its height at steps without output, or the code would move under the pointer.
    let is_filled = use_mut_ref(|| false);
    *is_filled.borrow_mut() |= last.is_some();
    let (run, is_filled) = (&state.run, *is_filled.borrow());
    let line = |(event, text): (EventId, String)| {
        let row = run.session().trace().event(event)?;
        Some(html! {
            <li key={event.0}>
                // All lines are one stop for the Tab key; from there the arrows lead on.
                <button type="button" class="output-line" onclick={act(&app, move |app| run::go_to(app, event))}
                    aria-current={(run.event_shown() == Some(event)).then_some("step")}
                    tabindex={if last == Some(event) { "0" } else { "-1" }} onkeydown={through(".output", ".output-line")}>
                    <span>{ describe::when(run, row.at) }</span><span>{ run.name(row.somewhere()?) }</span><samp>{ text }</samp>
                </button>
            </li>
        })
    };
    let has_logged_to_stdout = state.programs.code(run).is_some_and(|all| {
        printed.iter().any(|(event, _)| all.get(event).is_some_and(|code| code.has_logged_to_stdout))
    });
    let how = if state.editor.is_javascript { word::SOURCE_HOW } else { word::SCRIPT_HOW };
    html! {
        <section class={classes!("output", is_filled.then_some("filled"))} aria-label={language.of(OUTPUT)}>
            <p>
                <strong>{ language.of(OUTPUT) }</strong>
                <span class="faint">{ language.of(if last.is_some() { SCOPE } else { how }) }</span>
                <span class="faint way-out large-only">{ language.of(word::LEAVE_EDITOR) }</span>
            </p>
            if has_logged_to_stdout { <div class="output-remark">{ language.of(STDOUT) }</div> }
            <div class="output-lines" ref={list}>
                if has_more { <button type="button" class="link" onclick={move |_| most.set(*most + PAGE)}>{ language.of(EARLIER) }</button> }
                <ol>{ for printed.into_iter().rev().filter_map(line) }</ol>
            </div>
        </section>
    }
}

/// The output of so many events before the cursor, the latest first.
fn of_javascript(state: &State, most: usize) -> Vec<(EventId, String)> {
    let before = ..EventId(state.run.cursor().events);
    let events = state.programs.code(&state.run).into_iter().flat_map(|code| code.range(before).rev());
    let printing = events.filter(|(_, code)| !code.printed.is_empty());
    printing.take(most).map(|(event, code)| (*event, code.printed.join("\n"))).collect()
}

/// What a script has printed. The text takes a replay, so it is kept.
#[derive(Default)]
struct ScriptOutput {
    run: Option<(Scenario, Vec<Planned<Tree>>)>,
    /// So many events have been searched.
    searched: u32,
    /// Those that may have printed, each with its text once that is known.
    texts: BTreeMap<EventId, Option<String>>,
}

impl ScriptOutput {
    /// The output of so many events before the cursor, the latest first.
    fn latest(&mut self, session: &dyn Session, most: usize) -> Vec<(EventId, String)> {
        let (scenario, interventions, until) = (session.scenario(), session.interventions(), session.cursor().events);
        if !self.run.as_ref().is_some_and(|run| run.0 == *scenario && run.1 == interventions) {
            *self = ScriptOutput { run: Some((scenario.clone(), interventions.to_vec())), ..ScriptOutput::default() };
        }
        let fresh = (self.searched..until).map(EventId).filter(|event| may_print(session, *event));
        self.texts.extend(fresh.map(|event| (event, None)));
        self.searched = self.searched.max(until);
        let wanted = self.texts.range(..EventId(until)).rev().take(most);
        let mut unknown: Vec<EventId> = wanted.filter(|(_, text)| text.is_none()).map(|(event, _)| *event).collect();
        unknown.reverse();
        for event in &unknown {
            self.texts.remove(event);
        }
        self.texts.extend(printed_in(session, &unknown).into_iter().map(|(event, all)| (event, Some(all.join("\n")))));
        let known = self.texts.range(..EventId(until)).rev().take(most);
        known.map_while(|(event, text)| Some((*event, text.clone()?))).collect()
    }
}
