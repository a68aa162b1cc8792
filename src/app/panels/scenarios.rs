//! The gallery's scenarios: an index at first, then cards with their thumbnails, and other search results.

use super::controls::{button, run as give};
use super::lessons::Lessons;
use super::scenario_index::{entry_id, index};
use super::theory_cards;
use super::use_app;
use crate::app::actions::dialog::close;
use crate::app::actions::run;
use crate::app::browser;
use crate::app::command::Command;
use crate::app::describe;
use crate::app::handle::App;
use crate::app::icons::{Icon, icon};
use crate::app::ui::{Dialog, Place};
use crate::locale::{Language, word};
use netsplit_protocols::{About, Words, words};
use netsplit_scenario::{Scenario, catalogue, gallery};
use netsplit_study::search::Search;
use netsplit_study::tag::Tag;
use netsplit_study::theory::PAGES;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// A scenario on its shelf.
struct Entry {
    about: &'static About,
    scenario: Scenario,
    tags: Vec<Tag>,
    /// Whether it is the one to begin with in its protocol.
    first: bool,
}

/// What is shown while nobody searches.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Showing {
    Index,
    Protocol(&'static str),
    All,
}

/// The id of the button between the index and the cards.
const SWITCH: &str = "gallery-switch";

const TO_INDEX: Words = words("All protocols", "所有协议");

#[component]
pub(super) fn Scenarios() -> Html {
    let app = use_app();
    let language = app.language();
    let query = use_state(String::new);
    let wanted = use_state(|| None::<Tag>);
    let open = app.state().ui.dialog == Some(Dialog::Gallery);
    let showing = use_state(|| Showing::Index);
    let asked = !query.trim().is_empty();
    let is_index = *showing == Showing::Index && !asked && wanted.is_none();
    let all = use_memo(open && !is_index, |needed| if *needed { entries() } else { Vec::new() });
    use_focus_on_turn(*showing);
    {
        let (query, wanted, showing) = (query.clone(), wanted.clone(), showing.clone());
        use_effect_with(open, move |open| {
            if !open {
                query.set(String::new());
                wanted.set(None);
                showing.set(Showing::Index);
            }
        });
    }
    let oninput = {
        let query = query.clone();
        Callback::from(move |event: InputEvent| query.set(event.target_unchecked_into::<HtmlInputElement>().value()))
    };
    let search = Search::new(&query);
    let fits = |it: &&Entry| wanted.is_none_or(|tag| it.tags.contains(&tag)) && search.fits(&texts(it));
    // A search looks through all protocols.
    let is_shown = |it: &&Entry| asked || !matches!(*showing, Showing::Protocol(name) if name != it.about.name);
    let found: Vec<&Entry> = all.iter().filter(is_shown).filter(fits).collect();
    let current = app.state().lab.session().scenario().name.clone();
    let group = |about: &&'static About| {
        let here = found.iter().filter(|entry| entry.about.name == about.name);
        let cards: Vec<Html> = here.map(|entry| card(&app, entry, entry.scenario.name == current, language)).collect();
        if cards.is_empty() {
            return Html::default();
        }
        html! {
            <section class="gallery-group">
                <h3>{ language.of(about.title) }<span class="gallery-summary">{ language.of(about.summary) }</span></h3>
                <ul class="cards">{ for cards }</ul>
            </section>
        }
    };
    let tag = |tag: Tag| {
        let (on, choose) = (*wanted == Some(tag), wanted.clone());
        let onclick = Callback::from(move |_: MouseEvent| choose.set(if on { None } else { Some(tag) }));
        html! {
            <button type="button" class="button tag" aria-pressed={on.to_string()} {onclick} data-tag={format!("{tag:?}")}>
                { language.of(tag.word()) }
            </button>
        }
    };
    let show = {
        let (showing, query, wanted) = (showing.clone(), query.clone(), wanted.clone());
        Callback::from(move |to: Showing| {
            query.set(String::new());
            wanted.set(None);
            showing.set(to);
        })
    };
    html! {
        <>
            { actions(&app, is_index, &show) }
            // From the field, the next stop is what it has found.
            <div class="tags" role="group" aria-label={language.of(word::ONLY_WITH)}>{ for Tag::ALL.into_iter().map(tag) }</div>
            <input class="field gallery-search" type="search" {oninput} value={(*query).clone()} autofocus={!app.state().ui.embedded}
                aria-label={language.of(word::SEARCH)} placeholder={language.of(word::SEARCH_HINT)} />
            if asked { { elsewhere(&app, &search, found.is_empty(), language) } }
            if is_index {
                { index(language, app.state().lab.about().name, &show.reform(Showing::Protocol)) }
            } else {
                { for catalogue::protocols().iter().map(group) }
                if found.is_empty() && !asked { <p class="empty">{ language.of(word::NOTHING_FOUND) }</p> }
            }
        </>
    }
}

