//! The gallery's cards for scenarios, grouped by protocol.

use crate::app::actions::playing::run;
use crate::app::actions::shell::dialog::close;
use crate::app::handle::App;
use crate::app::panels::widgets::controls::act;
use crate::app::state::playing::describe;
use crate::app::state::shell::ui::{Dialog, Place};
use crate::locale::word;
use netsplit_analysis::tag::Tag;
use netsplit_protocols::About;
use netsplit_run::sandbox::{is_sandbox, sandbox_name};
use netsplit_run::{Capabilities, Scenario, gallery};
use netsplit_teaching::best_scenarios;
use netsplit_text::told;
use yew::prelude::*;

/// A scenario of the gallery.
pub(crate) struct Entry {
    pub about: &'static About,
    pub tags: Vec<Tag>,
    scenario: Scenario,
    /// Whether it is the one to begin with in its protocol.
    first: bool,
}

/// Reads all scenarios and sandboxes, so keep the result.
pub(crate) fn entries() -> Vec<Entry> {
    let entry = |entry: gallery::Entry| {
        let scenario = entry.scenario().ok()?;
        let first = entry.about.scenarios.first().is_some_and(|(name, _)| *name == entry.name);
        Some(Entry { about: entry.about, tags: Tag::of(&scenario), scenario, first })
    };
    let mut all = Vec::new();
    for entry in gallery::entries().filter_map(entry) {
        let (about, is_first) = (entry.about, entry.first);
        all.push(entry);
        if is_first && let Some(scenario) = gallery::find(&sandbox_name(about.name)) {
            all.push(Entry { about, tags: Vec::new(), scenario, first: false });
        }
    }
    all
}

/// The cards of some scenarios of one protocol, under its title.
pub(super) fn group(app: &App, entries: &[&Entry]) -> Html {
    section(app, entries, &[])
}

/// The same for all its scenarios. The first, the sandbox and the best ones are in view, and the others are folded.
pub(super) fn best_first(app: &App, entries: &[&Entry]) -> Html {
    // The scripts are starts and exercises, which people choose from.
    let protocol =
        entries.first().map(|it| it.about.name).filter(|name| !Capabilities::of_protocol(name).can_edit_source);
    let Some(best) = protocol.and_then(best_scenarios::of) else {
        return group(app, entries);
    };
    let is_start = |it: &&Entry| it.first || is_sandbox(&it.scenario);
    let (mut shown, mut others): (Vec<&Entry>, Vec<&Entry>) = entries.iter().copied().partition(is_start);
    for name in &best {
        shown.extend(others.extract_if(.., |it| it.scenario.name == *name));
    }
    section(app, &shown, &others)
}

fn section(app: &App, entries: &[&Entry], folded: &[&Entry]) -> Html {
    let (language, Some(Entry { about, .. })) = (app.language(), entries.first()) else { return Html::default() };
    html! {
        <section class="gallery-group" key={about.name}>
            <h3>{ language.of(about.title) }<span class="gallery-summary">{ language.of(about.summary) }</span></h3>
            <ul class="cards">{ for entries.iter().map(|entry| card(app, entry)) }</ul>
            if !folded.is_empty() {
                <details class="gallery-more">
                    <summary>{ language.pick(told!("{} more", "另有 {} 个", folded.len())) }</summary>
                    <ul class="cards">{ for folded.iter().map(|entry| card(app, entry)) }</ul>
                </details>
            }
        </section>
    }
}

fn card(app: &App, entry: &Entry) -> Html {
    let Entry { scenario, tags, first, .. } = entry;
    let (language, current) = (app.language(), app.state().run.session().scenario().name == scenario.name);
    let onclick = open_on_click(app, scenario.name.clone());
    let begin = first.then(|| language.of(word::START_HERE)).into_iter();
    let notes: Vec<&str> = begin.chain(tags.iter().map(|tag| language.of(tag.word()))).collect();
    html! {
        <li key={scenario.name.clone()}><button type="button" class="card pictured" {onclick} aria-current={current.then_some("true")} data-scenario-card={scenario.name.clone()}>
            <canvas class="thumbnail" aria-hidden="true" data-thumbnail={scenario.name.clone()} />
            <span class="card-text">
                <span class="card-title">{ describe::title(scenario, language) }</span>
                <span class="card-watch clamped">{ describe::watch(scenario, language) }</span>
                <span class="card-note">{ notes.join(" · ") }</span>
            </span>
        </button></li>
    }
}

/// Leaves the gallery for the scenario with this full name.
pub(super) fn open_on_click(app: &App, name: String) -> Callback<MouseEvent> {
    act(app, move |app| {
        close(app, Dialog::Gallery);
        open_named(app, &name);
    })
}

/// Starts a scenario of the gallery by its full name.
pub(crate) fn open_named(app: &App, name: &str) {
    if let Some(scenario) = gallery::find(name)
        && let Err(reason) = run::start(app, scenario)
    {
        app.show_error(Place::Intervention, reason);
    }
}
