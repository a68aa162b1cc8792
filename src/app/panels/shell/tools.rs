//! The menu of the top bar: an author's tools, the speed and the seed, and how the page is set up. The palette has the rest.

use super::help::has_plain_pages;
use crate::app::actions::lessons::theory;
use crate::app::actions::playing::interventions;
use crate::app::browser;
use crate::app::handle::App;
use crate::app::icons::{Icon, icon};
use crate::app::panels::widgets::controls::{on_command, through};
use crate::app::panels::{trouble, use_app};
use crate::app::state::State;
use crate::app::state::lessons::theory::fastest;
use crate::app::state::playing::describe;
use crate::app::state::playing::run::SPEEDS;
use crate::app::state::shell::command::{Command, key_name};
use crate::app::state::shell::ui::{Place, Theme};
use crate::locale::{ErrorMessage, word};
use netsplit_exchange::replay::TICK;
use netsplit_run::sandbox::is_sandbox;
use netsplit_text::{Words, words};
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The id of the button that opens it.
const OPENER: &str = "more";

const TOOLS: Words = words("Tools", "工具");
const THIS_RUN: Words = words("Run", "运行");
const VIEW: Words = words("View", "视图");
const MORE: Words = words("More", "更多");
const MANUAL: Words = words("Manual", "手册");

