//! `comparison.link` has three branches of `raft/calm`. Branch 0 has no fault. At 1 s, branch 1 crashes the leader n1,
//! and branch 2 the follower n2. The link plays branch 2, and compares it with branch 1.

use netsplit_analysis::compare::Comparison;
use netsplit_run::{Link, Verdict, link, open_link};
use netsplit_sim::{Intervention, NodeId, Span, Target, Time};

fn decoded() -> Link {
    link::decode(include_str!("comparison.link")).expect("a link")
}

#[test]
fn its_comparison_keeps_its_branches() {
    let link = decoded();
    assert_eq!(link.branches.current(), 2);
    assert_eq!(link.view.compared, Some(1));

    let [calm, leader, follower] = link.branches.all() else { panic!("{:?}", link.branches) };
    assert!(calm.deeds.is_empty());
    for (branch, node) in [(leader, 0), (follower, 1)] {
        let [crash] = &branch.deeds[..] else { panic!("{branch:?}") };
        assert_eq!(branch.parent, Some(0));
        assert_eq!(crash.when.at, Time::ZERO + Span::secs(1));
        assert_eq!(crash.what, Intervention::crash(Target::Node(NodeId(node))));
    }
}

#[test]
fn both_runs_of_its_comparison_keep_their_hashes() {
    let link = decoded();
    let opened = open_link(&link).expect("it opens");
    assert_eq!(opened.verdict, Verdict::Verified);
    let played = opened.session;
    let compared = link.branches.get(1).expect("branch 1").play(&*played).expect("it plays");
    assert_eq!((played.cursor().events, played.hash()), (890, 0x6582_b9ac_f40d_2272));
    assert_eq!((compared.cursor().events, compared.hash()), (880, 0x7f45_e900_8088_d5a7));

    let parting = Comparison::of(&*played, &*compared).parting().expect("the runs differ");
    assert_eq!(parting.at, Time::ZERO + Span::secs(1));
}
