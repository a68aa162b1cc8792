//! The polynomial deciders of queues and sets, held against the general search and the definition.

use crate::definition::{in_real_time, is_in_order};
use netsplit_histories::formats::{self, Call, History, Position, Value};
use netsplit_histories::models::{queue::Queue, set::Set};
use netsplit_histories::object::{Object, Standard};
use netsplit_histories::verdict::{Budget, Level, Order, Unknown, Verdict};
use netsplit_histories::{Model, order};
use std::collections::{BTreeSet, VecDeque};

const PLENTY: Budget = Budget { steps: 100_000_000, bytes: 1 << 30 };
/// A search gives up at once with this, so a verdict comes from a decider.
const NO_SEARCH: Budget = Budget { steps: 0, bytes: 0 };
const LINEARIZABLE: Standard = Standard::Consistency(Level::Linearizable);
/// The numbers of histories that are compared in a usual run of the tests, and with `--long`.
const FEW_SEEDS: usize = 4_000;
const MANY_SEEDS: usize = 20_000;

/// Seeded numbers below a bound.
struct Dice(u64);

impl Dice {
    fn below(&mut self, bound: usize) -> usize {
        self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (self.0 >> 33) as usize % bound
    }
}

/// What clients do to a queue or a set. An operation is lost, or gets a wrong answer, once in so many times.
#[derive(Clone, Copy)]
struct Plan {
    functions: &'static [&'static str],
    clients: usize,
    operations: usize,
    lost: usize,
    wrong: usize,
}

/// Carries an operation out, and returns its answer.
fn apply(held: &mut VecDeque<Value>, call: &Call) -> Value {
    match call.function.as_str() {
        "dequeue" => return held.pop_front().unwrap_or(Value::Nil),
        "contains" => return Value::Bool(held.contains(&call.value)),
        "read" => return Value::List(held.iter().cloned().collect()),
        "remove" => held.retain(|value| *value != call.value),
        _ => held.push_back(call.value.clone()),
    }
    call.value.clone()
}

/// Another answer of the same kind.
fn spoil(answer: Value, other: Value) -> Value {
    match answer {
        Value::Bool(found) => Value::Bool(!found),
        Value::List(all) if all.contains(&other) => Value::List(all.into_iter().filter(|one| *one != other).collect()),
        Value::List(all) => Value::List([all, vec![other]].concat()),
        same if same == other => Value::Nil,
        _ => other,
    }
}

fn draw(plan: Plan, seed: u64) -> Vec<Call> {
    let (mut dice, mut held, mut calls, mut added) = (Dice(seed), VecDeque::new(), Vec::<Call>::new(), 0);
    // By client: its operation, and the answer once it has taken effect.
    let mut open: Vec<Option<(usize, Option<Value>)>> = vec![None; plan.clients];
    for now in 0.. {
        let client = dice.below(plan.clients);
        let recent = Value::Int(added - dice.below(4) as i64);
        match open[client].take() {
            None if calls.len() < plan.operations => {
                let function = plan.functions[dice.below(plan.functions.len())].to_owned();
                let adds = matches!(function.as_str(), "enqueue" | "add");
                let value = if adds { Value::Int(added) } else { recent };
                added += i64::from(adds);
                open[client] = Some((calls.len(), None));
                let (at, process) = (Position::START, client as i64);
                calls.push(Call { at, process, function, key: None, value, invoked: now, answer: None, failed: false });
            }
            None if open.iter().all(Option::is_none) => break,
            None => {}
            Some(_) if dice.below(plan.lost) == 0 => {}
            Some((place, None)) => open[client] = Some((place, Some(apply(&mut held, &calls[place])))),
            Some((place, Some(answer))) => {
                let answer = if dice.below(plan.wrong) == 0 { spoil(answer, recent) } else { answer };
                calls[place].answer = Some((now, answer));
            }
        }
    }
    calls
}

