//! Checks the client history of a key-value store's run: which consistency models it satisfies, with evidence.
//!
//! Every protocol with operations on keys and values is judged. `clients.rs` groups the operations into clients, and
//! `netsplit-histories` judges them. This is part of playing a run, because a scenario can expect a consistency model.

use crate::clients::Assignment;
use crate::model::Scenario;
use crate::now::OpNow;
use crate::start_table::{has_start, start_of};
use netsplit_histories::causal::StoreOperation;
use netsplit_histories::kv::{Input, Key, Output};
use netsplit_histories::register::{Found, Held};
use netsplit_histories::verdict::{Budget, Level, Refutation, Verdict};
use netsplit_histories::{Model, Operation, judge_with_abandoned, store};
use netsplit_protocols::About;
use netsplit_protocols::shared::kv::{OPS, Op, Ret};
use netsplit_script::Value;
use netsplit_sim::EventId;
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::collections::BTreeMap;

/// What a history comes to at a level. Operations are named by their places in the history.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Judged {
    /// The consistency model.
    pub level: Level,
    /// Whether it explains the history, and what shows it.
    pub verdict: Verdict,
}

impl Judged {
    /// Whether the model explains the history; nothing if nobody knows.
    pub fn holds(&self) -> Option<bool> {
        match &self.verdict {
            Verdict::Holds { .. } => Some(true),
            Verdict::Fails(_) => Some(false),
            Verdict::Unknown(_) => None,
        }
    }
    /// Where it does not hold: the event at which the last of the answers came that cannot all be right.
    pub fn moment(&self, history: &[OpNow]) -> Option<EventId> {
        let Verdict::Fails(refutation) = &self.verdict else { return None };
        last_wrong_answer(refutation, history)
    }
}

/// The event at which the last of the answers came that cannot all be right.
pub(crate) fn last_wrong_answer(refutation: &Refutation, history: &[OpNow]) -> Option<EventId> {
    let answered = |place: &usize| history.get(*place)?.answer.as_ref().map(|(event, ..)| *event);
    refutation.culprits().iter().chain(&refutation.stuck).filter_map(answered).max()
}

/// Judges a history by the usual models, the strongest first, each within the budget; `say` hears each verdict when it is found.
/// Says nothing if the protocol is no store of keys and values, or nobody has asked it anything yet.
pub fn judge(about: &About, history: &[OpNow], budget: Budget, say: impl FnMut(Judged)) {
    Level::USUAL.into_iter().filter_map(|level| judge_by(about, history, level, budget)).for_each(say);
}

/// The same by one model.
pub fn judge_by(about: &About, history: &[OpNow], level: Level, budget: Budget) -> Option<Judged> {
    StoreHistory::of(about, history).judge(level, budget)
}

/// Whether a cell of the start has a value, and not just as a part of a longer word. A script's cell can be a whole map.
fn has_value(cell: &str, value: &str) -> bool {
    cell.match_indices(value).any(|(at, _)| {
        !cell[..at].ends_with(char::is_alphanumeric) && !cell[at + value.len()..].starts_with(char::is_alphanumeric)
    })
}

/// A history as the checkers must see it. They take every key to be absent at first, but a given start has values that no
/// client wrote. So an operation that finds a value of the table counts as having found the key in its first state.
pub fn as_judged(scenario: &Scenario, mut history: Vec<OpNow>) -> Vec<OpNow> {
    if !has_start(scenario) {
        return history;
    }
    let table = start_of(scenario);
    let operations: Vec<_> = history.iter().map(read).collect();
    let mut first_writes = BTreeMap::new();
    for Operation { input: (key, input), invoked, .. } in operations.iter().flatten() {
        if let Input::Put(value) | Input::Cas { value, .. } = input {
            first_writes.entry((key, value)).or_insert(*invoked);
        }
    }
    for (now, operation) in history.iter_mut().zip(&operations) {
        let Some(Operation { input: (key, input), answer: Some((answered, output)), .. }) = operation else { continue };
        let is_given = |value: &String| {
            let is_unwritten = first_writes.get(&(key, value)).is_none_or(|invoked| invoked > answered);
            is_unwritten && table.cells().any(|(.., cell)| has_value(cell, value))
        };
        match (input, output, &mut now.answer) {
            (_, Output::Read(Some(value)), Some((.., said))) if is_given(value) => *said = json!(Ret::Absent),
            (Input::Cas { expect, value }, Output::Done, _) if is_given(expect) => {
                now.op = json!(Op::Put { key: key.as_str().into(), value: value.as_str().into() });
            }
            _ => {}
        }
    }
    history
}

