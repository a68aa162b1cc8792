//! The editor of scripts and of JavaScript. A plain text field lies over a highlighted copy of its text, so the keyboard, input methods and screen
//! readers work as usual.

pub(super) mod copy;
mod exercise;
mod javascript;
mod output;
pub(super) mod scrolling;
mod toolbar;

use super::{drafts, script_settings, use_app};
use crate::app::actions::{editor, script, script_file};
use crate::app::editor_state::FIELD;
use crate::app::handle::App;
use crate::app::icons::{Icon, icon};
use crate::app::state::State;
use crate::locale::{Language, word};
use netsplit_script::Mistake;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct EditorProps {
    /// The lines that ran in the event that is shown, by their numbers.
    pub lit: Vec<usize>,
}

#[component]
pub(super) fn Editor(props: &EditorProps) -> Html {
    let app = use_app();
    let language = app.language();
    scrolling::use_caret_in_view();
    let state = app.state();
    let editor = &state.editor;
    // The lines that ran are those of the running script.
    let lit = props.lit.iter().filter(|_| !editor.is_ahead());
    let lit: Vec<u32> = lit.filter_map(|line| editor.rows.get(*line).copied()).collect();
    let thrown = javascript::outcome(&state).and_then(|outcome| outcome.line?.checked_sub(1));
    let original = state.open_lab.file().map_or(&editor.original, |lab| &lab.first_version);
    let (name, how) =
        if editor.is_javascript { (word::SOURCE, word::SOURCE_HOW) } else { (word::SCRIPT, word::SCRIPT_HOW) };
    let ondrop = on(&app, |app, event: DragEvent| {
        if let Some(file) = event.data_transfer().and_then(|data| data.files()?.get(0)) {
            event.prevent_default();
            script_file::open(app, file, editor::put_text);
        }
    });
    html! {
        <div class="author" {ondrop}>
            { exercise::exercise(&app, &state, language) }
            { drafts::versions(&app, &editor.text, &editor.drafts, original, &on(&app, editor::put_text)) }
            { script_settings::overrides(&state.lab, language) }
            { toolbar::toolbar(&app, editor, language) }
            <div class="editor">
                { copy::highlighted(editor, &lit, thrown) }
                <textarea id={FIELD} class="editor-field" value={editor.text.clone()} oninput={on(&app, editor::input)}
                    onkeydown={on(&app, editor::key)} spellcheck="false" autocapitalize="off" autocorrect="off"
                    autocomplete="off" aria-label={language.of(name)} aria-describedby="script-said script-way-out"
                    aria-invalid={(!editor.mistakes.is_empty()).to_string()} />
            </div>
            <div class="editor-foot">
                { completions(&app, &editor.offers, language) }
                <output::LatestOutput />
                <div class="editor-status">
                    <div id="script-said" role="status">{ said(&app, &state, language) }</div>
                    <p id="script-way-out" class="faint large-only">{ language.of(word::LEAVE_EDITOR) }</p>
                </div>
                if let Some(reason) = &editor.file_error { <p class="wrong" role="alert">{ reason.told(language) }</p> }
                { drafts::warning(&app) }
            </div>
            { javascript::imports(&app, &state, language) }
            <p class="faint">{ language.of(how) }</p>
            <p class="faint large-only">{ language.of(word::EDITOR_KEYS) }</p>
        </div>
    }
}

/// A callback that hands its value to an action.
fn on<T: 'static>(app: &App, act: fn(&App, T)) -> Callback<T> {
    let app = app.clone();
    Callback::from(move |value| act(&app, value))
}

fn completions(app: &App, offers: &[String], language: Language) -> Html {
    if offers.is_empty() {
        return Html::default();
    }
    let one = |name: &String| {
        let chosen = name.clone();
        let onclick = on(app, editor::complete).reform(move |_: MouseEvent| chosen.clone());
        html! { <li><button type="button" class="chip plain" {onclick}><code>{ name }</code></button></li> }
    };
    html! {
        <div class="editor-offers" onmousedown={toolbar::keep_focus()}>
            <ul aria-label={language.of(word::COMPLETIONS)}>{ for offers.iter().map(one) }</ul>
            <span class="faint large-only">{ language.of(word::COMPLETE_HOW) }</span>
        </div>
    }
}

/// Whether the script runs, or what is wrong with it.
fn said(app: &App, state: &State, language: Language) -> Html {
    let editor = &state.editor;
    if let Some(reason) = &editor.refused {
        return html! { <p class="wrong">{ reason.told(language) }</p> };
    }
    if editor.mistakes.is_empty() && editor.is_ahead() && !editor.is_pending() {
        let app = app.clone();
        let onclick = Callback::from(move |_: MouseEvent| script::rerun(&app));
        return html! {
            <p>{ language.of(word::OTHER_SCRIPT_RUNS) }{ " " }
                <button type="button" class="link" {onclick} data-action="run-edit">{ language.of(word::RUN_EDIT) }</button>
            </p>
        };
    }
    if editor.is_javascript {
        return javascript::said(app, state, language);
    }
    let warnings = &editor.warnings;
    if editor.mistakes.is_empty() && warnings.is_empty() {
        return html! { <p class="good">{ icon(Icon::Check) }{ language.of(word::SCRIPT_RUNS) }</p> };
    }
    let one = |mistake: &Mistake| {
        let (line, _) = mistake.place(&editor.text);
        let what = language.either(&mistake.what);
        let span = mistake.span.start as usize..mistake.span.end as usize;
        let app = app.clone();
        let onclick = Callback::from(move |_: MouseEvent| editor::select(&app, span.clone()));
        let place = language.pick(word::line_number(line));
        html! { <li><button type="button" class="link" {onclick}>{ place }</button>{ " " }{ what }</li> }
    };
    if editor.mistakes.is_empty() {
        return html! { <ol class="editor-mistakes editor-warnings">{ for warnings.iter().map(one) }</ol> };
    }
    html! { <ol class="editor-mistakes">{ for editor.mistakes.iter().map(one) }</ol> }
}
