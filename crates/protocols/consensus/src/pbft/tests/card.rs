//! What the cards and messages show.

use netsplit_common::Entry;
use netsplit_common::shared::kv::Op;
use netsplit_consensus::pbft::Pbft;
use netsplit_lab::{Lab, Plan, n};
use netsplit_sim::Manner;

fn writing() -> Lab<Pbft> {
    let mut lab = Plan::of(&[4, 1]).start();
    lab.ask(n(5), Op::Put { key: "x".into(), value: "1".into() });
    lab
}

#[test]
fn cards_count_prepares_and_then_commits() {
    let mut lab = writing();
    assert_eq!(lab.run(15).card(n(1)), "data none; log x=1 (pending); prepares 1 of 3 (n1)");
    assert!(lab.contents().iter().all(|it| it.ends_with(" x=1 (pending) no. 1")), "{:?}", lab.contents());
    assert_eq!(lab.run(20).card(n(2)), "data none; log x=1 (pending); commits 1 of 3 (n2)");
    assert!(lab.contents().contains(&"commit x=1 (pending) no. 1".to_owned()), "{:?}", lab.contents());
    assert!(lab.run(10).card(n(2)).starts_with("data x=1; log x=1; commits 3 of 3"));
    assert_eq!(Pbft::quorums(lab.world()), []);
    assert_eq!(lab.crash(n(2)).card(n(2)), "data x=1; log x=1; commits none");
}

#[test]
fn two_quorums_share_an_honest_replica() {
    let mut lab = writing();
    lab.turn(n(2), Manner::Deceiving).run(35);
    let [one, other] = &Pbft::quorums(lab.world())[..] else { panic!("two quorums") };
    assert_ne!(one.members, other.members);
    assert_eq!((one.members.len(), other.members.len()), (3, 3));
    assert!(one.members.iter().any(|id| other.members.contains(id) && !lab.world().has_lied(*id)));
    assert_eq!(Pbft::quorums(lab.run(100).world()), [], "they no longer matter");
}
