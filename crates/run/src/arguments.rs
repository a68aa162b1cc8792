//! Draws what the parameters of requests take, for workloads and searches: nodes, and the values that a script lists.

use crate::model::Scenario;
use crate::tree::Tree;
use crate::{names, script};
use netsplit_protocols::About;
use netsplit_script::{Domain, ParameterValues, Value, node_parameters};
use netsplit_sim::{Dice, draw_subset};

pub use netsplit_script::parameter_values;

/// The placeholder for one or more different nodes.
pub const SOME_NODES: &str = "{nodes}";
/// The placeholders that leave a value to its parameter. Searches have one of them for each parameter.
const OPEN: [&str; 4] = ["{n}", "{k}", "{node}", SOME_NODES];

/// The nodes that the requests of a scenario can name, and the values that they can have.
#[derive(Clone, Debug)]
pub struct Arguments {
    /// The names of the nodes of the first part, which are the servers as a rule.
    servers: Vec<String>,
    /// For each parameter of a script that takes nodes: its request, its name, and the names of those nodes.
    parameters: Vec<(&'static str, &'static str, Vec<String>)>,
    listed: Vec<ParameterValues>,
}

impl Arguments {
    /// Those of a scenario with this description.
    pub fn of(about: &About, scenario: &Scenario) -> Arguments {
        let names_of = |is_wanted: &dyn Fn(usize) -> bool| {
            let mut all = Vec::new();
            for (_, part) in about.parts.iter().enumerate().filter(|(number, _)| is_wanted(*number)) {
                all.extend((0..names::count(scenario, part)).map(|nth| names::nth(about, part, nth.into())));
            }
            all
        };
        let (mut parameters, mut listed) = (Vec::new(), Vec::new());
        // What an exercise sends must not depend on the solution.
        if let (Some(design), None) = (script::design(scenario), scenario.exam()) {
            for parameter in node_parameters(&design) {
                parameters.push((parameter.request, parameter.name, names_of(&|kind| parameter.takes(kind))));
            }
            listed = parameter_values(&design).to_vec();
        }
        Arguments { servers: names_of(&|part| part == 0), parameters, listed }
    }

    /// The values that the script lists for a parameter of a request.
    pub fn listed(&self, request: &str, name: &str) -> Option<&Domain> {
        self.listed.iter().find(|it| it.request == request && it.name == name).map(|it| &it.values)
    }

    /// Whether a changed request has the values of the original wherever the script lists them.
    pub fn keeps_listed_values(&self, original: &Tree, changed: &Tree) -> bool {
        self.listed.iter().all(|it| argument(original, it) == argument(changed, it))
    }

    /// Gives the first request of a name the first listed text, the second the second, and so on, as far as there are such texts.
    pub fn list_in_order(&self, requests: &mut [&mut Tree]) {
        for parameter in &self.listed {
            let Domain::OneOf(values) = &parameter.values else { continue };
            let mut texts =
                values.iter().map(as_tree).filter(|it| matches!(it, Tree::Text(text) if !text.contains('{')));
            for request in requests.iter_mut() {
                if let Tree::Map(variant) = request
                    && let Some(Tree::Map(fields)) = variant.get_mut(parameter.request)
                    && let Some((value, text)) = fields.get_mut(parameter.name).zip(texts.next())
                {
                    *value = text;
                }
            }
        }
    }

    /// Fills in each placeholder for whose parameter the script lists values, each value that is `{nodes}`, and each `{node}`
    /// that a script gets as a node. Nothing is drawn for any other request, so stored runs and the seeds of sweeps stay the same.
    ///
    /// A listed text can have placeholders itself. `last` takes the place of its `{last}`, and the others are left to the caller.
    pub fn fill_in(&self, op: &mut Tree, last: &str, dice: &mut Dice) {
        let Tree::Map(variant) = op else { return };
        for (request, fields) in variant {
            let Tree::Map(fields) = fields else { continue };
            for (name, value) in fields {
                if let Some(values) = self.listed(request, name)
                    && matches!(value, Tree::Text(text) if OPEN.contains(&text.as_str()))
                {
                    *value = draw_value(values, dice);
                    change_texts(value, &mut |text| text.replace("{last}", last));
                }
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

fn argument<'a>(op: &'a Tree, parameter: &ParameterValues) -> Option<&'a Tree> {
    let Tree::Map(variant) = op else { return None };
    let Tree::Map(fields) = variant.get(parameter.request)? else { return None };
    fields.get(parameter.name)
}

/// One of the values of a range or a list, with its placeholders.
pub fn draw_value(values: &Domain, dice: &mut Dice) -> Tree {
    match values {
        Domain::Between(least, most) => {
            Tree::Int(least.saturating_add_unsigned(dice.below(most.abs_diff(*least).saturating_add(1))))
        }
        Domain::OneOf(values) => as_tree(dice.pick(values).expect("a list of values is never empty")),
    }
}

/// Replaces a value that is a text, or each text in its lists.
pub fn change_texts(value: &mut Tree, change: &mut dyn FnMut(&str) -> String) {
    match value {
        Tree::Text(text) => *text = change(text),
        Tree::List(items) => items.iter_mut().for_each(|item| change_texts(item, change)),
        _ => {}
    }
}

/// A value of a script, as a request carries it.
pub fn as_tree(value: &Value) -> Tree {
    match value {
        Value::Bool(is) => Tree::Bool(*is),
        Value::Number(number) => Tree::Int(*number),
        Value::Text(text) => Tree::Text(text.to_string()),
        list => Tree::List(list.items().unwrap_or_default().iter().map(as_tree).collect()),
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
