//! Finds the shown variables that are measures. Scripts declare no types, so the values that they assign decide.

use crate::intrinsic::Intrinsic;
use crate::program::{Built, Deed, Expr, Handler, Known, Operator, Program, Step, Term, Variable};
use crate::value::Value;

/// Variables may be defined by each other, so only so many of them are followed.
const DEPTH: u8 = 4;

/// The names of the shown variables that hold a number, a list or a map. `starts` are the `on start` of the kinds of nodes.
pub(crate) fn names(program: &Program, starts: &[&Handler]) -> Vec<&'static str> {
    let mut handlers: Vec<_> = program.start.iter().chain(&program.functions).collect();
    handlers.extend(starts);
    handlers.extend(program.messages.iter().chain(&program.requests).map(|message| &message.handler));
    handlers.extend(program.timers.iter().map(|(_, handler)| handler));
    let mut names = Vec::new();
    for shown in &program.shown {
        if shown.name == "role" || names.contains(&shown.name) {
            continue;
        }
        if starts_as_quantity(program, shown.variable, DEPTH)
            || handlers.iter().any(|handler| assigns_quantity(program, &handler.body, shown.variable))
        {
            names.push(shown.name);
        }
    }
    names
}

fn starts_as_quantity(program: &Program, variable: Variable, depth: u8) -> bool {
    let first = match variable {
        Variable::Disk(place) => program.disk.first.get(usize::from(place)),
        Variable::Memory(place) => program.memory.first.get(usize::from(place)),
        Variable::Ghost(_) | Variable::Local(_) => None,
    };
    let Some(first) = first else { return false };
    // What a function of the script returns is not known, and in doubt the measure is kept.
    let is_computed = matches!(first.term, Term::Call(number, _) if Intrinsic::of(number).is_none());
    is_computed || is_quantity(program, first, depth)
}

fn assigns_quantity(program: &Program, steps: &[Step], variable: Variable) -> bool {
    let within = |steps: &[Step]| assigns_quantity(program, steps, variable);
    steps.iter().any(|step| match &step.deed {
        Deed::Set(place, value) | Deed::Add(place, value) | Deed::Subtract(place, value) => {
            place.variable == variable && (!place.path.is_empty() || is_quantity(program, value, DEPTH))
        }
        Deed::If(branches, otherwise) => branches.iter().any(|(_, body)| within(body)) || within(otherwise),
        Deed::While(_, body) | Deed::Each(.., body) | Deed::Count(.., body) => within(body),
        _ => false,
    })
}

/// A sum with a text in it is a text.
fn has_text(expr: &Expr) -> bool {
    match &expr.term {
        Term::Both(Operator::Add, sides) => has_text(&sides.0) || has_text(&sides.1),
        term => matches!(term, Term::Value(Value::Text(_)) | Term::Built(Built::Text, _)),
    }
}

/// Whether an expression is visibly a number, a list or a map.
fn is_quantity(program: &Program, expr: &Expr, depth: u8) -> bool {
    let is = |inner: &Expr| is_quantity(program, inner, depth);
    match &expr.term {
        Term::Value(value) => matches!(value, Value::Number(_) | Value::List(_) | Value::Map(_)),
        Term::Variable(variable) => depth > 0 && starts_as_quantity(program, *variable, depth - 1),
        Term::Both(Operator::Add, sides) => !has_text(expr) && (is(&sides.0) || is(&sides.1)),
        Term::Part(parts) => is(&parts.0),
        Term::Built(Built::Min | Built::Max, values) => values.len() > 1 && values.iter().any(is),
        Term::Built(Built::Random, values) => values.iter().any(|it| matches!(it.term, Term::Value(Value::Number(_)))),
        Term::Call(number, values) => match Intrinsic::of(*number) {
            Some(Intrinsic::Default) => values.iter().any(is),
            Some(Intrinsic::Bug | Intrinsic::First | Intrinsic::All | Intrinsic::Any) | None => false,
            Some(_) => true,
        },
        Term::Built(built, _) => *built != Built::Text,
        Term::List(_)
        | Term::Map(_)
        | Term::Minus(_)
        | Term::Known(Known::Peers | Known::Nodes)
        | Term::Both(Operator::Subtract | Operator::Times | Operator::Divide | Operator::Rest, _) => true,
        _ => false,
    }
}
