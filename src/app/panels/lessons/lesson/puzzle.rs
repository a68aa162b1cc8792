//! The guide of a puzzle: its goal, its verdict and its hints.

use super::verdict::{TRY_WITH_RULE, evidence, outcome};
use super::{onward, prose, question, with_values};
use crate::app::actions::lessons::{lesson, puzzle};
use crate::app::actions::playing::edit;
use crate::app::handle::App;
use crate::app::icons::Icon;
use crate::app::panels::lessons::course::ways;
use crate::app::panels::widgets::controls::{act, on_command};
use crate::app::panels::widgets::guide::{Content, Forward, side_way};
use crate::app::state::lessons::lesson::LessonState;
use crate::app::state::lessons::puzzle::{PuzzleState, RuleOn};
use crate::app::state::playing::run::CurrentRun;
use crate::app::state::shell::command::Command;
use crate::locale::Language;
use netsplit_run::puzzle::RuleOff;
use netsplit_teaching::lesson::puzzle::{Hint, PuzzleVerdict, instruction, violation};
use netsplit_text::{Bilingual, Localise, Words, told, words};
use yew::prelude::*;

const HOW: Words = words(
    "Nothing happens unless you do it. Click a waiting message or timer to let it arrive or expire, or crash a node.",
    "你不动手，就什么都不会发生。点击等待中的消息或定时器，让它到达或到期；也可以让节点崩溃。",
);
const START_AGAIN: Words = words("Start again", "重新开始");

pub(super) fn content(
    app: &App,
    lesson: &LessonState,
    open: &PuzzleState,
    run: &CurrentRun,
    language: Language,
) -> Content {
    let name = if open.rule_on.is_some() { "RuleOn".to_owned() } else { format!("{:?}", open.verdict) };
    let is_solved = open.verdict == PuzzleVerdict::Solved;
    let status = match &open.rule_on {
        Some(rule_on) => replayed(open, rule_on, run, language),
        None if is_solved => solved(open, run, language),
        None => unsolved(open, run, language),
    };
    let words = html! {
        <>
            <p class="lesson-place">{ language.pick(told!("Moves: {}", "已走 {} 步", open.moves)) }</p>
            <div class={classes!("lesson-said", "puzzle", (!is_solved).then_some("puzzle-unsolved"))} data-puzzle={name} data-moves={open.moves.to_string()}>
                { task(app, lesson, open, run, language) }
                <div class="puzzle-status" role="status">{ status }</div>
            </div>
        </>
    };
    let offers = html! {
        <div class="guide-outcome">
            if !is_solved && open.puzzle.question().is_some() { { question::way_to_failure(app, language) } }
            if !is_solved { { ways::skip(app) } } else if open.rule_on.is_none() { { ways::aside(app) } }
            if open.moves > 0 { { side_way(language.of(START_AGAIN), "start-again", act(app, lesson::again)) } }
        </div>
    };
    let (back, forward) = match open.rule_on {
        Some(_) => (Some(act(app, puzzle::switch_rule_off)), onward(app)),
        None if open.moves == 0 && lesson.place() > 0 => (Some(act(app, lesson::back)), lead(app, open, language)),
        None => (edit::can_undo(app).then(|| on_command(app, Command::Undo)), lead(app, open, language)),
    };
    Content { words, offers, back, forward, ..Content::default() }
}

/// The goal and the rule that is off, and until it is solved, how the run begins.
fn task(app: &App, lesson: &LessonState, open: &PuzzleState, run: &CurrentRun, language: Language) -> Html {
    let is_open = open.verdict != PuzzleVerdict::Solved;
    let how = html! { <p class="faint">{ language.of(HOW) }</p> };
    match &open.puzzle.rule_off {
        RuleOff::Bug(bug) => {
            let rule = bug.rule_text();
            // A script describes its bug, and not the rule.
            let described = run.session().scenario().script().map(|_| bug.what.localise());
            let rule = match (&open.rule_on, described) {
                (None, Some(bug)) => told!([bug], "The bug: {bug}", "缺陷：{bug}"),
                (Some(_), Some(_)) => told!("The bug is switched off", "缺陷已关闭"),
                (Some(_), None) => told!([rule], "Rule on: {rule}", "已开启的规则：{rule}"),
                (None, None) => told!([rule], "Rule off: {rule}", "已关闭的规则：{rule}"),
            };
            html! {
                <>
                    <p class="guide-text puzzle-goal">{ with_values(language.either(&lesson.lesson().about), language) }</p>
                    <p class="puzzle-rule">{ language.pick(rule) }</p>
                    if is_open { <div class="puzzle-start">{ prose(lesson.text(), language) }{ how }</div> }
                </>
            }
        }
        // Its `about` must not give the answer away, so its text has the goal.
        RuleOff::Change(asked) => html! {
            <>
                if open.moves == 0 && !open.shows_idea { { question::answer(lesson, asked, language) } }
                if is_open { <div class="puzzle-task">{ prose(lesson.text(), language) }</div> }
                if open.rule_on.is_none() {
                    <div class="puzzle-start">{ question::change(app, asked) }if is_open { { how } }</div>
                }
            </>
        },
    }
}

