//! What answers the question in the gallery's field: the hits, the best first, and the weak ones under a heading.

use crate::app::actions::gallery::search;
use crate::app::actions::shell::dialog::close;
use crate::app::actions::shell::visit;
use crate::app::browser;
use crate::app::browser::site_files;
use crate::app::handle::App;
use crate::app::panels::shell::help::has_plain_pages;
use crate::app::panels::use_app;
use crate::app::panels::widgets::controls::{act, through};
use crate::app::panels::widgets::loaded::use_loaded;
use crate::app::panels::widgets::markdown::with_code;
use crate::app::state::shell::command::Command;
use crate::app::state::shell::history_entry::{HistoryEntry, LeftSearch};
use crate::app::state::shell::ui::{Dialog, Shelf};
use crate::locale::word;
use netsplit_teaching::address::Address;
use netsplit_teaching::questions::{Answer, QuestionIndex, Tool};
use netsplit_text::{Words, told, words};
use std::cell::RefCell;
use std::ops::Range;
use std::rc::Rc;
use yew::prelude::*;

/// The files of all notes, lessons, puzzles, chapters and labs in one (`tools/xtask/src/scenarios.rs`).
const TEXTS: &str = "search.txt";
/// What stands before each of them. Its path follows without the ending, up to the end of the line.
const MARK: char = '\u{1e}';
/// So many hits are shown at a time.
const AT_A_TIME: usize = 8;

const NO_ANSWER: Words = words("No run or lesson answers that.", "没有运行或课程能回答这个问题。");
const PERHAPS_RELATED: Words = words("Perhaps related", "可能相关");
const TO_MANUAL: Words = words("Search the manual", "搜索手册");
const TO_COURSE: Words = words("Take the course", "学习课程");
const SHOW_MORE: Words = words("Show more", "显示更多");
const INCOMPLETE: Words = words(
    "The answers and lessons could not be loaded, so only titles and descriptions are searched. Check your connection.",
    "无法加载答案和课程，所以只搜索了标题和说明。请检查网络连接。",
);

struct Loaded {
    index: QuestionIndex,
    is_complete: bool,
}

thread_local! {
    /// The index takes a moment to build, so a complete one is kept for the whole visit.
    static KEPT: RefCell<Option<Rc<Loaded>>> = const { RefCell::new(None) };
}

async fn load() -> Rc<Loaded> {
    if let Some(kept) = KEPT.with_borrow(Clone::clone) {
        return kept;
    }
    let texts = site_files::built_in_text(TEXTS).await.unwrap_or_default();
    let files: Vec<(&str, &str)> = texts.split(MARK).skip(1).filter_map(|text| text.split_once('\n')).collect();
    let index = QuestionIndex::new(&|address| {
        let path = address.built_in_file()?;
        Some(files.iter().find(|(name, _)| path.strip_suffix(".toml") == Some(name))?.1)
    });
    let loaded = Rc::new(Loaded { index, is_complete: !files.is_empty() });
    if loaded.is_complete {
        KEPT.set(Some(loaded.clone()));
    }
    loaded
}

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub question: String,
}

#[component]
pub(super) fn SearchResults(Props { question }: &Props) -> Html {
    let app = use_app();
    let loaded = use_loaded((), |()| load()).map(|it| Rc::clone(&*it)).or_else(|| KEPT.with_borrow(Clone::clone));
    // A question, and its hit that gets the focus: the one that Back has come from, or the first that "Show more" has brought.
    let focused = use_state(|| {
        let first = app.state().ui.focuses_first_hit.then(|| LeftSearch { question: question.clone(), hit: 0 });
        first.or_else(|| HistoryEntry::current().search.filter(|left| left.question == *question))
    });
    {
        let app = app.clone();
        use_effect_with((), move |()| app.change_ui(|ui| ui.focuses_first_hit = false));
    }
    let place = focused.as_ref().filter(|it| it.question == *question).map_or(0, |it| it.hit);
    let count = (place / AT_A_TIME + 1) * AT_A_TIME;
    use_effect_with(((*focused).clone(), loaded.is_some()), |(focused, _)| {
        if let Some(focused) = focused {
            browser::focus(&hit_id(focused.hit));
        }
    });

    let Some(Loaded { index, is_complete }) = loaded.as_deref() else {
        return html! { <p class="empty">{ app.say(word::LOADING) }</p> };
    };
    let hits = index.search(question);
    let more = LeftSearch { question: question.clone(), hit: count };
    let show_more = Callback::from(move |_| focused.set(Some(more.clone())));
    let found = hits.len();
    let shown = found.min(count);
    let strong = hits[..shown].partition_point(|it| !it.is_weak);
    let list = |places: Range<usize>| {
        html! { <ol class="hits" onkeydown={arrow_keys()}>{ for places.map(|place| hit(&app, place, hits[place].answer)) }</ol> }
    };
    html! {
        <>
            <p class="hidden" role="status">{ app.language().pick(told!("Results: {found}", "结果：{found} 个")) }</p>
            if !is_complete { <p class="empty" data-incomplete="">{ app.say(INCOMPLETE) }</p> }
            if hits.is_empty() { { nothing(&app, question) } }
            if strong > 0 { { list(0..strong) } }
            if strong < shown {
                <section class="gallery-group" aria-labelledby="weak-hits">
                    <h3 id="weak-hits">{ app.say(PERHAPS_RELATED) }</h3>
                    { list(strong..shown) }
                </section>
            }
            if found > count {
                <button type="button" class="button" data-action="more-hits" onclick={show_more} onkeydown={arrow_keys()}>
                    { app.say(SHOW_MORE) }
                </button>
            }
        </>
    }
}

