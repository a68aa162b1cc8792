//! Conditions on the states of all nodes together, without a run: the constraints of explorations.
//!
//! Nodes of different kinds have different variables. So a comparison does not *apply* to a node that lacks its variable, or
//! where `<` or the like meets `none`. `and`, `or` and the quantifiers pass over what does not apply.

use crate::expr::{Expr, Field, Quantifier, Query, Relation, Term, Whose, spelled};
use crate::judge::{Bound, Moment, Sight};
use crate::value::Val;
use crate::watch::Known;
use netsplit_sim::{Condition, EventId, Face, Manner, NodeId, Time, Trace, Violation};
use serde_json::Value;
use std::collections::BTreeMap;

/// What a constraint can read of a node.
#[derive(Clone, Debug)]
pub struct NodeState {
    /// Its name.
    pub name: String,
    /// What it shows.
    pub face: Option<Face>,
    /// What a crash leaves of it.
    pub durable: Value,
    /// The rest of its state.
    pub volatile: Option<Value>,
}

/// A condition on the states of nodes alone.
#[derive(Clone, Debug)]
pub struct Constraint {
    query: Query,
    /// The fields that it reads, or their lengths. Each has the nodes that it is read of.
    reads: Vec<(Term, Vec<NodeId>)>,
}

impl Constraint {
    /// Nothing if the condition needs more than the nodes' states: events, time or faults.
    pub fn new(query: Query) -> Option<Constraint> {
        if query.alternatives.iter().any(|it| it.needs.event || it.needs.always) {
            return None;
        }
        let mut reads = Vec::new();
        query.alternatives.iter().for_each(|it| note_reads(&it.expr, &[], &mut reads));
        query.quantified.iter().for_each(|it| note_reads(&it.body, &it.group, &mut reads));
        let needs_run = |(term, _): &(Term, _)| {
            matches!(
                path_of(term),
                Some(Term::Path(_, Field::Condition | Field::Manner | Field::Unsynced | Field::Lamport, _))
            )
        };
        (!reads.iter().any(needs_run)).then_some(Constraint { query, reads })
    }

    /// Whether it holds for these nodes, which are all, by id.
    pub fn holds(&self, nodes: &[NodeState]) -> bool {
        let sight = States::new(nodes);
        let mut judge = Judge { moment: Moment::new(&sight, &self.query), quantified: BTreeMap::new() };
        let alternatives = self.query.alternatives.iter().map(|it| judge.of_expr(&it.expr, Bound::Nobody));
        alternatives.flatten().max().unwrap_or(true)
    }

    /// All that it reads of a node. Two states of the node with the same reading are alike to it.
    pub fn reading(&self, node: &NodeState) -> String {
        let sight = States::new(std::slice::from_ref(node));
        let moment = Moment::new(&sight, &self.query);
        let read = |(term, _): &(Term, _)| {
            let it = bound_to(term, NodeId(0));
            format!("{:?}", (lacks(&moment, term, it), moment.value(term, it, &mut Known::default())))
        };
        self.reads.iter().map(read).collect()
    }

    /// A variable that it reads only of nodes that lack it, and one of the other nodes that has it.
    pub fn misplaced_variable(&self, nodes: &[NodeState]) -> Option<(String, String)> {
        let sight = States::new(nodes);
        let moment = Moment::new(&sight, &self.query);
        self.reads.iter().find_map(|(term, owners)| {
            let Term::Path(_, field, steps) = path_of(term)? else { return None };
            let its = Term::Path(Whose::Its, field.clone(), steps.clone());
            let has_it = |node: &NodeId| !lacks(&moment, &its, Bound::Node(*node));
            let other = (0..nodes.len() as u16).map(NodeId).find(has_it)?;
            let name = match field {
                Field::Headline(name) | Field::Variable(name) => name.clone(),
                _ => steps.first()?.to_string().trim_start_matches('.').to_owned(),
            };
            (!owners.is_empty() && !owners.iter().any(has_it)).then(|| (name, sight.name(other).to_owned()))
        })
    }
}

/// How a condition names a variable of a node, after `node.`.
pub fn variable_path(name: &str, is_durable: bool) -> String {
    const KEYWORDS: &str =
        "not any some all every each no event line violated none null true false time events it node and or contains";
    let is_taken = Field::OWN.iter().any(|(own, _)| *own == name) || KEYWORDS.split(' ').any(|word| word == name);
    let place = if is_durable { "durable" } else { "volatile" };
    if is_taken || spelled(name) != name { format!("{place}.{}", spelled(name)) } else { name.to_owned() }
}

