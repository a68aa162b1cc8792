//! The controls below the diagram: for the selected event, and for the whole drawing.

use super::{AREA, Editor, NAME, export};
use crate::app::browser;
use crate::app::icons::{Icon, icon};
use crate::app::panels::widgets::controls::{act, button};
use crate::app::state::shell::command::Command;
use netsplit_analysis::drawing::{ArrowEnd, DrawingEdit, DrawnEvent};
use netsplit_protocols::DiagramKind;
use netsplit_run::drawing::{LONGEST_NAME, Position};
use netsplit_text::{Words, words};
use web_sys::HtmlInputElement;
use yew::prelude::*;

pub(super) fn toolbar(editor: &Editor) -> Html {
    let Editor { app, drawing, language, .. } = editor;
    let is_exercise = drawing.is_exercise;
    let (eye, turn) = match is_exercise {
        true => (Icon::Eye, words("Show numbers", "显示数字")),
        false => (Icon::EyeOff, words("Hide numbers", "隐藏数字")),
    };
    let two_clicks = editor.on(|editor, _| {
        editor.change(|it| {
            it.takes_two_clicks = !it.takes_two_clicks;
            it.start = None;
            it.error = None;
        });
    });
    let is_cutting = editor.cut_line.is_some();
    let turn_cut = editor.on(move |editor, _| {
        editor.change(|it| {
            (it.takes_two_clicks, it.start, it.error) = (false, None, None);
            it.wants_focus = !is_cutting;
        });
        Command::Cut.run(&editor.app);
    });
    html! {
        <div class="drawing-tools">
            if !is_exercise {
                <div class="drawing-selection">{ for editor.selected().map(|event| selection(editor, event)) }</div>
                <button type="button" class="button" onclick={two_clicks} disabled={is_cutting}
                    aria-pressed={editor.interaction.borrow().takes_two_clicks.to_string()}>
                    { icon(Icon::Send) }<span>{ language.of(words("Arrow", "箭头")) }</span>
                </button>
            }
            <button type="button" class="button" onclick={turn_cut} aria-pressed={is_cutting.to_string()} title={Command::Cut.title(*language)}>
                { icon(Icon::Snapshot) }<span>{ language.of(words("Cut", "切割")) }</span>
            </button>
            <fieldset disabled={drawing.events.is_empty() && !is_exercise}>
                if !is_exercise { { button(None, language.of(words("Clear", "清空")), deleting(editor, DrawingEdit::Clear)) } }
                { button(Some(eye), language.of(turn), editor.on(move |it, _| it.apply(&DrawingEdit::Exercise(!is_exercise)))) }
                { save_button(editor, "SVG", act(app, |app| _ = export::save_svg(app))) }
                { save_button(editor, "PNG", act(app, |app| _ = export::save_png(app, |_| {}))) }
            </fieldset>
        </div>
    }
}

fn save_button(editor: &Editor, format: &str, onclick: Callback<MouseEvent>) -> Html {
    let label = editor.language.pick(netsplit_text::told!("Save as {format}", "保存为 {format}"));
    html! {
        <button type="button" class="button" title={label.clone()} aria-label={label} {onclick}>
            { icon(Icon::Save) }<span>{ format }</span>
        </button>
    }
}

/// The button goes with what it deletes, so the diagram takes the focus.
fn deleting(editor: &Editor, edit: DrawingEdit) -> Callback<MouseEvent> {
    editor.on(move |editor, _| {
        browser::focus(AREA);
        editor.apply(&edit);
    })
}

fn selection(editor: &Editor, event: &DrawnEvent) -> Html {
    let at = event.at;
    let payload = match editor.drawing.notation.kind {
        DiagramKind::Snapshots => words("Amount", "金额"),
        DiagramKind::Clocks | DiagramKind::Broadcasts => words("Text", "内容"),
    };
    let field = |id: &'static str, label: Words, value: String, edit: fn(Position, String) -> DrawingEdit| {
        let store = editor.on(move |editor, text: &String| editor.apply(&edit(at, text.clone())));
        html! { <Field {id} label={editor.language.of(label)} {value} {store} /> }
    };
    let loss = editor.drawing.message(at).map(|arrow| {
        let (sign, label) = match arrow.end {
            ArrowEnd::Lost => (Icon::Send, words("Deliver", "送达")),
            ArrowEnd::Arrives | ArrowEnd::InFlight => (Icon::Lose, words("Lose", "丢失")),
        };
        button(Some(sign), editor.language.of(label), editor.on(move |it, _| it.apply(&DrawingEdit::Lose(at))))
    });
    html! {
        <>
            { field(NAME, words("Name", "名称"), event.name.clone(), DrawingEdit::Name) }
            if let Some(value) = editor.drawing.payload(at) { { field("drawing-payload", payload, value, DrawingEdit::Payload) } }
            { loss.unwrap_or_default() }
            { button(Some(Icon::Close), editor.language.of(words("Delete", "删除")), deleting(editor, DrawingEdit::Delete(at))) }
        </>
    }
}

#[derive(Properties, PartialEq)]
struct FieldProps {
    id: &'static str,
    label: &'static str,
    value: String,
    store: Callback<String>,
}

/// A text that is stored when the field is left, so that a name is one step to undo.
#[component]
fn Field(props: &FieldProps) -> Html {
    let draft = use_mut_ref(|| None::<String>);
    let render = use_force_update();
    let oninput = {
        let draft = draft.clone();
        move |event: InputEvent| _ = draft.replace(Some(event.target_unchecked_into::<HtmlInputElement>().value()))
    };
    let onblur = {
        let (draft, store) = (draft.clone(), props.store.clone());
        move |_: FocusEvent| match draft.take() {
            Some(text) => store.emit(text),
            None => render.force_update(),
        }
    };
    let value = draft.borrow().clone().unwrap_or_else(|| props.value.clone());
    let onkeydown = move |event: KeyboardEvent| {
        match event.key().as_str() {
            "Escape" => _ = draft.take(),
            "Enter" => {}
            _ => return,
        }
        event.prevent_default();
        browser::focus(AREA);
    };
    let onfocus = |event: FocusEvent| event.target_unchecked_into::<HtmlInputElement>().select();
    html! {
        <label>
            { props.label }
            <input class="field" id={props.id} maxlength={LONGEST_NAME.to_string()} autocomplete="off" autocapitalize="off"
                spellcheck="false" {value} {oninput} {onblur} {onkeydown} {onfocus} />
        </label>
    }
}
