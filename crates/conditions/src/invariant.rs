//! Conditions that must hold at every moment of a run.
//!
//! An invariant is read before its run begins, when no fields are known. So its names are taken on trust, and whoever checks it
//! must see each [`Mention`] in some state. Otherwise a misspelt name would pass every test.

use crate::expr::{Expr, Quantifier, Query, Step, Term, Trusted, Whose};
use crate::judge::{Bound, Moment, Sight, part};
use crate::mistake::Mistake;
use crate::names::Names;
use crate::watch::Known;
use netsplit_sim::NodeId;
use serde_json::Value;

/// A condition on the [volatile](Sight::volatile) states of nodes.
#[derive(Debug)]
pub struct Invariant {
    query: Query,
    /// The fields that it names, and its words without quotes.
    pub mentions: Vec<Mention>,
}

/// What an invariant expects of states: a field, a word, or a value that can be less or greater.
#[derive(Debug)]
pub struct Mention(Trusted);

/// A field that makes an invariant false.
#[derive(PartialEq, Debug)]
pub struct Witness {
    /// The node that has it.
    pub node: NodeId,
    /// As a condition writes it: `log[0].term`.
    pub path: String,
    /// Nothing if the node lacks it.
    pub value: Option<Value>,
}

impl Invariant {
    /// Reads one for the nodes of these names.
    ///
    /// # Errors
    /// The text is no condition.
    pub fn read(text: &str, nodes: Vec<String>) -> Result<Invariant, Mistake> {
        let mut trusted = Vec::new();
        let query = Query::read_trusting(text, &Names { nodes, ..Names::default() }, Some(&mut trusted))?;
        Ok(Invariant { query, mentions: trusted.into_iter().map(Mention).collect() })
    }

    /// Whether it can become false while no state changes.
    pub fn depends_on_time(&self) -> bool {
        self.query.alternatives.iter().any(|it| it.needs.event || it.needs.always)
    }

    /// Whether these nodes are enough for it to say something: all that it names, and two if it speaks of pairs.
    pub fn applies_to(&self, members: &[NodeId]) -> bool {
        let is_missing = |it: &Mention| matches!(&it.0, Trusted::Path(Whose::Node(node), _) if !members.contains(node));
        let has_pairs = self.query.quantified.iter().any(|it| it.is_of_pairs);
        members.len() > usize::from(has_pairs) && !self.mentions.iter().any(is_missing)
    }

    /// The fields that make it false; nothing if it holds. Only the `members` have a state, in the order of their ids.
    /// Quantifiers pass over all other nodes, and what is said of one of those by name is not held against anybody.
    pub fn refute(&self, sight: &dyn Sight, members: &[NodeId]) -> Option<Vec<Witness>> {
        let mut moment = Moment::new(sight, &self.query);
        moment.members = Some(members);
        let mut search =
            Search { moment, members, known: Known::default(), reasons: vec![None; self.query.quantified.len()] };
        let alternatives = || self.query.alternatives.iter().map(|it| &it.expr);
        if alternatives().any(|expr| search.holds(expr, Bound::Nobody)) {
            return None;
        }
        let witness = |(node, steps): (NodeId, &[Step])| Witness {
            node,
            path: path_text(steps),
            value: part(sight.volatile(node).as_ref(), steps).cloned(),
        };
        Some(
            search
                .of_all(alternatives().map(|expr| (expr, Bound::Nobody)).collect())?
                .into_iter()
                .map(witness)
                .collect(),
        )
    }
}

impl Mention {
    /// As the condition writes it.
    pub fn text(&self) -> String {
        match &self.0 {
            Trusted::Path(_, steps) | Trusted::Ordered(steps) => path_text(steps),
            Trusted::Word(word) => word.clone(),
        }
    }

    /// The field of a state that its path begins with. Nothing if it is about a value.
    pub fn field(&self) -> Option<&str> {
        let Trusted::Path(_, steps) = &self.0 else { return None };
        if let Step::Field(name) = steps.first()? { Some(name) } else { None }
    }

    /// Whether it is a word, and not a path.
    pub fn is_word(&self) -> bool {
        matches!(self.0, Trusted::Word(_))
    }

    /// Whether a node's state has it.
    pub fn occurs_in(&self, state: &Value) -> bool {
        match &self.0 {
            Trusted::Path(_, steps) => has_path(state, steps, &|_| true),
            Trusted::Ordered(steps) => has_path(state, steps, &|value| value.is_number() || value.is_string()),
            Trusted::Word(word) => children(state).any(|value| has_word(value, word)),
        }
    }
}

