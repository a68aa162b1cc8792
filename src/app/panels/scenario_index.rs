//! What the gallery opens on: the protocols by subject, each with the picture of its first scenario.

use crate::locale::Language;
use netsplit_protocols::subjects::subjects;
use netsplit_protocols::{About, Words, words};
use yew::prelude::*;

const SCENARIOS: Words = words("scenarios", "个场景");

/// `choose` gets a protocol's name. `current` is that of the run.
pub(super) fn index(language: Language, current: &str, choose: &Callback<&'static str>) -> Html {
    let protocol = |about: &&'static About| {
        let name = about.name;
        html! {
            <li><button type="button" class="index-entry" id={entry_id(name)} data-protocol={name} title={language.of(about.summary)}
                aria-current={(name == current).then_some("true")} onclick={choose.reform(move |_| name)}>
                <canvas class="thumbnail" aria-hidden="true" data-thumbnail={about.scenarios.first().map(|(first, _)| format!("{name}/{first}"))} />
                <span>{ language.of(about.title) }</span>
                <span class="faint">{ about.scenarios.len() }<span class="hidden">{ " " }{ language.of(SCENARIOS) }</span></span>
            </button></li>
        }
    };
    let subject = |(title, mut all): (Words, Vec<&'static About>)| {
        all.retain(|about| !about.scenarios.is_empty());
        html! { if !all.is_empty() { <section><h3>{ language.of(title) }</h3><ul>{ for all.iter().map(protocol) }</ul></section> } }
    };
    html! { <div class="index">{ for subjects().into_iter().map(subject) }</div> }
}

/// The id of a protocol's entry.
pub(super) fn entry_id(protocol: &str) -> String {
    format!("index-{protocol}")
}
