//! Beside a text that people edit: its other versions, and a warning if the browser cannot keep it.

use crate::app::drafts::Draft;
use crate::app::handle::App;
use crate::locale::word;
use wasm_bindgen::JsValue;
use yew::prelude::*;

/// The versions that differ from the text in the field. `restore` puts one of them there.
pub(super) fn versions(app: &App, text: &str, drafts: &[Draft], original: &str, restore: &Callback<String>) -> Html {
    let language = app.language();
    let one = |text: &str, name: String| {
        let lines = language.pick(word::line_count(text.lines().count()));
        let text = text.to_owned();
        let onclick = restore.reform(move |_: MouseEvent| text.clone());
        html! { <li><button type="button" class="link" {onclick}>{ name }</button><span class="faint">{ lines }</span></li> }
    };
    let own = drafts.iter().filter(|draft| ![text, original, ""].contains(&draft.text.as_str())).map(|draft| {
        let typed = js_sys::Date::new(&draft.typed.into()).to_locale_string(language.tag(), &JsValue::UNDEFINED);
        one(&draft.text, language.pick(word::your_text(String::from(typed))))
    });
    let first = (text != original).then(|| one(original, language.of(word::ORIGINAL_TEXT).to_owned()));
    let all: Vec<Html> = own.chain(first).collect();
    if all.is_empty() {
        // As high as the list's heading, so that the field does not move at the first keystroke.
        return html! { <div class="versions"><p>{ language.of(word::NO_OTHER_VERSIONS) }</p></div> };
    }
    // Whoever sees a text that is not their own must see at once where theirs is.
    let is_own = drafts.first().is_some_and(|draft| draft.text == text) || drafts.is_empty();
    html! {
        <details class="versions" open={!is_own}>
            <summary>{ language.pick(word::other_versions(all.len())) }</summary>
            <ul>{ for all }</ul>
        </details>
    }
}

/// Says that the browser does not store what is typed, if that is so.
pub(super) fn warning(app: &App) -> Html {
    if !app.state().drafts.are_at_risk() {
        return Html::default();
    }
    html! { <p class="wrong" role="alert" data-unstored="">{ app.say(word::DRAFT_NOT_STORED) }</p> }
}
