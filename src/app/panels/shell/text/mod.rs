//! The left panel: the pseudo-code, the rules and the protocol's page. Without a guide, it begins with the description.

pub(crate) mod code;
pub(crate) mod protocol_page;
pub(crate) mod rules;
mod scrolling;

use crate::app::browser;
use crate::app::handle::App;
use crate::app::panels::editor::program::ProgramResult;
use crate::app::panels::searches::break_rule::BreakPanel;
use crate::app::panels::widgets::controls::{Tab, tabs};
use crate::app::panels::widgets::divider::{Divider, Split};
use crate::app::state::playing::describe;
use crate::app::state::shell::ui::Text;
use crate::locale::{Language, word};
use code::code;
use netsplit_protocols::Words;
use netsplit_run::script::design;
use protocol_page::ProtocolPage;
use rules::rules;
use yew::prelude::*;

pub(crate) fn text_panel(app: &App) -> Html {
    let state = app.state();
    let (run, language) = (&state.run, state.ui.language);
    if state.ui.text == Some(Text::Break) && run.about().has_rules() {
        return html! { <BreakPanel /> };
    }
    let (has_result, is_script) = (run.capabilities().is_maelstrom_test, design(run.session().scenario()).is_some());
    let usual = match language {
        _ if has_result => Text::Result,
        _ if !is_script => Text::Code,
        Language::En => Text::Page,
        // The protocols' pages are in English only.
        Language::Zh => Text::Rules,
    };
    let tab = |id: Text, word: Words| Tab { id, label: language.of(word).into(), panel: "text-page" };
    let code_tab = tab(Text::Code, if is_script { word::SCRIPT } else { word::CODE });
    let mut choices = match has_result {
        true => vec![tab(Text::Result, word::PROGRAM_TAB), tab(Text::Rules, word::RULES), code_tab],
        false => vec![code_tab, tab(Text::Rules, word::RULES), tab(Text::Page, word::PAGE)],
    };
    if !run.capabilities().has_full_state {
        choices = vec![tab(Text::Page, word::ABOUT_LOGS)];
    }
    let is_offered = |text: &Text| choices.iter().any(|tab| tab.id == *text);
    let current = state.ui.text.into_iter().chain([usual]).find(is_offered).unwrap_or(Text::Page);
    let is_wide = is_script && current == Text::Code;
    let scenario = run.session().scenario();
    html! {
        <section class={classes!("text-panel", is_wide.then_some("wide"))} id="panel-text"
            role="complementary" aria-label={language.of(word::TEXT)}>
            if state.guide().is_none() {
                <div class="story"><h2>{ state.title() }</h2><p>{ describe::watch(scenario, language) }</p></div>
            }
            <div class="panel-head">{ tabs(language.of(word::TEXT), &choices, current, choose(app, current)) }</div>
            <div class="panel-body" id="text-page" role="tabpanel" tabindex="0" aria-label={language.of(word::TEXT)}>
                { match current {
                    Text::Result => html! { <ProgramResult /> },
                    Text::Code => code(app),
                    Text::Rules | Text::Break => rules(app, run, language),
                    Text::Page | Text::Task | Text::Imports => html! { <ProtocolPage /> },
                } }
            </div>
            if is_wide { <Divider of={Split::Editor} /> }
        </section>
    }
}

/// Turns from the current tab to another.
pub(crate) fn choose(app: &App, current: Text) -> Callback<Text> {
    let app = app.clone();
    Callback::from(move |text| {
        // All tabs share the element that scrolls, and a long one would open the next one at its end.
        if let Some(body) = browser::element("text-page").filter(|_| text != current) {
            body.set_scroll_top(0);
        }
        app.change_ui(|ui| ui.text = Some(text));
    })
}
