//! The toolbar for editing the network: its topology, its nodes, and the effects of the latest edit.

use crate::app::actions::playing::{edit, interventions};
use crate::app::handle::App;
use crate::app::icons::{Icon, icon};
use crate::app::panels::trouble;
use crate::app::panels::widgets::controls::{button, on_command};
use crate::app::state::playing::context_actions;
use crate::app::state::playing::run::CurrentRun;
use crate::app::state::shell::command::Command;
use crate::app::state::shell::ui::Place;
use crate::locale::{ErrorMessage, Language, Words, word};
use netsplit_run::edit::Change;
use netsplit_run::{Selection, names};
use netsplit_sim::{NodeId, Topology};
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

/// The shapes that can be chosen, by their names in scenario files.
const SHAPES: [(&str, Words); 7] = [
    ("mesh", word::SHAPE_MESH),
    ("ring", word::SHAPE_RING),
    ("star", word::SHAPE_STAR),
    ("line", word::SHAPE_LINE),
    ("tree", word::SHAPE_TREE),
    ("grid", word::SHAPE_GRID),
    ("random", word::SHAPE_RANDOM),
];
/// What a shape that was drawn by hand is called in scenario files.
const DRAWN: &str = "edges";
/// How many links a node of a random network has at first.
const DEGREE: u16 = 3;

/// A shape's name in scenario files.
pub(crate) fn shape_name(topology: &Topology) -> &'static str {
    match topology {
        Topology::Mesh => "mesh",
        Topology::Ring => "ring",
        Topology::Star => "star",
        Topology::Line => "line",
        Topology::Tree => "tree",
        Topology::Grid => "grid",
        Topology::Random(_) => "random",
        Topology::Edges(_) => DRAWN,
    }
}

fn shape_named(name: &str) -> Option<Topology> {
    Some(match name {
        "mesh" => Topology::Mesh,
        "ring" => Topology::Ring,
        "star" => Topology::Star,
        "line" => Topology::Line,
        "tree" => Topology::Tree,
        "grid" => Topology::Grid,
        "random" => Topology::Random(DEGREE),
        _ => return None,
    })
}

pub(crate) fn network(app: &App) -> Html {
    let state = app.state();
    let (run, language) = (&state.run, state.ui.language);
    let said = state.ui.edited.clone().unwrap_or_else(|| language.of(word::EDIT_HOW).to_owned());
    html! {
        <div class="network" role="group" aria-label={language.of(word::EDIT_NETWORK)} data-network="">
            { trouble(app, Place::Network) }
            <p class="network-said" role="status" data-edited="">{ said }</p>
            <div class="network-tools">
                { shape(app, run, language) }
                { for additions(run, language).into_iter().map(|(label, why, change)| add(app, &label, &why, change)) }
                { for chosen(run, language).into_iter().map(|action| act(app, action)) }
                <button type="button" class="button primary" onclick={on_command(app, Command::EditNetwork)} data-action="edit-done">
                    { language.of(word::EDIT_DONE) }
                </button>
            </div>
        </div>
    }
}

fn shape(app: &App, run: &CurrentRun, language: Language) -> Html {
    let topology = &run.session().scenario().topology;
    let current = shape_name(topology);
    let onchange = {
        let app = app.clone();
        Callback::from(move |event: Event| {
            let name = event.target_unchecked_into::<HtmlSelectElement>().value();
            shape_named(&name).into_iter().for_each(|topology| edit::change(&app, &Change::Shape(topology)));
        })
    };
    let option = |(name, word): (&'static str, Words)| {
        html! { <option value={name} selected={name == current}>{ language.of(word) }</option> }
    };
    let drawn = (current == DRAWN).then(|| option((DRAWN, word::SHAPE_DRAWN)));
    html! {
        <>
            <label class="network-field"><span>{ language.of(word::SHAPE) }</span>
                <select class="field" {onchange} data-shape="">{ for drawn }{ for SHAPES.into_iter().map(option) }</select>
            </label>
            if let Topology::Random(degree) = topology { { self::degree(app, *degree, language) } }
        </>
    }
}

