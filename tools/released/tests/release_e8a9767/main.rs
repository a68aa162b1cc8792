//! The second release, commit e8a9767. `paths.rs`, `program.rs` and `links.tsv` are frozen: if they fail, mend the crates.
//!
//! `program.rs` must add its protocol before any test reads the catalogue, so it needs a process of its own.
//! `releases.rs` plays the links.

mod paths;
mod program;
