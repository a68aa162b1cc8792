//! The left panel: the scenario's notes, the pseudo-code with the running line highlighted, the rules, and the
//! protocol's page.

use super::controls::{Tab, button, icon_button, run, tabs, through};
use super::divider::{Divider, Split};
use super::editor::Editor;
use super::editor::scrolling::FollowLit;
use super::markdown::{inline, markdown};
use super::picture;
use super::program::ProgramResult;
use super::script_settings::settings;
use super::script_source::source;
use super::use_app;
use crate::app::actions::{find, interventions, run};
use crate::app::browser;
use crate::app::command::Command;
use crate::app::describe;
use crate::app::handle::App;
use crate::app::icons::{Icon, icon};
use crate::app::lab::Lab;
use crate::app::ui::Text;
use crate::locale::{Language, word};
use netsplit_protocols::{Bug, Invariant, Line, Words};
use netsplit_scenario::Expectation;
use netsplit_scenario::Outcome;
use netsplit_scenario::script::design;
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

pub(crate) fn text_panel(app: &App) -> Html {
    let state = app.state();
    let (lab, language, current) = (&state.lab, state.ui.language, state.ui.text);
    let fold = icon_button(Icon::PanelLeft, &Command::FoldLeft.title(language), run(app, Command::FoldLeft));
    if !state.ui.left_open {
        return html! { <aside class="text-panel folded" aria-label={language.of(word::TEXT)}>{ fold }</aside> };
    }
    let writes = design(lab.session().scenario()).is_some();
    let has_result = lab.capabilities().is_maelstrom_test;
    let tab = |id: Text, word: Words| Tab { id, label: language.of(word).into(), panel: "text-page" };
    let mut choices = vec![
        tab(Text::Code, if writes { word::SCRIPT } else { word::CODE }),
        tab(Text::Rules, word::RULES),
        tab(Text::Page, word::PAGE),
    ];
    // A program has its result first, and no page of its own.
    if has_result {
        choices = vec![tab(Text::Code, word::PROGRAM_TAB), tab(Text::Rules, word::RULES), tab(Text::Page, word::CODE)];
    }
    if !lab.capabilities().has_full_state {
        choices = vec![tab(Text::Page, word::ABOUT_LOGS)];
    }
    let current = if choices.iter().any(|tab| tab.id == current) { current } else { Text::Page };
    let choose = {
        let app = app.clone();
        Callback::from(move |text| {
            // All tabs share the element that scrolls, and a long script would open the next one at its end.
            if let Some(body) = browser::element("text-page").filter(|_| text != current) {
                body.set_scroll_top(0);
            }
            app.change_ui(|ui| ui.text = text);
        })
    };
    let scenario = lab.session().scenario();
    html! {
        <section class={classes!("text-panel", (writes && current == Text::Code).then_some("wide"))} id="panel-text"
            role={if state.editor_fills() { "main" } else { "complementary" }} aria-label={language.of(word::TEXT)}>
            <div class="story">
                <div class="story-head">
                    <h2>{ describe::title(scenario, language) }</h2>
                    if lab.capabilities().can_replay { { icon_button(Icon::Edit, language.of(word::EDIT_SCENARIO), run(app, Command::EditScenario)) } }
                    { fold }
                </div>
                <p>{ describe::watch(scenario, language) }</p>
            </div>
            <div class="panel-head">{ tabs(language.of(word::TEXT), &choices, current, choose) }</div>
            <div class="panel-body" id="text-page" role="tabpanel" tabindex="0" aria-label={language.of(word::TEXT)}>
                { match current {
                    Text::Code if has_result => html! { <ProgramResult /> },
                    Text::Code => code(app),
                    Text::Rules => rules(app, lab, language),
                    Text::Page if has_result => code(app),
                    Text::Page => html! { <ProtocolPage /> },
                } }
            </div>
            if writes && current == Text::Code && !state.editor_fills() { <Divider of={Split::Editor} /> }
        </section>
    }
}

