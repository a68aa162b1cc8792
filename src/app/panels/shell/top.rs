//! The top bar: the run's name and status, and the controls for the whole page.

use super::help::has_plain_pages;
use super::panel_switches;
use super::title::title_button;
use super::tools::Tools;
use crate::app::actions::playing::edit;
use crate::app::actions::shell::view;
use crate::app::browser;
use crate::app::handle::App;
use crate::app::icons::{Icon, icon};
use crate::app::panels::analysis::badge::badge;
use crate::app::panels::gallery::front_page;
use crate::app::panels::widgets::controls::{icon_button, on_command};
use crate::app::state::State;
use crate::app::state::playing::run::Standing;
use crate::app::state::shell::command::Command;
use crate::app::state::shell::ui::Theme;
use crate::locale::{Language, word};
use netsplit_text::{Words, words};
use yew::prelude::*;

const UNDO: Words = words("Undo", "撤销");
const MANUAL: Words = words("Manual", "手册");

pub(crate) fn top_bar(app: &App) -> Html {
    let state = app.state();
    let language = state.ui.language;
    html! {
        <header class="top">
            { brand() }
            if state.ui.welcome {
                { front_page::contents(app) }
                { crate::app::panels::playing::own_run::sandbox_button(app) }
                <span class="spacer" />
            } else {
                { title_button(app) }
                if state.lesson.is_none() {
                    { badge(app) }
                    { standing(&state, language) }
                }
                <span class="spacer" />
                if state.run.capabilities().can_branch && edit::can_undo(app) {
                    <button type="button" class="button bare turn" onclick={on_command(app, Command::Undo)} data-action="undo"
                        title={Command::Undo.title(language)} aria-label={language.of(UNDO)}>
                        { icon(Icon::Undo) }<span class="wide">{ language.of(UNDO) }</span>
                    </button>
                }
                { panel_switches::switches(app) }
                { shelves(app) }
                // On a small screen, it stands beside the tabs while they leave room.
                if !browser::is_small() || state.small_panel().is_some() { { crate::app::panels::playing::own_run::sandbox_button(app) } }
                <button type="button" class="button" onclick={on_command(app, Command::Share)} data-action="share"
                    title={language.of(word::SHARE)} aria-label={language.of(word::SHARE)} aria-haspopup="dialog">
                    { icon(Icon::Link) }<span class="wide">{ language.of(word::SHARE) }</span>
                </button>
            }
            { manual(language) }
            <Tools />
        </header>
    }
}

/// How the page is set up, and help, for a page without the menu of tools.
pub(crate) fn setting(app: &App) -> Html {
    let language = app.language();
    let theme = match app.state().ui.theme {
        Theme::System => (Icon::System, word::THEME_SYSTEM),
        Theme::Light => (Icon::Sun, word::THEME_LIGHT),
        Theme::Dark => (Icon::Moon, word::THEME_DARK),
    };
    html! {
        <>
            { icon_button(theme.0, language.of(theme.1), on_command(app, Command::Theme)) }
            { language_choice(app) }
            { manual(language) }
            <button type="button" class="button bare" onclick={on_command(app, Command::Help)} data-action="help"
                title={Command::Help.title(language)} aria-label={language.of(word::OPEN_HELP)}>{ icon(Icon::Help) }</button>
        </>
    }
}

/// The link to the manual. It opens another tab, so that the run stays.
fn manual(language: Language) -> Html {
    let contents = language.told("read/contents.html", "read/zh/contents.html");
    let name = language.of(MANUAL);
    html! {
        if has_plain_pages() {
            <a class="button bare turn to-manual" href={contents} target="_blank" data-action="manual" title={name} aria-label={name}>
                { icon(Icon::Book) }<span class="wide">{ name }</span>
            </a>
        }
    }
}

/// The ways to the lessons and to the labs.
pub(crate) fn shelves(app: &App) -> Html {
    let way = |command: Command, action: &'static str, label: Words| {
        html! {
            <button type="button" class="button bare turn" onclick={on_command(app, command)} data-action={action}
                title={command.title(app.language())} aria-haspopup="dialog">{ app.say(label) }</button>
        }
    };
    html! { <div class="shelves large-only">{ way(Command::Lessons, "lessons", word::LESSONS) }{ way(Command::Labs, "labs", word::LABS) }</div> }
}

/// The logo, which leads to the front page.
pub(crate) fn brand() -> Html {
    html! { <h1 class="brand"><a href="#" aria-label="Netsplit">{ mark() }<span>{ "Netsplit" }</span></a></h1> }
}

/// Three nodes, one of them cut off.
fn mark() -> Html {
    html! {
        <svg class="mark" viewBox="0 0 32 32" aria-hidden="true">
            <path class="mark-line" d="M8.5 23.5 14.5 9.5" />
            <path class="mark-cut" d="M11 25h2.5M18.5 25H21M18.2 10.5l1.4 3.2M22.6 19.6l1.4 3.2" />
            <circle class="mark-node" cx="16" cy="6.5" r="4.5" /><circle class="mark-node" cx="6.5" cy="25" r="4.5" />
            <circle class="mark-lost" cx="25.5" cy="25" r="4.5" />
        </svg>
    }
}

fn standing(state: &State, language: Language) -> Html {
    match state.run.standing {
        Standing::Fresh => Html::default(),
        // Beside code or a failure, it would be read as a verdict.
        Standing::Verified if state.is_workbench() || state.conclusion().holds() == Some(false) => Html::default(),
        Standing::Verified => html! {
            <span class="chip plain" data-chip="standing" title={language.of(word::VERIFIED_WHY)}>
                { icon(Icon::Check) }<span>{ language.of(word::VERIFIED) }</span>
            </span>
        },
        Standing::Differs => html! {
            <span class="chip warn" data-chip="standing" title={language.of(word::DIFFERS_WHY)}>
                { icon(Icon::Alert) }<span>{ language.of(word::DIFFERS) }</span>
            </span>
        },
    }
}

fn language_choice(app: &App) -> Html {
    let current = app.language();
    let onchange = {
        let app = app.clone();
        Callback::from(move |event: Event| {
            let field: web_sys::HtmlSelectElement = event.target_unchecked_into();
            if let Some(language) = Language::of_tag(&field.value()) {
                view::set_language(&app, language);
            }
        })
    };
    let option = |(language, name): (Language, &'static str)| {
        html! { <option value={language.tag()} selected={language == current} lang={language.tag()}>{ name }</option> }
    };
    html! {
        <div class="language" title={current.of(word::LANGUAGE)}>
            { icon(Icon::Language) }
            <select aria-label={current.of(word::LANGUAGE)} {onchange} data-action="language">
                { for Language::ALL.into_iter().map(option) }
            </select>
        </div>
    }
}
