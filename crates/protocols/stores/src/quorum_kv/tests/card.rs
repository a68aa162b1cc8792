//! What the cards and messages show.

use netsplit_common::Entry;
use netsplit_lab::{Plan, n};
use netsplit_sim::Span;
use netsplit_stores::quorum_kv::{Config, Level, Op, QuorumKv};

#[test]
fn a_stale_read_is_answered_by_a_node_outside_the_write_quorum() {
    let put = |value: &str| Op::Put { key: "x".into(), value: value.into() };
    let config =
        Config { read: Level::One, write: Level::Quorum, hints: false, compare: Span::ZERO, ..Config::default() };
    let mut lab = Plan::<QuorumKv>::of(&[3, 2]).config(config).start();
    lab.ask(n(5), put("1"));
    assert_eq!(
        (lab.card(n(5)), lab.contents()),
        ("replies 0 of 2".to_owned(), vec!["Write x=1 [0 1] n4 n5".to_owned(); 3])
    );
    lab.run(50).together(&[n(1), n(4)]).ask(n(5), put("2")).run(50).ask(n(4), Op::Get { key: "x".into() }).run(21);
    let [stored, answered] = &QuorumKv::quorums(lab.world())[..] else { panic!("two quorums") };
    assert_eq!((stored.members.len(), stored.members.contains(&n(1)), &answered.members), (2, false, &vec![n(1)]));
    assert_eq!(lab.card(n(2)), "data x=2; hints none; version [0 2] n4 n5");
    assert_eq!(QuorumKv::quorums(lab.crash(n(2)).world())[0].members, [n(2), n(3)], "a crashed node still stores it");
    assert_eq!(lab.crash(n(1)).card(n(1)), "data x=1; hints none; version [0 1] n4 n5");
}