/// The protocol's own page, loaded when somebody opens it; parsed once, and once more when its pictures look otherwise.
#[component]
fn ProtocolPage() -> Html {
    let app = use_app();
    let about = app.state().lab.about();
    let text = use_state(|| Rc::<str>::from(about.page));
    {
        let text = text.clone();
        use_effect_with((about.name, about.page), move |(name, page)| {
            if !page.is_empty() {
                return text.set((*page).into());
            }
            let address = format!("protocols/{name}.md");
            spawn_local(async move {
                if let Some(page) = browser::fetch(&address).await {
                    text.set(page.into());
                }
            });
        });
    }
    let looks = ((*text).clone(), app.state().ui.theme, app.language());
    let page = use_memo(looks, |(text, ..)| markdown(text, &|file, alt| figure(&app, file, alt)));
    html! {
        <>
            { (*page).clone() }
            <p class="faint source">{ about.source }</p>
        </>
    }
}

/// A picture, which is small here and can be shown large.
fn figure(app: &App, file: &str, alt: &str) -> Html {
    let label = app.language().pick(word::enlarge_picture(alt));
    let onclick = {
        let (app, file, alt) = (app.clone(), file.to_owned(), alt.to_owned());
        Callback::from(move |_: MouseEvent| picture::show(&app, &file, &alt))
    };
    html! {
        <button type="button" class="figure-button" {onclick} aria-haspopup="dialog" aria-label={label}>
            <img class="figure" src={picture::address(app, file)} alt="" loading="lazy" />
        </button>
    }
}

/// While a run plays, a line stays lit for so many wall milliseconds.
const LIT: u64 = 250;

fn code(app: &App) -> Html {
    let state = app.state();
    let (lab, language) = (&state.lab, state.ui.language);
    let lit = lit(lab);
    if lab.capabilities().can_edit_source {
        return html! { <><Editor {lit} /><FollowLit /></> };
    }
    let lines = lab.about().lines;
    let mut blocks: Vec<(Words, Vec<(usize, &Line)>)> = Vec::new();
    for (number, line) in lines.iter().enumerate() {
        match blocks.last_mut().filter(|(name, _)| *name == line.block) {
            Some((_, all)) => all.push((number, line)),
            None => blocks.push((line.block, vec![(number, line)])),
        }
    }
    let chosen = state.finder.line;
    // All lines are one stop for the Tab key; from there the arrows lead on.
    let stop = chosen.unwrap_or(0);
    let executable = |number: usize, text: Html| {
        let (on, open) = (lit.contains(&number), chosen == Some(number));
        html! {
            <li class={classes!("code-line", on.then_some("lit"), open.then_some("chosen"))} aria-current={on.then_some("step")}>
                <button type="button" class="code-text" onclick={choose_line(app, number)} aria-expanded={open.to_string()}
                    tabindex={if number == stop { "0" } else { "-1" }} onkeydown={through(".code", ".code-text")}>
                    { text }
                </button>
                if open { { line_actions(app, number) } }
            </li>
        }
    };
    if let Some(design) = design(lab.session().scenario()) {
        return html! { <>{ source(app, &design, &executable) }<FollowLit /></> };
    }
    let one = |(number, line): &(usize, &Line)| executable(*number, html! { { for inline(language.of(line.text)) } });
    let block = |(name, all): &(Words, Vec<(usize, &Line)>)| {
        html! { <section class="code-block"><h3>{ language.of(*name) }</h3><ol>{ for all.iter().map(one) }</ol></section> }
    };
    html! { <div class="code">{ for blocks.iter().map(block) }</div> }
}

/// A click on a line shows what can be done with it, another one hides that.
fn choose_line(app: &App, number: usize) -> Callback<MouseEvent> {
    let app = app.clone();
    Callback::from(move |_| {
        find::change_ui(&app, |finder| finder.line = if finder.line == Some(number) { None } else { Some(number) });
    })
}

/// To run until a line of the pseudo-code runs, or to go back to where it did.
fn line_actions(app: &App, number: usize) -> Html {
    let one = |word: Words, sign: Icon, back: bool| {
        let app_then = app.clone();
        let onclick =
            Callback::from(move |_: MouseEvent| find::run_until_this(&app_then, format!("line {}", number + 1), back));
        button(Some(sign), app.say(word), onclick)
    };
    html! {
        <span class="code-actions" role="group" aria-label={app.say(word::AT_LINE)}>
            { one(word::RUN_UNTIL, Icon::StepOn, false) }{ one(word::BACK_TO, Icon::StepBack, true) }
        </span>
    }
}

