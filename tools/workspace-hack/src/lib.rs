//! No code: only Cargo.toml counts.
//!
//! Cargo gives a dependency the features that the chosen packages ask for. With one feature more, it compiles that dependency
//! again, and all our crates above it. So xtask adds this package to every native build of tests.
