//! Holds the links of a release to their hashes.

use netsplit_run::{Progress, Verdict, link, open_link};
use std::collections::BTreeSet;

/// The releases with the links of their galleries, oldest first. A test must [`check`] each, because a quick run leaves
/// rows to later releases.
const RELEASES: [(&str, &str); 10] = [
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

/// The manual must name each correction. A link holds the hash at its cursor. The table holds the hash at the end of the run,
/// as `netsplit run` prints it.
pub fn check(release: &str) {
    let corrected: Vec<_> = CORRECTIONS.iter().filter(|(last, ..)| age(last) >= age(release)).collect();
    let page =
        std::fs::read_to_string(concat!(env!("CARGO_MANIFEST_DIR"), "/../../docs/upgrading.md")).expect("the page");
    for (_, protocol, reason) in &corrected {
        assert!(page.contains(&format!("| `{protocol}` | {reason} |")), "docs/upgrading.md lacks {protocol}");
    }
    let (_, table) = RELEASES[age(release)];
    let played_elsewhere = rows_left_to_later_releases(release);
    for line in table.lines() {
        let columns: Vec<&str> = line.split('\t').collect();
        let [name, hash, _exit_status, text] = columns[..] else { panic!("four columns: {line}") };
        let link = link::decode(text).unwrap_or_else(|error| panic!("{name}: {error}"));
        if played_elsewhere.contains(line) {
            continue;
        }
        let mut opened = open_link(&link).unwrap_or_else(|error| panic!("{name}: {error}"));
        if release == FIRST || corrected.iter().any(|(_, protocol, _)| *protocol == link.scenario.protocol) {
            continue;
        }
        assert_eq!(opened.verdict, Verdict::Verified, "{name}");
        let until = link.scenario.until.max(link.cursor.time);
        while opened.session.advance(until, u32::MAX) == Progress::Violated {}
        assert_eq!(format!("{:016x}", opened.session.hash()), hash, "{name}");
    }
}

fn age(release: &str) -> usize {
    RELEASES.iter().position(|(name, _)| *name == release).expect("a release")
}

/// A quick run plays a row only for the latest release that has it. That test is the strictest, because the fewest
/// corrections apply to it.
fn rows_left_to_later_releases(release: &str) -> BTreeSet<&'static str> {
    let mut rows = BTreeSet::new();
    if std::env::var_os("NETSPLIT_SAMPLE").is_some() {
        for &(_, table) in &RELEASES[age(release) + 1..] {
            rows.extend(table.lines());
        }
    }
    rows
}
