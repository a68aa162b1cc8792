//! The digest under which browsers and work files keep the passed levels of an exercise.
//!
//! It covers a text in JSON. If one character of that changes, students' passes count as those of an earlier version. So the
//! text is spelt out here, and a further field of scenarios may add to it only where it differs from its default.

use super::config::{self, EXAM};
use crate::exam::as_written;
use crate::model::{Expectation, Scenario, Workload};
use crate::tree::Tree;
use netsplit_histories::verdict::Level;
use netsplit_script::token::{Kind, tokens};
use netsplit_sim::digest::digest;
use netsplit_sim::stored::{link_of_control, timer_of_crash};
use netsplit_sim::{Intervention, Latency, Link, Manner, MsgName, Planned, Target, Timing, Topology};
use serde::Serialize;
use std::collections::BTreeMap;

/// A digest of the exam without its comments and layout, and of the scenario around it.
pub fn exercise_digest(scenario: &Scenario) -> u64 {
    let exam = as_written(scenario);
    let code = tokens(&exam).into_iter().filter(|token| token.kind != Kind::Comment);
    let mut text: String = code.flat_map(|token| [if token.first { "\n" } else { " " }, token.of(&exam)]).collect();
    // An exercise without a name has no original. Its student goes on in a failing run, with other faults and requests.
    if !scenario.name.is_empty() {
        text += &around_exam(scenario);
    }
    digest(text.as_str())
}

/// What does not decide the grade stands as a constant.
fn around_exam(scenario: &Scenario) -> String {
    #[rustfmt::skip]
    let Scenario {
        name: _, prose: _, prose_zh: _, seed: _, pace: _,
        // These are in the table `config`.
        config: _, code: _, start: _, sites: _, tolerance: _, picture: _, drawing: _,
        protocol, until, nodes, bugs, topology: shape, link: usual_link, timing: promise, special, disk, disk_lies,
        timeline, workload: workloads, expect,
    } = scenario;
    let mut config = config::whole(&scenario.clone().with_script(""));
    config.remove(EXAM);
    let special = special.iter().map(|(from, to, it)| list([json(from), json(to), link(it)]));
    object([
        ("name", json("")),
        ("prose", object([("title", json("")), ("watch", json(""))])),
        ("prose_zh", json(&())),
        ("protocol", json(protocol)),
        ("seed", json(&1)),
        ("until", json(until)),
        ("pace", json("50ms")),
        ("nodes", json(nodes)),
        ("config", table(&config)),
        ("bugs", json(bugs)),
        ("topology", topology(shape)),
        ("link", link(usual_link)),
        ("timing", timing(promise)),
        ("special", list(special)),
        ("disk", json(disk)),
        ("disk_lies", json(disk_lies)),
        ("timeline", list(timeline.iter().map(planned))),
        ("workload", list(workloads.iter().map(workload))),
        ("expect", list(expect.iter().map(expectation))),
    ])
}

fn topology(topology: &Topology) -> String {
    match topology {
        Topology::Mesh => json("mesh"),
        Topology::Ring => json("ring"),
        Topology::Star => json("star"),
        Topology::Line => json("line"),
        Topology::Tree => json("tree"),
        Topology::Grid => json("grid"),
        Topology::Random(degree) => tagged("random", json(degree)),
        Topology::Edges(edges) => tagged("edges", json(edges)),
    }
}

fn link(link: &Link) -> String {
    let latency = match link.latency {
        Latency::Constant(span) => tagged("constant", json(&span)),
        Latency::Uniform(first, second) => tagged("uniform", json(&[first, second])),
        Latency::Normal(first, second) => tagged("normal", json(&[first, second])),
        Latency::Exponential(first, second) => tagged("exponential", json(&[first, second])),
        Latency::HeavyTail(first, second) => tagged("heavy-tail", json(&[first, second])),
    };
    object([
        ("latency", latency),
        ("loss", json(&link.loss)),
        ("duplicate", json(&link.duplicate)),
        ("reorder", json(&link.reorder)),
        ("fifo", json(&link.fifo)),
    ])
}

fn timing(timing: &Timing) -> String {
    match timing {
        Timing::Asynchronous => json("asynchronous"),
        Timing::PartiallySynchronous { gst, bound } => {
            tagged("partially-synchronous", object([("gst", json(gst)), ("bound", json(bound))]))
        }
        Timing::Synchronous { round } => tagged("synchronous", object([("round", json(round))])),
    }
}

fn planned(planned: &Planned<Tree>) -> String {
    let when = object([("at", json(&planned.when.at)), ("after", json(&planned.when.after))]);
    object([("when", when), ("what", intervention(&planned.what))])
}

