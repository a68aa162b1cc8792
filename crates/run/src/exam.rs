//! The requests that a grader sends in an exercise (docs/teaching.md).
//!
//! An exam can declare them. For one that does not, they are those of the first version, with values like the scenario's
//! own. They are written into the exam before another script takes the first version's place, so they never depend on a
//! solution.

use crate::catalogue;
use crate::check::turns;
use crate::model::Scenario;
use crate::names::request_name;
use crate::tree::Tree;
use netsplit_protocols::script::{self, Design};
use netsplit_sim::Intervention;
use netsplit_text::SharedSort;
use std::collections::BTreeMap;
use std::sync::Arc;

pub use netsplit_script::{Domain, Value, recovery, requests};
use netsplit_script::{computes_with, mentions};

/// Stands between an exam as it was written and the requests that were added to it.
const ADDED: &str = "\n// The requests of the first version:\n";
/// The placeholder for a number that nobody can guess.
const FRESH: &str = "{n}";
/// Amounts go up to this if the scenario has no example.
const USUAL_AMOUNT: i64 = 10;
/// So many of the scenario's own values are kept for a parameter.
const MOST_EXAMPLES: usize = 16;

/// A scenario's exam. Nothing if it has none, or one with a mistake.
pub fn design(scenario: &Scenario) -> Option<Arc<Design>> {
    script::design(scenario.exam().filter(|exam| !exam.is_empty())?).ok()
}

/// A scenario's exam without what [`with_requests`] adds, and with line feeds.
pub fn as_written(scenario: &Scenario) -> String {
    let exam = scenario.exam().unwrap_or_default().replace("\r\n", "\n");
    exam.split(ADDED).next().unwrap_or_default().to_owned()
}

/// The same exercise with an exam that declares its requests.
pub(crate) fn with_requests(scenario: &Scenario) -> Scenario {
    let (Some(exam), Some(first)) = (design(scenario), catalogue::design(&scenario.protocol, scenario.script())) else {
        return scenario.clone();
    };
    let text = &exam.text;
    if !requests(&exam).is_empty() || text.replace("\r\n", "\n").contains(ADDED) {
        return scenario.clone();
    }
    let (own, both) = (own_requests(scenario), format!("{}\n{text}", first.text));
    let mut lines = BTreeMap::new();
    for handler in &first.requests {
        let sent: Vec<_> = own.iter().filter(|(op, _)| request_name(op) == handler.name).collect();
        let given = sent.first().and_then(|(op, _)| fields(op)).map(|it| it.keys().map(String::as_str).collect());
        let parameter = |field: &str| {
            let examples = sent.iter().filter_map(|(op, turns)| Some((fields(op)?.get(field)?, *turns)));
            format!("{field} in {}", domain(handler.name, field, &examples.collect::<Vec<_>>(), &both))
        };
        let parameters: Vec<_> = known_as(handler.fields, given).into_iter().map(parameter).collect();
        lines.insert(handler.name, format!("request {}({})\n", handler.name, parameters.join(", ")));
    }
    scenario.clone().with_exam(Some(format!("{text}{ADDED}{}", lines.into_values().collect::<String>())))
}

/// The requests of the timeline and the workloads, each with the number of its turns.
fn own_requests(scenario: &Scenario) -> Vec<(&Tree, u64)> {
    let planned = scenario.timeline.iter().filter_map(|planned| match &planned.what {
        Intervention::Invoke(_, op) => Some((op, 1)),
        _ => None,
    });
    planned.chain(scenario.workload.iter().flat_map(|it| it.ops.iter().map(move |op| (op, turns(it))))).collect()
}

fn fields(op: &Tree) -> Option<&BTreeMap<String, Tree>> {
    let Tree::Map(variant) = op else { return None };
    let Tree::Map(fields) = variant.values().next()? else { return None };
    Some(fields)
}

/// A handler's parameters by the names that the scenario gives them. A stored link can hold a script that renames some.
fn known_as<'a>(parameters: &[&'a str], given: Option<Vec<&'a str>>) -> Vec<&'a str> {
    let Some(given) = given.filter(|given| given.len() == parameters.len()) else { return parameters.to_vec() };
    let mut others = given.iter().filter(|name| !parameters.contains(name));
    parameters.iter().map(|name| if given.contains(name) { *name } else { *others.next().unwrap_or(name) }).collect()
}

/// The values of a parameter, as an exam writes them. `scripts` are the first version and the exam.
fn domain(request: &str, field: &str, examples: &[(&Tree, u64)], scripts: &str) -> String {
    match (request, field) {
        ("put" | "get" | "delete" | "cas", "key") => return r#"["{k}"]"#.to_owned(),
        ("cas", "expect") => return r#"["{last}"]"#.to_owned(),
        ("put" | "cas", "value") => return r#"["{n}"]"#.to_owned(),
        _ => {}
    }
    let bounds = |(example, turns): &(&Tree, u64)| match example {
        Tree::Int(number) => Some([*number; 2]),
        Tree::Text(text) if text == FRESH => Some([1, i64::try_from(*turns).ok()?.max(2) - 1]),
        Tree::Text(text) => Some([text.parse().ok()?; 2]),
        _ => None,
    };
    let numbers: Option<Vec<[i64; 2]>> = examples.iter().map(bounds).collect();
    if let Some(numbers) = numbers.filter(|_| computes_with(scripts, field)) {
        let all = || numbers.iter().flatten().copied();
        return format!("{}..{}", all().min().unwrap_or(1), all().max().unwrap_or(USUAL_AMOUNT));
    }
    let mut choices: Vec<String> = examples.iter().filter_map(|(example, _)| literal(example)).collect();
    choices.shared_sort();
    choices.dedup();
    choices.truncate(MOST_EXAMPLES);
    // Texts that the scripts know are names, such as those of accounts. Other values are mere examples.
    let is_complete = |(example, _): &(&Tree, u64)| match example {
        Tree::Text(text) => text.contains('{') || mentions(scripts, text),
        Tree::Int(_) | Tree::Map(_) => false,
        Tree::Bool(_) | Tree::List(_) => true,
    };
    if choices.is_empty() || !examples.iter().any(is_complete) {
        let is_text = matches!(examples.first(), Some((Tree::Text(text), _)) if text.parse::<i64>().is_err());
        choices.push(format!("\"{}{FRESH}\"", if is_text { "v" } else { "" }));
    }
    format!("[{}]", choices.join(", "))
}

fn literal(value: &Tree) -> Option<String> {
    Some(match value {
        Tree::Bool(is) => is.to_string(),
        Tree::Int(number) => number.to_string(),
        Tree::Text(text) => format!("\"{}\"", text.replace('\\', "\\\\").replace('"', "\\\"").replace('\n', "\\n")),
        Tree::List(items) => format!("[{}]", items.iter().map(literal).collect::<Option<Vec<_>>>()?.join(", ")),
        Tree::Map(_) => return None,
    })
}
