//! A theory page: its runs side by side with their counters, and its guide with the actions and goals.

use super::course::ways;
use super::theory_tools::{main_tools, other_tools};
use crate::app::actions::lessons::theory;
use crate::app::actions::shell::visit;
use crate::app::handle::App;
use crate::app::icons::{Icon, icon};
use crate::app::panels::trouble;
use crate::app::panels::widgets::controls::{act, icon_button};
use crate::app::panels::widgets::guide::{Content, Forward, Progress, Step, steps};
use crate::app::stage::theory_views::canvas_id;
use crate::app::state::lessons::theory::Theory;
use crate::app::state::playing::describe;
use crate::app::state::shell::ui::Place;
use crate::locale::{Language, Localise, word};
use netsplit_run::{Session, model_title};
use netsplit_sim::Span;
use netsplit_teaching::address::Address;
use netsplit_teaching::theory::{Choice, Count, CountUnit, Counted, Game, Goal, PAGES, Page, Reach, Scheduler};
use netsplit_text::{Words, words};
use serde_json::Value;
use yew::prelude::*;

const LEAVE: Words = words("Leave the theory pages", "离开理论页面");

/// The runs, side by side.
pub(crate) fn figure(app: &App) -> Html {
    let state = app.state();
    let Some(theory) = &state.theory else { return Html::default() };
    let (game, language) = (&theory.game, state.ui.language);
    let runs = game.runs().enumerate().map(|(place, run)| one_run(app, theory, place, run, language));
    html! {
        <main class="theory-runs" tabindex="0">
            if state.ui.is_bare() { <h1 class="hidden">{ language.of(game.page().title) }</h1> }
            <h2 class="hidden">{ language.of(word::ALL_RUNS) }</h2>
            { trouble(app, Place::Intervention) }
            <div class="runs" data-runs={game.runs().len().to_string()}>{ for runs }</div>
        </main>
    }
}

/// What the page is about, what there is to achieve, and the means.
pub(crate) fn guide(app: &App) -> Content {
    let state = app.state();
    let Some(theory) = &state.theory else { return Content::default() };
    let (page, language) = (theory.game.page(), state.ui.language);
    let words = html! {
        <>
            <p class="guide-text">{ language.of(page.invitation()) }</p>
            { main_tools(app, theory, language) }
            { choices(app, theory, language) }
            { goals(&theory.game, language) }
            { reason(page, language) }
            { other_tools(app, theory, language) }
        </>
    };
    // It stands out when there is nothing left to do here.
    let is_primary = theory.game.achieved().iter().all(|done| *done);
    // Where no course leads on, the pages follow each other.
    let has_course = !app.state().ui.embedded && app.state().course.current().is_some();
    let forward = match PAGES.iter().skip_while(|it| it.name != page.name).nth(1).filter(|_| !has_course) {
        Some(next) => {
            let label = language.pick(word::next_scenario(language.of(next.short)));
            Forward { is_primary, ..Forward::to(&label, "next-page") }
                .on(act(app, move |app| visit::go_to(app, &Address::Theory(next))))
        }
        None => ways::forward(app, is_primary),
    };
    Content {
        title: language.of(page.title).to_owned(),
        tools: icon_button(Icon::Close, language.of(LEAVE), act(app, theory::leave)),
        words,
        forward,
        ..Content::default()
    }
}

fn goals(game: &Game, language: Language) -> Html {
    let goal = |(goal, done): (&Goal, &bool)| {
        let (progress, said) = if *done { (Progress::Passed, word::DONE) } else { (Progress::Ahead, word::NOT_DONE) };
        let caption = html! {
            <span class="goal" data-done={done.to_string()}>{ language.of(goal.what) }{ " " }<span class="hidden">{ language.of(said) }</span></span>
        };
        Step { progress, caption, body: None, onclick: None }
    };
    let (of, count) = game.page().score;
    let score = told(game.figure(of, count), count.unit());
    html! {
        <section class="goals">
            <h3>{ language.of(word::TO_ACHIEVE) }</h3>
            { steps(game.page().goals.iter().zip(game.achieved()).map(goal)) }
            <p class="score" data-score="">{ format!("{}: {} {score}", language.of(word::SCORE), language.of(count.title())) }</p>
        </section>
    }
}

