//! The assumptions of the protocol that a person's moves have broken.

use crate::app::actions::playing::run::go_to;
use crate::app::handle::App;
use crate::app::icons::{Icon, icon};
use netsplit_analysis::Conclusion;
use netsplit_exchange::Sequence;
use netsplit_sim::EventId;
use netsplit_text::{Bilingual, Words, words};
use yew::prelude::*;

const START_GIVEN: Words = words("Fails from a given start", "从给定的初始状态出发后失败");
const START_NOT_BLAMED: Words = words(
    "The start was given, so this does not count against the protocol.",
    "初始状态是给定的，所以这不算协议的错。",
);
const ASSUMPTION_BROKEN: Words = words("Assumption broken", "假设被打破");
const NOT_BLAMED: Words = words(
    "A move broke an assumption, so this does not count against the protocol.",
    "有一步操作打破了假设，所以这不算协议的错。",
);
const SHOW_START: Words = words("Show the start", "查看初始状态");
const SHOW_MOVE: Words = words("Show the move", "查看这一步");

/// Names the broken assumptions of a run, for a heading or the badge.
pub(super) fn title(conclusion: &Conclusion) -> Words {
    if conclusion.doubts_only_start() { START_GIVEN } else { ASSUMPTION_BROKEN }
}

/// The list for the tab with the invariants.
pub(crate) fn section(app: &App) -> Html {
    let conclusion = app.state().conclusion();
    let item = |(event, text): &(EventId, Bilingual)| {
        let (handle, event) = (app.clone(), *event);
        let onclick = Callback::from(move |_: MouseEvent| go_to(&handle, event));
        // The first event is a boot, and no move.
        let show = if event == EventId(0) { SHOW_START } else { SHOW_MOVE };
        html! {
            <li class="warn">{ icon(Icon::Help) }
                <span>{ said(app, text) }{ " " }<button type="button" class="link" {onclick}>{ app.say(show) }</button></span>
            </li>
        }
    };
    html! {
        if !conclusion.broken_assumptions().is_empty() {
            <section class="part" data-assumptions=""><h3>{ app.say(title(&conclusion)) }</h3>
                <ul class="verdicts">{ for conclusion.broken_assumptions().iter().map(item) }</ul>
            </section>
        }
    }
}

/// The first of them, for a callout.
pub(crate) fn first(app: &App) -> Option<Html> {
    let conclusion = app.state().conclusion();
    let (_, text) = conclusion.broken_assumptions().first()?;
    Some(html! { <p>{ said(app, text) }</p> })
}

/// The line that turns a failure's callout or banner amber, if the protocol is not blamed.
pub(crate) fn excuse(app: &App) -> Option<Html> {
    let conclusion = app.state().conclusion();
    let said = if conclusion.doubts_only_start() { START_NOT_BLAMED } else { NOT_BLAMED };
    conclusion.is_excused().then(|| html! { <p class="excuse">{ app.say(said) }</p> })
}

fn said(app: &App, text: &Bilingual) -> String {
    Sequence::quoted(app.state().ui.language.either(text))
}
