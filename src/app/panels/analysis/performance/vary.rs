//! The controls and results of a parameter sweep. The sweep advances in every frame, and can be stopped.

use super::{FILE, plots, room, saving, style};
use crate::app::handle::App;
use crate::app::icons::Icon;
use crate::app::panels::use_app;
use crate::app::panels::widgets::controls::button;
use crate::app::state::analysis::performance::SweepState;
use crate::app::state::playing::describe;
use crate::locale::{ErrorMessage, Language, Localise, word};
use netsplit_analysis::vary::{Measured, Plan, Variation, values};
use netsplit_run::script::design;
use netsplit_script::{Setting, Value};
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

/// So many seeds are run for each value if nobody says otherwise, and so many at most.
const SEEDS: u64 = 10;
const MOST_SEEDS: u64 = 1_000;

/// Keys that are worth varying in any scenario, and values to begin with.
const USUAL: [(&str, &str); 3] = [
    ("network.latency", "1ms, 5ms, 20ms, 50ms"),
    ("network.loss", "0%, 2%, 5%, 10%"),
    ("disk.write", "0ms, 2ms, 10ms"),
];

/// Keys to choose from, each with values to begin with.
fn keys(app: &App) -> Vec<(String, String)> {
    let state = app.state();
    let session = state.run.session();
    let parts = session.about().parts.iter().filter(|part| part.usual > 0);
    let nodes = |part: &netsplit_protocols::Part| {
        let from = part.least.max(2);
        let counts: Vec<String> = (0..4).map(|nth| (from + 2 * nth).to_string()).collect();
        (format!("nodes.{}", part.name), counts.join(", "))
    };
    let usual = USUAL.iter().map(|(key, values)| ((*key).to_owned(), (*values).to_owned()));
    let rate = (!session.scenario().workload.is_empty())
        .then(|| ("workload.every".to_owned(), "5ms, 10ms, 20ms, 50ms".to_owned()));
    let own: Vec<(String, String)> = match design(session.scenario()) {
        Some(design) => design.settings.iter().map(|it| (it.name.to_owned(), values_to_try(it).join(", "))).collect(),
        None => session.scenario().config.keys().map(|key| (key.clone(), String::new())).collect(),
    };
    let own = own.into_iter().map(|(key, values)| (format!("config.{key}"), values));
    parts.map(nodes).chain(usual).chain(rate).chain(own).collect()
}

/// Values of a script's setting to begin with.
fn values_to_try(setting: &Setting) -> Vec<String> {
    let unit = if setting.is_time { "ms" } else { "" };
    match setting.default {
        _ if !setting.choices.is_empty() => setting.choices.iter().map(Value::to_string).collect(),
        Value::Number(usual) if usual > 1 => {
            [usual / 2, usual, usual.saturating_mul(2)].map(|it| format!("{it}{unit}")).into()
        }
        _ => vec![setting.written()],
    }
}

#[component]
pub(super) fn Varying() -> Html {
    let app = use_app();
    let language = app.language();
    let known = keys(&app);
    let (key, list) = known.first().cloned().unwrap_or_default();
    let (key, list, seeds) = (use_state(|| key), use_state(|| list), use_state(|| SEEDS.to_string()));
    let wrong = use_state(|| None::<ErrorMessage>);
    let write = |field: &UseStateHandle<String>| {
        let field = field.clone();
        Callback::from(move |event: InputEvent| field.set(event.target_unchecked_into::<HtmlInputElement>().value()))
    };
    let choose = {
        let (key, list, known) = (key.clone(), list.clone(), known.clone());
        Callback::from(move |event: InputEvent| {
            let written = event.target_unchecked_into::<HtmlInputElement>().value();
            if let Some((_, usual)) = known.iter().find(|(name, usual)| *name == written && !usual.is_empty()) {
                list.set(usual.clone());
            }
            key.set(written);
        })
    };
    let onsubmit = {
        let (app, key, list, seeds, wrong) = (app.clone(), key.clone(), list.clone(), seeds.clone(), wrong.clone());
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            wrong.set(begin(&app, &key, &list, &seeds).err());
        })
    };
    let option = |(name, _): &(String, String)| html! { <option value={name.clone()} /> };
    html! {
        <>
            <p>{ language.of(word::VARY_HOW) }</p>
            <form class="vary-form" {onsubmit}>
                <label><span>{ language.of(word::VARY_KEY) }</span>
                    <input class="field" list="vary-keys" value={(*key).clone()} oninput={choose} spellcheck="false" autocomplete="off" data-vary="key" />
                    <datalist id="vary-keys">{ for known.iter().map(option) }</datalist></label>
                <label class="vary-values"><span>{ language.of(word::VARY_VALUES) }</span>
                    <input class="field" value={(*list).clone()} oninput={write(&list)} spellcheck="false" autocomplete="off" data-vary="values" /></label>
                <label><span>{ language.of(word::VARY_SEEDS) }</span>
                    <input class="field" inputmode="numeric" size="5" value={(*seeds).clone()} oninput={write(&seeds)} data-vary="seeds" /></label>
                <button type="submit" class="button primary" data-action="vary">{ language.of(word::RUN_IT) }</button>
            </form>
            if let Some(reason) = &*wrong { <p class="wrong" role="alert">{ reason.told(language) }</p> }
            <Outcome />
        </>
    }
}

