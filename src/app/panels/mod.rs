//! The page's root component, and the panels around the drawings.

mod analysis;
mod editor;
mod gallery;
mod labs;
mod lessons;
mod playing;
mod searches;
mod shell;
mod widgets;

use super::browser;
use super::handle::{App, with_tools};
use super::icons::{Icon, icon};
use super::state::playing::describe;
use super::state::playing::run::Standing;
use super::state::shell::guide::Guide;
use super::state::shell::ui::{Place, Small};
use crate::locale::word;
use analysis::{comparison, inspector, measures, performance};
use editor::{program, workbench};
pub(crate) use gallery::logs::listen_for_drops;
use gallery::{builder, logs};
use lessons::{lesson, note_form, theory};
use netsplit_parts::later;
use netsplit_run::link::Middle;
use playing::{branches, menu, network, transport};
use shell::guide::GuidePanel;
use shell::{
    help, middle, moving_picture, no_run, other_release, palette, panel_switches, picture, save, share, text, top,
};
use wasm_bindgen::JsCast;
use widgets::controls;
use widgets::parts::{self, tool_html};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct PageProps {
    pub app: App,
}

/// The handle that all panels share.
#[hook]
fn use_app() -> App {
    use_context::<App>().expect("`Page` provides the app to every panel")
}

/// The whole page.
#[component]
pub(crate) fn Page(props: &PageProps) -> Html {
    let revision = use_state(|| 0u32);
    let app = props.app.at(*revision);
    {
        let app = app.clone();
        use_effect_with((), move |()| {
            app.on_change(Callback::from(move |now| revision.set(now)));
            // Some panels differ on a small screen.
            browser::listen(&browser::window(), "resize", move |_: Event| app.notify());
        });
    }
    {
        let app = app.clone();
        use_effect(move || {
            let fetched = app.borrow_mut().and_then(|mut state| state.ui.fetched_file.take());
            if let Some(file) = fetched {
                let app = &app;
                with_tools!(|app, file: web_sys::File| logs::open_dropped(app, file));
            }
        });
    }
    let close_menu = {
        let app = app.clone();
        Callback::from(move |event: PointerEvent| {
            let target = event.target().and_then(|target| target.dyn_into::<web_sys::Element>().ok());
            let inside = target.is_some_and(|it| it.closest(".menu, canvas").ok().flatten().is_some());
            if !inside && app.state().ui.menu.is_some() {
                app.change(|state| {
                    state.ui.menu = None;
                    state.run.hold(false);
                });
            }
        })
    };
    let app = &app;
    html! {
        <ContextProvider<App> context={app.clone()}>
            { for tool_html!(|app| labs::work::storage_warning(app)) }
            if app.address().borrow().is_worksheet() {
                { for later!(|| -> Html { html! { <lessons::worksheet::WorksheetPage /> } }) }
            } else if app.address().borrow().hides_run() {
                { no_run::page(app) }
            } else if app.state().has_theory() {
                { for tool_html!(|app| theory_page(app)) }
            } else {
                { frame(app, close_menu) }
            }
            { over(app) }
        </ContextProvider<App>>
    }
}

/// The page proper. Its attributes say how the run stands, for tests and for people's own style sheets.
fn frame(app: &App, onpointerdown: Callback<PointerEvent>) -> Html {
    let state = app.state();
    let (run, ui) = (&state.run, &state.ui);
    let cursor = run.cursor();
    let small = match state.small_panel() {
        Some(Small::SpaceTime) => "space-time",
        Some(Small::Inspector) => "inspector",
        Some(Small::Measures) => "measures",
        Some(Small::Text) => "text",
        None => "none",
    };
    let middle = match state.middle() {
        _ if state.compared.is_some() => "comparison",
        _ if state.story().is_some() => "story",
        Middle::Both => "both",
        Middle::Cluster => "cluster",
        Middle::SpaceTime => "space-time",
    };
    let standing = match run.standing {
        Standing::Fresh => "fresh",
        Standing::Verified => "verified",
        Standing::Differs => "differs",
    };
    let verdict = state.conclusion().holds().map_or("unknown", |holds| if holds { "holds" } else { "violated" });
    // For a room or in another page, there are only the figure and its guide.
    let bare = ui.is_bare();
    let quiet = bare || ui.is_front_page() || state.is_posed();
    html! {
        <div class="lab" {onpointerdown} data-small-fills={(ui.small_fills && !quiet && !state.is_figure_only()).then_some("")}
            data-editor-fills={state.editor_fills().then_some("")} data-workbench={state.is_workbench().then_some("")}
            data-guide={state.guide().map(Guide::name)} data-below={state.is_guide_below().then_some("")}
            data-left={if ui.left_open { "open" } else { "folded" }}
            data-right={state.inspector().name()}
            data-figure-only={(!bare && state.is_figure_only()).then_some("")}
            data-welcome={(ui.is_front_page() && !bare).then_some("")} data-bare={bare.then_some("")} data-small={small} data-middle={middle} data-standing={standing} data-verdict={verdict}
            data-hash={format!("{:016x}", run.session().hash())} data-events={cursor.events.to_string()}
            data-time={cursor.time.0.to_string()} data-playing={run.playing().to_string()}
            data-editing={run.editing.to_string()} data-topology={network::shape_name(&run.session().scenario().topology)}
            data-links={run.links().to_string()} data-nodes={run.session().names().len().to_string()}
            data-program={program::standing(&state)} data-scenario={run.session().scenario().name.clone()}>
            if !bare { { top::top_bar(app) } }
            if state.is_workbench() {
                <GuidePanel />
                { tool_html!(|app| workbench::workbench(app)).unwrap_or_else(|| missing_panel(app)) }
            } else {
                <div class="column">
                    <GuidePanel />
                    if !quiet && ui.left_open { { tool_html!(|app| text::text_panel(app)).unwrap_or_else(|| missing_panel(app)) } }
                </div>
            }
            if state.shows_alarm() { { middle::alarm(app, run, ui.language) } }
            if state.compared.is_some() { { for tool_html!(|app| comparison::comparison(app)) } } else { { middle::middle(app) } }
            if !quiet {
                if !state.is_figure_only() { { panel_switches::small_tabs(app) } }
                if state.inspector().is_shown() && !(state.is_figure_only() && browser::is_small()) { { inspector::inspector(app) } }
                { measures::measures(app) }
                { branches::branches(app) }
            }
            if !state.is_drawing() && !state.is_posed() { { transport::transport(app) } }
        </div>
    }
}

