//! What the cards and messages show.

use netsplit_common::shared::kv;
use netsplit_lab::{Plan, n};
use netsplit_systems::region_kv::{Op, RegionKv};

#[test]
fn a_write_is_seen_in_raft_and_then_on_the_disks_of_its_region() {
    let mut lab = Plan::<RegionKv>::of(&[3, 3, 1]).start();
    lab.run(1_000).ask(n(7), Op::Key(kv::Op::Put { key: "x".into(), value: "1".into() }));
    assert!((0..200).any(|_| lab.run(5).contents().iter().any(|it| it.contains("AppendEntries x=1 (pending)"))));
    assert!(lab.run(1_000).card(n(1)).contains("data x=1;"));
    assert!(lab.crash(n(1)).card(n(1)).starts_with("leads none; data x=1;"));
}
