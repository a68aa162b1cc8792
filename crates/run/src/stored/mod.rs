//! The readers and writers of what people store: files, links, and the keys of passed exercises. Only this folder knows their
//! encodings, so the other types of this crate are free to change.

mod exercise_digest;
pub mod file;
pub mod link;

pub use exercise_digest::exercise_digest;
