//! The right panel: the selection, and lists that repeat the drawings as text.

use super::clients::clients;
use super::comparison::differences;
use super::controls::{Tab, icon_button, run, tabs};
use super::events::events;
use super::find::Find;
use super::lists::nodes;
use super::performance::performance;
use super::selection::selected;
use super::trouble;
use super::why::why;
use crate::app::command::Command;
use crate::app::handle::App;
use crate::app::icons::Icon;
use crate::app::ui::{Detail, Place};
use crate::locale::Word;
use yew::prelude::*;

pub(crate) fn inspector(app: &App) -> Html {
    let state = app.state();
    let (language, current) = (state.ui.language, state.ui.detail);
    let fold = icon_button(Icon::PanelRight, &Command::FoldRight.title(language), run(app, Command::FoldRight));
    if !state.ui.right_open {
        return html! { <aside class="inspector folded" aria-label={language.say(Word::Inspector)}>{ fold }</aside> };
    }
    let tab = |id: Detail, word: Word| Tab { id, label: language.say(word).into(), panel: "inspector-page" };
    let mut choices =
        vec![tab(Detail::Thing, Word::Selection), tab(Detail::Nodes, Word::Nodes), tab(Detail::Events, Word::Events)];
    // A log knows nothing of clients, and of time no more than an order.
    if state.lab.capabilities().has_full_state {
        choices.extend([tab(Detail::Clients, Word::Clients), tab(Detail::Performance, Word::Figures)]);
    }
    if state.compared.is_some() {
        choices.insert(0, tab(Detail::Comparison, Word::SideBySide));
    }
    choices.push(tab(Detail::Find, Word::Find));
    let current = if choices.iter().any(|tab| tab.id == current) { current } else { Detail::Thing };
    let choose = {
        let app = app.clone();
        Callback::from(move |detail| app.change_ui(|ui| ui.detail = detail))
    };
    html! {
        <aside class="inspector" id="panel-inspector" aria-label={language.say(Word::Inspector)}>
            <div class="panel-head">{ tabs(language.say(Word::Inspector), &choices, current, choose) }{ fold }</div>
            { trouble(app, Place::Intervention) }
            <div class="panel-body" id="inspector-page" role="tabpanel" tabindex="0" aria-label={language.say(Word::Inspector)}>
                { match current {
                    Detail::Thing => html! { <>{ why(app) }{ selected(app) }</> },
                    Detail::Nodes => nodes(app),
                    Detail::Events => events(app),
                    Detail::Clients => clients(app),
                    Detail::Performance => performance(app),
                    Detail::Find => html! { <Find /> },
                    Detail::Comparison => differences(app),
                } }
            </div>
        </aside>
    }
}
