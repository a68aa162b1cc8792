//! The searches for one order against the definitions: all orders of small histories are tried, and every witness is
//! checked by playing it.

use crate::definition::draw::{self, Asks, Drawn};
use crate::definition::{Before, has_order, in_real_time, is_in_order, of_one_client};
use netsplit_histories::models::{counter, kv, lock, queue, set};
use netsplit_histories::order::{Order, judge};
use netsplit_histories::verdict::{Budget, Verdict};
use netsplit_histories::{KeyedOperation, Model, Operation};
use proptest::prelude::*;
use std::fmt::Debug;

/// A history as if nothing were known of some of its operations but what was asked.
fn forgetting<M: Model>(history: &[KeyedOperation<M>], forgotten: impl Fn(usize) -> bool) -> Vec<KeyedOperation<M>> {
    let mut history = history.to_vec();
    for (_, operation) in history.iter_mut().enumerate().filter(|(place, _)| forgotten(*place)) {
        (operation.invoked, operation.answer) = (0, None);
    }
    history
}

/// The search must say what the definition says, and show it.
fn agree<M: Model<Input: Debug, Output: Debug>>(
    model: M,
    asks: Asks<M>,
    drawn: &[Drawn],
    honest: bool,
) -> Result<(), TestCaseError> {
    agree_on(&model, &draw::history(&model, &asks, drawn, honest))
}

fn agree_on<M: Model<Input: Debug, Output: Debug>>(
    model: &M,
    history: &[KeyedOperation<M>],
) -> Result<(), TestCaseError> {
    for (order, before) in [(Order::RealTime, in_real_time as Before<M>), (Order::Client, of_one_client)] {
        let expected = has_order(model, history, before);
        match judge(model, order, history, Budget { steps: u64::MAX, bytes: usize::MAX }) {
            Verdict::Holds { order: Some(found) } => {
                prop_assert!(expected, "{order:?}: {found:?} of {history:#?}");
                prop_assert!(is_in_order(model, history, before, &found, true), "{order:?}: {found:?} of {history:#?}");
            }
            Verdict::Fails(why) => {
                prop_assert!(!expected, "{order:?}: {history:#?}");
                let in_order = is_in_order(model, history, before, &why.longest, false);
                prop_assert!(in_order, "{order:?}: {why:?} of {history:#?}");
                let stuck = why.stuck.ok_or_else(|| TestCaseError::fail(format!("{why:?} of {history:#?}")))?;
                prop_assert!(!why.longest.contains(&stuck) && history[stuck].answer.is_some());
                prop_assert!(!why.minimal.is_empty(), "{order:?}: {why:?} of {history:#?}");
                let minimal = forgetting::<M>(history, |place| !why.minimal.contains(&place));
                prop_assert!(!has_order(model, &minimal, before), "{order:?}: {why:?} of {history:#?}");
                for one in &why.minimal {
                    let less = forgetting::<M>(&minimal, |place| place == *one);
                    prop_assert!(has_order(model, &less, before), "{order:?}: {why:?} without {one} of {history:#?}");
                }
            }
            other => prop_assert!(false, "{other:?} for {history:#?}"),
        }
    }
    Ok(())
}

fn config(cases: u32) -> ProptestConfig {
    ProptestConfig { cases, failure_persistence: None, ..ProptestConfig::default() }
}

/// A value was compared and replaced that nobody can have written.
#[test]
fn one_answer_can_be_wrong_by_itself() {
    let cas = |expect: &str, value: &str| kv::Input::Cas { expect: expect.to_owned(), value: value.to_owned() };
    let asked =
        [cas("1", "2"), cas("2", "1"), cas("2", "1"), cas("1", "1"), cas("1", "2"), cas("1", "2"), cas("2", "1")];
    let operation = |(place, input)| Operation {
        client: 0,
        input: ("0".to_owned(), input),
        invoked: 2 * place as u64,
        answer: (place == 5).then_some((43, kv::Output::Done)),
    };
    let history: Vec<_> = asked.into_iter().enumerate().map(operation).collect();
    agree_on(&kv::Key::default(), &history).expect("as defined");
}

