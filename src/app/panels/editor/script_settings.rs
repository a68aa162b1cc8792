//! The settings that a script declares, as fields in the tab Rules.

use crate::app::actions::editor::script;
use crate::app::panels::use_app;
use crate::app::panels::widgets::markdown::inline;
use crate::app::state::playing::run::CurrentRun;
use crate::locale::{ErrorMessage, Language, word};
use netsplit_run::Tree;
use netsplit_run::script::design;
use netsplit_script::{Setting, Value};
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

/// The value that the scenario gives a setting, as people write it.
fn given(run: &CurrentRun, setting: &Setting) -> Option<String> {
    match run.session().scenario().config.get(setting.name)? {
        Tree::Int(number) => Some(format!("{number}{}", if setting.is_time { "ms" } else { "" })),
        Tree::Bool(truth) => Some(truth.to_string()),
        Tree::Text(text) => Some(text.clone()),
        Tree::List(_) | Tree::Map(_) => None,
    }
}

/// What was written, as a value of the setting's type. Anything else stays a text, and the script says what it expects.
fn parsed(default: &Value, written: &str) -> Tree {
    let typed = match default {
        Value::Text(_) => None,
        _ => written.parse().map(Tree::Int).or(written.parse().map(Tree::Bool)).ok(),
    };
    typed.unwrap_or_else(|| Tree::Text(written.to_owned()))
}

/// A field for each setting of the script, if it has any.
pub(crate) fn settings(run: &CurrentRun, language: Language) -> Html {
    let Some(design) = design(run.session().scenario()).filter(|it| !it.settings.is_empty()) else {
        return Html::default();
    };
    let one = |setting: &Setting| {
        let value = given(run, setting).unwrap_or_else(|| setting.written());
        html! { <Field key={setting.name} setting={setting.clone()} {value} /> }
    };
    html! {
        <section class="part"><h3>{ language.of(word::SCRIPT_SETTINGS) }</h3>
            <p class="faint">{ language.of(word::SCRIPT_SETTINGS_HOW) }</p>
            <ul class="script-settings">{ for design.settings.iter().map(one) }</ul>
        </section>
    }
}

/// Says which settings and bugs the scenario sets. Whoever changes such a default in the text would wonder why nothing happens.
pub(super) fn overrides(run: &CurrentRun, language: Language) -> Html {
    let scenario = run.session().scenario();
    let Some(design) = design(scenario) else { return Html::default() };
    let set = design.settings.iter().filter_map(|it| Some(format!("{} = {}", it.name, given(run, it)?)));
    let all: Vec<String> = set.chain(scenario.bugs.iter().map(|name| format!("bug {name}"))).collect();
    if all.is_empty() {
        return Html::default();
    }
    html! { <p class="faint overrides">{ language.pick(word::overridden(all.join(language.of(word::COMMA)))) }</p> }
}

#[derive(Properties, PartialEq)]
struct FieldProps {
    setting: Setting,
    /// Its value in the run.
    value: String,
}

#[component]
fn Field(FieldProps { setting, value }: &FieldProps) -> Html {
    let app = use_app();
    let language = app.language();
    // What stands in the field and is not in the run, and why not.
    let typed = use_state_eq(|| None::<String>);
    let wrong = use_state(|| None::<ErrorMessage>);
    let set = {
        let (setting, typed, wrong) = (setting.clone(), typed.clone(), wrong.clone());
        Callback::from(move |written: String| {
            let other = Some(written.trim()).filter(|it| !it.is_empty() && *it != setting.written());
            let done = script::set(&app, setting.name, other.map(|it| parsed(&setting.default, it)));
            typed.set(done.is_err().then_some(written));
            wrong.set(done.err().map(ErrorMessage::from));
        })
    };
    let id = format!("setting-{}", setting.name);
    let default = setting.written();
    let choices: Vec<String> = match setting.default {
        Value::Bool(_) => vec![true.to_string(), false.to_string()],
        _ => setting.choices.iter().map(Value::to_string).collect(),
    };
    let field = if choices.is_empty() {
        let text = |event: &Event| event.target_unchecked_into::<HtmlInputElement>().value();
        let shown = typed.as_ref().unwrap_or(value).clone();
        let oninput = Callback::from(move |event: InputEvent| typed.set(Some(text(&event))));
        html! {
            <input id={id.clone()} class="field" value={shown} {oninput} onchange={set.reform(move |event| text(&event))}
                autocomplete="off" autocapitalize="off" spellcheck="false" maxlength="200" aria-invalid={wrong.is_some().to_string()} />
        }
    } else {
        let onchange = set.reform(|event: Event| event.target_unchecked_into::<HtmlSelectElement>().value());
        // An option that somebody has chosen no longer follows its attribute, so each is made anew when that changes.
        let option = |it: &String| html! { <option key={format!("{it} {}", it == value)} selected={it == value}>{ it }</option> };
        html! { <select id={id.clone()} class="field" {onchange}>{ for choices.iter().map(option) }</select> }
    };
    let back = language.pick(word::back_to_default(&default));
    let is_changed = *value != default;
    html! {
        <li>
            <label for={id}><strong>{ setting.name }</strong>{ " " }{ for inline(language.of(setting.meaning)) }</label>
            { field }
            if let Some(reason) = &*wrong { <p class="wrong" role="alert">{ reason.told(language) }</p> }
            if is_changed { <button type="button" class="link" onclick={set.reform(move |_| default.clone())}>{ back }</button> }
        </li>
    }
}
