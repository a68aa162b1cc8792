//! The guide of a problem: the question, the form, and after the answer why, and the ways on.

pub(crate) mod form;
pub(crate) mod tags;

use super::course::ways;
use super::notes::with_values;
use crate::app::actions::lessons::{course, practice};
use crate::app::handle::App;
use crate::app::icons::{Icon, icon};
use crate::app::panels::widgets::controls::act;
use crate::app::panels::widgets::guide::{Content, Forward, side_way};
use crate::app::state::lessons::practice::log::{self, IN_A_ROW, Log, MIXED, MIXED_RIGHT};
use crate::app::state::lessons::practice::{Mark, Origin, PracticeState};
use crate::app::state::lessons::progress;
use crate::locale::{Language, word};
use netsplit_teaching::address::Address;
use netsplit_teaching::lesson::plain;
use netsplit_text::{Bilingual, Words, told, words};
use yew::prelude::*;

const CHECK: Words = words("Check", "提交");
pub(super) const ANOTHER: Words = words("Another one", "再来一题");
const NEXT: Words = words("Next problem", "下一题");
const FIVE_MORE: Words = words("Five more", "再来五题");
const REVIEW_OVER: Words = words("That was all: back to the course", "复习完毕，返回课程");
const REPLAY: Words = words("Replay", "重放");
const PLAY_ON: Words = words("Play on by hand", "手动继续");
const DRAW_ON: Words = words("Go on drawing", "继续作图");
const SHOW_WHY: Words = words("Show why", "看看为什么");
const LESSON: Words = words("The lesson", "相关课程");
const IN_WORDS: Words = words("The figure in words", "图的文字说明");
const REPEATED: Words =
    words("You have answered this one before, so it does not count.", "这道题你已经答过，所以不计入。");

pub(crate) fn guide(app: &App) -> Content {
    let state = app.state();
    let Some(open) = &state.practice else { return Content::default() };
    let (problem, language) = (&open.problem, state.ui.language);
    let standing = open.origin.as_ref().map(|origin| Standing::of(origin, open));
    let words = html! {
        <div class="practice" data-mark={open.mark.as_ref().map(|mark| if mark.is_right { "right" } else { "wrong" })}>
            { for standing.as_ref().map(|standing| standing.line(language)) }
            <p class="guide-text practice-given">{ with_values(language.either(&problem.given), language) }</p>
            { form::form(app, open) }
            <div role="status">{ for open.mark.as_ref().map(|mark| feedback(open, mark, language)) }</div>
            if let Some(Origin { kind, .. }) = open.origin.as_ref().filter(|_| open.is_closed()) {
                <p class="practice-aside">{ with_values(language.of(kind.rule), language) }</p>
            }
            if !problem.figure_in_words.en.is_empty() {
                <details class="practice-aside">
                    <summary>{ language.of(IN_WORDS) }</summary>
                    { with_values(language.either(&problem.figure_in_words), language) }
                </details>
            }
        </div>
    };
    let title = plain(language.either(&problem.question)).replace('`', "");
    let Some(standing) = standing.filter(|_| open.is_closed()) else {
        let check = Forward { icon: Icon::Check, ..Forward::to(language.of(CHECK), "check") };
        let offers = html! { if open.origin.is_some() { <div class="guide-outcome">{ ways::skip(app) }</div> } };
        return Content { title, words, offers, forward: check.on(act(app, form::check)), ..Content::default() };
    };
    // Whoever has finished an item of the course goes on there, and can still take another problem.
    let leads_on = standing.is_done && state.course.current().is_some() && !state.ui.embedded;
    let again = app.say(standing.again);
    let offers = html! {
        <div class="guide-outcome">
            if !open.shows_why {
                { side_way(app.say(SHOW_WHY), "show-why", act(app, |app| practice::show(app, true))) }
            } else if !state.is_drawing() {
                { side_way(app.say(if state.run.playing() { word::PAUSE_RUN } else { REPLAY }), "replay", act(app, practice::replay)) }
            }
            { side_way(app.say(if state.is_drawing() { DRAW_ON } else { PLAY_ON }), "play-on", act(app, practice::play_on)) }
            if let Some(Origin { kind, .. }) = &open.origin {
                <a class="link" href={format!("#{}", kind.lesson)} data-action="lesson">{ language.of(LESSON) }</a>
            }
            if leads_on { { side_way(again, "another", act(app, practice::another)) } } else if open.origin.is_some() { { ways::skip(app) } }
        </div>
    };
    let forward = if leads_on {
        ways::forward(app, true)
    } else if standing.again == REVIEW_OVER {
        Forward::to(again, "course").on(act(app, course::show))
    } else {
        Forward::to(again, "another").on(act(app, practice::another))
    };
    let back = open.shows_why.then(|| act(app, |app| practice::show(app, false)));
    Content { title, words, offers, back, forward, ..Content::default() }
}

