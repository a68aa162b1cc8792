//! The second release, commit e8a9767. `paths.rs`, `program.rs` and `links.tsv` are frozen: if they fail, mend the crates.

mod paths;
mod program;

use netsplit_scenario::{Progress, Verdict, link, open_link};

/// A link holds the hash at its cursor. The table holds the hash at the end of the run, as `netsplit run` prints it.
#[test]
fn its_links_keep_their_hashes() {
    program::register();
    for line in include_str!("links.tsv").lines() {
        let columns: Vec<&str> = line.split('\t').collect();
        let [name, hash, _exit_status, text] = columns[..] else { panic!("four columns: {line}") };
        let link = link::decode(text).unwrap_or_else(|error| panic!("{name}: {error}"));
        let mut opened = open_link(&link).unwrap_or_else(|error| panic!("{name}: {error}"));
        assert_eq!(opened.verdict, Verdict::Verified, "{name}");
        let until = link.scenario.until.max(link.cursor.time);
        while opened.session.advance(until, u32::MAX) == Progress::Violated {}
        assert_eq!(format!("{:016x}", opened.session.hash()), hash, "{name}");
    }
}
