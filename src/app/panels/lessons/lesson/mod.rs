//! The guide of a lesson: the steps so far, and the text and the task of the current one.

mod puzzle;
mod question;
mod verdict;

use super::course::ways;
use super::practice::ANOTHER;
use crate::app::actions::lessons::lesson;
use crate::app::actions::shell::visit;
use crate::app::handle::App;
use crate::app::icons::{Icon, icon};
use crate::app::panels::widgets::controls::{act, button, icon_button};
use crate::app::panels::widgets::guide::{Content, Forward, LEAD, Progress, Step, open_step, side_way, steps};
use crate::app::panels::widgets::items::Items;
use crate::app::panels::widgets::markdown::{inline, paragraphs};
use crate::app::state::lessons::lesson::{LessonState, Outcome, Task};
use crate::app::state::lessons::predictions::Predictions;
use crate::app::state::playing::run::CurrentRun;
use crate::app::state::playing::{context_actions, describe};
use crate::locale::{Language, word};
use netsplit_run::puzzle::Effect;
use netsplit_sim::NodeId;
use netsplit_teaching::address::Address;
use netsplit_teaching::lesson::{Picking, Piece, code_spans, pieces, plain};
use netsplit_text::Bilingual;
use netsplit_text::{Words, told, words};
use yew::prelude::*;

const EDIT: Words = words("Change the text of this lesson", "修改本课的文本");
const NEXT_MISSED: Words = words("Next missed prediction", "下一个没答对的预测");
const TO_END: Words = words("Back to the end", "回到本课结尾");
/// A longer line is shown as it is written: finding its markup would hold up every render.
const LONGEST_MARKUP: usize = 4_000;

pub(crate) fn guide(app: &App) -> Content {
    let state = app.state();
    let Some(lesson) = &state.lesson else { return Content::default() };
    let (run, language) = (&state.run, state.ui.language);
    let tools = html! {
        <>
            if lesson.file.name().is_none() && !state.ui.is_bare() {
                { icon_button(Icon::Edit, language.of(EDIT), act(app, lesson::edit)) }
            }
            { icon_button(Icon::Close, language.of(word::LEAVE_LESSON), act(app, lesson::leave)) }
        </>
    };
    let content = match (&lesson.puzzle, lesson.file.question()) {
        (None, None) => content(app, lesson, run, language),
        (None, Some(question)) => question::asked(app, lesson, question, run, language),
        (Some(open), Some(question)) if question.answer != Effect::Unsafe => {
            question::answered(app, lesson, open, question, run, language)
        }
        (Some(open), _) => puzzle::content(app, lesson, open, run, language),
    };
    Content { title: language.either(&lesson.lesson().title).to_owned(), tools, ..content }
}

/// Puts the end of a lesson into the guide of its run, if the reader has come from there.
pub(crate) fn with_last_step(app: &App, of_run: Content) -> Content {
    let state = app.state();
    let Some(step) = state.explored_step() else { return of_run };
    let words = html! { <div class="guide-text" data-last-step="">{ prose(&step.text, state.ui.language) }</div> };
    // By hand, the inboxes have the moves.
    let offers = if state.tries_in_guide() && !state.run.is_by_hand() { of_run.offers } else { Html::default() };
    let forward = match step.address.clone() {
        item @ (Address::Practice(_) | Address::Mixed(_) | Address::Review) => {
            Forward::to(app.say(ANOTHER), "another").on(act(app, move |app| visit::go_to(app, &item)))
        }
        _ => ways::forward(app, true),
    };
    Content { words, offers, forward, ..of_run }
}

