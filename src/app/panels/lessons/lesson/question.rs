//! The guide of a question about a changed rule: the prediction, and the answers that leave nothing to solve.

use super::verdict::{TRY_WITH_RULE, evidence, outcome};
use super::{feedback, forward, onward, prose, with_values};
use crate::app::actions::lessons::{lesson, puzzle};
use crate::app::handle::App;
use crate::app::panels::lessons::course::ways;
use crate::app::panels::widgets::controls::act;
use crate::app::panels::widgets::edits;
use crate::app::panels::widgets::guide::{Content, Forward, side_way};
use crate::app::state::lessons::lesson::{LessonState, Task};
use crate::app::state::lessons::puzzle::PuzzleState;
use crate::app::state::playing::run::CurrentRun;
use crate::locale::Language;
use netsplit_run::puzzle::{Effect, Question};
use netsplit_text::{Localise, Words, told, words};
use yew::prelude::*;

const OF_ORIGINAL: Words = words("The figure shows a run without the change.", "图中是没有这个改动的一次运行。");
const TELL: Words = words("Show the run step by step", "逐步讲解这次运行");
const SOLUTION: Words = words("Show the failing run", "查看出错的运行");
const SEARCH: Words = words("Let Netsplit try to break it", "让 Netsplit 试着破坏它");

/// The change, and a button for each answer.
pub(super) fn asked(
    app: &App,
    lesson: &LessonState,
    question: &Question,
    run: &CurrentRun,
    language: Language,
) -> Content {
    let words = html! {
        <div class="lesson-said puzzle puzzle-question">
            <p class="guide-text">{ with_values(language.either(&lesson.lesson().about), language) }</p>
            { change(app, question) }
            <p class="faint">{ language.of(OF_ORIGINAL) }</p>
        </div>
    };
    // The question stays in view, above its answers.
    let offers = html! {
        <div class="guide-outcome">{ ways::skip(app) }<p class="puzzle-prompt">{ language.either(lesson.text()) }</p></div>
    };
    Content { words, offers, forward: forward(app, lesson, run, Task::Predict, language), ..Content::default() }
}

/// The argument for a harmless change, or the run of a stall.
pub(super) fn answered(
    app: &App,
    lesson: &LessonState,
    open: &PuzzleState,
    question: &Question,
    run: &CurrentRun,
    language: Language,
) -> Content {
    let mut content = Content { back: Some(act(app, lesson::back)), forward: onward(app), ..Content::default() };
    let mut status = html! { <>{ answer(lesson, question, language) }{ prose(lesson.text(), language) }</> };
    let mut offers = Html::default();
    if open.rule_on.is_some() {
        content.back = Some(act(app, puzzle::switch_rule_off));
        status = html! {
            <>
                { outcome(true, told!("With the rule on, the same run makes progress.", "开启规则后，同样的运行能继续推进。"), language) }
                if let Some(why) = &open.puzzle.why { { prose(why, language) } }
            </>
        };
    } else if question.answer == Effect::Stalls {
        status = html! { <>{ status }{ evidence(open, run, language) }</> };
        offers = side_way(language.of(TELL), "tell-recorded", act(app, puzzle::tell_recorded));
        content.forward = Forward::to(language.of(TRY_WITH_RULE), "lesson-lead").on(act(app, puzzle::switch_rule_on));
    } else {
        offers = side_way(language.of(SEARCH), "search-change", act(app, puzzle::search));
    }
    content.offers = html! { <div class="guide-outcome">{ offers }</div> };
    content.words = html! {
        <div class="lesson-said puzzle puzzle-question" data-effect={question.answer.name()}>
            <div class="puzzle-status" role="status">{ status }</div>
            if open.rule_on.is_none() { { change(app, question) } }
        </div>
    };
    content
}

/// The way to the failing run for a reader who does not build it.
pub(super) fn way_to_failure(app: &App, language: Language) -> Html {
    side_way(language.of(SOLUTION), "tell-solution", act(app, puzzle::tell_solution))
}

/// The lines that it changes.
pub(super) fn change(app: &App, question: &Question) -> Html {
    edits::edits(app, &question.edits)
}

/// The answer, and whether the reader's was right, if they have just given one.
pub(super) fn answer(lesson: &LessonState, question: &Question, language: Language) -> Html {
    match lesson.outcome() {
        Some(outcome) => feedback(outcome, false, language),
        None => html! { <p class="puzzle-goal">{ language.pick(question.answer.localise()) }</p> },
    }
}
