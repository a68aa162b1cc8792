//! The verdict below the code. It says one thing: why the code cannot run, how the check has ended, whether a failure has
//! survived the edit, or how the current test ends. It leaves a failure to the story, if that is in view.

use super::toolbar::link;
use crate::app::actions::editor::{code, program, script};
use crate::app::actions::searches::retest;
use crate::app::handle::App;
use crate::app::icons::{Icon, icon};
use crate::app::panels::editor::program::BUILDING_INTERPRETER;
use crate::app::panels::editor::script_settings;
use crate::app::panels::labs::origin::origin;
use crate::app::panels::lessons::course::ways;
use crate::app::panels::searches::retest::answer;
use crate::app::panels::widgets::controls::act;
use crate::app::state::State;
use crate::app::state::labs::check_results::LevelResult;
use crate::app::state::labs::origin::Origin;
use crate::locale::{Language, word};
use crate::worker::TestOutcome;
use netsplit_histories::verdict::Level;
use netsplit_run::model_title;
use netsplit_run::program::test_of;
use netsplit_script::Mistake;
use netsplit_search::grade::FailingRun;
use netsplit_text::{Localise, Words, told, words};
use yew::prelude::*;

const RUNNING: Words = words("Your code is running…", "你的代码正在运行…");
const PASSES: Words = words("The test in the picture passes.", "图中的这次测试通过。");
const SAME_FAULTS: Words =
    words("What you type runs with the same requests and faults.", "你输入的代码会在同样的请求和故障下运行。");
const WILL_RETEST: Words = words("After each edit, this failure is retested.", "每次修改后，都会重测这个问题。");
const SHORT_RUN: Words =
    words("This run is too short for a verdict on your code.", "这次运行太短，无法判断你的代码是否正确。");
const LATER: Words = words("Later in this run: ", "这次运行稍后：");
const GO_THERE: Words = words("Show how it happens", "查看经过");
const CHECK_AGAIN: Words = words("Find out why", "查找原因");
const TICKS_OF_OTHER_CODE: Words = words("The grey ticks are of other code.", "灰色的对勾属于另一份代码。");
const NEXT_LAB: Words = words("Next lab", "下一个实验");
const CHANGED_PASSED: Words = words(
    "The levels of this changed exercise are passed. That says nothing about the original.",
    "已通过这份改动过的练习的各个级别。这不代表能通过原来的练习。",
);

pub(super) fn status(app: &App, state: &State) -> Html {
    let language = state.ui.language;
    let verdict = cannot_run(app, state).or_else(|| awaited_interpreter(state)).or_else(|| of_check(app, state));
    let verdict = verdict.unwrap_or_else(|| of_edit(app, state));
    let errors = state.editor.file_error.iter().chain(state.open_lab.error());
    html! {
        <div class="editor-foot" tabindex="0" role="group" aria-label={language.of(word::RESULT)}>
            <div id="script-said" role="status">{ verdict }{ warnings(app, state) }</div>
            { for errors.map(|reason| html! { <p class="wrong" role="alert">{ reason.told(language) }</p> }) }
            if !state.exercise_runner.levels().is_empty() { { progress(app, state) }{ origin(app) } }
            { script_settings::overrides(&state.run, language) }
        </div>
    }
}

/// How the test of the code in the editor ends, if that is known.
pub(super) fn outcome(state: &State) -> Option<&TestOutcome> {
    state.programs.outcome(&state.run).filter(|_| !state.editor.is_ahead())
}

pub(super) fn cannot_run(app: &App, State { editor, .. }: &State) -> Option<Html> {
    Some(match &editor.refused {
        Some(reason) => html! { <p class="wrong">{ reason.told(app.language()) }</p> },
        None if !editor.mistakes.is_empty() => {
            html! { <ol class="editor-mistakes">{ for editor.mistakes.iter().map(|it| mistake(app, it)) }</ol> }
        }
        None if editor.is_ahead() && !editor.is_pending() => {
            html! { <p>{ app.say(word::OTHER_SCRIPT_RUNS) }{ link("run-edit", app.say(word::RUN_EDIT), act(app, script::rerun)) }</p> }
        }
        None => return None,
    })
}