/// Somebody else may have to come between a value and who replaced it by itself.
#[test]
fn a_value_can_be_replaced_by_itself() {
    let cas = |expect: &str, value: &str| kv::Input::Cas { expect: expect.to_owned(), value: value.to_owned() };
    let operation = |input, invoked, answered: Option<u64>| {
        let answer = answered.map(|when| (when, kv::Output::Done));
        Operation { client: 0, input: ("0".to_owned(), input), invoked, answer }
    };
    let history = |second| {
        let unanswered = [operation(cas("2", "1"), 6, None), operation(kv::Input::Put("1".to_owned()), 8, None)];
        let answered = [operation(cas("2", "3"), 352, Some(385)), second, operation(cas("1", "1"), 356, Some(389))];
        answered.into_iter().chain(unanswered).collect::<Vec<_>>()
    };
    agree_on(&kv::Key::default(), &history(operation(cas("1", "2"), 0, None))).expect("as defined");
    agree_on(&kv::Key::default(), &history(operation(cas("1", "2"), 98, Some(227)))).expect("as defined");
}

proptest! {
    #![proptest_config(config(20_000))]

    #[test]
    fn a_register_is_judged_as_defined(drawn in draw::drawn(7, 3, 1), honest: bool) {
        agree(kv::Key::default(), draw::register(), &drawn, honest)?;
    }

    #[test]
    fn a_register_written_once_is_judged_as_defined(drawn in draw::drawn(7, 4, 1), honest: bool) {
        let key = kv::Key::default();
        agree_on(&key, &draw::history_of(&key, &draw::written_once(false), &drawn, honest))?;
    }

    #[test]
    fn a_key_written_once_is_judged_as_defined(drawn in draw::drawn(7, 4, 1), honest: bool) {
        let key = kv::Key::default();
        agree_on(&key, &draw::history_of(&key, &draw::written_once(true), &drawn, honest))?;
    }

    #[test]
    fn registers_are_judged_as_defined(drawn in draw::drawn(7, 3, 3), honest: bool) {
        agree(kv::Key::default(), draw::register(), &drawn, honest)?;
    }

    #[test]
    fn a_store_is_judged_as_defined(drawn in draw::drawn(7, 3, 2), honest: bool) {
        agree(kv::Key::default(), draw::kv(), &drawn, honest)?;
    }

    #[test]
    fn a_store_of_texts_is_judged_as_defined(drawn in draw::drawn(7, 2, 1), honest: bool) {
        agree(kv::Key::empty(), draw::kv(), &drawn, honest)?;
    }

    #[test]
    fn a_lock_is_judged_as_defined(drawn in draw::drawn(7, 3, 1), honest: bool) {
        agree(lock::Lock, draw::lock(), &drawn, honest)?;
    }

    #[test]
    fn a_queue_is_judged_as_defined(drawn in draw::drawn(7, 3, 1), honest: bool) {
        agree(queue::Queue, draw::queue(), &drawn, honest)?;
    }

    #[test]
    fn a_set_is_judged_as_defined(drawn in draw::drawn(7, 3, 1), honest: bool) {
        agree(set::Set, draw::set(), &drawn, honest)?;
    }

    #[test]
    fn a_counter_is_judged_as_defined(drawn in draw::drawn(7, 3, 2), honest: bool) {
        agree(counter::Counter, draw::counter(), &drawn, honest)?;
    }
}

/// Writes that nobody confirmed replace each other in a circle: only the answered one cannot have happened.
#[test]
fn a_circle_of_unanswered_writes_is_explained_by_the_answered_one() {
    use netsplit_histories::Operation;
    let cas = |expect: &str, value: &str| kv::Input::Cas { expect: expect.into(), value: value.into() };
    let asked =
        [cas("2", "1"), cas("1", "2"), cas("1", "2"), kv::Input::Get, cas("1", "2"), cas("2", "1"), cas("2", "3")];
    let operation = |(at, input)| Operation {
        client: 0,
        input: ("0".to_owned(), input),
        invoked: 2 * at as u64,
        answer: (at == 6).then_some((45, kv::Output::Done)),
    };
    let history: Vec<_> = asked.into_iter().enumerate().map(operation).collect();
    agree_on(&kv::Key::default(), &history).unwrap();
}
