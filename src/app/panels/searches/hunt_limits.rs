//! "Limits of the search": its time, the bounds of an exploration, and the faults of a hunt.

use crate::app::actions::searches::hunt::explore;
use crate::app::handle::App;
use crate::app::state::playing::describe::span;
use crate::app::state::searches::hunt::HuntState;
use crate::locale::{Language, Words, word};
use crate::worker::Limits;
use netsplit_run::faults::plural;
use netsplit_run::names;
use netsplit_run::tolerance::Tolerance;
use netsplit_search::hunt::{FaultBudget, FaultKind};
use netsplit_sim::Span;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

/// The greatest number that a list offers, unless the scenario names a greater one.
const MOST: u32 = 5;

/// How long the search may take, how much may happen in an exploration, and how many faults of each kind a run may have.
pub(super) fn limits(app: &App, hunt: &HuntState, language: Language) -> Html {
    let run = &app.state().run;
    let scenario = run.session().scenario();
    let (liars, tolerance) = (names::liars(run.about(), scenario), scenario.tolerates());
    let usual = tolerance.faults.unwrap_or_else(|| FaultBudget::usual(liars));
    let budget = tolerance.budget(hunt.budget).unwrap_or(usual);
    let unlimited = || [(None, language.of(word::HUNT_NO_LIMIT).to_owned())].into_iter();
    let number = |count: u32| (Some(count), count.to_string());
    let bound = |name, label, field: fn(&mut Limits) -> &mut u8| {
        let set = move |hunt: &mut HuntState, most: Option<u32>| *field(&mut hunt.limits) = most.unwrap_or(0) as u8;
        let chosen = *field(&mut { hunt.limits });
        limit(app, (name, label), (0..=MOST).map(number).collect(), Some(chosen.into()), Box::new(set))
    };
    let faults = FaultKind::NAMED.into_iter().map(|(name, kind)| {
        let most = if kind == FaultKind::Lie { u32::from(liars) + 1 } else { MOST };
        let choices = match tolerance.faults.and_then(|faults| faults.most(kind)) {
            Some(tolerated) => (0..tolerated.min(most + 1)).chain([tolerated]).map(number).collect(),
            None => unlimited().chain((0..=most).map(number)).collect(),
        };
        let set = move |hunt: &mut HuntState, most| {
            hunt.budget = Some(budget.with(kind, most)).filter(|it| *it != usual);
        };
        limit(app, (name, plural(kind)), choices, budget.most(kind), Box::new(set))
    });
    let times =
        unlimited().chain([10, 60, 600].map(|seconds| (Some(seconds), span(Span::secs(seconds.into()))))).collect();
    html! {
        <details class="hunt-limits">
            <summary>{ language.of(word::HUNT_LIMITS) }</summary>
            { limit(app, ("time", word::HUNT_TIME), times, hunt.seconds, Box::new(|hunt, it| hunt.seconds = it)) }
            if tolerance.is_stated() { { tolerated(&tolerance, &names::names(run.about(), scenario), language) } }
            <p class="faint">{ language.of(word::EXPLORE_LIMITS) }</p>
            { bound("requests", word::EXPLORE_REQUESTS, |limits| &mut limits.requests) }
            { bound("timeouts", word::EXPLORE_TIMEOUTS, |limits| &mut limits.timeouts) }
            { bound("crashes", word::EXPLORE_CRASHES, |limits| &mut limits.crashes) }
            if run.capabilities().can_explore { { constraint(app, hunt, language) } }
            <p class="faint">{ language.of(word::HUNT_BUDGET) }</p>
            { for faults }
        </details>
    }
}

/// The field for an exploration's constraint on states. Enter starts the exploration.
fn constraint(app: &App, hunt: &HuntState, language: Language) -> Html {
    let typing = app.clone();
    let oninput = Callback::from(move |event: InputEvent| {
        let text = event.target_unchecked_into::<HtmlInputElement>().value();
        typing.change(|state| state.hunt.constraint = text);
    });
    let starting = app.clone();
    let onkeydown = Callback::from(move |event: KeyboardEvent| {
        if event.key() == "Enter" && !event.is_composing() {
            explore(&starting);
        }
    });
    html! {
        <label class="hunt-constraint">
            <span>{ language.of(word::EXPLORE_CONSTRAINT) }</span>
            <input class="field find-field" type="text" autocomplete="off" autocapitalize="off" spellcheck="false"
                placeholder="all node.term <= 3" value={hunt.constraint.clone()} {oninput} {onkeydown} data-limit="while" />
        </label>
    }
}

/// What the scenario says that its protocol tolerates.
fn tolerated(tolerance: &Tolerance, names: &[String], language: Language) -> Html {
    let comma = language.of(word::HUNT_COMMA);
    let faults = tolerance.faults.map(|faults| {
        let told = |kind| match (language.of(plural(kind)), faults.most(kind)) {
            (kind, Some(most)) => language.pick(word::tolerates_at_most(kind, most)),
            (kind, None) => kind.to_owned(),
        };
        let kinds = FaultKind::NAMED.into_iter().map(|(_, kind)| kind).filter(|kind| faults.allows(*kind));
        match kinds.map(told).collect::<Vec<_>>().join(comma) {
            kinds if kinds.is_empty() => language.of(word::TOLERATES_NO_FAULTS).to_owned(),
            kinds => language.pick(word::tolerates_faults(&kinds)),
        }
    });
    let reliable: Vec<_> = tolerance.reliable.iter().filter_map(|node| names.get(node.index())).cloned().collect();
    let lines = [
        faults,
        tolerance.down.map(|count| language.pick(word::tolerates_down(count))),
        (!reliable.is_empty()).then(|| language.pick(word::tolerates_reliable(reliable.join(comma)))),
        tolerance.delay.map(|delay| language.pick(word::tolerates_delay(span(delay)))),
        tolerance.fifo.then(|| language.of(word::TOLERATES_FIFO).to_owned()),
        tolerance.clock_bounds().map(|(drift, offset)| language.pick(word::tolerates_clocks(drift, span(offset)))),
    ];
    let requests = tolerance
        .requests
        .iter()
        .map(|(name, interval)| language.pick(word::tolerates_requests(name.as_str(), span(*interval))));
    html! {
        <>
            <p class="faint">{ language.of(word::TOLERATES) }</p>
            <ul class="hunt-notes" data-tolerates="">
                { for lines.into_iter().flatten().chain(requests).map(|line| html! { <li>{ line }</li> }) }
            </ul>
        </>
    }
}

/// What is done with a limit that somebody has chosen.
type Setter = Box<dyn Fn(&mut HuntState, Option<u32>)>;

/// A choice between some limits.
fn limit(
    app: &App,
    (name, label): (&'static str, Words),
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
        let value = most.map(|most| most.to_string()).unwrap_or_default();
        html! { <option key={value.clone()} value={value.clone()} selected={chosen == most}>{ text }</option> }
    };
    html! {
        <label>
            <span>{ language.of(label) }</span>
            <select class="field" {onchange} disabled={choices.len() < 2} data-limit={name}>
                { for choices.into_iter().map(option) }
            </select>
        </label>
    }
}
