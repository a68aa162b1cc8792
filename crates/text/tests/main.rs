//! The tests of this crate.

mod number;
mod sort;
mod text;
mod words;