fn content(app: &App, lesson: &LessonState, run: &CurrentRun, language: Language) -> Content {
    let (current, task) = (lesson.place(), lesson.task(run));
    // The captions of later steps would give the answers away.
    let items = (0..=current).map(|place| {
        let caption = if place == current {
            lesson.caption().cloned()
        } else {
            app.state().lesson_outline.caption(place).cloned()
        };
        let caption = caption.unwrap_or_else(|| told!("Step {}", "第 {} 步", place + 1));
        let body = match current - place {
            0 if task == Task::Done && !app.state().ui.presenting => {
                Some(html! { <>{ step_text(lesson, run, language) }{ score(&lesson.file.predictions, language) }</> })
            }
            0 => Some(step_text(lesson, run, language)),
            1 => lesson.outcome().map(|outcome| feedback(outcome, !lesson.step().answers.is_empty(), language)),
            _ => None,
        };
        let (caption, onclick) =
            (with_values(language.either(&caption), language), Some(open_step(app, place, lesson::go_to)));
        Step { progress: Progress::of(place, current), caption, body, onclick }
    });
    let words = html! {
        <>
            <p class="lesson-place">{ language.pick(word::step_of(current + 1, lesson.lesson().steps.len())) }</p>
            <div class="lesson-said" aria-live="polite">{ steps(items) }</div>
        </>
    };
    let offers = html! {
        <>
            { for lesson.picking.as_ref().map(|picking| picker(app, picking, run, language)) }
            { detour(app, lesson, run, language) }
            if task == Task::Done { { ways_from_end(app, &lesson.file.predictions, language) } }
        </>
    };
    let back = (current > 0).then(|| act(app, lesson::back));
    Content { words, offers, back, forward: forward(app, lesson, run, task, language), ..Content::default() }
}

/// How many predictions were right.
fn score(predictions: &Predictions, language: Language) -> Html {
    let all = predictions.places().count();
    let (right, first) = (all - predictions.missed().count(), predictions.right_at_first());
    let text = match right - first {
        _ if all == 0 => return Html::default(),
        0 => told!("Predictions: {right} of {all} right.", "预测：共 {all} 个，答对 {right} 个。"),
        _ => told!(
            "Predictions: {right} of {all} right, {first} at the first try.",
            "预测：共 {all} 个，答对 {right} 个，其中 {first} 个一次答对。"
        ),
    };
    html! { <p class="lesson-score">{ language.pick(text) }</p> }
}

/// The side ways from the last step. They share a row, which leaves a phone room for the text.
fn ways_from_end(app: &App, predictions: &Predictions, language: Language) -> Html {
    let ui = &app.state().ui;
    let retake = match predictions.missed().count() {
        _ if ui.presenting => None,
        0 => None,
        1 => Some(told!("Try the missed one again", "重做没答对的 1 个")),
        missed => Some(told!("Try the {missed} missed ones again", "重做没答对的 {missed} 个")),
    };
    html! {
        <div class="guide-outcome">
            if let Some(label) = retake { { side_way(&language.pick(label), "retake", act(app, lesson::retake)) } }
            if !ui.embedded { { side_way(language.of(word::EXPLORE), "explore", act(app, lesson::leave)) } }
        </div>
    }
}

fn step_text(lesson: &LessonState, run: &CurrentRun, language: Language) -> Html {
    let guess = lesson.guess(run).map(|guess| language.pick(word::your_guess(in_words(&guess, language))));
    html! {
        <>
            <div class="guide-text">{ prose(lesson.text(), language) }</div>
            if let Some(guess) = guess { <p class="faint">{ guess }</p> }
        </>
    }
}

/// A text with its paragraphs and lists.
fn prose(text: &Bilingual, language: Language) -> Html {
    paragraphs(language.either(text), &|line| with_values(line, language))
}

/// A text without its markup, to stand in a sentence.
pub(crate) fn in_words(text: &Bilingual, language: Language) -> String {
    code_spans(&plain(language.either(text))).into_iter().map(|(part, _)| part).collect()
}

/// A line whose values look as they do in the picture.
fn with_values(text: &str, language: Language) -> Html {
    if text.len() > LONGEST_MARKUP {
        return html! { { text } };
    }
    let one = |piece| match piece {
        Piece::Text(text) => html! { { for inline(text) } },
        Piece::Value(value) => Items { names: &[], language }.value(&value, false),
    };
    pieces(text).into_iter().map(one).collect()
}

/// What has been picked of two quorums, and a button for each node until both are complete.
fn picker(app: &App, picking: &Picking, run: &CurrentRun, language: Language) -> Html {
    let one = |node: &NodeId| {
        let (app, node) = (app.clone(), *node);
        let onclick = Callback::from(move |_: MouseEvent| lesson::pick(&app, node));
        let name = run.session().names().get(node.index()).cloned().unwrap_or_default();
        html! {
            <button type="button" class="button" {onclick} data-pick={name} aria-pressed={picking.has(node).to_string()}>
                { run.name(node) }
            </button>
        }
    };
    html! {
        <div class="lesson-do lesson-pick" role="group" aria-labelledby="lesson-picked">
            <p id="lesson-picked" role="status">{ language.pick(run.direction().renamed(&picking.status(run.session()), run.session())) }</p>
            if picking.is_complete() {
                { button(Some(Icon::Restart), language.of(word::PICK_AGAIN), act(app, lesson::pick_again)) }
            } else {
                { for picking.among().iter().map(one) }
            }
        </div>
    }
}