fn one_run(app: &App, theory: &Theory, place: usize, run: &dyn Session, language: Language) -> Html {
    let scenario = run.scenario();
    let title = describe::title(scenario, language).to_owned();
    let (open, link) = (taking(app, place), theory::run_link(app, place).unwrap_or_default());
    let href = if link.starts_with('#') { link } else { format!("#{link}") };
    let (click, point, leave) = pointers(app, place);
    let game = &theory.game;
    let counts = game.page().counts.iter().map(|count| one_count(game, place, *count, language));
    html! {
        <section class="run" data-run={place.to_string()}>
            <div class="run-head"><h3>{ title.clone() }</h3>
                <a class="run-open" {href} onclick={open} title={language.of(word::OPEN_IN_LAB)}
                    aria-label={format!("{}: {title}", language.of(word::OPEN_IN_LAB))}>{ icon(Icon::Grow) }</a>
            </div>
            <p class="faint">{ describe::watch(scenario, language) }</p>
            <canvas id={canvas_id(place)} role="img" aria-label={language.pick(word::run_picture(&title))}
                onclick={click} onpointermove={point} onpointerleave={leave} />
            <dl class="figures">{ for counts }</dl>
            { histogram(game, place, language) }
        </section>
    }
}

fn one_count(game: &Game, place: usize, count: Count, language: Language) -> Html {
    let figure = game.figure(place, count);
    if let Count::Explained(level) = count {
        let (class, sign, said) = match figure {
            Some(Counted(0)) => ("explained bad", Icon::Close, word::EXPLAINS_NOT),
            Some(_) => ("explained good", Icon::Check, word::EXPLAINS),
            None => ("explained", Icon::Help, word::NOBODY_KNOWS),
        };
        return html! {
            <div {class}><dt>{ language.of(model_title(level)) }</dt>
                <dd data-count={level.name()} title={language.of(said)}>{ icon(sign) }<span class="hidden">{ language.of(said) }</span></dd></div>
        };
    }
    html! {
        <div class="figure-pair"><dt>{ language.of(count.title()) }</dt>
            <dd data-count={count.title().en}>{ told(figure, count.unit()) }</dd></div>
    }
}

/// A figure with its unit.
fn told(figure: Option<Counted>, unit: CountUnit) -> String {
    match (figure, unit) {
        (None, _) => "–".to_owned(),
        (Some(Counted(number)), CountUnit::Plain | CountUnit::Verdict) => number.to_string(),
        (Some(Counted(number)), CountUnit::Time) => describe::span(Span(number)),
        (Some(Counted(number)), CountUnit::Tenths) => format!("{}.{}", number / 10, number % 10),
    }
}

fn taking(app: &App, place: usize) -> Callback<MouseEvent> {
    let app = app.clone();
    Callback::from(move |event: MouseEvent| {
        if !(event.ctrl_key() || event.meta_key() || event.shift_key()) {
            event.prevent_default();
            theory::open_run(&app, place);
        }
    })
}

type Pointers = (Callback<MouseEvent>, Callback<PointerEvent>, Callback<PointerEvent>);

fn pointers(app: &App, place: usize) -> Pointers {
    let click = {
        let app = app.clone();
        Callback::from(move |event: MouseEvent| {
            theory::pick_at(&app, place, (f64::from(event.offset_x()), f64::from(event.offset_y())));
        })
    };
    let point = |at: fn(&PointerEvent) -> Option<(f64, f64)>| {
        let app = app.clone();
        Callback::from(move |event: PointerEvent| app.stage().borrow_mut().theory_views.point(place, at(&event)))
    };
    let over = point(|event| Some((f64::from(event.offset_x()), f64::from(event.offset_y()))));
    (click, over, point(|_| None))
}

/// How many columns the histogram has, and up to which time it goes.
const COLUMNS: usize = 40;
const WIDEST: Span = Span::millis(80);

/// How long the request took in each of the seeds drawn; the last column is for all that took longer.
fn histogram(game: &Game, place: usize, language: Language) -> Html {
    let (drawn, all) = game.seeds();
    let Some(times) = game.drawn().get(place).filter(|times| !times.is_empty()) else { return Html::default() };
    let mut columns = [0usize; COLUMNS];
    for took in times {
        let column = (took * COLUMNS as u64 / WIDEST.0) as usize;
        columns[column.min(COLUMNS - 1)] += 1;
    }
    let highest = columns.iter().copied().max().unwrap_or(1).max(1);
    let bar = |(column, count): (usize, &usize)| {
        let height = 40.0 * *count as f64 / highest as f64;
        html! { <rect x={(column * 4).to_string()} y={format!("{:.1}", 40.0 - height)} width="3" height={format!("{height:.1}")} /> }
    };
    let said = language.pick(word::drawn_so_far(drawn, all));
    html! {
        <figure class="histogram">
            <svg viewBox="0 0 160 40" preserveAspectRatio="none" role="img" aria-label={said.clone()}>
                { for columns.iter().enumerate().filter(|(_, count)| **count > 0).map(bar) }
            </svg>
            <figcaption><span>{ "0" }</span><span>{ said }</span><span>{ format!("≥ {}", describe::span(WIDEST)) }</span></figcaption>
        </figure>
    }
}

