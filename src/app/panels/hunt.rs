//! The hunt section of the Find panel: progress and findings.

use super::controls::{button, roving};
use super::explore::coverage;
use crate::app::actions::hunt;
use crate::app::describe::{kind_of_fault, span};
use crate::app::handle::App;
use crate::app::hunt_state::HuntState;
use crate::app::icons::{Icon, icon};
use crate::locale::{Language, Word};
use crate::worker::{Found, Limits};
use netsplit_explore::hunt::{FaultBudget, FaultKind};
use netsplit_scenario::names;
use netsplit_sim::Span;
use netsplit_text::grouped;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

/// The id of what is shown here.
pub(super) const OTHER_RUNS: &str = "other-runs";

pub(super) fn other_runs(app: &App) -> Html {
    let state = app.state();
    let (hunt, language) = (&state.hunt, state.ui.language);
    if state.lab.session().is_log() {
        return Html::default();
    }
    let act = |act: fn(&App)| {
        let app = app.clone();
        Callback::from(move |_: MouseEvent| act(&app))
    };
    let out = hunt.is_running();
    html! {
        <section id={OTHER_RUNS} class="part hunt" data-hunt={if out { "running" } else { "over" }}>
            <h3>{ language.say(Word::OtherRuns) }</h3>
            <p class="faint">{ language.say(Word::HuntHow) }</p>
            <div class="find-actions">
                <button type="button" class="button" onclick={act(hunt::start)} data-action="hunt-start">
                    { icon(Icon::Search) }<span>{ language.say(Word::HuntStart) }</span>
                </button>
                { button(None, language.say(Word::ExploreStart), act(hunt::explore)) }
                if out { { button(Some(Icon::Close), language.say(Word::GiveUp), act(hunt::stop)) } }
            </div>
            <div role="status">if hunt.is_about(state.lab.session().scenario()) { { outcome(hunt, language) } }</div>
            { finds(app, hunt, language) }
            { limits(app, hunt, language) }
        </section>
    }
}

/// How long the search may take, how much may happen in an exploration, and how many faults of each kind a run may have.
fn limits(app: &App, hunt: &HuntState, language: Language) -> Html {
    let lab = &app.state().lab;
    let liars = names::liars(lab.about(), lab.session().scenario());
    let usual = FaultBudget::usual(liars);
    let budget = hunt.budget.unwrap_or(usual);
    let unlimited = || [(None, language.say(Word::HuntNoLimit).to_owned())].into_iter();
    let up_to = |most: u32| (0..=most).map(|count| (Some(count), count.to_string()));
    let bound = |name, label, field: fn(&mut Limits) -> &mut u8| {
        let set = move |hunt: &mut HuntState, most: Option<u32>| *field(&mut hunt.limits) = most.unwrap_or(0) as u8;
        let chosen = *field(&mut { hunt.limits });
        limit(app, (name, label), up_to(5).collect(), Some(chosen.into()), Box::new(set))
    };
    let faults = FaultKind::NAMED.into_iter().map(|(name, kind)| {
        let most = if kind == FaultKind::Lie { u32::from(liars) + 1 } else { 5 };
        let choices = unlimited().chain(up_to(most)).collect();
        let set = move |hunt: &mut HuntState, most| {
            hunt.budget = Some(hunt.budget.unwrap_or(usual).with(kind, most)).filter(|it| *it != usual);
        };
        limit(app, (name, kind_of_fault(kind)), choices, budget.most(kind), Box::new(set))
    });
    let times =
        unlimited().chain([10, 60, 600].map(|seconds| (Some(seconds), span(Span::secs(seconds.into()))))).collect();
    html! {
        <details class="hunt-limits">
            <summary>{ language.say(Word::HuntLimits) }</summary>
            { limit(app, ("time", Word::HuntTime), times, hunt.seconds, Box::new(|hunt, it| hunt.seconds = it)) }
            <p class="faint">{ language.say(Word::ExploreLimits) }</p>
            { bound("requests", Word::ExploreRequests, |limits| &mut limits.requests) }
            { bound("timeouts", Word::ExploreTimeouts, |limits| &mut limits.timeouts) }
            { bound("crashes", Word::ExploreCrashes, |limits| &mut limits.crashes) }
            <p class="faint">{ language.say(Word::HuntBudget) }</p>
            { for faults }
        </details>
    }
}

