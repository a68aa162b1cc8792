//! What an exam declares for its grader: the requests that clients send, and their values.

use crate::design::Design;
use crate::token::{Kind, tokens};
use crate::value::Value;
use netsplit_sim::Span;
use netsplit_text::SharedSort;

/// `request add(n in 1..100)`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ExamRequest {
    /// Its name.
    pub name: &'static str,
    /// The names of its parameters, as the exam and the scenario know them. A solution may use others.
    pub fields: &'static [&'static str],
    /// The values of each parameter.
    pub values: Vec<Domain>,
}

/// The values that a grader or a search gives to a parameter.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Domain {
    /// A number from the first to the second, both included.
    Between(i64, i64),
    /// One of these, never empty. Texts can have the placeholders of workloads.
    OneOf(Vec<Value>),
}

/// The requests that an exam declares.
pub fn requests(exam: &Design) -> &[ExamRequest] {
    &exam.exam_requests
}

/// How long a solution gets to recover from faults, whatever it promises itself.
pub fn recovery(exam: &Design) -> Span {
    exam.eventually.iter().map(|(_, within)| within.scale(2, 1)).fold(crate::script::ABOUT.settles, Span::max)
}

/// Whether a script adds or subtracts something of this name, as it does with an amount and not with an identifier.
pub fn computes_with(script: &str, name: &str) -> bool {
    let all = tokens(script);
    let word = |at: usize, back: usize| at.checked_sub(back).map_or("", |at| all[at].of(script));
    (0..all.len()).filter(|at| word(*at, 0) == name).any(|at| {
        // An exam writes `one.amount`.
        let sign = if word(at, 1) == "." { 3 } else { 1 };
        let joins_texts = word(at, sign + 1).starts_with('"');
        matches!(word(at, sign), "+=" | "-=" | "-" | "*") || word(at, sign) == "+" && !joins_texts
    })
}

/// Whether a script has this word or text.
pub fn mentions(script: &str, word: &str) -> bool {
    tokens(script).iter().any(|token| token.of(script).trim_matches('"') == word)
}

/// The texts that a script compares a `role` with.
pub(crate) fn compared_roles(script: &str) -> Vec<&'static str> {
    let all = tokens(script);
    let compares = all
        .windows(3)
        .filter(|it| it[0].of(script) == "role" && matches!(it[1].of(script), "==" | "!=") && it[2].kind == Kind::Text);
    let mut roles: Vec<_> = compares.map(|it| crate::lasting(it[2].of(script).trim_matches('"'))).collect();
    roles.shared_sort();
    roles.dedup();
    roles
}
