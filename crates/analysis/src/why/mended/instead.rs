//! Says what a node would have done with the right rule in place, and why.

use super::replay::{Replayed, fields_in};
use super::{Culprit, Divergence};
use crate::why::changes::{Change, changes};
use crate::why::code::script::{names, outcome, with_values};
use crate::why::outline::Outline;
use crate::why::record::request::answer_text;
use crate::why::record::{Input, Record};
use crate::why::text::{Detail, NODES, at_most, listed, same};
use crate::why::value::size;
use netsplit_run::script::Design;
use netsplit_run::{Recorded, Session};
use netsplit_script::script::running_design;
use netsplit_sim::{Bilingual, Localise, NodeId, Span, told};
use netsplit_text::SharedSort;

/// So many receivers are named, so many of the rules that a bug switches off, and so many conditions.
const MOST_RECEIVERS: usize = 6;
const MOST_RULES: usize = 3;
const MOST_CONDITIONS: usize = 2;
/// A difference is told if its two values have at most so many parts.
const MOST_PARTS: usize = 10;

impl Culprit {
    /// What sentences call it.
    pub fn name(&self) -> Bilingual {
        match self {
            Culprit::Bug(_) => told!("The bug", "缺陷"),
            Culprit::Change { .. } => told!("The change", "改动"),
        }
    }
}

impl Divergence {
    /// What the node would do with the rule in place, as a clause. It names at most so many values.
    pub fn instead(&self, outline: &Outline, most_values: usize) -> Option<Bilingual> {
        let record = outline.record;
        let node = record.name(record[self.event].node?);
        let what = self.most_visible_difference(outline, most_values);
        let Culprit::Change { original, .. } = &self.culprit else {
            let what = what?;
            return Some(told!([what], "without the bug, {node} would {what}", "若没有这个缺陷，{node} 会{what}"));
        };
        if self.without.is_some() {
            let what = what?;
            return Some(told!([what], "the original would {what}", "原来的规则会{what}"));
        }
        match record[self.event].input {
            Input::Timer(timer) => Some(told!(
                "in the original, no timer `{timer}` would expire here",
                "按原来的规则，这里不会有定时器 `{timer}` 到期"
            )),
            Input::Message(id) if fields_in(original, &record[id].kind).is_none() => {
                Some(told!("the original has no message {}", "原来的规则里没有 {} 消息", record[id].kind))
            }
            _ => None,
        }
    }

    /// In the answers, else in the messages, else in the state. The excerpt may have other values than the run, so a value
    /// counts only if the run has it too.
    fn most_visible_difference(&self, outline: &Outline, most_values: usize) -> Option<Bilingual> {
        let record = outline.record;
        let with = &self.with;
        let without = self.without.as_ref()?;
        let in_run: Vec<_> = record[self.event].sent.iter().map(|id| &record[*id]).collect();
        if with.answers != without.answers && record.answered_in(self.event).map(|it| &it.answer).eq(&with.answers) {
            return Some(match without.answers.first() {
                Some(answer) => told!("answer {}", "响应 {}", answer_text(record.printer(), answer)),
                None => told!("give no answer yet", "暂不响应"),
            });
        }
        let has = |it: &Replayed, to: NodeId, kind: &str| it.sent.iter().any(|sent| sent.0 == to && sent.1 == kind);
        let added = without
            .sent
            .iter()
            .find(|(to, kind, _)| !has(with, *to, kind) && in_run.iter().all(|it| it.to != *to || it.kind != *kind));
        if let Some((_, kind, _)) = added {
            let receivers: Vec<_> =
                without.sent.iter().filter(|it| it.1 == *kind).map(|it| same(record.name(it.0))).collect();
            let to = listed(&at_most(receivers, MOST_RECEIVERS, NODES));
            return Some(told!([to], "send {kind} to {to}", "发送 {kind} 给 {to}"));
        }
        if let Some(it) =
            in_run.iter().find(|it| has(with, it.to, &it.kind) && without.sent.iter().all(|sent| sent.1 != it.kind))
        {
            return Some(told!("send no {} in this step", "在这一步不发送 {}", it.kind));
        }
        for ((_, kind, one), (_, other_kind, other)) in with.sent.iter().zip(&without.sent) {
            if let Some(values) = in_place_of(outline, changes(&[], one, other), most_values)
                && kind == other_kind
                && in_run.iter().any(|it| it.fields() == *one)
            {
                return Some(told!([values], "send {kind} with {values}", "发送 {kind}，其中 {values}"));
            }
        }
        let mut differences = with.state.changes(&without.state);
        differences.retain(|it| record.has_after(self.event, &it.path, &it.old));
        if let Some(values) = in_place_of(outline, differences, most_values) {
            return Some(told!([values], "have {values}", "有 {values}"));
        }
        if let Some((timer, length)) = without.timers.iter().find(|it| !with.timers.contains(it)) {
            let length = Span::millis(length.0 / 1_000_000);
            return Some(told!("start its timer `{timer}` for {length}", "启动 {length} 的定时器 `{timer}`"));
        }
        let (timer, _) = with.timers.iter().find(|it| !without.timers.contains(it))?;
        Some(told!("not start its timer `{timer}`", "不启动定时器 `{timer}`"))
    }

