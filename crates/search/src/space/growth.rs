//! Finds the variables that keep an exploration from ending, and the constraint that bounds them.
//!
//! Each local state was first made from another one. Along the longest of these chains, a variable that grows without end
//! keeps reaching values that it never had.

use super::steps::Steps;
use netsplit_conditions::{NodeState, variable_path};
use netsplit_text::{Bilingual, Localise, SharedSort, told};
use serde::{Deserialize, Serialize};
use serde_json::Value;
use std::cmp::Reverse;
use std::collections::BTreeMap;

/// A variable grows if it has gone beyond all its earlier values so often. The constraint allows one time less.
const RECORDS: usize = 4;
/// So many local states are read at each end of a chain.
const ENDS: usize = 32;
/// Variables are looked into so deep, and at so many parts of a list or map.
const DEEPEST: usize = 3;
const WIDEST: usize = 8;
/// So many variables are named.
const NAMED: usize = 4;

/// Some variables that keep growing; at least one.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Growth {
    /// Those that have grown most often come first.
    pub variables: Vec<Growing>,
    /// A constraint that bounds them. It includes the exploration's own.
    pub constraint: String,
}

/// A variable that keeps growing.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Growing {
    /// As a condition writes it: `round`, or `len(log)`.
    pub variable: String,
    /// A node at which it grows.
    pub node: String,
    /// The furthest that it has come there.
    pub reached: i64,
}

impl Localise for Growth {
    fn localise(&self) -> Bilingual {
        let each = self.variables.iter().map(|Growing { variable, node, reached }| {
            told!("`{variable}` of {node} has reached {reached}", "{node} 的 `{variable}` 已达到 {reached}")
        });
        let (en, zh): (Vec<_>, Vec<_>) = each.map(|text| (text.en, text.zh)).unzip();
        let all = Bilingual { en: en.join(", and "), zh: zh.join("，") };
        told!([all], "States keep coming: {all}.", "状态不断增加：{all}。")
    }
}

/// A number in a node's state.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
struct Measure {
    path: String,
    is_length: bool,
}

/// A measure that grows along a chain.
struct Trend {
    measure: Measure,
    node: String,
    /// 1 if it rises, and -1 if it falls.
    sign: i64,
    /// Each value that went beyond all earlier ones.
    records: Vec<i64>,
}

/// The variables that grow among the local states so far. `own` is the exploration's constraint.
pub(super) fn growth(steps: &mut Steps, names: &[String], own: Option<&str>) -> Option<Growth> {
    let mut trends = Vec::new();
    for (at, chain) in steps.longest_chains(RECORDS) {
        let mut series: BTreeMap<Measure, Vec<i64>> = BTreeMap::new();
        let first = steps.shown(at, chain[0], names);
        for (place, state) in chain.iter().enumerate() {
            if place < ENDS || place + ENDS >= chain.len() {
                for (measure, value) in measures(&steps.shown(at, *state, names), &first) {
                    series.entry(measure).or_default().push(value);
                }
            }
        }
        for (measure, values) in series {
            for sign in [1, -1] {
                let records = records(&values, sign);
                // A set of nodes fills up, and then stays as it is.
                if records.len() >= if measure.is_length { RECORDS.max(names.len() + 1) } else { RECORDS } {
                    trends.push(Trend { measure: measure.clone(), node: first.name.clone(), sign, records });
                }
            }
        }
    }
    trends.shared_sort_by_key(|trend| (Reverse(trend.records.len()), trend.measure.path.len()));

    let starts: Vec<NodeState> = steps.first_states().into_iter().map(|(at, it)| steps.shown(at, it, names)).collect();
    let at_start: Vec<(Measure, i64)> = starts.iter().flat_map(|node| measures(node, node)).collect();
    let (mut variables, mut bounds): (Vec<Growing>, Vec<String>) = (Vec::new(), Vec::new());
    for Trend { measure, node, sign, records } in trends {
        // The constraint must hold when the nodes have started, at all of them.
        let firsts = at_start.iter().filter(|(other, _)| *other == measure).map(|(_, value)| *value);
        let limit = firsts.chain([records[RECORDS - 2]]).max_by_key(|value| value.saturating_mul(sign))?;
        let relation = if sign > 0 { "<=" } else { ">=" };
        let (variable, begin) = match measure {
            Measure { path, is_length: true } => (format!("len({path})"), "all node with "),
            Measure { path, is_length: false } => (path, "all node."),
        };
        let bound = format!("{begin}{variable} {relation} {limit}");
        let is_bounded = own
            .is_some_and(|own| format!("{own} ").replace(')', " )").contains(&format!("{bound} ").replace(')', " )")));
        if !is_bounded && variables.len() < NAMED && variables.iter().all(|known| known.variable != variable) {
            variables.push(Growing { variable, node, reached: *records.last()? });
            bounds.push(bound);
        }
    }
    let own = own.map(|own| format!("({own})"));
    let constraint = own.into_iter().chain(bounds).collect::<Vec<_>>().join(" and ");
    (!variables.is_empty()).then_some(Growth { variables, constraint })
}

/// The values that go beyond all earlier ones, upwards or downwards.
fn records(values: &[i64], sign: i64) -> Vec<i64> {
    let mut records: Vec<i64> = Vec::new();
    for value in &values[1..] {
        if value.saturating_mul(sign) > records.last().unwrap_or(&values[0]).saturating_mul(sign) {
            records.push(*value);
        }
    }
    records
}

/// All numbers and lengths in a node's state. `first` is the state with which it started.
fn measures(node: &NodeState, first: &NodeState) -> Vec<(Measure, i64)> {
    let mut all = Vec::new();
    let durable = (Some(&node.durable), Some(&first.durable), true);
    for (state, first, is_durable) in [durable, (node.volatile.as_ref(), first.volatile.as_ref(), false)] {
        for (name, value) in state.and_then(Value::as_object).into_iter().flatten() {
            measure(variable_path(name, is_durable), value, first.and_then(|it| it.get(name)), DEEPEST, &mut all);
        }
    }
    all
}

fn measure(path: String, value: &Value, first: Option<&Value>, depth: usize, all: &mut Vec<(Measure, i64)>) {
    let length = match value {
        Value::String(text) => text.chars().count(),
        Value::Array(items) => items.len(),
        Value::Object(fields) => fields.len(),
        other => return all.extend(other.as_i64().map(|number| (Measure { path, is_length: false }, number))),
    };
    if let Some(depth) = depth.checked_sub(1) {
        for (place, item) in value.as_array().into_iter().flatten().enumerate().take(WIDEST) {
            measure(format!("{path}[{place}]"), item, first.and_then(|it| it.get(place)), depth, all);
        }
        for (name, field) in value.as_object().into_iter().flatten().take(WIDEST) {
            // After a dot, a condition accepts only the fields that an ordinary run has.
            let first = first.and_then(|it| it.get(name));
            let is_word = first.is_some() && name.chars().all(|letter| letter.is_alphabetic() || letter == '_');
            let path = if is_word { format!("{path}.{name}") } else { format!("{path}[{name:?}]") };
            measure(path, field, first, depth, all);
        }
    }
    all.push((Measure { path, is_length: true }, length as i64));
}
