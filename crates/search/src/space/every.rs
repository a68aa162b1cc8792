//! Enumerates every request that clients can make: each type, at each node that handles it, with each combination of values.
//!
//! A parameter without listed values can have infinitely many. If the protocol only tests them for equality, it is enough that
//! each repeats an earlier value or takes the next fresh one. So a stage of the requests counts the fresh values that are in
//! use. Values that are ordered get as many numbers as there can be values. Any others are sampled, and the verdict says so.

use super::Fixed;
use super::requests::{Move, Requests, Stage, at_once};
use netsplit_protocols::{About, Field, FieldKind, OpForm};
use netsplit_run::arguments::{as_tree, change_texts};
use netsplit_run::{Scenario, Tree, exam, names, script, start_table};
use netsplit_script::{Domain, Use, ValueUse, node_parameter, parameter_values, value_uses};
use netsplit_sim::{Intervention, NodeId};
use netsplit_text::SharedSort;
use std::collections::BTreeMap;
use std::collections::btree_map::Entry;

/// How many values are tried.
#[derive(Clone, Copy)]
struct Breadth {
    /// The most fresh values of parameters that can meet.
    fresh: usize,
    /// The most combinations of other values in one type of request.
    combinations: usize,
}

/// The first one with which the requests fit into memory is taken.
const BREADTHS: [Breadth; 4] = [
    Breadth { fresh: 16, combinations: 10_000 },
    Breadth { fresh: 6, combinations: 1_000 },
    Breadth { fresh: 3, combinations: 100 },
    Breadth { fresh: 2, combinations: 10 },
];
/// This one always fits.
const NARROWEST: Breadth = Breadth { fresh: 1, combinations: 1 };
/// The most moves of all stages, and the most requests at all nodes.
const ROOM: usize = 200_000;
/// The most values in a sample.
const SAMPLE: usize = 10;