/// Neither a run nor a check can go on until `trunk serve` has built the interpreter.
fn awaited_interpreter(state: &State) -> Option<Html> {
    let text = state.ui.language.of(BUILDING_INTERPRETER);
    state.programs.awaits_interpreter().then(|| html! { <p data-outcome="waiting">{ text }</p> })
}

pub(super) fn warnings(app: &App, State { editor, .. }: &State) -> Html {
    html! {
        if editor.mistakes.is_empty() && !editor.warnings.is_empty() {
            <ol class="editor-mistakes editor-warnings">{ for editor.warnings.iter().map(|it| mistake(app, it)) }</ol>
        }
    }
}

fn mistake(app: &App, mistake: &Mistake) -> Html {
    let (language, (line, _)) = (app.language(), mistake.place(&app.state().editor.text));
    let span = mistake.span.start as usize..mistake.span.end as usize;
    let onclick = act(app, move |app| code::select(app, span.clone()));
    html! { <li>{ link("to-line", &language.pick(word::line_number(line)), onclick) }{ " " }{ language.either(&mistake.what) }</li> }
}

/// How the check of this text stands, if there is one.
fn of_check(app: &App, state: &State) -> Option<Html> {
    let (runner, language) = (&state.exercise_runner, state.ui.language);
    let results: Vec<_> = (0..runner.levels().len()).map(|level| runner.result(level)).collect();
    if let Some(level) = results.iter().position(|it| matches!(it, LevelResult::Checking(_))).map(|index| index + 1) {
        return Some(html! { <p>{ language.pick(told!("Checking level {level}…", "正在检验第 {level} 级…")) }</p> });
    }
    if let Some(error) = runner.failed() {
        return Some(html! { <p class="wrong">{ language.pick(error.localise()) }</p> });
    }
    if runner.is_outdated(&state.editor.text) {
        return None;
    }
    let Some((index, failure)) = runner.failure() else {
        // Another level was checked since.
        if let Some(index) = results.iter().position(|it| *it == LevelResult::Failed) {
            let text = told!("Level {} is not passed.", "第 {} 级未通过。", index + 1);
            let again =
                link("check-again", language.of(CHECK_AGAIN), act(app, move |app| script::judge_level(app, index)));
            return Some(html! { <p class="wrong">{ language.pick(text) }{ again }</p> });
        }
        let has_passed = runner.passed() >= results.len().max(1) && !state.shows_failure();
        return has_passed.then(|| match runner.origin {
            Origin::Changed(..) => html! { <p>{ language.of(CHANGED_PASSED) }</p> },
            _ => html! { <p class="good">{ icon(Icon::Check) }{ language.of(word::ALL_PASSED) }</p> },
        });
    };
    let (level, reason) = (index + 1, language.told(&failure.reason, &failure.reason_zh));
    let text = match &failure.run {
        Some(_) if state.shows_failure() => return None,
        Some(run) if runner.lab().is_none() => word::solution_fails(level, broken(state, run, language)),
        _ => told!("Level {level} is not passed: {reason}", "第 {level} 级未通过：{reason}"),
    };
    let show = |run: &FailingRun| {
        link("show-failure", &language.pick(word::show_failure(run.events)), act(app, script::show_failure))
    };
    Some(html! { <p class="wrong">{ language.pick(text) }{ for failure.run.as_ref().map(show) }</p> })
}

/// The answer of the retest, if there is one. An exception in the current run is told too, because it names a line.
fn of_edit(app: &App, state: &State) -> Html {
    let Some(answer) = answer(app, state) else { return of_run(app, state) };
    let exception = outcome(state).and_then(|it| it.reason.as_ref()).zip(to_line(app, state));
    html! {
        <>
            { answer }
            if let Some(((en, zh), to_line)) = exception {
                <p class="wrong" data-outcome="fails">
                    if !state.shows_failure() { { state.ui.language.told(en, zh) } }
                    { to_line }
                </p>
            }
        </>
    }
}