fn path_text(steps: &[Step]) -> String {
    steps.iter().map(Step::to_string).collect::<String>().trim_start_matches('.').to_owned()
}

fn children(value: &Value) -> impl Iterator<Item = &Value> {
    value.as_array().into_iter().flatten().chain(value.as_object().into_iter().flat_map(|fields| fields.values()))
}

/// A number cannot be misspelt, so any item will do for an index.
fn has_path(value: &Value, steps: &[Step], fits: &dyn Fn(&Value) -> bool) -> bool {
    match steps {
        [] => fits(value),
        [Step::Index(_)] => value.is_array() || value.is_object(),
        [Step::Index(_), rest @ ..] => children(value).any(|item| has_path(item, rest, fits)),
        [Step::Field(_), rest @ ..] => part(Some(value), &steps[..1]).is_some_and(|field| has_path(field, rest, fits)),
    }
}

fn has_word(value: &Value, word: &str) -> bool {
    value == word || value.get(word).is_some() || children(value).any(|child| has_word(child, word))
}

/// The fields that decide whether a part of a condition is true.
type Reason<'a> = Vec<(NodeId, &'a [Step])>;

/// Finds reasons. Its methods return nothing if each reason needs a node that has no state.
struct Search<'a> {
    moment: Moment<'a>,
    members: &'a [NodeId],
    known: Known,
    /// The result for each quantifier that was searched.
    reasons: Vec<Option<Option<Reason<'a>>>>,
}

impl<'a> Search<'a> {
    fn holds(&mut self, expr: &Expr, it: Bound) -> bool {
        self.moment.holds(expr, it, &mut self.known)
    }

    fn of_expr(&mut self, expr: &'a Expr, it: Bound) -> Option<Reason<'a>> {
        match expr {
            Expr::Or(all) => self.of_first(true, all.iter().map(|expr| (expr, it)).collect()),
            Expr::And(all) => self.of_first(false, all.iter().map(|expr| (expr, it)).collect()),
            Expr::Not(expr) => self.of_expr(expr, it),
            Expr::Compare(one, _, other) => Some([self.of_term(one, it)?, self.of_term(other, it)?].concat()),
            Expr::Holds(term) => self.of_term(term, it),
            Expr::Nodes(quantifier, number) => self.of_group(*number, Some(*quantifier)),
            Expr::Event(_) | Expr::Line(_) | Expr::Violated(_) => Some(Vec::new()),
        }
    }

    fn of_term(&mut self, term: &'a Term, it: Bound) -> Option<Reason<'a>> {
        match term {
            Term::Path(whose, _, steps) => {
                let node = it.node(*whose)?;
                self.members.contains(&node).then(|| vec![(node, &steps[..])])
            }
            Term::Length(term) => self.of_term(term, it),
            Term::Sum(one, other) | Term::Difference(one, other) => {
                Some([self.of_term(one, it)?, self.of_term(other, it)?].concat())
            }
            Term::Count(number) => self.of_group(*number, None),
            _ => Some(Vec::new()),
        }
    }

    /// Without a quantifier, the nodes are counted.
    fn of_group(&mut self, number: usize, quantifier: Option<Quantifier>) -> Option<Reason<'a>> {
        if let Some(known) = &self.reasons[number] {
            return known.clone();
        }
        let of = &self.moment.query.quantified[number];
        let mut cases: Vec<_> = self.moment.range(of).into_iter().map(|it| (&of.body, it)).collect();
        let reason = match quantifier {
            Some(quantifier) => self.of_first(quantifier != Quantifier::All, cases),
            None => {
                let of_all = self.of_all(cases.clone());
                cases.retain(|(expr, it)| self.holds(expr, *it));
                if cases.is_empty() || of_all.is_none() { of_all } else { self.of_all(cases) }
            }
        };
        self.reasons[number] = Some(reason.clone());
        reason
    }

    /// One case with the `deciding` value is reason enough. If there is none, all are needed.
    fn of_first(&mut self, deciding: bool, cases: Vec<(&'a Expr, Bound)>) -> Option<Reason<'a>> {
        let mut decisive = cases.clone();
        decisive.retain(|(expr, it)| self.holds(expr, *it) == deciding);
        if decisive.is_empty() {
            return self.of_all(cases);
        }
        decisive.into_iter().find_map(|(expr, it)| self.of_expr(expr, it))
    }

    fn of_all(&mut self, cases: Vec<(&'a Expr, Bound)>) -> Option<Reason<'a>> {
        let mut all = Vec::new();
        for (expr, it) in cases {
            for field in self.of_expr(expr, it)? {
                if !all.contains(&field) {
                    all.push(field);
                }
            }
        }
        Some(all)
    }
}
