//! The Find panel: run forward or back to a condition, set breakpoints, and search for patterns of messages.

use super::hunt::{OTHER_RUNS, other_runs};
use crate::app::actions::searches::find;
use crate::app::browser;
use crate::app::handle::App;
use crate::app::icons::{Icon, icon};
use crate::app::panels::use_app;
use crate::app::panels::widgets::controls::{button, icon_button};
use crate::app::state::playing::describe;
use crate::app::state::searches::breakpoints::{Breakpoint, Ending};
use crate::app::state::searches::find::{FIELD, Finder, Found, moment, told};
use crate::locale::{Language, Localise, Words, word};
use netsplit_analysis::find::Pattern;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

/// So many places of a pattern are listed, with the one that is shown in their midst.
const LISTED: usize = 60;

#[component]
pub(crate) fn Find() -> Html {
    let app = use_app();
    let searching = app.state().hunt.is_running();
    use_effect_with(searching, |searching| {
        if *searching {
            browser::reveal(OTHER_RUNS);
        }
    });
    {
        let app = app.clone();
        use_effect_with((), move |()| find::attend(&app));
    }
    let protocol = app.state().run.about().name;
    {
        let app = app.clone();
        use_effect_with(protocol, move |_| find::prepare(&app));
    }
    html! {
        <div class="find">
            <h2 class="hidden">{ app.say(word::FIND) }</h2>
            { condition(&app) }
            { other_runs(&app) }
            { breaks(&app) }
            { patterns(&app) }
        </div>
    }
}

// --- conditions ---

fn condition(app: &App) -> Html {
    let language = app.language();
    let oninput = {
        let app = app.clone();
        Callback::from(move |event: InputEvent| {
            find::write(&app, event.target_unchecked_into::<HtmlInputElement>().value());
        })
    };
    let onkeydown = {
        let app = app.clone();
        Callback::from(move |event: KeyboardEvent| {
            if event.key() == "Enter" {
                event.prevent_default();
                find::run_until(&app, event.shift_key());
            }
        })
    };
    let state = app.state();
    let wrong = state.finder.mistake.is_some();
    html! {
        <section class="part find-condition-part">
            <label class="find-label" for={FIELD}>{ language.of(word::CONDITION) }</label>
            <input id={FIELD} class="field find-field" type="text" autocomplete="off" autocapitalize="off" spellcheck="false"
                placeholder={language.of(word::CONDITION_HINT)} value={state.finder.text.clone()} {oninput} {onkeydown}
                aria-invalid={wrong.to_string()} aria-describedby="find-outcome" />
            <div id="find-outcome" class="find-outcome" role="status">{ outcome(app) }</div>
            <div class="find-actions">
                { until(app, Icon::StepOn, word::RUN_UNTIL, false, "Enter") }
                { until(app, Icon::StepBack, word::BACK_TO, true, "Shift+Enter") }
                <button type="button" class="button" onclick={keep(app)} data-action="keep-break">
                    { icon(Icon::Flag) }<span>{ language.of(word::KEEP_BREAK) }</span>
                </button>
            </div>
            if state.finder.text.is_empty() {
                { examples(app) }
                <p class="faint">{ language.of(word::CONDITION_HOW) }</p>
            }
        </section>
    }
}

fn until(app: &App, sign: Icon, word: Words, back: bool, key: &'static str) -> Html {
    let onclick = {
        let app = app.clone();
        Callback::from(move |_: MouseEvent| find::run_until(&app, back))
    };
    let label = app.say(word);
    html! {
        <button type="button" class={classes!("button", (!back).then_some("primary"))} {onclick} title={format!("{label} ({key})")}
            data-action={if back { "back-to" } else { "run-until" }}>{ icon(sign) }<span>{ label }</span></button>
    }
}

fn keep(app: &App) -> Callback<MouseEvent> {
    let app = app.clone();
    Callback::from(move |_| find::keep_break(&app))
}

/// What came of it: the mistake under the text, how far it has come, or where it is.
fn outcome(app: &App) -> Html {
    let state = app.state();
    let (run, finder, language) = (&state.run, &state.finder, state.ui.language);
    if let Some(mistake) = &finder.mistake {
        let what = language.pick(mistake.slip.localise());
        let place = language.pick(word::caret_at(mistake.at + 1));
        return html! {
            <div class="find-mistake">
                <pre class="find-under" aria-hidden="true">{ mistake.under(&finder.text) }</pre>
                <p>{ place }{ what }</p>
            </div>
        };
    }
    if let Some(event) = run.breakpoints.underway() {
        let onclick = {
            let app = app.clone();
            Callback::from(move |_: MouseEvent| app.change(|state| state.run.breakpoints.give_up()))
        };
        let told = language.pick(word::pursuing(event));
        return html! { <p class="find-told">{ told }{ button(None, language.of(word::GIVE_UP), onclick) }</p> };
    }
    let told = match run.breakpoints.ending() {
        None => return Html::default(),
        Some(Ending::Found(event)) => {
            let at = run.session().trace().event(event).map(|row| describe::when(run, row.at)).unwrap_or_default();
            language.pick(word::found_at(event, &at))
        }
        Some(Ending::NotUpTo(time)) => language.pick(word::not_found_up_to(describe::when(run, time))),
        Some(Ending::NotBefore) => language.of(word::NOT_FOUND_BEFORE).to_owned(),
    };
    html! { <p class="find-told">{ told }</p> }
}

