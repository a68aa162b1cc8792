//! What stands below a rule that was switched: the runs that are tried, the one that fails, or the verdict on its replay.

use super::{act, switch_id};
use crate::app::actions::searches::break_rule;
use crate::app::browser;
use crate::app::handle::App;
use crate::app::panels::analysis::why::open_why;
use crate::app::panels::widgets::controls::button;
use crate::app::state::State;
use crate::app::state::playing::describe::span;
use crate::app::state::searches::break_rule::{Phase, RuleTrial, Source};
use crate::locale::{Language, word};
use netsplit_run::faults::plural_of;
use netsplit_sim::Time;
use netsplit_text::{Bilingual, Localise, Words, grouped, told, words};
use yew::prelude::*;

/// Only the latest runs have a mark.
const MOST_MARKS: u64 = 240;

const SHOW_KNOWN: Words = words("Show a known run instead", "改看已知的运行");
const SWITCH_ON: Words = words("Replay with the rule on", "开启规则后重放");
const SKIP: Words = words("Skip to the end", "跳到结尾");

pub(super) fn outcome(app: &App, trial: Option<&RuleTrial>) -> Html {
    let state = app.state();
    let language = state.ui.language;
    let shown = trial.and_then(|trial| Some((trial, trial.phase(&state.run)?)));
    let (name, sentence) = shown.as_ref().map(|(trial, phase)| status(&state, trial, phase)).unzip();
    html! {
        <>
            // Screen readers announce changes only of an element that was there before.
            <p role="status" data-outcome={name}>{ for sentence.map(|it| language.pick(it)) }</p>
            if let Some((trial, phase)) = &shown { <div class="find-actions">{ actions(app, trial, phase) }</div> }
            // The marks grow, and would push a button from under the pointer.
            if let Some((trial, phase)) = &shown { { tried(trial, phase, language) } }
        </>
    }
}

/// The outcome's name for styles and tests, and its sentence.
pub(super) fn status(state: &State, trial: &RuleTrial, phase: &Phase) -> (&'static str, Bilingual) {
    let number = grouped(trial.runs);
    match phase {
        Phase::Searching if trial.shrunk_to.is_none() => ("searching", told!("Trying runs…", "正在尝试运行…")),
        Phase::Searching => (
            "shrinking",
            told!(
                "Run {number} fails. Removing the faults that it does not need…",
                "第 {number} 次运行失败。正在去掉不必要的故障…"
            ),
        ),
        Phase::Failing(Source::Search(faults)) if faults.is_empty() => (
            "found",
            told!(
                "Run {number} fails, although no fault was injected.",
                "第 {number} 次运行失败，尽管没有注入任何故障。"
            ),
        ),
        Phase::Failing(Source::Search(faults)) => {
            let language = state.ui.language;
            let faults: Vec<_> = faults.iter().filter_map(|name| plural_of(name)).map(|it| language.of(it)).collect();
            let faults = faults.join(language.of(word::HUNT_COMMA));
            (
                "found",
                told!("Run {number} fails. Its faults: {faults}.", "第 {number} 次运行失败。其中的故障：{faults}。"),
            )
        }
        Phase::Failing(Source::Gallery) => ("known", known_run(trial)),
        Phase::Replaying => replay_status(state),
    }
}

fn known_run(trial: &RuleTrial) -> Bilingual {
    let reason = match &trial.error {
        Some(error) => error.localise(),
        None if trial.shrunk_to.is_some() => told!("The search was stopped.", "搜索已停止。"),
        None => {
            told!("This short search found no run that needs the rule.", "这次简短的搜索没有找到需要这条规则的运行。")
        }
    };
    told!(
        [reason],
        "{reason} This failing run is a known one, from the gallery.",
        "{reason}这里显示的是场景库中已知会失败的运行。"
    )
}

/// The page's own verdict on the open run. Nothing is said to hold before the run has ended and is judged.
fn replay_status(state: &State) -> (&'static str, Bilingual) {
    let conclusion = state.conclusion();
    let (reasons, end) = (conclusion.reasons(), span(state.run.session().recorded_until().since(Time::ZERO)));
    match conclusion.holds() {
        Some(false) => (
            "fails",
            told!(
                [reasons],
                "The run fails with this rule, too: {reasons}.",
                "开启这条规则后，运行仍然失败：{reasons}。"
            ),
        ),
        _ if !has_ended(state) || !state.verdict.is_complete(&state.run) => (
            "replaying",
            told!("Replaying the same faults and requests, with the rule on…", "正在开启规则后重放同样的故障和请求…"),
        ),
        Some(true) => (
            "holds",
            told!(
                "With the rule on, the same faults and requests do no harm. Every check holds until the run ends at {end}.",
                "开启规则后，同样的故障和请求不再造成损害。直到运行在 {end} 结束，所有检查都通过。"
            ),
        ),
        None => ("unknown", told!([reasons], "The replay has no verdict: {reasons}.", "重放没有得出结论：{reasons}。")),
    }
}

fn has_ended(state: &State) -> bool {
    let session = state.run.session();
    session.recorded_until() >= session.scenario().until || session.limit_reached().is_some()
}

/// A mark for each run that was tried, and their count.
fn tried(trial: &RuleTrial, phase: &Phase, language: Language) -> Html {
    if trial.runs == 0 || matches!(phase, Phase::Replaying) {
        return Html::default();
    }
    let (runs, events, marks) = (grouped(trial.runs), grouped(trial.events), trial.runs.min(MOST_MARKS));
    let has_failed = trial.shrunk_to.is_some() || matches!(phase, Phase::Failing(Source::Search(_)));
    let mark = |number| html! { <span class={classes!((has_failed && number == marks).then_some("failed"))} /> };
    let count = match (phase, trial.shrunk_to) {
        (Phase::Searching, Some(events)) => word::hunt_shrinking(grouped(events)),
        _ => told!("Runs tried: {runs}, with {events} events", "已尝试 {runs} 次运行，共 {events} 个事件"),
    };
    html! {
        <>
            <div class="break-runs" aria-hidden="true">{ for (1..=marks).map(mark) }</div>
            <p class="faint break-count">{ language.pick(count) }</p>
        </>
    }
}

fn actions(app: &App, trial: &RuleTrial, phase: &Phase) -> Html {
    let (state, rule) = (app.state(), trial.rule);
    let offer = |label: Words, action: Callback<MouseEvent>| {
        // The button disappears, and the focus would be lost with it.
        let onclick = action.reform(move |event| {
            browser::focus(&switch_id(rule));
            event
        });
        button(None, app.say(label), onclick)
    };
    match phase {
        Phase::Searching => html! {
            <>
                { offer(word::GIVE_UP, act(app, break_rule::stop)) }
                { offer(SHOW_KNOWN, act(app, break_rule::show_failure)) }
            </>
        },
        Phase::Failing(_) => {
            let is_hidden = browser::is_small() || state.story().is_none();
            let failure = state.conclusion().failure_name().filter(|_| is_hidden);
            html! {
                <>
                    if let Some(name) = failure { { offer(word::WHY_SHOW, open_why(app, name)) } }
                    { offer(SWITCH_ON, act(app, move |app| break_rule::switch_on(app, rule))) }
                </>
            }
        }
        Phase::Replaying if has_ended(&state) => Html::default(),
        Phase::Replaying => offer(SKIP, act(app, break_rule::finish_replay)),
    }
}