/// Adds the paths of an expression outside its quantifiers. `group` is that of the quantifier around it.
fn note_reads(expr: &Expr, group: &[NodeId], reads: &mut Vec<(Term, Vec<NodeId>)>) {
    let mut terms = match expr {
        Expr::Or(all) | Expr::And(all) => return all.iter().for_each(|expr| note_reads(expr, group, reads)),
        Expr::Not(expr) => return note_reads(expr, group, reads),
        Expr::Compare(one, _, other) => vec![one, other],
        Expr::Holds(term) => vec![term],
        Expr::Nodes(..) | Expr::Event(_) | Expr::Line(_) | Expr::Violated(_) => return,
    };
    while let Some(term) = terms.pop() {
        match (path_of(term), term) {
            (Some(Term::Path(Whose::Node(node), ..)), _) => reads.push((term.clone(), vec![*node])),
            (Some(_), _) => reads.push((term.clone(), group.to_vec())),
            (None, Term::Sum(one, other) | Term::Difference(one, other)) => terms.extend([&**one, &**other]),
            (None, Term::Length(term)) => terms.push(term),
            _ => {}
        }
    }
}

/// The path that a term is, or takes the length of.
fn path_of(term: &Term) -> Option<&Term> {
    match term {
        Term::Path(..) => Some(term),
        Term::Length(inner) => path_of(inner),
        _ => None,
    }
}

fn bound_to(term: &Term, node: NodeId) -> Bound {
    match path_of(term) {
        Some(Term::Path(Whose::First | Whose::Second, ..)) => Bound::Pair(node, node),
        _ => Bound::Node(node),
    }
}

/// Whether a term reads a variable that its node does not have.
fn lacks(moment: &Moment, term: &Term, it: Bound) -> bool {
    let Some(Term::Path(whose, field, steps)) = path_of(term) else { return false };
    let steps = match field {
        Field::Durable | Field::Volatile => &steps[..steps.len().min(1)],
        Field::Headline(_) | Field::Variable(_) => &[],
        _ => return false,
    };
    it.node(*whose).is_none_or(|node| matches!(moment.field(node, field, steps), Val::Absent))
}

/// Its methods return nothing for what does not apply.
struct Judge<'a> {
    moment: Moment<'a>,
    /// The result of each quantifier so far. Nested quantifiers would take exponential time without it.
    quantified: BTreeMap<usize, Option<bool>>,
}

impl Judge<'_> {
    fn of_expr(&mut self, expr: &Expr, it: Bound) -> Option<bool> {
        let is_passed_over = match expr {
            Expr::Or(all) => return all.iter().filter_map(|expr| self.of_expr(expr, it)).max(),
            Expr::And(all) => return all.iter().filter_map(|expr| self.of_expr(expr, it)).min(),
            Expr::Not(expr) => return self.of_expr(expr, it).map(|holds| !holds),
            Expr::Nodes(quantifier, number) => return self.of_group(*quantifier, *number),
            Expr::Compare(one, Relation::Equal | Relation::Unequal | Relation::Contains, other) => {
                lacks(&self.moment, one, it) || lacks(&self.moment, other, it)
            }
            Expr::Compare(one, _, other) => [one, other]
                .iter()
                .any(|term| matches!(self.moment.value(term, it, &mut Known::default()), Val::Absent | Val::None)),
            Expr::Holds(term) => lacks(&self.moment, term, it),
            Expr::Event(_) | Expr::Line(_) | Expr::Violated(_) => true,
        };
        (!is_passed_over).then(|| self.moment.holds(expr, it, &mut Known::default()))
    }

    fn of_group(&mut self, quantifier: Quantifier, number: usize) -> Option<bool> {
        if let Some(known) = self.quantified.get(&number) {
            return *known;
        }
        let of = &self.moment.query.quantified[number];
        let each = self.moment.range(of).into_iter().filter_map(|it| self.of_expr(&of.body, it));
        let result = match quantifier {
            Quantifier::All => each.min(),
            Quantifier::Any => each.max(),
            Quantifier::No => each.max().map(|holds| !holds),
        };
        self.quantified.insert(number, result);
        result
    }
}

/// Nodes that are up, with no run around them. A single one stands for every node.
struct States<'a> {
    nodes: &'a [NodeState],
    trace: Trace,
}

impl<'a> States<'a> {
    fn new(nodes: &'a [NodeState]) -> States<'a> {
        States { nodes, trace: Trace::default() }
    }
    fn node(&self, node: NodeId) -> &NodeState {
        &self.nodes[node.index() % self.nodes.len()]
    }
}

impl Sight for States<'_> {
    fn events(&self) -> u32 {
        0
    }
    fn time(&self) -> Time {
        Time::ZERO
    }
    fn trace(&self) -> &Trace {
        &self.trace
    }
    fn violations(&self) -> &[Violation] {
        &[]
    }
    fn name(&self, node: NodeId) -> &str {
        &self.node(node).name
    }
    fn condition(&self, _node: NodeId) -> Condition {
        Condition::Up
    }
    fn manner(&self, _node: NodeId) -> Manner {
        Manner::Honest
    }
    fn unsynced(&self, _node: NodeId) -> usize {
        0
    }
    fn latest(&self, _node: NodeId) -> EventId {
        EventId::NONE
    }
    fn face(&self, node: NodeId) -> Option<Face> {
        self.node(node).face.clone()
    }
    fn durable(&self, node: NodeId) -> Value {
        self.node(node).durable.clone()
    }
    fn volatile(&self, node: NodeId) -> Option<Value> {
        self.node(node).volatile.clone()
    }
}