/// How the current run ends. For JavaScript, that is known long before the picture comes to it.
fn of_run(app: &App, state: &State) -> Html {
    let (language, scenario) = (state.ui.language, state.run.session().scenario());
    let next_edit = || if retest::is_find(app) { WILL_RETEST } else { SAME_FAULTS };
    if !state.editor.is_javascript {
        let text = if state.shows_failure() { next_edit() } else { word::SCRIPT_RUNS };
        return html! { <p class="faint" data-outcome="runs">{ language.of(text) }</p> };
    }
    // The lab's task can cover the picture, and with it the notice that says the same.
    if let Some(reason) = state.programs.failure() {
        return html! { <p class="wrong" data-outcome="cannot-run">{ reason.told(language) }</p> };
    }
    let Some(outcome) = outcome(state) else {
        return html! { <p class="faint" data-outcome="running">{ language.of(RUNNING) }</p> };
    };
    let Some((en, zh)) = &outcome.reason else {
        let excess = state.open_lab.file().and_then(|lab| lab.level_of_run(scenario)?.excess(outcome.costs));
        return match excess {
            Some(excess) => html! { <p class="wrong" data-outcome="fails">{ language.pick(excess) }</p> },
            None => html! { <p class="good" data-outcome="passes">{ icon(Icon::Check) }{ language.of(PASSES) }</p> },
        };
    };
    // A shrunk run has only the requests on its timeline, or is shorter than any level's.
    let shortest = state.open_lab.file().and_then(|lab| lab.levels.iter().map(|it| it.options.test.time_limit).min());
    if !outcome.is_violated && test_of(scenario).is_some_and(|it| it.period.is_none() || Some(it.time_limit) < shortest)
    {
        return html! { <p data-outcome="unknown">{ language.of(SHORT_RUN) }</p> };
    }
    let to_line = to_line(app, state);
    if outcome.is_violated && state.shows_failure() {
        return html! { <p class="faint" data-outcome="fails">{ language.of(next_edit()) }{ for to_line }</p> };
    }
    html! {
        <p class="wrong" data-outcome="fails">
            if outcome.is_violated && state.run.cursor().time < outcome.at.time { { language.of(LATER) } }
            { language.told(en, zh) }
            { for to_line }
            if outcome.is_violated { { link("to-failure", language.of(GO_THERE), act(app, program::go_to_outcome)) } }
        </p>
    }
}

/// The link to the line that has thrown an exception.
fn to_line(app: &App, state: &State) -> Option<Html> {
    let line = outcome(state)?.line?;
    let label = told!("Go to line {line}", "前往第 {line} 行");
    Some(link("to-line", &state.ui.language.pick(label), act(app, move |app| code::select_line(app, line))))
}

/// What earlier checks have reached, and what follows a pass.
fn progress(app: &App, state: &State) -> Html {
    let (runner, language) = (&state.exercise_runner, state.ui.language);
    let all = runner.levels().len();
    let passed = (0..all).filter(|level| runner.result(*level) == LevelResult::Passed).count();
    html! {
        <>
            if (0..all).any(|level| runner.is_of_other_code(level, &state.editor)) {
                <p class="faint">{ language.of(TICKS_OF_OTHER_CODE) }</p>
            } else if runner.is_outdated(&state.editor.text) {
                <p class="faint">{ language.of(word::EDITED_SINCE_CHECK) }</p>
            }
            if runner.best > passed && !runner.is_busy() { <p class="faint">{ language.pick(word::best_so_far(runner.best, all)) }</p> }
            if runner.best_earlier > 0 && runner.best < all { <p class="faint">{ language.pick(word::passed_earlier(runner.best_earlier)) }</p> }
            if runner.best >= all && runner.name().is_some() {
                <p>{ link("show-solution", language.of(word::SHOW_SOLUTION), act(app, script::show_solution)) }</p>
            }
            if let Some(next) = state.open_lab.next().filter(|_| runner.best >= all) {
                <a class="link" href={format!("#{next}")} data-action="next-lab">{ language.of(NEXT_LAB) }</a>
            }
            if all > 0 && runner.best >= all { <p>{ ways::aside(app) }</p> }
        </>
    }
}

/// What a run breaks: an invariant in its own words, or a consistency model.
fn broken(state: &State, found: &FailingRun, language: Language) -> String {
    let invariant = state.run.about().invariants.iter().find(|invariant| invariant.name == found.subject);
    let model = Level::ALL.into_iter().find(|level| level.name() == found.subject);
    let model = model.map(|level| language.of(model_title(level)));
    invariant.map(|invariant| language.of(invariant.statement)).or(model).unwrap_or(&found.subject).to_owned()
}
