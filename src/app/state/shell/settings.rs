//! Display settings that the browser stores between visits: diagram options, theme and the positions of dividers.

use super::ui::Theme;
use crate::app::browser;
use crate::app::state::playing::run::CurrentRun;
use netsplit_draw::{Axis, Showing};
use netsplit_run::{Capabilities, Session};

/// How a diagram of a run is shown at first: as the last one was, but that the times of a log are made up.
pub(crate) fn showing(session: &dyn Session) -> Showing {
    let has_physical_time = Capabilities::of(session.scenario()).has_physical_time;
    let logical = !has_physical_time || browser::recall("axis").as_deref() == Some("logical");
    Showing {
        axis: if logical { Axis::Logical } else { Axis::Physical },
        vertical: browser::recall("time").as_deref() == Some("down"),
        collapsed: browser::recall("local").as_deref() == Some("collapsed"),
        ..Showing::default()
    }
}

/// The text of a lesson or a note speaks of the diagram that its author saw. So the person's settings wait while one is
/// shown, and come back afterwards.
pub(crate) fn follow_author(run: &mut CurrentRun, has_author: bool) {
    if std::mem::replace(&mut run.has_authors_diagram, has_author) != has_author {
        let wanted = if has_author { Showing::default() } else { showing(run.session()) };
        run.showing.axis = wanted.axis;
        run.showing.vertical = wanted.vertical;
        run.showing.collapsed = wanted.collapsed;
    }
}

/// Puts a theme on the page.
pub(crate) fn apply_theme(theme: Theme) {
    let name = match theme {
        Theme::System => None,
        Theme::Light => Some("light"),
        Theme::Dark => Some("dark"),
    };
    browser::set_root_attribute("data-theme", name);
}

/// The cluster's share until somebody moves the divider.
const USUAL_SPLIT: i32 = 76;
/// The first release stored this share at every start, so it says nothing of what anybody chose.
const UNCHOSEN_SPLIT: i32 = 58;

fn chosen_split() -> Option<i32> {
    let share: i32 = browser::recall("split")?.parse().ok()?;
    (share != UNCHOSEN_SPLIT).then(|| share.clamp(15, 85))
}

/// The share of the middle that the cluster has, in per cent.
pub(crate) fn split() -> i32 {
    chosen_split().unwrap_or(USUAL_SPLIT)
}

/// Puts the dividers where the person left them.
pub(crate) fn restore_split() {
    if let Some(share) = browser::recall("editor").and_then(|share| share.parse().ok()) {
        move_editor_edge(share);
    }
    apply_split(split());
    browser::set_root_attribute("data-split", chosen_split().map(|_| ""));
}

/// Moves the divider. The cluster may then be smaller than a third of the window.
pub(crate) fn move_split(share: i32) -> i32 {
    let share = if share == UNCHOSEN_SPLIT { share + 1 } else { share.clamp(15, 85) };
    browser::remember("split", &share.to_string());
    browser::set_root_attribute("data-split", Some(""));
    apply_split(share);
    share
}

fn apply_split(share: i32) {
    browser::set_property("--split-grow", &share.to_string());
    browser::set_property("--split-rest", &(100 - share).to_string());
}

/// Gives the editor a share of the window's width, in per cent. The style sheet leaves room for the other panels.
pub(crate) fn move_editor_edge(share: i32) {
    let share = share.clamp(15, 85);
    browser::remember("editor", &share.to_string());
    browser::set_property("--editor-width", &format!("{share}vw"));
}
