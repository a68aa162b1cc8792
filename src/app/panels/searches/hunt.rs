//! The hunt section of the Find panel: progress and findings.

use super::explore::{EXPLORE_BUTTON, coverage, warning};
use super::hunt_limits::limits;
use crate::app::actions::searches::hunt;
use crate::app::handle::App;
use crate::app::icons::{Icon, icon};
use crate::app::panels::widgets::controls::{button, roving};
use crate::app::panels::widgets::markdown::inline;
use crate::app::state::playing::describe::span;
use crate::app::state::searches::hunt::HuntState;
use crate::locale::{Language, word};
use crate::worker::FoundRun;
use netsplit_analysis::flaws::Flaw;
use netsplit_search::hunt::RunsWithoutVerdict;
use netsplit_search::unreached::{Place, Unreached};
use netsplit_sim::{Bilingual, Localise, Span};
use netsplit_text::grouped;
use yew::prelude::*;

/// The id of what is shown here.
pub(super) const OTHER_RUNS: &str = "other-runs";

pub(super) fn other_runs(app: &App) -> Html {
    let state = app.state();
    let (hunt, language) = (&state.hunt, state.ui.language);
    if !state.run.capabilities().can_search {
        return Html::default();
    }
    let act = |act: fn(&App)| {
        let app = app.clone();
        Callback::from(move |_: MouseEvent| act(&app))
    };
    let out = hunt.is_running();
    html! {
        <section id={OTHER_RUNS} class="part hunt" data-hunt={if out { "running" } else { "over" }}>
            <h3>{ language.of(word::OTHER_RUNS) }</h3>
            <p class="faint">{ language.of(word::HUNT_HOW) }</p>
            <div class="find-actions">
                <button type="button" class="button" onclick={act(hunt::start)} data-action="hunt-start">
                    { icon(Icon::Search) }<span>{ language.of(word::HUNT_START) }</span>
                </button>
                if state.run.capabilities().can_explore {
                    <button id={EXPLORE_BUTTON} type="button" class="button" onclick={act(hunt::explore)}>
                        <span>{ language.of(word::EXPLORE_START) }</span>
                    </button>
                }
                if out { { button(Some(Icon::Close), language.of(word::GIVE_UP), act(hunt::stop)) } }
            </div>
            <div role="status">if hunt.is_about(state.run.session().scenario()) { { outcome(app, hunt, language) } }</div>
            { finds(app, hunt, language) }
            if hunt.is_about(state.run.session().scenario()) { { without_verdict(app, hunt, language) } }
            if hunt.is_about(state.run.session().scenario()) && hunt.finds.is_empty() {
                { never_ran(&hunt.unreached, language) }
            }
            { limits(app, hunt, language) }
        </section>
    }
}

/// What is looked for, and how far the search is.
fn outcome(app: &App, hunt: &HuntState, language: Language) -> Html {
    if let Some(error) = hunt.failed() {
        return html! { <p class="wrong">{ language.pick(error.localise()) }</p> };
    }
    let ([runs, events, reached], took) = hunt.done();
    if hunt.explores {
        return hunt.coverage().map(|it| coverage(app, it, took, language)).unwrap_or_default();
    }
    let wanted = match &hunt.condition {
        Some(condition) => html! { <code>{ condition }</code> },
        None => html! { language.of(word::ANY_BROKEN_PROMISE) },
    };
    let time = span(Span::secs((took / 1000.0) as u64));
    let rate = grouped((runs as f64 * 1_000.0 / took.max(1.0)).round() as u64);
    let done = word::hunt_done(grouped(runs), grouped(events), time, rate, grouped(reached));
    html! {
        <>
            <p class="hunt-wanted">{ language.of(word::LOOKING_FOR) }{ " " }{ wanted }</p>
            <p class="find-told" data-hunt-done="">{ language.pick(done) }</p>
            if hunt.finds.is_empty() && runs > 0 {
                { nothing_found(hunt, language) }
                { for hunt.warnings.iter().map(|idle| warning(idle.localise(), language)) }
                if let Some(parameters) = &hunt.never_repeated {
                    <p class="hunt-wanted" data-never-repeated="">{ language.pick(parameters.localise()) }</p>
                }
            }
        </>
    }
}

/// What it means that nothing was found.
fn nothing_found(hunt: &HuntState, language: Language) -> Html {
    if !hunt.not_green.is_empty() {
        let reasons = hunt.not_green.iter().map(|reason| {
            let text = word::hunt_not_green(reason.localise());
            html! { <p class="hunt-wanted wrong" data-not-green={reason.name()}>{ language.pick(text) }</p> }
        });
        return reasons.collect();
    }
    let Some(statement) = hunt.points.statement() else {
        return html! { <p class="faint">{ language.of(word::HUNT_NOTHING) }</p> };
    };
    html! {
        <>
            <p class="hunt-wanted" data-hunt-points="">{ language.pick(word::hunt_covered(statement)) }</p>
            <p class="faint">{ language.of(word::HUNT_POINT) }</p>
        </>
    }
}

