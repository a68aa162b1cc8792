//! The eighth release, commit f0f58da2. Its links and files here are frozen: if a test fails, mend the crates.
//!
//! `tests/e2e/stored.spec.mjs` tests what needs the site's runtime of JavaScript.

mod lab;
mod notes;
mod starts;
