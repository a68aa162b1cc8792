//! Node names: the prefix of the node's part and a number, in the order of the parts.

use crate::capabilities::Capabilities;
use crate::catalogue;
use crate::model::Scenario;
use crate::tree::Tree;
use netsplit_program::{CLIENT, NODE};
use netsplit_protocols::script::Design;
use netsplit_protocols::{About, Cast, OpForm, Part};
use netsplit_sim::{NodeId, Target};
use std::sync::Arc;

/// How many nodes of a scenario play a part.
pub fn count(scenario: &Scenario, part: &Part) -> u16 {
    // As in Maelstrom, each node of a program has a client.
    let of_nodes =
        || scenario.nodes.get(NODE).filter(|_| part.name == CLIENT && Capabilities::of(scenario).is_maelstrom_test);
    scenario.nodes.get(part.name).or_else(of_nodes).copied().unwrap_or(part.usual)
}

/// How many nodes a scenario has.
pub fn total(about: &About, scenario: &Scenario) -> u32 {
    about.parts.iter().map(|part| u32::from(count(scenario, part))).sum()
}

/// How many nodes a scenario has; none if there is no such protocol.
pub fn size(scenario: &Scenario) -> usize {
    scenario.about().map_or(0, |about| total(about, scenario) as usize)
}

/// Those who ask, as a rule: the clients, or where there is no such part, the first part. In a script, the nodes that
/// handle requests.
pub fn clients(about: &About, scenario: &Scenario) -> impl Iterator<Item = NodeId> {
    let usual = about.parts.iter().position(|part| part.is_client).unwrap_or(0);
    let design = with_kinds(about, scenario).filter(|_| !about.ops.is_empty());
    let asks = |part| design.as_ref().map_or(part == usual, |it| about.ops.iter().any(|op| it.handles(part, op.name)));
    playing(about, scenario, asks).into_iter()
}

/// The nodes that can take the request of this name: in a script those that have a handler for it, and else all.
pub fn handlers(about: &About, scenario: &Scenario, op: &str) -> Vec<NodeId> {
    let design = with_kinds(about, scenario);
    playing(about, scenario, |part| design.as_ref().is_none_or(|design| design.handles(part, op)))
}

/// Who gets a request that was drawn for a target: the target if it is sure to handle it, and else a node that does.
pub fn receiver(about: &About, scenario: &Scenario, target: Target, op: &Tree) -> Target {
    let Some(design) = with_kinds(about, scenario) else { return target };
    let name = request_name(op);
    let able = handlers(about, scenario, name);
    let nth = match &target {
        Target::Node(node) if able.contains(node) => return target,
        Target::Node(node) => node.index(),
        Target::Role(role) => match design.kinds().position(|kind| kind == role) {
            Some(kind) if design.handles(kind, name) => return target,
            _ if able.len() == total(about, scenario) as usize => return target,
            _ => about.roles.iter().position(|known| known.name == role).unwrap_or(0),
        },
    };
    able.get(nth % able.len().max(1)).map_or(target, |node| Target::Node(*node))
}

/// The form of the request of this name, if a user has added it to a program's test.
pub(crate) fn own_request(about: &About, name: &str) -> Option<&'static OpForm> {
    let form = about.ops.iter().find(|form| form.cluster && form.name == name)?;
    Capabilities::of_protocol(about.name).is_maelstrom_test.then_some(form)
}

/// The name of a request.
pub fn request_name(op: &Tree) -> &str {
    match op {
        Tree::Text(name) => name,
        Tree::Map(fields) => fields.keys().next().map_or("", String::as_str),
        _ => "",
    }
}

/// The scenario's script, if its nodes are not all alike.
fn with_kinds(about: &About, scenario: &Scenario) -> Option<Arc<Design>> {
    (about.parts.len() > 1).then(|| catalogue::design(&scenario.protocol, scenario.script()))?
}

/// The nodes of some parts, which are chosen by their numbers.
fn playing(about: &About, scenario: &Scenario, is_chosen: impl Fn(usize) -> bool) -> Vec<NodeId> {
    let (mut nodes, mut first) = (Vec::new(), 0u16);
    for (number, part) in about.parts.iter().enumerate() {
        let end = first.saturating_add(count(scenario, part));
        if is_chosen(number) {
            nodes.extend((first..end).map(NodeId));
        }
        first = end;
    }
    nodes
}

/// How many of the nodes that play a protocol's first part it puts up with as liars.
pub fn liars(about: &About, scenario: &Scenario) -> u16 {
    let (Some(liars), Some(part)) = (about.liars, about.parts.first()) else { return 0 };
    let nodes = count(scenario, part);
    match scenario.config.get(liars.setting) {
        Some(Tree::Int(said)) => u16::try_from(*said).unwrap_or(0).min(nodes),
        _ => nodes.saturating_sub(1) / liars.of.max(1),
    }
}

/// The name of a part's nth node, counted from 0. A program's messages have Maelstrom's names: n0, c0 and lin-kv.
pub fn nth(about: &About, part: &Part, nth: u32) -> String {
    match Capabilities::of_protocol(about.name).is_maelstrom_test {
        true if part.prefix == part.name => part.name.to_owned(),
        true => format!("{}{nth}", part.prefix),
        false => format!("{}{}", part.prefix, nth + 1),
    }
}

/// The names of a scenario's nodes, by id.
pub fn names(about: &About, scenario: &Scenario) -> Vec<String> {
    let of_part = |part: &'static Part| (0..count(scenario, part)).map(move |n| nth(about, part, n.into()));
    about.parts.iter().flat_map(of_part).collect()
}

/// All names in few words: `n1 to n5, c1`.
pub(crate) fn in_ranges(about: &About, scenario: &Scenario) -> String {
    let of_part = |part: &Part| match count(scenario, part) {
        0 => None,
        1 => Some(nth(about, part, 0)),
        count => Some(format!("{} to {}", nth(about, part, 0), nth(about, part, u32::from(count) - 1))),
    };
    about.parts.iter().filter_map(of_part).collect::<Vec<_>>().join(", ")
}

/// The node that has a name; cheap even where there are many nodes.
pub fn find(about: &About, scenario: &Scenario, name: &str) -> Option<NodeId> {
    let mut first = 0u32;
    for part in about.parts {
        let count = u32::from(count(scenario, part));
        let number = name.strip_prefix(part.prefix).map(|rest| rest.parse::<u32>().unwrap_or(0));
        let mut places = number.into_iter().flat_map(|number| [number.saturating_sub(1), number]);
        if let Some(n) = places.find(|n| *n < count && nth(about, part, *n) == name) {
            return u16::try_from(first + n).ok().map(NodeId);
        }
        first += count;
    }
    None
}

/// Who plays what.
pub(crate) fn cast(scenario: &Scenario, about: &About) -> Cast {
    let playing = |(number, part)| std::iter::repeat_n(number, usize::from(count(scenario, part)));
    Cast { parts: about.parts.iter().enumerate().flat_map(playing).collect() }
}
