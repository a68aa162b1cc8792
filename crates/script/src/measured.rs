//! Finds the shown variables that are measures. Scripts declare no types, so the values that they assign decide.

use crate::Design;
use crate::program::{Built, Deed, Expr, Handler, Operator, Step, Term, Variable};
use crate::value::Value;

/// The names of the shown variables, but for those that visibly hold a text. In doubt a measure is kept, because a stored
/// scenario may name it. `starts` are the `on start` of the kinds of nodes.
pub(crate) fn names(design: &Design, starts: &[&Handler]) -> Vec<&'static str> {
    let mut handlers: Vec<_> = design.start.iter().chain(&design.functions).collect();
    handlers.extend(starts);
    handlers.extend(design.messages.iter().chain(&design.requests).map(|message| &message.handler));
    handlers.extend(design.timers.iter().map(|(_, handler)| handler));
    let mut names = Vec::new();
    for shown in &design.shown {
        if shown.name == "role" || names.contains(&shown.name) {
            continue;
        }
        let holds_text = match first_value(design, shown.variable) {
            Some(first) if !matches!(first.term, Term::Value(Value::None)) => is_text(first),
            _ => handlers.iter().any(|handler| assigns_text(&handler.body, shown.variable)),
        };
        if !holds_text {
            names.push(shown.name);
        }
    }
    names
}

fn first_value(design: &Design, variable: Variable) -> Option<&Expr> {
    match variable {
        Variable::Disk(place) => design.disk.first.get(usize::from(place)),
        Variable::Memory(place) => design.memory.first.get(usize::from(place)),
        Variable::Ghost(_) | Variable::Local(_) => None,
    }
}

fn assigns_text(steps: &[Step], variable: Variable) -> bool {
    let within = |steps: &[Step]| assigns_text(steps, variable);
    steps.iter().any(|step| match &step.deed {
        Deed::Set(place, value) => place.variable == variable && place.path.is_empty() && is_text(value),
        Deed::If(branches, otherwise) => branches.iter().any(|(_, body)| within(body)) || within(otherwise),
        Deed::While(_, body) | Deed::Each(.., body) | Deed::Count(.., body) => within(body),
        _ => false,
    })
}

/// A sum with a text in it is a text.
fn is_text(expr: &Expr) -> bool {
    match &expr.term {
        Term::Both(Operator::Add, sides) => is_text(&sides.0) || is_text(&sides.1),
        term => matches!(term, Term::Value(Value::Text(_)) | Term::Built(Built::Text, _)),
    }
}
