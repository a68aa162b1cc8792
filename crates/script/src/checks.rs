//! What a script's checks read: its invariants and its `sometimes`, with the functions that they call.

use crate::design::{CheckReads, Design};
use crate::inference::field_reads;
use crate::mistake::Mistake;
use crate::parameter::{ALL_KINDS, Kinds};
use crate::program::{Expr, Intrinsic, Invariant, Term};
use crate::read::DURABLE;
use crate::timed::expressions;
use crate::value::Value;
use netsplit_sim::told;

/// All their expressions, with their parts.
pub(crate) fn check_expressions(design: &Design) -> Vec<&Expr> {
    let steps = design.invariants.iter().flat_map(|invariant| &invariant.handler.body).collect();
    expressions(steps, design.sometimes.iter().map(|it| &it.condition).collect(), design)
}

pub(crate) fn check_reads(design: &Design) -> &CheckReads {
    design.check_reads.get_or_init(|| CheckReads { messages: watched_messages(design), durable: durable_reads(design) })
}

fn watched_messages(design: &Design) -> Vec<&'static str> {
    let timeless = Vec::from_iter(design.timeless());
    let is_timeless = |invariant: &&Invariant| timeless.contains(&invariant.name);
    let steps = design.invariants.iter().filter(is_timeless).flat_map(|it| &it.handler.body).collect();
    let mut names = Vec::new();
    for expr in expressions(steps, Vec::new(), design) {
        if let Term::Intrinsic(Intrinsic::Sent, given) = &expr.term
            && let [Expr { term: Term::Value(Value::Number(message)), .. }] = &**given
        {
            names.push(design.messages[*message as usize].name);
        }
    }
    names
}

fn durable_reads(design: &Design) -> Vec<(std::ops::Range<u32>, Kinds)> {
    let mut keys = check_expressions(design);
    keys.retain(|expr| matches!(&expr.term, Term::Value(Value::Text(key)) if key.starts_with(DURABLE)));
    // Two kinds of nodes may have a variable of one name, and only one of them on its disk.
    let typed = if keys.is_empty() || !design.declares_kinds { None } else { field_reads(design) };
    let kinds = |key: &Expr| typed.iter().flatten().find(|it| it.span == key.span && it.nodes != 0).map(|it| it.nodes);
    keys.iter().map(|key| (key.span.clone(), kinds(key).unwrap_or(ALL_KINDS))).collect()
}

/// Whether a check asks what is durable.
pub fn reads_durable(design: &Design) -> bool {
    !check_reads(design).durable.is_empty()
}

/// Where the checks of a script or an exam ask what is durable of a `memory` variable of the `script`. They get its present
/// value, which a crash does not leave. So they can find a failure, but it means nothing if they hold.
pub fn durable_memory(checks: &Design, script: &Design) -> Vec<Mistake> {
    let mut found = Vec::new();
    for (span, kinds) in &check_reads(checks).durable {
        let name = &checks.text[span.start as usize..span.end as usize];
        if script.kinds_among(*kinds).any(|kind| kind.memory.contains(&name)) {
            let what = told!(
                "`{name}` is a `memory` variable, so nothing of it is durable",
                "`{name}` 是 `memory` 变量，所以它没有持久化的值"
            );
            found.push(Mistake { span: span.clone(), what });
        }
    }
    found
}