/// Up and down lead from the field through the hits.
fn arrow_keys() -> Callback<KeyboardEvent> {
    through(".dialog-body", ".gallery-search, [data-hit], [data-action=more-hits]")
}

/// In the field, Enter opens the first hit.
pub(super) fn field_keys() -> Callback<KeyboardEvent> {
    Callback::from(|event: KeyboardEvent| {
        // The Enter that has asked the question on the front page may still be held down.
        if event.key() == "Enter"
            && !event.repeat()
            && let Some(first) = browser::element(&hit_id(0))
        {
            // Or the key would also press the button that gets the focus back from the dialog.
            event.prevent_default();
            first.click();
        } else {
            arrow_keys().emit(event);
        }
    })
}

fn hit_id(place: usize) -> String {
    format!("hit-{place}")
}

fn hit(app: &App, place: usize, answer: &Answer) -> Html {
    let (language, fragment, kind, tool) = (app.language(), answer.fragment(), answer.kind, answer.tool);
    let has_thumbnail = tool.is_none()
        && matches!(
            answer.address,
            Address::Scenario(_) | Address::Lesson(_) | Address::Puzzle(_) | Address::Chapter(_) | Address::Theory(_)
        );
    let onclick = act(app, move |app| {
        search::remember(app, place);
        close(app, Dialog::Gallery);
        visit::go_to_fragment(app, &fragment);
        if let Some(tool) = tool {
            command(tool).run(app);
        }
    });
    // The Enter that has asked the question on the front page may still be held down.
    let onkeydown = Callback::from(|event: KeyboardEvent| {
        if event.key() == "Enter" && event.repeat() {
            event.prevent_default();
        }
    });
    html! {
        <li key={format!("{} {tool:?}", answer.address)}><button type="button" class="card" id={hit_id(place)} {onclick} {onkeydown} data-hit={answer.address.to_string()}>
            <span class="card-text">
                <span class="card-title">{ with_code(language.either(&answer.question)) }</span>
                <span class="card-watch">{ with_code(language.either(&answer.text)) }</span>
                <span class="card-note">{ language.of(kind) }</span>
            </span>
            if has_thumbnail { <canvas class="thumbnail" aria-hidden="true" data-thumbnail={answer.address.to_string()} /> }
        </button></li>
    }
}

fn command(tool: Tool) -> Command {
    match tool {
        Tool::ChangeRule => Command::ChangeRule,
        Tool::Break => Command::Break,
        Tool::Hunt => Command::Hunt,
        Tool::Write => Command::Write,
        Tool::NewScenario => Command::NewScenario,
        Tool::OpenLog => Command::OpenLog,
        Tool::Share => Command::Share,
        Tool::Save => Command::SaveRun,
        Tool::Present => Command::Present,
        Tool::Performance => Command::Performance,
        Tool::Labs => Command::Labs,
    }
}

fn nothing(app: &App, question: &str) -> Html {
    let search = app.language().told("read/search.html", "read/zh/search.html");
    let manual = format!("{search}?q={}", String::from(js_sys::encode_uri_component(question)));
    let to_course = act(app, |app| app.change_ui(|ui| ui.shelf = Shelf::Course));
    html! {
        <div class="empty" data-no-answer="">
            <p>{ app.say(NO_ANSWER) }</p>
            <div class="gallery-actions">
                if has_plain_pages() { <a class="button" href={manual} target="_blank">{ app.say(TO_MANUAL) }</a> }
                <button type="button" class="button" data-action="to-course" onclick={to_course}>{ app.say(TO_COURSE) }</button>
            </div>
        </div>
    }
}
