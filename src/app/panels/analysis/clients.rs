//! The Clients panel: the lattice of consistency models, the evidence for the chosen model's verdict, and all
//! operations.

use super::why::show_why;
use crate::app::actions::playing::run;
use crate::app::handle::App;
use crate::app::icons::{Icon, icon};
use crate::app::panels::playing::lists::MOST;
use crate::app::panels::widgets::controls::{button, roving};
use crate::app::panels::widgets::items::Items;
use crate::app::state::analysis::consistency::ConsistencyState;
use crate::app::state::playing::describe;
use crate::app::state::playing::run::CurrentRun;
use crate::locale::{Language, Localise, Words, word};
use netsplit_analysis::flaws::promised_models;
use netsplit_analysis::picture;
use netsplit_analysis::why::{contradiction_in_words, edge_in_words};
use netsplit_histories::verdict::{Level, Refutation, Verdict};
use netsplit_run::link::Diagram;
use netsplit_run::verdicts::Judged;
use netsplit_run::{OpNow, model_title};
use netsplit_sim::Time;
use yew::prelude::*;

/// So many of the operations are listed that together fail: few, unless nobody had time to find out which ones matter.
const MOST_CULPRITS: usize = 12;

const ALSO_PROMISED: Words = netsplit_text::words(
    "This store also promises causal convergence: one order of all writes explains each read, given its causes. The verdict at the top checks that.",
    "这个存储还承诺因果收敛：给定每次读取的原因，所有写入的同一个顺序能解释每次读取。顶部的结论会检查这一点。",
);

/// The client operations and their answers.
pub(crate) fn clients(app: &App) -> Html {
    let state = app.state();
    let (run, language) = (&state.run, state.ui.language);
    let history = &state.consistency.asked().history;
    if history.is_empty() {
        return html! { <p class="empty">{ language.of(word::NO_CLIENTS) }</p> };
    }
    let count = history.len().min(MOST);
    let rows = history.iter().rev().take(MOST).enumerate().map(|(at, op)| op_row(app, run, op, language, at, count));
    html! {
        <>
            { judgement(app, run, &state.consistency, language) }
            <h3 class="rows-head">{ language.of(word::ALL_REQUESTS) }</h3>
            <ol class="rows" aria-label={language.of(word::CLIENTS)}>{ for rows }</ol>
        </>
    }
}

/// The consistency models, each with its verdict, and what shows that of the chosen one.
fn judgement(app: &App, run: &CurrentRun, consistency: &ConsistencyState, language: Language) -> Html {
    let Some(chosen) = consistency.chosen() else { return Html::default() };
    let one = |level: Level| {
        let judged = consistency.judged().iter().find(|judged| judged.level == level);
        let promised = run.session().promise() == Some(level);
        model(app, level, judged, (level == chosen.level, promised), language)
    };
    let guarantees =
        [Level::ReadYourWrites, Level::MonotonicReads, Level::MonotonicWrites, Level::WritesFollowReads].map(one);
    html! {
        <section class="judgement" aria-label={language.of(word::CONSISTENCY)} data-deliberates={consistency.is_checking().to_string()}>
            <div class="lattice" role="group" aria-label={language.of(word::CONSISTENCY)}>
                { one(Level::Linearizable) }{ one(Level::Sequential) }{ one(Level::Causal) }
                <div class="guarantees">{ for guarantees }</div>
                { one(Level::Convergent) }
            </div>
            if promised_models(run.session()).contains(&Level::CausalConvergence) { <p class="meaning" data-also-promised="">{ language.of(meaning(Level::CausalConvergence)) }</p> }
            <div class="shown" data-shown={chosen.level.name()}>
                <p class="meaning">{ language.of(meaning(chosen.level)) }</p>
                { witness(app, run, chosen, &consistency.asked().history, language) }
            </div>
        </section>
    }
}

/// A consistency model and whether it explains the history.
fn model(app: &App, level: Level, judged: Option<&Judged>, (on, promised): (bool, bool), language: Language) -> Html {
    let (class, sign, word) = match judged.and_then(Judged::holds) {
        Some(true) => ("ok", Icon::Check, word::MODEL_HOLDS),
        Some(false) => ("bad", Icon::Close, word::MODEL_FAILS),
        None => ("open", Icon::Help, word::MODEL_UNKNOWN),
    };
    let app = app.clone();
    let onclick = Callback::from(move |_: MouseEvent| app.change(|state| state.consistency.choose(level)));
    html! {
        <button type="button" class={classes!("model", class)} aria-pressed={on.to_string()} data-level={level.name()}
            data-holds={class} {onclick}>
            { icon(sign) }<span>{ language.of(model_title(level)) }</span>
            <span class="hidden">{ language.of(word) }</span>
            if promised { <span class="promised">{ language.of(word::PROMISED) }</span> }
        </button>
    }
}