/// Conditions that fit the protocol, to begin with.
fn examples(app: &App) -> Html {
    let language = app.language();
    let examples = app.state().finder.examples.clone();
    let chip = |text: &String| {
        let onclick = {
            let (app, text) = (app.clone(), text.clone());
            Callback::from(move |_: MouseEvent| {
                find::write(&app, text.clone());
                browser::focus(FIELD);
            })
        };
        html! { <li><button type="button" class="chip plain find-example" {onclick}><code>{ text }</code></button></li> }
    };
    html! {
        <ul class="find-examples" aria-label={language.of(word::TRY_CONDITION)}>{ for examples.iter().map(chip) }</ul>
    }
}

// --- break points ---

fn breaks(app: &App) -> Html {
    let state = app.state();
    let language = state.ui.language;
    let all = state.run.breakpoints.breaks();
    html! {
        <section class="part"><h3>{ language.of(word::BREAK_POINTS) }</h3>
            if all.is_empty() {
                <p class="faint">{ language.of(word::NO_BREAKS) }</p>
            } else {
                <ul class="find-breaks">{ for all.iter().enumerate().map(|(place, of)| one_break(app, place, of, language)) }</ul>
            }
        </section>
    }
}

fn one_break(app: &App, place: usize, of: &Breakpoint, language: Language) -> Html {
    let onchange = {
        let app = app.clone();
        Callback::from(move |_: Event| app.change(|state| state.run.breakpoints.switch(place)))
    };
    let remove = {
        let app = app.clone();
        Callback::from(move |_: MouseEvent| app.change(|state| state.run.breakpoints.remove(place)))
    };
    html! {
        <li class={classes!("find-break", of.on.then_some("on"))}>
            <label class="check">
                <input type="checkbox" role="switch" checked={of.on} {onchange} />
                { icon(Icon::Flag) }<code>{ &of.text }</code>
            </label>
            { icon_button(Icon::Close, &language.pick(word::remove_break(&of.text)), remove) }
        </li>
    }
}

/// How many break points are on, beside the transport; nothing if none are.
pub(crate) fn breaks_on(app: &App) -> Html {
    let state = app.state();
    let count = state.run.breakpoints.breaks().iter().filter(|of| of.on).count();
    if count == 0 {
        return Html::default();
    }
    let label = state.ui.language.pick(word::breaks_on(count));
    let onclick = {
        let app = app.clone();
        Callback::from(move |_: MouseEvent| find::open(&app))
    };
    html! {
        <button type="button" class="breaks-on" {onclick} title={label.clone()} aria-label={label}>
            { icon(Icon::Flag) }<span>{ count }</span>
        </button>
    }
}

// --- patterns ---

/// What a pattern is called, and what it is.
fn words(pattern: Pattern) -> (Words, Words) {
    match pattern {
        Pattern::Broadcast(_) => (word::PATTERN_BROADCAST, word::PATTERN_BROADCAST_HOW),
        Pattern::Exchange => (word::PATTERN_EXCHANGE, word::PATTERN_EXCHANGE_HOW),
        Pattern::Chain(_) => (word::PATTERN_CHAIN, word::PATTERN_CHAIN_HOW),
        Pattern::Overtaking => (word::PATTERN_OVERTAKING, word::PATTERN_OVERTAKING_HOW),
        Pattern::Gathering(_) => (word::PATTERN_GATHERING, word::PATTERN_GATHERING_HOW),
        Pattern::Again => (word::PATTERN_AGAIN, word::PATTERN_AGAIN_HOW),
    }
}

fn patterns(app: &App) -> Html {
    let state = app.state();
    let language = state.ui.language;
    let pattern = state.finder.pattern();
    html! {
        <section class="part" onkeydown={step_by_key(app)}><h3>{ language.of(word::PATTERNS) }</h3>
            <div class="find-choices">{ which(app) }{ size(app) }{ kinds(app) }</div>
            <p class="faint">{ language.of(words(pattern).1) }</p>
            <div class="find-actions">
                if let Some(found) = &state.finder.found {
                    { stepping(app, found, language) }
                } else {
                    <button type="button" class="button primary" onclick={step(app, 0)} data-action="look">
                        { icon(Icon::Search) }<span>{ language.of(word::LOOK) }</span>
                    </button>
                }
            </div>
            if let Some(found) = &state.finder.found { { list(app, found) } }
        </section>
    }
}

