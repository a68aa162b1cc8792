//! Writing one's own notes: the button, the form, and the line that tells of notes whose moves are gone.

use crate::app::actions::lessons::own_notes::{self, enter};
use crate::app::browser;
use crate::app::handle::App;
use crate::app::icons::{Icon, icon};
use crate::app::panels::use_app;
use crate::app::panels::widgets::controls::{act, on_command};
use crate::app::panels::widgets::dialog::Frame;
use crate::app::state::lessons::note_form::NoteForm;
use crate::app::state::shell::command::Command;
use crate::app::state::shell::ui::Dialog;
use crate::locale::word;
use netsplit_run::notes::{LONGEST_NOTE, LONGEST_TITLE, MOST_NOTES};
use netsplit_text::{Words, told, words};
use wasm_bindgen::JsCast;
use web_sys::{HtmlInputElement, HtmlTextAreaElement};
use yew::prelude::*;

const ADD: Words = words("Add a note", "添加注释");
const EDIT: Words = words("Edit the note", "编辑注释");
const NOTE: Words = words("Note at this moment", "此刻的注释");
const TITLE: Words = words("Title of the run", "运行的标题");
const LOOK: Words = words("Look at", "请看");
const SAVE: Words = words("Save", "保存");
const DELETE: Words = words("Delete", "删除");
const PUT_HERE: Words = words("Put it here", "放在这里");
const SHOW: Words = words("Show", "查看");
const STRAY: Words = words(
    "These notes were written for moves that this run does not have. Each comes back with its move.",
    "这些注释所针对的步骤不在这次运行中。重走那一步，注释就会回来。",
);

const TEXT_ID: &str = "note-text";
const TITLE_ID: &str = "run-title";
const LIMITS_ID: &str = "note-limits";
/// Of a larger run, the form offers only the nodes that are marked.
const MOST_NODES: usize = 12;

/// The button that opens the form, for somebody who plays by hand or has written notes. The menu of tools has it for all.
pub(crate) fn button(app: &App) -> Html {
    let state = app.state();
    let is_author = state.has_inboxes() || state.is_writing_notes();
    if !is_author || !state.can_write_notes() || state.ui.presenting {
        return Html::default();
    }
    let label = app.say(if state.run.note().is_some() && !state.run.playing() { EDIT } else { ADD });
    html! {
        <button type="button" class="button write-note" data-action="write-note" aria-label={label} aria-haspopup="dialog"
            title={Command::WriteNote.title(state.ui.language)} aria-keyshortcuts={Command::WriteNote.aria_keys()}
            onclick={on_command(app, Command::WriteNote)}>{ icon(Icon::Note) }<span>{ label }</span></button>
    }
}

/// Says that some notes are not shown, and leads to them.
pub(crate) fn stray_line(app: &App) -> Html {
    let state = app.state();
    let count = state.run.stray_notes().len();
    let said = match count {
        _ if state.run.is_reading() || !state.can_write_notes() => return Html::default(),
        0 => return Html::default(),
        1 => told!("One note is kept for a move that is not in this run.", "有一条注释所针对的步骤不在这次运行中。"),
        _ => told!(
            "{count} notes are kept for moves that are not in this run.",
            "有 {count} 条注释所针对的步骤不在这次运行中。"
        ),
    };
    html! {
        <p class="stray-line" data-stray={count.to_string()}>
            <span role="status">{ state.ui.language.pick(said) }</span>{ " " }
            <button type="button" class="link" aria-haspopup="dialog" onclick={on_command(app, Command::WriteNote)}>{ app.say(SHOW) }</button>
        </p>
    }
}

#[component]
pub(crate) fn NoteDialog() -> Html {
    let app = use_app();
    let state = app.state();
    let had_note = state.note_form.as_ref().map(NoteForm::had_note);
    use_effect_with(had_note, |had_note| had_note.map_or((), focus_text));
    let onclose = {
        let app = app.clone();
        Callback::from(move |()| own_notes::leave(&app))
    };
    html! {
        <Frame of={Dialog::Note} label={app.say(word::WRITE_NOTE)} {onclose}>
            { for state.note_form.as_ref().map(|it| form(&app, it)) }
        </Frame>
    }
}

/// Typing replaces a first draft, and goes on after a note that was there.
fn focus_text(had_note: bool) {
    let field = browser::element(TEXT_ID).and_then(|it| it.dyn_into::<HtmlTextAreaElement>().ok());
    let Some(field) = field else { return };
    browser::focus(TEXT_ID);
    let end = field.text_length();
    let _ = field.set_selection_range(if had_note { end } else { 0 }, end);
}

