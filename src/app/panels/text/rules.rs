//! The tab with the scenario's expectations, and the protocol's invariants, settings and bugs.

use crate::app::actions::{interventions, run};
use crate::app::handle::App;
use crate::app::icons::{Icon, icon};
use crate::app::lab::Lab;
use crate::app::panels::script_settings::settings;
use crate::locale::{Language, word};
use netsplit_protocols::{Bug, Invariant};
use netsplit_scenario::{Expectation, Outcome};
use yew::prelude::*;

pub(super) fn rules(app: &App, lab: &Lab, language: Language) -> Html {
    let about = lab.about();
    let expectations = lab.session().expectations();
    html! {
        <>
            if !expectations.is_empty() {
                <section class="part"><h3>{ language.of(word::EXPECTED) }</h3>
                    <ul class="verdicts">{ for expectations.iter().map(|it| expectation(it, language)) }</ul>
                </section>
            }
            if !about.invariants.is_empty() {
                <section class="part"><h3>{ language.of(word::MUST_HOLD) }</h3>
                    <ul class="verdicts">{ for about.invariants.iter().map(|it| invariant(app, lab, it, language)) }</ul>
                </section>
            }
            { settings(lab, language) }
            if !about.bugs.is_empty() {
                <section class="part"><h3>{ language.of(word::BUGS) }</h3>
                    <p class="faint">{ language.of(word::BUGS_HOW) }</p>
                    <ul class="bugs">{ for about.bugs.iter().map(|it| bug(app, lab, it, language)) }</ul>
                </section>
            }
        </>
    }
}

fn expectation(outcome: &Outcome, language: Language) -> Html {
    let (class, sign, word) = match outcome.met {
        Some(true) => ("good", Icon::Check, word::MET),
        Some(false) => ("bad", Icon::Close, word::NOT_MET),
        None => ("open", Icon::Slow, word::OPEN),
    };
    html! { <li class={class}>{ icon(sign) }<span>{ &outcome.text }<span class="hidden">{ language.of(word) }</span></span></li> }
}

fn invariant(app: &App, lab: &Lab, invariant: &Invariant, language: Language) -> Html {
    let broken = lab.session().violations().iter().find(|it| it.invariant == invariant.name);
    let go = broken.map(|violation| {
        let (app, event) = (app.clone(), violation.event);
        let onclick = Callback::from(move |_: MouseEvent| {
            app.change(|state| state.lab.raise_alarms());
            run::go_to(&app, event);
        });
        html! { <button type="button" class="link" {onclick}>{ language.pick(word::broken_at(event)) }</button> }
    });
    let (class, sign) = if broken.is_some() { ("bad", Icon::Close) } else { ("good", Icon::Check) };
    html! {
        <li class={class} title={invariant.source}>{ icon(sign) }
            <span><strong>{ invariant.name }</strong>{ " " }{ language.of(invariant.statement) }{ " " }{ for go }</span>
        </li>
    }
}

fn bug(app: &App, lab: &Lab, bug: &'static Bug, language: Language) -> Html {
    let on = lab.session().scenario().bugs.iter().any(|name| name == bug.name);
    let onchange = {
        let app = app.clone();
        Callback::from(move |_: Event| {
            interventions::restart_with(&app, |scenario| {
                scenario.bugs.retain(|name| name != bug.name);
                if !on {
                    scenario.bugs.push(bug.name.to_owned());
                } else {
                    // Or the mended run would fail for not showing the bug.
                    scenario
                        .expect
                        .retain(|it| !matches!(it, Expectation::Violated(_) | Expectation::Consistent(_, false)));
                }
            });
        })
    };
    html! {
        <li><label class="check">
            <input type="checkbox" role="switch" checked={on} {onchange} data-bug={bug.name} />
            <span><strong>{ bug.name }</strong>{ " " }{ language.of(bug.what) }
                <span class="faint">{ " " }{ language.pick(word::breaks(bug.breaks)) }</span>
            </span>
        </label></li>
    }
}
