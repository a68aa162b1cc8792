//! The search of other runs, in the panel for finding: how far it is, and what it has found.

use super::controls::{button, roving};
use super::explore::coverage;
use crate::app::actions::hunt;
use crate::app::desk::Desk;
use crate::app::hunters::Hunters;
use crate::app::icons::{Icon, icon};
use crate::app::telling::{kind_of_fault, span};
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

pub(super) fn other_runs(desk: &Desk) -> Html {
    let state = desk.state();
    let (hunters, language) = (&state.hunters, state.ui.language);
    if state.lab.session().is_log() {
        return Html::default();
    }
    let act = |act: fn(&Desk)| {
        let desk = desk.clone();
        Callback::from(move |_: MouseEvent| act(&desk))
    };
    let out = hunters.are_out();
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
            <div role="status">if hunters.know(state.lab.session().scenario()) { { outcome(hunters, language) } }</div>
            { finds(desk, hunters, language) }
            { limits(desk, hunters, language) }
        </section>
    }
}

/// How long the search may take, how much may happen in an exploration, and how many faults of each kind a run may have.
fn limits(desk: &Desk, hunters: &Hunters, language: Language) -> Html {
    let lab = &desk.state().lab;
    let liars = names::liars(lab.about(), lab.session().scenario());
    let usual = FaultBudget::usual(liars);
    let budget = hunters.budget.unwrap_or(usual);
    let unlimited = || [(None, language.say(Word::HuntNoLimit).to_owned())].into_iter();
    let up_to = |most: u32| (0..=most).map(|count| (Some(count), count.to_string()));
    let bound = |name, label, field: fn(&mut Limits) -> &mut u8| {
        let set = move |hunters: &mut Hunters, most: Option<u32>| *field(&mut hunters.limits) = most.unwrap_or(0) as u8;
        let chosen = *field(&mut { hunters.limits });
        limit(desk, (name, label), up_to(5).collect(), Some(chosen.into()), Box::new(set))
    };
    let faults = FaultKind::NAMED.into_iter().map(|(name, kind)| {
        let most = if kind == FaultKind::Lie { u32::from(liars) + 1 } else { 5 };
        let choices = unlimited().chain(up_to(most)).collect();
        let set = move |hunters: &mut Hunters, most| {
            hunters.budget = Some(hunters.budget.unwrap_or(usual).with(kind, most)).filter(|it| *it != usual);
        };
        limit(desk, (name, kind_of_fault(kind)), choices, budget.most(kind), Box::new(set))
    });
    let times =
        unlimited().chain([10, 60, 600].map(|seconds| (Some(seconds), span(Span::secs(seconds.into()))))).collect();
    html! {
        <details class="hunt-limits">
            <summary>{ language.say(Word::HuntLimits) }</summary>
            { limit(desk, ("time", Word::HuntTime), times, hunters.seconds, Box::new(|hunters, it| hunters.seconds = it)) }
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
type Setter = Box<dyn Fn(&mut Hunters, Option<u32>)>;

/// A choice between some limits.
fn limit(
    desk: &Desk,
    (name, label): (&'static str, Word),
    choices: Vec<(Option<u32>, String)>,
    chosen: Option<u32>,
    set: Setter,
) -> Html {
    let (desk, language) = (desk.clone(), desk.language());
    let onchange = Callback::from(move |event: Event| {
        let most = event.target_unchecked_into::<HtmlSelectElement>().value().parse().ok();
        desk.change(|state| set(&mut state.hunters, most));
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
fn outcome(hunters: &Hunters, language: Language) -> Html {
    match hunters.failed() {
        None => {}
        Some("") => return html! { <p class="wrong">{ language.say(Word::NoWorker) }</p> },
        Some(reason) => {
            return html! { <p class="wrong">{ language.fill(Word::HuntFailed, &[("reason", reason)]) }</p> };
        }
    }
    let ([runs, events, reached], took) = hunters.done();
    if let Some(limits) = hunters.explores {
        return hunters.coverage().map(|it| coverage(it, limits, took, language)).unwrap_or_default();
    }
    let wanted = match &hunters.condition {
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
            if hunters.finds.is_empty() && runs > 0 { <p class="faint">{ language.say(Word::HuntNothing) }</p> }
        </>
    }
}

fn finds(desk: &Desk, hunters: &Hunters, language: Language) -> Html {
    if hunters.finds.is_empty() {
        return Html::default();
    }
    let one = |(place, found): (usize, &Found)| {
        let (desk, chosen) = (desk.clone(), found.clone());
        let onclick = Callback::from(move |_: MouseEvent| hunt::show_find(&desk, &chosen, &what(&chosen, language)));
        let events = language.fill(Word::HuntEvents, &[("count", &found.events.to_string())]);
        html! {
            <li><button type="button" class="row hunt-find" {onclick} onkeydown={roving(place, hunters.finds.len())} data-find={found.subject.clone()}>
                { icon(Icon::Alert) }<span class="hunt-what">{ what(found, language) }</span><span class="faint">{ events }</span>
            </button></li>
        }
    };
    html! {
        <ul class="rows" aria-label={language.say(Word::HuntFinds)}>{ for hunters.finds.iter().enumerate().map(one) }</ul>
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
