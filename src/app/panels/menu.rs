//! The context menu of a node, message or link.

use super::controls::roving;
use super::use_app;
use crate::app::actions::interventions;
use crate::app::icons::icon;
use crate::app::ui::Menu as At;
use crate::app::{browser, context_actions, describe, lesson_action};
use crate::locale::Language;
use netsplit_scenario::Selection;
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct MenuProps {
    pub at: At,
}

/// Free space kept round it, in pixels.
const MARGIN: f64 = 8.0;

#[component]
pub(crate) fn Menu(props: &MenuProps) -> Html {
    let app = use_app();
    let at = props.at;
    let state = app.state();
    let (lab, language) = (&state.lab, state.ui.language);
    let body = use_node_ref();
    {
        let body = body.clone();
        use_effect_with((at.x as i64, at.y as i64), move |_| {
            if let Some(menu) = body.cast::<HtmlElement>() {
                compare_with(&menu, at);
                let first = menu.query_selector("[role=menuitem]").ok().flatten();
                if let Some(first) = first.and_then(|first| first.dyn_into::<HtmlElement>().ok()) {
                    let _ = first.focus();
                }
            }
        });
    }
    let awaited = lesson_action::awaited(&state, at.thing);
    let actions = awaited.map_or_else(|| context_actions::actions(lab, at.thing, language), |action| vec![action]);
    let count = actions.len();
    let item = |(row, action): (usize, context_actions::ContextAction)| {
        let app = app.clone();
        let onclick = Callback::from(move |_: MouseEvent| interventions::act(&app, &action.act));
        html! {
            <button type="button" role="menuitem" class="menu-item" {onclick} onkeydown={roving(row, count)}>
                { icon(action.icon) }<span>{ action.label }</span>
            </button>
        }
    };
    let title = title(lab, at.thing, language);
    html! {
        <div ref={body} class="menu" role="menu" aria-label={title.clone()} data-menu="">
            <p class="menu-title" role="presentation">{ title }</p>
            { for actions.into_iter().enumerate().map(item) }
        </div>
    }
}

fn title(lab: &crate::app::lab::Lab, thing: Selection, language: Language) -> String {
    match thing {
        Selection::Node(node) => lab.name(node).to_owned(),
        Selection::Message(name) => describe::message(lab, name),
        Selection::Link(from, to) => format!("{} → {}", lab.name(from), lab.name(to)),
        Selection::Event(event) => describe::event(lab, event, language),
    }
}

/// Beside its place, but within the window.
fn compare_with(menu: &HtmlElement, at: At) {
    let window = browser::window();
    let size = |value: Result<wasm_bindgen::JsValue, _>| value.ok().and_then(|value| value.as_f64()).unwrap_or(0.0);
    let (width, height) = (size(window.inner_width()), size(window.inner_height()));
    let (own_width, own_height) = (f64::from(menu.offset_width()), f64::from(menu.offset_height()));
    let left = at.x.min(width - own_width - MARGIN).max(MARGIN);
    let top = (at.y - own_height / 3.0).min(height - own_height - MARGIN).max(MARGIN);
    let _ = menu.style().set_property("left", &format!("{left}px"));
    let _ = menu.style().set_property("top", &format!("{top}px"));
}
