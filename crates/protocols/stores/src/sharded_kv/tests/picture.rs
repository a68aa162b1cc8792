//! What the protocol's own picture shows.

use netsplit_common::Entry;
use netsplit_common::picture::{ArcStyle, Body};
use netsplit_common::shared::kv;
use netsplit_lab::{Plan, n};
use netsplit_sim::NodeId;
use netsplit_stores::sharded_kv::{Config, Op, ShardedKv, View, Whole};

#[test]
fn the_keys_on_the_thick_arcs_move_to_a_node_that_joins() {
    let mut lab = Plan::<ShardedKv>::of(&[3, 1]).config(Config { spares: 1, replicas: 1, ..Config::default() }).start();
    let keys = ["a", "b", "c", "d", "e", "f", "g", "h"];
    for key in keys {
        lab.ask(n(4), Op::Key(kv::Op::Put { key: key.into(), value: "1".into() })).run(200);
    }
    lab.ask(n(3), Op::Whole(Whole::Join {})).run(1_000);
    let holder = |key: &str| {
        let holds = |at: &NodeId| matches!(lab.view(*at), View::Node(node) if node.disk().store.contains_key(key));
        (1..=3).map(n).find(holds).expect("somebody holds it")
    };
    let moved = keys.iter().filter(|key| holder(key) == n(3)).count();
    let mut expected = vec![format!("n3 has joined: {moved} of 8 keys change owners")];
    expected.extend(keys.map(|key| format!("{key}{}", if holder(key) == n(3) { ": n3" } else { "" })));
    for node in 1..=3 {
        let count = keys.iter().filter(|key| holder(key) == n(node)).count();
        expected.push(format!("n{node}: {count} {}", if count == 1 { "key" } else { "keys" }));
    }
    assert!(moved > 0);
    assert_eq!(lab.picture(), expected);

    let Some(Body::Ring(ring)) = ShardedKv::picture(lab.world(), None).map(|it| it.body) else {
        panic!("it is a ring")
    };
    assert!(ring.members.iter().all(|it| it.position.is_none()), "a node with many points stands at none of them");
    for (key, drawn) in keys.into_iter().zip(&ring.keys) {
        let arc = ring.arcs.iter().find(|arc| (drawn.position + ring.size - arc.from - 1) % ring.size < arc.length);
        assert_eq!(arc.expect("arcs cover the circle").style == ArcStyle::Thick, holder(key) == n(3), "{key}");
    }
}

#[test]
fn while_a_node_is_down_the_arrows_are_those_of_a_key_that_it_owns() {
    let mut lab = Plan::<ShardedKv>::of(&[5, 1]).start();
    for key in ["a", "b", "c", "d", "e", "f", "g", "h"] {
        lab.ask(n(6), Op::Key(kv::Op::Put { key: key.into(), value: "1".into() })).run(200);
    }
    lab.crash(n(1));
    let Some(Body::Ring(ring)) = ShardedKv::picture(lab.world(), None).map(|it| it.body) else {
        panic!("it is a ring")
    };
    let stressed: Vec<_> = ring.keys.iter().filter(|key| !key.owners.is_empty()).collect();
    assert!(matches!(stressed[..], [key] if key.owners.contains(&n(1))), "{stressed:?}");
}
