//! Runs in which an invariant must fail.

use super::*;
use netsplit_systems::region_kv::{Answer, Bug, Request};
use std::sync::Arc;

fn one_region() -> Config {
    Config { splits: Vec::new(), balance: false, ..Config::default() }
}

fn leader(cluster: &Cluster) -> u16 {
    STORES.into_iter().find(|store| cluster.role(*store) == "leader").expect("a store leads")
}

#[test]
pub fn a_name_that_is_used_for_two_regions_leaves_keys_in_none() {
    let mut cluster = plan(Config { split_size: 2, ..one_region() }).misreading(|_, msg| {
        if let Msg::Order(Order::Split { new, .. }) = msg {
            *new = 9;
        }
    });
    cluster.run(500);
    for key in ["a", "b", "c", "d", "e", "f"] {
        cluster.ask(C1, put(key, "1")).run(300);
    }
    let said = cluster.run_until_violated("one-region", 2_000);
    assert!(said[0].ends_with("in no region"), "{said:?}");
}

#[test]
pub fn a_leader_whose_clock_is_far_too_slow_keeps_its_lease_too_long() {
    let election_timeout = (Span::secs(1), Span::millis(1_100));
    let mut cluster = plan(Config { election_timeout, ..one_region() }).start();
    // A read wakes the region, and renews the lease.
    cluster.run(3_000).ask(C1, get("k1")).run(100);
    let old = leader(&cluster);
    for store in STORES {
        cluster.apply(Intervention::Clock(NodeId(store).into(), 0, if store == old { -500_000 } else { 500_000 }));
    }
    cluster.together(&[old]).run_until_violated("one-lease", 4_000);
}

#[test]
pub fn a_region_that_splits_and_merges_in_turn_does_not_settle() {
    // The driver takes every whole region for large, and every part for empty. The client's requests are steady.
    let mut cluster = plan(Config { split_size: 8, ..one_region() }).misreading(|_, msg| {
        let Msg::Report { held } = msg else { return };
        for held in held.iter_mut() {
            let whole = held.region.start.is_empty() && held.region.end.is_none();
            held.leads.iter_mut().for_each(|(_, load)| load.keys = if whole { 9 } else { 0 });
        }
    });
    cluster.run(500).ask(C1, put("a", "1"));
    for _ in 0..40 {
        cluster.ask(C1, put("z", "1")).run(500);
    }
    assert_eq!(cluster.violations(), ["balance-settles"]);
}

#[test]
pub fn a_read_of_a_version_that_is_too_new_is_no_snapshot() {
    let mut cluster = plan(Config::default()).misreading(|_, msg| {
        if let Msg::Ask { request: Request::Read { at, .. }, .. } = msg {
            *at = u64::MAX;
        }
    });
    // The audit has asked for its start when it pauses.
    cluster.run(500).ask(C1, audit("k1")).run(500).ask(C1, audit("k1")).pause(C1).run(100);
    cluster.ask(C2, transfer("k1", "k7", 1)).run(1_000).resume(C1).run_until_violated("snapshot", 1_000);
}

#[test]
fn a_read_of_a_version_that_is_too_old_is_no_snapshot() {
    for pessimistic in [false, true] {
        let mut cluster = plan(Config { pessimistic, ..Config::default() }).misreading(|_, msg| {
            if let Msg::Answer { answer: Answer::Value(value), .. } = msg {
                *value = None;
            }
        });
        cluster.run(500).ask(C1, transfer("k1", "k7", 1)).ask(C1, transfer("k1", "k7", 1));
        cluster.run_until_violated("snapshot", 2_000);
    }
}

#[test]
pub fn a_write_that_vanishes_in_a_merge_is_lost_long_after_its_answer() {
    let config = Config { splits: vec!["k3".into()], split_size: 8, ..Config::default() };
    let mut cluster = plan(config).misreading(|_, msg| {
        if let Msg::Absorb { source } = msg {
            let mut empty = netsplit_systems::region_kv::State::new(source.region.clone());
            empty.merging.clone_from(&source.merging);
            *source = Arc::new(empty);
        }
    });
    // Without drivers, nothing merges before the write is answered.
    cluster.crash(4).crash(5).run(500).ask(C1, put("k7", "1")).run(1_000);
    assert_eq!((cluster.answers().len(), cluster.violations()), (1, vec![]));
    cluster.restart(4).run_until_violated("nothing-lost", 3_000);
}

#[test]
pub fn a_replica_that_another_one_displaces_while_it_counts_has_forgotten() {
    // Each message for n2's replica is taken for one to its successor, once there is something to forget.
    let mut cluster = plan(one_region()).mutant(|node, mut input| {
        if let Input::Msg(_, Msg::Raft { to, .. }) = &mut input
            && *to == NodeId(1)
            && node.cx.counted() > Span::millis(500)
        {
            *to = NodeId(5);
        }
        node.handle(input);
    });
    cluster.run(500).ask(C1, put("k1", "1")).run_until_violated("replicas-remember", 1_000);
}

#[test]
fn a_store_that_has_lost_its_disk_has_forgotten() {
    let mut cluster = ready(one_region());
    cluster.ask(C1, put("k1", "1")).run(500).crash(1).restart(1).run(500);
    assert_eq!(cluster.violations(), [""; 0]);
    cluster.apply(Intervention::Wipe(NodeId(1).into())).restart(1).run_until_violated("replicas-remember", 100);
}

#[test]
pub fn a_lock_that_is_removed_without_asking_halves_a_transfer() {
    let mut cluster = plan(Config::default()).bug(Bug::PrimaryNotLookedUp as usize).start();
    cluster.run(500).ask(C1, transfer("k1", "k7", 3));
    while !cluster.ran(Line::GetCommit) {
        cluster.run(1);
    }
    cluster.pause(C1).ask(C2, audit("k7")).run(3_000).resume(C1).run_until_violated("all-or-nothing", 1_000);
}

#[test]
pub fn timestamps_that_were_not_reserved_come_again() {
    let mut cluster = plan(Config::default()).bug(Bug::TimestampsNotReserved as usize).start();
    cluster.run(500).ask(C1, transfer("k1", "k7", 3)).run(1_000);
    cluster.apply(Intervention::crash(Target::Role("leading-driver".into()))).run(1_000);
    cluster.ask(C2, audit("k1 k7")).run_until_violated("time-goes-forward", 2_000);
}

#[test]
pub fn a_client_that_never_answers_is_noticed() {
    let mut cluster = plan(one_region()).never_answering();
    cluster.run(500).ask(C1, get("k1")).run_until_violated("every-request-answered", 20_000);
}
