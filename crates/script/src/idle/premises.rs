//! Finds the premises of invariants that no run has met.
//!
//! In a right design, the condition that leads to a `fail` is never true. So a missing outcome alone says nothing. A condition is a
//! *premise* if the invariant has something left to check after it: a further condition, a ghost variable to update, or a count
//! that is compared with more than zero. In `if a.term > 0 and a.term == b.term { fail … }`, only `a.term > 0` is one.

use super::syntax::{assignments, blocks, expressions_in, literal_values, variable_name};
use super::{IdleKind, Outcome, Searched};
use crate::design::Design;
use crate::program::{Block, Built, Deed, Expr, Handler, Intrinsic, Operator, Step, Term, Variable};
use crate::read::is_constant;
use crate::timed::expressions;
use crate::value::Value;
use netsplit_text::SharedSort;
use std::ops::Range;

/// A condition or a collection that has kept an invariant from checking something.
pub(super) struct Premise {
    pub kind: IdleKind,
    pub span: Range<u32>,
}

/// Those of the invariants, and of the functions that only invariants call.
pub(super) fn never_met(searched: &Searched) -> Vec<Premise> {
    let (design, no_functions) = (searched.design, Design::default());
    let is_for_invariants = |function: &&Handler| {
        function.body.first().is_some_and(|step| design.runnable.get(usize::from(step.line)) == Some(&false))
    };
    let invariants = design.invariants.iter().map(|invariant| &invariant.handler);
    let mut premises = Vec::new();
    for handler in invariants.chain(design.functions.iter().filter(is_for_invariants)) {
        let all = expressions_in(&handler.body, &no_functions);
        let counts: Vec<&Expr> = all.iter().filter_map(|expr| count_with_threshold(expr)).collect();
        let mut review = Review { searched, no_functions: &no_functions, all, counts, premises: &mut premises };
        review.expressions(&skips(&handler.body));
        for block in blocks(&handler.body) {
            review.block(block);
        }
    }
    premises
}

/// Goes through one invariant or function.
struct Review<'a> {
    searched: &'a Searched<'a>,
    no_functions: &'a Design,
    /// All its expressions.
    all: Vec<&'a Expr>,
    /// Those that it compares with a threshold.
    counts: Vec<&'a Expr>,
    premises: &'a mut Vec<Premise>,
}