/// The lines that ran in the event shown; while the run plays, in what happened just now.
fn lit(lab: &Lab) -> Vec<usize> {
    let trace = lab.session().trace();
    let Some(shown) = lab.event_shown() else { return Vec::new() };
    let since = match lab.pace().filter(|_| lab.moving()) {
        Some(pace) => lab.cursor().time.0.saturating_sub(pace.scale(LIT, 1000).0),
        None => u64::MAX,
    };
    let recent = trace.events_in(shown.0.saturating_sub(64)..shown.0 + 1).rev();
    let told = recent.take_while(|(id, row)| (*id == shown && since == u64::MAX) || row.at.0 >= since);
    told.flat_map(|(id, _)| trace.lines_of(id)).map(usize::from).collect()
}

fn rules(app: &App, lab: &Lab, language: Language) -> Html {
    let about = lab.about();
    let expectations = lab.session().expectations();
    html! {
        <>
            if !expectations.is_empty() {
                <section class="part"><h3>{ language.of(word::EXPECTED) }</h3>
                    <ul class="verdicts">{ for expectations.iter().map(|it| expectation(it, language)) }</ul>
                </section>
            }
            if !about.invariants.is_empty() {
                <section class="part"><h3>{ language.of(word::MUST_HOLD) }</h3>
                    <ul class="verdicts">{ for about.invariants.iter().map(|it| invariant(app, lab, it, language)) }</ul>
                </section>
            }
            { settings(lab, language) }
            if !about.bugs.is_empty() {
                <section class="part"><h3>{ language.of(word::BUGS) }</h3>
                    <p class="faint">{ language.of(word::BUGS_HOW) }</p>
                    <ul class="bugs">{ for about.bugs.iter().map(|it| bug(app, lab, it, language)) }</ul>
                </section>
            }
        </>
    }
}

fn expectation(outcome: &Outcome, language: Language) -> Html {
    let (class, sign, word) = match outcome.met {
        Some(true) => ("good", Icon::Check, word::MET),
        Some(false) => ("bad", Icon::Close, word::NOT_MET),
        None => ("open", Icon::Slow, word::OPEN),
    };
    html! { <li class={class}>{ icon(sign) }<span>{ &outcome.text }<span class="hidden">{ language.of(word) }</span></span></li> }
}

fn invariant(app: &App, lab: &Lab, invariant: &Invariant, language: Language) -> Html {
    let broken = lab.session().violations().iter().find(|it| it.invariant == invariant.name);
    let go = broken.map(|violation| {
        let (app, event) = (app.clone(), violation.event);
        let onclick = Callback::from(move |_: MouseEvent| {
            app.change(|state| state.lab.raise_alarms());
            run::go_to(&app, event);
        });
        html! { <button type="button" class="link" {onclick}>{ language.pick(word::broken_at(event)) }</button> }
    });
    let (class, sign) = if broken.is_some() { ("bad", Icon::Close) } else { ("good", Icon::Check) };
    html! {
        <li class={class} title={invariant.source}>{ icon(sign) }
            <span><strong>{ invariant.name }</strong>{ " " }{ language.of(invariant.statement) }{ " " }{ for go }</span>
        </li>
    }
}

fn bug(app: &App, lab: &Lab, bug: &'static Bug, language: Language) -> Html {
    let on = lab.session().scenario().bugs.iter().any(|name| name == bug.name);
    let onchange = {
        let app = app.clone();
        Callback::from(move |_: Event| {
            interventions::restart_with(&app, |scenario| {
                scenario.bugs.retain(|name| name != bug.name);
                if !on {
                    scenario.bugs.push(bug.name.to_owned());
                } else {
                    // Or the mended run would fail for not showing the bug.
                    scenario
                        .expect
                        .retain(|it| !matches!(it, Expectation::Violated(_) | Expectation::Consistent(_, false)));
                }
            });
        })
    };
    html! {
        <li><label class="check">
            <input type="checkbox" role="switch" checked={on} {onchange} data-bug={bug.name} />
            <span><strong>{ bug.name }</strong>{ " " }{ language.of(bug.what) }
                <span class="faint">{ " " }{ language.pick(word::breaks(bug.breaks)) }</span>
            </span>
        </label></li>
    }
}
