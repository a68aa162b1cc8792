//! The tests of this crate.

mod answers;
mod arrows;
mod echo;
mod flood;
mod impossible;
mod kv;
mod table;
