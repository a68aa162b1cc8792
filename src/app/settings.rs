//! Display settings that the browser stores between visits: diagram options, theme and divider position.

use super::browser;
use super::ui::Theme;
use crate::draw::{Axis, Showing};
use netsplit_scenario::Session;

/// How a diagram of a run is shown at first: as the last one was, but that the times of a log are made up.
pub(crate) fn showing(session: &dyn Session) -> Showing {
    let logical = session.is_log() || browser::recall("axis").as_deref() == Some("logical");
    Showing {
        axis: if logical { Axis::Logical } else { Axis::Physical },
        vertical: browser::recall("time").as_deref() == Some("down"),
        collapsed: browser::recall("local").as_deref() == Some("collapsed"),
        ..Showing::default()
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

/// The share of the middle that the cluster has, in per cent.
pub(crate) fn split() -> i32 {
    browser::recall("split").and_then(|text| text.parse().ok()).map_or(58, |share: i32| share.clamp(15, 85))
}

/// Moves the divider.
pub(crate) fn set_split(share: i32) -> i32 {
    let share = share.clamp(15, 85);
    browser::set_property("--split-grow", &share.to_string());
    browser::set_property("--split-rest", &(100 - share).to_string());
    browser::remember("split", &share.to_string());
    share
}
