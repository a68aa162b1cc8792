//! The page: one screen with the cluster, the space-time diagram, the inspector and the timeline.

mod actions;
mod address;
mod best_scenarios;
mod breakpoints;
pub(crate) mod browser;
mod builder;
mod check_results;
mod command;
mod comparison_state;
mod consistency_state;
mod context_actions;
mod describe;
mod dispatch;
mod drafts;
mod editing;
mod editor_state;
mod exam;
mod executed;
mod exercise_origin;
mod exercise_runner;
mod failure;
mod file_errors;
mod finder;
mod frames;
mod front_page;
mod handle;
mod hunt_state;
mod icons;
mod import;
mod keyboard;
mod lab;
mod lesson_action;
mod lesson_end;
mod lesson_state;
mod metrics_state;
mod open_lab;
mod opened_find;
mod panels;
mod programs;
mod progress;
mod puzzle_state;
mod releases;
mod replaced_run;
mod retest_state;
mod rule_trial;
mod run_code;
mod run_picture;
mod settings;
mod site_cache;
mod site_files;
mod stage;
mod state;
mod theory;
mod theory_views;
mod thumbnails;
mod ui;
mod variables;
mod verdict_state;
mod why;
mod work;
mod worker_client;
mod worker_pool;

use actions::{link, view, visit};
use frames::Frames;
use handle::App;
use ui::Ui;

/// Starts the page in the element with the id `app`.
pub fn start() {
    if !browser::has_window() {
        return; // This is the worker's copy of the program.
    }
    failure::watch();
    visit::load_scenarios();
    open();
}

/// Shows the page.
fn open() {
    let Some(root) = browser::element("app") else { return };
    let ui = Ui::recalled();
    settings::apply_theme(ui.theme);
    settings::restore_split();
    failure::speak(ui.language);
    let lab = visit::first_run().expect("the gallery holds a scenario that plays");
    let app = App::new(lab, ui);
    app.change(|state| state.lab.set_playing(!browser::wants_calm()));
    if visit::is_front_page() {
        visit::welcome(&app);
    }
    view::title(&app);
    visit::open_address(&app);
    if address::is_embedded() {
        // Whoever reads the page around it sees the run play. Browsers give no frames to what is out of sight.
        app.change(|state| state.lab.set_playing(!browser::wants_calm()));
    }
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
    editing::codemirror::listen();
    panels::listen_for_drops(app);
    let window = browser::window();
    let back = app.clone();
    browser::listen(&window, "popstate", move |_: web_sys::Event| visit::open_address(&back));
    // The address must hold the run even if the tab is put away before the next frame.
    let away = app.clone();
    browser::listen(&browser::document(), "visibilitychange", move |_: web_sys::Event| {
        if browser::document().hidden() {
            link::save(&away);
        }
    });
    let leaving = app.clone();
    browser::listen(&window, "beforeunload", move |event: web_sys::Event| {
        if leaving.state().drafts.are_at_risk() {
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
