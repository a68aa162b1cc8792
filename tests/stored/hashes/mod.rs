//! Holds the links of every release's gallery to their hashes.
//!
//! Most rows are the same in many releases. Each is played once, for the latest release that has it. That is the strictest
//! check, because the fewest corrections apply to it.

use netsplit_run::{Progress, Verdict, link, open_link};
use std::collections::BTreeSet;

/// The releases with the links of their galleries, oldest first.
const RELEASES: [(&str, &str); 11] = [
    ("98cb9a3", include_str!("../release_98cb9a3/links.tsv")),
    ("e8a9767", include_str!("../release_e8a9767/links.tsv")),
    ("3d5d598", include_str!("../release_3d5d598/links.tsv")),
    ("a5d4e88", include_str!("../release_a5d4e88/links.tsv")),
    ("d882ccc5", include_str!("../release_d882ccc5/links.tsv")),
    ("cc23103b", include_str!("../release_cc23103b/links.tsv")),
    ("04eb2862", include_str!("../release_04eb2862/links.tsv")),
    ("f0f58da2", include_str!("../release_f0f58da2/links.tsv")),
    ("620726b2", include_str!("../release_620726b2/links.tsv")),
    ("6d28bc5a", include_str!("../release_6d28bc5a/links.tsv")),
    ("0e7db48c", include_str!("../release_0e7db48c/links.tsv")),
];

/// Many protocols behave differently from this release, so its hashes are not compared.
const FIRST: &str = "98cb9a3";

/// The corrections that change links of a release: the last release with the fault, the protocol, and what was wrong. Such links
/// must open, but may play another run.
const CORRECTIONS: &[(&str, &str, &str)] = &[
    ("e8a9767", "load-balancer", "a health check was given up before its answer could arrive"),
    ("e8a9767", "region-kv", "late messages, late splits and snapshots lost writes, or left a region without a leader"),
    ("e8a9767", "routing", "routers forgot a restarted router that repeated its old advertisement"),
    ("3d5d598", "cache", "readers that had waited three times for a lease all read a slow database"),
    ("3d5d598", "chord", "a lookup that was passed to a crashed node was refused"),
];

#[test]
fn the_links_of_the_latest_release_keep_their_hashes() {
    let [.., (release, table)] = RELEASES;
    for row in table.lines() {
        check(release, row);
    }
}

#[test]
fn the_links_that_only_earlier_releases_have_keep_their_hashes() {
    let [earlier @ .., (_, latest)] = RELEASES;
    let mut played = BTreeSet::from_iter(latest.lines());
    for (release, table) in earlier.into_iter().rev() {
        for row in table.lines() {
            if played.insert(row) {
                check(release, row);
            }
        }
    }
}

#[test]
fn the_manual_names_each_correction() {
    let page =
        std::fs::read_to_string(concat!(env!("CARGO_MANIFEST_DIR"), "/../../docs/upgrading.md")).expect("the page");
    for (_, protocol, reason) in CORRECTIONS {
        assert!(page.contains(&format!("| `{protocol}` | {reason} |")), "docs/upgrading.md lacks {protocol}");
    }
}

/// A link holds the hash at its cursor. The row holds the hash at the end of the run, as `netsplit run` prints it.
fn check(release: &str, row: &str) {
    let columns: Vec<&str> = row.split('\t').collect();
    let [name, hash, _exit_status, text] = columns[..] else { panic!("four columns: {row}") };
    let link = link::decode(text).unwrap_or_else(|error| panic!("{name} of {release}: {error}"));
    let mut opened = open_link(&link).unwrap_or_else(|error| panic!("{name} of {release}: {error}"));
    let is_corrected =
        CORRECTIONS.iter().any(|(last, protocol, _)| age(last) >= age(release) && *protocol == link.scenario.protocol);
    if release == FIRST || is_corrected {
        return;
    }
    assert_eq!(opened.verdict, Verdict::Verified, "{name} of {release}");
    let until = link.scenario.until.max(link.cursor.time);
    while opened.session.advance(until, u32::MAX) == Progress::Violated {}
    assert_eq!(format!("{:016x}", opened.session.hash()), hash, "{name} of {release}");
}

fn age(release: &str) -> usize {
    RELEASES.iter().position(|(name, _)| *name == release).expect("a release")
}
