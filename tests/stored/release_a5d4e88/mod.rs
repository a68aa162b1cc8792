//! The fourth release, commit a5d4e88. Its links and files here are frozen: if a test fails, mend the crates.
//!
//! JavaScript runs only with a built site, so `tests/e2e/stored.spec.mjs` tests the other files of this folder.

mod lab;