/// A type of request.
struct Form {
    name: &'static str,
    nodes: Vec<NodeId>,
    parameters: Vec<(&'static str, Values)>,
}

/// The values of a parameter.
enum Values {
    /// Each of these. `{n}` and `{last}` in their texts depend on how many requests came before.
    Each(Vec<Tree>),
    /// Each constant, each fresh value of the group that is in use, and the next one.
    Fresh { group: usize, constants: Vec<Tree>, fresh: Vec<Tree> },
}

/// For each group, how many of its fresh values are in use.
type InUse = BTreeMap<usize, usize>;

/// Every sequence of so many requests.
pub(super) fn every(about: &'static About, scenario: &Scenario, count: u8) -> Requests {
    let parameters = Parameters::of(about, scenario, count.into());
    let with = |breadth, room| {
        let (forms, fixed) = parameters.forms(breadth);
        let count = if forms.is_empty() { 0 } else { count };
        let mut requests = staged(&forms, count, room)?;
        requests.fixed = if count == 0 { Vec::new() } else { fixed };
        Some(requests)
    };
    let fitting = BREADTHS.into_iter().find_map(|breadth| with(breadth, ROOM));
    fitting.or_else(|| with(NARROWEST, usize::MAX)).expect("it has at most one stage for each request")
}

/// The stages that so many requests go through. Nothing if they need more room.
fn staged(forms: &[Form], count: u8, room: usize) -> Option<Requests> {
    let mut requests = Requests { count, is_sequence: false, ..Requests::default() };
    let mut places = BTreeMap::new();
    let mut stages = vec![(0, InUse::new())];
    let mut numbers = BTreeMap::new();
    let mut moves_left = room;
    while let Some((made, in_use)) = stages.get(requests.stages.len()).cloned() {
        let mut moves = Vec::new();
        for form in forms.iter().filter(|_| made < count) {
            for (op, in_use) in form.requests(made, &in_use, moves_left)? {
                let asks = places.entry(op).or_insert_with_key(|op| {
                    let start = requests.all.len() as u32;
                    let ask = |node: &NodeId| at_once(Intervention::Invoke((*node).into(), op.clone()));
                    requests.all.extend(form.nodes.iter().map(ask));
                    start..requests.all.len() as u32
                });
                // After the last request it makes no difference which values are in use.
                let stage = (made + 1, if made + 1 == count { InUse::new() } else { in_use });
                let next = match numbers.entry(stage) {
                    Entry::Occupied(known) => *known.get(),
                    Entry::Vacant(new) => {
                        stages.push(new.key().clone());
                        *new.insert(u16::try_from(stages.len() - 1).ok()?)
                    }
                };
                moves.push(Move { asks: asks.clone(), next });
                moves_left = moves_left.checked_sub(1).filter(|_| requests.all.len() <= room)?;
            }
        }
        requests.stages.push(Stage { made, moves });
    }
    Some(requests)
}

impl Form {
    /// All requests of this type that can follow so many others, each with what is in use after it. Nothing if they are too many.
    fn requests(&self, made: u8, in_use: &InUse, most: usize) -> Option<Vec<(Tree, InUse)>> {
        let mut all = vec![(BTreeMap::new(), in_use.clone())];
        for (name, values) in &self.parameters {
            for (fields, in_use) in std::mem::take(&mut all) {
                for (value, in_use) in values.next(made, &in_use) {
                    let mut fields = fields.clone();
                    fields.insert((*name).to_owned(), value);
                    all.push((fields, in_use));
                }
                if all.len() > most {
                    return None;
                }
            }
        }
        let op = |fields| Tree::Map([(self.name.to_owned(), Tree::Map(fields))].into());
        Some(all.into_iter().map(|(fields, in_use)| (op(fields), in_use)).collect())
    }
}

impl Values {
    /// The values that can follow so many requests, each with what is in use after it.
    fn next(&self, made: u8, in_use: &InUse) -> Vec<(Tree, InUse)> {
        let with_same = |value: &Tree| (value.clone(), in_use.clone());
        match self {
            Values::Each(values) => {
                let own = [(u16::from(made) + 1).to_string()];
                let earlier: Vec<String> = (1..=made.max(1)).map(|nth| nth.to_string()).collect();
                filled(filled(values.clone(), "{n}", &own), "{last}", &earlier).iter().map(with_same).collect()
            }
            Values::Fresh { group, constants, fresh } => {
                let used = in_use.get(group).copied().unwrap_or(0);
                let mut all: Vec<_> = constants.iter().chain(&fresh[..used]).map(with_same).collect();
                let mut more = in_use.clone();
                more.insert(*group, (used + 1).min(fresh.len() - 1));
                all.push((fresh[used].clone(), more));
                all
            }
        }
    }
}

/// The values with each of some texts in place of a placeholder.
fn filled(values: Vec<Tree>, placeholder: &str, texts: &[String]) -> Vec<Tree> {
    let mut all = Vec::new();
    for value in values {
        for text in if has(&value, placeholder) { texts } else { &texts[..1] } {
            let mut value = value.clone();
            change_texts(&mut value, &mut |old| old.replace(placeholder, text));
            all.push(value);
        }
    }
    all
}

fn has(value: &Tree, placeholder: &str) -> bool {
    match value {
        Tree::Text(text) => text.contains(placeholder),
        Tree::List(items) => items.iter().any(|item| has(item, placeholder)),
        _ => false,
    }
}

/// What is known of the parameters of a scenario's requests.
struct Parameters<'a> {
    about: &'static About,
    scenario: &'a Scenario,
    /// The most requests in a run.
    count: usize,
    ops: Vec<&'static OpForm>,
    listed: Vec<(&'static str, &'static str, Domain)>,
    uses: Vec<ValueUse>,
}

/// The values of a parameter, and whether they are all that can matter.
type Chosen = (Values, bool);

