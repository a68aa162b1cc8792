//! The explanation of a failure: its story, the decisive step, the evidence, and the steps.

use super::controls::button;
use crate::app::actions::{compare, run};
use crate::app::handle::App;
use crate::app::lab::Lab;
use crate::locale::{Language, word};
use netsplit_sim::EventId;
use netsplit_study::why::{Explanation, Sentence, Step};
use yew::prelude::*;

/// All but the steps.
pub(super) fn summary(app: &App, lab: &Lab, explanation: &Explanation, language: Language) -> Html {
    let Explanation { story, decisive, evidence, neighbour, .. } = explanation;
    let open = |link: String| {
        let app = app.clone();
        Callback::from(move |_: MouseEvent| compare::with_neighbour(&app, &link))
    };
    let fact = |sentence: &Sentence| html! { <li>{ prose(app, language.either(&sentence.text)) }</li> };
    html! {
        <>
            <div class="why-story" data-why-story="">
                { for story.iter().map(|sentence| html! { <p>{ prose(app, language.either(&sentence.text)) }</p> }) }
            </div>
            if let Some(neighbour) = neighbour {
                <p class="why-more" data-why-neighbour="">
                    { button(None, language.of(word::WHY_NEIGHBOUR), open(neighbour.link.clone())) }
                </p>
            }
            if let Some(decisive) = decisive {
                <h3 class="why-needed">{ language.of(word::WHY_DECISIVE) }</h3>
                <ol class="rows" data-why-list="decisive">{ step(app, lab, decisive, true, language) }</ol>
            }
            if !evidence.is_empty() {
                <h3 class="why-needed">{ language.of(word::WHY_EVIDENCE) }</h3>
                <ul class="why-evidence" data-why-list="evidence">{ for evidence.iter().map(fact) }</ul>
            }
        </>
    }
}

/// The steps, and what there is to say about them.
pub(super) fn steps(app: &App, lab: &Lab, explanation: &Explanation, language: Language) -> Html {
    let Explanation { steps, untold, differing, left_out, .. } = explanation;
    let turn = explanation.marked();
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
            if let Some(left_out) = left_out {
                <p class="said why-note" data-why-left-out="">{ prose(app, language.either(&left_out.text)) }</p>
            }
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
