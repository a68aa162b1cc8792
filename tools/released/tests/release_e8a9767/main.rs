//! The second release, commit e8a9767. `paths.rs`, `program.rs` and `links.tsv` are frozen: if they fail, mend the crates.

#[path = "../hashes/mod.rs"]
mod hashes;
mod paths;
mod program;

#[test]
fn its_links_keep_their_hashes() {
    program::register();
    hashes::check(include_str!("links.tsv"), "e8a9767");
}