impl<'a> Parameters<'a> {
    fn of(about: &'static About, scenario: &'a Scenario, count: usize) -> Parameters<'a> {
        let mut ops: Vec<&OpForm> = about.ops.iter().collect();
        let mut listed = Vec::new();
        let (design, exam) = (script::design(scenario), exam::design(scenario));
        if let Some(exam) = &exam {
            // What an exercise sends must not depend on the solution.
            let declared = exam::requests(exam);
            ops.retain(|op| declared.is_empty() || declared.iter().any(|it| it.name == op.name));
            for request in declared {
                let fields = request.fields.iter().zip(&request.values);
                listed.extend(fields.map(|(name, values)| (request.name, *name, values.clone())));
            }
        } else if let Some(design) = &design {
            listed.extend(parameter_values(design).iter().map(|it| (it.request, it.name, it.values.clone())));
        }
        let mut uses = design.as_ref().map_or_else(|| uses_of_built_in(about), |design| value_uses(design));
        // The script does not show what an exam does with a value, or which values a given start has.
        if exam.is_some() || start_table::has_start(scenario) {
            uses.iter_mut().for_each(|it| it.how = it.how.max(Use::Computation));
        }
        Parameters { about, scenario, count, ops, listed, uses }
    }

    /// The types of request that some node handles, and what is fixed in them.
    fn forms(&self, breadth: Breadth) -> (Vec<Form>, Vec<Fixed>) {
        let (mut forms, mut fixed) = (Vec::new(), Vec::new());
        for op in &self.ops {
            let nodes = names::handlers(self.about, self.scenario, op.name);
            if nodes.is_empty() {
                continue;
            }
            let mut chosen: Vec<Chosen> = op.fields.iter().map(|field| self.values(op, field, breadth)).collect();
            thin_out(&mut chosen, breadth.combinations);
            for (Field { name, .. }, (values, is_complete)) in op.fields.iter().zip(&chosen) {
                match values {
                    Values::Each(tried) if !is_complete => fixed.push(Fixed::values(op.name, name, tried)),
                    Values::Fresh { constants, fresh, .. } if !is_complete => {
                        fixed.push(Fixed::values(op.name, name, &[&constants[..], fresh].concat()));
                    }
                    _ if self.takes_list_of_nodes(op, name) => {
                        fixed.push(Fixed::DistinctNodes { request: op.name.to_owned(), parameter: (*name).to_owned() });
                    }
                    _ => {}
                }
            }
            let parameters = op.fields.iter().zip(chosen).map(|(field, (values, _))| (field.name, values)).collect();
            forms.push(Form { name: op.name, nodes, parameters });
        }
        (forms, fixed)
    }

    fn use_of(&self, op: &OpForm, name: &str) -> Option<&ValueUse> {
        self.uses.iter().find(|it| it.request == op.name && it.name == name)
    }
    fn listed(&self, op: &OpForm, name: &str) -> Option<&Domain> {
        self.listed.iter().find(|it| it.0 == op.name && it.1 == name).map(|(.., domain)| domain)
    }
    fn takes_list_of_nodes(&self, op: &OpForm, name: &str) -> bool {
        let design = script::design(self.scenario).filter(|_| self.listed(op, name).is_none());
        let has_nodes = op.fields.iter().any(|field| field.name == name && field.kind == FieldKind::Nodes);
        has_nodes && design.is_some_and(|it| node_parameter(&it, op.name, name).is_some_and(|it| it.is_list()))
    }

    fn values(&self, op: &OpForm, field: &Field, breadth: Breadth) -> Chosen {
        let used = self.use_of(op, field.name);
        if let Some(domain) = self.listed(op, field.name) {
            return self.listed_values(op, field, domain, breadth);
        }
        match (field.kind, used) {
            (FieldKind::Node, _) => (Values::Each(self.nodes(op, field)), true),
            (FieldKind::Nodes, _) => {
                let is_ordered = self.takes_list_of_nodes(op, field.name);
                selections(&self.nodes(op, field), is_ordered, breadth.combinations)
            }
            (_, Some(used)) => self.free_values(op, field, used, breadth),
            (_, None) => (Values::Each(self.sample(op, field, &["1", "2"].map(text))), false),
        }
    }

    /// The nodes that a parameter takes. A list of a built-in protocol is one of servers.
    fn nodes(&self, op: &OpForm, field: &Field) -> Vec<Tree> {
        let design = script::design(self.scenario);
        let parameter = design.as_ref().and_then(|design| node_parameter(design, op.name, field.name));
        let mut nodes = Vec::new();
        for (number, part) in self.about.parts.iter().enumerate() {
            if parameter.map_or(number == 0 || field.kind == FieldKind::Node, |it| it.takes(number)) {
                let all = 0..names::count(self.scenario, part);
                nodes.extend(all.map(|nth| Tree::Text(names::nth(self.about, part, nth.into()))));
            }
        }
        nodes
    }

    fn listed_values(&self, op: &OpForm, field: &Field, domain: &Domain, breadth: Breadth) -> Chosen {
        let used = self.use_of(op, field.name);
        let constants = used.map_or(Vec::new(), constants);
        let (mut values, mut is_complete) = match *domain {
            Domain::Between(least, most) if most.abs_diff(least) < breadth.combinations as u64 => {
                ((least..=most).map(Tree::Int).collect(), true)
            }
            Domain::Between(least, most) => {
                let mut numbers = [least, least + 1, most].map(Tree::Int).to_vec();
                numbers.extend(with_neighbours(&constants));
                numbers.retain(|it| matches!(it, Tree::Int(number) if (least..=most).contains(number)));
                (self.sample(op, field, &numbers), false)
            }
            Domain::OneOf(ref values) => (values.iter().map(as_tree).collect::<Vec<_>>(), true),
        };
        // A placeholder stands for any number or key, so it gets as many as a free parameter would.
        let has_any = |placeholder| values.iter().any(|value| has(value, placeholder));
        if has_any("{n}") || has_any("{last}") || has_any("{k}") {
            let is_special = |it: &Tree| matches!(it, Tree::Int(1..));
            is_complete = used.is_some_and(|it| it.how <= Use::Order) && !constants.iter().any(is_special);
        }
        let keys = used.map_or(self.count, |used| self.most_values(used.group)).max(1);
        is_complete &= keys <= breadth.fresh || !has_any("{k}");
        let keys: Vec<String> = (0..keys.min(breadth.fresh)).map(|nth| format!("k{nth}")).collect();
        values = filled(filled(values, "{k}", &keys), "{node}", &names::names(self.about, self.scenario));
        for own in self.own_values(op, field) {
            if !values.contains(&own) {
                values.push(own);
            }
        }
        (Values::Each(values), is_complete)
    }

    fn free_values(&self, op: &OpForm, field: &Field, used: &ValueUse, breadth: Breadth) -> Chosen {
        let constants = constants(used);
        let needed = self.most_values(used.group).max(1);
        let fresh = |count| self.fresh(used, &constants, count);
        let is_complete = needed <= breadth.fresh;
        let own = self.own_values(op, field);
        match used.how {
            Use::Condition if constants.iter().all(|it| matches!(it, Tree::Bool(_))) => {
                (Values::Each(vec![Tree::Bool(false), Tree::Bool(true)]), true)
            }
            Use::Equality if breadth.fresh > 1 && constants.len() <= breadth.fresh => {
                let fresh = fresh(needed.min(breadth.fresh));
                (Values::Fresh { group: used.group, constants, fresh }, is_complete)
            }
            Use::Order if constants.is_empty() => (Values::Each(fresh(needed.min(breadth.fresh))), is_complete),
            // Only the scenario knows what such a value looks like.
            Use::Parts if own.iter().any(|it| !matches!(it, Tree::Int(_))) => (Values::Each(own), false),
            _ => {
                // A value of another type would only make the script stop with a mistake.
                let has_numbers = constants.iter().any(|it| matches!(it, Tree::Int(_)));
                let is_alike =
                    |it: &&Tree| if has_numbers { matches!(it, Tree::Int(_)) } else { matches!(it, Tree::Text(_)) };
                let alike: Vec<Tree> = constants.iter().filter(is_alike).cloned().collect();
                let sample = [self.fresh(used, &[], needed.clamp(3, SAMPLE / 2)), with_neighbours(&alike)].concat();
                (Values::Each(self.sample(op, field, &sample)), false)
            }
        }
    }

    /// The fields of the requests whose parameters are in a group, each with its request.
    fn fields(&self, group: usize) -> impl Iterator<Item = (&'static str, &'static Field)> {
        let all = self.ops.iter().flat_map(|op| op.fields.iter().map(move |field| (*op, field)));
        let in_group = all.filter(move |(op, field)| self.use_of(op, field.name).is_some_and(|it| it.group == group));
        in_group.map(|(op, field)| (op.name, field))
    }

    /// How many values of a group the requests of a run can have.
    fn most_values(&self, group: usize) -> usize {
        let in_request = |op: &&OpForm| self.fields(group).filter(|(request, _)| *request == op.name).count();
        self.count * self.ops.iter().map(in_request).max().unwrap_or(0)
    }

    /// So many different values for a group, other than some.
    fn fresh(&self, used: &ValueUse, others: &[Tree], count: usize) -> Vec<Tree> {
        let fields: Vec<&Field> = self.fields(used.group).map(|(_, field)| field).collect();
        let is_text = |field: &&Field| field.kind == FieldKind::Text;
        let constants = constants(used);
        let meets_only_texts = !constants.is_empty() && constants.iter().all(|it| matches!(it, Tree::Text(_)));
        // "1" stays a text in the requests of stores, and becomes a number in others.
        let prefix = match fields.first() {
            Some(field) if is_text(field) && field.name == "key" => "k",
            _ if fields.iter().all(is_text) => "",
            _ if fields.iter().any(is_text) || meets_only_texts && used.how <= Use::Order => "v",
            _ => "",
        };
        let is_free =
            |nth: &i64| !others.contains(&Tree::Int(*nth)) && !others.contains(&text(&format!("{prefix}{nth}")));
        let is_number = prefix.is_empty() && !fields.iter().any(is_text);
        let value = |nth| if is_number { Tree::Int(nth) } else { Tree::Text(format!("{prefix}{nth}")) };
        (1..).filter(is_free).map(value).take(count).collect()
    }

    /// The first of some values, and of those that the scenario itself sends.
    fn sample(&self, op: &OpForm, field: &Field, values: &[Tree]) -> Vec<Tree> {
        let mut sample = Vec::new();
        for value in self.own_values(op, field).iter().take(SAMPLE / 3).chain(values) {
            if sample.len() < SAMPLE && !sample.contains(value) {
                sample.push(value.clone());
            }
        }
        sample.shared_sort();
        sample
    }

    /// The first values that the scenario's timeline and workloads write out for a parameter.
    fn own_values(&self, op: &OpForm, field: &Field) -> Vec<Tree> {
        let planned = self.scenario.timeline.iter().filter_map(|planned| match &planned.what {
            Intervention::Invoke(_, request) => Some(request),
            _ => None,
        });
        let mut values = Vec::new();
        for request in planned.chain(self.scenario.workload.iter().flat_map(|workload| &workload.ops)) {
            if let Tree::Map(variant) = request
                && let Some(Tree::Map(fields)) = variant.get(op.name)
                && let Some(value) = fields.get(field.name)
                && !has(value, "{")
                && !values.contains(value)
                && values.len() < SAMPLE
            {
                values.push(value.clone());
            }
        }
        values
    }
}

