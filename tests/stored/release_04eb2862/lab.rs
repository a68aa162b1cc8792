//! `lab.toml` has every key and aim that the release added to a lab. The site's labs had version 4.

use crate::release_cc23103b::lab::check_levels;
use netsplit_run::lab::LabFile;

#[test]
fn the_labs_of_version_4_keep_their_levels() {
    check_levels(include_str!("labs.tsv"), 4);
}

#[test]
fn its_lab_file_keeps_its_levels() {
    let lab = LabFile::read(include_str!("lab.toml"), None).expect("a lab");
    let [idle, busy] = &lab.levels[..] else { panic!("{} levels", lab.levels.len()) };
    for level in [idle, busy] {
        assert_eq!(level.additions.invariants, ["no-debt=all nodes.balance >= 0"]);
    }
    assert!(idle.additions.requests.is_empty());
    assert_eq!(busy.additions.requests, ["pay(to: node, amount: 1..100)", "audit"]);
    assert_eq!(Vec::from_iter(busy.aims.iter().map(|aim| aim.name())), ["isolation"]);
}
