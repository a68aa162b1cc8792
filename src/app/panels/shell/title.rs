//! The button in the top bar that names what is open, or its place in the course, and leads to the gallery.
//!
//! A title stands once, and whole. The bar has little room, so it has the title only if nothing else does.

use crate::app::browser;
use crate::app::handle::App;
use crate::app::icons::{Icon, icon};
use crate::app::panels::widgets::controls::on_command;
use crate::app::state::State;
use crate::app::state::shell::command::Command;
use crate::app::state::shell::guide::Guide;
use crate::app::state::shell::ui::{Small, Text};
use crate::locale::word;
use netsplit_teaching::address::Address;
use netsplit_teaching::changed_rule;
use netsplit_text::told;
use yew::prelude::*;

/// A narrow bar has room for a title of so many bytes. A Chinese character has three, and is about as wide as two letters.
/// A longer title is left to the panel *Text*.
const LONGEST_IF_NARROW: usize = 30;

pub(super) fn title_button(app: &App) -> Html {
    let state = app.state();
    let language = state.ui.language;
    let protocol = language.of(if state.open_lab.key().is_some() { word::LAB } else { state.run.about().title });
    let changed = changed_protocol(&state);
    let title = state.title();
    let lacks_room = !browser::is_wide() && title.len() > LONGEST_IF_NARROW;
    // Below the figure, the guide has no room for its title.
    let has_title = state.has_title();
    let is_item = state.has_theory() || state.lesson.is_some() || state.chapter.is_some() || state.is_posed();
    let (name, rest, shelf) = match (&state.theory, &state.lesson) {
        // The kind of a mixed problem would say which rule applies.
        _ if let Some((_, origin)) = state.posed() => match origin.item {
            Address::Mixed(_) | Address::Review => (language.of(origin.item.kind()), None, Command::Course),
            _ => (state.guide_title(), None, Command::Course),
        },
        _ if is_item && !has_title => (state.guide_title(), None, Command::Course),
        (Some(_), _) => (language.of(word::THEORY), None, Command::Course),
        (_, Some(lesson)) if lesson.puzzle.is_some() || lesson.asks_about_change() => {
            (language.of(word::PUZZLE), None, Command::Course)
        }
        (_, Some(_)) => (language.of(word::LESSON), None, Command::Course),
        _ if is_item => (language.of(word::READING), None, Command::Course),
        _ if let Some(changed) = &changed => (changed.as_str(), None, Command::Gallery),
        _ if has_title && let Some(step) = state.explored_step() => {
            (language.of(step.address.kind()), None, Command::Course)
        }
        _ if has_title || is_in_panel(&state) => (protocol, None, Command::Gallery),
        _ if lacks_room && state.guide() == Some(Guide::Welcome) => (protocol, None, Command::Gallery),
        _ if state.guide().is_some() => (title, None, Command::Gallery),
        _ if lacks_room => (protocol, None, Command::Gallery),
        _ if !state.run.is_built_in() || title.contains(protocol) || !browser::is_wide() => {
            (title, None, Command::Gallery)
        }
        _ => (protocol, Some(title), Command::Gallery),
    };
    let is_in_course = is_item || state.course.has_led_here() || state.explored_step().is_some();
    let (label, shelf) = match state.course.current() {
        Some(index) if is_in_course => (in_course(&state, index, name), Command::Course),
        _ => {
            (html! { <>{ name }if let Some(rest) = rest { { " " }<span class="title-rest">{ rest }</span> }</> }, shelf)
        }
    };
    html! {
        <button type="button" class="button title" onclick={on_command(app, shelf)} data-action="gallery"
            title={shelf.title(language)} aria-haspopup="dialog">
            <span>{ label }</span>{ icon(Icon::Down) }
        </button>
    }
}

/// The name of a protocol whose rules the reader changes.
fn changed_protocol(state: &State) -> Option<String> {
    let (change, scenario) = (state.editor.rule_change.as_ref()?, state.run.session().scenario());
    let (protocol, language) = (changed_rule::protocol_title(scenario)?, state.ui.language);
    if scenario.script() == Some(change.original_script()) || browser::is_small() {
        return Some(language.of(protocol).to_owned());
    }
    Some(language.pick(told!([protocol], "{protocol}, with your change", "{protocol}（含你的改动）")))
}

/// Where an item stands: its chapter, and its place there. A narrow bar has only those two numbers, before the item's `name`.
fn in_course(state: &State, index: usize, name: &str) -> Html {
    let (listing, language) = (&state.course.listing, state.ui.language);
    let entry = &listing.entries[index];
    let (section, chapter, number) = (&listing.course.sections[entry.section], entry.section + 1, entry.place + 1);
    if !browser::is_wide() || (state.guide().is_some() && !state.has_title()) {
        return html! { <><span class="title-rest">{ format!("{chapter}.{number}") }</span>{ " " }{ name }</> };
    }
    let count = section.items.len();
    let place = told!("{number} of {count}", "第 {number} 项，共 {count} 项");
    // A teacher's sections have their own numbers, such as "Week 3".
    let title = &section.title;
    let title = if listing.path.is_some() {
        title.clone()
    } else {
        told!([title], "Chapter {chapter}: {title}", "第 {chapter} 章：{title}")
    };
    html! { <>{ language.pick(title) }{ " " }<span class="title-rest">{ language.pick(place) }</span></> }
}

/// Whether the left panel begins with the title, or the task beside the code does.
fn is_in_panel(state: &State) -> bool {
    let ui = &state.ui;
    let is_in_view = ui.left_open && (!browser::is_small() || state.small_panel() == Some(Small::Text));
    if !state.is_workbench() {
        is_in_view && ui.text != Some(Text::Break) && state.guide().is_none()
    } else if browser::is_small() {
        is_in_view && ui.text == Some(Text::Task)
    } else {
        !state.editor_fills() && state.is_task_beside()
    }
}
