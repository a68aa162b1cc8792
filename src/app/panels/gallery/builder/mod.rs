//! The dialog that builds a scenario: a form beside the file.

mod field;
mod network;
mod protocol;
mod ruler;
mod timeline;
mod workloads;

use super::logs;
use crate::app::actions::gallery::builder::{self, MISTAKE};
use crate::app::actions::labs::work;
use crate::app::browser;
use crate::app::handle::App;
use crate::app::icons::{Icon, icon};
use crate::app::panels::editor::drafts;
use crate::app::panels::use_app;
use crate::app::panels::widgets::code_field::CodeField;
use crate::app::panels::widgets::controls::{Tab, tabs};
use crate::app::panels::widgets::dialog::{Frame, head};
use crate::app::state::editor::codemirror::{self, Edit};
use crate::app::state::editor::offsets::rest_of_line;
use crate::app::state::editor::settings::{Diagnostic, Mode, Settings, Severity};
use crate::app::state::gallery::builder::changes::Adapted;
use crate::app::state::gallery::builder::format::Format;
use crate::app::state::gallery::builder::{BuilderState, path};
use crate::app::state::shell::ui::Dialog;
use crate::locale::{Language, Localise, word};
use field::Form;
use netsplit_protocols::{Words, words};
use wasm_bindgen::JsCast;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The id of the file's text.
const FILE: &str = "builder-file";

const FORM: Words = words("Form", "表单");
const NOT_TOML: Words = words(
    "The form waits until the file is valid TOML again. Mend the file, or undo.",
    "文件恢复为有效的 TOML 之后才能使用表单。请修改文件，或撤销。",
);
const MOVED_SITES: Words =
    words("The sites have changed, because this protocol has other nodes.", "此协议的节点不同，因此站点已改变。");
const SAVE: Words = words("Save the file", "保存文件");

#[component]
pub(crate) fn Builder() -> Html {
    let app = use_app();
    let is_open = app.state().ui.dialog == Some(Dialog::Builder);
    let title = if app.state().builder.is_new { word::NEW_SCENARIO } else { word::EDIT_SCENARIO };
    html! { <Frame of={Dialog::Builder} label={app.say(title)}>if is_open { <Views {title} /> }</Frame> }
}

#[derive(Properties, PartialEq)]
struct ViewsProps {
    title: Words,
}

/// Form and file: side by side, or as tabs on a small screen.
#[component]
fn Views(ViewsProps { title }: &ViewsProps) -> Html {
    let app = use_app();
    let shows_file = use_state(|| false);
    let asked = app.clone();
    use_effect(move || give_focus(&asked));
    let state = app.state();
    let language = state.ui.language;
    let choices = [
        Tab { id: false, label: language.of(FORM).into(), panel: "builder-form" },
        Tab { id: true, label: language.of(word::SCENARIO_FILE).into(), panel: FILE },
    ];
    let show = {
        let shows_file = shows_file.clone();
        Callback::from(move |file| shows_file.set(file))
    };
    html! {
        <>
            { head(&app, Dialog::Builder, *title, tabs(language.of(*title), &choices, *shows_file, show.clone())) }
            <div class="builder-views" data-shows={if *shows_file { "file" } else { "form" }}>
                <div class="dialog-body builder-form" id="builder-form">{ form(&app, &state.builder, language) }</div>
                { file(&app, &state.builder) }
            </div>
            { foot(&app, &state.builder, show) }
        </>
    }
}

/// Gives the focus to the element that an action has named, ready to be typed over. In the file it marks the mistake.
fn give_focus(app: &App) {
    let Some(id) = app.borrow_mut().and_then(|mut state| state.builder.focus.take()) else { return };
    let Some(element) = browser::element(&id).filter(|_| browser::focus(&id)) else { return };
    if let Some(input) = element.dyn_ref::<HtmlInputElement>() {
        input.select();
    }
    let place = app.state().builder.error.as_ref().map(|error| (error.line, error.column));
    if let (Some(place), FILE) = (place, &*id) {
        let span = rest_of_line(&app.state().builder.text, place);
        codemirror::select(FILE, span);
    }
}

