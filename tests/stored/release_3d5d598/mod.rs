//! The third release, commit 3d5d598. Its links and files here are frozen: if a test fails, mend the crates.

mod course;
mod lesson;
mod saved_run;

#[test]
fn its_links_keep_their_hashes() {
    crate::hashes::check("3d5d598");
}
