//! Holds the links of a release to their hashes.

use netsplit_scenario::{Progress, Verdict, link, open_link};

/// The releases whose links have hashes to compare, oldest first.
const RELEASES: [&str; 3] = ["e8a9767", "3d5d598", "a5d4e88"];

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
pub fn check(table: &str, release: &str) {
    let age = |name: &str| RELEASES.iter().position(|it| *it == name).expect("a release");
    let corrected: Vec<_> = CORRECTIONS.iter().filter(|(last, ..)| age(last) >= age(release)).collect();
    let page =
        std::fs::read_to_string(concat!(env!("CARGO_MANIFEST_DIR"), "/../../docs/upgrading.md")).expect("the page");
    for (_, protocol, reason) in &corrected {
        assert!(page.contains(&format!("| `{protocol}` | {reason} |")), "docs/upgrading.md lacks {protocol}");
    }
    for line in table.lines() {
        let columns: Vec<&str> = line.split('\t').collect();
        let [name, hash, _exit_status, text] = columns[..] else { panic!("four columns: {line}") };
        let link = link::decode(text).unwrap_or_else(|error| panic!("{name}: {error}"));
        let mut opened = open_link(&link).unwrap_or_else(|error| panic!("{name}: {error}"));
        if corrected.iter().any(|(_, protocol, _)| *protocol == link.scenario.protocol) {
            continue;
        }
        assert_eq!(opened.verdict, Verdict::Verified, "{name}");
        let until = link.scenario.until.max(link.cursor.time);
        while opened.session.advance(until, u32::MAX) == Progress::Violated {}
        assert_eq!(format!("{:016x}", opened.session.hash()), hash, "{name}");
    }
}
