//! Real programs in Rust and Go, and small modules that are made byte by byte.

mod engines;
mod go;
mod modules;
mod node;
mod rust;
