//! The first release, commit 98cb9a3. `paths.rs`, `program.rs` and `links.tsv` are frozen: if they fail, mend the crates.

mod paths;
mod program;

#[test]
fn its_links_open() {
    crate::hashes::check("98cb9a3");
}