fn form(app: &App, form: &NoteForm) -> Html {
    let (language, entries) = (app.language(), &form.entries);
    let on_text = {
        let app = app.clone();
        move |event: InputEvent| {
            enter(&app, |it| it.draft.text = event.target_unchecked_into::<HtmlTextAreaElement>().value())
        }
    };
    let on_title = {
        let app = app.clone();
        move |event: InputEvent| enter(&app, |it| it.title = event.target_unchecked_into::<HtmlInputElement>().value())
    };
    // A note has one paragraph, so Enter is free to save it.
    let onkeydown = {
        let app = app.clone();
        let is_full = form.is_full();
        move |event: KeyboardEvent| {
            if event.key() == "Enter" {
                event.prevent_default();
                // The form stays, and says why it takes no text.
                if !is_full {
                    own_notes::save(&app);
                }
            }
        }
    };
    let onsubmit = {
        let app = app.clone();
        move |event: SubmitEvent| {
            event.prevent_default();
            own_notes::save(&app);
        }
    };
    let delete = act(app, |app| {
        enter(app, |it| it.draft.text.clear());
        own_notes::save(app);
    });
    let length = entries.draft.text.chars().count();
    let limits = if form.is_full() {
        told!(
            "A run has at most {MOST_NOTES} notes. Delete one to write another.",
            "一次运行最多有 {MOST_NOTES} 条注释。请先删除一条。"
        )
    } else {
        told!(
            "{length} of {LONGEST_NOTE} characters. A run has at most {MOST_NOTES} notes.",
            "{length} / {LONGEST_NOTE} 个字符。一次运行最多有 {MOST_NOTES} 条注释。"
        )
    };
    let title_limit = told!("Optional, up to {LONGEST_TITLE} characters", "可不填，最多 {LONGEST_TITLE} 个字符");
    html! {
        <form class="dialog-body" {onsubmit}>
            <div class="note-field">
                <label for={TEXT_ID}>{ language.of(NOTE) }</label><span id={LIMITS_ID} class={classes!(form.is_full().then_some("full"))}>{ language.pick(limits) }</span>
                <textarea id={TEXT_ID} class="field" rows="2" maxlength={LONGEST_NOTE.to_string()} aria-describedby={LIMITS_ID}
                    readonly={form.is_full()} value={entries.draft.text.clone()} oninput={on_text} {onkeydown} />
            </div>
            if !form.is_full() { { nodes(app, &entries.draft.look) } }
            <div class="note-field">
                <label for={TITLE_ID}>{ language.of(TITLE) }</label><span id="title-limit">{ language.pick(title_limit) }</span>
                <input id={TITLE_ID} class="field" maxlength={LONGEST_TITLE.to_string()} autocomplete="off" aria-describedby="title-limit"
                    value={entries.title.clone()} oninput={on_title} />
            </div>
            { stray_notes(app, form) }
            <div class="form-actions">
                if form.had_note() { <button type="button" class="button" data-action="delete-note" onclick={delete}>{ language.of(DELETE) }</button> }
                <button type="submit" class="button primary" data-action="save-note">{ language.of(SAVE) }</button>
                <button type="button" class="button" onclick={act(app, own_notes::cancel)}>{ language.of(word::CANCEL) }</button>
            </div>
        </form>
    }
}

/// The nodes that the note can mark.
fn nodes(app: &App, marked: &[String]) -> Html {
    let state = app.state();
    let names = state.run.session().names();
    let offered = names.iter().filter(|name| names.len() <= MOST_NODES || marked.contains(name));
    let choice = |name: &String| {
        let (checked, own) = (marked.contains(name), name.clone());
        let onclick = act(app, move |app| {
            enter(app, |it| {
                it.draft.look.retain(|other| *other != own);
                if !checked {
                    it.draft.look.push(own.clone());
                }
            });
        });
        html! { <label class="choice" key={name.clone()}><input type="checkbox" {checked} {onclick} />{ name }</label> }
    };
    html! {
        <div class="note-nodes" role="group" aria-label={app.say(LOOK)}>
            <strong aria-hidden="true">{ app.say(LOOK) }</strong><>{ for offered.map(choice) }</>
        </div>
    }
}

fn stray_notes(app: &App, form: &NoteForm) -> Html {
    let state = app.state();
    let Some(file) = state.run.own_notes() else { return Html::default() };
    let mut places = state.run.stray_notes();
    places.retain(|place| form.entries.changed != Some(*place) && !form.entries.deleted.contains(place));
    // A moment has one note, and what somebody has typed is not overwritten.
    let is_free = form.entries.changed.is_none() && !form.has_own_text();
    let row = |&place: &usize| {
        let text = state.ui.language.either(&file.notes[place].step.text).to_owned();
        let own = text.clone();
        let put = act(app, move |app| {
            enter(app, |it| (it.changed, it.draft.text) = (Some(place), own.clone()));
            browser::focus(TEXT_ID);
        });
        let delete = act(app, move |app| {
            enter(app, |it| it.deleted.push(place));
            browser::focus(TITLE_ID);
        });
        html! {
            <li key={place}>
                <span>{ text }</span>
                if is_free { <button type="button" class="button" data-action="put-note" onclick={put}>{ app.say(PUT_HERE) }</button> }
                <button type="button" class="button" data-action="delete-stray" onclick={delete}>{ app.say(DELETE) }</button>
            </li>
        }
    };
    html! { if !places.is_empty() { <div class="stray-notes"><p>{ app.say(STRAY) }</p><ul>{ for places.iter().map(row) }</ul></div> } }
}
