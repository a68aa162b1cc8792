//! `lab.toml` has the aim and the listed values that the release added to a lab. The site's labs had version 5.

use crate::release_cc23103b::lab::check_levels;
use netsplit_run::lab::LabFile;

#[test]
fn the_labs_of_version_5_keep_their_levels() {
    check_levels(include_str!("labs.tsv"), 5);
}

#[test]
fn its_lab_file_keeps_its_levels() {
    let lab = LabFile::read(include_str!("lab.toml"), None).expect("a lab");
    let [level] = &lab.levels[..] else { panic!("{} levels", lab.levels.len()) };
    assert_eq!(level.additions.requests, ["compact(level in 1..3)"]);
    assert_eq!(Vec::from_iter(level.aims.iter().map(|aim| aim.name())), ["late-answers"]);
}
