//! Says what a node would have done with the right rule in place, and why.

use super::replay::{Replayed, fields_in};
use super::{Culprit, Divergence};
use crate::why::changes::{Change, changes};
use crate::why::code::script::{names, outcome, tested_value, with_values};
use crate::why::record::request::answer_text;
use crate::why::record::{Input, Record};
use crate::why::text::{Detail, NODES, at_most, listed, same};
use crate::why::value::size;
use netsplit_run::script::Design;
use netsplit_run::{Recorded, Session};
use netsplit_script::MISTAKE;
use netsplit_script::script::running_design;
use netsplit_sim::{Bilingual, Localise, NodeId, Span, told};
use netsplit_text::{CollectSet, SharedSort};
use serde_json::Value;

/// So many receivers are named, so many of the rules that a bug switches off, and so many conditions.
const MOST_RECEIVERS: usize = 6;
const MOST_RULES: usize = 3;
const MOST_CONDITIONS: usize = 2;
/// A difference is told if its two values have at most so many parts.
const MOST_PARTS: usize = 10;

/// The most visible thing that a node would do otherwise in a step.
pub(in crate::why) enum Instead {
    Answer(Value),
    NoAnswer,
    Send {
        kind: &'static str,
        to: Vec<NodeId>,
    },
    /// It would send no message of this type: to these nodes, or else at all.
    NotSend {
        kind: &'static str,
        to: Vec<NodeId>,
    },
    /// The fields that would differ.
    SendWith {
        kind: &'static str,
        fields: Vec<Change>,
    },
    /// It would send a node so many of them, and not as many as it has `sent`.
    SendCount {
        kind: &'static str,
        to: NodeId,
        count: usize,
        sent: usize,
    },
    /// They would differ in a way that is too large to tell.
    SendOther {
        kind: &'static str,
        to: NodeId,
    },
    /// The small parts of its variables that would differ.
    Have(Vec<Change>),
    /// A variable would differ in more than that.
    HaveOther(String),
    NoMistake,
    StartTimer(&'static str, Span),
    NotStartTimer(&'static str),
    /// The step would not happen, because this timer would not expire.
    NoTimeout(&'static str),
    /// The same, because the script would have no such message.
    NoSuchMessage(String),
}

impl Culprit {
    /// What sentences call it.
    pub fn name(&self) -> Bilingual {
        match self {
            Culprit::Bug(_) => told!("The bug", "缺陷"),
            Culprit::Change { line: None, .. } => told!("The change", "改动"),
            Culprit::Change { line: Some(line), .. } => told!("The change in line {line}", "第 {line} 行的改动"),
        }
    }

    /// The words before a clause on what would be otherwise.
    fn supposition(&self) -> Bilingual {
        match self {
            Culprit::Bug(_) => told!("without the bug, ", "若没有这个缺陷，"),
            Culprit::Change { line: None, .. } => told!("in the original, ", "按原来的规则，"),
            Culprit::Change { .. } => told!("without it, ", "若没有这处改动，"),
        }
    }
}

impl Instead {
    /// The type of the step's messages that it is about.
    pub fn sent_kind(&self) -> Option<&'static str> {
        use Instead::{NotSend, SendCount, SendOther, SendWith};
        match self {
            NotSend { kind, .. } | SendWith { kind, .. } | SendCount { kind, .. } | SendOther { kind, .. } => {
                Some(kind)
            }
            _ => None,
        }
    }

    /// The first variable that it names.
    pub fn variable(&self) -> Option<&str> {
        match self {
            Instead::Have(differences) => differences.first().map(Change::variable),
            Instead::HaveOther(variable) => Some(variable),
            _ => None,
        }
    }

    /// As a clause about a node. It names at most so many values.
    fn text(&self, record: &Record, culprit: &Culprit, node: &str, most_values: usize) -> Bilingual {
        let supposed = culprit.supposition();
        let is_original = matches!(culprit, Culprit::Change { line: None, .. });
        let receivers = |to: &[NodeId]| {
            listed(&at_most(to.iter().map(|it| same(record.name(*it))).collect(), MOST_RECEIVERS, NODES))
        };
        let what = match self {
            Instead::Answer(answer) => told!("answer {}", "响应 {}", answer_text(record.printer(), answer)),
            Instead::NoAnswer => told!("give no answer yet", "暂不响应"),
            Instead::Send { kind, to } => {
                let to = receivers(to);
                told!([to], "send {kind} to {to}", "发送 {kind} 给 {to}")
            }
            Instead::NotSend { kind, to } if to.is_empty() => {
                told!("send no {kind} in this step", "在这一步不发送 {kind}")
            }
            Instead::NotSend { kind, to } => {
                let to = receivers(to);
                told!([to], "send no {kind} to {to}", "不给 {to} 发送 {kind}")
            }
            Instead::SendWith { kind, fields } => {
                let values = in_place_of(record, fields, most_values);
                told!([values], "send {kind} with {values}", "发送 {kind}，其中 {values}")
            }
            Instead::SendCount { kind, to, count, sent } => told!(
                "send {count} {kind} to {} instead of {sent}",
                "给 {} 发送 {count} 条 {kind} 而不是 {sent} 条",
                record.name(*to)
            ),
            Instead::SendOther { kind, to } => {
                told!("send other {kind} messages to {}", "给 {} 发送不同的 {kind}", record.name(*to))
            }
            Instead::Have(differences) => {
                let values = in_place_of(record, differences, most_values);
                told!([values], "have {values}", "有 {values}")
            }
            Instead::HaveOther(variable) => told!("have another value in `{variable}`", "使 `{variable}` 取不同的值"),
            Instead::NoMistake => told!("go on without a mistake", "继续运行而不出错"),
            Instead::StartTimer(timer, length) => {
                told!("start its timer `{timer}` for {length}", "启动 {length} 的定时器 `{timer}`")
            }
            Instead::NotStartTimer(timer) => told!("not start its timer `{timer}`", "不启动定时器 `{timer}`"),
            Instead::NoTimeout(timer) => {
                return told!(
                    [supposed],
                    "{supposed}no timer `{timer}` would expire here",
                    "{supposed}这里不会有定时器 `{timer}` 到期"
                );
            }
            Instead::NoSuchMessage(kind) if is_original => {
                return told!("the original has no message {kind}", "原来的规则里没有 {kind} 消息");
            }
            Instead::NoSuchMessage(kind) => {
                return told!([supposed], "{supposed}there is no message {kind}", "{supposed}就没有 {kind} 消息");
            }
        };
        if is_original {
            told!([what], "the original would {what}", "原来的规则会{what}")
        } else {
            told!([supposed, what], "{supposed}{node} would {what}", "{supposed}{node} 会{what}")
        }
    }
}

impl Divergence {
    /// What the node would do with the rule in place, as a clause. It names at most so many values.
    pub fn instead(&self, record: &Record, most_values: usize) -> Option<Bilingual> {
        let node = record.name(record[self.event].node?);
        Some(self.difference(record)?.text(record, &self.culprit, node, most_values))
    }

    /// In the answers, else in the messages, else in the state. Nothing unless a replay of the whole run has shown it.
    pub fn difference(&self, record: &Record) -> Option<Instead> {
        if !self.is_played {
            return None;
        }
        let with = &self.with;
        let Some(without) = &self.without else { return self.missing_input(record) };
        let mut differences = with.state.changes(&without.state);
        let has_mistake = differences.iter().any(|it| it.variable() == MISTAKE && it.new.is_null());
        differences.retain(|it| it.variable() != MISTAKE || !has_mistake);
        // The culprit may have acted before without harm. What is left of that says least about this step.
        let (written, earlier) = differences.into_iter().partition(|it| self.written.contains(it.variable()));
        let (outputs, written) =
            (in_answers(with, without).or_else(|| in_messages(with, without)), in_variables(written));
        // Outputs that wait for the disk only seem to be missing.
        let most_visible =
            if with.is_writing == without.is_writing { outputs.or(written) } else { written.or(outputs) };
        most_visible
            .or(has_mistake.then_some(Instead::NoMistake))
            .or_else(|| in_timers(with, without))
            .or_else(|| in_variables(earlier))
    }

    fn missing_input(&self, record: &Record) -> Option<Instead> {
        let Culprit::Change { original, .. } = &self.culprit else { return None };
        match record[self.event].input {
            Input::Timer(timer) => Some(Instead::NoTimeout(timer)),
            Input::Message(id) if fields_in(original, &record[id].kind).is_none() => {
                Some(Instead::NoSuchMessage(record[id].kind.clone()))
            }
            _ => None,
        }
    }

    /// The conditions on the original's changed lines that decide otherwise, with the values that are known.
    pub fn reason(&self, record: &Record) -> Option<Bilingual> {
        let Culprit::Change { original, changed, .. } = &self.culprit else { return None };
        let without = self.without.as_ref().filter(|_| self.is_played)?;
        let lines = |design: &Design, it: &Replayed| Vec::from_iter(it.path.iter().filter_map(|it| design.line(*it)));
        let (own, path) = (lines(changed, &self.with), lines(original, without));
        let received = record.received(self.event).map(|message| message.fields()).unwrap_or_default();
        let block = |row: u32| original.lines.iter().rfind(|it| it.row < row).map(|it| &it.block);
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
            // In a function, the name of a message's field may mean something else.
            let is_in_handler = path.first().is_some_and(|first| block(first.row) == block(condition.row));
            for name in names(&condition.text).filter(|name| !condition.text.contains(&format!(".{name}"))) {
                // A variable that the event changes may have had either value.
                let unchanged = record.value(self.event, name).filter(|it| *it == without.state.get(name));
                let value =
                    received.get(name).filter(|_| is_in_handler).or(unchanged).filter(|it| size(it) <= MOST_PARTS);
                let text = value.and_then(|it| tested_value(condition, name, &record.printer().value(it)));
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

fn in_answers(with: &Replayed, without: &Replayed) -> Option<Instead> {
    if with.answers == without.answers {
        return None;
    }
    let other = without.answers.iter().find(|it| !with.answers.contains(it)).or(without.answers.first());
    Some(other.cloned().map_or(Instead::NoAnswer, Instead::Answer))
}

fn in_messages(with: &Replayed, without: &Replayed) -> Option<Instead> {
    let has = |it: &Replayed, to: NodeId, kind: &str| it.sent.iter().any(|sent| sent.0 == to && sent.1 == kind);
    // The first type that only `one` sends to somebody, and all who get it only from `one`.
    let only = |one: &Replayed, other: &Replayed| {
        let (_, kind, _) = one.sent.iter().find(|(to, kind, _)| !has(other, *to, kind))?;
        let further = one.sent.iter().filter(|it| it.1 == *kind && !has(other, it.0, kind));
        Some((*kind, Vec::from_iter(further.map(|it| it.0).collect_set())))
    };
    if let Some((kind, to)) = only(without, with) {
        return Some(Instead::Send { kind, to });
    }
    if let Some((kind, to)) = only(with, without) {
        let sends_any = without.sent.iter().any(|it| it.1 == kind);
        return Some(Instead::NotSend { kind, to: if sends_any { to } else { Vec::new() } });
    }
    for &(to, kind, _) in &with.sent {
        let [own, other] =
            [with, without].map(|it| Vec::from_iter(it.sent.iter().filter(|sent| sent.0 == to && sent.1 == kind)));
        if own.len() != other.len() {
            return Some(Instead::SendCount { kind, to, count: other.len(), sent: own.len() });
        }
        let Some((own, other)) = own.iter().zip(&other).find(|(own, other)| own != other) else { continue };
        let fields = smallest(changes(&[], &own.2, &other.2));
        return Some(if fields.is_empty() {
            Instead::SendOther { kind, to }
        } else {
            Instead::SendWith { kind, fields }
        });
    }
    None
}

fn in_variables(differences: Vec<Change>) -> Option<Instead> {
    let variable = differences.first()?.variable().to_owned();
    let small = smallest(differences);
    Some(if small.is_empty() { Instead::HaveOther(variable) } else { Instead::Have(small) })
}

fn in_timers(with: &Replayed, without: &Replayed) -> Option<Instead> {
    if let Some((timer, length)) = without.timers.iter().find(|it| !with.timers.contains(it)) {
        return Some(Instead::StartTimer(timer, Span::millis(length.0 / 1_000_000)));
    }
    let (timer, _) = with.timers.iter().find(|it| !without.timers.contains(it))?;
    Some(Instead::NotStartTimer(timer))
}

/// The differences that a few words can tell, the smallest first.
fn smallest(mut differences: Vec<Change>) -> Vec<Change> {
    differences.retain(|it| {
        let is_small = size(&it.old) + size(&it.new) <= MOST_PARTS;
        is_small && it.old != it.new && !it.is_items && !it.path.is_empty() && it.has_plain_path()
    });
    differences.shared_sort_by_key(|it| size(&it.old) + size(&it.new) + it.path.len());
    differences
}

/// `votedFor = none instead of n4`.
fn in_place_of(record: &Record, differences: &[Change], most_values: usize) -> Bilingual {
    let printer = record.printer();
    let mut all = Vec::new();
    for it in differences.iter().take(most_values) {
        let (place, new, old) = (it.place(), printer.value(&it.new), printer.value(&it.old));
        all.push(told!("{place} = {new} instead of {old}", "{place} = {new} 而不是 {old}"));
    }
    listed(&all)
}