fn intervention(what: &Intervention<Tree>) -> String {
    let (name, content) = match what {
        Intervention::Crash(node, mode) if mode.is_ordinary() => ("Crash", target(node)),
        Intervention::Crash(node, mode) => ("Fire", list([target(node), json(&timer_of_crash(*mode))])),
        Intervention::Restart(node) => ("Restart", target(node)),
        Intervention::Pause(node) => ("Pause", target(node)),
        Intervention::Resume(node) => ("Resume", target(node)),
        Intervention::Fire(node, timer) => ("Fire", list([target(node), json(timer)])),
        Intervention::Clock(node, offset, drift) => ("Clock", list([target(node), json(offset), json(drift)])),
        Intervention::Disk(node, latency, lies) => ("Disk", list([target(node), json(latency), json(lies)])),
        Intervention::Invoke(node, op) => ("Invoke", list([target(node), tree(op)])),
        Intervention::Cut(from, to) => ("Cut", list([target(from), target(to)])),
        Intervention::Mend(from, to) => ("Mend", list([target(from), target(to)])),
        Intervention::Partition(groups) => ("Partition", list(groups.iter().map(|it| list(it.iter().map(target))))),
        Intervention::Heal => return json("Heal"),
        Intervention::Relink(from, to, it) => ("Relink", list([target(from), target(to), link(it)])),
        Intervention::Network(it) => ("Network", link(it)),
        Intervention::Control(control) => ("Network", link(&link_of_control(*control))),
        Intervention::Drop(name) => ("Drop", message(name)),
        Intervention::Duplicate(name) => ("Duplicate", message(name)),
        Intervention::Deliver(name) => ("Deliver", message(name)),
        Intervention::Delay(name, by) => ("Delay", list([message(name), json(by)])),
        Intervention::Turn(node, it) => ("Turn", list([target(node), manner(*it)])),
        Intervention::Wipe(node) => ("Wipe", target(node)),
        Intervention::Damage(name) => ("Damage", message(name)),
    };
    tagged(name, content)
}

fn target(target: &Target) -> String {
    match target {
        Target::Node(node) => tagged("Node", json(node)),
        Target::Role(role) => tagged("Role", json(role)),
    }
}

fn message(name: &MsgName) -> String {
    object([("from", json(&name.from)), ("to", json(&name.to)), ("nth", json(&name.nth)), ("copy", json(&name.copy))])
}

fn manner(manner: Manner) -> String {
    json(match manner {
        Manner::Honest => "honest",
        Manner::Silent => "silent",
        Manner::Equivocating => "equivocating",
        Manner::Replaying => "replaying",
        Manner::Corrupting => "corrupting",
        Manner::Deceiving => "deceiving",
    })
}

fn workload(workload: &Workload) -> String {
    object([
        ("at", target(&workload.at)),
        ("from", json(&workload.from)),
        ("until", json(&workload.until)),
        ("every", json(&workload.every)),
        ("patience", json(&workload.patience)),
        ("ops", list(workload.ops.iter().map(tree))),
        ("keys", json(&workload.keys)),
        ("skew", json(&workload.skew)),
    ])
}

fn expectation(expected: &Expectation) -> String {
    match expected {
        Expectation::Violated(invariant) => tagged("Violated", json(invariant)),
        Expectation::Roles { role, at, least, most } => {
            let fields = [("role", json(role)), ("at", json(at)), ("least", json(least)), ("most", json(most))];
            tagged("Roles", object(fields))
        }
        Expectation::Answered(count) => tagged("Answered", json(count)),
        Expectation::Consistent(model, holds) => tagged("Consistent", list([level(*model), json(holds)])),
    }
}

fn level(level: Level) -> String {
    json(match level {
        Level::Linearizable => "linearizable",
        Level::Sequential => "sequential",
        Level::Causal => "causal",
        Level::ReadYourWrites => "read-your-writes",
        Level::MonotonicReads => "monotonic-reads",
        Level::MonotonicWrites => "monotonic-writes",
        Level::WritesFollowReads => "writes-follow-reads",
        Level::Convergent => "convergent",
        Level::CausalConvergence => "causal-convergence",
    })
}

fn tree(value: &Tree) -> String {
    match value {
        Tree::Bool(is) => tagged("Bool", json(is)),
        Tree::Int(number) => tagged("Int", json(number)),
        Tree::Text(text) => tagged("Text", json(text)),
        Tree::List(items) => tagged("List", list(items.iter().map(tree))),
        Tree::Map(entries) => tagged("Map", table(entries)),
    }
}

fn table(entries: &BTreeMap<String, Tree>) -> String {
    object(entries.iter().map(|(key, value)| (key.as_str(), tree(value))))
}

/// Only for numbers, texts, times and ratios, and lists of them.
fn json(value: &(impl Serialize + ?Sized)) -> String {
    serde_json::to_string(value).unwrap_or_default()
}

fn list(items: impl IntoIterator<Item = String>) -> String {
    format!("[{}]", Vec::from_iter(items).join(","))
}

/// Keeps the order of the fields, which `serde_json::Map` would sort.
fn object<'a>(fields: impl IntoIterator<Item = (&'a str, String)>) -> String {
    let fields = fields.into_iter().map(|(name, value)| format!("{}:{value}", json(name)));
    format!("{{{}}}", Vec::from_iter(fields).join(","))
}

fn tagged(name: &str, content: String) -> String {
    object([(name, content)])
}
