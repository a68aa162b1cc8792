//! Notes what a run can cover: the lines that nodes can run, and their conditions.

use super::{Reader, Scope};
use crate::design::Condition;
use crate::program::{Expr, Intrinsic, Term};
use netsplit_text::SharedSort;

/// Who runs a step.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Runner {
    Node,
    Invariant,
    /// Whoever calls the function of this number.
    Function(usize),
}

/// The steps and calls that have been read.
#[derive(Default)]
pub(super) struct Coverage {
    steps: Vec<(u16, Runner)>,
    calls: Vec<(Runner, usize)>,
    /// The line of the step that is being read.
    pub line: Option<u16>,
}

impl Reader<'_> {
    fn runner(&self) -> Runner {
        match self.scope {
            Scope::Node | Scope::Request => Runner::Node,
            Scope::Invariant => Runner::Invariant,
            Scope::Function => Runner::Function(self.design.functions.len()),
        }
    }
    pub(super) fn note_step(&mut self, line: u16) {
        self.coverage.steps.push((line, self.runner()));
        self.coverage.line = Some(line);
    }
    pub(super) fn note_call(&mut self, function: usize) {
        self.coverage.calls.push((self.runner(), function));
    }
    /// Call it for each expression that must be true or false. Constants have only one outcome, and are left out.
    pub(super) fn note_condition(&mut self, expr: &Expr) {
        let negated = match &expr.term {
            Term::Not(inner) if inner.span == expr.span => true,
            Term::And(_) | Term::Or(_) | Term::Not(_) => return,
            _ if is_constant(expr) => return,
            _ => false,
        };
        let condition = self.coverage.line.map(|line| Condition { span: expr.span.clone(), line, negated });
        self.design.conditions.extend(condition);
    }

    /// Leaves out what only invariants run. A function that nobody calls stays in: it never runs.
    pub(super) fn settle_coverage(&mut self) {
        let called_by = |root: Runner| {
            let (mut found, mut next) = (vec![root], 0);
            while let Some(caller) = found.get(next).copied() {
                for (_, function) in self.coverage.calls.iter().filter(|(from, _)| *from == caller) {
                    found.extend(Some(Runner::Function(*function)).filter(|callee| !found.contains(callee)));
                }
                next += 1;
            }
            found
        };
        let (at_nodes, in_invariants) = (called_by(Runner::Node), called_by(Runner::Invariant));
        let mut runnable = vec![false; self.design.lines.len()];
        for (line, runner) in &self.coverage.steps {
            runnable[usize::from(*line)] |= at_nodes.contains(runner) || !in_invariants.contains(runner);
        }
        self.design.conditions.retain(|condition| runnable[usize::from(condition.line)]);
        self.design.conditions.shared_sort_by_key(|condition| (condition.span.start, condition.span.end));
        self.design.runnable = runnable;
    }
}

/// Whether it consists of literals, settings and bugs alone.
pub(crate) fn is_constant(expr: &Expr) -> bool {
    let is_leaf = |expr: &Expr| matches!(expr.term, Term::Value(_));
    match &expr.term {
        Term::Intrinsic(Intrinsic::Bug, _) => true,
        Term::Both(_, pair) => is_leaf(&pair.0) && is_leaf(&pair.1),
        _ => is_leaf(expr),
    }
}
