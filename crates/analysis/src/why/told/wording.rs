//! Puts facts into words, one clause for each node that acts.

use super::facts::{Fact, FactKind, Rank, Timing};
use crate::why::changes::Change;
use crate::why::record::Record;
use crate::why::text::{clauses, listed, same};
use crate::why::value::is_empty;
use netsplit_sim::{Bilingual, NodeId, told};
use netsplit_text::words::bilingual_list;
use serde_json::Value;

/// How much a note leaves out. Each also leaves out what those before it do.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Brevity {
    Whole,
    NoFields,
    NoDetails,
    NoMinorFacts,
    /// Why the original would do otherwise, and the values that a restart has lost.
    NoReason,
    /// How the check has failed, which the caption says anyway.
    Least,
}

impl Brevity {
    pub const ALL: [Brevity; 6] = [
        Brevity::Whole,
        Brevity::NoFields,
        Brevity::NoDetails,
        Brevity::NoMinorFacts,
        Brevity::NoReason,
        Brevity::Least,
    ];

    pub fn keeps(self, fact: &Fact) -> bool {
        self < Brevity::NoMinorFacts || fact.rank < Rank::Minor
    }
}

/// A fact, and the equal ones that are told with it.
struct Merged<'a> {
    fact: &'a Fact,
    /// The other nodes that do the same.
    others: Vec<NodeId>,
    /// How often its own node does it in a row.
    times: usize,
}

/// Some facts as one sentence, without a full stop.
pub(super) fn sentence(record: &Record, facts: &[Fact], brevity: Brevity) -> Bilingual {
    let is_same_clause = |one: &Merged, next: &Merged| {
        one.fact.node.is_some() && one.fact.node == next.fact.node && one.others.is_empty() && next.others.is_empty()
    };
    let mut all = Vec::new();
    for parts in merged(facts, brevity).chunk_by(is_same_clause) {
        let mut text = Bilingual::default();
        for (nth, Merged { fact, times, .. }) in parts.iter().enumerate() {
            let mut next = predicate(record, &fact.kind, brevity);
            if *times > 1 {
                next = told!([next], "{next} {times} times", "{next} {times} 次");
            }
            text = match nth {
                0 => next,
                _ if nth + 1 < parts.len() => told!([text, next], "{text}, {next}", "{text}，{next}"),
                _ => told!([text, next], "{text} and {next}", "{text}，并{next}"),
            };
        }
        let Merged { fact, others, .. } = &parts[0];
        let text = clause(record, fact.node, text);
        let who = bilingual_list(others.iter().map(|node| record.name(*node)));
        all.push(match others.len() {
            0 => text,
            1 => told!([text, who], "{text}, as does {who}", "{text}，{who} 也一样"),
            _ => told!([text, who], "{text}, as do {who}", "{text}，{who} 也一样"),
        });
    }
    clauses(&all)
}

/// One fact in a few words.
pub(super) fn caption(record: &Record, fact: &Fact) -> Bilingual {
    clause(record, fact.node, predicate(record, &fact.kind, Brevity::NoDetails))
}

/// A fact joins an equal one, unless that would tell it before a fault or before something that its node did earlier.
fn merged(facts: &[Fact], brevity: Brevity) -> Vec<Merged<'_>> {
    let mut all: Vec<Merged> = Vec::new();
    for fact in facts.iter().filter(|fact| brevity.keeps(fact)) {
        let Some(node) = fact.node else {
            all.push(Merged { fact, others: Vec::new(), times: 1 });
            continue;
        };
        if let Some(last) = all.last_mut()
            && last.fact.node == fact.node
            && last.fact.kind == fact.kind
            && last.others.is_empty()
        {
            last.times += 1;
            continue;
        }
        let mut alike = None;
        for (nth, earlier) in all.iter().enumerate().rev() {
            if earlier.fact.node == Some(node) || earlier.others.contains(&node) {
                break;
            }
            if earlier.fact.is_like(fact) && earlier.times == 1 {
                alike = Some(nth);
                break;
            }
            if earlier.fact.is_fault() || fact.is_fault() {
                break;
            }
        }
        // What a node does stays with what has set it off.
        let sets_off = fact.is_input() && facts.iter().any(|it| it.event == fact.event && !it.is_input());
        match alike {
            Some(nth) if !sets_off => all[nth].others.push(node),
            _ => all.push(Merged { fact, others: Vec::new(), times: 1 }),
        }
    }
    all
}

fn clause(record: &Record, node: Option<NodeId>, text: Bilingual) -> Bilingual {
    match node.map(|node| record.name(node)) {
        Some(name) => told!([text], "{name} {text}", "{name} {text}"),
        None => text,
    }
}

