//! The list of a course, with the reader's progress. Its files load when it is shown, and say their own titles.

use super::ways::start_label;
use crate::app::actions::lessons::course;
use crate::app::actions::shell::dialog::close;
use crate::app::actions::shell::visit;
use crate::app::handle::App;
use crate::app::icons::{Icon, icon};
use crate::app::panels::lessons::{practice, worksheet};
use crate::app::panels::shell::help::has_plain_pages;
use crate::app::panels::use_app;
use crate::app::panels::widgets::controls::act;
use crate::app::panels::widgets::guide::side_way;
use crate::app::panels::widgets::loaded::use_loaded;
use crate::app::panels::widgets::markdown::with_code;
use crate::app::state::lessons::course::item::{Goal, Item};
use crate::app::state::lessons::course::{Entry, Listing, order_to_continue};
use crate::app::state::lessons::practice::log::{self, Log};
use crate::app::state::lessons::progress::is_only_shown;
use crate::app::state::shell::ui::Dialog;
use crate::locale::{Language, word};
use futures::future::join_all;
use netsplit_run::course::Section;
use netsplit_teaching::address::{Address, List, Summary};
use netsplit_text::{Words, told, words};
use std::rc::Rc;
use yew::prelude::*;

const TO_OURS: Words = words("Go to Netsplit's own course", "转到 Netsplit 自带的课程");
const TO_TEACHERS: Words = words("Back to your teacher's course", "返回老师的课程");
const AS_BOOK: Words = words("Read the chapters as plain pages", "以普通网页阅读各章");
const ADAPT: Words = words("Adapt it for your class", "为你的班级改编（英文）");
const NOTHING_DUE: Words = words(
    "Nothing to review. Missed problems come back here, and all others after a week.",
    "暂无需要复习的内容。答错的题会回到这里，其余的一周后再来。",
);
/// In a course with more items, only the reader's section is unfolded.
const MOST_UNFOLDED: usize = 20;

/// The course that the reader follows, with the way to the other one.
pub(crate) fn open_course(app: &App) -> Html {
    let state = app.state();
    let listing = state.course.listing.clone();
    let other = match (&listing.path, state.course.teachers.clone()) {
        (Some(_), _) => {
            Some(side_way(app.say(TO_OURS), "other-course", act(app, |app| course::choose(app, Listing::built_in()))))
        }
        (None, Some(path)) => {
            let onclick = act(app, move |app| course::return_to(app, path.clone()));
            Some(side_way(app.say(TO_TEACHERS), "other-course", onclick))
        }
        (None, None) => None,
    };
    let has_links = listing.path.is_none() && has_plain_pages();
    html! {
        <>
            if let Some(other) = other { <p class="course-links">{ other }</p> }
            <CourseList key="list" {listing} is_followed=true />
            <p class="course-links">
                if has_links {
                    <a href={app.language().told("read/index.html#course", "read/zh/index.html#course")} target="_blank">{ app.say(AS_BOOK) }</a>
                    <a href="read/teaching.html#adapt-our-course" target="_blank">{ app.say(ADAPT) }</a>
                }
                { worksheet::link(app) }
            </p>
        </>
    }
}

#[component]
pub(crate) fn Labs() -> Html {
    let language = use_app().language();
    let loaded = use_loaded((), async |()| Listing::of_labs().await.map(Rc::new));
    match loaded.as_deref() {
        None => html! { <p class="empty">{ language.of(word::LOADING) }</p> },
        Some(Err(reason)) => html! { <p class="wrong" role="alert">{ reason.told(language) }</p> },
        Some(Ok(listing)) => html! { <CourseList listing={listing.clone()} is_followed=false /> },
    }
}

#[derive(Properties, PartialEq)]
pub(crate) struct PartProps {
    pub list: List,
}

/// The items of one kind in Netsplit's course.
#[component]
pub(crate) fn Part(props: &PartProps) -> Html {
    let listing = use_memo(props.list, |list| Listing::new(None, list.in_course()));
    html! { <CourseList {listing} is_followed=false /> }
}

#[derive(Properties, PartialEq)]
struct Props {
    listing: Rc<Listing>,
    /// Whether it is the course that the reader follows.
    is_followed: bool,
}