/// Begins a sweep with what is written in the form; why not, if that makes no sense.
fn begin(app: &App, key: &str, list: &str, seeds: &str) -> Result<(), ErrorMessage> {
    let language = app.language();
    let count = seeds.trim().parse::<u64>().ok().filter(|count| (1..=MOST_SEEDS).contains(count));
    let count = count.ok_or_else(|| ErrorMessage::from(word::bad_seeds(MOST_SEEDS)))?;
    let scenario = app.state().run.session().scenario().clone();
    let plan = Plan {
        bases: vec![(describe::title(&scenario, language).to_owned(), scenario)],
        key: key.trim().to_owned(),
        values: values(list),
        seeds: 1..count + 1,
        limit: app.metrics().borrow().limit,
    };
    let variation = Variation::new(plan)?;
    app.metrics().borrow_mut().sweep = Some(SweepState::new(variation));
    app.change(|state| state.run.set_playing(false));
    Ok(())
}

/// How far the sweep is, and what has come of it so far.
#[component]
fn Outcome() -> Html {
    let app = use_app();
    let language = app.language();
    let chosen = use_state(|| None::<String>);
    let metrics = app.metrics().borrow();
    let Some(sweep) = &metrics.sweep else { return Html::default() };
    let variation = &sweep.variation;
    let figures: Vec<Measured> = variation.figures().collect();
    let figure = figures.iter().find(|figure| chosen.as_deref() == Some(figure.name())).or(figures.first()).copied();
    let onchange = {
        let chosen = chosen.clone();
        Callback::from(move |event: Event| chosen.set(Some(event.target_unchecked_into::<HtmlSelectElement>().value())))
    };
    let option = |it: &Measured| {
        let selected = figure.map(Measured::name) == Some(it.name());
        html! { <option value={it.name()} {selected}>{ language.of(it.word()) }</option> }
    };
    html! {
        <>
            { progress(&app, sweep, language) }
            if let Some(reason) = &sweep.refused { <p class="wrong" role="alert">{ language.either(&reason.localise()) }</p> }
            if let Some(failed) = variation.failed_runs() { <p class="wrong" data-failed-runs="">{ language.pick(failed) }</p> }
            if let Some(figure) = figure {
                <label class="performance-limit vary-figure"><span>{ language.of(word::FIGURES) }</span>
                    <select class="field" {onchange} data-action="figure">{ for figures.iter().map(option) }</select></label>
                { plots::plot(&style(language, room(true)).varied(variation, figure)) }
                <p class="faint">{ language.of(word::VARY_PLOT) }</p>
                { downloads(&app, figure) }
            }
        </>
    }
}

fn progress(app: &App, sweep: &SweepState, language: Language) -> Html {
    let (done, all) = (sweep.variation.done(), sweep.variation.runs());
    let stop = {
        let app = app.clone();
        Callback::from(move |_: MouseEvent| {
            app.metrics().borrow_mut().sweep.iter_mut().for_each(SweepState::stop);
            app.change_ui(|_| ());
        })
    };
    let told = language.pick(word::runs_done(done, all));
    html! {
        <div class="performance-bar" data-study={if sweep.is_running() { "running" } else { "over" }}>
            <progress max={all.to_string()} value={done.to_string()} aria-label={told.clone()} />
            <span>{ told }</span>
            if sweep.is_running() { { button(Some(Icon::Close), language.of(word::CANCEL), stop) } }
        </div>
    }
}

fn downloads(app: &App, figure: Measured) -> Html {
    let save = |kind: super::Kind| {
        let app = app.clone();
        Callback::from(move |_: MouseEvent| {
            let metrics = app.metrics().borrow();
            let Some(SweepState { variation, .. }) = &metrics.sweep else { return };
            let json = || format!("{:#}", variation.json());
            let language = app.language();
            kind.save(&app, || variation.csv(), json, || vec![style(language, FILE).varied(variation, figure)]);
        })
    };
    saving(app.language(), save)
}
