//! What the cards and messages show.

use netsplit_common::shared::kv;
use netsplit_lab::{Plan, n};
use netsplit_stores::sharded_kv::{Config, Op, ShardedKv, View};

#[test]
fn only_the_owners_of_a_key_show_it() {
    let mut lab = Plan::<ShardedKv>::of(&[5, 1]).config(Config { spares: 0, ..Config::default() }).start();
    lab.ask(n(6), Op::Key(kv::Op::Put { key: "x".into(), value: "1".into() }));
    assert!(lab.contents().contains(&"Request x=1".to_owned()));
    let View::Node(first) = lab.run(300).view(n(1)) else { panic!("n1 is a node") };
    let owners = first.ring().owners("x");
    for node in (1..=5).map(n) {
        let data = if owners.contains(&node) { "x=1" } else { "none" };
        assert_eq!(lab.crash(node).card(node), format!("data {data}; members 5 n1 n2 n3 n4 n5"));
    }
}
