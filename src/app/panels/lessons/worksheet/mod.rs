//! The page on which a teacher chooses problems, and prints them with their key.

mod problem;

use crate::app::actions::shell::dialog::close;
use crate::app::browser;
use crate::app::handle::App;
use crate::app::panels::shell::no_run;
use crate::app::panels::use_app;
use crate::app::panels::widgets::controls::act;
use crate::app::stage::printed::light_palette;
use crate::app::state::lessons::course::Listing;
use crate::app::state::lessons::worksheet::{MOST, MOST_OF_KIND, Worksheet};
use crate::app::state::shell::ui::Dialog;
use crate::locale::{Language, word};
use netsplit_teaching::address::Address;
use netsplit_teaching::practice::{Kind, Size};
use netsplit_text::{Words, told, words};
use problem::PrintedProblem;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

const PRINT_ONE: Words = words("Print a worksheet", "打印练习卷");
const PRINT: Words = words("Print", "打印");
const OTHERS: Words = words("Other problems", "换一批题");
const SIZE: Words = words("Size", "难度");
const SIZES: [Words; 3] = [
    words("Small: one step", "小题：一步"),
    words("Medium: a few steps", "中等：几步"),
    words("Large: as in an exam", "大题：考试难度"),
];
const CHOOSE: Words = words("Choose how many problems of each kind.", "请选择每种题型的题数。");
const NAME: Words = words("Name", "姓名");
const WHERE_TO_CHECK: Words = words(
    "To check an answer, open Netsplit, and add the problem's #practice/… to its address.",
    "要核对答案，请打开 Netsplit，在它的网址后面加上题目下方的 #practice/…。",
);
const KEY: Words = words("Answer key", "参考答案");

/// The link to the page.
pub(crate) fn link(app: &App) -> Html {
    let onclick = act(app, |app| close(app, Dialog::Gallery));
    html! { <a href={format!("#{}", Address::Worksheet)} {onclick} data-action="worksheet">{ app.say(PRINT_ONE) }</a> }
}

