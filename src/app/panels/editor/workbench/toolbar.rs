//! The editor's buttons: search, undo, files, and the whole window.

use crate::app::actions::editor::{code, script, script_file};
use crate::app::actions::labs::work;
use crate::app::handle::App;
use crate::app::icons::{Icon, icon};
use crate::app::state::editor::code::{FIELD, FILE};
use crate::app::state::editor::codemirror::{self, Editor};
use crate::locale::{Language, Words, word};
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// A click on a tool leaves the focus in the text. A phone would otherwise hide its keyboard, and move the tool away.
pub(super) fn keep_focus() -> Callback<MouseEvent> {
    Callback::from(|event: MouseEvent| event.prevent_default())
}

/// An action within a sentence below the code.
pub(crate) fn link(name: &'static str, label: &str, onclick: Callback<MouseEvent>) -> Html {
    html! { <>{ " " }<button type="button" class="link" {onclick} onmousedown={keep_focus()} data-action={name}>{ label }</button></> }
}

fn command(run: fn(&Editor)) {
    codemirror::find(FIELD).iter().for_each(run);
}

pub(crate) fn toolbar(app: &App, language: Language) -> Html {
    let tool = |sign: Icon, word: Words, key: &str, works: bool, act: fn(&App)| {
        let (app, label) = (app.clone(), language.of(word));
        let onclick = Callback::from(move |_: MouseEvent| act(&app));
        html! {
            <button type="button" class="button bare" title={format!("{label} ({key})")} aria-label={label}
                aria-disabled={(!works).then_some("true")} {onclick} onmousedown={keep_focus()}>{ icon(sign) }</button>
        }
    };
    let can = |ask: fn(&Editor) -> bool| codemirror::find(FIELD).as_ref().is_some_and(ask);
    let onchange =
        {
            let app = app.clone();
            Callback::from(move |event: Event| {
                let field: HtmlInputElement = event.target_unchecked_into();
                field.files().and_then(|files| files.get(0)).into_iter().for_each(|file| {
                    work::load_or(&app, file, |app, file| script_file::open(app, file, code::put_text))
                });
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
            { tool(Icon::Search, word::SEARCH_SCRIPT, "Ctrl+F", can(|_| true), |_| command(Editor::search)) }
            { tool(Icon::Undo, word::UNDO_TYPING, "Ctrl+Z", can(Editor::can_undo), |_| command(Editor::undo)) }
            { tool(Icon::Redo, word::REDO_TYPING, "Ctrl+Shift+Z", can(Editor::can_redo), |_| command(Editor::redo)) }
            { tool(Icon::Folder, word::OPEN_SCRIPT, "Ctrl+O", true, |_| script_file::choose()) }
            { tool(Icon::Save, word::SAVE_SCRIPT, "Ctrl+S", true, script_file::save) }
            { tool(fill, word, "F2", true, script::fill_window) }
            <input id={FILE} type="file" hidden=true {onchange} />
        </div>
    }
}
