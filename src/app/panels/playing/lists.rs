//! Lists that repeat the drawings as text, also for screen readers and the keyboard.

use super::bands::Bands;
use super::contents::Contents;
use crate::app::actions::playing::{interventions, run};
use crate::app::browser;
use crate::app::handle::App;
use crate::app::icons::{Icon, icon};
use crate::app::panels::analysis::selection::role_word;
use crate::app::panels::widgets::controls::roving;
use crate::app::panels::widgets::items;
use crate::app::state::playing::describe;
use crate::app::state::playing::run::CurrentRun;
use crate::locale::{Language, word};
use netsplit_analysis::picture;
use netsplit_protocols::label;
use netsplit_run::{NodeNow, Selection};
use netsplit_sim::{Condition, Intervention, Prominence};
use yew::prelude::*;

/// Longer lists are cut off.
pub(crate) const MOST: usize = 200;
/// Of messages in flight, so many: while a run plays they change too quickly to be read anyway.
const MOST_MAIL: usize = 50;

/// With more nodes than this the cluster shows no cards, and neither does the list.
const MOST_CARDS: usize = 64;
/// A row of a card lists so many items. The inspector has all those of the selected node.
const MOST_ITEMS: usize = 6;

/// The nodes, what is broken about the network, and what is in flight: the cluster's twin.
pub(crate) fn nodes(app: &App) -> Html {
    let state = app.state();
    let (run, language) = (&state.run, state.ui.language);
    let mut nodes = run.session().nodes();
    let bands = Bands::of(run, &nodes);
    nodes.retain(|node| run.direction().shows_node(node.id));
    let count = nodes.len().min(MOST);
    let wrong = state.wrong_nodes();
    let (contents, asked) = (Contents::of(run, language), state.consistency.as_promised());
    let requests = (count <= MOST_CARDS).then(|| picture::requests(run.session()));
    let rows = nodes.iter().take(MOST).enumerate().map(|(at, node)| {
        let band = bands.as_ref().map(|bands| bands.row(node)).unwrap_or_default();
        let card = requests.as_ref().map(|requests| contents.node(node.id, requests, asked, MOST_ITEMS));
        let wrong = wrong.iter().filter(|(id, _)| *id == node.id).map(|(_, word)| items::wrong(word));
        html! { <li class="node-row">{ node_row(app, run, node, language, (at, count), band) }{ for card }{ for wrong }</li> }
    });
    html! {
        <>
            <h2 class="hidden">{ language.of(word::NODES) }</h2>
            if bands.is_some() { <p class="faint bands-how">{ language.of(word::BANDS_HOW) }</p> }
            <ul class="rows" aria-label={language.of(word::NODES)}>{ for rows }</ul>
            { contents.arrows() }
            { network(app, run, language) }
            { mail(app, run, language) }
        </>
    }
}

/// A node, its place among so many, and what it has of the parts that nodes share.
fn node_row(
    app: &App,
    run: &CurrentRun,
    node: &NodeNow,
    language: Language,
    (at, count): (usize, usize),
    band: Html,
) -> Html {
    let id = node.id;
    let face = node.face.as_ref();
    let (tone, role) = match (node.condition, face) {
        (Condition::Down, _) if node.latest.is_none() => ("down", language.of(word::IS_NOT_STARTED).to_owned()),
        (Condition::Down, _) => ("down", language.of(word::IS_DOWN).to_owned()),
        (Condition::Paused, _) => ("paused", language.of(word::IS_PAUSED).to_owned()),
        (Condition::Up, Some(face)) if !run.direction().shows_roles() => (tone(face.prominence), String::new()),
        (Condition::Up, Some(face)) => (tone(face.prominence), role_word(run, face.role, language)),
        (Condition::Up, None) => ("plain", String::new()),
    };
    let role = match describe::liar(node.manner, language) {
        Some(lies) => format!("{role} · {lies}"),
        None => role,
    };
    let letter = face.and_then(|face| run.role(face.role)).map_or("", |role| role.letter);
    let letter = if node.condition == Condition::Up { letter } else { "" };
    let figure = face
        .and_then(|face| face.headline)
        .filter(|_| run.direction().shows_figures())
        .map(|(name, value)| format!("{} {value}", language.of(label(name))));
    let select = {
        let app = app.clone();
        Callback::from(move |_: MouseEvent| {
            run::select(&app, Some(Selection::Node(id)));
            // The list is gone, and with it the button that had the focus.
            browser::focus("inspector-page");
        })
    };
    let gather = {
        let app = app.clone();
        Callback::from(move |_: Event| app.change(|state| state.run.gather(id)))
    };
    let checked = run.gathered.contains(&id);
    html! {
        <>
            <label><input type="checkbox" {checked} onchange={gather}
                aria-label={language.pick(word::gather_node(run.name(id)))} /></label>
            <button type="button" class="row" onclick={select} onkeydown={roving(at, count)} data-node={run.session().names()[id.index()].clone()}
                data-role={face.map_or("", |face| face.role)} data-condition={tone} data-manner={node.manner.turning()}>
                <span class={classes!("badge", tone)} aria-hidden="true">{ letter }</span>
                <span class="row-name">{ run.name(id) }</span>
                <span class="row-role">{ role }</span>
                <span class="row-figure">{ figure }</span>
                { band }
            </button>
        </>
    }
}

