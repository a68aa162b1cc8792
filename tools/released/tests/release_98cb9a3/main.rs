//! The first release, commit 98cb9a3. `paths.rs`, `program.rs` and `links.tsv` are frozen: if they fail, mend the crates.

mod paths;
mod program;

use netsplit_scenario::{link, open_link};

/// Many protocols behave differently from that release, so the hashes are not compared.
#[test]
fn its_links_open() {
    for line in include_str!("links.tsv").lines() {
        let columns: Vec<&str> = line.split('\t').collect();
        let [name, _hash, _exit_status, text] = columns[..] else { panic!("four columns: {line}") };
        let link = link::decode(text).unwrap_or_else(|error| panic!("{name}: {error}"));
        open_link(&link).unwrap_or_else(|error| panic!("{name}: {error}"));
    }
}
