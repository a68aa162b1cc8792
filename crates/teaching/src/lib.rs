//! What Netsplit teaches with: lessons, puzzles, notes, practice, theory pages and the course, and the addresses that open them.

pub mod address;
pub mod best_scenarios;
pub mod changed_rule;
mod contents;
pub mod course;
pub mod lesson;
pub mod practice;
pub mod questions;
mod synonyms;
pub mod theory;

pub use contents::PUZZLES;