fn tone(prominence: Prominence) -> &'static str {
    match prominence {
        Prominence::Plain => "plain",
        Prominence::Striving => "striving",
        Prominence::Leading => "leading",
        Prominence::Outside => "outside",
    }
}

/// The sides of a partition, the links that are cut, and those that behave otherwise.
fn network(app: &App, run: &CurrentRun, language: Language) -> Html {
    if !run.capabilities().has_full_state {
        return Html::default();
    }
    let network = run.session().network();
    let heal = {
        let app = app.clone();
        Callback::from(move |_: MouseEvent| interventions::intervene(&app, Intervention::Heal))
    };
    let broken = !network.sides.is_empty() || !network.cut.is_empty();
    let links = network.cut.iter().chain(network.special.keys().filter(|way| !network.cut.contains(way)));
    let row = |(from, to): (netsplit_sim::NodeId, netsplit_sim::NodeId)| {
        let app = app.clone();
        let word = if network.cut.contains(&(from, to)) { word::SEVERED } else { word::SPECIAL };
        let onclick = Callback::from(move |_: MouseEvent| run::select(&app, Some(Selection::Link(from, to))));
        html! {
            <li><button type="button" class="row" {onclick}>
                <span>{ format!("{} → {}", run.name(from), run.name(to)) }</span>
                <span class="row-figure">{ language.of(word) }</span>
            </button></li>
        }
    };
    html! {
        <section class="part">
            <h3>{ language.of(word::NETWORK) }</h3>
            if broken {
                <p class="said">{ sides(run).unwrap_or_default() }</p>
                <button type="button" class="button act" onclick={heal}>{ icon(Icon::Mend) }<span>{ language.of(word::HEAL_NETWORK) }</span></button>
            } else {
                <p class="faint">{ language.of(word::NETWORK_WHOLE) }</p>
            }
            <ul class="rows">{ for links.take(MOST).map(|way| row(*way)) }</ul>
        </section>
    }
}

/// The sides of a partition: `n1, n2 | n3, n4, n5`.
fn sides(run: &CurrentRun) -> Option<String> {
    let sides = &run.session().network().sides;
    let last = *sides.iter().max()?;
    let names = run.names();
    let side = |side: u16| {
        let on = names.iter().enumerate().filter(|(at, _)| sides.get(*at).copied().unwrap_or(0) == side);
        on.map(|(_, name)| name.as_str()).collect::<Vec<_>>().join(", ")
    };
    let all: Vec<String> = (0..=last).map(side).filter(|names| !names.is_empty()).collect();
    Some(all.join(" | "))
}

fn mail(app: &App, run: &CurrentRun, language: Language) -> Html {
    let mail = run.direction().mail(run.session());
    let now = run.cursor().time;
    let count = mail.len().min(MOST_MAIL);
    let contents = Contents::of(run, language).in_flight(&mail[..count]);
    let row = |(at, (it, content)): (usize, (&netsplit_run::MailNow, Html))| {
        let (app, name) = (app.clone(), it.name);
        let onclick = Callback::from(move |_: MouseEvent| run::select(&app, Some(Selection::Message(name))));
        let left = describe::span(it.due.since(now));
        html! {
            <li key={format!("{name:?}")}><button type="button" class="row two" {onclick} onkeydown={roving(at, count)}>
                <span class="row-name">{ it.tag.name }</span>
                <span class="row-role">{ format!("{} → {}", run.name(name.from), run.name(name.to)) }</span>
                <span class="row-figure">{ left }</span>
                { content }
            </button></li>
        }
    };
    html! {
        <section class="part">
            <h3>{ language.of(word::IN_FLIGHT) }<span class="remark-inline">{ mail.len() }</span></h3>
            <ul class="rows">{ for mail.iter().zip(contents).enumerate().map(row) }</ul>
        </section>
    }
}
