//! The second release, commit e8a9767. `paths.rs`, `program.rs` and `links.tsv` are frozen: if they fail, mend the crates.

#[path = "../hashes/mod.rs"]
mod hashes;
mod paths;
mod program;

/// The protocols that were corrected before the next release.
const CORRECTED: &hashes::Corrected = &[
    ("load-balancer", "a health check was given up before its answer could arrive"),
    ("region-kv", "late messages, late splits and snapshots lost writes, or left a region without a leader"),
    ("routing", "routers forgot a restarted router that repeated its old advertisement"),
];

#[test]
fn its_links_keep_their_hashes() {
    program::register();
    hashes::check(include_str!("links.tsv"), &[CORRECTED, hashes::LATEST].concat());
}
