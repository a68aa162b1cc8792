//! The ninth release, commit 620726b2. Its links and files here are frozen: if a test fails, mend the crates.
//!
//! `course.toml` names every chapter. `tests/e2e/stored.spec.mjs` opens them, and plays the links of the labs.

mod notes;

#[test]
fn its_labs_keep_their_levels() {
    crate::release_cc23103b::lab::check_levels(include_str!("labs.tsv"), 5);
}
