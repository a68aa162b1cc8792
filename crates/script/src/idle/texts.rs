//! Finds the texts that a script compares with something that never has them, such as `role == "Leader"`.

use super::Searched;
use super::syntax::{expressions_in, handlers, literal_values, variable_name};
use crate::design::Design;
use crate::program::{Expr, Operator, Term};
use crate::token::{Kind, tokens};
use crate::value::Value;
use std::ops::Range;

/// A text in quotes, and what it is compared with.
struct Comparison<'a> {
    text: &'a Expr,
    other: &'a Expr,
    whole: &'a Expr,
    /// The value of `whole` if the two are equal.
    if_equal: bool,
    /// Whether the text is one of several, as in `role in ["leader", "candidate"]`.
    is_listed: bool,
}

/// The texts that the script writes only in comparisons, and that nothing else has brought into a run.
pub(super) fn never_held(searched: &Searched) -> Vec<Range<u32>> {
    let design = searched.design;
    let no_functions = Design::default();
    let mut comparisons = Vec::new();
    for handler in handlers(design) {
        for expr in expressions_in(&handler.body, &no_functions) {
            add_comparisons(expr, &mut comparisons);
        }
    }
    // A setting is a text as well, but the script has only its name here.
    let written = |it: &Comparison| searched.source(it.text.span.start, it.text.span.end);
    comparisons.retain(|it| written(it).starts_with('"') && !matches!(it.other.term, Term::Value(_)));

    let script = &design.text;
    let mut produced = tokens(script);
    produced.retain(|token| token.kind == Kind::Text && comparisons.iter().all(|it| it.text.span.start != token.from));

    let mut never_held = Vec::new();
    for comparison in &comparisons {
        let Comparison { other, whole, if_equal, is_listed, .. } = *comparison;
        // A request, the table of the start or a sum of texts can bring any text, so the runs decide where they can.
        let mut alike = comparisons.iter().filter(|it| written(it) == written(comparison));
        let was_equal = alike.any(|it| !it.is_listed && searched.has_been(it.whole, it.if_equal));
        if was_equal || produced.iter().any(|token| token.of(script) == written(comparison)) {
            continue;
        }
        let always_differed = searched.has_been(whole, !if_equal) && !searched.has_been(whole, if_equal);
        let has_only_literals = variable_name(other, design).and_then(|name| literal_values(design, name));
        if has_only_literals.is_some() || always_differed && !is_listed {
            never_held.push(comparison.text.span.clone());
        }
    }
    never_held
}

fn add_comparisons<'a>(whole: &'a Expr, all: &mut Vec<Comparison<'a>>) {
    let Term::Both(operator, pair) = &whole.term else { return };
    let (left, right) = &**pair;
    let mut add = |text: &'a Expr, other: &'a Expr, is_listed: bool| {
        if matches!(text.term, Term::Value(Value::Text(_))) {
            all.push(Comparison { text, other, whole, if_equal: *operator != Operator::Unequal, is_listed });
        }
    };
    match (operator, &right.term) {
        (Operator::Equal | Operator::Unequal, _) => {
            add(left, right, false);
            add(right, left, false);
        }
        (Operator::In, Term::List(items)) => items.iter().for_each(|item| add(item, left, true)),
        (Operator::In, Term::Map(pairs)) => pairs.iter().for_each(|(key, _)| add(key, left, true)),
        (Operator::In, _) => add(left, right, false),
        _ => {}
    }
}