/// The runs without a verdict by reason, each with a run to open.
fn without_verdict(app: &App, hunt: &HuntState, language: Language) -> Html {
    if hunt.without_verdict.is_empty() {
        return Html::default();
    }
    let one = |group: &RunsWithoutVerdict| {
        let open = group.link.clone().map(|link| {
            let app = app.clone();
            let onclick = Callback::from(move |_: MouseEvent| hunt::show_without_verdict(&app, &link));
            button(None, language.of(word::HUNT_OPEN_FIRST), onclick)
        });
        html! {
            // The order changes with the counts, and a button must keep its reason.
            <li key={group.reason as u8}>
                <p class="hunt-wanted">{ language.pick(word::hunt_without_verdict(group.reason.localise(), grouped(group.runs))) }</p>
                <p class="faint hunt-first">{ language.of(word::HUNT_FIRST_REASON) }{ " " }<span lang="en">{ &group.text }</span></p>
                { open }
            </li>
        }
    };
    html! { <ul class="hunt-without-verdict" data-without-verdict="">{ for hunt.without_verdict.iter().map(one) }</ul> }
}

/// The lines and branches that no run has reached.
fn never_ran(unreached: &Unreached, language: Language) -> Html {
    let Unreached { lines, branches, .. } = unreached;
    if lines.is_empty() && branches.is_empty() {
        let is_known = unreached.has_lines;
        return html! { if is_known { <p class="faint" data-never-ran="0">{ language.of(word::HUNT_ALL_RAN) }</p> } };
    }
    let summary = match branches.len() {
        0 => word::hunt_never_ran(lines.len()),
        count => word::hunt_never_ran_or_taken(lines.len(), count),
    };
    let place = |place: &Place| html! { <li>{ language.pick(place.localise()) }</li> };
    html! {
        <details class="hunt-never-ran" data-never-ran={(lines.len() + branches.len()).to_string()}>
            <summary>{ language.pick(summary) }</summary>
            <ul class="hunt-notes">{ for lines.iter().chain(branches).map(place) }</ul>
        </details>
    }
}

fn finds(app: &App, hunt: &HuntState, language: Language) -> Html {
    if hunt.finds.is_empty() {
        return Html::default();
    }
    let one = |(place, found): (usize, &FoundRun)| {
        let (app, chosen) = (app.clone(), found.clone());
        let onclick = Callback::from(move |_: MouseEvent| hunt::show_find(&app, &chosen, &what(&chosen, language)));
        let events = match hunt.shrinking(found) {
            Some(events) => language.pick(word::hunt_shrinking(grouped(events))),
            None if found.gave_up => language.pick(word::hunt_gave_up(grouped(found.events.into()))),
            None => language.pick(word::hunt_events(grouped(found.events.into()))),
        };
        html! {
            <li><button type="button" class="row hunt-find" {onclick} onkeydown={roving(place, hunt.finds.len())} data-find={found.subject.clone()} data-shrinking={hunt.shrinking(found).map(|_| "")}>
                { icon(Icon::Alert) }<span class="hunt-what">{ what(found, language) }</span><span class="faint">{ events }</span>
            </button>
            if let Some((en, zh)) = &found.error { <p class="hunt-error" data-hunt-error="">{ language.told(en, zh) }</p> }
            { for found.beyond_network.iter().map(|excess| remark(excess.localise(), language)) }
            { for found.remark.iter().cloned().map(|(en, zh)| remark(Bilingual { en, zh }, language)) }
            </li>
        }
    };
    html! {
        <ul class="rows" aria-label={language.of(word::HUNT_FINDS)}>{ for hunt.finds.iter().enumerate().map(one) }</ul>
    }
}

fn remark(text: Bilingual, language: Language) -> Html {
    html! { <p class="faint hunt-beyond">{ for inline(&language.pick(text)) }</p> }
}

pub(super) fn what(found: &FoundRun, language: Language) -> String {
    language.pick(match found.kind.as_deref() {
        None => word::found_condition(&found.subject),
        Some("invariant") => word::found_invariant(&found.subject),
        Some("consistency") => word::found_consistency(&found.subject),
        Some("deadlock") => Flaw::Deadlock.localise(),
        Some(_) => word::found_expectation(&found.subject),
    })
}
