//! The page for writing code: a strip of levels, the code in one half, and the run or the task in the other.

mod code;
mod field;
mod imports;
mod output;
mod question;
mod status;
mod step;
pub(crate) mod toolbar;
mod variables;

use super::drafts;
use super::program::ProgramResult;
use crate::app::actions::editor::code::put_text;
use crate::app::browser;
use crate::app::handle::App;
use crate::app::panels::labs::{levels, task};
use crate::app::panels::shell::text::choose;
use crate::app::panels::shell::text::protocol_page::ProtocolPage;
use crate::app::panels::shell::text::rules::rules;
use crate::app::panels::widgets::controls::{Tab, tabs};
use crate::app::panels::widgets::divider::{Divider, Split};
use crate::app::state::State;
use crate::app::state::playing::describe;
use crate::app::state::shell::ui::Text;
use crate::locale::word;
use netsplit_run::program::held;
use netsplit_text::{Words, words};
use yew::prelude::*;

const IMPORTS: Words = words("Library", "库");

pub(crate) fn workbench(app: &App) -> Html {
    let (state, language) = (app.state(), app.language());
    let is_lab = state.open_lab.key().is_some();
    html! {
        <>
            <levels::Levels />
            { panel(app, &state) }
            if state.is_task_beside() {
                <section class="task-panel" id="panel-task" role="main" tabindex="0" aria-label={language.of(word::TASK)}>
                    { description(&state) }{ task::task(app) }
                </section>
            } else if !is_lab && !browser::is_small() && state.guide().is_none() {
                <aside class="brief" tabindex="0" aria-label={language.of(word::TASK)}>{ description(&state) }</aside>
            }
        </>
    }
}

/// What the scenario says of itself. For an exercise, that is its task.
fn description(state: &State) -> Html {
    let (scenario, language) = (state.run.session().scenario(), state.ui.language);
    html! { <div class="story"><h2>{ describe::title(scenario, language) }</h2><p>{ describe::watch(scenario, language) }</p></div> }
}

fn choices(state: &State) -> Vec<Tab<Text>> {
    let is_javascript = state.run.capabilities().is_maelstrom_test;
    let all = [
        (Text::Task, word::TASK, browser::is_small()),
        (Text::Code, if is_javascript { word::SOURCE } else { word::SCRIPT }, true),
        (Text::Imports, IMPORTS, !held::imports(state.run.session().scenario()).is_empty()),
        (Text::Result, word::RESULT, is_javascript),
        (Text::Rules, word::RULES, true),
        (Text::Page, word::PAGE, !is_javascript),
    ];
    let offered = all.into_iter().filter(|(.., is_offered)| *is_offered);
    offered.map(|(id, word, _)| Tab { id, label: state.ui.language.of(word).into(), panel: "text-page" }).collect()
}

/// The half with the code and its tabs.
fn panel(app: &App, state: &State) -> Html {
    let (language, choices) = (state.ui.language, choices(state));
    let current = state.ui.text.filter(|text| choices.iter().any(|tab| tab.id == *text)).unwrap_or(Text::Code);
    let name = language.of(word::TEXT);
    let original = state.open_lab.file().map_or(&state.editor.original, |lab| &lab.first_version);
    let restore = {
        let app = app.clone();
        Callback::from(move |text| put_text(&app, text))
    };
    let is_alone = state.editor_fills();
    html! {
        <section class="text-panel wide" id="panel-text" role={if is_alone { "main" } else { "complementary" }} aria-label={name}>
            <div class="panel-head">
                { tabs(name, &choices, current, choose(app, current)) }
                if current == Text::Code {
                    { drafts::versions(app, &state.editor.text, &state.editor.drafts, original, &restore) }
                    { toolbar::toolbar(app, language) }
                }
            </div>
            <div class="panel-body" id="text-page" role="tabpanel" tabindex="0" aria-label={name}>
                { match current {
                    Text::Task => html! { <>{ description(state) }if state.open_lab.key().is_some() { { task::task(app) } }</> },
                    Text::Code => html! { <code::Code /> },
                    Text::Imports => imports::imports(app),
                    Text::Result => html! { <ProgramResult /> },
                    Text::Rules | Text::Break => rules(app, &state.run, language),
                    Text::Page => html! { <ProtocolPage /> },
                } }
            </div>
            if !is_alone { <Divider of={Split::Editor} /> }
        </section>
    }
}
