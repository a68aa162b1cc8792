//! The eighth release, commit f0f58da2. Its links and files here are frozen: if a test fails, mend the crates.
//!
//! `tests/e2e/stored.spec.mjs` tests what needs the site's runtime of JavaScript.

mod lab;
mod notes;
mod starts;

#[test]
fn its_links_keep_their_hashes() {
    crate::hashes::check("f0f58da2");
}
