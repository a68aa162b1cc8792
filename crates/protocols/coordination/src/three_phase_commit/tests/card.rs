//! What the cards and messages show.

use netsplit_coordination::three_phase_commit::{Op, ThreePhaseCommit};
use netsplit_lab::{Plan, constant, n};

#[test]
fn participants_end_what_a_crashed_coordinator_began() {
    let mut lab = Plan::<ThreePhaseCommit> { link: constant(10), ..Plan::of(&[1, 2]) }.start();
    lab.ask(n(1), Op::Commit { key: "x".into(), value: "1".into() }).run(5);
    assert_eq!(lab.contents(), ["Prepare x=1 (pending) (txn 0)"; 2]);
    assert_eq!(lab.run(35).card(n(1)), "decision not yet (txn 0); yes votes 2 of 2 (n2, n3); acks 0 of 2");
    lab.crash(n(1)).crash(n(3)).run(1_000);
    assert_eq!(lab.card(n(1)), "decision none");
    assert_eq!(lab.card(n(2)), "data x=1; decision commit (txn 0); vote none; takeover none");
    assert_eq!(lab.card(n(3)), "data x=1 (pending); decision unknown (txn 0); vote yes; stage pre-committed");
}
