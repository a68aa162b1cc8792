//! The verdict on a run: green if it holds, red if it fails, and amber if that is unknown or it shows an anomaly that is allowed.

use super::assumptions;
use super::why::open_why;
use crate::app::actions::analysis::story::SHOW_WHY;
use crate::app::actions::playing::run::go_to;
use crate::app::handle::App;
use crate::app::icons::{Icon, icon};
use crate::app::panels::widgets::controls::on_command;
use crate::app::state::State;
use crate::app::state::playing::run::CurrentRun;
use crate::app::state::shell::command::Command;
use crate::app::state::shell::ui::{Small, Text};
use crate::locale::{Language, word};
use netsplit_analysis::Conclusion;
use netsplit_analysis::flaws::TEST_PASSES;
use netsplit_analysis::why::DEADLOCK;
use netsplit_histories::verdict::Level;
use netsplit_run::{Expectation, model_title};
use netsplit_text::{Bilingual, Words, told, words};
use yew::prelude::*;

const CHECKING: Words = words("Checking the answers…", "正在检查响应…");
const NOT_PROMISED: Words =
    words("Allowed: this breaks no promise of the protocol", "允许出现：这没有违反协议的任何承诺");
const OTHER_RUN_FAILS: Words = words("Another run fails", "另一次运行失败了");
const FIX_NOT_SHOWN: Words = words("The failure may not be gone", "问题可能仍然存在");
const RETESTING: Words = words("Retesting…", "正在重测…");

/// The verdict's class, sign and words. Nothing if the protocol promises nothing.
fn verdict(state: &State, conclusion: &Conclusion) -> Option<(&'static str, Icon, String)> {
    let (run, language) = (&state.run, state.ui.language);
    let is_outside = !conclusion.broken_assumptions().is_empty();
    let anomaly = anomaly(state).filter(|_| conclusion.holds() != Some(false));
    if let Some(anomaly) = anomaly {
        return Some(("chip warn", Icon::Alert, anomaly));
    }
    Some(match conclusion.holds() {
        Some(true) | None if is_outside => {
            ("chip warn", Icon::Help, language.of(assumptions::title(conclusion)).to_owned())
        }
        Some(true) if run.about().invariants.is_empty() => return None,
        // After an edit, this run may hold by luck.
        Some(true) | None if state.retest.is_waiting() => {
            ("chip plain", Icon::Clock, language.of(RETESTING).to_owned())
        }
        Some(true) if state.retest.may_still_fail() => ("chip warn", Icon::Help, language.of(FIX_NOT_SHOWN).to_owned()),
        Some(true) if state.hunt.has_broken(run.session().scenario()) => {
            ("chip warn", Icon::Alert, language.of(OTHER_RUN_FAILS).to_owned())
        }
        // The answers may break a promise, so green would be a guess.
        Some(true) if !run.moving() && state.verdict.awaits_worker(run, &state.consistency) => {
            ("chip plain", Icon::Clock, language.of(CHECKING).to_owned())
        }
        Some(true) => ("chip ok", Icon::Check, holding(run, language)),
        Some(false) => ("chip bad", Icon::Alert, failing(run, conclusion, language)),
        None => ("chip warn", Icon::Help, language.of(word::NO_VERDICT).to_owned()),
    })
}

/// Says why a run that shows something wrong has not failed.
fn anomaly(state: &State) -> Option<String> {
    let (run, language) = (&state.run, state.ui.language);
    let scenario = run.session().scenario();
    if let Some(file) = run.notes_file() {
        // A find has its verdict in its title, so there is no ending to keep back.
        let is_find = file.search.is_some() && run.told_failure().is_some();
        if !is_find && run.notes()[..run.reached_notes()].iter().all(|note| note.marks.wrong.is_empty()) {
            return None;
        }
        let ahead = run.told_failure().filter(|failure| failure.at > run.cursor()).map(|failure| failure.name);
        return match (&file.allowed, ahead) {
            (Some(allowed), _) => Some(language.either(allowed).to_owned()),
            (None, Some(name)) => {
                let what = in_words(run, name);
                Some(language.pick(told!([what], "Violated later in this run: {what}", "这次运行稍后会违反：{what}")))
            }
            (None, None) if run.told_failure().is_none() => Some(language.of(NOT_PROMISED).to_owned()),
            (None, None) => None,
        };
    }
    let broken_model = |expectation: &Expectation| match expectation {
        Expectation::Consistent(level, false) => Some(model_title(*level)),
        _ => None,
    };
    let model =
        scenario.expect.iter().find_map(broken_model).filter(|_| run.follows_plan() && scenario.bugs.is_empty())?;
    Some(language.pick(told!([model], "Not promised: {model}", "不保证：{model}")))
}

/// The verdict at the end of a run's notes.
pub(crate) fn in_guide(app: &App) -> Html {
    let state = app.state();
    let Some((class, sign, text)) = verdict(&state, &state.conclusion()) else { return Html::default() };
    html! { <p {class} role="status" data-chip="verdict">{ icon(sign) }<span>{ text }</span></p> }
}

