//! Converts a validated scenario into a protocol's inputs: the nodes' roles, settings, bugs, and interventions whose
//! operations are still to be decoded into the protocol's own type.

use crate::check::Unplayable;
use crate::form;
use crate::model::Scenario;
use crate::names;
use crate::problem::Problem;
use crate::tree::Tree;
use netsplit_protocols::{About, Bugs, FieldKind, Impossible, words};
use netsplit_sim::{Intervention, Network, Planned};
use netsplit_text::CollectMap;
use netsplit_text::words::quoted;
use serde_json::{Error, Value};
use std::collections::BTreeMap;
use std::convert::Infallible;

/// Which of the settings is to blame for an error that does not say so: those that fail alone, tried one by one.
pub(crate) fn blame(settings: &BTreeMap<String, Tree>, all: &Error, alone: fn(Value) -> Option<Error>) -> Unplayable {
    let fails = |(name, value): (&String, &Tree)| {
        let error = alone(Tree::Map([(name.clone(), value.clone())].collect_map()).into())?;
        Some(Unplayable::new(Problem::Unreadable(error.to_string())).within(name.as_str()))
    };
    settings
        .iter()
        .find_map(fails)
        .unwrap_or_else(|| Unplayable::new(Problem::Unreadable(all.to_string())))
        .within("config")
}

/// The bugs that are switched on.
pub(crate) fn bugs(names: &[String], about: &About) -> Bugs {
    let numbers = names.iter().filter_map(|name| about.bugs.iter().position(|bug| bug.name == name));
    numbers.fold(Bugs::NONE, Bugs::with)
}

/// The links at the start.
pub(crate) fn network(scenario: &Scenario) -> Network {
    Network {
        link: scenario.link,
        timing: scenario.timing,
        special: scenario.special.iter().map(|(from, to, link)| ((*from, *to), *link)).collect_map(),
        ..Network::default()
    }
}

/// A planned intervention, with its operation as the protocol reads it.
pub(crate) fn planned(planned: &Planned<Tree>, about: &About, names: &[String]) -> Planned<Value> {
    Planned { when: planned.when, what: intervention(planned.what.clone(), about, names) }
}

/// An intervention, with its operation as the protocol reads it.
pub(crate) fn intervention(what: Intervention<Tree>, about: &About, names: &[String]) -> Intervention<Value> {
    let read: Result<_, Infallible> = what.try_map_op(|op| Ok(operation(op, about, names)));
    match read {
        Ok(what) => what,
        Err(never) => match never {},
    }
}

/// An operation as the protocol reads it.
pub(crate) fn operation(op: Tree, about: &About, names: &[String]) -> Value {
    if let Some(own) = names::own_request(about, names::request_name(&op)) {
        return netsplit_program::as_own(own.name, &form::with_numbers(op, about.ops, None).into());
    }
    // A script looks up names itself: it could not tell a node's number from any other.
    let names = (about.name != crate::catalogue::SCRIPT).then_some(names);
    form::with_numbers(op, about.ops, names).into()
}

/// What to say when the protocol does not understand the operation of an intervention.
pub(crate) fn misunderstood(
    scenario: &Scenario,
    about: &About,
    what: Option<&Intervention<Tree>>,
    error: &Error,
) -> Unplayable {
    // The decoder knows nodes only as numbers, so it would ask for a `u16`. A script looks up names itself.
    if let Some(Intervention::Invoke(_, op)) = what
        && about.name != crate::catalogue::SCRIPT
        && let Some(given) = unknown_node(scenario, about, op)
    {
        let text = words("there is no node {given}: there are {nodes}", "没有节点 {given}：现有 {nodes}");
        let impossible = Impossible::new("op", text).with("nodes", names::in_ranges(about, scenario));
        return Unplayable::new(Problem::Impossible(impossible.with("given", quoted(&given))));
    }
    Unplayable::new(Problem::Misunderstood { protocol: about.name, error: error.to_string() })
}

/// The first name or number in an operation that stands for a node, and cannot be one.
fn unknown_node(scenario: &Scenario, about: &About, op: &Tree) -> Option<String> {
    let Tree::Map(variant) = op else { return None };
    let form = about.ops.iter().find(|form| form.name == names::request_name(op))?;
    let Tree::Map(values) = variant.get(form.name)? else { return None };
    for field in form.fields.iter().filter(|field| matches!(field.kind, FieldKind::Node | FieldKind::Nodes)) {
        let items = match values.get(field.name) {
            Some(Tree::List(items)) => &items[..],
            Some(value) => std::slice::from_ref(value),
            None => continue,
        };
        for item in items {
            match item {
                Tree::Text(number) if number.trim().parse::<u16>().is_ok() => {}
                Tree::Text(name) if names::find(about, scenario, name).is_none() => return Some(name.clone()),
                Tree::Int(number) if u16::try_from(*number).is_err() => return Some(number.to_string()),
                _ => {}
            }
        }
    }
    None
}
