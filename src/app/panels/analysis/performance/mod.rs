//! Performance of the run: an inspector tab with figures and small plots, and a dialog with large plots, comparisons
//! and parameter sweeps.

mod numbers;
mod plots;
mod vary;

use crate::app::actions::shell::dialog;
use crate::app::browser;
use crate::app::handle::App;
use crate::app::icons::Icon;
use crate::app::panels::use_app;
use crate::app::panels::widgets::controls::{Tab, button, icon_button, tabs};
use crate::app::panels::widgets::dialog::{Frame, head};
use crate::app::state::analysis::performance::Kept;
use crate::app::state::shell::ui::{Dialog, Place};
use crate::locale::{Language, word};
use netsplit_analysis::performance::chart::Style;
use netsplit_analysis::performance::report;
use netsplit_plot::{Chart, Theme as Ground, svg};
use netsplit_run::catalogue;
use netsplit_run::rival::Rival;
use netsplit_sim::Span;
use netsplit_text::{Bilingual, told};
use yew::prelude::*;

/// How large plots are in the inspector and in a file; and how wide at most in the dialog, of which two stand side by side if
/// they are then no narrower than this.
const SMALL: (f64, f64) = (308.0, 140.0);
const FILE: (f64, f64) = (720.0, 300.0);
const WIDEST: f64 = 980.0;
const BESIDE: f64 = 400.0;

/// How large plots are in the dialog, alone in a row or two side by side. Words in them are as large as elsewhere only if
/// nothing is stretched.
fn room(alone: bool) -> (f64, f64) {
    let window = browser::window().inner_width().ok().and_then(|width| width.as_f64()).unwrap_or(WIDEST);
    let whole = (window - 84.0).clamp(SMALL.0, WIDEST);
    let half = (whole - 20.0) / 2.0;
    if alone || half < BESIDE { (whole, (0.36 * whole).max(190.0)) } else { (half, 210.0) }
}

/// Plots of a size, in the page's language.
fn style(language: Language, size: (f64, f64)) -> Style {
    let say = match language {
        Language::En => |words: netsplit_protocols::Words| words.en,
        Language::Zh => |words: netsplit_protocols::Words| words.chinese(),
    };
    Style { size, say }
}

/// The page of the inspector.
pub(crate) fn performance(app: &App) -> Html {
    let language = app.language();
    let metrics = app.metrics().borrow();
    let Some(now) = metrics.now() else { return html! { <p class="empty">{ language.of(word::MEASURING) }</p> } };
    let charts = style(language, SMALL).all(&metrics.shown());
    let open = {
        let app = app.clone();
        Callback::from(move |_: MouseEvent| {
            app.change_ui(|ui| ui.dialog = Some(Dialog::Performance));
            dialog::show(Dialog::Performance);
        })
    };
    html! {
        <div class="performance-page">
            <div class="performance-bar">{ limit(app) }{ button(Some(Icon::Grow), language.of(word::PLOTS_LARGE), open) }</div>
            { numbers::requests(now, language) }
            { left_out(&metrics.left_out, language) }
            { for charts.iter().map(plots::plot) }
            { numbers::latencies(now, language, false) }
            { numbers::whereabouts(now, language) }
            { numbers::traffic(now, language) }
        </div>
    }
}

/// Within which time an answer is in time.
fn limit(app: &App) -> Html {
    let language = app.language();
    let current = app.metrics().borrow().limit;
    let onchange = {
        let app = app.clone();
        Callback::from(move |event: Event| {
            let field: web_sys::HtmlSelectElement = event.target_unchecked_into();
            if let Ok(limit) = field.value().parse() {
                app.metrics().borrow_mut().limit = limit;
                app.change_ui(|_| ());
            }
        })
    };
    let option = |millis: u64| {
        let limit = Span::millis(millis);
        html! { <option value={limit.exact()} selected={limit == current}>{ limit.to_string() }</option> }
    };
    html! {
        <label class="performance-limit"><span>{ language.of(word::IN_TIME_WITHIN) }</span>
            <select class="field" {onchange} data-action="limit">
                { for [20, 50, 100, 200, 500, 1_000, 2_000, 5_000].into_iter().map(option) }
            </select>
        </label>
    }
}

