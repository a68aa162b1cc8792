//! The tab with the pseudo-code or the script, in which the running lines are highlighted.

use super::scrolling::FollowLit;
use crate::app::actions::searches::find;
use crate::app::handle::App;
use crate::app::icons::Icon;
use crate::app::panels::editor::script_source::source;
use crate::app::panels::widgets::controls::{button, through};
use crate::app::panels::widgets::markdown::inline;
use crate::app::state::playing::run::CurrentRun;
use crate::locale::word;
use netsplit_protocols::{Line, Words};
use netsplit_run::script::design;
use yew::prelude::*;

/// While a run plays, a line stays lit for so many wall milliseconds.
const LIT: u64 = 250;

pub(crate) fn code(app: &App) -> Html {
    let state = app.state();
    let (run, language) = (&state.run, state.ui.language);
    let lit = lit(run);
    let lines = run.about().lines;
    let mut blocks: Vec<(Words, Vec<(usize, &Line)>)> = Vec::new();
    for (number, line) in lines.iter().enumerate() {
        match blocks.last_mut().filter(|(name, _)| *name == line.block) {
            Some((_, all)) => all.push((number, line)),
            None => blocks.push((line.block, vec![(number, line)])),
        }
    }
    let chosen = state.finder.line;
    // All lines are one stop for the Tab key; from there the arrows lead on.
    let stop = chosen.unwrap_or(0);
    let executable = |number: usize, text: Html| {
        let (on, open) = (lit.contains(&number), chosen == Some(number));
        html! {
            <li class={classes!("code-line", on.then_some("lit"), open.then_some("chosen"))} aria-current={on.then_some("step")}>
                <button type="button" class="code-text" onclick={choose_line(app, number)} aria-expanded={open.to_string()}
                    tabindex={if number == stop { "0" } else { "-1" }} onkeydown={through(".code", ".code-text")}>
                    { text }
                </button>
                if open { { line_actions(app, number) } }
            </li>
        }
    };
    if let Some(design) = design(run.session().scenario()) {
        return html! { <>{ source(app, &design, &executable) }<FollowLit /></> };
    }
    let one = |(number, line): &(usize, &Line)| executable(*number, html! { { for inline(language.of(line.text)) } });
    let block = |(name, all): &(Words, Vec<(usize, &Line)>)| {
        html! { <section class="code-block"><h3>{ language.of(*name) }</h3><ol>{ for all.iter().map(one) }</ol></section> }
    };
    html! { <div class="code">{ for blocks.iter().map(block) }if state.story().is_some() { <FollowLit /> }</div> }
}

/// A click on a line shows what can be done with it, another one hides that.
fn choose_line(app: &App, number: usize) -> Callback<MouseEvent> {
    let app = app.clone();
    Callback::from(move |_| {
        find::change_ui(&app, |finder| finder.line = if finder.line == Some(number) { None } else { Some(number) });
    })
}

/// To run until a line of the pseudo-code runs, or to go back to where it did.
fn line_actions(app: &App, number: usize) -> Html {
    let one = |word: Words, sign: Icon, back: bool| {
        let app_then = app.clone();
        let onclick =
            Callback::from(move |_: MouseEvent| find::run_until_this(&app_then, format!("line {}", number + 1), back));
        button(Some(sign), app.say(word), onclick)
    };
    html! {
        <span class="code-actions" role="group" aria-label={app.say(word::AT_LINE)}>
            { one(word::RUN_UNTIL, Icon::StepOn, false) }{ one(word::BACK_TO, Icon::StepBack, true) }
        </span>
    }
}

/// The lines that ran in the event shown; while the run plays, in what happened just now.
pub(in crate::app::panels) fn lit(run: &CurrentRun) -> Vec<usize> {
    let trace = run.session().trace();
    let Some(shown) = run.event_shown() else { return Vec::new() };
    let since = match run.pace().filter(|_| run.moving()) {
        Some(pace) => run.cursor().time.0.saturating_sub(pace.scale(LIT, 1000).0),
        None => u64::MAX,
    };
    let recent = trace.events_in(shown.0.saturating_sub(64)..shown.0 + 1).rev();
    let told = recent.take_while(|(id, row)| (*id == shown && since == u64::MAX) || row.at.0 >= since);
    told.flat_map(|(id, _)| trace.lines_of(id)).map(usize::from).collect()
}