fn which(app: &App) -> Html {
    let state = app.state();
    let language = state.ui.language;
    let shown = state.finder.shape;
    let option = |(at, pattern): (usize, &Pattern)| {
        html! { <option value={at.to_string()} selected={at == shown}>{ language.of(words(*pattern).0) }</option> }
    };
    let onchange = chosen(app, |finder, value| {
        finder.shape = value.parse().unwrap_or(0);
        finder.size = None;
    });
    html! {
        <label>{ language.of(word::PATTERN) }
            <select class="field" {onchange} data-field="pattern">{ for Pattern::ALL.iter().enumerate().map(option) }</select>
        </label>
    }
}

fn size(app: &App) -> Html {
    let state = app.state();
    let Some(size) = state.finder.pattern().size() else { return Html::default() };
    let option = |n: u32| html! { <option value={n.to_string()} selected={n == size}>{ n }</option> };
    let onchange = chosen(app, |finder, value| finder.size = value.parse().ok());
    html! {
        <label>{ state.ui.language.of(word::HOW_MANY) }
            <select class="field" {onchange} data-field="size">{ for (2..=12).map(option) }</select>
        </label>
    }
}

fn kinds(app: &App) -> Html {
    let state = app.state();
    let (language, chosen_kind) = (state.ui.language, state.finder.kind.clone());
    let known = &state.finder.messages;
    let option = |name: &String| {
        html! { <option value={name.clone()} selected={chosen_kind.as_ref() == Some(name)}>{ name }</option> }
    };
    let onchange = chosen(app, |finder, value| finder.kind = (!value.is_empty()).then_some(value));
    html! {
        <label>{ language.of(word::OF_TYPE) }
            <select class="field" {onchange} data-field="type">
                <option value="" selected={chosen_kind.is_none()}>{ language.of(word::ANY_TYPE) }</option>
                { for known.iter().map(option) }
            </select>
        </label>
    }
}

/// A callback for a choice.
fn chosen(app: &App, choose: fn(&mut Finder, String)) -> Callback<Event> {
    let app = app.clone();
    Callback::from(move |event: Event| {
        let value = event.target_unchecked_into::<HtmlSelectElement>().value();
        find::choose_pattern(&app, |finder| choose(finder, value));
    })
}

fn step(app: &App, by: isize) -> Callback<MouseEvent> {
    let app = app.clone();
    Callback::from(move |_| find::step_match(&app, by))
}

/// `n` and Shift with `n` go through the places, as in a pager.
fn step_by_key(app: &App) -> Callback<KeyboardEvent> {
    let app = app.clone();
    Callback::from(move |event: KeyboardEvent| {
        let by = match event.key().as_str() {
            "n" => 1,
            "N" => -1,
            _ => return,
        };
        if app.state().finder.found.is_some() && !event.ctrl_key() && !event.meta_key() && !event.alt_key() {
            event.prevent_default();
            find::step_match(&app, by);
        }
    })
}

fn stepping(app: &App, found: &Found, language: Language) -> Html {
    if found.matches.is_empty() {
        return html! {
            <>
                <p class="find-told" role="status">{ language.of(word::NO_MATCHES) }</p>
                <button type="button" class="button" onclick={step(app, 0)} data-action="look">
                    { icon(Icon::Search) }<span>{ language.of(word::LOOK) }</span>
                </button>
            </>
        };
    }
    let place = language.pick(word::match_of(found.at + 1, found.all));
    html! {
        <>
            <button type="button" class="button" onclick={step(app, -1)} data-action="previous-match" title="N">
                { icon(Icon::StepBack) }<span>{ language.of(word::PREVIOUS_MATCH) }</span>
            </button>
            <button type="button" class="button" onclick={step(app, 1)} data-action="next-match" title="n">
                { icon(Icon::StepOn) }<span>{ language.of(word::NEXT_MATCH) }</span>
            </button>
            <span class="find-place" role="status">{ place }</span>
        </>
    }
}

fn list(app: &App, found: &Found) -> Html {
    let state = app.state();
    let run = &state.run;
    let first = found.at.saturating_sub(LISTED / 2).min(found.matches.len().saturating_sub(LISTED));
    let row = |(place, of): (usize, &netsplit_analysis::find::Match)| {
        let onclick = {
            let app = app.clone();
            Callback::from(move |_: MouseEvent| find::show_match(&app, place))
        };
        html! {
            <li key={place}>
                <button type="button" class="row two" {onclick} aria-current={(place == found.at).then_some("true")}>
                    <span class="row-at">{ describe::when(run, moment(of, run)) }</span>
                    <span class="row-text">{ told(of, run) }</span>
                </button>
            </li>
        }
    };
    let rows = found.matches.iter().enumerate().skip(first).take(LISTED);
    html! { <ol class="rows find-matches" aria-label={app.say(word::MATCHES)}>{ for rows.map(row) }</ol> }
}