/// The built-in protocols that can be explored only store and compare their texts, and never compare a key with a value.
fn uses_of_built_in(about: &About) -> Vec<ValueUse> {
    let mut uses = Vec::new();
    for op in about.ops {
        for Field { name, .. } in op.fields.iter().filter(|field| field.kind == FieldKind::Text) {
            let group = usize::from(*name == "key");
            uses.push(ValueUse { request: op.name, name, group, how: Use::Equality, constants: Vec::new() });
        }
    }
    uses
}

fn text(text: &str) -> Tree {
    Tree::Text(text.to_owned())
}

fn constants(used: &ValueUse) -> Vec<Tree> {
    used.constants.iter().map(as_tree).collect()
}

/// Some constants, and then the numbers next to them. Amounts are seldom meant to be negative, so 0 has only one neighbour.
fn with_neighbours(constants: &[Tree]) -> Vec<Tree> {
    let mut all = constants.to_vec();
    for constant in constants {
        if let Tree::Int(number) = *constant {
            all.push(Tree::Int(number.saturating_add(1)));
            all.extend((number != 0).then(|| Tree::Int(number.saturating_sub(1))));
        }
    }
    all
}

/// All sets of some nodes, or all lists without a repetition; the shorter first, and no more than so many.
fn selections(nodes: &[Tree], is_ordered: bool, most: usize) -> Chosen {
    let mut all: Vec<Vec<usize>> = vec![Vec::new()];
    let mut extended = 0;
    while let Some(shorter) = all.get(extended).filter(|_| all.len() <= most).cloned() {
        let can_follow = |node: &usize| if is_ordered { !shorter.contains(node) } else { shorter.last() < Some(node) };
        all.extend((0..nodes.len()).filter(can_follow).map(|node| [&shorter[..], &[node]].concat()));
        extended += 1;
    }
    let list = |places: &Vec<usize>| Tree::List(places.iter().map(|place| nodes[*place].clone()).collect());
    (Values::Each(all.iter().take(most).map(list).collect()), all.len() <= most)
}

/// Halves the longest list of values until there are no more than so many combinations. Its ends stay longest.
fn thin_out(parameters: &mut [Chosen], most: usize) {
    let length = |(values, _): &Chosen| if let Values::Each(each) = values { each.len() } else { 1 };
    while parameters.iter().map(length).fold(1, usize::saturating_mul) > most
        && let Some((Values::Each(each), is_complete)) = parameters.iter_mut().max_by_key(|it| length(it))
    {
        let (last, kept) = (each.len() - 1, each.len().div_ceil(2));
        *each = (0..kept).map(|nth| each[nth * last / (kept - 1).max(1)].clone()).collect();
        *is_complete = false;
    }
}