#[component]
pub(crate) fn WorksheetPage() -> Html {
    let app = use_app();
    let sheet = use_mut_ref(Worksheet::load);
    let posed = use_mut_ref(Vec::<PrintedProblem>::new);
    let fixed = use_memo((), |()| (Listing::built_in(), light_palette(app.state().ui.theme)));
    let render = use_force_update();
    let language = app.language();
    posed.borrow_mut().retain(|problem| problem.belongs_to(&sheet.borrow(), language));
    let (count, ready) = (sheet.borrow().kinds().len(), posed.borrow().len());
    {
        // One problem at a time, so that the browser can paint and take input between two.
        let (sheet, posed, fixed, render) = (sheet.clone(), posed.clone(), fixed.clone(), render.clone());
        use_effect(move || {
            let pose = move || {
                problem::pose_next(&sheet.borrow(), &mut posed.borrow_mut(), &fixed.1, language);
                render.force_update();
            };
            let pose = (ready < count).then(|| Closure::<dyn FnMut()>::new(pose));
            let timer = pose
                .as_ref()
                .and_then(|it| browser::window().set_timeout_with_callback(it.as_ref().unchecked_ref()).ok());
            move || {
                timer.into_iter().for_each(|timer| browser::window().clear_timeout_with_handle(timer));
                drop(pose);
            }
        });
    }
    // A choice of a count is for a kind, and one without a kind is the size.
    let choose = {
        let (sheet, render) = (sheet.clone(), render.clone());
        Callback::from(move |(kind, place): (Option<&'static Kind>, usize)| {
            let mut sheet = sheet.borrow_mut();
            match kind {
                Some(kind) => sheet.set_count(kind, place),
                None => sheet.size = Size::ALL[place.min(SIZES.len() - 1)],
            }
            sheet.store();
            drop(sheet);
            render.force_update();
        })
    };
    let draw_others = {
        let sheet = sheet.clone();
        act(&app, move |_| {
            sheet.borrow_mut().draw_others();
            sheet.borrow().store();
            render.force_update();
        })
    };
    let status = match count {
        _ if ready < count => language.of(word::LOADING).to_owned(),
        _ => language.pick(told!("Problems: {count} of at most {MOST}", "共 {count} 题，最多 {MOST} 题")),
    };
    let (sheet, posed, title) = (sheet.borrow(), posed.borrow(), language.of(Address::Worksheet.kind()));
    let sizes = SIZES.map(|size| language.of(size).to_owned()).to_vec();
    html! {
        <div class="worksheet" data-posed={(ready == count).then(|| count.to_string())}>
            { no_run::header(&app) }
            <main>
                <div class="worksheet-choice">
                    <h2>{ language.of(PRINT_ONE) }</h2>
                    <div class="worksheet-actions">
                        <button type="button" class="button primary" disabled={count == 0 || ready < count} data-action="print"
                            onclick={act(&app, |_| drop(browser::window().print()))}>{ language.of(PRINT) }</button>
                        <button type="button" class="button" disabled={count == 0} onclick={draw_others}>{ language.of(OTHERS) }</button>
                        <p class="faint" role="status">{ status }</p>
                    </div>
                    { select(language.of(SIZE), sizes, sheet.size as usize, SIZES.len(), choose.reform(|place| (None, place))) }
                    { kinds(&fixed.0, &sheet, &choose, language) }
                </div>
                <div class="worksheet-sheets" tabindex="0" role="region" aria-label={title}>
                    if count == 0 {
                        <p class="empty">{ language.of(CHOOSE) }</p>
                    } else {
                        <div class="paper" data-sheet="problems">
                            <div class="worksheet-head"><h2>{ title }</h2>{ language.of(NAME) }<span class="worksheet-line" /></div>
                            if problem::public_page().is_none() { <p class="faint">{ language.of(WHERE_TO_CHECK) }</p> }
                            <ol>{ for posed.iter().map(|problem| problem.task.clone()) }</ol>
                        </div>
                        <div class="paper" data-sheet="key">
                            <div class="worksheet-head"><h2>{ language.of(KEY) }</h2></div>
                            <ol>{ for posed.iter().map(|problem| problem.key.clone()) }</ol>
                        </div>
                    }
                </div>
            </main>
        </div>
    }
}

/// The count of each kind, by the chapters of Netsplit's course.
fn kinds(
    listing: &Listing,
    sheet: &Worksheet,
    choose: &Callback<(Option<&'static Kind>, usize)>,
    language: Language,
) -> Html {
    let mut chapters = Vec::new();
    for (place, section) in listing.course.sections.iter().enumerate() {
        let mut rows = Vec::new();
        for entry in listing.entries.iter().filter(|entry| entry.section == place) {
            let Ok(Address::Practice(kind)) = entry.address else { continue };
            let counts = (0..=MOST_OF_KIND).map(|count| count.to_string()).collect();
            let choose = choose.reform(move |count| (Some(kind), count));
            rows.push(select(language.of(kind.title), counts, sheet.count(kind), sheet.most(kind), choose));
        }
        let title = format!("{}. {}", place + 1, language.either(&section.title));
        chapters.push(html! { <fieldset><legend>{ title }</legend>{ for rows }</fieldset> });
    }
    chapters.into_iter().collect()
}

/// Options after the place `last` cannot be chosen.
fn select(label: &str, options: Vec<String>, chosen: usize, last: usize, choose: Callback<usize>) -> Html {
    let onchange = choose
        .reform(|event: Event| event.target_unchecked_into::<HtmlSelectElement>().selected_index().max(0) as usize);
    let option = |(place, text): (usize, String)| html! { <option selected={place == chosen} disabled={place > last}>{ text }</option> };
    html! { <label><span>{ label }</span><select class="field" {onchange}>{ for options.into_iter().enumerate().map(option) }</select></label> }
}
