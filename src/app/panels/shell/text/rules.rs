//! The tab with the scenario's expectations, and the protocol's invariants, settings and bugs.

use crate::app::actions::playing::{interventions, run};
use crate::app::handle::App;
use crate::app::icons::{Icon, icon};
use crate::app::panels::analysis::assumptions;
use crate::app::panels::editor::script_settings::settings;
use crate::app::panels::use_app;
use crate::app::state::playing::context_actions::Act;
use crate::app::state::playing::describe;
use crate::app::state::playing::run::CurrentRun;
use crate::locale::{Language, word};
use netsplit_protocols::{Bug, Invariant};
use netsplit_run::{Outcome, expectation_text};
use netsplit_search::hunt::{scenario_of_bug, without_bug};
use netsplit_text::{Words, words};
use yew::prelude::*;

const SEE_IT: Words = words("See it happen", "查看示例");

pub(in crate::app::panels) fn rules(app: &App, run: &CurrentRun, language: Language) -> Html {
    let about = run.about();
    let expectations = run.session().expectations();
    let texts = run.session().scenario().expect.iter().map(|it| language.pick(expectation_text(it, about.roles)));
    html! {
        <>
            { assumptions::section(app) }
            if !expectations.is_empty() {
                <section class="part"><h3>{ language.of(word::EXPECTED) }</h3>
                    <ul class="verdicts">{ for expectations.iter().zip(texts).map(|(it, text)| expectation(it, text, language)) }</ul>
                </section>
            }
            if !about.invariants.is_empty() {
                <section class="part"><h3>{ language.of(word::MUST_HOLD) }</h3>
                    <ul class="verdicts">{ for about.invariants.iter().map(|it| invariant(app, run, it, language)) }</ul>
                </section>
            }
            { settings(run, language) }
            if !about.bugs.is_empty() {
                <section class="part"><h3>{ language.of(word::BUGS) }</h3>
                    <p class="faint">{ language.of(word::BUGS_HOW) }</p>
                    <ul class="bugs">{ for about.bugs.iter().map(|it| bug(app, run, it, language)) }</ul>
                </section>
            }
        </>
    }
}

fn expectation(outcome: &Outcome, text: String, language: Language) -> Html {
    let (class, sign, word) = match outcome.met {
        Some(true) => ("good", Icon::Check, word::MET),
        Some(false) => ("bad", Icon::Close, word::NOT_MET),
        None => ("open", Icon::Slow, word::OPEN),
    };
    html! { <li class={class}>{ icon(sign) }<span>{ text }<span class="hidden">{ language.of(word) }</span></span></li> }
}

fn invariant(app: &App, run: &CurrentRun, invariant: &Invariant, language: Language) -> Html {
    let broken = run.session().violations().iter().find(|it| it.invariant == invariant.name);
    let go = broken.map(|violation| {
        let (app, event) = (app.clone(), violation.event);
        let onclick = Callback::from(move |_: MouseEvent| {
            app.change(|state| state.run.raise_alarms());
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

fn bug(app: &App, run: &CurrentRun, bug: &'static Bug, language: Language) -> Html {
    let on = run.session().scenario().bugs.iter().any(|name| name == bug.name);
    let onchange = {
        let app = app.clone();
        Callback::from(move |_: Event| {
            interventions::restart_with(&app, |scenario| {
                if on {
                    *scenario = without_bug(scenario.clone(), bug.name);
                } else {
                    scenario.bugs.push(bug.name.to_owned());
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
        </label>
        // A bug of one's own script only has the name of one in the gallery.
        if !run.capabilities().can_edit_source { <BugScenario protocol={run.about().name} bug={bug.name} /> }
        </li>
    }
}

#[derive(Properties, PartialEq)]
struct BugScenarioProps {
    protocol: &'static str,
    bug: &'static str,
}

/// The link to the scenario that shows a bug. Most runs never meet the fault that it needs, so its switch alone shows nothing.
#[component]
fn BugScenario(&BugScenarioProps { protocol, bug }: &BugScenarioProps) -> Html {
    let app = use_app();
    let found = use_memo((protocol, bug), |(protocol, bug)| scenario_of_bug(protocol, bug));
    let (state, language) = (app.state(), app.language());
    let open = state.run.session().scenario();
    let Some(scenario) = Option::as_ref(&found).filter(|it| it.name != open.name || it.bugs != open.bugs) else {
        return Html::default();
    };
    let onclick = {
        let (app, act) = (app.clone(), Act::Open(scenario.name.clone()));
        Callback::from(move |_: MouseEvent| interventions::act(&app, &act))
    };
    let (text, title) = (language.of(SEE_IT), describe::title(scenario, language));
    html! {
        <button type="button" class="link" {onclick} data-shows-bug={bug} title={title.to_owned()}>{ text }</button>
    }
}
