//! What the warnings ask of a script's text.

use crate::design::Design;
use crate::program::{Block, Deed, Expr, Handler, Step, Term, Variable};
use crate::read::DURABLE;
use crate::timed::expressions;
use crate::value::Value;

/// All handlers, functions and invariants.
pub(super) fn handlers(design: &Design) -> Vec<&Handler> {
    let mut all: Vec<&Handler> = design.start.iter().chain(&design.functions).collect();
    all.extend(design.kinds.iter().flat_map(|kind| &kind.start));
    all.extend(design.messages.iter().chain(&design.requests).map(|message| &message.handler));
    all.extend(design.timers.iter().map(|(_, handler)| handler));
    all.extend(design.invariants.iter().map(|invariant| &invariant.handler));
    all
}

/// Some steps, and every block within them.
pub(super) fn blocks(steps: &[Step]) -> Vec<&[Step]> {
    let (mut all, mut next) = (vec![steps], 0);
    while let Some(block) = all.get(next).copied() {
        for step in block {
            match &step.deed {
                Deed::If(branches, otherwise) => {
                    all.extend(branches.iter().map(|(_, block)| &**block).chain([&**otherwise]));
                }
                Deed::While(_, block) | Deed::Each(.., block) | Deed::Count(.., block) => all.push(block),
                _ => {}
            }
        }
        next += 1;
    }
    all
}

/// The expressions of a block with all their parts, but not those of the functions that it calls.
pub(super) fn expressions_in<'a>(block: &'a Block, no_functions: &'a Design) -> Vec<&'a Expr> {
    expressions(block.iter().collect(), Vec::new(), no_functions)
}

/// The name of the node's variable that an expression reads, as `role` or as `node.role`.
pub(super) fn variable_name<'a>(expr: &'a Expr, design: &Design) -> Option<&'a str> {
    match &expr.term {
        Term::Variable(variable) => name_of(*variable, design),
        Term::At(pair) => match &pair.1.term {
            Term::Value(Value::Text(name)) => Some(name.strip_prefix(DURABLE).unwrap_or(name)),
            _ => None,
        },
        _ => None,
    }
}

fn name_of(variable: Variable, design: &Design) -> Option<&'static str> {
    match variable {
        Variable::Disk(at) => design.disk.names.get(usize::from(at)).copied(),
        Variable::Memory(at) => design.memory.names.get(usize::from(at)).copied(),
        Variable::Ghost(_) | Variable::Local(_) => None,
    }
}

/// The steps that change the nodes' variable of this name.
pub(super) fn assignments<'a>(design: &'a Design, name: &str) -> Vec<&'a Step> {
    let changes_it = |step: &&Step| match &step.deed {
        Deed::Set(place, _) | Deed::Add(place, _) | Deed::Subtract(place, _) => {
            name_of(place.variable, design) == Some(name)
        }
        _ => false,
    };
    handlers(design).into_iter().flat_map(|handler| blocks(&handler.body)).flatten().filter(changes_it).collect()
}

/// The number of values that the script gives the nodes' variable of this name, with its first one. Nothing if there is no such
/// variable, or if some value is computed.
pub(super) fn literal_values(design: &Design, name: &str) -> Option<usize> {
    let mut values = Vec::new();
    for variables in [&design.disk, &design.memory] {
        let declared = variables.names.iter().zip(&variables.first);
        values.extend(declared.filter(|(known, _)| **known == name).map(|(_, first)| first));
    }
    for step in assignments(design, name) {
        let Deed::Set(_, value) = &step.deed else { return None };
        values.push(value);
    }
    let is_literal = |value: &&Expr| matches!(value.term, Term::Value(_));
    (!values.is_empty() && values.iter().all(is_literal)).then_some(values.len())
}
