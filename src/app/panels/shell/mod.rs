//! The frame of the page: the top bar, the guide, the middle, the left panel, the palette and the help.

pub(super) mod guide;
pub(super) mod help;
mod legend;
pub(super) mod middle;
pub(super) mod moving_picture;
pub(super) mod no_run;
pub(super) mod other_release;
pub(super) mod palette;
pub(super) mod panel_switches;
pub(super) mod picture;
pub(super) mod save;
pub(super) mod share;
pub(super) mod text;
mod title;
pub(super) mod tools;
pub(super) mod top;