fn degree(app: &App, degree: u16, language: Language) -> Html {
    let app = app.clone();
    let onchange = Callback::from(move |event: Event| {
        let given = event.target_unchecked_into::<HtmlInputElement>().value();
        match given.trim().parse() {
            Ok(degree) => edit::change(&app, &Change::Shape(Topology::Random(degree))),
            Err(_) => app.show_error(Place::Network, ErrorMessage::from(word::bad_degree(&given))),
        }
    });
    html! {
        <label class="network-field"><span>{ language.of(word::RANDOM_DEGREE) }</span>
            <input class="field" size="3" inputmode="numeric" autocomplete="off" maxlength="5"
                value={degree.to_string()} {onchange} data-degree="" />
        </label>
    }
}

/// Who can be added: the next node of each part, by its name.
fn additions(run: &CurrentRun, language: Language) -> Vec<(String, String, Change)> {
    let scenario = run.session().scenario();
    let beside = match run.selection {
        Some(Selection::Node(node)) => node,
        _ => NodeId(0),
    };
    let addition = |(number, part): (usize, &netsplit_protocols::Part)| {
        let name = names::nth(run.about(), part, names::count(scenario, part).into());
        let label = language.pick(word::add_node(&name));
        let why = language.pick(word::add_node_why(part.name));
        (label, why, Change::Add { part: number, beside: Some(beside) })
    };
    run.about().parts.iter().enumerate().map(addition).collect()
}

/// What can be done with what is selected, or with the two that are gathered.
fn chosen(run: &CurrentRun, language: Language) -> Vec<context_actions::ContextAction> {
    let pair = match run.gathered[..] {
        [one, other] => Some(context_actions::wire(run, one, other, language)),
        _ => None,
    };
    let selected = run.selection.map(|thing| context_actions::actions(run, thing, language)).unwrap_or_default();
    pair.into_iter().chain(selected).collect()
}

/// Everything that can be done with the network as it is, for the command palette.
pub(crate) fn actions(run: &CurrentRun, language: Language) -> Vec<context_actions::ContextAction> {
    if !run.editing {
        return Vec::new();
    }
    let action = |icon: Icon, label: String, change: Change| context_actions::ContextAction {
        label,
        icon,
        act: context_actions::Act::Edit(change),
    };
    let added = additions(run, language).into_iter().map(|(label, _, change)| action(Icon::Add, label, change));
    let shaped = SHAPES.iter().filter_map(|(name, word)| {
        let label = format!("{}: {}", language.of(word::SHAPE), language.of(*word));
        Some(action(Icon::Network, label, Change::Shape(shape_named(name)?)))
    });
    added.chain(shaped).collect()
}

fn add(app: &App, label: &str, why: &str, change: Change) -> Html {
    let app = app.clone();
    let name = label.to_owned();
    let onclick = Callback::from(move |_: MouseEvent| edit::change(&app, &change));
    html! {
        <button type="button" class="button" {onclick} title={why.to_owned()} data-add={name}>{ icon(Icon::Add) }<span>{ label }</span></button>
    }
}

fn act(app: &App, action: context_actions::ContextAction) -> Html {
    let app = app.clone();
    button(Some(action.icon), &action.label, Callback::from(move |_: MouseEvent| interventions::act(&app, &action.act)))
}

/// More nodes than this are linked by name in the command palette, or by drawing.
const MOST: usize = 60;

/// A node's links, each to be taken out or drawn: the keyboard's way.
pub(crate) fn linked(app: &App, node: NodeId) -> Html {
    let state = app.state();
    let (run, language) = (&state.run, state.ui.language);
    let linked = run.session().neighbours(node);
    let one = |other: NodeId| {
        let (app, on) = (app.clone(), linked.binary_search(&other).is_ok());
        let change = if on { Change::Unlink(node, other) } else { Change::Link(node, other) };
        let onchange = Callback::from(move |_: Event| edit::change(&app, &change));
        html! {
            <li key={other.0}><label class="check">
                <input type="checkbox" checked={on} {onchange} data-link={run.name(other).to_owned()} /><span>{ run.name(other) }</span>
            </label></li>
        }
    };
    let others = (0..run.session().names().len() as u16).map(NodeId).filter(|other| *other != node).take(MOST);
    html! {
        <section class="part">
            <h3>{ language.of(word::LINKED_WITH) }</h3>
            <ul class="linked">{ for others.map(one) }</ul>
        </section>
    }
}
