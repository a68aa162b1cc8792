//! Actions on the page as a whole: its address, its dialogs and its look.

pub(crate) mod dialog;
pub(crate) mod keyboard;
pub(crate) mod link;
pub(crate) mod parts;
pub(super) mod show;
pub(crate) mod site_file;
pub(crate) mod view;
pub(crate) mod visit;
