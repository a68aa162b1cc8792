//! What a thorough test asks beyond Maelstrom's.

use crate::judging::{error, history, ok, verdict};
use crate::random;
use netsplit_maelstrom::{Op, Outcome, Statistics, Test, Traffic, Workload};
use std::collections::{BTreeMap, BTreeSet};

fn thorough(workload: Workload) -> Test {
    let mut test = Test::new(workload);
    test.thorough = true;
    test
}

fn operations(workload: Workload) -> impl Iterator<Item = Op> {
    thorough(workload).schedule(&mut random(1)).into_iter().map(|planned| planned.op)
}

#[test]
fn elements_differ_and_have_no_order() {
    let element = |op| if let Op::Broadcast(element) = op { Some(element) } else { None };
    let all: Vec<u32> = operations(Workload::Broadcast).filter_map(element).collect();
    assert!(!all.is_sorted() && all.contains(&0));
    assert_eq!(all.iter().collect::<BTreeSet<_>>().len(), all.len());
}

#[test]
fn no_value_is_written_twice_and_yet_most_compare_and_sets_succeed() {
    let (mut store, mut written, mut swapped, mut refused) = (BTreeMap::new(), BTreeSet::new(), 0, 0);
    for op in operations(Workload::LinKv) {
        let (Op::Write { key, value } | Op::Cas { key, to: value, .. }) = op else { continue };
        assert!(written.insert((key, value)));
        if matches!(op, Op::Cas { from, .. } if store.get(&key) != Some(&from)) {
            refused += 1;
        } else {
            swapped += usize::from(op.name() == "cas");
            store.insert(key, value);
        }
    }
    assert!(swapped > refused && refused > 5, "{swapped} {refused}");
}

#[test]
fn an_early_read_is_a_sum_of_additions_that_may_have_happened() {
    let with = |test: &Test, value: i32| {
        let before = [(Op::Add(10), ok("")), (Op::Add(-3), Outcome::Timeout), (Op::Add(1), error(11))];
        let read = (Op::Read, ok(&format!(r#""value":{value}"#)));
        verdict(test, before.into_iter().chain([read, (Op::Add(5), ok("")), (Op::FinalRead, ok(r#""value":15"#))]))
    };
    let test = thorough(Workload::PnCounter);
    assert_eq!([0, 10, -3, 7].map(|value| with(&test, value)), ["holds"; 4]);
    assert_eq!([1, 5, 20, -4].map(|value| with(&test, value)), ["wrong-count [3]"; 4]);
    assert_eq!(with(&Test::new(Workload::PnCounter), 20), "holds");
}

#[test]
fn an_early_read_of_a_set_has_only_numbers() {
    let operations = [(Op::Insert(7), ok("")), (Op::Read, ok(r#""value":["7"]"#))];
    assert_eq!(verdict(&thorough(Workload::GSet), operations), "thin-air [1]");
}

const WHOLE_LOG: &str = r#""msgs":{"0":[[1,7],[2,8]]}"#;

fn send(message: u32, offset: u32) -> (Op, Outcome) {
    (Op::Send { key: 0, message }, ok(&format!(r#""offset":{offset}"#)))
}

#[test]
fn each_final_poll_has_every_message() {
    let polls = [WHOLE_LOG, r#""msgs":{"0":[[1,7]]}"#].map(|log| (Op::FinalPoll(1), ok(log)));
    let operations = [[send(7, 1), send(8, 2)], polls].concat();
    assert_eq!(verdict(&Test::new(Workload::Kafka), operations.clone()), "holds");
    assert_eq!(verdict(&thorough(Workload::Kafka), operations), "unseen [1, 3]");
}

#[test]
fn a_listed_offset_was_committed_and_not_replaced() {
    let list = |offsets: &str| (Op::Assign([0].into()), ok(&format!(r#""offsets":{{{offsets}}}"#)));
    let with = |second_poll: Outcome, listed: &str| {
        let first = [list(""), send(7, 1), (Op::Poll, ok(r#""msgs":{"0":[[1,7]]}"#)), send(8, 2)];
        let rest = [(Op::Poll, second_poll), list(listed), (Op::FinalPoll(1), ok(WHOLE_LOG))];
        verdict(&thorough(Workload::Kafka), first.into_iter().chain(rest))
    };
    let lists = [r#""0":2"#, r#""0":1"#, "", r#""0":3"#];
    let said = lists.map(|listed| with(ok(r#""msgs":{"0":[[2,8]]}"#), listed));
    assert_eq!(said, ["holds", "stale-read [4, 5]", "stale-read [2, 5]", "thin-air [5]"]);
    assert_eq!(lists.map(|listed| with(Outcome::Timeout, listed))[..3], ["holds", "holds", "stale-read [2, 5]"]);
}

#[test]
fn a_late_answer_does_not_improve_the_stable_latency() {
    let with_late = |place: usize| {
        let read = |value: &str| (Op::Read, ok(&format!(r#""value":[{value}]"#)));
        let mut records = history([(Op::Insert(7), ok("")), read(""), read("7"), read("7")]);
        records[place].completed.as_mut().unwrap().0.at += 500_000;
        Statistics::of(&thorough(Workload::GSet), &records, Traffic::default()).stable_latency.unwrap().max
    };
    assert_eq!([0, 2, 3].map(with_late), [501_000, 511_000, 11_000]);
}
