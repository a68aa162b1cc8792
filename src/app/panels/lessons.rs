//! The list of lessons. Their files load when the list is shown.

use super::controls::button;
use super::use_app;
use crate::app::actions::dialog::close;
use crate::app::actions::lesson;
use crate::app::icons::{Icon, icon};
use crate::app::ui::Dialog;
use crate::app::{address, progress};
use crate::locale::{Language, word};
use netsplit_scenario::file;
use netsplit_scenario::lesson::{Lesson, Written};
use netsplit_study::lesson::NAMES;
use netsplit_study::search::Search;
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

type Shelf = Vec<(&'static str, Lesson<Written>)>;

#[derive(Properties, PartialEq)]
pub(super) struct LessonsProps {
    /// Only those that answer this.
    #[prop_or_default]
    pub search: Option<Search>,
    /// Nothing else answers the search: if no lesson does either, the list says so.
    #[prop_or_default]
    pub alone: bool,
}

#[component]
pub(super) fn Lessons(props: &LessonsProps) -> Html {
    let app = use_app();
    let language = app.language();
    let shelf = use_state(|| None::<Rc<Shelf>>);
    let tries = use_state(|| 0);
    {
        let shelf = shelf.clone();
        use_effect_with(*tries, move |_| {
            spawn_local(async move { shelf.set(Some(Rc::new(load().await))) });
        });
    }
    let found = |(_, (_, of)): &(usize, &(&str, Lesson<Written>))| {
        props.search.as_ref().is_none_or(|search| search.fits(&texts(of)))
    };
    if props.search.is_some() && !shelf.iter().any(|shelf| shelf.iter().enumerate().any(|it| found(&it))) {
        return html! { if props.alone && shelf.is_some() { <p class="empty">{ language.of(word::NOTHING_FOUND) }</p> } };
    }
    let Some(lessons) = &*shelf else { return html! { <p class="empty">{ language.of(word::LOADING) }</p> } };
    if lessons.is_empty() {
        let again = {
            let tries = tries.clone();
            Callback::from(move |_: MouseEvent| tries.set(*tries + 1))
        };
        return html! {
            <div class="empty">
                <p>{ language.of(word::LESSON_UNREACHABLE) }</p>
                { button(Some(Icon::Restart), language.of(word::TRY_AGAIN), again) }
            </div>
        };
    }
    let card = |(place, (name, of)): (usize, &(&'static str, Lesson<Written>))| {
        let onclick = {
            let (app, name) = (app.clone(), *name);
            Callback::from(move |_: MouseEvent| {
                close(&app, Dialog::Gallery);
                lesson::open(&app, name, 0);
            })
        };
        html! {
            <li><button type="button" class="card" {onclick} data-lesson-card={*name}>
                <span class="card-title">{ format!("{}. {}", place + 1, language.either(&of.title)) }</span>
                <span class="card-watch">{ language.either(&of.about) }</span>
                { note(of, lessons, progress::is_taken(&address::of_built_in(name)), language) }
            </button></li>
        }
    };
    let cards = html! { <ol class="cards">{ for lessons.iter().enumerate().filter(found).map(card) }</ol> };
    if props.search.is_none() {
        return cards;
    }
    html! { <section class="gallery-group"><h3>{ language.of(word::LESSONS) }</h3>{ cards }</section> }
}

/// All that a search looks at, in both languages.
fn texts(lesson: &Lesson<Written>) -> String {
    let texts = [&lesson.title, &lesson.about].into_iter().chain(lesson.steps.iter().map(|step| &step.text));
    texts.map(|text| format!("{} {}", text.en, text.zh)).collect::<Vec<_>>().join("\n")
}

/// How long a lesson takes, what should come before it, and whether somebody has taken it.
fn note(of: &Lesson<Written>, all: &Shelf, taken: bool, language: Language) -> Html {
    let minutes = language.pick(word::minutes(of.minutes));
    let before = all.iter().enumerate().filter(|(_, (name, _))| of.after.iter().any(|it| it == name));
    let before: Vec<String> = before.map(|(place, _)| (place + 1).to_string()).collect();
    let after = (!before.is_empty()).then(|| language.pick(word::after_lesson(before.join(", "))));
    html! {
        <span class="card-note">
            if taken { { icon(Icon::Check) }{ language.of(word::TAKEN) }{ " · " } }
            { minutes }{ for after.map(|after| format!(" · {after}")) }
        </span>
    }
}

async fn load() -> Shelf {
    let mut shelf = Vec::new();
    for name in NAMES {
        let read = lesson::load(name).await.and_then(|text| file::lesson(&text).ok());
        shelf.extend(read.map(|lesson| (*name, lesson)));
    }
    shelf
}