/// What follows the name of a fact's node, or else its whole clause.
fn predicate(record: &Record, kind: &FactKind, brevity: Brevity) -> Bilingual {
    let has_fields = brevity < Brevity::NoFields;
    let has_details = brevity < Brevity::NoDetails;
    match kind {
        FactKind::Starts => told!("starts", "启动"),
        FactKind::Timeout(timer) => told!("times out (`{timer}`)", "超时（`{timer}`）"),
        FactKind::Request { text, is_client: true } => told!("sends the request `{text}`", "发出请求 `{text}`"),
        FactKind::Request { text, is_client: false } => told!("gets the request `{text}`", "收到请求 `{text}`"),
        FactKind::Arrival { from, kind, timing, fields } => {
            let from = record.name(*from);
            let text = match timing {
                Timing::Usual => told!("gets {from}'s {kind}", "收到 {from} 的 {kind}"),
                Timing::Late => told!("gets {from}'s earlier {kind} only now", "此时才收到 {from} 早先发出的 {kind}"),
                Timing::Again => told!("gets {from}'s {kind} a second time", "再次收到 {from} 的 {kind}"),
            };
            with_detail(text, &fields_text(record, fields), has_fields)
        }
        FactKind::OwnArrival { kind, fields } => {
            with_detail(told!("gets its own {kind}", "收到自己的 {kind}"), &fields_text(record, fields), has_fields)
        }
        FactKind::Moment { text, detail } => with_detail(text.clone(), detail, has_details),
        FactKind::Rule(rule) => rule.text(record),
        FactKind::Sets(changes) => {
            let values = values(record, changes);
            told!([values], "sets {values}", "设置 {values}")
        }
        FactKind::Becomes { role, changes } => {
            with_detail(told!("becomes {role}", "成为 {role}"), &values(record, changes), has_details)
        }
        FactKind::Sends(kind) => told!("sends {kind}", "发送 {kind}"),
        FactKind::Answers { request, answer, is_client: true } => {
            told!("completes `{request}` with {answer}", "完成 `{request}`，结果是 {answer}")
        }
        FactKind::Answers { request, answer, is_client: false } => {
            told!("answers `{request}` with {answer}", "对 `{request}` 响应 {answer}")
        }
        FactKind::Mistake => told!("stops at a mistake", "因出错而停止"),
        FactKind::Step => told!("takes a step", "执行一步"),
        FactKind::Crashes => told!("crashes", "崩溃"),
        FactKind::Restarts => told!("restarts from its disk", "从磁盘重启"),
        FactKind::Forgets(variables) => {
            let mut all = Vec::new();
            for (name, value) in variables {
                all.push(same(match value {
                    Some(value) if brevity < Brevity::NoReason => format!("{name} = {}", record.printer().value(value)),
                    _ => format!("`{name}`"),
                }));
            }
            let all = listed(&all);
            told!([all], "has forgotten {all}", "忘记了 {all}")
        }
        FactKind::Fault(index) => record.faults[*index].text.clone(),
        FactKind::Missed { from, kind, to } => {
            let from = record.name(*from);
            let to = bilingual_list(to.iter().map(|node| record.name(*node)));
            told!([to], "{from}'s {kind} does not reach {to}", "{from} 的 {kind} 没有到达 {to}")
        }
        FactKind::Repeats => told!("the same repeats", "如此反复"),
    }
}

fn with_detail(text: Bilingual, detail: &Bilingual, has_room: bool) -> Bilingual {
    if has_room && !detail.en.is_empty() {
        told!([text, detail], "{text} ({detail})", "{text}（{detail}）")
    } else {
        text
    }
}

/// `term: 2, granted: true`.
fn fields_text(record: &Record, fields: &Value) -> Bilingual {
    let mut all = Vec::new();
    for (name, value) in fields.as_object().into_iter().flatten() {
        all.push(format!("{name}: {}", record.printer().value(value)));
    }
    same(all.join(", "))
}

/// `term = 2, seen = seen + [7]`.
fn values(record: &Record, changes: &[Change]) -> Bilingual {
    let printer = record.printer();
    let mut all = Vec::new();
    for change in changes {
        let place = change.place();
        if !change.is_items {
            all.push(same(format!("{place} = {}", printer.value(&change.new))));
            continue;
        }
        let mut text = format!("{place} = {place}");
        for (sign, items) in [('-', &change.old), ('+', &change.new)] {
            if !is_empty(items) {
                text += &format!(" {sign} {}", printer.value(items));
            }
        }
        all.push(same(text));
    }
    listed(&all)
}
