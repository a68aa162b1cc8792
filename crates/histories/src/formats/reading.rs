//! Translates a file's operations into a model's operations, one for one and in the same order.

use super::calls::Call;
use super::packed::{self, Elements};
use super::source::Mistake;
use super::value::Value;
use crate::models::{counter, kv, lock, queue, set};
use crate::{KeyedOperation, Model, Operation};
use std::collections::BTreeMap;

/// A history, as a model knows it.
pub type History<M> = Result<Vec<KeyedOperation<M>>, Mistake>;

/// What one asks of a model, and how its answers are read.
type Meaning<M> = (<M as Model>::Input, Option<<M as Model>::Output>);

/// Operations on registers, or on the keys of a store. `register` says that it is the former: then a register that nobody
/// wrote to has no value. In a store whose clients are never told that a key has no value, all are empty texts at first.
pub fn stores(calls: &[Call], register: bool) -> Result<(kv::Key, Vec<KeyedOperation<kv::Key>>), Mistake> {
    let history = history::<kv::Key>(calls, store)?;
    let absent = |operation: &KeyedOperation<kv::Key>| match &operation.input.1 {
        kv::Input::Cas { expect, .. } => expect == kv::ABSENT,
        _ => operation.output() == Some(&kv::Output::Read(None)),
    };
    let model = if register || history.iter().any(absent) { kv::Key::default() } else { kv::Key::empty() };
    Ok((model, history))
}

/// Operations on locks.
pub(crate) fn locks(calls: &[Call]) -> History<lock::Lock> {
    history::<lock::Lock>(calls, |call| {
        let input = match call.function.as_str() {
            "acquire" | "lock" => lock::Input::Acquire,
            "release" | "unlock" => lock::Input::Release,
            _ => return Err(unknown(call, "acquire, release")),
        };
        Ok((input, answer(call).map(|said| if refused(said) { lock::Output::Refused } else { lock::Output::Done })))
    })
}

/// Operations on queues.
pub fn queues(calls: &[Call]) -> History<queue::Queue> {
    history::<queue::Queue>(calls, |call| match call.function.as_str() {
        "enqueue" => Ok((queue::Input::Enqueue(call.value.plain()), answer(call).map(|_| queue::Output::Done))),
        "dequeue" => Ok((queue::Input::Dequeue, answer(call).map(|said| queue::Output::Dequeued(present(said))))),
        _ => Err(unknown(call, "enqueue, dequeue, drain")),
    })
}

/// An operation on a set, with its answer if it has one.
pub(crate) enum SetCall<'a> {
    Add(String),
    Remove(String),
    Contains(String, Option<bool>),
    Read(Option<Elements<'a>>),
}

impl SetCall<'_> {
    pub fn of(call: &Call) -> Result<SetCall<'_>, Mistake> {
        let elements =
            |said| packed::elements(said).ok_or_else(|| wrong(call, said, "a list or a set of what was read"));
        Ok(match call.function.as_str() {
            "add" | "broadcast" => SetCall::Add(call.value.plain()),
            "remove" => SetCall::Remove(call.value.plain()),
            "contains" => SetCall::Contains(call.value.plain(), answer(call).map(|said| !refused(said))),
            "read" => SetCall::Read(answer(call).map(elements).transpose()?),
            _ => return Err(unknown(call, "add (or broadcast), remove, contains, read")),
        })
    }
}

/// Operations on sets.
pub fn sets(calls: &[Call]) -> History<set::Set> {
    use set::{Input, Output};
    history::<set::Set>(calls, |call| {
        Ok(match SetCall::of(call)? {
            SetCall::Add(value) => (Input::Add(value), Some(Output::Done)),
            SetCall::Remove(value) => (Input::Remove(value), Some(Output::Done)),
            SetCall::Contains(value, found) => (Input::Contains(value), found.map(Output::Contained)),
            SetCall::Read(all) => (Input::Read, all.map(|all| Output::Read(all.map(String::from).collect()))),
        })
    })
}