#[component]
fn CourseList(props @ Props { listing, is_followed }: &Props) -> Html {
    let app = use_app();
    let language = app.language();
    // A course that is opened again has the same list, but its files may have changed.
    let key = (Rc::as_ptr(listing), listing.clone());
    let items = use_loaded(key, async |(_, listing)| join_all(listing.entries.iter().map(Entry::load)).await);
    let Some(items) = items else { return html! { <p class="empty">{ language.of(word::LOADING) }</p> } };
    let is_done = |index: usize| items[index].as_ref().is_ok_and(|item| item.is_done(&listing.entries[index].fragment));
    let done = Vec::from_iter((0..items.len()).map(is_done));
    let entered = app.state().course.entered.filter(|_| *is_followed);
    let next = order_to_continue(items.len(), entered).find(|index| items[*index].is_ok() && !done[*index]);
    let marked = app.state().course.current().filter(|_| *is_followed).or(next);
    let progress = |indices: &[usize]| {
        let count = indices.iter().filter(|index| items[**index].is_ok()).count();
        (indices.iter().filter(|index| done[**index]).count(), count)
    };
    let all = Vec::from_iter(0..items.len());
    let section = |place: usize| {
        let indices = Vec::from_iter(all.iter().copied().filter(|index| listing.entries[*index].section == place));
        let is_short = items.len() <= MOST_UNFOLDED || listing.course.sections.len() == 1;
        let is_open = is_short || marked.is_some_and(|index| indices.contains(&index));
        let status = match progress(&indices) {
            (0, _) => String::new(),
            (done, count) if done == count => language.of(word::TAKEN).to_owned(),
            (done, count) => language.pick(told!("{done} of {count}", "{done} / {count}")),
        };
        let one = |index: &usize| match &items[*index] {
            Ok(item) => row(&app, props, *index, item, marked == Some(*index)),
            Err(reason) => html! { <li class="wrong">{ reason.told(language) }</li> },
        };
        let Section { title, about, .. } = &listing.course.sections[place];
        html! {
            <details class="course-section" open={is_open}>
                <summary>
                    <b>{ place + 1 }</b>{ " " }<span>{ language.either(title) }</span>{ " " }<small>{ status }</small>{ icon(Icon::Down) }
                </summary>
                if !about.en.is_empty() { <p>{ language.either(about) }</p> }
                <ol>{ for indices.iter().map(one) }</ol>
            </details>
        }
    };
    let (finished, count) = progress(&all);
    let summary = told!("{finished} of {count} done", "已完成 {finished} 项，共 {count} 项");
    let go_on = next.filter(|_| *is_followed).and_then(|index| {
        let title = &items[index].as_ref().ok()?.summary.title;
        let label = match finished {
            0 if entered.is_none() => language.of(start_label(false)).to_owned(),
            _ => language.pick(told!([title], "Continue: {title}", "继续：{title}")).replace('`', ""),
        };
        let onclick = act(&app, move |app| course::enter(app, index));
        Some(html! { <button type="button" class="button primary" data-action="continue-course" {onclick}>{ label }</button> })
    });
    html! {
        <div class="course">
            <h3>{ language.either(&listing.course.title) }{ " " }<span class="gallery-summary">{ language.either(&summary) }</span></h3>
            <p class="card-watch">{ language.either(&listing.course.about) }</p>
            <div class="course-ways">{ for go_on }if *is_followed { { review(&app) } }</div>
            <div class="course-sections">{ for (0..listing.course.sections.len()).map(section) }</div>
        </div>
    }
}

/// The way to the review, once the reader has answered a problem.
fn review(app: &App) -> Html {
    let log = Log::load();
    let label = match log.to_review(log::now()).len() {
        _ if log.is_empty() => return Html::default(),
        0 => return html! { <span class="faint">{ app.say(NOTHING_DUE) }</span> },
        1 => told!("Review: 1 kind of problem", "复习：1 种题型"),
        kinds => told!("Review: {kinds} kinds of problem", "复习：{kinds} 种题型"),
    };
    let onclick = act(app, |app| visit::go_to(app, &Address::Review));
    html! { <button type="button" class="button" data-action="review" {onclick}>{ app.language().pick(label) }</button> }
}

fn row(app: &App, Props { listing, is_followed }: &Props, index: usize, item: &Item, is_marked: bool) -> Html {
    let (language, is_followed) = (app.language(), *is_followed);
    // The link itself opens the item, also in another tab.
    let onclick = act(app, move |app| {
        if is_followed {
            app.change(|state| state.course.enter(index));
        }
        close(app, Dialog::Gallery);
    });
    let (fragment, Summary { kind, title, about, .. }) = (&listing.entries[index].fragment, &item.summary);
    html! {
        <li><a class="course-item" href={format!("#{fragment}")} {onclick} aria-current={is_marked.then_some("true")}>
            <span class="course-kind">{ language.of(*kind) }</span>
            <span class="card-text">
                <span class="card-title">{ with_code(language.either(title)) }</span>
                <span class="card-watch clamped">{ language.either(about) }</span>
            </span>
            { item_status(item, item.is_done(fragment), language) }
        </a></li>
    }
}

/// Whether an item is done, or how much there is to do.
fn item_status(item: &Item, is_done: bool, language: Language) -> Html {
    if is_only_shown(&item.address) {
        return html! { <span class="course-status">{ language.of(words("Shown", "已演示")) }</span> };
    }
    let mut earlier = 0;
    let amount = match &item.goal {
        Goal::Pass(exam, all) => {
            let passed = exam.passed().levels.min(*all);
            earlier = if is_done { 0 } else { exam.passed().earlier };
            language.pick(told!("{passed} of {all} levels", "已通过 {passed}/{all} 级"))
        }
        _ if is_done => language.of(word::TAKEN).to_owned(),
        Goal::Take(minutes) => language.pick(word::minutes(minutes)),
        Goal::Answer => language.pick(practice::goal(&item.address)),
        Goal::Open => String::new(),
    };
    html! {
        <>
            <span class={classes!("course-status", is_done.then_some("done"))}>if is_done { { icon(Icon::Check) } }{ amount }</span>
            if earlier > 0 { <span class="card-note">{ language.pick(word::passed_earlier(earlier)) }</span> }
        </>
    }
}
