//! The hunt section of the Find panel: progress and findings.

use super::controls::{button, roving};
use super::explore::coverage;
use super::hunt_limits::limits;
use crate::app::actions::hunt;
use crate::app::describe::span;
use crate::app::handle::App;
use crate::app::hunt_state::HuntState;
use crate::app::icons::{Icon, icon};
use crate::locale::{Language, Word};
use crate::worker::Found;
use netsplit_explore::unreached::{Place, Unreached};
use netsplit_sim::{Localise, Span};
use netsplit_text::grouped;
use yew::prelude::*;

/// The id of what is shown here.
pub(super) const OTHER_RUNS: &str = "other-runs";

pub(super) fn other_runs(app: &App) -> Html {
    let state = app.state();
    let (hunt, language) = (&state.hunt, state.ui.language);
    if !state.lab.capabilities().can_search {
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
            if hunt.is_about(state.lab.session().scenario()) && hunt.finds.is_empty() {
                { never_ran(&hunt.unreached, language) }
            }
            { limits(app, hunt, language) }
        </section>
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
    if hunt.explores {
        return hunt.coverage().map(|it| coverage(it, took, language)).unwrap_or_default();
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
            { without_verdict(hunt, language) }
        </>
    }
}

fn without_verdict(hunt: &HuntState, language: Language) -> Html {
    let (count @ 1.., reason) = &hunt.without_verdict else { return Html::default() };
    html! {
        <p class="hunt-wanted wrong" data-without-verdict="">
            { language.fill(Word::HuntWithoutVerdict, &[("count", &grouped(*count))]) }
            if let Some(reason) = reason { { " " }{ language.say(Word::HuntFirstReason) }{ " " }<span lang="en">{ reason }</span> }
        </p>
    }
}

/// The lines and branches that no run has reached.
fn never_ran(unreached: &Unreached, language: Language) -> Html {
    let Unreached { lines, branches, .. } = unreached;
    if lines.is_empty() && branches.is_empty() {
        let is_known = unreached.has_lines;
        return html! { if is_known { <p class="faint" data-never-ran="0">{ language.say(Word::HuntAllRan) }</p> } };
    }
    let word = if branches.is_empty() { Word::HuntNeverRan } else { Word::HuntNeverRanOrTaken };
    let counts = [("lines", lines.len()), ("branches", branches.len())].map(|(name, count)| (name, count.to_string()));
    let place = |place: &Place| html! { <li>{ language.either(&place.localise()).to_owned() }</li> };
    html! {
        <details class="hunt-never-ran" data-never-ran={(lines.len() + branches.len()).to_string()}>
            <summary>{ language.fill(word, &counts.each_ref().map(|(name, count)| (*name, count.as_str()))) }</summary>
            <ul class="hunt-notes">{ for lines.iter().chain(branches).map(place) }</ul>
        </details>
    }
}

fn finds(app: &App, hunt: &HuntState, language: Language) -> Html {
    if hunt.finds.is_empty() {
        return Html::default();
    }
    let one = |(place, found): (usize, &Found)| {
        let (app, chosen) = (app.clone(), found.clone());
        let onclick = Callback::from(move |_: MouseEvent| hunt::show_find(&app, &chosen, &what(&chosen, language)));
        let events = match hunt.shrinking(found) {
            Some(events) => language.fill(Word::HuntShrinking, &[("count", &grouped(events))]),
            None => language.fill(Word::HuntEvents, &[("count", &grouped(found.events.into()))]),
        };
        html! {
            <li><button type="button" class="row hunt-find" {onclick} onkeydown={roving(place, hunt.finds.len())} data-find={found.subject.clone()} data-shrinking={hunt.shrinking(found).map(|_| "")}>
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
