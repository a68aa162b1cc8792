//! The page: one screen with the cluster, the space-time diagram, the inspector and the time line.

mod actions;
mod address;
mod author;
mod beside;
pub(crate) mod browser;
mod clerk;
mod command;
mod crew;
mod desk;
mod dispatch;
mod earlier;
mod examiner;
mod failure;
mod finder;
mod frames;
mod gauge;
mod hunters;
mod icons;
mod import;
mod jury;
mod keyboard;
mod lab;
mod offer;
mod panels;
mod portraits;
mod quest;
mod settings;
mod stage;
mod state;
mod tables;
mod telling;
mod theory;
mod tutor;
mod ui;
mod why;

use crate::locale::Language;
use actions::{link, view, visit};
use desk::Desk;
use frames::Frames;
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
    settings::wear(ui.theme);
    settings::set_split(settings::split());
    failure::speak(ui.language == Language::Zh);
    let new = visit::is_first();
    let lab = visit::first_run().expect("the gallery holds a scenario that plays");
    let desk = Desk::new(lab, ui);
    desk.change(|state| state.lab.set_playing(!browser::wants_calm()));
    if new {
        visit::welcome(&desk);
    }
    view::title(&desk);
    visit::heed_address(&desk);
    if address::is_embedded() {
        // Whoever reads the page around it sees the run play. Browsers give no frames to what is out of sight.
        desk.change(|state| state.lab.set_playing(!browser::wants_calm()));
    }
    while let Some(child) = root.first_child() {
        if root.remove_child(&child).is_err() {
            break;
        }
    }
    yew::Renderer::<panels::Page>::with_root_and_props(root.into(), panels::PageProps { desk: desk.clone() }).render();
    listen(&desk);
    run_frames(desk);
}

/// What is heard beyond the page's own elements.
fn listen(desk: &Desk) {
    keyboard::listen(desk);
    panels::heed_drops(desk);
    let window = browser::window();
    let back = desk.clone();
    browser::listen(&window, "popstate", move |_: web_sys::Event| visit::heed_address(&back));
    // The address must hold the run even if the tab is put away before the next frame.
    let away = desk.clone();
    browser::listen(&browser::document(), "visibilitychange", move |_: web_sys::Event| {
        if browser::document().hidden() {
            link::save(&away);
        }
    });
    if let Ok(Some(dark)) = window.match_media("(prefers-color-scheme: dark)") {
        let recolour = desk.clone();
        browser::listen(&dark, "change", move |_: web_sys::Event| recolour.stage().borrow_mut().recolour());
    }
}

fn run_frames(desk: Desk) {
    let mut frames = Frames::new(desk);
    let mut before = None::<f64>;
    browser::on_every_frame(move |time| {
        let wall = before.replace(time).map_or(0.0, |before| time - before);
        frames.next(time, wall);
    });
}
