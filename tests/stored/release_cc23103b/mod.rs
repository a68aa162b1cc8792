//! The sixth release, commit cc23103b. Its links and files here are frozen: if a test fails, mend the crates.
//!
//! `tests/e2e/stored.spec.mjs` tests what needs the site's runtime of JavaScript.

pub mod lab;
