//! Shows the run's branches as lanes above the timeline. A branch starts where the user intervened in the past.

use crate::app::actions::analysis::compare;
use crate::app::actions::playing::interventions;
use crate::app::handle::{App, with_tools};
use crate::app::icons::{Icon, icon};
use crate::app::panels::widgets::controls::{act, icon_button};
use crate::app::state::analysis::comparison::{name_of, usual_name};
use crate::app::state::playing::describe;
use crate::locale::{Language, word};
use netsplit_run::branches::{Branch, LONGEST_NAME};
use netsplit_sim::Time;
use netsplit_text::{Words, words};
use web_sys::HtmlInputElement;
use yew::prelude::*;

const COMPARE: Words = words("Compare", "比较");

/// Nothing while there is only one.
pub(crate) fn branches(app: &App) -> Html {
    let state = app.state();
    let (run, language) = (&state.run, state.ui.language);
    let all = run.branches().all();
    if all.len() < 2 {
        return Html::default();
    }
    let span = state.timeline_end();
    let now = run.session().recorded_until();
    let rows = all.iter().map(|branch| {
        let on = branch.number == run.branches().current();
        let upto = if on { now } else { branch.upto.time };
        row(app, branch, on, (branch.forked.time, upto, span), language)
    });
    html! {
        <section class="branches" aria-label={language.of(word::BRANCHES)} data-branches={all.len().to_string()}>
            <ul>{ for rows }</ul>
        </section>
    }
}

fn row(app: &App, branch: &Branch, on: bool, (from, to, span): (Time, Time, Time), language: Language) -> Html {
    let number = branch.number;
    let usual = usual_name(branch, language);
    let name = name_of(branch, language);
    let beside = app.state().compared.as_ref().is_some_and(|beside| beside.number() == number);
    let compare = act(app, move |app| {
        with_tools!(|app, beside: bool, number: u32| if beside {
            compare::end(app)
        } else {
            compare::begin(app, number)
        });
    });
    let rename = {
        let app = app.clone();
        Callback::from(move |event: Event| {
            let name = event.target_unchecked_into::<HtmlInputElement>().value();
            app.change(|state| state.run.rename_branch(number, &name));
        })
    };
    let switch = {
        let app = app.clone();
        Callback::from(move |_: MouseEvent| interventions::switch_branch(&app, number))
    };
    let remove = {
        let app = app.clone();
        Callback::from(move |_: MouseEvent| app.change(|state| state.run.remove_branch(number)))
    };
    let share = |time: Time| 100.0 * time.0 as f64 / span.0.max(1) as f64;
    // Attributes: the page's policy refuses styles that stand in elements.
    let (left, width) = (format!("{:.2}%", share(from)), format!("{:.2}%", (share(to) - share(from)).max(0.3)));
    html! {
        <li class="branch" key={number} data-branch={number.to_string()} aria-current={on.then_some("true")}>
            <span class="branch-words">
                <input class="branch-name" type="text" value={branch.name.clone()} placeholder={usual.clone()}
                    maxlength={LONGEST_NAME.to_string()} aria-label={language.pick(word::name_of_branch(&usual))}
                    onchange={rename} />
                if !on {
                    <button type="button" class="button bare turn" aria-pressed={beside.to_string()} data-action="compare"
                        title={language.pick(word::compare_branch(&name))} onclick={compare}
                        aria-label={language.pick(word::compare_branch(&name))}>{ icon(Icon::Compare) }{ language.of(COMPARE) }</button>
                }
                if !on { { icon_button(Icon::Close, language.of(word::REMOVE_BRANCH), remove) } }
            </span>
            <button type="button" class="branch-lane" onclick={switch} aria-pressed={on.to_string()}
                title={language.pick(word::branch_span(describe::moment(from), describe::moment(to)))}>
                <span class="hidden">{ name }</span>
                <svg class="branch-track" aria-hidden="true">
                    <rect class="branch-bar" x={left} {width} y="0" height="4" rx="2" />
                </svg>
            </button>
        </li>
    }
}
