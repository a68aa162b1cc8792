//! Version 0.2.0, commit 0e7db48c. Its links and files here are frozen: if a test fails, mend the crates.
//!
//! `tests/e2e/stored.spec.mjs` plays `emptied.toml` and the links of the labs, because they need the site's runtime of JavaScript.
//! The page's unit tests open `netsplit-work.json` and `storage.json`. `../scripts` has a link of version 4 for each of its scripts.

mod formats;

#[test]
fn its_labs_keep_their_levels() {
    crate::release_cc23103b::lab::check_levels(include_str!("labs.tsv"), 5);
}