/// A command, its icon, and its `data-action`.
pub(crate) type Tool = (Command, Icon, &'static str);

const RUN_TOOLS: [Tool; 6] = [
    (Command::WriteNote, Icon::Note, "note"),
    (Command::Sandbox, Icon::Sandbox, "open-sandbox"),
    (Command::Break, Icon::Crash, "break"),
    (Command::ChangeRule, Icon::Code, "open-rules"),
    (Command::EditScenario, Icon::Edit, "edit-this-scenario"),
    (Command::Again, Icon::Restart, "again"),
];
const VIEW_TOOLS: [Tool; 3] = [
    (Command::NextPicture, Icon::Network, "next-picture"),
    (Command::Notes, Icon::Flag, "notes"),
    (Command::Present, Icon::Play, "present"),
];

/// Whether a command means something for what is open.
fn is_offered(state: &State, command: Command) -> bool {
    let (can, is_free) = (state.run.capabilities(), state.lesson.is_none());
    match command {
        _ if state.has_theory() => command.is_of_theory(),
        Command::WriteNote => state.can_write_notes(),
        Command::Sandbox => state.can_switch_by_hand() && !is_sandbox(state.run.session().scenario()),
        Command::NewSeed | Command::EditScenario => is_free && can.can_replay,
        Command::Break => is_free && can.can_search,
        // A larger window has it among the things to try.
        Command::ChangeRule => state.offers_rule_change() && browser::is_small(),
        Command::Notes => is_free && (state.run.has_notes() || !state.ui.shows_notes),
        // The start of a run is one click on its bar.
        Command::Again => !is_free || (can.can_replay && !state.run.session().interventions().is_empty()),
        Command::NextPicture => state.run.pictures().len() > 1,
        _ => true,
    }
}

#[component]
pub(super) fn Tools() -> Html {
    let (app, is_open) = (use_app(), use_state(|| false));
    let state = app.state();
    let language = state.ui.language;
    let set = {
        let is_open = is_open.clone();
        Callback::from(move |to: bool| {
            is_open.set(to);
            browser::focus(OPENER);
        })
    };
    let onkeydown = {
        let (set, is_open, along) = (set.clone(), *is_open, through(".more", "button, a"));
        Callback::from(move |event: KeyboardEvent| {
            if is_open && event.key() == "Escape" {
                event.prevent_default();
                set.emit(false);
            } else {
                along.emit(event);
            }
        })
    };
    let items = |tools: &[Tool]| -> Vec<Html> {
        tools.iter().filter(|(command, ..)| is_offered(&state, *command)).map(|tool| item(&app, *tool, &set)).collect()
    };
    let group = |title: Words, content: Html| {
        html! {
            <div class="menu-group" role="group" aria-label={language.of(title)}>
                <p class="menu-title" aria-hidden="true">{ language.of(title) }</p>{ content }
            </div>
        }
    };
    let has_run = !app.address().borrow().hides_run();
    let (opens, name) = (!*is_open, language.of(TOOLS));
    html! {
        <div class="more" {onkeydown}>
            <button type="button" id={OPENER} class="button bare turn" aria-expanded={is_open.to_string()} aria-label={name}
                onclick={set.reform(move |_| opens)}>{ icon(Icon::Menu) }<span class="large-only">{ name }</span></button>
            if *is_open {
                <div class="more-backdrop" onclick={set.reform(|_| false)} />
                <div class="menu" role="group" aria-label={name}>
                    if has_run {
                        { group(THIS_RUN, html! {
                            <><>{ for items(&RUN_TOOLS) }</>{ speed(&app) }if is_offered(&state, Command::NewSeed) { <SeedField /> }</>
                        }) }
                    }
                    if has_run && !state.has_theory() { { group(VIEW, items(&VIEW_TOOLS).into_iter().collect()) } }
                    { group(MORE, html! {
                        <>{ item(&app, (Command::Palette, Icon::Search, "palette"), &set) }{ item(&app, (Command::Help, Icon::Help, "help"), &set) }{ manual(&app) }</>
                    }) }
                    <div class="menu-settings">
                        { item(&app, (Command::Theme, Icon::System, "theme"), &set) }
                        { item(&app, (Command::Language, Icon::Language, "language"), &set) }
                    </div>
                </div>
            }
        </div>
    }
}

/// The link to the manual. It opens another tab, so that the run stays.
fn manual(app: &App) -> Html {
    let contents = app.language().told("read/contents.html", "read/zh/contents.html");
    html! {
        if has_plain_pages() {
            <a class="menu-item" href={contents} target="_blank" data-action="manual">{ icon(Icon::Book) }<span>{ app.say(MANUAL) }</span></a>
        }
    }
}

fn speed(app: &App) -> Html {
    let state = app.state();
    let (run, language) = (&state.run, state.ui.language);
    let (speed, most, pace) = match &state.theory {
        Some(theory) => (theory.speed, fastest(), Some(theory.pace())),
        None => (run.speed, SPEEDS.len() - 1, run.pace()),
    };
    let told = match pace {
        Some(pace) if !state.has_theory() && !run.capabilities().has_physical_time => {
            language.pick(word::per_second(language.pick(word::steps(pace.0 / TICK.0))))
        }
        Some(pace) => language.pick(word::per_second(describe::span(pace))),
        None => language.of(word::AS_FAST_AS_IT_GOES).to_owned(),
    };
    let oninput = {
        let app = app.clone();
        Callback::from(move |event: InputEvent| {
            let speed = event.target_unchecked_into::<HtmlInputElement>().value().parse().unwrap_or(0).min(most);
            if theory::change(&app, |theory| theory.speed = speed).is_none() {
                app.change(|state| state.run.speed = speed);
            }
        })
    };
    html! {
        <label class="speed" title={format!("{} (− / +)", language.of(word::SPEED))}>
            <span>{ language.of(word::SPEED) }</span>
            <input type="range" min="0" max={most.to_string()} step="1" value={speed.to_string()}
                aria-label={language.of(word::SPEED)} aria-valuetext={told.clone()} {oninput} data-action="speed" />
            <span class="speed-told">{ told }</span>
        </label>
    }
}

#[component]
fn SeedField() -> Html {
    let app = &use_app();
    // While the run plays, every render would put the old seed back.
    let typed = use_state(|| None);
    let language = app.language();
    let seed = app.state().run.session().scenario().seed;
    let onchange = {
        let app = app.clone();
        Callback::from(move |event: Event| {
            let field: HtmlInputElement = event.target_unchecked_into();
            match field.value().trim().parse::<u64>() {
                Ok(new) if new == seed => {}
                Ok(new) => interventions::restart_with(&app, |scenario| scenario.seed = new),
                Err(_) => app.show_error(Place::Seed, ErrorMessage::from(word::bad_seed(field.value()))),
            }
        })
    };
    let value = (*typed).clone().unwrap_or_else(|| seed.to_string());
    let draw = {
        let (typed, draw) = (typed.clone(), on_command(app, Command::NewSeed));
        move |event| {
            typed.set(None);
            draw.emit(event);
        }
    };
    let oninput = move |event: InputEvent| typed.set(Some(event.target_unchecked_into::<HtmlInputElement>().value()));
    html! {
        <div class="seed">
            <label for="seed">{ language.of(word::SEED) }</label>
            <input id="seed" class="field" inputmode="numeric" autocomplete="off" maxlength="20" size="10"
                {value} {oninput} {onchange} />
            <button type="button" class="button bare" data-action="new-seed" onclick={draw} title={Command::NewSeed.title(language)}
                aria-label={language.of(word::NEW_SEED)}>{ icon(Icon::Die) }</button>
            { trouble(app, Place::Seed) }
        </div>
    }
}

/// A tool with its key. Using it closes the menu.
fn item(app: &App, (command, which, action): Tool, set_open: &Callback<bool>) -> Html {
    let (state, language) = (app.state(), app.language());
    let (which, word) = match (command, state.ui.theme) {
        (Command::Theme, Theme::System) => (Icon::System, word::THEME_SYSTEM),
        (Command::Theme, Theme::Light) => (Icon::Sun, word::THEME_LIGHT),
        (Command::Theme, Theme::Dark) => (Icon::Moon, word::THEME_DARK),
        (Command::Language, _) => (which, crate::locale::LANGUAGES),
        (Command::Again, _) if state.lesson.is_some() => (which, word::STEP_AGAIN),
        (Command::Again, _) if state.has_theory() => (which, word::START_AGAIN),
        _ => (which, command.word()),
    };
    let onclick = {
        let (app, set_open) = (app.clone(), set_open.clone());
        Callback::from(move |_: MouseEvent| {
            set_open.emit(false);
            command.run(&app);
        })
    };
    let on = (command == Command::Notes).then_some(state.ui.shows_notes);
    let key = command.keys().first().map(|key| html! { <kbd aria-hidden="true">{ key_name(key, language) }</kbd> });
    html! {
        <button type="button" class="menu-item" {onclick} data-action={action} aria-pressed={on.map(|on| on.to_string())}
            aria-keyshortcuts={command.aria_keys()}>
            { icon(if on == Some(true) { Icon::Check } else { which }) }<span>{ language.of(word) }</span>{ for key }
        </button>
    }
}