/// An entry of the index goes when it is chosen. The focus goes to the way back, and from there to that entry again.
#[hook]
fn use_focus_on_turn(showing: Showing) {
    let before = use_mut_ref(|| showing);
    use_effect_with(showing, move |now| match (before.replace(*now), now) {
        (_, Showing::Protocol(_)) => _ = browser::focus(SWITCH),
        (Showing::Protocol(name), Showing::Index) => _ = browser::focus(&entry_id(name)),
        _ => {}
    });
}

/// The way from the index to all cards or back, and the ways to a scenario of one's own.
fn actions(app: &App, is_index: bool, show: &Callback<Showing>) -> Html {
    let language = app.language();
    let (to, label) = match is_index {
        true => (Showing::All, language.pick(word::to_all_scenarios(gallery::entries().count()))),
        false => (Showing::Index, format!("← {}", language.of(TO_INDEX))),
    };
    let run_program = {
        let app = app.clone();
        Callback::from(move |_: MouseEvent| {
            close(&app, Dialog::Gallery);
            Command::RunProgram.run(&app);
        })
    };
    html! {
        <div class="gallery-actions">
            <button type="button" class="button primary" data-action="new-scenario" onclick={give(app, Command::NewScenario)}>
                { icon(Icon::Add) }<span>{ language.of(word::NEW_SCENARIO) }</span>
            </button>
            if app.state().lab.capabilities().can_replay && !app.state().has_theory() {
                { button(Some(Icon::Edit), language.of(word::EDIT_SCENARIO), give(app, Command::EditScenario)) }
            }
            { button(Some(Icon::File), language.of(word::RUN_PROGRAM), run_program) }
            <button type="button" class="button" id={SWITCH} data-all-scenarios={is_index.then_some("")} onclick={show.reform(move |_| to)}>
                { label }
            </button>
        </div>
    }
}

fn entries() -> Vec<Entry> {
    let entry = |entry: gallery::Entry| {
        let scenario = entry.scenario().ok()?;
        let first = entry.about.scenarios.first().is_some_and(|(name, _)| *name == entry.name);
        Some(Entry { about: entry.about, tags: Tag::of(&scenario), scenario, first })
    };
    gallery::entries().filter_map(entry).collect()
}

/// All that a search looks at, in both languages.
fn texts(entry: &Entry) -> String {
    let Entry { about, scenario, tags, .. } = entry;
    let zh = scenario.prose_zh.iter().flat_map(|prose| [&*prose.title, &*prose.watch]);
    let own = [about.title, about.summary].into_iter().chain(tags.iter().map(|tag| tag.word()));
    let own = own.flat_map(|words| [words.en, words.chinese()]);
    let prose = [&*scenario.name, &*scenario.prose.title, &*scenario.prose.watch];
    prose.into_iter().chain(zh).chain(own).collect::<Vec<_>>().join("\n")
}

/// Lessons and pages of theory that answer a search. `alone` says that no scenario does.
fn elsewhere(app: &App, search: &Search, alone: bool, language: Language) -> Html {
    let fits = |page: &&netsplit_study::theory::Page| {
        let words = [page.title, page.short, page.invitation()];
        search.fits(&words.map(|words| format!("{} {}", words.en, words.chinese())).join("\n"))
    };
    let pages: Vec<Html> = PAGES.iter().filter(fits).map(|page| theory_cards::card(app, page)).collect();
    html! {
        <>
            <Lessons search={search.clone()} alone={alone && pages.is_empty()} />
            if !pages.is_empty() {
                <section class="gallery-group">
                    <h3>{ language.of(word::THEORY) }</h3><ul class="cards">{ for pages }</ul>
                </section>
            }
        </>
    }
}

fn card(app: &App, entry: &Entry, current: bool, language: Language) -> Html {
    let Entry { scenario, tags, first, .. } = entry;
    let onclick = {
        let (app, name) = (app.clone(), scenario.name.clone());
        Callback::from(move |_: MouseEvent| {
            close(&app, Dialog::Gallery);
            open_named(&app, &name);
        })
    };
    let begin = first.then(|| language.of(word::START_HERE)).into_iter();
    let notes: Vec<&str> = begin.chain(tags.iter().map(|tag| language.of(tag.word()))).collect();
    html! {
        <li key={scenario.name.clone()}><button type="button" class="card pictured" {onclick} aria-current={current.then_some("true")} data-scenario-card={scenario.name.clone()}>
            <canvas class="thumbnail" aria-hidden="true" data-thumbnail={scenario.name.clone()} />
            <span class="card-text">
                <span class="card-title">{ describe::title(scenario, language) }</span>
                <span class="card-watch brief">{ describe::watch(scenario, language) }</span>
                <span class="card-note">{ notes.join(" · ") }</span>
            </span>
        </button></li>
    }
}

/// Starts a scenario of the gallery by its full name.
pub(super) fn open_named(app: &App, name: &str) {
    if let Some(scenario) = gallery::find(name)
        && let Err(reason) = run::start(app, scenario)
    {
        app.show_error(Place::Intervention, reason);
    }
}
