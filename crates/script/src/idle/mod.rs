//! Warns of the parts of a script that a whole search has left idle, although they look as if they were checked.
//!
//! A right design can have such parts, too. So they change no verdict, and the comment `// no warning` silences a line.

mod outcomes;
mod premises;
mod syntax;
mod texts;

pub use outcomes::InvariantOutcomes;
pub(crate) use outcomes::Outcome;

use crate::design::{Design, balanced};
use crate::program::Expr;
use crate::token::{Kind, tokens};
use netsplit_sim::{Bilingual, Localise, told};
use netsplit_text::SharedSort;
use std::collections::BTreeSet;
use std::ops::Range;

/// A comment that begins with these words silences the warnings of its line.
const NO_WARNING: &str = "no warning";

/// A part of a script that no run has put to use.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct IdleWarning {
    /// Its line in the script, from 1.
    pub line: u32,
    /// What is idle about it.
    pub kind: IdleKind,
    /// The name of the request, or the condition, collection or text as it is written.
    pub text: String,
}

/// What is idle about a part of a script.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum IdleKind {
    /// A request was made, and never succeeded.
    NoSuccess,
    /// An invariant checks something only if this condition is true.
    NeverTrue,
    /// An invariant checks something only if this condition is false.
    NeverFalse,
    /// An invariant checks something for each item of this collection or range.
    NoItems,
    /// A text is compared, and nothing ever has it.
    NoSuchText,
}

impl IdleKind {
    /// Its name, for programs that read our output.
    pub fn name(self) -> &'static str {
        match self {
            IdleKind::NoSuccess => "no-success",
            IdleKind::NeverTrue => "never-true",
            IdleKind::NeverFalse => "never-false",
            IdleKind::NoItems => "no-items",
            IdleKind::NoSuchText => "no-such-text",
        }
    }
}

impl IdleWarning {
    /// What is idle, as a clause.
    pub fn what(&self) -> Bilingual {
        let text = &self.text;
        match self.kind {
            IdleKind::NoSuccess => told!("the request `{text}` never succeeded", "请求 `{text}` 从未成功"),
            IdleKind::NeverTrue => told!(
                "`{text}` was never true, so the invariant had nothing to judge there",
                "`{text}` 从未为真，因此不变式在此处没有可检查的内容"
            ),
            IdleKind::NeverFalse => told!(
                "`{text}` was never false, so the invariant had nothing to judge there",
                "`{text}` 从未为假，因此不变式在此处没有可检查的内容"
            ),
            IdleKind::NoItems => told!(
                "`{text}` was always empty, so the invariant had nothing to judge there",
                "`{text}` 始终为空，因此不变式在此处没有可检查的内容"
            ),
            IdleKind::NoSuchText => told!("no variable ever has the text {text}", "没有任何变量的值是文本 {text}"),
        }
    }
}

impl Localise for IdleWarning {
    fn localise(&self) -> Bilingual {
        let (line, what) = (self.line, self.what());
        told!(
            [what],
            "line {line} of the script: {what}. If you mean that, end the line with `// {NO_WARNING}`",
            "脚本第 {line} 行：{what}。如果这是有意的，请在该行末尾加上 `// {NO_WARNING}`"
        )
    }
}

/// What the runs of a search have done with a script.
pub struct Usage<'a> {
    /// The union of their [`InvariantOutcomes::seen`].
    pub outcomes: &'a BTreeSet<u32>,
    /// The lines that their nodes have run.
    pub lines: &'a BTreeSet<u16>,
    /// The [branches](netsplit_sim::Trace::BRANCH) that their nodes have taken.
    pub branches: &'a BTreeSet<u16>,
    /// The requests that have only ever failed.
    pub failed_requests: &'a [&'a str],
}

/// The warnings after a search that has found nothing, in the order of the text.
pub fn idle_warnings(design: &Design, usage: &Usage) -> Vec<IdleWarning> {
    let searched = Searched { design, usage };
    let mut warnings = Vec::new();
    for name in usage.failed_requests {
        let handler = design.requests.iter().find(|request| request.name == *name).map(|request| &request.handler);
        if let Some(head) = handler.and_then(|handler| design.lines.get(usize::from(handler.line))) {
            warnings.push(IdleWarning { line: head.row + 1, kind: IdleKind::NoSuccess, text: (*name).to_owned() });
        }
    }

    let texts = texts::never_held(&searched);
    for text in &texts {
        warnings.push(searched.warning(IdleKind::NoSuchText, text));
    }
    for premise in premises::never_met(&searched) {
        // A misspelt text is the better explanation of its condition.
        if !texts.iter().any(|text| premise.span.contains(&text.start)) {
            warnings.push(searched.warning(premise.kind, &premise.span));
        }
    }

    let silenced = searched.silenced_lines();
    let mut told: Vec<IdleWarning> = Vec::new();
    for warning in warnings {
        if !silenced.contains(&warning.line) && !told.contains(&warning) {
            told.push(warning);
        }
    }
    told.shared_sort_by_key(|warning| warning.line);
    told
}

/// A script after a search.
struct Searched<'a> {
    design: &'a Design,
    usage: &'a Usage<'a>,
}

impl Searched<'_> {
    /// Whether an invariant has seen this outcome of an expression.
    fn has(&self, expr: &Expr, outcome: Outcome) -> bool {
        outcome.number(self.design, &expr.span).is_some_and(|number| self.usage.outcomes.contains(&number))
    }

    /// Whether a condition without `and`, `or` and `not` has had this value, in an invariant or at a node.
    fn has_been(&self, condition: &Expr, is_true: bool) -> bool {
        let branch = self.design.branch(&condition.span, is_true);
        self.has(condition, Outcome::of_condition(is_true))
            || branch.is_some_and(|branch| self.usage.branches.contains(&branch))
    }

    fn source(&self, from: u32, to: u32) -> &str {
        self.design.text.get(from as usize..to as usize).unwrap_or_default()
    }

    fn line_at(&self, offset: u32) -> u32 {
        self.source(0, offset).matches('\n').count() as u32 + 1
    }

    fn warning(&self, kind: IdleKind, span: &Range<u32>) -> IdleWarning {
        IdleWarning { line: self.line_at(span.start), kind, text: balanced(self.source(span.start, span.end)) }
    }

    fn silenced_lines(&self) -> Vec<u32> {
        let text = &self.design.text;
        let comments = tokens(text).into_iter().filter(|token| token.kind == Kind::Comment);
        let silencing = comments.filter(|token| token.of(text).trim_start_matches(['/', ' ']).starts_with(NO_WARNING));
        silencing.map(|token| self.line_at(token.from)).collect()
    }
}
