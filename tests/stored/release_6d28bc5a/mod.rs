//! Version 0.1.8, commit 6d28bc5a. Its links and files here are frozen: if a test fails, mend the crates.
//!
//! The links of the textbook scripts hold `picture logs`, `picture phases`, `moments` and `with majority`. The page's tests
//! open `netsplit-work.json` and `storage.json`, and play the links of the labs.

mod formats;

#[test]
fn its_labs_keep_their_levels() {
    crate::release_cc23103b::lab::check_levels(include_str!("labs.tsv"), 5);
}
