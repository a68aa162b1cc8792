//! Holds the links of a release to their hashes.

use netsplit_scenario::{Progress, Verdict, link, open_link};

/// The protocols that were corrected after a release, each with what was wrong. Their links must open, but may play another run.
pub type Corrected = [(&'static str, &'static str)];

/// Those that were corrected after the latest release, if that changes one of its links.
pub const LATEST: &Corrected = &[
    ("cache", "readers that had waited three times for a lease all read a slow database"),
    ("chord", "a lookup that was passed to a crashed node was refused"),
];

/// The manual must name each correction. A link holds the hash at its cursor. The table holds the hash at the end of the run,
/// as `netsplit run` prints it.
pub fn check(table: &str, corrected: &Corrected) {
    let page =
        std::fs::read_to_string(concat!(env!("CARGO_MANIFEST_DIR"), "/../../docs/upgrading.md")).expect("the page");
    for (protocol, reason) in corrected {
        assert!(page.contains(&format!("| `{protocol}` | {reason} |")), "docs/upgrading.md lacks {protocol}");
    }
    for line in table.lines() {
        let columns: Vec<&str> = line.split('\t').collect();
        let [name, hash, _exit_status, text] = columns[..] else { panic!("four columns: {line}") };
        let link = link::decode(text).unwrap_or_else(|error| panic!("{name}: {error}"));
        let mut opened = open_link(&link).unwrap_or_else(|error| panic!("{name}: {error}"));
        if corrected.iter().any(|(protocol, _)| *protocol == link.scenario.protocol) {
            continue;
        }
        assert_eq!(opened.verdict, Verdict::Verified, "{name}");
        let until = link.scenario.until.max(link.cursor.time);
        while opened.session.advance(until, u32::MAX) == Progress::Violated {}
        assert_eq!(format!("{:016x}", opened.session.hash()), hash, "{name}");
    }
}