/// The page plays the runs of a variation on its own thread, where no program can be executed.
const NOT_FOR_PROGRAMS: netsplit_text::Words = netsplit_text::words(
    "The page cannot vary the settings of a program. Save the run with its program, and give that file to the command netsplit vary.",
    "页面不能对程序批量改变设置。请保存运行及其程序，再把该文件交给命令 netsplit vary。",
);

#[derive(Clone, Copy, PartialEq, Eq)]
enum Page {
    Run,
    Vary,
}

/// The dialog.
#[component]
pub(crate) fn Performance() -> Html {
    let app = use_app();
    let language = app.language();
    let page = use_state(|| Page::Run);
    let open = app.state().ui.dialog == Some(Dialog::Performance);
    let needs_runtime = app.state().run.capabilities().needs_runtime;
    let choices = [
        Tab { id: Page::Run, label: language.of(word::THIS_RUN).into(), panel: "performance-body" },
        Tab { id: Page::Vary, label: language.of(word::VARY_SETTING).into(), panel: "performance-body" },
    ];
    let choose = {
        let page = page.clone();
        Callback::from(move |to| page.set(to))
    };
    html! {
        <Frame of={Dialog::Performance} label={language.of(word::PERFORMANCE)}>
            { head(&app, Dialog::Performance, word::PERFORMANCE, tabs(language.of(word::PERFORMANCE), &choices, *page, choose)) }
            <div class="dialog-body" id="performance-body" role="tabpanel" tabindex="0" aria-labelledby="performance-title">
                if open {
                    { match *page {
                        Page::Run => this_run(&app),
                        Page::Vary if needs_runtime => html! { <p class="empty">{ language.of(NOT_FOR_PROGRAMS) }</p> },
                        Page::Vary => html! { <vary::Varying /> },
                    } }
                }
            </div>
        </Frame>
    }
}

fn this_run(app: &App) -> Html {
    let language = app.language();
    let metrics = app.metrics().borrow();
    let Some(now) = metrics.now() else { return html! { <p class="empty">{ language.of(word::MEASURING) }</p> } };
    let runs = metrics.shown();
    let charts = style(language, room(false)).all(&runs);
    html! {
        <>
            <div class="performance-bar">{ limit(app) }{ comparison(app, metrics.kept.as_ref(), metrics.is_comparing()) }</div>
            { left_out(&metrics.left_out, language) }
            <div class="plots">{ for charts.iter().map(plots::plot) }</div>
            { numbers::figures(&runs, language) }
            { numbers::latencies(now, language, true) }
            { numbers::whereabouts(now, language) }
            { numbers::types(now, language) }
            { downloads(app) }
        </>
    }
}

/// What the run is compared with.
fn comparison(app: &App, kept: Option<&Kept>, under_way: bool) -> Html {
    let language = app.language();
    if under_way || kept.is_some() {
        let drop = {
            let app = app.clone();
            Callback::from(move |_: MouseEvent| {
                app.metrics().borrow_mut().drop_comparison();
                app.change_ui(|_| ());
            })
        };
        let with = match kept {
            Some(kept) if !under_way => language.pick(word::compared_with(&kept.title)),
            _ => language.of(word::MEASURING).to_owned(),
        };
        return html! {
            <p class="compared" role="status"><span data-compared="">{ with }</span>{ icon_button(Icon::Close, language.of(word::COMPARE_NOT), drop) }</p>
        };
    }
    let keep = {
        let app = app.clone();
        Callback::from(move |_: MouseEvent| {
            let mut metrics = app.metrics().borrow_mut();
            metrics.kept = metrics.now().cloned();
            drop(metrics);
            app.change_ui(|_| ());
        })
    };
    html! { <>{ button(Some(Icon::Duplicate), language.of(word::KEEP_RUN), keep) }{ rivals(app) }</> }
}

