//! Searches for a run that fails or that meets a condition. docs/searching.md says what the results prove.
//!
//! A [`sweep`] plays one run for each seed. A [`hunt`] uses the coverage of its runs to choose the next. An exploration of the
//! state [`space`] visits every order of events within bounds. [`shrink`] reduces a find to what its failure needs, [`retest`]
//! tries it on changed code, and [`grade`] searches an answer to an exercise or a lab for failures.
//!
//! No search depends on a particular protocol or reads a clock: the caller decides when to stop. Only sweeps and
//! [`space::shared`] start threads, and only on request.

pub mod grade;
pub mod hunt;
mod idle;
pub mod retest;
pub mod shrink;
pub mod space;
pub mod sweep;
pub mod unreached;

pub use idle::{idle_warnings, why_change_is_unknown};
