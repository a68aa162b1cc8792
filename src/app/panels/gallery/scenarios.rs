//! The gallery's scenarios: an index at first, then the cards of a protocol or the results of a search.

use super::scenario_cards::{Entry, best_first, entries, group};
use super::scenario_index::{entry_id, index};
use super::search_results::{SearchResults, field_keys};
use crate::app::actions::shell::dialog::close;
use crate::app::browser;
use crate::app::handle::App;
use crate::app::icons::{Icon, icon};
use crate::app::panels::use_app;
use crate::app::panels::widgets::controls::{act, button, on_command};
use crate::app::state::shell::command::Command;
use crate::app::state::shell::ui::Dialog;
use crate::locale::word;
use netsplit_analysis::tag::Tag;
use netsplit_protocols::{Words, words};
use netsplit_run::gallery;
use web_sys::HtmlInputElement;
use yew::prelude::*;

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
    let query = app.state().ui.question.clone();
    let wanted = use_state(|| None::<Tag>);
    let open = app.state().ui.dialog == Some(Dialog::Gallery);
    let showing = use_state(|| Showing::Index);
    let asked = !query.trim().is_empty();
    let is_index = *showing == Showing::Index && !asked;
    let all = use_memo(open && *showing != Showing::Index, |needed| if *needed { entries() } else { Vec::new() });
    use_focus_on_turn(*showing);
    {
        let (app, wanted, showing) = (app.clone(), wanted.clone(), showing.clone());
        use_effect_with(open, move |open| {
            if !open {
                ask(&app, String::new());
                wanted.set(None);
                showing.set(Showing::Index);
            }
        });
    }
    let oninput = {
        let app = app.clone();
        Callback::from(move |event: InputEvent| ask(&app, event.target_unchecked_into::<HtmlInputElement>().value()))
    };
    let is_shown = |it: &&Entry| !matches!(*showing, Showing::Protocol(name) if name != it.about.name);
    let has_tag = |it: &&Entry| wanted.is_none_or(|tag| it.tags.contains(&tag));
    let shown: Vec<&Entry> = all.iter().filter(is_shown).filter(has_tag).collect();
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
        let (app, showing, wanted) = (app.clone(), showing.clone(), wanted.clone());
        Callback::from(move |to: Showing| {
            ask(&app, String::new());
            wanted.set(None);
            showing.set(to);
        })
    };
    html! {
        <>
            // A phone's keyboard would cover the pictures.
            <input class="field gallery-search" type="search" {oninput} onkeydown={field_keys()} value={query.clone()}
                autofocus={!app.state().ui.embedded && !browser::is_small()}
                aria-label={language.of(word::SEARCH)} placeholder={language.of(word::SEARCH_HINT)} />
            if *showing != Showing::Index && !asked {
                <div class="gallery-actions">
                    <button type="button" class="button" id={SWITCH} onclick={show.reform(|_| Showing::Index)}>{ "← " }{ language.of(TO_INDEX) }</button>
                    if *showing == Showing::All {
                        <div class="tags" role="group" aria-label={language.of(word::ONLY_WITH)}>{ for Tag::ALL.into_iter().map(tag) }</div>
                    }
                </div>
            }
            if asked {
                <SearchResults question={query} />
            } else if is_index {
                { index(&app, &show.reform(Showing::Protocol), actions(&app, show.reform(|_| Showing::All))) }
            } else if *showing != Showing::All {
                { best_first(&app, &shown) }
            } else {
                { for shown.chunk_by(|one, other| one.about.name == other.about.name).map(|of_one| group(&app, of_one)) }
            }
        </>
    }
}

fn ask(app: &App, question: String) {
    app.change_ui(|ui| ui.question = question);
}

/// An entry of the index goes when it is chosen. The focus goes to the way back, and from there to that entry again.
#[hook]
fn use_focus_on_turn(showing: Showing) {
    let before = use_mut_ref(|| showing);
    use_effect_with(showing, move |now| match (before.replace(*now), now) {
        (Showing::Index, Showing::Index) => {}
        (Showing::Protocol(name), Showing::Index) => _ = browser::focus(&entry_id(name)),
        _ => _ = browser::focus(SWITCH),
    });
}

/// The ways to all cards with their filters, and to a scenario of one's own.
fn actions(app: &App, show_all: Callback<MouseEvent>) -> Html {
    let language = app.language();
    let run_program = act(app, |app| {
        close(app, Dialog::Gallery);
        Command::RunProgram.run(app);
    });
    html! {
        <div class="gallery-actions">
            <button type="button" class="button" id={SWITCH} data-all-scenarios="" onclick={show_all}>
                { language.pick(word::to_all_scenarios(gallery::entries().count())) }
            </button>
            <button type="button" class="button" data-action="new-scenario" onclick={on_command(app, Command::NewScenario)}>
                { icon(Icon::Add) }<span>{ language.of(word::NEW_SCENARIO) }</span>
            </button>
            { button(Some(Icon::File), language.of(word::RUN_PROGRAM), run_program) }
        </div>
    }
}
