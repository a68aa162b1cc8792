//! What the cards and messages show.

use netsplit_consensus::multi_paxos::{MultiPaxos, Op};
use netsplit_lab::{Plan, n};

#[test]
fn a_command_is_pending_until_it_is_decided_and_only_acceptors_keep_it_in_a_crash() {
    let mut lab = Plan::<MultiPaxos>::of(&[1, 1, 3]).start();
    lab.run_until(500).ask(n(1), Op::Put { key: "x".into(), value: "1".into() });
    assert_eq!(lab.card(n(1)), "data none; log x=1 (pending)");
    assert_eq!(lab.run(15).card(n(2)), "proposes x=1 (pending); accepts 0 of 2; ballot 1.1");
    assert!(lab.contents().iter().any(|it| it.ends_with("x=1 (pending) slot 1 1.1")));
    assert_eq!(lab.run(50).card(n(1)), "data x=1; log x=1");
    assert_eq!(lab.card(n(2)), "proposes x=1; accepts none; ballot 1.1");
    assert_eq!(lab.crash(n(1)).card(n(1)), "data none; log none");
    assert_eq!(lab.crash(n(3)).card(n(3)), "accepted x=1 (pending); adopted ballot 1.1");
}
