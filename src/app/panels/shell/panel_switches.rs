//! The buttons that open the panels around the figure: switches on a large screen, and tabs on a small one.

use crate::app::actions::analysis::story;
use crate::app::actions::shell::link;
use crate::app::handle::App;
use crate::app::icons::{Icon, icon};
use crate::app::panels::widgets::controls::{Tab, act, tabs};
use crate::app::state::State;
use crate::app::state::shell::command::Command;
use crate::app::state::shell::ui::{Detail, Small, Ui};
use crate::locale::word;
use netsplit_protocols::picture::PictureKind;
use netsplit_run::link::Middle;
use netsplit_text::{Words, words};
use yew::prelude::*;

const INSPECT: Words = words("Inspect", "查看详情");
const INSPECT_WHAT: Words = words("The pseudo-code, the article and the space-time diagram", "伪代码、文章和时空图");

fn text_label(state: &State) -> Words {
    let has_editor = state.run.capabilities().can_edit_source && state.lesson.is_none();
    if has_editor { words("Editor", "编辑器") } else { word::TEXT }
}

/// One button that opens the panels, or folds all. While any is open, each has a switch. A lesson chooses its diagram itself.
pub(super) fn switches(app: &App) -> Html {
    let state = app.state();
    let shows_run = !state.hides_run();
    let switch = |command: Command, action: &'static str, sign: Icon, label: Words, is_open: bool| {
        html! {
            <button type="button" class="button bare turn" onclick={act(app, move |app| press(app, command))} data-action={action}
                aria-pressed={is_open.to_string()} aria-label={app.say(label)} title={command.title(app.language())}>
                { icon(sign) }<span class="wide">{ app.say(label) }</span>
            </button>
        }
    };
    html! {
        <>
            if !state.is_figure_only() || state.inspector().is_shown() {
                <div class="panel-switches large-only">
                    { switch(Command::FoldLeft, "text", Icon::PanelLeft, text_label(&state), state.ui.left_open) }
                    if state.picture() != PictureKind::Diagram && !state.is_comparing() && state.lesson.is_none() {
                        { switch(Command::FillCluster, "diagram", Icon::PanelBottom, word::SPACE_TIME, shows_run && state.middle() != Middle::Cluster) }
                    }
                    { switch(Command::FoldRight, "inspector", Icon::PanelRight, word::INSPECTOR, shows_run && state.inspector().is_shown()) }
                </div>
            }
            if !state.is_workbench() {
                <button type="button" class="button bare turn" onclick={act(app, inspect)} data-action="inspect"
                    aria-pressed={state.has_panels().to_string()} aria-label={app.say(INSPECT)} title={app.say(INSPECT_WHAT)}>
                    { icon(Icon::Code) }<span class="large-only">{ app.say(INSPECT) }</span>
                </button>
            }
        </>
    }
}

fn inspect(app: &App) {
    app.change(|state| {
        let (has_panels, is_lesson, ui) = (state.has_panels(), state.lesson.is_some(), &mut state.ui);
        if is_lesson {
            // A lesson keeps its diagram, and its panels are not remembered.
            (ui.left_open, ui.right_open, ui.measures_open, ui.small) = (!has_panels, false, false, Small::Text);
        } else if has_panels {
            ui.fold_all();
        } else {
            ui.arrange(|ui| (ui.left_open, ui.middle) = (true, Middle::Both));
        }
    });
    link::save(app);
}

/// Does what the switch's key does, unless a task or a story has the panel's room: then that gives way.
fn press(app: &App, command: Command) {
    let hides_run = app.state().hides_run();
    let has_story = app.state().story().is_some();
    match command {
        Command::FoldRight if hides_run => app.change_ui(|ui| ui.show(Detail::Nodes)),
        Command::FillCluster if hides_run || has_story => app.change_ui(|ui| {
            ui.uncover_run();
            ui.arrange(Ui::bring_diagram);
        }),
        _ => return command.run(app),
    }
    link::save(app);
}

/// On a small screen: which panel stands between the figure and the time bar.
pub(crate) fn small_tabs(app: &App) -> Html {
    let state = app.state();
    let tab = |id: Small, label: Words, panel| Tab { id: Some(id), label: app.say(label).into(), panel };
    let mut choices = Vec::new();
    if state.story().is_some() {
        choices.push(tab(Small::SpaceTime, crate::app::panels::analysis::story::STORY, story::PANEL));
    } else if !state.is_comparing() && state.picture() != PictureKind::Diagram {
        // The editor's tab hides the figure, so this one is the way back to it.
        let label = if state.is_workbench() { words("Run", "运行") } else { word::SPACE_TIME };
        choices.push(tab(Small::SpaceTime, label, "panel-space-time"));
    }
    let current = state.small_panel();
    if !state.run.about().measures.is_empty() && !state.hides_answers() {
        choices.push(tab(Small::Measures, word::MEASURES, "panel-measures"));
    }
    choices.push(tab(Small::Inspector, word::INSPECTOR, "panel-inspector"));
    choices.push(tab(Small::Text, text_label(&state), "panel-text"));
    let choose = {
        let app = app.clone();
        Callback::from(move |panel: Option<Small>| {
            app.change_ui(|ui| panel.into_iter().for_each(|panel| ui.show_small(panel)));
            link::save(&app);
        })
    };
    let (name, grow) = (app.say(word::SMALL_TABS), app.say(word::GROW_PANEL));
    let fills = state.ui.small_fills;
    html! {
        <nav class="small-tabs" aria-label={name}>
            { tabs(name, &choices, current, choose) }
            <button type="button" class="button bare" data-action="grow-panel" aria-pressed={fills.to_string()}
                onclick={act(app, |app| app.change_ui(|ui| ui.small_fills ^= true))} title={grow} aria-label={grow}>
                { icon(if fills { Icon::Shrink } else { Icon::Grow }) }
            </button>
        </nav>
    }
}