    /// The conditions on the original's changed lines that decide otherwise, with the values that are known.
    pub fn reason(&self, record: &Record) -> Option<Bilingual> {
        let Culprit::Change { original, changed } = &self.culprit else { return None };
        let without = self.without.as_ref()?;
        let lines = |design: &Design, it: &Replayed| Vec::from_iter(it.path.iter().filter_map(|it| design.line(*it)));
        let (own, path) = (lines(changed, &self.with), lines(original, without));
        let received = record.received(self.event).map(|message| message.fields()).unwrap_or_default();
        let (mut outcomes, mut values) = (Vec::new(), Vec::new());
        for condition in &path {
            let Some(text) = outcome(&path, condition) else { continue };
            let row = original.text.lines().nth(condition.row as usize - 1)?.trim();
            let is_kept = changed.text.lines().any(|it| it.trim() == row);
            let is_same = own.iter().any(|it| it.text == condition.text && it.outcome == condition.outcome);
            if is_kept || is_same || outcomes.contains(&text) || outcomes.len() == MOST_CONDITIONS {
                continue;
            }
            outcomes.push(text);
            for name in names(&condition.text) {
                // A variable that the event changes may have had either value.
                let unchanged = record.value(self.event, name).filter(|it| *it == without.state.get(name));
                let value = received.get(name).or(unchanged).filter(|it| size(it) <= MOST_PARTS);
                let text = value.map(|it| same(format!("{name} = {}", record.printer().value(it))));
                values.extend(text.filter(|it| !values.contains(it)));
            }
        }
        let outcomes =
            outcomes.into_iter().reduce(|one, next| told!([one, next], "{one} and {next}", "{one}且 {next}"))?;
        Some(with_values(outcomes, &values))
    }

    /// The bug, and the rules that it switches off: in a script the lines that ask for it, else those that run only without it.
    pub fn details(&self, session: &dyn Session) -> Vec<Detail> {
        let Some(bug) = self.culprit.bug() else { return Vec::new() };
        let mut rules = Vec::new();
        if let Recorded::Run(recording) = session.recorded()
            && let Some(design) = running_design(recording)
        {
            rules.extend(
                design.bug_lines(bug.name).iter().map(|it| told!("line {}: {}", "第 {} 行：{}", it.row, it.text)),
            );
        } else if let Some(without) = &self.without {
            for line in without.path.iter().filter(|line| !self.with.path.contains(line)) {
                rules.extend(session.about().lines.get(usize::from(*line)).map(|line| line.text.localise()));
            }
        }
        let mut all = vec![Detail::new(told!("bug", "缺陷"), bug.what.localise())];
        for rule in at_most(rules, MOST_RULES, ("rules", "条规则")) {
            all.push(Detail::new(told!("switches off", "关闭了"), rule));
        }
        all
    }
}

/// The smallest differences: `votedFor = none instead of n4`.
fn in_place_of(outline: &Outline, mut differences: Vec<Change>, most_values: usize) -> Option<Bilingual> {
    let printer = outline.record.printer();
    differences.retain(|it| {
        !it.is_items && !it.path.is_empty() && it.has_plain_path() && size(&it.old) + size(&it.new) <= MOST_PARTS
    });
    differences.shared_sort_by_key(|it| size(&it.old) + size(&it.new) + it.path.len());
    let mut told = Vec::new();
    for it in differences.iter().take(most_values) {
        told.push(told!(
            "{} = {} instead of {}",
            "{} = {} 而不是 {}",
            it.place(),
            printer.value(&it.new),
            printer.value(&it.old)
        ));
    }
    (!told.is_empty()).then(|| listed(&told))
}
