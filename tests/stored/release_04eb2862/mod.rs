//! The seventh release, commit 04eb2862. Its links and files here are frozen: if a test fails, mend the crates.
//!
//! `tests/e2e/stored.spec.mjs` tests what needs the page, or the site's runtime of JavaScript.

mod by_hand;
mod lab;
mod puzzle;