fn form(app: &App, state: &BuilderState, language: Language) -> Html {
    let is_stale = state.document().is_none();
    let sections = state.form.as_deref().map(|(document, outline)| {
        let form = Form { app, language, document, outline, wrong: state.wrong_at().zip(state.error.as_ref()) };
        let all = [protocol::section, network::section, network::sites, timeline::section, workloads::section, story];
        all.into_iter().map(|section| section(&form)).collect::<Html>()
    });
    html! {
        <>
            if is_stale { <p class="builder-stale">{ language.of(NOT_TOML) }</p> }
            <fieldset disabled={is_stale} aria-label={language.of(FORM)}>{ for sections }</fieldset>
        </>
    }
}

fn story(form: &Form) -> Html {
    // The page shows the Chinese text to those who read Chinese, if there is one.
    let is_chinese = form.language == Language::Zh && form.document.get(&path!["zh"]).is_some();
    let place = |key: &str| if is_chinese { path!["zh", key].to_vec() } else { path![key].to_vec() };
    let content = html! {
        <>
            { form.input(&place("title"), form.say(words("Title", "标题")), Format::Text, "") }
            { form.area(&place("watch"), form.say(words("Note", "说明")), form.say(words("What should readers watch for?", "读者应当注意什么？"))) }
        </>
    };
    form.section(words("For readers", "给读者"), &["title", "watch", "zh"], content)
}

fn file(app: &App, state: &BuilderState) -> Html {
    let (reading, typing, dropping, restoring) = (app.clone(), app.clone(), app.clone(), app.clone());
    let text = Callback::from(move |()| reading.state().builder.text.clone());
    let on_edit = Callback::from(move |edit: Edit| builder::put(&typing, edit.text, Some(FILE.to_owned())));
    let on_file = Callback::from(move |file| work::load_or(&dropping, file, logs::open_dropped));
    let mistake = state.error.iter().map(|error| {
        let span = rest_of_line(&state.text, (error.line, error.column));
        Diagnostic::new(Severity::Error, span, app.language().either(&error.misread.localise()))
    });
    let label = app.say(word::SCENARIO_FILE);
    let settings =
        Settings { mode: Mode::Form, label: label.to_owned(), diagnostics: mistake.collect(), ..Settings::default() };
    let restore = Callback::from(move |text| builder::put(&restoring, text, None));
    html! {
        <div class="builder-file">
            <h3>{ label }</h3>
            <CodeField id={FILE} {text} {settings} {on_edit} {on_file} />
            { drafts::file_versions(app, &state.text, &state.original, &restore) }
            { drafts::unstored(app) }
        </div>
    }
}

/// What is wrong or was removed, and the buttons. `show` brings the file into view.
fn foot(app: &App, state: &BuilderState, show: Callback<bool>) -> Html {
    let language = app.language();
    let click = |act: fn(&App)| {
        let app = app.clone();
        Callback::from(move |_: MouseEvent| act(&app))
    };
    let said = match &state.error {
        Some(error) => {
            let app = app.clone();
            let onclick = Callback::from(move |_: MouseEvent| {
                show.emit(true);
                builder::focus(&app, FILE.to_owned());
            });
            html! {
                <p class="wrong" data-builder-error="">
                    <button type="button" class="link" id={MISTAKE} {onclick}>{ language.pick(word::line_column(error.line, error.column)) }</button>
                    { " " }{ language.either(&error.misread.localise()) }
                </p>
            }
        }
        None => Html::default(),
    };
    let Adapted { dropped, moved_sites } = &state.adapted;
    let save = click(|app| browser::save("scenario.toml", "application/toml", &app.state().builder.text));
    html! {
        <div class="builder-foot">
            <div class="builder-said" role="status">
                { said }
                if !dropped.is_empty() { <p>{ language.pick(word::dropped_places(dropped.join(", "))) }</p> }
                if *moved_sites { <p>{ language.of(MOVED_SITES) }</p> }
            </div>
            <button type="button" class="button" disabled={!state.can_undo()} onclick={click(|app| app.change(|state| state.builder.undo()))}>
                { icon(Icon::Undo) }<span>{ language.of(word::UNDO_TYPING) }</span>
            </button>
            <button type="button" class="button" onclick={save}>{ icon(Icon::Save) }<span>{ language.of(SAVE) }</span></button>
            <button type="button" class="button primary" data-action="run-built" onclick={click(builder::run)}>
                { icon(Icon::Play) }<span>{ language.of(word::RUN_IT) }</span>
            </button>
        </div>
    }
}