/// Judges many small histories both ways. An order must satisfy the definition.
fn compare<M: Model>(
    object: Object,
    model: M,
    meaning: fn(&[Call]) -> History<M>,
    functions: &'static [&'static str],
    budget: Budget,
    seeds: usize,
) {
    let (mut held, mut failed, mut too_hard) = (0, 0, 0);
    for seed in 0..seeds {
        let (clients, operations, lost) = (1 + seed % 5, 3 + seed % 11, [4, 12, 1_000][seed % 3]);
        let calls = draw(Plan { functions, clients, operations, lost, wrong: 4 }, seed as u64);
        let history = meaning(&calls).expect("its operations");
        let judged = object.judge(LINEARIZABLE, &calls, budget, false).expect("its operations");
        // A dozen pending enqueues have too many orders for the search.
        match (judged, order::decide(&model, Order::RealTime, &history, Budget { bytes: 16 << 20, ..PLENTY })) {
            (Verdict::Holds { order: Some(order) }, Verdict::Holds { .. } | Verdict::Unknown(_)) => {
                assert!(is_in_order(&model, &history, in_real_time, &order, true), "seed {seed}: {order:?}");
                held += 1;
            }
            (Verdict::Fails(_), Verdict::Fails(_)) => failed += 1,
            (Verdict::Fails(_), Verdict::Unknown(_)) => too_hard += 1,
            both => panic!("seed {seed}: {both:?} for {calls:#?}"),
        }
    }
    let is_varied = held > seeds / 10 && failed > seeds / 10 && too_hard < seeds / 200;
    assert!(is_varied, "{held} hold, {failed} fail, {too_hard} too hard");
}

#[test]
fn queues_are_decided_as_the_search_decides_them() {
    compare(Object::Queue, Queue, formats::queues, &["enqueue", "dequeue"], NO_SEARCH, MANY_SEEDS);
    compare(Object::Queue, Queue, formats::queues, &["enqueue", "enqueue", "dequeue"], NO_SEARCH, MANY_SEEDS);
}

fn compare_growing_sets(seeds: usize) {
    compare(Object::Set, Set, formats::sets, &["add", "add", "read", "contains"], NO_SEARCH, seeds);
    compare(Object::Set, Set, formats::sets, &["add", "contains"], NO_SEARCH, seeds);
}

fn compare_sets_with_removals(seeds: usize) {
    compare(Object::Set, Set, formats::sets, &["add", "remove", "read", "contains"], PLENTY, seeds);
    compare(Object::Set, Set, formats::sets, &["add", "remove", "contains"], PLENTY, seeds);
}

#[test]
fn growing_sets_are_decided_as_the_search_decides_them() {
    compare_growing_sets(FEW_SEEDS);
}

#[test]
fn sets_with_removals_are_judged_as_the_plain_model_is() {
    compare_sets_with_removals(FEW_SEEDS);
}

#[test]
fn sets_agree_with_the_search_for_more_seeds() {
    compare_growing_sets(MANY_SEEDS);
    compare_sets_with_removals(MANY_SEEDS);
}

#[test]
fn ten_thousand_operations_of_five_clients_take_little_memory() {
    let some = Budget { steps: 10_000_000, bytes: 100 << 20 };
    let rarely_read = &["add", "add", "add", "add", "add", "add", "contains", "contains", "contains", "read"];
    for (object, functions, budget) in [
        (Object::Queue, &["enqueue", "enqueue", "dequeue"][..], NO_SEARCH),
        (Object::Set, rarely_read, NO_SEARCH),
        (Object::Set, &["add", "add", "remove", "contains"], some),
        (Object::Set, &["add", "add", "add", "remove", "remove", "remove", "contains", "read"], some),
    ] {
        let mut calls = draw(Plan { functions, clients: 5, operations: 10_000, lost: 200, wrong: usize::MAX }, 1);
        assert!(
            matches!(object.judge(LINEARIZABLE, &calls, budget, false), Ok(Verdict::Holds { .. })),
            "{functions:?}"
        );
        let last =
            calls.iter_mut().rfind(|call| call.answer.is_some() && call.function == functions[functions.len() - 1]);
        let last = last.expect("an answer");
        last.value = Value::Int(-9);
        let (_, said) = last.answer.as_mut().expect("an answer");
        *said = if last.function == "contains" { Value::Bool(true) } else { spoil(said.clone(), Value::Int(-9)) };
        assert!(matches!(object.judge(LINEARIZABLE, &calls, budget, false), Ok(Verdict::Fails(_))), "{functions:?}");
    }
}

