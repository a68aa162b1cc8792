//! The bar above the script: search, undo, files, and the whole window.

use crate::app::actions::{editor, script, script_file};
use crate::app::editing::search;
use crate::app::editor_state::{EditorState, FILE, SEARCH};
use crate::app::handle::App;
use crate::app::icons::{Icon, icon};
use crate::locale::{Language, Words, word};
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// A click on a tool leaves the focus in the text. A phone would otherwise hide its keyboard, and move the tool away.
pub(super) fn keep_focus() -> Callback<MouseEvent> {
    Callback::from(|event: MouseEvent| event.prevent_default())
}

pub(super) fn toolbar(app: &App, editor: &EditorState, language: Language) -> Html {
    let tool = |sign: Icon, word: Words, key: &str, works: bool, act: fn(&App)| {
        let (app, label) = (app.clone(), language.of(word));
        let onclick = Callback::from(move |_: MouseEvent| act(&app));
        html! {
            <button type="button" class="button bare" title={format!("{label} ({key})")} aria-label={label}
                aria-disabled={(!works).then_some("true")} {onclick} onmousedown={keep_focus()}>{ icon(sign) }</button>
        }
    };
    let matches = search::matches(&editor.text, &editor.query);
    let number = matches.iter().position(|found| *found == editor.selection);
    let number = number.map_or(if matches.is_empty() { "0" } else { "–" }.to_owned(), |at| (at + 1).to_string());
    let count = language.pick(word::match_of_all(&number, matches.len()));
    let searches = !editor.query.is_empty();
    let oninput = {
        let app = app.clone();
        Callback::from(move |event: InputEvent| {
            editor::search(&app, event.target_unchecked_into::<HtmlInputElement>().value())
        })
    };
    let onkeydown = {
        let app = app.clone();
        Callback::from(move |event: KeyboardEvent| editor::search_key(&app, &event))
    };
    let onchange = {
        let app = app.clone();
        Callback::from(move |event: Event| {
            let field: HtmlInputElement = event.target_unchecked_into();
            field
                .files()
                .and_then(|files| files.get(0))
                .into_iter()
                .for_each(|file| script_file::open(&app, file, editor::put_text));
            field.set_value(""); // Or the same file could not be chosen again.
        })
    };
    let (fill, word) = if app.state().editor_fills() {
        (Icon::Shrink, word::SHOW_ALL_PANELS)
    } else {
        (Icon::Grow, word::FILL_EDITOR)
    };
    html! {
        <div class="editor-tools">
            <input id={SEARCH} class="field" type="search" value={editor.query.clone()} {oninput} {onkeydown} autocomplete="off"
                autocapitalize="off" spellcheck="false" aria-label={language.of(word::SEARCH_SCRIPT)}
                placeholder={language.of(word::SEARCH_SCRIPT)} aria-keyshortcuts="Control+F" />
            <span class="editor-count faint" role="status">if searches { { count } }</span>
            if searches {
                { tool(Icon::Up, word::PREVIOUS_MATCH, "Shift+Enter", !matches.is_empty(), editor::previous_match) }
                { tool(Icon::Down, word::NEXT_MATCH, "Enter", !matches.is_empty(), editor::next_match) }
            }
            <span class="spacer" />
            if !searches {
                { tool(Icon::Undo, word::UNDO_TYPING, "Ctrl+Z", editor.history.can_undo(), |app| editor::undo(app, false)) }
                { tool(Icon::Redo, word::REDO_TYPING, "Ctrl+Shift+Z", editor.history.can_redo(), |app| editor::undo(app, true)) }
            }
            { tool(Icon::Folder, word::OPEN_SCRIPT, "Ctrl+O", true, |_| script_file::choose()) }
            { tool(Icon::Save, word::SAVE_SCRIPT, "Ctrl+S", true, script_file::save) }
            { tool(fill, word, "F2", true, script::fill_window) }
            <input id={FILE} type="file" hidden=true {onchange} />
        </div>
    }
}
