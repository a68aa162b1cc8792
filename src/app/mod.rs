//! The page: one screen with the cluster, the space-time diagram, the inspector and the timeline.
//!
//! Its folders are layers, and each uses only those after it: `panels`, `actions`, `handle`, `stage`, `state`, `browser`.
//! docs/architecture.md lists the subjects that `panels`, `actions` and `state` share.

mod actions;
mod browser;
mod frames;
mod handle;
mod icons;
mod panels;
pub(crate) mod stage;
mod state;

use actions::labs::work;
use actions::playing::run;
use actions::shell::{keyboard, link, view, visit};
use browser::panic_report;
use browser::parts::{self, Download};
use frames::Frames;
use handle::App;
use state::editor::codemirror;
use state::shell::ui::Ui;
use state::shell::{history_entry, settings};

/// Starts the page in the element with the id `app`.
pub fn start() {
    if !browser::has_window() {
        return; // This is the worker's copy of the program.
    }
    panic_report::watch();
    crate::canvas::measure_texts();
    visit::load_scenarios();
    if !parts::is_split() {
        return open();
    }
    wasm_bindgen_futures::spawn_local(async {
        // Otherwise www/boot.js says what has failed.
        if parts::load(Download::Protocol).await {
            open();
        }
    });
}

/// Shows the page.
fn open() {
    let Some(root) = browser::element("app") else { return };
    work::recover();
    let ui = Ui::recalled();
    settings::apply_theme(ui.theme);
    settings::restore_split();
    panic_report::speak(ui.language);
    let run = visit::first_run().expect("the gallery holds a scenario that plays");
    let app = App::new(run, ui);
    app.change(|state| state.run.set_playing(!browser::wants_calm()));
    if visit::is_front_page() {
        visit::welcome(&app);
    }
    view::title(&app);
    visit::open_address(&app);
    if parts::has_tools() {
        actions::lessons::course::resume(&app);
    } else {
        actions::shell::parts::load_rest(&app);
    }
    // Nobody has seen the first run, and it is not the one that the address asks for.
    app.address().borrow_mut().hide_run();
    run::play_if_embedded(&app);
    while let Some(child) = root.first_child() {
        if root.remove_child(&child).is_err() {
            break;
        }
    }
    yew::Renderer::<panels::Page>::with_root_and_props(root.into(), panels::PageProps { app: app.clone() }).render();
    listen(&app);
    run_frames(app);
}

/// What is heard beyond the page's own elements.
fn listen(app: &App) {
    keyboard::listen(app);
    codemirror::listen();
    browser::double_tap::guard();
    panels::listen_for_drops(app);
    let window = browser::window();
    let back = app.clone();
    browser::listen(&window, "popstate", move |_: web_sys::Event| {
        history_entry::forget_refused();
        visit::open_address(&back);
    });
    // The address must hold the run even if the tab is put away before the next frame.
    let away = app.clone();
    browser::listen(&browser::document(), "visibilitychange", move |_: web_sys::Event| {
        if browser::document().hidden() {
            link::save(&away);
            work::put_away(&away);
        }
    });
    let gone = app.clone();
    browser::listen(&window, "pagehide", move |_: web_sys::Event| work::put_away(&gone));
    // Browsers keep the storage of an app more readily.
    let installed = app.clone();
    browser::listen(&window, "appinstalled", move |_: web_sys::Event| work::ask_to_keep(&installed, false));
    let leaving = app.clone();
    browser::listen(&window, "beforeunload", move |event: web_sys::Event| {
        if leaving.state().has_work_at_risk() {
            browser::ask_before_leaving(&event);
        }
    });
    if let Ok(Some(dark)) = window.match_media("(prefers-color-scheme: dark)") {
        let recolour = app.clone();
        browser::listen(&dark, "change", move |_: web_sys::Event| recolour.stage().borrow_mut().recolour());
    }
}

fn run_frames(app: App) {
    let mut frames = Frames::new(app);
    let mut before = None::<f64>;
    browser::on_every_frame(move |time| {
        let wall = before.replace(time).map_or(0.0, |before| time - before);
        frames.next(time, wall);
    });
}
