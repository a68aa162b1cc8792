//! The fifth release, commit d882ccc5. Its links and files here are frozen: if a test fails, mend the crates.
//!
//! `tests/e2e/stored.spec.mjs` tests what needs the page, or the site's runtime of JavaScript.

mod comparison;
pub mod lab;