/// Whether the answer was right, the key if it was not, and why.
fn feedback(open: &PracticeState, mark: &Mark, language: Language) -> Html {
    let (problem, fields) = (&open.problem, open.problem.form.fields().len());
    let key = problem.form.write(problem.key());
    let right = (0..fields).filter(|place| open.is_field_right(*place) == Some(true)).count();
    let verdict = if mark.is_right {
        told!("Right.", "答对了。")
    } else if fields > 1 {
        told!("{right} of {fields} right.", "共 {fields} 个，答对 {right} 个。")
    } else if problem.right.len() > 1 {
        told!([key], "Not right. A right answer is: {key}.", "不对。正确答案如：{key}。")
    } else {
        told!([key], "Not right. The answer is: {key}.", "不对。答案：{key}。")
    };
    html! {
        <div class="practice-feedback" aria-current="true">
            <p class="practice-verdict">
                { icon(if mark.is_right { Icon::Check } else { Icon::Close }) }
                <span>{ with_values(language.either(&verdict), language) }</span>
            </p>
            if let Some(why) = &mark.why { <p>{ with_values(language.either(&why.sentence), language) }</p> }
            if open.work.is_repeated { <p class="practice-aside">{ language.of(REPEATED) }</p> }
        </div>
    }
}

/// How far the reader has come with the item that they work on.
struct Standing {
    /// A dot for each answer that counts, and an empty one for each that is still needed.
    dots: Vec<Option<bool>>,
    text: Bilingual,
    is_done: bool,
    /// The label of the button that brings the next problem.
    again: Words,
}

impl Standing {
    fn of(origin: &Origin, open: &PracticeState) -> Standing {
        let log = Log::load();
        let dots = |results: &[bool], count| (0..count).map(|place| results.get(place).copied()).collect();
        match origin.item {
            Address::Mixed(chapter) => {
                let all = log.mixed(chapter);
                let is_over = open.is_closed() && !all.is_empty() && all.len().is_multiple_of(MIXED);
                let round = &all[all.len() - if is_over { MIXED } else { all.len() % MIXED }..];
                let right = round.iter().filter(|is_right| **is_right).count();
                let text = match is_over {
                    true => told!("{right} of {MIXED} right", "{MIXED} 题答对 {right} 题"),
                    false => goal(&origin.item),
                };
                let again = if is_over { FIVE_MORE } else { NEXT };
                Standing { dots: dots(round, MIXED), text, is_done: is_over && right >= MIXED_RIGHT, again }
            }
            Address::Review => {
                let left = log.to_review(log::now()).len();
                let again = if left == 0 { REVIEW_OVER } else { NEXT };
                Standing {
                    dots: Vec::new(),
                    text: told!("Left to review: {left}", "还需复习：{left}"),
                    is_done: false,
                    again,
                }
            }
            Address::Problem(..) => {
                let is_done = progress::is_taken(&origin.item);
                Standing { dots: Vec::new(), text: goal(&origin.item), is_done, again: ANOTHER }
            }
            _ => {
                let row = log.in_a_row(origin.kind);
                let text = match row {
                    0..IN_A_ROW => told!("{row} of {IN_A_ROW} right in a row", "已连续答对 {row}/{IN_A_ROW} 题"),
                    _ => told!("Done: {IN_A_ROW} right in a row", "完成：连续答对 {IN_A_ROW} 题"),
                };
                Standing { dots: dots(&vec![true; row], IN_A_ROW), text, is_done: row >= IN_A_ROW, again: ANOTHER }
            }
        }
    }

    fn line(&self, language: Language) -> Html {
        let dot = |result: &Option<bool>| match result {
            Some(true) => html! { <i data-right="true">{ icon(Icon::Check) }</i> },
            Some(false) => html! { <i data-right="false">{ icon(Icon::Close) }</i> },
            None => html! { <i /> },
        };
        html! {
            <p class="practice-standing">
                <span aria-hidden="true">{ for self.dots.iter().map(dot) }</span>{ language.either(&self.text) }
            </p>
        }
    }
}

/// What finishes an item of practice.
pub(crate) fn goal(item: &Address) -> Bilingual {
    match item {
        Address::Practice(_) => told!("{IN_A_ROW} in a row", "连对 {IN_A_ROW} 题"),
        Address::Mixed(_) => told!("Get {MIXED_RIGHT} of {MIXED} right", "需答对 {MIXED} 题中的 {MIXED_RIGHT} 题"),
        _ => told!("1 problem", "1 题"),
    }
}