/// What shows the verdict.
fn witness(app: &App, run: &CurrentRun, judged: &Judged, history: &[OpNow], language: Language) -> Html {
    match &judged.verdict {
        Verdict::Holds { order: None } => html! { <p>{ language.of(word::EXPLAINED) }</p> },
        Verdict::Holds { order: Some(_) } => html! {
            <>
                <p>{ language.of(word::EXPLAINED_BY_ORDER) }</p>
                <div class="shown-actions">{ draw(app, history, &[], language) }</div>
            </>
        },
        Verdict::Unknown(why) => {
            html! { <p>{ language.pick(word::undecided(language.either(&why.localise()))) }</p> }
        }
        Verdict::Fails(refutation) => refuted(app, run, judged, refutation, history, language),
    }
}

fn refuted(
    app: &App,
    run: &CurrentRun,
    judged: &Judged,
    refutation: &Refutation,
    history: &[OpNow],
    language: Language,
) -> Html {
    let culprits: Vec<usize> = refutation.culprits().into_iter().filter(|place| *place < history.len()).collect();
    let count = culprits.len().min(MOST_CULPRITS);
    let row = |(at, place): (usize, &usize)| op_row(app, run, &history[*place], language, at, count);
    let go = judged.moment(history).map(|event| {
        let app = app.clone();
        let onclick = Callback::from(move |_: MouseEvent| run::go_to(&app, event));
        button(Some(Icon::Target), language.of(word::GO_TO_MOMENT), onclick)
    });
    let edges = refutation.cycle.iter().filter_map(|edge| edge_in_words(run.session(), edge, history));
    let told = refutation.contradiction.and_then(|wrong| contradiction_in_words(run.session(), &wrong, history));
    let told = told.map(|told| language.either(&told).to_owned());
    let told = told.unwrap_or_else(|| language.pick(word::cannot_all_be(culprits.len())));
    html! {
        <>
            <p>{ told }</p>
            <ol class="rows" aria-label={language.of(word::CULPRITS)}>{ for culprits.iter().take(MOST_CULPRITS).enumerate().map(row) }</ol>
            if !refutation.cycle.is_empty() {
                <h3>{ language.of(word::WHY) }</h3>
                <ol class="reasons">{ for edges.map(|edge| html! { <li>{ language.either(&edge) }</li> }) }</ol>
            }
            <div class="shown-actions">
                { show_why(app, judged.level.name(), language) }{ for go }{ draw(app, history, &culprits, language) }
            </div>
        </>
    }
}

/// Shows the operations in the diagram: those that matter, or all.
fn draw(app: &App, history: &[OpNow], places: &[usize], language: Language) -> Html {
    let of_interest = || places.iter().filter_map(|place| history.get(*place));
    let from = of_interest().map(|now| now.invoked.1).min();
    let end = |now: &OpNow| now.answer.as_ref().map_or(now.invoked.1, |(_, at, _)| *at);
    let to: Option<Time> = of_interest().map(end).max();
    let app = app.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        app.change(|state| state.ui.show_diagram(Diagram::Operations));
        if let (Some(from), Some(to)) = (from, to) {
            app.stage().borrow_mut().show_operations(from, to);
        }
    });
    button(Some(Icon::Fit), language.of(word::SHOW_IN_DIAGRAM), onclick)
}

fn op_row(app: &App, run: &CurrentRun, op: &OpNow, language: Language, at: usize, count: usize) -> Html {
    let (app, event) = (app.clone(), op.answer.as_ref().map_or(op.invoked.0, |(event, ..)| *event));
    let onclick = Callback::from(move |_: MouseEvent| run::go_to(&app, event));
    let items = Items { names: run.names(), language };
    let (asked, answer) = picture::operation(run.session(), op);
    let answer = match answer.zip(op.answer.as_ref()) {
        Some((answer, (_, when, _))) => {
            html! { <>{ items.all(&answer) }{ "· " }{ describe::span(when.since(op.invoked.1)) }</> }
        }
        None => html! { language.of(word::PENDING) },
    };
    html! {
        <li key={op.id.0}><button type="button" class="row two" {onclick} onkeydown={roving(at, count)}>
            <span class="row-at">{ describe::moment(op.invoked.1) }</span>
            <span class="row-text">{ format!("{}: {} ", run.name(op.node), language.either(&asked.label)) }{ items.all(&asked.items) }</span>
            <span class="row-answer">{ answer }</span>
        </button></li>
    }
}

fn meaning(level: Level) -> Words {
    match level {
        Level::Linearizable => word::LINEARIZABLE_MEANS,
        Level::Sequential => word::SEQUENTIAL_MEANS,
        Level::Causal => word::CAUSAL_MEANS,
        Level::ReadYourWrites => word::READ_YOUR_WRITES_MEANS,
        Level::MonotonicReads => word::MONOTONIC_READS_MEANS,
        Level::MonotonicWrites => word::MONOTONIC_WRITES_MEANS,
        Level::WritesFollowReads => word::WRITES_FOLLOW_READS_MEANS,
        Level::Convergent => word::CONVERGENT_MEANS,
        Level::CausalConvergence => ALSO_PROMISED,
    }
}
