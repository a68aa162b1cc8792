//! The menu of the top bar on a small screen. It holds the controls that have no room there, and the speed.

use super::transport::speed;
use super::use_app;
use crate::app::browser;
use crate::app::command::Command;
use crate::app::icons::{Icon, icon};
use crate::locale::word;
use yew::prelude::*;

/// The id of the button that opens it.
const OPENER: &str = "more";

const COMMANDS: [(Command, Icon); 6] = [
    (Command::NewSeed, Icon::Die),
    (Command::SaveRun, Icon::Save),
    (Command::Palette, Icon::Search),
    (Command::Theme, Icon::System),
    (Command::Language, Icon::Language),
    (Command::Help, Icon::Help),
];

#[component]
pub(super) fn More() -> Html {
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
        let (set, is_open) = (set.clone(), *is_open);
        Callback::from(move |event: KeyboardEvent| {
            if is_open && event.key() == "Escape" {
                event.prevent_default();
                set.emit(false);
            }
        })
    };
    let item = |(command, which): (Command, Icon)| {
        let (app, set) = (app.clone(), set.clone());
        let onclick = Callback::from(move |_: MouseEvent| {
            set.emit(false);
            command.run(&app);
        });
        // Whoever looks for their language may not read this one.
        let word = if command == Command::Language { "English / 中文" } else { language.of(command.word()) };
        html! { <button type="button" class="menu-item" {onclick}>{ icon(which) }<span>{ word }</span></button> }
    };
    let has_seed = state.lesson.is_none() && state.lab.capabilities().can_replay;
    let commands = COMMANDS.into_iter().filter(|(command, _)| has_seed || *command != Command::NewSeed);
    let (opens, name) = (!*is_open, language.of(word::MORE_CONTROLS));
    html! {
        <div class="more small-only" {onkeydown}>
            <button type="button" id={OPENER} class="button bare" aria-expanded={is_open.to_string()} aria-label={name}
                title={name} onclick={set.reform(move |_| opens)}>{ icon(Icon::Menu) }</button>
            if *is_open {
                <div class="more-backdrop" onclick={set.reform(|_| false)} />
                <div class="menu" role="group" aria-label={name}>
                    { speed(&app, &state.lab, language) }
                    { for commands.map(item) }
                </div>
            }
        </div>
    }
}
