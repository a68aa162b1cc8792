//! What is wrong with a register, in a sentence; and that to find it, or that nothing is, takes no search where every value
//! was written once.

use netsplit_histories::kv::{ABSENT, Input, Key, Output};
use netsplit_histories::order::{Order, decide, judge};
use netsplit_histories::verdict::{Budget, Contradiction, Refutation, Verdict};
use netsplit_histories::{KeyedOperation, Operation};

type Stored = KeyedOperation<Key>;

const PLENTY: Budget = Budget { steps: u64::MAX, bytes: usize::MAX };

fn put(value: &str) -> Input {
    Input::Put(value.to_owned())
}

fn cas(expect: &str, value: &str) -> Input {
    Input::Cas { expect: expect.to_owned(), value: value.to_owned() }
}

fn read(value: &str) -> Output {
    Output::Read(Some(value.to_owned()))
}

/// An operation of a client of its own, from one time to another; never answered without the latter.
fn op(input: Input, from: u64, answer: impl Into<Option<(u64, Output)>>) -> Stored {
    Operation { client: from as u32, input: (String::new(), input), invoked: from, answer: answer.into() }
}

fn refuted(history: &[Stored]) -> Refutation {
    match judge(&Key::default(), Order::RealTime, history, PLENTY) {
        Verdict::Fails(why) => why,
        other => panic!("{other:?}"),
    }
}

fn contradiction(history: &[Stored]) -> Contradiction {
    refuted(history).contradiction.expect("a sentence says it")
}

#[test]
fn what_is_wrong_is_named_with_the_few_operations_that_show_it() {
    let first = op(put("1"), 0, (1, Output::Done));
    let second = |answer| op(put("2"), 2, answer);
    let get = |value: &str, from| op(Input::Get, from, (from + 1, read(value)));

    let stale = Contradiction::Stale { read: 2, newer: 1, overwrote: None, older: Some(0) };
    assert_eq!(contradiction(&[first.clone(), second(Some((3, Output::Done))), get("1", 4)]), stale);

    let seen = [first.clone(), second(None), get("2", 4), get("1", 6)];
    let stale = Contradiction::Stale { read: 3, newer: 2, overwrote: Some(1), older: Some(0) };
    assert_eq!(contradiction(&seen), stale);
    assert_eq!(refuted(&seen).culprits(), [0, 1, 2, 3]);

    assert_eq!(contradiction(&[first.clone(), get("7", 4)]), Contradiction::NeverWritten { read: 1 });

    let early = [get("2", 0), second(Some((3, Output::Done)))];
    assert_eq!(contradiction(&early), Contradiction::NotYetWritten { read: 0, write: 1 });

    let both = [first.clone(), op(cas("1", "2"), 2, (9, Output::Done)), op(cas("1", "3"), 3, (8, Output::Done))];
    assert_eq!(contradiction(&both), Contradiction::ReplacedTwice { wrote: Some(0), first: 1, second: 2 });

    let refused = [first, op(cas("1", "2"), 2, (3, Output::CasFailed))];
    assert_eq!(contradiction(&refused), Contradiction::RefusedWrongly { refused: 1 });
}

#[test]
fn a_key_without_a_value_can_be_compared_and_set() {
    let created = [op(cas(ABSENT, "1"), 0, (1, Output::Done)), op(Input::Get, 2, (3, read("1")))];
    let removed = [op(cas("1", ABSENT), 4, (5, Output::Done)), op(Input::Get, 6, (7, Output::Read(None)))];
    let history = [created, removed].concat();
    assert!(matches!(judge(&Key::default(), Order::RealTime, &history, PLENTY), Verdict::Holds { .. }));
    let again = [history, vec![op(cas("1", "2"), 8, (9, Output::Done))]].concat();
    assert!(matches!(judge(&Key::default(), Order::RealTime, &again, PLENTY), Verdict::Fails(_)));
}

/// So many clients write while a partition lasts, and as many read what they write; who asks there again does not wait for
/// an answer. Deletes are among them, and compare-and-sets that fail.
fn partition(clients: u64) -> Vec<Stored> {
    let value = |client: u64| format!("v{client}");
    let mut history = Vec::new();
    for client in 0..clients {
        let answer = |said| Some((100_000 + 10 * (client * 7 % clients) + 5, said)).filter(|_| client % 3 > 0);
        history.push(op(put(&value(client)), 10 * client, answer(Output::Done)));
        history.push(op(Input::Get, 10 * client + 1, answer(read(&value((client + 5) % clients)))));
        if client % 4 == 0 {
            history.push(op(Input::Delete, 10 * client + 2, answer(Output::Done)));
            history.push(op(cas(&value(client), "never"), 10 * client + 3, answer(Output::CasFailed)));
            history.push(op(Input::Get, 10 * client + 4, answer(Output::Read(None))));
        }
    }
    history
}

#[test]
fn what_waits_in_a_partition_is_decided_in_a_few_passes() {
    for clients in [10, 100, 1_000] {
        let mut history = partition(clients);
        let few = Budget { steps: 10 * history.len() as u64, ..PLENTY };
        let judged = decide(&Key::default(), Order::RealTime, &history, few);
        assert!(matches!(judged, Verdict::Holds { .. }), "{clients}: {judged:?}");
        // Somebody reads a value of the partition, another one, and the first again.
        let values = [1, 2, 1].map(|client| read(&format!("v{client}")));
        history
            .extend((0..).zip(values).map(|(at, value)| op(Input::Get, 900_000 + 2 * at, (900_001 + 2 * at, value))));
        let judged = decide(&Key::default(), Order::RealTime, &history, few);
        assert!(matches!(judged, Verdict::Fails(_)), "{clients}: {judged:?}");
    }
}
