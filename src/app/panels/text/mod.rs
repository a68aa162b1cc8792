//! The left panel: the scenario's notes, and the choice of a tab below them.

mod code;
mod protocol_page;
mod rules;

use super::controls::{Tab, icon_button, run, tabs};
use super::divider::{Divider, Split};
use super::program::ProgramResult;
use crate::app::browser;
use crate::app::command::Command;
use crate::app::describe;
use crate::app::handle::App;
use crate::app::icons::Icon;
use crate::app::ui::Text;
use crate::locale::{Language, word};
use code::code;
use netsplit_protocols::Words;
use netsplit_scenario::script::design;
use protocol_page::ProtocolPage;
use rules::rules;
use yew::prelude::*;

pub(crate) fn text_panel(app: &App) -> Html {
    let state = app.state();
    let (lab, language) = (&state.lab, state.ui.language);
    let fold = icon_button(Icon::PanelLeft, &Command::FoldLeft.title(language), run(app, Command::FoldLeft));
    if !state.ui.left_open {
        return html! { <aside class="text-panel folded" aria-label={language.of(word::TEXT)}>{ fold }</aside> };
    }
    let writes = design(lab.session().scenario()).is_some();
    // A protocol of the catalogue is there to be understood, and one's own script to be written.
    let usual = match language {
        _ if !writes || lab.capabilities().can_edit_source => Text::Code,
        Language::En => Text::Page,
        // The protocols' pages are in English only.
        Language::Zh => Text::Rules,
    };
    let current = state.ui.text.unwrap_or(usual);
    let has_result = lab.capabilities().is_maelstrom_test;
    let tab = |id: Text, word: Words| Tab { id, label: language.of(word).into(), panel: "text-page" };
    let mut choices = vec![
        tab(Text::Code, if writes { word::SCRIPT } else { word::CODE }),
        tab(Text::Rules, word::RULES),
        tab(Text::Page, word::PAGE),
    ];
    // A program has its result first, and no page of its own.
    if has_result {
        choices = vec![tab(Text::Code, word::PROGRAM_TAB), tab(Text::Rules, word::RULES), tab(Text::Page, word::CODE)];
    }
    if !lab.capabilities().has_full_state {
        choices = vec![tab(Text::Page, word::ABOUT_LOGS)];
    }
    let current = if choices.iter().any(|tab| tab.id == current) { current } else { Text::Page };
    let choose = {
        let app = app.clone();
        Callback::from(move |text| {
            // All tabs share the element that scrolls, and a long script would open the next one at its end.
            if let Some(body) = browser::element("text-page").filter(|_| text != current) {
                body.set_scroll_top(0);
            }
            app.change_ui(|ui| ui.text = Some(text));
        })
    };
    let scenario = lab.session().scenario();
    html! {
        <section class={classes!("text-panel", (writes && current == Text::Code).then_some("wide"))} id="panel-text"
            role={if state.editor_fills() { "main" } else { "complementary" }} aria-label={language.of(word::TEXT)}>
            <div class="story">
                <div class="story-head">
                    <h2>{ describe::title(scenario, language) }</h2>
                    { fold }
                </div>
                <p>{ describe::watch(scenario, language) }</p>
            </div>
            <div class="panel-head">{ tabs(language.of(word::TEXT), &choices, current, choose) }</div>
            <div class="panel-body" id="text-page" role="tabpanel" tabindex="0" aria-label={language.of(word::TEXT)}>
                { match current {
                    Text::Code if has_result => html! { <ProgramResult /> },
                    Text::Code => code(app),
                    Text::Rules => rules(app, lab, language),
                    Text::Page if has_result => code(app),
                    Text::Page => html! { <ProtocolPage /> },
                } }
            </div>
            if writes && current == Text::Code && !state.editor_fills() { <Divider of={Split::Editor} /> }
        </section>
    }
}