/// A key whose first state is in doubt, so that [`as_judged`] may have made a wrong history look right. Either clients found it in
/// two first states, or they found its first state in a script, whose table does not say which cell is which key.
pub fn doubtful_key(scenario: &Scenario, history: &[OpNow]) -> Option<String> {
    let judged = as_judged(scenario, history.to_vec());
    let operations: Vec<_> = history.iter().map(read).collect();
    let is_deleted_by = |key: &String, moment: u64| {
        operations.iter().flatten().any(|it| it.input.0 == *key && it.input.1 == Input::Delete && it.invoked < moment)
    };
    let mut first_states = BTreeMap::new();
    for (operation, (seen, judged)) in operations.iter().zip(history.iter().zip(&judged)) {
        let Some(Operation { input: (key, input), answer: Some((answered, output)), .. }) = operation else { continue };
        let first_state = match (input, output) {
            (Input::Cas { expect, .. }, Output::Done) if seen != judged => Some(expect),
            (_, Output::Read(Some(value))) if seen != judged => Some(value),
            (_, Output::Read(None)) if !is_deleted_by(key, *answered) => None,
            // It may have failed because the store has lost the value that it expects.
            (Input::Cas { expect, .. }, Output::CasFailed)
                if !first_states.contains_key(key)
                    && start_of(scenario).cells().any(|(.., cell)| has_value(cell, expect)) =>
            {
                None
            }
            _ => continue,
        };
        if scenario.script().is_some() || *first_states.entry(key).or_insert(first_state) != first_state {
            return Some(key.clone());
        }
    }
    None
}

/// Collects the operations on keys and values, as the checker knows them.
#[derive(Default)]
pub(crate) struct StoreHistory {
    clients: Assignment,
    /// Their clients are numbered only at the end.
    asked: Vec<StoreOperation>,
    /// The place of each in the whole history.
    places: Vec<usize>,
    /// When each was abandoned, if it was.
    ends: Vec<Option<u64>>,
}

impl StoreHistory {
    fn of(about: &About, history: &[OpNow]) -> StoreHistory {
        let mut all = StoreHistory::default();
        if is_store(about) {
            for now in history {
                all.push(now);
            }
        }
        all
    }

    pub fn push(&mut self, now: &OpNow) {
        let place = self.clients.push(now);
        if let Some(operation) = read(now) {
            self.asked.push(operation);
            self.places.push(place);
            self.ends.push(now.abandoned().map(answered_at));
        }
    }

    fn finish(mut self) -> (Vec<usize>, Vec<StoreOperation>) {
        let clients = self.clients.finish();
        for (operation, place) in self.asked.iter_mut().zip(&self.places) {
            operation.client = clients.asked_by[*place] as u32;
        }
        (self.places, self.asked)
    }

    /// Nothing if there are no operations.
    pub fn judge(mut self, level: Level, budget: Budget) -> Option<Judged> {
        let ends = std::mem::take(&mut self.ends);
        let (places, asked) = self.finish();
        if asked.is_empty() {
            return None;
        }
        let mut verdict = store::judge(&Key::default(), level, &asked, budget);
        // Only linearizability knows when an operation ended. If it fails even so, the first verdict has the better explanation.
        if level == Level::Linearizable && ends.iter().any(Option::is_some) && !matches!(verdict, Verdict::Fails(_)) {
            verdict = judge_with_abandoned(&asked, &ends, budget);
        }
        Some(Judged { level, verdict: verdict.in_places(&places) })
    }
}

