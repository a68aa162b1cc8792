//! What the left panel says of a program's run: the verdict and the figures of `netsplit test`.

use super::short;
use crate::app::actions::analysis::story;
use crate::app::actions::editor::program;
use crate::app::actions::playing::run;
use crate::app::browser;
use crate::app::handle::App;
use crate::app::icons::{Icon, icon};
use crate::app::panels::use_app;
use crate::locale::{Language, word};
use netsplit_program::{Stopped, Summary};
use netsplit_run::Selection;
use netsplit_run::program::{named, report};
use netsplit_sim::EventId;
use netsplit_text::{Words, words};
use yew::prelude::*;

/// What saves a run with its program.
pub(crate) const SAVE: Words = words("Save run and program", "保存运行及其程序");
const CHANGE: Words = words("Change program or options", "更换程序或选项");
const TO_END: Words = words("Go to the end", "前往终点");
const VERDICT: Words = words("Verdict", "结论");
const NOT_YET: Words = words("The verdict comes when the test has ended.", "测试结束后才会给出结论。");
const PASSED: Words = words("The test has passed.", "测试通过。");
const FAILED: Words = words("The test has failed.", "测试失败。");
const UNDECIDED: Words = words("The test has no verdict.", "测试没有结论。");
const STOPPED: Words = words("Stopped nodes", "已停止的节点");

#[component]
pub(crate) fn ProgramResult() -> Html {
    let app = use_app();
    let state = app.state();
    let (session, language) = (state.run.session(), state.ui.language);
    // Judging takes time, so it waits for something to say: the end, or a violation.
    let is_over = session.recorded_until() >= session.scenario().until;
    let run = (session.scenario().clone(), session.interventions().to_vec(), is_over, session.violations().len());
    let summary =
        use_memo(run, |(.., is_over, violations)| if *is_over || *violations > 0 { report(session) } else { None });
    let Some(file) = named(session.scenario()) else { return Html::default() };
    let action = |name: &'static str, which: Icon, label: Words, act: fn(&App)| {
        let app = app.clone();
        html! {
            <button type="button" class="button" onclick={Callback::from(move |_| act(&app))} data-action={name}>
                { icon(which) }<span>{ language.of(label) }</span>
            </button>
        }
    };
    let stopped =
        summary.iter().flat_map(|summary| &summary.stopped).map(|it| stopped(&app, it, language)).collect::<Vec<_>>();
    let judged = summary.as_ref().as_ref().filter(|summary| is_over || summary.is_complete);
    html! {
        <div class="program-result">
            <section class="part">
                <h3>{ language.of(VERDICT) }</h3>
                if let Some(summary) = judged {
                    { verdict(summary, state.told_failure(), language) }
                    if let Some(onclick) = unserved(summary).map(|name| explain(&app, name)) {
                        <button type="button" class="button" {onclick} data-action="program-why">{ language.of(word::WHY_SHOW) }</button>
                    }
                } else {
                    <p class="faint">{ language.of(NOT_YET) }</p>
                    { action("program-end", Icon::Last, TO_END, program::go_to_end) }
                }
            </section>
            if !stopped.is_empty() { <section class="part"><h3>{ language.of(STOPPED) }</h3>{ for stopped }</section> }
            if let Some(summary) = judged {
                <section class="part" data-program-figures="">
                    <h3>{ language.of(word::FIGURES) }</h3>
                    <ul class="plain">{ for summary.statistics.lines().iter().map(|line| html! { <li>{ language.either(line).to_owned() }</li> }) }</ul>
                </section>
            }
            <section class="part">
                <h3>{ file.name }<span class="remark-inline mono">{ file.digest.map(short).unwrap_or_default() }</span></h3>
                { action("program-change", Icon::Folder, CHANGE, program::open) }
                { action("program-save", Icon::Save, SAVE, save) }
            </section>
        </div>
    }
}

/// The property without a verdict, if a request that did not succeed explains that.
fn unserved(summary: &Summary) -> Option<&'static str> {
    let finding = summary.report.findings.iter().find(|it| !it.operations.is_empty())?;
    (summary.is_complete && summary.holds().is_none()).then_some(finding.property)
}

/// A test is known to have no verdict only at its end.
fn explain(app: &App, name: &'static str) -> Callback<MouseEvent> {
    let app = app.clone();
    Callback::from(move |_: MouseEvent| {
        let last = EventId(app.state().run.session().trace().len().saturating_sub(1));
        run::go_to(&app, last);
        story::open(&app, name);
    })
}

fn save(app: &App) {
    if let Some(said) = program::save(app) {
        app.change_ui(|ui| ui.remark(said, browser::now()));
    }
}

fn sign(holds: Option<bool>) -> (&'static str, Icon, Words) {
    match holds {
        Some(true) => ("good", Icon::Check, PASSED),
        Some(false) => ("bad", Icon::Close, FAILED),
        None => ("open", Icon::Help, UNDECIDED),
    }
}

/// `told` is the property whose story is on the screen. Its reason is not repeated.
fn verdict(summary: &Summary, told: Option<&str>, language: Language) -> Html {
    let (class, _, said) = sign(summary.holds());
    let findings = summary.report.findings.iter().map(|finding| {
        let (class, which, _) = sign(finding.holds);
let reason = (told != Some(finding.property)).then(|| language.either(&finding.sentence).to_owned());
        html! { <li {class}>{ icon(which) }<span><strong>{ finding.property }</strong>{ " " }{ for reason }</span></li> }
    });
    html! {
        <>
            <p class={classes!("program-verdict", class)} data-program-verdict={class}>{ language.of(said) }</p>
            <ul class="verdicts">{ for findings }</ul>
            { for summary.report.remarks.iter().map(|remark| html! { <p class="faint">{ language.either(remark).to_owned() }</p> }) }
        </>
    }
}

/// Why a node has stopped, and the end of its standard error.
fn stopped(app: &App, stopped: &Stopped, language: Language) -> Html {
    let (app, node) = (app.clone(), stopped.node);
    let onclick = Callback::from(move |_: MouseEvent| run::select(&app, Some(Selection::Node(node))));
    html! {
        <div data-program-stopped="">
            <p><button type="button" class="link" {onclick}>{ language.either(&stopped.reason).to_owned() }</button></p>
            if !stopped.stderr.is_empty() { <samp class="printed">{ stopped.stderr.join("\n") }</samp> }
        </div>
    }
}
