//! What the gallery opens on: the best-known protocols, then all by subject, each with the picture of its first scenario.

use super::scenario_cards::open_on_click;
use crate::app::handle::App;
use crate::locale::word;
use netsplit_protocols::subjects::subjects;
use netsplit_protocols::{About, FEATURED, Words, words};
use netsplit_run::catalogue;
use netsplit_run::sandbox::sandbox_name;
use yew::prelude::*;

const SCENARIOS: Words = words("scenarios", "个场景");

/// `choose` gets a protocol's name. `actions` stand below the featured protocols, where they are in view.
pub(super) fn index(app: &App, choose: &Callback<&'static str>, actions: Html) -> Html {
    let language = app.language();
    let current = app.state().run.about().name;
    let featured = |about: &About| {
        html! {
            <li><button type="button" class="index-entry" title={language.of(about.summary)} onclick={open_on_click(app, first_scenario(about))}>
                <canvas class="thumbnail" aria-hidden="true" data-thumbnail={first_scenario(about)} />
                <span class="card-title">{ language.of(about.title) }</span>
            </button>{ sandbox(app, about) }</li>
        }
    };
    let protocol = |about: &&'static About| {
        let name = about.name;
        html! {
            <li><button type="button" class="index-entry" id={entry_id(name)} data-protocol={name} title={language.of(about.summary)}
                aria-current={(name == current).then_some("true")} onclick={choose.reform(move |_| name)}>
                <canvas class="thumbnail" aria-hidden="true" data-thumbnail={first_scenario(about)} />
                <span>{ language.of(about.title) }</span>
                <span class="faint">{ about.scenarios.len() }<span class="hidden">{ " " }{ language.of(SCENARIOS) }</span></span>
            </button>{ sandbox(app, about) }</li>
        }
    };
    let subject = |(title, mut all): (Words, Vec<&'static About>)| {
        all.retain(|about| !about.scenarios.is_empty());
        html! { if !all.is_empty() { <section><h3>{ language.of(title) }</h3><ul>{ for all.iter().map(protocol) }</ul></section> } }
    };
    html! {
        <div class="index">
            <ul class="featured" aria-label={language.of(word::START_HERE)}>{ for FEATURED.into_iter().filter_map(catalogue::about).map(featured) }</ul>
            { actions }
            { for subjects().into_iter().map(subject) }
        </div>
    }
}

/// It stands below the protocol's name, where it covers nothing of the picture.
fn sandbox(app: &App, about: &About) -> Html {
    html! {
        <button type="button" class="button index-sandbox" data-sandbox={about.name} onclick={open_on_click(app, sandbox_name(about.name))}
            aria-label={format!("{}: {}", app.say(word::SANDBOX), app.say(about.title))}>{ app.say(word::SANDBOX) }</button>
    }
}

fn first_scenario(about: &About) -> String {
    format!("{}/{}", about.name, about.scenarios[0].0)
}

/// The id of a protocol's entry.
pub(super) fn entry_id(protocol: &str) -> String {
    format!("index-{protocol}")
}
