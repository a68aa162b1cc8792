//! What Netsplit teaches with, as data and rules without a user interface. The page and the command both use it.
//!
//! [`lesson`] plays lessons, puzzles and notes; `netsplit-run` reads their files. [`practice`] makes problems and judges their
//! answers, and [`theory`] has the pages on impossibility results. The [`course`] puts them all in order, an [`address`] opens
//! one, and [`questions`] finds one by a reader's words.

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