/// Protocols that understand the same requests, to play the same scenario with.
fn rivals(app: &App) -> Html {
    let language = app.language();
    let state = app.state();
    let scenario = state.run.session().scenario();
    let forms: Vec<&str> = scenario.workload.iter().flat_map(|workload| &workload.ops).filter_map(form).collect();
    let understands = |about: &&&'static netsplit_protocols::About| {
        about.name != scenario.protocol && forms.iter().all(|form| about.ops.iter().any(|op| op.name == *form))
    };
    let others: Vec<_> = catalogue::protocols().iter().filter(understands).collect();
    if forms.is_empty() || others.is_empty() {
        return Html::default();
    }
    let onchange = {
        let app = app.clone();
        Callback::from(move |event: Event| {
            let field: web_sys::HtmlSelectElement = event.target_unchecked_into();
            let name = field.value();
            field.set_value("");
            if let Some(about) = catalogue::about(&name) {
                challenge(&app, about);
            }
        })
    };
    let option = |about: &&&'static netsplit_protocols::About| {
        html! { <option value={about.name}>{ language.of(about.title) }</option> }
    };
    html! {
        <label class="performance-limit"><span>{ language.of(word::COMPARE_WITH) }</span>
            <select class="field" {onchange} data-action="rival"><option value="" selected=true>{ "–" }</option>{ for others.iter().map(option) }</select>
        </label>
    }
}

/// The name of an operation's form.
fn form(op: &netsplit_run::Tree) -> Option<&str> {
    match op {
        netsplit_run::Tree::Text(name) => Some(name),
        netsplit_run::Tree::Map(fields) => fields.keys().next().map(String::as_str),
        _ => None,
    }
}

/// Plays the current run with another protocol.
fn challenge(app: &App, about: &'static netsplit_protocols::About) {
    let Rival { scenario, left_out } = Rival::of(app.state().run.session(), about);
    let language = app.language();
    let name = language.of(about.title);
    // Saved plots have only the title.
    let title = if left_out.is_empty() {
        name.to_owned()
    } else {
        language.pick(told!("{name}, partial scenario", "{name}（场景不完整）"))
    };
    match netsplit_run::open(scenario) {
        Ok(session) => app.metrics().borrow_mut().compare(title, session, left_out),
        Err(error) => return app.show_error(Place::Intervention, error),
    }
    app.change_ui(|_| ());
}

/// Warns that the compared protocol plays without a part of the scenario.
fn left_out(all: &[Bilingual], language: Language) -> Html {
    let list = all.iter().map(|it| language.either(it)).collect::<Vec<_>>().join(" · ");
    let text = told!(
        "The other protocol cannot take these, and runs without them: {list}",
        "以下各项不适用于另一个协议，已从它的运行中略去：{list}"
    );
    html! { if !all.is_empty() { <p class="compared-without" role="status">{ language.pick(text) }</p> } }
}

fn downloads(app: &App) -> Html {
    let save = |kind: Kind| {
        let app = app.clone();
        Callback::from(move |_: MouseEvent| {
            let language = app.language();
            let metrics = app.metrics().borrow();
            let Some(now) = metrics.now() else { return };
            let runs = metrics.shown();
            let csv = || report::csv(&now.performance, now.names());
            let json = || format!("{:#}", report::json(&now.performance, now.names()));
            kind.save(&app, csv, json, || style(language, FILE).all(&runs));
        })
    };
    saving(app.language(), save)
}

/// A kind of file to take home.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Kind {
    Csv,
    Json,
    Svg,
    Png,
}

impl Kind {
    fn save(
        self,
        app: &App,
        csv: impl FnOnce() -> String,
        json: impl FnOnce() -> String,
        charts: impl FnOnce() -> Vec<Chart>,
    ) {
        let name = app.state().run.file_name();
        match self {
            Kind::Csv => browser::save(&format!("{name}.csv"), "text/csv", &csv()),
            Kind::Json => browser::save(&format!("{name}.json"), "application/json", &json()),
            Kind::Svg => browser::save(&format!("{name}.svg"), "image/svg+xml", &svg(&charts(), Ground::System)),
            Kind::Png => app.save_png(format!("{name}.png"), svg(&charts(), Ground::Light), |_| {}),
        }
    }
}

fn saving(language: Language, save: impl Fn(Kind) -> Callback<MouseEvent>) -> Html {
    let one = |(kind, name): (Kind, &'static str)| {
        html! { <button type="button" class="button" onclick={save(kind)} data-save={name}>{ name }</button> }
    };
    let kinds = [(Kind::Csv, "CSV"), (Kind::Json, "JSON"), (Kind::Svg, "SVG"), (Kind::Png, "PNG")];
    html! { <div class="performance-bar"><span>{ language.of(word::SAVE_AS) }</span>{ for kinds.map(one) }</div> }
}