fn unsolved(open: &PuzzleState, run: &CurrentRun, language: Language) -> Html {
    let hint = match &open.hint {
        Some(hint) => Some(hint_text(hint, run)),
        None if open.shows_idea => open.puzzle.hint.clone(),
        None => None,
    };
    html! {
        <>
            if open.verdict != PuzzleVerdict::Open { { outcome(false, open.verdict.localise(), language) } }
            if let Some(hint) = hint {
                <div class="puzzle-hint">{ prose(&run.direction().renamed(&hint, run.session()), language) }</div>
            }
        </>
    }
}

fn hint_text(hint: &Hint, run: &CurrentRun) -> Bilingual {
    match hint {
        Hint::Next { next, left: 1 } => instruction(next, run.session()),
        Hint::Next { next, left } => {
            let next = instruction(next, run.session());
            told!([next], "{next} This way takes {left} more moves.", "{next}这样还需 {left} 步。")
        }
        Hint::GoBack { moves: 1, .. } => told!(
            "Netsplit finds no solution from here, but one from before your last move.",
            "Netsplit 从这里找不到解法，但退回一步就有。"
        ),
        Hint::GoBack { moves, .. } => told!(
            "Netsplit finds no solution from here, but one from {moves} moves ago.",
            "Netsplit 从这里找不到解法，但退回 {moves} 步就有。"
        ),
        Hint::StartAgain => told!("Netsplit finds no solution from here.", "Netsplit 从这里找不到解法。"),
    }
}

fn solved(open: &PuzzleState, run: &CurrentRun, language: Language) -> Html {
    let recorded = open.puzzle.solution.len();
    let text = if open.is_hinted {
        told!(
            "Shown, with hints that named moves. To solve it yourself, start again.",
            "已演示：提示给出了走法。想自己解开，请重新开始。"
        )
    } else if recorded < open.moves {
        told!("Solved. It is also possible with fewer moves: {recorded}.", "已解开。还有更短的解法：{recorded} 步。")
    } else {
        open.verdict.localise()
    };
    html! { <>{ outcome(!open.is_hinted, text, language) }{ evidence(open, run, language) }</> }
}

fn replayed(open: &PuzzleState, rule_on: &RuleOn, run: &CurrentRun, language: Language) -> Html {
    // The player can go on in this run, also with faults that the protocol does not tolerate.
    if violation(&open.puzzle, run.session()).is_some() {
        return outcome(false, PuzzleVerdict::FailsWithRule.localise(), language);
    }
    html! {
        <>
            { outcome(true, told!("With the rule on, your moves do no harm.", "开启规则后，你的走法不再造成损害。"), language) }
            if let Some(why) = &open.puzzle.why { { prose(&run.direction().renamed(why, run.session()), language) } }
            <p class="faint">{ language.either(&rule_on.skipped) }</p>
        </>
    }
}

/// A hint, or after the solution its replay with the rule on.
fn lead(app: &App, open: &PuzzleState, language: Language) -> Option<Html> {
    let is_solved = open.verdict == PuzzleVerdict::Solved;
    let (label, action): (Words, fn(&App)) = match open.hint {
        _ if is_solved => (TRY_WITH_RULE, puzzle::switch_rule_on),
        Some(Hint::Next { .. }) => (words("Make this move", "就走这一步"), puzzle::hint),
        Some(Hint::GoBack { .. }) => (words("Go back there", "退回那里"), puzzle::hint),
        Some(Hint::StartAgain) => (START_AGAIN, puzzle::hint),
        None if open.shows_idea => (words("Show a next move", "提示下一步"), puzzle::hint),
        None => (words("Hint", "提示"), puzzle::hint),
    };
    let icon = if is_solved { Icon::Forward } else { Icon::Help };
    Forward { label: language.of(label), icon, action: "lesson-lead", is_primary: is_solved }.on(act(app, action))
}