#[test]
fn lost_and_overlapping_updates_of_a_set_do_not_multiply_until_it_is_read() {
    let some = Budget { steps: 10_000_000, bytes: 100 << 20 };
    let mut calls =
        draw(Plan { functions: &["add", "remove"], clients: 5, operations: 10_000, lost: 200, wrong: usize::MAX }, 1);
    let mut seen = BTreeSet::new();
    calls.retain(|call| seen.insert((call.function.clone(), call.value.clone())));
    let Ok(Verdict::Holds { order: Some(order) }) = Object::Set.judge(LINEARIZABLE, &calls, some, false) else {
        panic!("updates alone are linearizable");
    };
    let mut held = VecDeque::new();
    let pending_adds = calls.iter().filter(|call| call.answer.is_none() && call.function == "add");
    order.iter().map(|place| &calls[*place]).chain(pending_adds).for_each(|call| drop(apply(&mut held, call)));
    let (right, invoked) = (Value::List(held.into()), u64::from(u32::MAX));
    let read = Call { function: "read".to_owned(), invoked, ..calls[0].clone() };
    calls.push(Call { answer: Some((invoked + 1, right.clone())), ..read.clone() });
    assert!(matches!(Object::Set.judge(LINEARIZABLE, &calls, some, false), Ok(Verdict::Holds { .. })));
    calls.pop();
    calls.push(Call { answer: Some((invoked + 1, spoil(right, Value::Int(-9)))), ..read });
    assert!(matches!(Object::Set.judge(LINEARIZABLE, &calls, some, false), Ok(Verdict::Fails(_))));
}

#[test]
fn the_evidence_against_a_set_fails_by_itself() {
    let mut explained = 0;
    for seed in 0..5_000 {
        let functions = &["add", "remove", "read", "contains"];
        let calls = draw(Plan { functions, clients: 4, operations: 9, lost: 12, wrong: 4 }, seed);
        let Ok(Verdict::Fails(refutation)) = Object::Set.judge(LINEARIZABLE, &calls, PLENTY, true) else { continue };
        let mut history = formats::sets(&calls).expect("its operations");
        for (_, other) in history.iter_mut().enumerate().filter(|(place, _)| !refutation.minimal.contains(place)) {
            other.answer = None;
        }
        let alone = order::decide(&Set, Order::RealTime, &history, PLENTY);
        assert!(matches!(alone, Verdict::Fails(_)), "seed {seed}: {refutation:?} for {calls:#?}");
        explained += 1;
    }
    assert!(explained > 500, "{explained}");
}

fn queue(text: &str, budget: Budget) -> Verdict {
    let calls = formats::read(None, text.as_bytes()).expect(text);
    Object::Queue.judge(LINEARIZABLE, &calls, budget, true).expect(text)
}

#[test]
fn a_queue_with_equal_values_is_searched_within_its_memory() {
    let both = |at: u32| {
        let (one, other) = (at % 5, 5 + at % 7);
        format!("0 :invoke :enqueue {one}\n1 :invoke :enqueue {other}\n0 :ok :enqueue {one}\n1 :ok :enqueue {other}\n")
    };
    let text = (0..30).map(both).collect::<String>() + "0 :invoke :dequeue nil\n0 :ok :dequeue 3";
    assert_eq!(queue(&text, Budget { bytes: 1 << 20, ..PLENTY }), Verdict::Unknown(Unknown::Bytes(1 << 20)));
}

#[test]
fn a_drain_takes_all_values_in_their_order() {
    let drained = |end: &str| {
        let enqueued = "0 :invoke :enqueue 1\n0 :ok :enqueue 1\n0 :invoke :enqueue 2\n0 :ok :enqueue 2\n";
        queue(&format!("{enqueued}1 :invoke :drain nil\n{end}"), NO_SEARCH)
    };
    assert_eq!(drained("1 :ok :drain [1 2]"), Verdict::Holds { order: Some(vec![0, 1, 2]) });
    for wrong in ["[2 1]", "[1]", "[1 2 2]", "[1 2 3]"] {
        assert!(matches!(drained(&format!("1 :ok :drain {wrong}")), Verdict::Fails(_)), "{wrong}");
    }
    for right in ["2 :invoke :drain nil\n2 :ok :drain []", "2 :invoke :drain nil\n2 :ok :drain [1]\n1 :ok :drain [2]"] {
        assert!(matches!(drained(right), Verdict::Holds { .. }), "{right}");
    }
}
