//! Draws the nodes that requests take, for workloads and searches.

use crate::model::Scenario;
use crate::tree::Tree;
use crate::{names, script};
use netsplit_protocols::About;
use netsplit_protocols::script::internal::node_parameters;
use netsplit_sim::Dice;
use netsplit_sim::internal::draw_subset;

/// The placeholder for one or more different nodes.
pub const SOME_NODES: &str = "{nodes}";

/// The nodes that the requests of a scenario can name.
#[derive(Clone, Debug)]
pub struct NodeArguments {
    /// The names of the nodes of the first part, which are the servers as a rule.
    servers: Vec<String>,
    /// For each parameter of a script that takes nodes: its request, its name, and the names of those nodes.
    parameters: Vec<(&'static str, &'static str, Vec<String>)>,
}

impl NodeArguments {
    /// Those of a scenario with this description.
    pub fn of(about: &About, scenario: &Scenario) -> NodeArguments {
        let names_of = |is_wanted: &dyn Fn(usize) -> bool| {
            let mut all = Vec::new();
            for (_, part) in about.parts.iter().enumerate().filter(|(number, _)| is_wanted(*number)) {
                all.extend((0..names::count(scenario, part)).map(|nth| names::nth(about, part, nth.into())));
            }
            all
        };
        let mut parameters = Vec::new();
        // What an exercise sends must not depend on the solution.
        if let (Some(design), None) = (script::design(scenario), scenario.exam()) {
            for parameter in node_parameters(&design) {
                parameters.push((parameter.request, parameter.name, names_of(&|kind| parameter.takes(kind))));
            }
        }
        NodeArguments { servers: names_of(&|part| part == 0), parameters }
    }

    /// Fills in each value that is `{nodes}`, and each `{node}` that a script gets as a node. Nothing is drawn for any
    /// other request, so stored runs and the seeds of sweeps stay the same.
    pub fn fill_in(&self, op: &mut Tree, dice: &mut Dice) {
        let Tree::Map(variant) = op else { return };
        for (request, fields) in variant {
            let Tree::Map(fields) = fields else { continue };
            for (name, value) in fields {
                let parameter = self.parameters.iter().find(|it| it.0 == request && it.1 == name);
                let candidates = parameter.map(|(.., names)| names);
                let items = match value {
                    Tree::List(items) => &mut items[..],
                    _ => std::slice::from_mut(value),
                };
                if matches!(items, [Tree::Text(text)] if text == SOME_NODES) {
                    let names = candidates.unwrap_or(&self.servers).iter().cloned();
                    *value = Tree::List(draw_subset(names.map(Tree::Text), dice));
                } else if let Some(candidates) = candidates {
                    fill_in_each(items, candidates, dice);
                }
            }
        }
    }
}

fn fill_in_each(items: &mut [Tree], candidates: &[String], dice: &mut Dice) {
    for item in items {
        if matches!(item, Tree::Text(text) if text == "{node}")
            && let Some(name) = dice.pick(candidates)
        {
            *item = Tree::Text(name.clone());
        }
    }
}
