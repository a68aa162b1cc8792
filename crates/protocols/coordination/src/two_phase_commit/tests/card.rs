//! What the cards and messages show.

use netsplit_coordination::two_phase_commit::{Op, TwoPhaseCommit};
use netsplit_lab::{Plan, constant, n};

#[test]
fn a_write_is_dashed_until_the_decision_arrives() {
    let mut lab = Plan::<TwoPhaseCommit> { link: constant(10), ..Plan::of(&[1, 2]) }.start();
    lab.ask(n(1), Op::Commit { key: "x".into(), value: "1".into() }).run(15);
    assert_eq!(lab.contents(), ["Yes yes, (txn 0)"; 2]);
    assert_eq!(lab.card(n(1)), "decision not yet (txn 0); yes votes 0 of 2; acks none");
    assert_eq!(lab.card(n(2)), "data x=1 (pending); decision unknown (txn 0); vote yes; locked x for 5 ms");
    lab.crash(n(3)).run(30);
    assert_eq!(lab.card(n(1)), "decision commit (txn 0); yes votes 2 of 2 (n2, n3); acks 1 of 2 (n2)");
    assert_eq!(lab.card(n(3)), "data x=1 (pending); decision unknown (txn 0); vote yes");
    assert_eq!(lab.crash(n(2)).card(n(2)), "data x=1; decision commit (txn 0); vote none");
    assert_eq!(lab.crash(n(1)).card(n(1)), "decision commit (txn 0)");
}