/// What is done with a limit that somebody has chosen.
type Setter = Box<dyn Fn(&mut HuntState, Option<u32>)>;

/// A choice between some limits.
fn limit(
    app: &App,
    (name, label): (&'static str, Word),
    choices: Vec<(Option<u32>, String)>,
    chosen: Option<u32>,
    set: Setter,
) -> Html {
    let (app, language) = (app.clone(), app.language());
    let onchange = Callback::from(move |event: Event| {
        let most = event.target_unchecked_into::<HtmlSelectElement>().value().parse().ok();
        app.change(|state| set(&mut state.hunt, most));
    });
    let option = |(most, text): (Option<u32>, String)| {
        html! { <option value={most.map(|most| most.to_string()).unwrap_or_default()} selected={chosen == most}>{ text }</option> }
    };
    html! {
        <label>
            <span>{ language.say(label) }</span>
            <select class="field" {onchange} data-limit={name}>
                { for choices.into_iter().map(option) }
            </select>
        </label>
    }
}

/// What is looked for, and how far the search is.
fn outcome(hunt: &HuntState, language: Language) -> Html {
    match hunt.failed() {
        None => {}
        Some("") => return html! { <p class="wrong">{ language.say(Word::NoWorker) }</p> },
        Some(reason) => {
            return html! { <p class="wrong">{ language.fill(Word::HuntFailed, &[("reason", reason)]) }</p> };
        }
    }
    let ([runs, events, reached], took) = hunt.done();
    if let Some(limits) = hunt.explores {
        return hunt.coverage().map(|it| coverage(it, limits, took, language)).unwrap_or_default();
    }
    let wanted = match &hunt.condition {
        Some(condition) => html! { <code>{ condition }</code> },
        None => html! { language.say(Word::AnyBrokenPromise) },
    };
    let time = span(Span::secs((took / 1000.0) as u64));
    let rate = grouped((runs as f64 * 1_000.0 / took.max(1.0)).round() as u64);
    let gaps = [
        ("runs", grouped(runs)),
        ("events", grouped(events)),
        ("rate", rate),
        ("time", time),
        ("reached", grouped(reached)),
    ];
    let gaps = gaps.each_ref().map(|(name, value)| (*name, value.as_str()));
    html! {
        <>
            <p class="hunt-wanted">{ language.say(Word::LookingFor) }{ " " }{ wanted }</p>
            <p class="find-told" data-hunt-done="">{ language.fill(Word::HuntDone, &gaps) }</p>
            if hunt.finds.is_empty() && runs > 0 { <p class="faint">{ language.say(Word::HuntNothing) }</p> }
        </>
    }
}

fn finds(app: &App, hunt: &HuntState, language: Language) -> Html {
    if hunt.finds.is_empty() {
        return Html::default();
    }
    let one = |(place, found): (usize, &Found)| {
        let (app, chosen) = (app.clone(), found.clone());
        let onclick = Callback::from(move |_: MouseEvent| hunt::show_find(&app, &chosen, &what(&chosen, language)));
        let events = language.fill(Word::HuntEvents, &[("count", &found.events.to_string())]);
        html! {
            <li><button type="button" class="row hunt-find" {onclick} onkeydown={roving(place, hunt.finds.len())} data-find={found.subject.clone()}>
                { icon(Icon::Alert) }<span class="hunt-what">{ what(found, language) }</span><span class="faint">{ events }</span>
            </button></li>
        }
    };
    html! {
        <ul class="rows" aria-label={language.say(Word::HuntFinds)}>{ for hunt.finds.iter().enumerate().map(one) }</ul>
    }
}

fn what(found: &Found, language: Language) -> String {
    let word = match found.kind.as_deref() {
        None => Word::FoundCondition,
        Some("invariant") => Word::FoundInvariant,
        Some("consistency") => Word::FoundConsistency,
        Some(_) => Word::FoundExpectation,
    };
    language.fill(word, &[("subject", &found.subject)])
}
