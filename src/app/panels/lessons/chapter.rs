//! The guide of a chapter's reading: the list of its parts, and the text of the open one.

use super::course::ways;
use super::notes::with_values;
use crate::app::actions::lessons::chapter;
use crate::app::handle::App;
use crate::app::panels::shell::help::has_plain_pages;
use crate::app::panels::widgets::controls::act;
use crate::app::panels::widgets::guide::{Content, Forward, Progress, Step, open_step, steps};
use crate::app::panels::widgets::markdown::{inline_in, paragraphs};
use crate::app::state::lessons::chapter::OpenChapter;
use crate::locale::word;
use netsplit_run::chapter::Part;
use netsplit_text::{Words, words};
use yew::prelude::*;

const IN_FIGURE: Words = words("In the figure: ", "图中：");
const AS_PAGE: Words = words("Read it on one page, with its sources and articles", "在一页中阅读，并查看出处和文章");

pub(crate) fn guide(app: &App) -> Content {
    let state = app.state();
    let Some(open) = &state.chapter else { return Content::default() };
    let language = state.ui.language;
    let step = |(place, part): (usize, &Part)| Step {
        progress: Progress::of(place, open.place),
        caption: language.either(&part.caption).into(),
        body: (place == open.place).then(|| text(app, open, part)),
        onclick: Some(open_step(app, place, chapter::go_to)),
    };
    let forward = match open.is_at_end() {
        true => ways::forward(app, true),
        false => Forward::to(app.say(word::NEXT_STEP), "next-part").on(act(app, |app| chapter::turn(app, true))),
    };
    Content {
        title: language.either(&open.reading.title).to_owned(),
        words: html! {
            <div class="lesson-said" aria-live="polite" data-chapter={open.chapter.name} data-part={(open.place + 1).to_string()}>
                { steps(open.reading.parts.iter().enumerate().map(step)) }
            </div>
        },
        back: (open.place > 0).then(|| act(app, |app| chapter::turn(app, false))),
        // In another page the last part leads nowhere, but needs its way back.
        forward: forward.or(Some(Html::default())),
        ..Content::default()
    }
}

/// The sentence of the figure follows its run, which the reader can play.
fn text(app: &App, open: &OpenChapter, part: &Part) -> Html {
    let state = app.state();
    let language = state.ui.language;
    let plain = language.told("read/", "read/zh/");
    let page = format!("{plain}chapters/{}.html", open.chapter.name);
    let articles = has_plain_pages().then(|| format!("{plain}protocols/"));
    html! {
        <>
            <div class="guide-text">{ paragraphs(language.either(&part.text), &|line| inline_in(articles.as_deref(), line).into_iter().collect()) }</div>
            if let Some(note) = state.run.directing_note() {
                <p class="figure-words">{ app.say(IN_FIGURE) }{ with_values(language.either(&note.text), language) }</p>
            }
            if open.is_at_end() && has_plain_pages() { <a class="as-page" href={page} target="_blank">{ app.say(AS_PAGE) }</a> }
        </>
    }
}
