//! The buttons of a theory page. What they do is done in every run.

use crate::app::actions::lessons::theory;
use crate::app::handle::App;
use crate::app::icons::icon;
use crate::app::state::lessons::theory::Theory;
use crate::locale::{Language, word};
use netsplit_run::faults;
use netsplit_sim::{Intervention, Manner, NodeId};
use netsplit_teaching::theory::{Act, Ask, Deed, Game, Page, Variant};
use web_sys::HtmlSelectElement;
use yew::prelude::*;

/// What the page's goals ask for.
pub(super) fn main_tools(app: &App, theory: &Theory, language: Language) -> Html {
    let page = theory.game.page();
    html! {
        if page.schedule.is_none() {
            <section class="theory-tools" aria-label={language.of(word::ALL_RUNS)}>
                if !page.variants.is_empty() { { variants(app, &theory.game, language) } }
                if needs_nodes(page) { { node_tools(app, theory, language) } }
                if !page.deeds.is_empty() { { deeds(app, page, language) } }
            </section>
        }
    }
}

/// Faults of the reader's own choice, on a page whose goals need none.
pub(super) fn other_tools(app: &App, theory: &Theory, language: Language) -> Html {
    let page = theory.game.page();
    html! {
        if !page.deeds.is_empty() && !needs_nodes(page) {
            <div class="theory-tools">{ node_tools(app, theory, language) }</div>
        }
    }
}

/// Whether the reader must choose nodes to reach the goals.
fn needs_nodes(page: &Page) -> bool {
    !page.lies.is_empty() || !page.asks.is_empty()
}

fn deeds(app: &App, page: &'static Page, language: Language) -> Html {
    let deed = |(place, deed): (usize, &'static Deed)| {
        let app = app.clone();
        let onclick = Callback::from(move |_: MouseEvent| theory::intervene(&app, deed));
        let class = classes!("button", (place == 0 && !needs_nodes(page)).then_some("primary"));
        html! { <button type="button" {class} {onclick} data-deed={deed.title.en}>{ language.of(deed.title) }</button> }
    };
    html! { <div class="tool-row">{ for page.deeds.iter().enumerate().map(deed) }</div> }
}

/// The nodes to choose from, and what can be done to the chosen ones.
fn node_tools(app: &App, theory: &Theory, language: Language) -> Html {
    let page = theory.game.page();
    let names = theory.game.names().into_iter().map(|name| {
        let (app, told, picked) = (app.clone(), name.to_owned(), theory.picked.iter().any(|it| it == name));
        let onclick = Callback::from(move |_: MouseEvent| theory::change(&app, |theory| theory.pick(&told)).unwrap_or_default());
        html! {
            <button type="button" class="button pick" aria-pressed={picked.to_string()} {onclick} data-pick={name.to_owned()}>
                { name }
            </button>
        }
    });
    let disabled = theory.picked.is_empty();
    let ask = |ask: &'static Ask| {
        let asking = app.clone();
        let onclick = Callback::from(move |_: MouseEvent| theory::ask(&asking, ask));
        html! {
            <button type="button" class="button" {onclick} {disabled} data-ask={ask.title.en}>{ language.of(ask.title) }</button>
        }
    };
    let acts = acts(page).into_iter().map(|act| one_act(app, act, disabled, language));
    html! {
        <>
            <div class="tool-row" role="group" aria-label={language.of(word::CHOOSE_NODES)} title={language.of(word::CHOOSE_NODES)}>
                <span class="tool-label">{ language.of(word::NODES_CHOSEN) }</span>
                { for names }
            </div>
            if !page.asks.is_empty() {
                <div class="tool-row" role="group" aria-label={language.of(word::CLIENTS_ASK)}>{ for page.asks.iter().map(ask) }</div>
            }
            <div class="tool-row" role="group" aria-label={language.of(word::DO_TO_CHOSEN)}>{ for acts }</div>
        </>
    }
}

/// What can be done to nodes on a page.
fn acts(page: &Page) -> Vec<Act> {
    let honest = (!page.lies.is_empty()).then_some(Manner::Honest);
    let lies = page.lies.iter().copied().chain(honest).map(Act::Turn);
    lies.chain([Act::CutOff, Act::Crash, Act::Restart]).collect()
}

fn one_act(app: &App, act: Act, disabled: bool, language: Language) -> Html {
    let fault = match act {
        Act::Crash => faults::CRASH,
        Act::Restart => faults::RESTART,
        Act::CutOff => faults::PARTITION,
        Act::Turn(manner) => faults::of(&Intervention::Turn(NodeId(0).into(), manner)),
    };
    let name = if matches!(act, Act::CutOff) { language.of(word::CUT_OFF) } else { language.of(fault.name) };
    let onclick = {
        let app = app.clone();
        Callback::from(move |_: MouseEvent| theory::act(&app, act))
    };
    html! {
        <button type="button" class="button" {onclick} {disabled} data-act={format!("{act:?}")}>
            { icon(fault.icon.into()) }<span>{ name }</span>
        </button>
    }
}

/// The other set-ups of the page.
fn variants(app: &App, game: &Game, language: Language) -> Html {
    let onchange = {
        let app = app.clone();
        Callback::from(move |event: Event| {
            let field: HtmlSelectElement = event.target_unchecked_into();
            theory::restart(&app, usize::try_from(field.selected_index()).unwrap_or(0));
        })
    };
    let option = |(place, variant): (usize, &Variant)| {
        html! { <option selected={place == game.variant()}>{ language.of(variant.title) }</option> }
    };
    html! {
        <label class="tool-row"><span class="tool-label">{ language.of(word::MESSAGES_TAKE) }</span>
            <select class="field" {onchange} data-action="variant">{ for game.page().variants.iter().enumerate().map(option) }</select>
        </label>
    }
}
