//! `lab.toml` has every key and aim that the release added to a lab. The site's labs had version 3.

use crate::release_d882ccc5::lab::of_site;
use netsplit_run::lab::{LabFile, Origin, origin};
use netsplit_run::link;

#[test]
fn the_labs_of_version_3_keep_their_levels() {
    check_levels(include_str!("labs.tsv"), 3);
}

/// Each link of the table holds the whole file of its lab. Browsers keep passed levels under its digest.
pub fn check_levels(table: &str, version: u32) {
    let rows: Vec<&str> = table.lines().collect();
    assert_eq!(rows.len(), 10);
    for row in rows {
        let columns: Vec<&str> = row.split('\t').collect();
        let [name, _hash, _exit_status, text] = columns[..] else { panic!("four columns: {row}") };
        let link = link::decode(text).unwrap_or_else(|error| panic!("{name}: {error}"));
        let Some(Origin::Text(written)) = origin(&link.scenario) else { panic!("{name} holds no lab") };
        assert_eq!(
            of_site(&format!("{name}@{version}")).exam_digest(),
            LabFile::read(written, None).expect("a lab").exam_digest(),
            "{name}@{version} has other levels: see `VERSION` in crates/run/src/lab/origin.rs"
        );
    }
}

#[test]
fn its_lab_file_keeps_its_levels() {
    let lab = LabFile::read(include_str!("lab.toml"), None).expect("a lab");
    let [early_end, aimed] = &lab.levels[..] else { panic!("{} levels", lab.levels.len()) };
    assert!(early_end.options.test.strict);
    assert_eq!(early_end.options.test.requests_until, Some(1_000_000));
    assert_eq!(Vec::from_iter(aimed.aims.iter().map(|aim| aim.name())), ["points", "handovers", "races"]);
}