impl Review<'_> {
    fn expressions(&mut self, skips: &[&Expr]) {
        for expr in self.all.clone() {
            match (&expr.term, quantifier(expr)) {
                // What keeps a skip from happening leaves more to check, and not less.
                (Term::And(_), _) if skips.iter().any(|skip| skip.span.contains(&expr.span.start)) => {}
                (Term::And(pair), _) => self.needs(&pair.0, true),
                (Term::Or(pair), _) => self.needs(&pair.0, false),
                (_, Some((_, [_, _, collection]))) => self.needs_items(collection, collection),
                (_, Some((_, [_, _, from, to]))) => self.needs_items(from, to),
                _ => {}
            }
        }
        for count in self.counts.clone() {
            self.needs_a_match(count);
        }
    }

    fn block(&mut self, block: &[Step]) {
        for (place, step) in block.iter().enumerate() {
            match &step.deed {
                Deed::If(branches, otherwise) => self.branches(branches, otherwise, &block[place + 1..]),
                Deed::While(condition, body) if self.checks(body) => self.needs(condition, true),
                Deed::Each(_, _, collection, body) if self.checks(body) => self.needs_items(collection, collection),
                Deed::Count(_, from, to, body) if self.checks(body) => self.needs_items(from, to),
                Deed::Let(local, value) if self.is_count(*local) => self.needs_a_match(value),
                _ => {}
            }
        }
    }

    /// An `if`, with the steps that follow it in its block.
    fn branches(&mut self, branches: &[(Expr, Block)], otherwise: &Block, rest: &[Step]) {
        // Where every branch fails, its conditions only choose the words.
        if branches.iter().map(|(_, body)| body).chain([otherwise]).all(|body| always_fails(body)) {
            return;
        }
        for (place, (condition, body)) in branches.iter().enumerate() {
            if self.checks(body) || always_fails(body) && self.is_fixed(condition) {
                self.needs(condition, true);
            }
            let leaves =
                matches!(body.last().map(|step| &step.deed), Some(Deed::Break | Deed::Continue | Deed::Return(_)));
            if place + 1 < branches.len() || self.checks(otherwise) || leaves && self.checks(rest) {
                self.needs(condition, false);
            }
        }
    }

    /// Whether some steps have more to check, or gather something that will be checked.
    fn checks(&self, steps: &[Step]) -> bool {
        let functions = &self.searched.design.functions;
        let checks = |step: &Step| match &step.deed {
            Deed::If(..) | Deed::While(..) => true,
            // A flag says that the check is over.
            Deed::Set(_, Expr { term: Term::Value(Value::Bool(_)), .. }) => false,
            Deed::Set(place, _) | Deed::Add(place, _) => match place.variable {
                Variable::Local(local) => self.is_count(local),
                variable => matches!(variable, Variable::Ghost(_)),
            },
            Deed::Call(Expr { term: Term::Call(number, _), .. }) => {
                !always_fails(&functions[usize::from(*number)].body)
            }
            Deed::Call(Expr { term: Term::Intrinsic(Intrinsic::Assert, _), .. }) => true,
            _ => false,
        };
        !always_fails(steps) && blocks(steps).into_iter().flatten().any(checks)
    }

    fn is_count(&self, local: u16) -> bool {
        self.counts.iter().any(|count| matches!(count.term, Term::Variable(Variable::Local(it)) if it == local))
    }

    /// Whether a condition ends on variables that the script never changes. Then no bug could make it true.
    fn is_fixed(&self, condition: &Expr) -> bool {
        let design = self.searched.design;
        deciding(condition, true).into_iter().all(|(part, _)| {
            let (mut fixed, mut others) = (0, 0);
            for expr in expressions(Vec::new(), vec![part], self.no_functions) {
                match &expr.term {
                    Term::At(_) if variable_name(expr, design).and_then(|it| literal_values(design, it)) == Some(1) => {
                        fixed += 1;
                    }
                    Term::At(_)
                    | Term::Variable(_)
                    | Term::Known(_)
                    | Term::Call(..)
                    | Term::Built(..)
                    | Term::Intrinsic(..) => others += 1,
                    _ => {}
                }
            }
            // Each `node.term` has the variable `node` in it.
            fixed > 0 && others == fixed
        })
    }

    /// Notes a condition that was tested, and never had this value.
    fn needs(&mut self, condition: &Expr, wanted: bool) {
        let parts = deciding(condition, wanted);
        let is_excused = |(part, wanted): &(&Expr, bool)| {
            self.had_elsewhere(part, *wanted) || is_disagreement(part, *wanted) || self.is_hidden_by_order(part)
        };
        if parts.iter().any(is_excused) {
            return;
        }
        for (part, wanted) in parts {
            if self.searched.has(part, Outcome::of_condition(!wanted)) && !is_constant(part) {
                // The interpreter computes `a not in b` as `not (a in b)`, and both have the same text.
                let is_negated = self.all.iter().any(|it| matches!(it.term, Term::Not(_)) && it.span == part.span);
                let kind = if wanted != is_negated { IdleKind::NeverTrue } else { IdleKind::NeverFalse };
                self.premises.push(Premise { kind, span: part.span.clone() });
            }
        }
    }

    /// Whether a condition had this value, or the same condition with other local names did. In
    /// `a.holds and b.holds and a.lock == b.lock`, it may be right that `b.holds` is never true.
    fn had_elsewhere(&self, condition: &Expr, wanted: bool) -> bool {
        let had = |expr: &Expr| self.searched.has(expr, Outcome::of_condition(wanted));
        if had(condition) {
            return true;
        }
        let shape = self.without_locals(condition);
        self.all.iter().any(|other| had(other) && self.without_locals(other) == shape)
    }

    /// Whether a condition may hold only for a node that is never tested. After `a < b`, the last node is never `a`, so it may be right
    /// that `a.role == "leader"` is never true. Its variable must have been set, though.
    fn is_hidden_by_order(&self, condition: &Expr) -> bool {
        let is_local = |expr: &Expr| matches!(expr.term, Term::Variable(Variable::Local(_)));
        let orders_locals = |expr: &&Expr| match &expr.term {
            Term::Both(Operator::Less | Operator::More, pair) => is_local(&pair.0) && is_local(&pair.1),
            _ => false,
        };
        let Searched { design, usage } = self.searched;
        let was_set = |expr: &Expr| {
            let steps = variable_name(expr, design).map(|name| assignments(design, name));
            steps.unwrap_or_default().iter().any(|step| usage.lines.contains(&step.line))
        };
        self.all.iter().any(orders_locals)
            && expressions(Vec::new(), vec![condition], self.no_functions).into_iter().any(was_set)
    }

    /// The pieces of an expression's text between its local names.
    fn without_locals(&self, expr: &Expr) -> Vec<&str> {
        let mut locals = expressions(Vec::new(), vec![expr], self.no_functions);
        locals.retain(|it| matches!(it.term, Term::Variable(Variable::Local(_))));
        locals.shared_sort_by_key(|local| local.span.start);
        let (mut pieces, mut from) = (Vec::new(), expr.span.start);
        for local in locals {
            pieces.push(self.searched.source(from, local.span.start));
            from = local.span.end;
        }
        pieces.push(self.searched.source(from, expr.span.end));
        pieces
    }

    /// Notes a loop that was reached, and never had an item. A collection is its own first and last expression.
    fn needs_items(&mut self, first: &Expr, last: &Expr) {
        if self.searched.has(last, Outcome::Empty) && !self.searched.has(last, Outcome::HasItems) {
            self.premises.push(Premise { kind: IdleKind::NoItems, span: first.span.start..last.span.end });
        }
    }

    /// Notes a `count` that was always 0.
    fn needs_a_match(&mut self, count: &Expr) {
        if let Some((Intrinsic::Count, [_, condition, ..])) = quantifier(count) {
            self.needs(condition, true);
        }
    }
}

