//! The right panel: the selection, and lists that repeat the drawings as text.

use super::clients::clients;
use super::comparison::differences;
use super::performance::performance;
use super::selection::selected;
use super::why::why;
use crate::app::handle::App;
use crate::app::panels::playing::events::events;
use crate::app::panels::playing::lists::nodes;
use crate::app::panels::searches::find::Find;
use crate::app::panels::trouble;
use crate::app::panels::widgets::controls::{Tab, tabs};
use crate::app::panels::widgets::parts::{self, tool_html};
use crate::app::state::shell::ui::{Detail, Inspector, Place};
use crate::locale::{Words, word};
use yew::prelude::*;

pub(crate) fn inspector(app: &App) -> Html {
    let state = app.state();
    let (language, current) = (state.ui.language, state.ui.detail);
    let tab = |id: Detail, word: Words| Tab { id, label: language.of(word).into(), panel: "inspector-page" };
    let mut choices =
        vec![tab(Detail::Thing, word::SELECTION), tab(Detail::Nodes, word::NODES), tab(Detail::Events, word::EVENTS)];
    // A log knows nothing of clients, and of time no more than an order.
    if state.run.capabilities().has_full_state {
        choices.extend([tab(Detail::Clients, word::CLIENTS), tab(Detail::Performance, word::FIGURES)]);
    }
    if state.compared.is_some() {
        choices.insert(0, tab(Detail::Comparison, word::SIDE_BY_SIDE));
    }
    choices.push(tab(Detail::Find, word::FIND));
    let is_unasked = state.inspector() == Inspector::Inspecting;
    let current = match current {
        // The nodes are the keyboard's way to the links.
        _ if is_unasked && state.run.editing && state.run.selection.is_none() && state.why_state.why().is_none() => {
            Detail::Nodes
        }
        _ if is_unasked && current != Detail::Comparison => Detail::Thing,
        _ if choices.iter().any(|tab| tab.id == current) => current,
        _ => Detail::Thing,
    };
    let choose = {
        let app = app.clone();
        Callback::from(move |detail| app.change_ui(|ui| ui.show(detail)))
    };
    let name = language.of(word::INSPECTOR);
    html! {
        <aside class="inspector" id="panel-inspector" aria-label={name}>
            <div class="panel-head">{ tabs(name, &choices, current, choose) }</div>
            { trouble(app, Place::Intervention) }
            <div class="panel-body" id="inspector-page" role="tabpanel" tabindex="0" aria-label={name}>
                { tool_html!(|app, current: Detail| page(app, current)).unwrap_or_else(|| parts::status(app)) }
            </div>
        </aside>
    }
}

fn page(app: &App, detail: Detail) -> Html {
    if app.state().hides_answers() {
        return html! { <p class="faint">{ app.say(word::HIDDEN_IN_EXERCISE) }</p> };
    }
    match detail {
        Detail::Thing => html! { <>{ why(app) }{ selected(app) }</> },
        Detail::Nodes => nodes(app),
        Detail::Events => events(app),
        Detail::Clients => clients(app),
        Detail::Performance => performance(app),
        Detail::Find => html! { <Find /> },
        Detail::Comparison => differences(app),
    }
}