/// Whether the protocol is a store of keys and values.
pub fn is_store(about: &About) -> bool {
    let known = |name: &str| about.ops.iter().any(|known| known.name == name);
    OPS.iter().filter(|form| known(form.name)).count() >= 2
}

/// What clients asked of keys and values, and were told, in the order of events: each event has two moments. Besides, the
/// place of each operation in the history. What was refused did not happen and is left out. Nothing if the protocol is no store.
pub fn asked(about: &About, history: &[OpNow]) -> (Vec<usize>, Vec<StoreOperation>) {
    StoreHistory::of(about, history).finish()
}

/// The value that an operation on a key found, or did not find when it was refused, and the one that it wrote, as far as it
/// says: `absent` for none.
pub fn values(now: &OpNow) -> (Option<String>, Option<String>) {
    let Some(Operation { input: (_, input), answer, .. }) = read(now) else { return (None, None) };
    let access = Key::default().access(&input, answer.as_ref().map(|(_, output)| output));
    let text = |held: Held| held.unwrap_or("absent").to_owned();
    let found = access.and_then(|access| access.found).and_then(|found| match found {
        Found::Is(held) | Found::IsNot(held) => Some(text(held)),
        Found::Impossible => None,
    });
    (found, access.and_then(|access| access.wrote).map(text))
}

/// Within one event, what was asked in it comes before what it answers.
fn answered_at(event: EventId) -> u64 {
    2 * u64::from(event.0) + 1
}

/// A script's request whose key or values are numbers or lists. They become texts, as the answer of its `get` does.
fn with_texts(request: &serde_json::Value) -> Option<Op> {
    let mut request = request.clone();
    let fields = request.as_object_mut()?.values_mut().next()?.as_object_mut()?;
    for field in fields.values_mut().filter(|field| !field.is_null()) {
        *field = Value::deserialize(&*field).ok()?.to_string().into();
    }
    Op::deserialize(&request).ok()
}

/// An operation as the checker knows it, without its client. Nothing if it is none on keys and values, or did
/// nothing and says so.
fn read(now: &OpNow) -> Option<StoreOperation> {
    let (key, input) = match Op::deserialize(&now.op).ok().or_else(|| with_texts(&now.op))? {
        Op::Put { key, value } => (key, Input::Put(value.to_string())),
        Op::Get { key } => (key, Input::Get),
        Op::Delete { key } => (key, Input::Delete),
        Op::Cas { key, expect, value } => (key, Input::Cas { expect: expect.to_string(), value: value.to_string() }),
        // What lists all keys belongs to no key's part of the history; and the parts can be judged one by one only because
        // no operation speaks of two keys.
        Op::Keys {} => return None,
    };
    let answer = match &now.answer {
        None => None,
        Some((event, _, said)) => {
            let output = match Ret::deserialize(said) {
                Ok(Ret::Ok) => Some(Output::Done),
                Ok(Ret::Value(value)) => Some(Output::Read(Some(value.to_string()))),
                Ok(Ret::Absent) => Some(Output::Read(None)),
                Ok(Ret::CasFailed) => Some(Output::CasFailed),
                Ok(Ret::NotLeader { .. } | Ret::Unsupported | Ret::NotHere | Ret::Refused { .. } | Ret::Keys(_)) => {
                    return None;
                }
                // The node that it hints at has a name by now.
                Err(_) if said.get("not-leader").is_some() => return None,
                // An answer of the protocol's own: the operation may have happened or not.
                Err(_) => None,
            };
            output.map(|output| (answered_at(*event), output))
        }
    };
    let input = (key.to_string(), input);
    Some(Operation { client: 0, input, invoked: 2 * u64::from(now.invoked.0.0), answer })
}