/// The parts of a condition that are tested last when it gets this value, each with the value that it has then.
fn deciding(condition: &Expr, wanted: bool) -> Vec<(&Expr, bool)> {
    let (mut parts, mut open) = (Vec::new(), vec![(condition, wanted)]);
    while let Some((expr, wanted)) = open.pop() {
        match (&expr.term, wanted) {
            (Term::Not(inner), _) => open.push((inner, !wanted)),
            (Term::And(pair), true) | (Term::Or(pair), false) => open.push((&pair.1, wanted)),
            (Term::And(pair) | Term::Or(pair), _) => open.extend([(&pair.1, wanted), (&pair.0, wanted)]),
            _ => parts.push((expr, wanted)),
        }
    }
    parts
}

/// Whether a condition has this value if two computed values differ. That is what an invariant looks for, so whatever follows it only
/// says how they differ.
fn is_disagreement(condition: &Expr, value: bool) -> bool {
    let Term::Both(operator, pair) = &condition.term else { return false };
    let is_computed = |expr: &Expr| match &expr.term {
        Term::Value(_) => false,
        Term::List(items) => !items.is_empty(),
        Term::Map(pairs) => !pairs.is_empty(),
        _ => true,
    };
    matches!((operator, value), (Operator::Equal, false) | (Operator::Unequal, true))
        && is_computed(&pair.0)
        && is_computed(&pair.1)
}

/// The conditions under which some steps go on to the next item, or return, without a result.
fn skips(steps: &[Step]) -> Vec<&Expr> {
    let mut conditions = Vec::new();
    for step in blocks(steps).into_iter().flatten() {
        let Deed::If(branches, _) = &step.deed else { continue };
        for (condition, body) in branches {
            let leaves = matches!(body.last().map(|step| &step.deed), Some(Deed::Continue | Deed::Return(None)));
            if leaves && !blocks(body).into_iter().flatten().any(|step| matches!(step.deed, Deed::Fail(..))) {
                conditions.push(condition);
            }
        }
    }
    conditions
}

fn always_fails(steps: &[Step]) -> bool {
    steps.iter().any(|step| match &step.deed {
        Deed::Fail(..) => true,
        Deed::If(branches, otherwise) => always_fails(otherwise) && branches.iter().all(|(_, body)| always_fails(body)),
        _ => false,
    })
}

/// An `all`, `any` or `count`, with its arguments.
fn quantifier(expr: &Expr) -> Option<(Intrinsic, &[Expr])> {
    let Term::Intrinsic(which, given) = &expr.term else { return None };
    which.is_quantifier().then_some((*which, given))
}

/// The number that a comparison holds against a threshold, as in `len(leaders) > 1`. Nothing if it only asks whether there is any,
/// as in `len(overdrawn) > 0`.
fn count_with_threshold(comparison: &Expr) -> Option<&Expr> {
    use Operator::{AtLeast, AtMost, Equal, Less, More, Unequal};
    let Term::Both(operator @ (Less | AtMost | More | AtLeast | Equal | Unequal), pair) = &comparison.term else {
        return None;
    };
    let (mut count, threshold, asks_for_one) = match &**pair {
        (left @ Expr { term: Term::Value(_), .. }, right) => (right, left, matches!(operator, AtMost | More)),
        (left, right) => (left, right, matches!(operator, AtLeast | Less)),
    };
    let is_threshold = match threshold.term {
        Term::Value(Value::Number(number)) => number > i64::from(asks_for_one),
        _ => !matches!(operator, Equal | Unequal),
    };
    loop {
        count = match &count.term {
            Term::Built(Built::Len, given) => given.first()?,
            Term::Both(Operator::Times, pair) if matches!(pair.0.term, Term::Value(_)) => &pair.1,
            Term::Both(Operator::Times, pair) => &pair.0,
            _ => return is_threshold.then_some(count),
        };
    }
}
