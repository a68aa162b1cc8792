//! Changes the theme, the language, the title and the diagram's options.

use crate::app::browser::{self, panic_report};
use crate::app::handle::App;
use crate::app::state::shell::settings::apply_theme;
use crate::app::state::shell::ui::{Small, Theme};
use crate::locale::Language;
use netsplit_draw::{Axis, Showing};
use netsplit_run::link::Diagram;
use netsplit_sim::NodeId;
use netsplit_teaching::address::Address;

/// Shows the diagram in another way, which the browser remembers as far as it suits any run.
pub(crate) fn show(app: &App, change: impl FnOnce(&mut Showing)) {
    let before = app.state().run.showing.clone();
    let showing = app.change(|state| {
        change(&mut state.run.showing);
        state.ui.show_diagram(Diagram::SpaceTime);
        state.run.showing.clone()
    });
    // Only what has changed is the person's choice. The rest may be a lesson's.
    if showing.vertical != before.vertical {
        browser::remember("time", if showing.vertical { "down" } else { "onward" });
    }
    if showing.collapsed != before.collapsed {
        browser::remember("local", if showing.collapsed { "collapsed" } else { "each" });
    }
    if showing.axis != before.axis && app.state().run.capabilities().has_physical_time {
        browser::remember("axis", if showing.axis == Axis::Logical { "logical" } else { "physical" });
    }
}

/// Leaves a node out of the diagram, or shows it again.
pub(crate) fn turn_node(app: &App, node: NodeId) {
    show(app, |_| ());
    app.change(|state| {
        state.ui.menu = None;
        state.run.hold(false);
        let nodes = state.run.session().names().len();
        state.run.showing.turn_node(node, nodes);
    });
}

/// Chooses a theme.
pub(crate) fn set_theme(app: &App, theme: Theme) {
    apply_theme(theme);
    let name = match theme {
        Theme::System => "system",
        Theme::Light => "light",
        Theme::Dark => "dark",
    };
    browser::remember("theme", name);
    app.stage().borrow_mut().recolour();
    app.change_ui(|ui| ui.theme = theme);
}

/// Chooses a language.
pub(crate) fn set_language(app: &App, language: Language) {
    browser::remember("language", language.tag());
    panic_report::speak(language);
    app.change_ui(|ui| ui.language = language);
    title(app);
}

/// The page's title and language follow the run and the person.
pub(crate) fn title(app: &App) {
    let state = app.state();
    let is_worksheet = app.address().borrow().is_worksheet();
    let title = if is_worksheet { app.say(Address::Worksheet.kind()) } else { state.guide_title() };
    let is_open = is_worksheet || !app.address().borrow().is_unanswered();
    browser::document().set_title(&if is_open { format!("{title} – Netsplit") } else { "Netsplit".to_owned() });
    browser::set_root_attribute("lang", Some(state.ui.language.tag()));
}

/// Brings the picture into view. On a phone, the editor's tab hides it.
pub(crate) fn uncover_picture(app: &App) {
    app.change_ui(|ui| {
        ui.uncover_run();
        ui.small = Small::SpaceTime;
    });
}
