//! The readers and writers of what people store: files, links, and the keys of passed exercises. Only this folder knows their
//! encodings, so the other types of this crate are free to change.

pub(crate) mod config;
mod exercise_digest;
pub mod file;
pub mod link;
mod migrations;

pub use exercise_digest::exercise_digest;
pub use migrations::is_earlier_exam;