/// Stands in the place of the code and its tabs.
fn missing_panel(app: &App) -> Html {
    html! { <section class="text-panel" id="panel-text" aria-label={app.say(word::TEXT)}>{ parts::status(app) }</section> }
}

/// A page of theory, in the same frame.
fn theory_page(app: &App) -> Html {
    let state = app.state();
    let Some(open) = &state.theory else { return Html::default() };
    let is_bare = state.ui.is_bare();
    html! {
        <div class="lab" data-guide={Guide::Theory.name()} data-below={state.is_guide_below().then_some("")} data-small="none"
            data-bare={is_bare.then_some("")} data-theory={open.game.page().name} data-time={open.game.time().0.to_string()}
            data-playing={open.playing().to_string()}>
            if !is_bare { { top::top_bar(app) } }
            <div class="column"><GuidePanel /></div>
            { theory::figure(app) }
            { transport::transport(app) }
        </div>
    }
}

/// What lies over the page.
fn over(app: &App) -> Html {
    let state = app.state();
    let shows_run = !state.has_theory() && !app.address().borrow().hides_run();
    let remark = state.ui.remark.as_ref().map(|(text, _)| html! { <p class="remark">{ text }</p> });
    html! {
        <>
            if let Some(menu) = state.ui.menu { <menu::Menu at={menu} /> }
            { for later!(|| -> Html { dialogs() }) }
            <div class="remarks" role="status">{ for remark }</div>
            { parts::notice(app) }
            if shows_run { { for tool_html!(|app| searches::notice::notice(app)) } }
            if shows_run && !state.is_drawing() && !state.is_posed() { <Herald /> }
        </>
    }
}

fn dialogs() -> Html {
    html! {
        <>
            <gallery::Gallery />
            <builder::Builder />
            <help::Help />
            <palette::Palette />
            <performance::Performance />
            <picture::Picture />
            <logs::Logs />
            <program::OpenProgram />
            <save::Save />
            <share::Share />
            <moving_picture::MovingPicture />
            <note_form::NoteDialog />
            <lessons::course::opening::Opening />
        </>
    }
}

/// How often narration is read out while a run plays, in milliseconds.
const READ_OUT: f64 = 4000.0;

/// Says to screen readers what the narration shows, but not faster than one can listen.
#[component]
fn Herald() -> Html {
    let app = use_app();
    let last = use_mut_ref(|| (String::new(), 0.0_f64));
    let state = app.state();
    let mut last = last.borrow_mut();
    let now = browser::now();
    if now - last.1 > READ_OUT || !state.run.moving() {
        let caption = state.lesson.as_ref().and_then(|lesson| lesson.caption());
        let caption = caption.or(state.note().map(|note| &note.text));
        let caption = caption.map(|caption| lesson::in_words(caption, state.ui.language));
        let told = caption.or_else(|| describe::narration(&state.run, false, state.ui.language));
        *last = (told.unwrap_or_default(), now);
    }
    html! { <p class="hidden" aria-live="polite" data-spoken="">{ last.0.clone() }</p> }
}

/// What went wrong, told where it went wrong.
fn trouble(app: &App, place: Place) -> Html {
    let state = app.state();
    let Some((_, complaint)) = state.ui.trouble.as_ref().filter(|(at, _)| *at == place) else { return Html::default() };
    let close = {
        let app = app.clone();
        Callback::from(move |_: MouseEvent| app.change_ui(|ui| ui.trouble = None))
    };
    html! {
        <div class="trouble" role="alert" data-trouble="">
            { icon(Icon::Alert) }
            <p>
                { complaint.told(state.ui.language) }
                { other_release::offer(app, place) }
            </p>
            { controls::icon_button(Icon::Close, app.say(word::CLOSE), close) }
        </div>
    }
}