/// Operations on counters.
pub fn counters(calls: &[Call]) -> History<counter::Counter> {
    history::<counter::Counter>(calls, |call| {
        let number = |value: &Value, missing: i64| match value {
            Value::Int(number) => Ok(*number),
            Value::Nil => Ok(missing),
            other => Err(wrong(call, other, "a whole number of at most 64 bits")),
        };
        let done = || answer(call).map(|_| counter::Output::Done);
        match call.function.as_str() {
            "add" => Ok((counter::Input::Add(number(&call.value, 1)?), done())),
            "increment" | "inc" => Ok((counter::Input::Add(number(&call.value, 1)?), done())),
            "decrement" | "dec" => {
                let less = number(&call.value, 1)?.checked_neg();
                let less = less.ok_or_else(|| wrong(call, &call.value, "a number whose negative fits in 64 bits"))?;
                Ok((counter::Input::Add(less), done()))
            }
            "read" => {
                let read = answer(call).map(|said| number(said, 0).map(counter::Output::Read)).transpose()?;
                Ok((counter::Input::Read, read))
            }
            _ => Err(unknown(call, "add, increment, decrement, read")),
        }
    })
}

fn store(call: &Call) -> Result<Meaning<kv::Key>, Mistake> {
    use kv::{Input, Output};
    let held = |value: &Value| present(value).unwrap_or_else(|| kv::ABSENT.to_owned());
    let value = || held(&call.value);
    let done = || answer(call).map(|_| Output::Done);
    Ok(match call.function.as_str() {
        "read" | "get" => (Input::Get, answer(call).map(|said| Output::Read(present(said)))),
        "write" | "put" => (Input::Put(value()), done()),
        "append" => (Input::Append(call.value.plain()), done()),
        "delete" => (Input::Delete, done()),
        "cas" => {
            let Some([expect, value]) = call.value.list() else {
                return Err(wrong(call, &call.value, "two values: the expected one and the new one"));
            };
            let output = |said| if refused(said) { Output::CasFailed } else { Output::Done };
            (Input::Cas { expect: held(expect), value: held(value) }, answer(call).map(output))
        }
        _ => return Err(unknown(call, "read (or get), write (or put), cas, append, delete")),
    })
}

/// The history of a model, given what a single operation means.
pub(crate) fn history<M: Model>(
    calls: &[Call],
    mut meaning: impl FnMut(&Call) -> Result<Meaning<M>, Mistake>,
) -> History<M> {
    let mut history = Vec::with_capacity(calls.len());
    for (call, client) in calls.iter().zip(clients(calls)) {
        let (input, output) = meaning(call)?;
        let key = call.key.as_ref().map(Value::plain).unwrap_or_default();
        let answered = call.answer.as_ref().map(|(when, _)| *when);
        history.push(Operation { client, input: (key, input), invoked: call.invoked, answer: answered.zip(output) });
    }
    Ok(history)
}

/// The number of each operation's client.
pub(super) fn clients(calls: &[Call]) -> impl Iterator<Item = u32> {
    let mut clients: BTreeMap<i64, u32> = BTreeMap::new();
    calls.iter().map(move |call| {
        let new = clients.len() as u32; // there are fewer clients than operations
        *clients.entry(call.process).or_insert(new)
    })
}

/// The value of a successful answer. A failure may carry anything there.
fn answer(call: &Call) -> Option<&Value> {
    call.answer.as_ref().filter(|_| !call.failed).map(|(_, said)| said)
}

/// A value that may be missing.
fn present(value: &Value) -> Option<String> {
    (*value != Value::Nil).then(|| value.plain())
}

fn refused(said: &Value) -> bool {
    *said == Value::Bool(false)
}

pub(crate) fn unknown(call: &Call, expected: &str) -> Mistake {
    Mistake::new(call.at, format!("`{}`", call.function), format!("one of {expected}"))
}

fn wrong(call: &Call, value: &Value, expected: &str) -> Mistake {
    Mistake::new(call.at, format!("{} of {value}", call.function), expected)
}
