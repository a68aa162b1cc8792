//! The text operations of the script editor. They are pure functions of a text and a selection, and know no browser.
//! All offsets are in bytes and lie between characters.

pub(crate) mod brackets;
pub(crate) mod completion;
pub(crate) mod files;
pub(crate) mod highlight;
pub(crate) mod history;
pub(crate) mod javascript;
pub(crate) mod lines;
pub(crate) mod search;
pub(crate) mod selected;
