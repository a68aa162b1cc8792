//! The variables that a script's invariant has read when it failed, and the values that a story must not hide.
//!
//! For a script's invariant, the last four variables or items that it read before `fail` are in dispute, and a ghost
//! variable. For an invariant in Rust, the facts that it reports are. For wrong answers, the contradicting operations
//! and their values are, and in a program's test also what a rule has read of the shown state.

use super::TreeStep;
use super::failure::Failure;
use super::record::{Input, Record};
use super::value::{is_empty, part_at};
use netsplit_run::state::tree;
use netsplit_run::{Recorded, Session, open_to_judge};
use netsplit_script::Value as ScriptValue;
use netsplit_script::machine::ReadItem;
use netsplit_script::script::{Reads, ghost};
use netsplit_sim::{EventId, NodeId};
use netsplit_text::SharedSort;
use serde_json::Value;

/// So many of the variables of nodes are told, and so many of the ghost variables.
const MOST_VARIABLES: usize = 4;
const MOST_GHOSTS: usize = 2;

/// A variable, or an item of one, whose value is a piece of evidence.
#[derive(Clone, PartialEq)]
pub(super) struct Held {
    /// Nothing for a ghost variable.
    pub node: Option<NodeId>,
    pub path: Vec<TreeStep>,
    pub value: Value,
    /// The event since which it has that value.
    pub since: Option<EventId>,
}

/// What the invariant of a failure has read. Nothing if it is not a script's.
pub(super) fn held_values(session: &dyn Session, failure: &Failure, record: &Record) -> Vec<Held> {
    let Some(reads) = failure.reads(session) else { return Vec::new() };
    let mut all = Vec::new();
    for (node, name, value) in telling_reads(record, failure, reads) {
        for mut held in items_of(record, reads, Some(*node), name, value) {
            held.since = record.changes_of(*node, &held.path, EventId(0)..EventId::NONE).pop().map(|(event, _)| event);
            all.push(held);
        }
    }
    all.truncate(MOST_VARIABLES);
    let mut ghosts: Vec<_> =
        reads.ghosts.iter().flat_map(|(name, it)| items_of(record, reads, None, name, it)).collect();
    ghosts.retain(|it| !reads.is_liveness && (it.value.is_number() || !is_empty(&it.value) || it.path.len() > 1));
    // A flag only says since when the check applies.
    ghosts.shared_sort_by_key(|it| it.value.is_boolean());
    for mut held in ghosts.into_iter().take(MOST_GHOSTS) {
        held.since = remembered_at(session, failure, &held).filter(|event| record[*event].input != Input::Start);
        if held.since.is_some() || !held.value.is_boolean() {
            all.push(held);
        }
    }
    all
}

/// The values that the contradiction names, and those that its requests write or its entries hold.
pub(super) fn disputed_values(record: &Record, failure: &Failure, held: &[Held]) -> Vec<Value> {
    let mut all: Vec<Value> = held.iter().map(|it| it.value.clone()).collect();
    for request in record.requests.iter().filter(|request| failure.requests.contains(&request.invoked)) {
        for written in &request.writes {
            all.push(written.value.as_str().into());
            all.extend(written.value.parse::<i64>().ok().map(Value::from));
        }
    }
    for path in failure.places.iter().filter(|path| path.len() > 1) {
        for node in failure.nodes() {
            let changes = record.changes_of(node, path, EventId(0)..EventId::NONE);
            all.extend(changes.into_iter().map(|change| record[change].new.clone()));
        }
    }
    all.retain(|value| !value.is_null());
    all
}

/// The last variables that an invariant read. Those that never changed, and those of nodes that did not fail, give way.
fn telling_reads<'a>(
    record: &Record,
    failure: &Failure,
    reads: &'a Reads,
) -> Vec<&'a (NodeId, &'static str, ScriptValue)> {
    let failed = failure.nodes();
    let mut ranked = Vec::new();
    for read in reads.variables.iter().rev() {
        let (node, name, value) = read;
        let alike: Vec<_> = reads.variables.iter().filter(|other| other.1 == *name).collect();
        let all_agree = alike.len() > 1 && alike.iter().all(|other| other.2 == *value);
        let is_only_condition = all_agree && alike.iter().any(|other| !failed.contains(&other.0));
        if is_only_condition && alike.len() < reads.variables.len() {
            continue;
        }
        let changes = record.changes_of(*node, &[TreeStep::Key((*name).to_owned())], EventId(0)..EventId::NONE);
        let is_unchanged = changes.iter().all(|(event, _)| record[*event].input == Input::Start);
        ranked.push(((is_unchanged, !failed.contains(node)), read));
    }
    ranked.shared_sort_by_key(|(rank, _)| *rank);
    let mut told: Vec<_> = ranked.into_iter().take(MOST_VARIABLES).map(|(_, read)| read).collect();
    told.shared_sort_by_key(|(node, ..)| *node);
    told
}

/// The items of a variable that the conditions have tested, or else all of it.
fn items_of(record: &Record, reads: &Reads, node: Option<NodeId>, name: &str, value: &ScriptValue) -> Vec<Held> {
    let whole = tree(value, &record.names);
    let mut all = Vec::new();
    for item in reads.items.iter().filter(|item| item.node == node && item.variable == name) {
        all.push(held_item(record, item, &whole));
    }
    if all.iter().any(|held| held.path.len() > 1) {
        all.retain(|held| held.path.len() > 1);
    } else if all.is_empty() {
        all.push(Held { node, path: vec![TreeStep::Key(name.to_owned())], value: whole, since: None });
    }
    all.dedup();
    all
}

fn held_item(record: &Record, item: &ReadItem, whole: &Value) -> Held {
    let mut path = vec![TreeStep::Key(item.variable.clone())];
    for key in &item.path {
        let container = part_at(whole, &path[1..]);
        // A map prints its keys as texts.
        let pair = tree(&ScriptValue::map([(key.clone(), ScriptValue::None)].into()), &record.names);
        let is_set =
            item.value == ScriptValue::Bool(true) && !container.as_array().is_some_and(|it| it.contains(&true.into()));
        match (container, key, pair.as_object().and_then(|pair| pair.keys().next())) {
            (Value::Array(_), ScriptValue::Number(index @ 0..), _) if !is_set => {
                path.push(TreeStep::Item(*index as usize))
            }
            (Value::Object(_) | Value::Null, _, Some(key)) => path.push(TreeStep::Key(key.clone())),
            // A set is printed as a list, so its keys lead nowhere.
            _ => return Held { node: item.node, value: container.clone(), path, since: None },
        }
    }
    Held { node: item.node, path, value: tree(&item.value, &record.names), since: None }
}

/// The event since which a ghost variable holds something. Only the monitor has ghosts, so the run is played again.
fn remembered_at(session: &dyn Session, failure: &Failure, held: &Held) -> Option<EventId> {
    let [TreeStep::Key(name), path @ ..] = &held.path[..] else { return None };
    let mut again = open_to_judge(session.scenario().clone()).ok()?;
    again.plan(session.interventions()).ok()?;
    let mut known = None;
    let mut since = None;
    while again.cursor().events < failure.event.0 && again.step() {
        let Recorded::Run(recording) = again.recorded() else { return None };
        if let Some(now) = ghost(recording, failure.name, name).filter(|now| known.as_ref() != Some(*now)) {
            let has_it = *part_at(&tree(now, again.names()), path) == held.value;
            since = if has_it { since.or(again.cursor().latest()) } else { None };
            known = Some(now.clone());
        }
    }
    // The check has stored it in the event in which it failed.
    since.or(Some(failure.event))
}
