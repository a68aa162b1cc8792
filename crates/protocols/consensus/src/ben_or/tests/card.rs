//! What the cards and messages show.

use netsplit_consensus::ben_or::{BenOr, Config, Op};
use netsplit_lab::{Plan, n};
use netsplit_sim::Span;

#[test]
fn a_process_counts_reports_and_keeps_its_decision_in_a_crash() {
    let config = Config { inputs: vec![1], begin: (Span::secs(9), Span::secs(9)), ..Config::default() };
    let mut lab = Plan::<BenOr>::of(&[3]).config(config).start();
    lab.ask(n(1), Op::Begin {});
    assert_eq!(lab.card(n(1)), "bit 1 (pending); reports 1 (pending) ×1; proposals none; heard 1 of 2 (n1)");
    assert_eq!(lab.contents(), ["Report 1 1 (pending) round 1"; 2]);
    assert_eq!(lab.run(200).crash(n(1)).card(n(1)), "decided 1 in round 1; reports none; proposals none; heard none");
}
