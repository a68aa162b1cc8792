//! The ways into the course, and from the end of an item to the next.

use crate::app::actions::lessons::course;
use crate::app::handle::App;
use crate::app::panels::use_app;
use crate::app::panels::widgets::controls::act;
use crate::app::panels::widgets::guide::{Forward, side_way};
use crate::app::panels::widgets::loaded::use_loaded;
use crate::app::state::lessons::course::item::{self, Item};
use netsplit_parts::later;
use netsplit_teaching::address::Address;
use netsplit_teaching::course::Chapter;
use netsplit_teaching::lesson::of_protocol;
use netsplit_text::{Words, told, words};
use std::rc::Rc;
use yew::prelude::*;

const TO_COURSE: Words = words("Back to the course", "返回课程");
const IN_COURSE: Words = words("In the course", "在课程中");
const SKIP: Words = words("Skip it, and go on in the course", "跳过，继续课程");
const NEXT: Words = words("Next", "接下来");
const NEXT_IN_COURSE: Words = words("Next in the course", "课程的下一项");

/// The label of a button that opens the next item that is not done.
pub(crate) fn start_label(has_begun: bool) -> Words {
    if has_begun { words("Continue the course", "继续课程") } else { words("Start the course", "开始课程") }
}

/// The way forward from the end of what is open: to the next item, and after the last one to the list. A lesson that the
/// course lacks leads to the list, too. In another page, there is no course.
pub(crate) fn forward(app: &App, is_primary: bool) -> Option<Html> {
    let state = app.state();
    if state.ui.embedded {
        return None;
    }
    let Some(next) = state.course.next() else {
        return Forward { is_primary, ..Forward::to(app.say(TO_COURSE), "course") }.on(act(app, course::show));
    };
    let button = Forward { is_primary, ..Forward::to("", "next-item") };
    button.with(next_label(app, next, NEXT), act(app, move |app| course::enter(app, next)))
}

/// The way to the next item, where the foot of the guide leads elsewhere.
pub(crate) fn aside(app: &App) -> Html {
    let state = app.state();
    match state.course.next() {
        _ if state.ui.is_bare() || state.course.current().is_none() => Html::default(),
        None => side_way(app.say(TO_COURSE), "course", act(app, course::show)),
        Some(next) => {
            let onclick = act(app, move |app| course::enter(app, next));
            html! { <button type="button" class="link" data-action="next-item" {onclick}>{ next_label(app, next, NEXT_IN_COURSE) }</button> }
        }
    }
}

/// The way past a puzzle or a lab of the course. It is short, because the task needs the room.
pub(crate) fn skip(app: &App) -> Html {
    let state = app.state();
    match state.course.next().filter(|_| !state.ui.is_bare()) {
        Some(next) => side_way(app.say(SKIP), "skip-item", act(app, move |app| course::enter(app, next))),
        None => Html::default(),
    }
}

/// It names the next chapter where one begins, and else the next item.
fn next_label(app: &App, next: usize, start: Words) -> Html {
    let state = app.state();
    let (listing, language) = (&state.course.listing, state.ui.language);
    let entry = &listing.entries[next];
    if entry.place == 0 {
        let title = &listing.course.sections[entry.section].title;
        return language.pick(told!([title], "Next chapter: {title}", "下一章：{title}")).into();
    }
    item_label(app, next, start)
}

/// A word, and then the title of the item with this index.
pub(super) fn item_label(app: &App, index: usize, start: Words) -> Html {
    let address = app.state().course.listing.address(index).cloned();
    let title = address.and_then(|address| {
        later!(|address: Address| -> Html {
            html! { <ItemTitle {address} /> }
        })
    });
    html! { <>{ app.say(start) }{ for title }</> }
}

#[derive(Properties, PartialEq)]
struct Props {
    address: Address,
}

/// The item at an address, once it has loaded.
#[hook]
fn use_item(address: &Address) -> Option<Rc<Item>> {
    use_loaded(address.clone(), item::load)?.as_ref().clone().ok()
}

/// A colon and the title of an item.
#[component]
fn ItemTitle(Props { address }: &Props) -> Html {
    let language = use_app().language();
    let Some(item) = use_item(address) else { return Html::default() };
    let title = &item.summary.title;
    language.pick(told!([title], ": {title}", "：{title}")).replace('`', "").into()
}

#[component]
fn ItemLink(Props { address }: &Props) -> Html {
    let language = use_app().language();
    let Some(item) = use_item(address) else { return Html::default() };
    html! {
        <li><span class="course-kind">{ language.of(item.summary.kind) }</span>{ " " }<a href={format!("#{address}")}>{ language.either(&item.summary.title) }</a></li>
    }
}

/// The links from a protocol's article to its chapter, its lessons and its puzzles.
pub(crate) fn of_article(app: &App, protocol: &str) -> Html {
    let Some(chapter) = Chapter::of_protocol(protocol) else { return Html::default() };
    let addresses = [Address::Chapter(chapter)].into_iter().chain(of_protocol(protocol).filter_map(Address::of_lesson));
    html! {
        <nav class="in-course" aria-label={app.say(IN_COURSE)}>
            <h3>{ app.say(IN_COURSE) }</h3>
            <ul>{ for addresses.map(|address| html! { <ItemLink {address} /> }) }</ul>
        </nav>
    }
}
