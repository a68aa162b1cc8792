//! Settings, topologies and schedules.

use crate::random;
use netsplit_maelstrom::{Consistency, Micro, Op, Test, Topology, Workload};
use std::collections::{BTreeMap, BTreeSet};

#[test]
fn topologies_have_their_shapes() {
    assert_eq!(Topology::Grid.neighbours(12, 25), [7, 11, 13, 17]);
    assert_eq!(Topology::Grid.neighbours(2, 5), [1]);
    assert_eq!(Topology::Grid.neighbours(3, 5), [0, 4]);
    assert_eq!(Topology::Tree3.neighbours(1, 6), [0, 4, 5]);
    assert_eq!(Topology::Tree4.neighbours(0, 25), [1, 2, 3, 4]);
    assert_eq!(Topology::Total.neighbours(1, 3), [0, 2]);
    assert_eq!(Topology::named("tree"), Some(Topology::Tree2));
    for (topology, nodes) in Topology::ALL.into_iter().flat_map(|it| (1..30).map(move |nodes| (it, nodes))) {
        let reached = |node| topology.neighbours(node, nodes).first().is_some_and(|first| *first < node);
        assert!((1..nodes).all(reached), "{topology:?} of {nodes} is not connected");
    }
}

#[test]
fn the_strongest_consistency_model_counts() {
    assert_eq!(Consistency::strongest_of("read-committed, read-uncommitted"), Ok(Consistency::ReadCommitted));
    assert!(Consistency::strongest_of("serializable,").unwrap_err().en.contains("the models are read-uncommitted, "));
}

#[test]
fn settings_out_of_bounds_are_named() {
    let error = |change: fn(&mut Test)| {
        let mut test = Test::new(Workload::Kafka);
        assert_eq!(test.check(), Ok(()));
        change(&mut test);
        test.check().unwrap_err().en
    };
    assert_eq!(error(|test| test.nodes = 0), "node-count is 0, but must be from 1 to 200");
    assert!(error(|test| test.key_count = Some(0)).starts_with("key-count"));
    assert!(error(|test| test.time_limit = u64::MAX).starts_with("time-limit"));
    assert!(error(|test| test.period = Some(0)).starts_with("rate"));
}

#[test]
fn a_schedule_keeps_the_rate_and_ends_with_the_final_reads() {
    for workload in Workload::ALL {
        let mut test = Test::new(workload);
        test.period = Some(10_000);
        let schedule = test.schedule(&mut random(1));
        let ordinary = schedule.iter().filter(|planned| planned.at < test.time_limit).count();
        assert_eq!(ordinary < schedule.len(), test.has_final_reads());
        assert!((5_800..6_200).contains(&ordinary), "{ordinary}");
        let finals = schedule.iter().filter(|planned| planned.op.is_final()).count();
        assert!(finals == 0 || finals == 5);
        assert!(schedule.is_sorted_by_key(|planned| planned.at));
        assert!(schedule.iter().all(|planned| planned.at + test.timeout(&planned.op) <= test.duration()));
        assert_eq!(schedule.iter().map(|planned| planned.client).collect::<BTreeSet<u32>>(), (0..5).collect());
        test.period = None;
        assert_eq!(test.schedule(&mut random(1)).len(), finals);
    }
}

#[test]
fn the_mix_of_operations_is_maelstroms() {
    let shares = [
        (Workload::GCounter, "add", 333),
        (Workload::PnCounter, "add", 500),
        (Workload::LinKv, "read", 500),
        (Workload::LinKv, "cas", 333),
        (Workload::Kafka, "assign", 16),
        (Workload::Kafka, "send", 492),
    ];
    for (workload, name, thousandths) in shares {
        let mut test = Test::new(workload);
        test.period = Some(1_000);
        let schedule = test.schedule(&mut random(1));
        let count = schedule.iter().filter(|planned| planned.at < test.time_limit && planned.op.name() == name).count();
        assert!(count.abs_diff(60 * thousandths) < 6 * thousandths, "{workload:?} {name}: {count}");
    }
}

/// The keys that an operation reads, and those that it writes.
fn keys(op: &Op) -> (Vec<u32>, Vec<u32>) {
    let key = |part: &Micro| {
        let (Micro::Read(key) | Micro::Write(key, _) | Micro::Append(key, _)) = *part;
        key
    };
    match op {
        Op::Get { key } => (vec![*key], vec![]),
        Op::Assign(keys) => (keys.to_vec(), vec![]),
        Op::Write { key, .. } | Op::Cas { key, .. } | Op::Send { key, .. } => (vec![], vec![*key]),
        Op::Txn(parts) => {
            let (reads, writes): (Vec<&Micro>, _) = parts.iter().partition(|part| matches!(part, Micro::Read(_)));
            (reads.into_iter().map(key).collect(), writes.into_iter().map(key).collect())
        }
        _ => (vec![], vec![]),
    }
}

#[test]
fn every_written_key_is_read_again_after_each_repair_and_at_the_end() {
    for workload in [Workload::LinKv, Workload::Kafka, Workload::TxnRwRegister, Workload::TxnListAppend] {
        let mut test = Test::new(workload);
        (test.period, test.repairs) = (Some(20_000), vec![20_000_000, 40_000_000]);
        let schedule = test.schedule(&mut random(1));
        let within = |from, to| schedule.iter().filter(move |it| (from..to).contains(&it.at)).map(|it| keys(&it.op));
        // The final polls of `kafka` name their logs only when they begin.
        let end = (workload != Workload::Kafka).then_some((test.time_limit, u64::MAX));
        for (from, to) in [(20_000_000, 40_000_000), (40_000_000, test.time_limit)].into_iter().chain(end) {
            let written: BTreeSet<u32> = within(0, from).flat_map(|(_, written)| written).collect();
            let read: BTreeSet<u32> = within(from, to).flat_map(|(read, _)| read).collect();
            assert!(written.len() > 20 && written.is_subset(&read), "{workload:?} after {from}");
        }
    }
}

#[test]
fn transactions_keep_their_limits_and_write_no_value_twice() {
    let mut test = Test::new(Workload::TxnListAppend);
    (test.key_count, test.max_txn_length, test.max_writes_per_key) = (Some(2), 6, 7);
    let (mut lengths, mut written) = (BTreeSet::new(), BTreeMap::<u32, BTreeSet<u32>>::new());
    for planned in test.schedule(&mut random(1)) {
        let Op::Txn(parts) = planned.op else { panic!("{planned:?}") };
        lengths.insert(parts.len());
        for part in parts.iter() {
            if let Micro::Append(key, value) = *part {
                assert!(written.entry(key).or_default().insert(value));
            }
        }
        assert!(written.values().filter(|values| values.len() < 7).count() <= 2);
    }
    assert_eq!(lengths, (1..=6).collect());
    assert_eq!(written.values().map(BTreeSet::len).max(), Some(7));
}
