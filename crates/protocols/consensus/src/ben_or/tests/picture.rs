//! What the protocol's own picture shows.

use netsplit_consensus::ben_or::{BenOr, Config};
use netsplit_lab::{Plan, n};

#[test]
fn a_crash_hides_no_coin() {
    let config = Config { inputs: vec![0, 1, 0, 1], ..Config::default() };
    let mut lab = Plan::<BenOr>::of(&[4]).config(config).start();
    let before = lab.run(5_000).picture();
    let coins = |rows: &[String]| rows[1].matches("coin toss").count();
    assert_eq!(coins(&lab.crash(n(4)).picture()), coins(&before));
}

#[test]
fn a_decision_ends_its_row() {
    let mut lab = Plan::<BenOr>::of(&[3]).config(Config { inputs: vec![1], ..Config::default() }).start();
    assert_eq!(lab.run(1_000).picture()[..2], ["Round 1 has decided 1", "n1 votes in round 1: 1 decided"]);
}

#[test]
fn a_bit_that_nobody_has_proposed_is_a_coin() {
    // Any three of these reports lack a majority of all four.
    let config = Config { inputs: vec![0, 1, 0, 1], ..Config::default() };
    let rows = Plan::<BenOr>::of(&[4]).config(config).start().run(5_000).picture();
    let second = rows[1].strip_prefix("n1 votes in round 1: 0 (pending); round 2: ").unwrap();
    assert!(second[1..].starts_with(" (pending) coin toss"), "{second}");
}