/// The badge, and the link beside it.
pub(crate) fn badge(app: &App) -> Html {
    let state = app.state();
    let (run, language, conclusion) = (&state.run, state.ui.language, state.conclusion());
    let is_outside = !conclusion.broken_assumptions().is_empty();
    let Some((class, sign, text)) = verdict(&state, &conclusion) else { return Html::default() };
    // A violation has its callout. For other failures the badge is the way to the explanation.
    let has_violation = !run.session().violations().is_empty();
    let explain = conclusion.failure_name().filter(|_| !has_violation).map(|name| open_why(app, name));
    let onclick = explain.unwrap_or_else(|| open_rules(app));
    // Before the violation there is no callout, and somebody who has walked the story may stand there.
    let asked = state.why_state.why().and_then(|why| why.failure()).or(conclusion.failure_name());
    let reopen = asked.filter(|_| run.alarm().is_none() && run.capabilities().can_replay);
    let title = match language {
        _ if is_outside => conclusion.broken_assumptions().first().map(|(_, text)| language.either(text).to_owned()),
        _ if conclusion.holds() == Some(true) => None,
        Language::En => Some(conclusion.to_string()),
        Language::Zh => Some(conclusion.reasons().zh),
    };
    html! {
        <>
            if !is_said_elsewhere(&state) {
                <button type="button" {class} {onclick} {title} data-chip="verdict" aria-label={text.clone()}>
                    { icon(sign) }<span>{ text }</span>
                </button>
            }
            if let Some(onclick) = reopen.map(|name| open_why(app, name)) {
                if state.story().is_none() {
                    <button type="button" class="link large-only" id={SHOW_WHY} {onclick}>{ language.of(word::WHY_SHOW) }</button>
                }
            } else if !has_violation && run.capabilities().can_search && !state.is_figure_only() && !is_changed(&state) {
                <button type="button" class="link large-only" onclick={on_command(app, Command::Break)} data-action="hunt">
                    { language.of(word::TRY_TO_BREAK) }
                </button>
            }
        </>
    }
}

/// Whether the workbench gives a verdict of its own. The badge knows only the run so far, and might contradict that.
fn is_said_elsewhere(state: &State) -> bool {
    let State { editor, exercise_runner, .. } = state;
    let has_failed = exercise_runner.has_failed(&editor.text) || state.retest.may_still_fail();
    let cannot_run = !editor.mistakes.is_empty() || editor.refused.is_some();
    let has_outcome = editor.is_javascript && !state.retest.is_waiting();
    // That one run holds says nothing about a changed rule.
    if is_changed(state) && (state.is_workbench() || state.conclusion().holds() == Some(true)) {
        return true;
    }
    state.is_workbench() && (has_outcome || has_failed || cannot_run || state.shows_failure())
}

/// Whether the reader has changed a rule. The bar below the script then asks and answers.
fn is_changed(state: &State) -> bool {
    state.editor.rule_change.as_ref().is_some_and(|change| !change.edits.is_empty())
}

fn holding(run: &CurrentRun, language: Language) -> String {
    let invariants = run.about().invariants;
    if !run.capabilities().has_full_state {
        let is_test = invariants.iter().any(|invariant| invariant.name == TEST_PASSES);
        return language.of(if is_test { word::TEST_PASSED } else { word::CLOCKS_AGREE }).to_owned();
    }
    let count = invariants.len().to_string();
    language.pick(word::all_hold(&count, &count))
}

fn failing(run: &CurrentRun, conclusion: &Conclusion, language: Language) -> String {
    match (conclusion.failure_name(), run.session().violations().len()) {
        (None, _) => language.of(word::NOT_AS_EXPECTED).to_owned(),
        (Some(TEST_PASSES), _) => language.of(word::TEST_FAILED).to_owned(),
        (Some(DEADLOCK), 0) => language.of(word::DEADLOCK).to_owned(),
        (Some(name), 0 | 1) => language.pick(word::one_broken(in_words(run, name))),
        (Some(name), count) => language.pick(word::some_broken(in_words(run, name), count - 1)),
    }
}

/// A check's name as words. Names are English, so Chinese has the check's statement if that is short.
pub(super) fn in_words(run: &CurrentRun, name: &str) -> Bilingual {
    const LONGEST_STATEMENT: usize = 24;
    let en = name.replace(['-', '_'], " ");
    if let Some(level) = Level::ALL.iter().find(|level| level.name() == name) {
        let zh = model_title(*level).chinese();
        return told!("the model “{en}”", "一致性模型“{zh}”");
    }
    let statement = run.about().invariants.iter().find(|it| it.name == name).map(|it| it.statement.chinese());
    let zh = statement.filter(|it| (1..=LONGEST_STATEMENT).contains(&it.chars().count())).unwrap_or(&en);
    Bilingual { zh: zh.trim_end_matches(['。', '.']).to_owned(), en }
}

/// Shows the invariants and expectations, and goes to the first violation.
fn open_rules(app: &App) -> Callback<MouseEvent> {
    let app = app.clone();
    Callback::from(move |_: MouseEvent| {
        let first = app.state().run.session().violations().first().map(|violation| violation.event);
        app.change_ui(|ui| (ui.text, ui.left_open, ui.small) = (Some(Text::Rules), true, Small::Text));
        if let Some(event) = first {
            app.change(|state| state.run.raise_alarms());
            go_to(&app, event);
        }
    })
}
