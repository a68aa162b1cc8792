//! The explanation of a failure: its story, the decisive step, the chance of failure over time, and the steps.

use crate::app::actions::run;
use crate::app::describe;
use crate::app::handle::App;
use crate::app::lab::Lab;
use crate::locale::{Language, word};
use netsplit_sim::{EventId, Time};
use netsplit_study::why::{Chance, Explanation, Sentence, Step};
use yew::prelude::*;

/// The size of the chart, in the units of its picture; and the room around the curve.
const WIDTH: f64 = 300.0;
const HEIGHT: f64 = 64.0;
const MARGIN: f64 = 7.0;

/// All but the steps.
pub(super) fn summary(app: &App, lab: &Lab, explanation: &Explanation, language: Language) -> Html {
    let Explanation { story, decisive, evidence, chances, .. } = explanation;
    let turn = decisive.as_ref().map(|step| step.event);
    let fact = |sentence: &Sentence| html! { <li>{ prose(app, language.either(&sentence.text)) }</li> };
    html! {
        <>
            <div class="why-story" data-why-story="">
                { for story.iter().map(|sentence| html! { <p>{ prose(app, language.either(&sentence.text)) }</p> }) }
            </div>
            if let Some(decisive) = decisive {
                <h3 class="why-needed">{ language.of(word::WHY_DECISIVE) }</h3>
                <ol class="rows" data-why-list="decisive">{ step(app, lab, decisive, true, language) }</ol>
            }
            if !evidence.is_empty() {
                <h3 class="why-needed">{ language.of(word::WHY_EVIDENCE) }</h3>
                <ul class="why-evidence" data-why-list="evidence">{ for evidence.iter().map(fact) }</ul>
            }
            if !chances.iter().all(Chance::is_settled) {
                <h3 class="why-needed">{ language.of(word::WHY_CHANCE) }</h3>
                { chart(chances, turn, language) }
            }
        </>
    }
}

/// The steps, and what there is to say about them.
pub(super) fn steps(app: &App, lab: &Lab, explanation: &Explanation, language: Language) -> Html {
    let Explanation { steps, decisive, untold, differing, .. } = explanation;
    let turn = decisive.as_ref().map(|step| step.event);
    html! {
        <>
            if let Some(first) = differing.first() {
                <p class="said why-note">{ language.pick(word::why_differing(first)) }</p>
            }
            if *untold > 0 {
                <p class="said why-note">{ language.pick(word::why_untold(untold)) }</p>
            }
            <ol class="rows" data-why-list="needed">
                { for steps.iter().map(|it| step(app, lab, it, Some(it.event) == turn, language)) }
            </ol>
        </>
    }
}

fn step(app: &App, lab: &Lab, step: &Step, is_decisive: bool, language: Language) -> Html {
    let (app, event) = (app.clone(), step.event);
    let onclick = Callback::from(move |_: MouseEvent| run::go_to(&app, event));
    let here = (lab.cursor().latest() == Some(event)).then_some("true");
    let details = step.details.iter().map(|detail| {
        html! {
            <>
                <span class="why-label">{ language.either(&detail.label) }</span>
                <span class="why-fact">{ language.either(&detail.text).replace('`', "") }</span>
            </>
        }
    });
    html! {
        <li key={event.0}>
            <button type="button" class={classes!("row", "why-step", is_decisive.then_some("decisive"))} {onclick}
                aria-current={here} data-event={event.0.to_string()}>
                <span class="row-at">{ event.to_string() }</span>
                <span class="row-text">
                    if is_decisive { <span class="why-ring" role="img" aria-label={language.of(word::WHY_DECISIVE)} /> }
                    { code(language.either(&step.text), |text| html! { text }) }
                </span>
                <span class="why-details">{ for details }</span>
            </button>
        </li>
    }
}

/// A text in which what stands between backticks is code; `plain` shows the rest.
fn code(text: &str, plain: impl Fn(&str) -> Html) -> Html {
    let piece = |(nth, piece): (usize, &str)| {
        if nth % 2 == 1 {
            html! { <code>{ piece }</code> }
        } else {
            plain(piece)
        }
    };
    text.split('`').enumerate().map(piece).collect()
}

/// A sentence in which each event's number leads to that event.
fn prose(app: &App, text: &str) -> Html {
    code(text, |plain| {
        let mut pieces = plain.split('#');
        let first = pieces.next().unwrap_or_default();
        let linked = pieces.map(|piece| {
            let (number, rest) = piece.split_at(piece.find(|it: char| !it.is_ascii_digit()).unwrap_or(piece.len()));
            let known = number.parse().ok().filter(|event| *event < app.state().lab.session().trace().len());
            let Some(event) = known.map(EventId) else { return html! { format!("#{piece}") } };
            let app = app.clone();
            let onclick = Callback::from(move |_: MouseEvent| run::go_to(&app, event));
            html! { <><button type="button" class="link" {onclick}>{ event.to_string() }</button>{ rest }</> }
        });
        html! { <>{ first }{ for linked }</> }
    })
}

/// The chance of failure along the time of the run, with a ring at the decisive step.
fn chart(chances: &[Chance], decisive: Option<EventId>, language: Language) -> Html {
    let (first, last) = (chances.first().map_or(Time::ZERO, |it| it.at), chances.last().map_or(Time::ZERO, |it| it.at));
    let place = |chance: &Chance| {
        let along = chance.at.since(first).0 as f64 / last.since(first).0.max(1) as f64;
        let up = f64::from(chance.failed) / f64::from(chance.of.max(1));
        (MARGIN + along * (WIDTH - 2.0 * MARGIN), HEIGHT - MARGIN - up * (HEIGHT - 2.0 * MARGIN))
    };
    let points: Vec<String> = chances.iter().map(place).map(|(x, y)| format!("{x:.1},{y:.1}")).collect();
    let dot = |chance: &Chance| {
        let ((x, y), is_decisive) = (place(chance), Some(chance.event) == decisive);
        let (class, radius) = if is_decisive { ("ring", "5") } else { ("dot", "2") };
        html! { <circle {class} cx={format!("{x:.1}")} cy={format!("{y:.1}")} r={radius} /> }
    };
    let told = |it: &Chance| format!("{}: {}/{}", it.event, it.failed, it.of);
    let label =
        format!("{}: {}", language.of(word::WHY_CHANCE), chances.iter().map(told).collect::<Vec<_>>().join(", "));
    html! {
        <figure class="why-chance" data-why-chance="">
            <div class="why-scale" aria-hidden="true"><span>{ "100 %" }</span><span>{ "0 %" }</span></div>
            <svg viewBox={format!("0 0 {WIDTH} {HEIGHT}")} role="img" aria-label={label}>
                <path class="grid" d={format!("M0 {MARGIN}H{WIDTH}M0 {}H{WIDTH}", HEIGHT - MARGIN)} />
                <polyline points={points.join(" ")} />
                { for chances.iter().map(dot) }
            </svg>
            <div class="why-times"><span>{ describe::moment(first) }</span><span>{ describe::moment(last) }</span></div>
            <figcaption>{ language.of(word::WHY_FUTURES) }</figcaption>
        </figure>
    }
}