/// What came of a prediction. Above another question, its answer would be taken for the answer to that one.
fn feedback(outcome: &Outcome, is_above_question: bool, language: Language) -> Html {
    let answer = in_words(&outcome.answer, language);
    let (class, sign) = if outcome.right { ("outcome good", Icon::Check) } else { ("outcome other", Icon::Close) };
    let text = match (outcome.right, is_above_question) {
        (true, true) => told!("Your last prediction was right.", "你的上一个预测是对的。"),
        (false, true) => told!("The answer to the last question was: {answer}", "上一个问题的答案是：{answer}"),
        (true, false) => word::guess_right(answer),
        (false, false) => word::guess_wrong(answer),
    };
    html! {
        <>
            <p {class}>{ icon(sign) }<span>{ language.pick(text) }</span></p>
            if let Some(why) = &outcome.explanation { <div class="lesson-why">{ prose(why, language) }</div> }
        </>
    }
}

/// What the step asks for: one button, or its answers.
fn forward(app: &App, lesson: &LessonState, run: &CurrentRun, task: Task, language: Language) -> Option<Html> {
    let lead = |icon: Icon, label: &str, action: fn(&App)| {
        Forward { icon, ..Forward::to(label, "lesson-lead") }.on(act(app, action))
    };
    let predictions = &lesson.file.predictions;
    if predictions.is_after_retake(lesson.place()) {
        let label = if predictions.next_missed(lesson.place()).is_some() { NEXT_MISSED } else { TO_END };
        return lead(Icon::Forward, language.of(label), lesson::retake);
    }
    match task {
        Task::Read => lead(Icon::Forward, language.of(word::NEXT_STEP), lesson::go_on),
        Task::Watch if run.playing() => lead(Icon::Pause, language.of(word::PAUSE_RUN), lesson::go_on),
        Task::Watch => lead(Icon::Play, language.of(word::PLAY_RUN), lesson::go_on),
        Task::Pick => lead(Icon::Target, language.of(word::SHOW_ME), lesson::pick_rest),
        Task::Rerun => lead(Icon::Restart, language.either(&lesson.step().rerun.as_ref()?.label), lesson::skip),
        Task::Act => {
            lead(Icon::Target, &context_actions::asked(run, lesson.step().deeds.first()?, language), lesson::show_how)
        }
        Task::Predict => {
            let answers =
                (0..lesson.step().answers.len()).map(|place| answer(app, place, &lesson.answer(place, run), language));
            Some(html! { <div class="answers">{ for answers }</div> })
        }
        Task::Done => onward(app),
    }
}

fn answer(app: &App, place: usize, text: &Bilingual, language: Language) -> Html {
    let onclick = {
        let app = app.clone();
        Callback::from(move |_: MouseEvent| lesson::choose(&app, place))
    };
    let id = (place == 0).then_some(LEAD);
    html! {
        <button type="button" {id} class="button" {onclick} data-answer={place.to_string()}>
            <span>{ with_values(language.either(text), language) }</span>
        </button>
    }
}

/// Says that the run has left the lesson's course, if it has, and offers the ways back.
fn detour(app: &App, lesson: &LessonState, run: &CurrentRun, language: Language) -> Html {
    let (action, overdue) = (lesson.detour(run), lesson.is_overdue(run));
    if action.is_none() && !overdue {
        return Html::default();
    }
    html! {
        <div class="lesson-detour" role="status" data-detour={if overdue { "overdue" } else { "" }}>
            if let Some(event) = action {
                <p>{ language.pick(word::detour(describe::event(run, event, language))) }</p>
            }
            if overdue { <p>{ language.of(word::STEP_OVERDUE) }</p> }
            <div class="lesson-do">
                { button(Some(Icon::Undo), language.of(word::STEP_AGAIN), act(app, lesson::again)) }
                if overdue { { button(Some(Icon::StepOn), language.of(word::SKIP_STEP), act(app, lesson::skip)) } }
            </div>
        </div>
    }
}

/// The way forward from the end: on in the course, or else to the run itself.
fn onward(app: &App) -> Option<Html> {
    ways::forward(app, true).or_else(|| Forward::to(app.say(word::EXPLORE), "explore").on(act(app, lesson::leave)))
}