/// Where people deliver the messages of a run: what there is to choose from, and what can still come of each choice.
fn choices(app: &App, theory: &Theory, language: Language) -> Html {
    if theory.game.page().schedule.is_none() {
        return Html::default();
    }
    let (Some(scheduler), Some(run)) = (theory.game.scheduler(), theory.game.runs().next()) else {
        return html! { <section class="deliveries"><p>{ language.of(word::STILL_UNKNOWN) }</p></section> };
    };
    let (hint, mail) = (scheduler.hint(), run.in_flight());
    let useful = || scheduler.choices().iter().filter(|choice| !choice.idle);
    let late = scheduler.choices().len() - useful().count();
    let row = |choice: &Choice| {
        let id = mail.iter().find(|mail| mail.name == choice.name).map(|mail| mail.id);
        let says = id.and_then(|id| run.message(id)).map(|body| content(&body)).unwrap_or_default();
        let onclick = {
            let (app, name) = (app.clone(), choice.name);
            Callback::from(move |_: MouseEvent| theory::deliver(&app, name))
        };
        let node = |id: netsplit_sim::NodeId| run.names().get(id.index()).cloned().unwrap_or_default();
        let (class, values) = match choice.reach() {
            None => ("chip plain", "…".to_owned()),
            Some(reach) if reach.is_bivalent() => ("chip ok", values(reach)),
            Some(reach) => ("chip warn", values(reach)),
        };
        let hinted = hint == Some(choice.name);
        html! {
            <li><button type="button" class="choice" {onclick} data-choice={class} data-hint={hinted.to_string()}>
                <span class="choice-way">{ format!("{} → {}", node(choice.name.from), node(choice.name.to)) }</span>
                <span class="choice-says">{ says }</span>
                if hinted { <span class="choice-hint">{ language.of(word::HINTED) }</span> }
                <span {class}>{ values }</span>
            </button></li>
        }
    };
    let rows: Vec<Html> = useful().filter(|_| scheduler.decision().is_none()).map(row).collect();
    html! {
        <section class="deliveries">
            <h3>{ language.of(word::DELIVER) }{ valency(scheduler, language) }</h3>
            <ul class="choice-list">{ for rows }</ul>
            <p class="faint">
                if late > 0 { { language.pick(word::too_late(late)) }{ " " } }
                { language.pick(word::looked_at(scheduler.looked())) }
            </p>
        </section>
    }
}

/// What a message says, in a few words: its kind, and all that is not simply no.
fn content(body: &Value) -> String {
    let Some((kind, Value::Object(fields))) = body.as_object().and_then(|body| body.iter().next()) else {
        return describe::brief(body);
    };
    let said = fields.iter().filter(|(_, value)| **value != Value::Bool(false));
    let said = said.map(|(name, value)| format!("{name} {}", describe::brief(value)));
    format!("{kind}: {}", said.collect::<Vec<_>>().join(", "))
}

/// What can still be decided, as things stand.
fn valency(scheduler: &Scheduler, language: Language) -> Html {
    let (class, text) = match (scheduler.decision(), scheduler.present()) {
        (Some(decision), _) => ("chip bad", word::is_decided(value_of(decision))),
        (None, None) => ("chip plain", word::STILL_UNKNOWN.localise()),
        (None, Some(reach)) if reach.is_bivalent() => ("chip ok", word::either(values(reach))),
        (None, Some(reach)) if reach.open => ("chip warn", word::only_so_far(values(reach))),
        (None, Some(reach)) => ("chip warn", word::only_one(values(reach))),
    };
    let said = language.pick(text);
    html! { <span {class} role="status" data-valency={class}>{ said }</span> }
}

/// The value of a decision, as a node's badge says it: its last word.
fn value_of(decision: &str) -> &str {
    decision.rsplit(' ').next().unwrap_or(decision)
}

fn values(reach: &Reach) -> String {
    let values: Vec<_> = reach.decisions.iter().map(|decision| value_of(decision)).collect();
    if values.is_empty() { "–".to_owned() } else { values.join(" / ") }
}

/// The theorem, and why it holds.
fn reason(page: &Page, language: Language) -> Html {
    html! {
        <section class="theory-reason">
            <h3>{ language.of(word::WHY_IT_IS_SO) }</h3>
            <p>{ language.of(page.reason()) }</p>
            <p class="source">{ page.source }</p>
        </section>
    }
}
