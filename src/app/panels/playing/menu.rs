//! The context menu of a node, message or link.

use super::action_list::ActionList;
use crate::app::browser;
use crate::app::icons::Icon;
use crate::app::panels::use_app;
use crate::app::state::lessons::lesson_action;
use crate::app::state::playing::context_actions::{self, Act, ContextAction};
use crate::app::state::playing::describe;
use crate::app::state::shell::ui::{Inspector, Menu as At};
use crate::locale::{Language, word};
use netsplit_run::Selection;
use netsplit_text::words;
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
    let (run, language) = (&state.run, state.ui.language);
    let body = use_node_ref();
    {
        let body = body.clone();
        use_effect_with((at.right as i64, at.y as i64), move |_| {
            if let Some(menu) = body.cast::<HtmlElement>() {
                place(&menu, at);
                let first = menu.query_selector("[role=menuitem]").ok().flatten();
                if let Some(first) = first.and_then(|first| first.dyn_into::<HtmlElement>().ok()) {
                    let _ = first.focus();
                }
            }
        });
    }
    let awaited = lesson_action::awaited(&state, at.thing);
    let actions = awaited.map_or_else(|| context_actions::actions(run, at.thing, language), |action| vec![action]);
    let label = language.of(words("Inspect", "查看详情")).to_owned();
    let extra = (state.inspector() == Inspector::Waiting).then_some(ContextAction {
        label,
        icon: Icon::PanelRight,
        act: Act::Inspect,
    });
    let ongrow = {
        let body = body.clone();
        Callback::from(move |()| body.cast::<HtmlElement>().iter().for_each(|menu| place(menu, at)))
    };
    let title = title(run, at.thing, language);
    html! {
        <section aria-label={language.of(word::ACTIONS)}>
            <div ref={body} class="menu" role="menu" aria-label={title.clone()} data-menu="">
                <p key="title" class="menu-title" role="presentation">{ title }</p>
                <ActionList key={format!("{:?}", at.thing)} {actions} {extra} is_menu=true {ongrow} />
            </div>
        </section>
    }
}

fn title(run: &crate::app::state::playing::run::CurrentRun, thing: Selection, language: Language) -> String {
    match thing {
        Selection::Node(node) => run.name(node).to_owned(),
        Selection::Message(name) => describe::message(run, name),
        Selection::Link(from, to) => format!("{} → {}", run.name(from), run.name(to)),
        Selection::Event(event) => describe::event(run, event, language),
    }
}

/// Puts it to the right of its thing, or to the left if it would cover the inspector, but within the window.
fn place(menu: &HtmlElement, at: At) {
    let window = browser::window();
    let size = |value: Result<wasm_bindgen::JsValue, _>| value.ok().and_then(|value| value.as_f64()).unwrap_or(0.0);
    let (width, height) = (size(window.inner_width()), size(window.inner_height()));
    let (own_width, own_height) = (f64::from(menu.offset_width()), f64::from(menu.offset_height()));
    let inspector = browser::element("panel-inspector").filter(|_| !browser::is_small());
    let limit = inspector.map_or(width, |panel| panel.get_bounding_client_rect().left());
    let (before, after) = (at.left - MARGIN - own_width, at.right + MARGIN);
    let left = if after + own_width > limit && before >= MARGIN { before } else { after };
    let left = left.min(width - own_width - MARGIN).max(MARGIN);
    let top = (at.y - own_height / 3.0).min(height - own_height - MARGIN).max(MARGIN);
    let _ = menu.style().set_property("left", &format!("{left}px"));
    let _ = menu.style().set_property("top", &format!("{top}px"));
}
