//! Searches for a run that fails or that meets a condition. docs/searching.md says what the results prove.
//!
//! A [`hunt`] plays whole runs on the simulated network and uses their coverage to choose the next. An exploration of
//! the state [`space`] visits every order of events within bounds.
//!
//! Neither depends on a particular protocol or reads a clock: the caller runs one turn at a time and decides when to
//! stop. Only [`space::shared`] starts threads, and only on request.

pub mod grade;
pub mod hunt;
mod idle;
pub mod retest;
pub mod shrink;
pub mod space;
pub mod sweep;
pub mod unreached;

pub use idle::{idle_warnings, why_change_is_unknown};
