//! The third release, commit 3d5d598. `links.tsv` is frozen: if it fails, mend the crates.

#[path = "../hashes/mod.rs"]
mod hashes;

#[test]
fn its_links_keep_their_hashes() {
    hashes::check(include_str!("links.tsv"), hashes::LATEST);
}
