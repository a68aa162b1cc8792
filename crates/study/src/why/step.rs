//! Tells one event of an explanation: what arrived, which lines ran, what they read and changed, and what was sent.

use super::changes::{Change, changes, filled, of_states};
use super::faults::fault_in_words;
use super::observe::{Observed, State, in_run};
use super::text::{CHANGES, Detail, NODES, Noun, Sides, at_most, brief, clauses, listed, message, name, same, words};
use netsplit_protocols::Line;
use netsplit_run::script::{Design, SourceLine, design};
use netsplit_run::{OpNow, Session, form};
use netsplit_sim::trace::{EventRow, Fate, MessageRow, What};
use netsplit_sim::{Bilingual, EventId, InterventionKind, MsgName, NodeId, OpId, Time, told};
use serde::{Deserialize, Serialize};
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// In a sentence, a message shows what it carries if it is at most so long.
const SHORT: usize = 48;
/// So many changes, variables or messages of one step are told.
const MOST_PARTS: usize = 8;
const VARIABLES: Noun = ("variables", "个变量");

/// One event of an explanation.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Step {
    /// The event.
    pub event: EventId,
    /// When it happened.
    pub at: Time,
    /// What happened, with what the message carried.
    #[serde(with = "Sides")]
    pub text: Bilingual,
    /// The lines that ran, the variables that they read and changed, the messages and the answers.
    pub details: Vec<Detail>,
}

/// Tells events as they went in a run, in its order. The cursor must be after them.
pub fn steps(session: &dyn Session, events: &[EventId]) -> Vec<Step> {
    let narrator = Narrator::of(session);
    in_run(session, &events.iter().copied().collect()).iter().map(|it| narrator.step(it, false)).collect()
}

/// Tells events of one run.
pub(super) struct Narrator<'a> {
    pub session: &'a dyn Session,
    pub history: Vec<OpNow>,
    /// The script, if the protocol is one.
    pub design: Option<Arc<Design>>,
}

impl<'a> Narrator<'a> {
    /// The cursor must be after the events that it tells.
    pub fn of(session: &'a dyn Session) -> Narrator<'a> {
        Narrator { session, history: session.history(), design: design(session.scenario()) }
    }

    /// An event with all its details. With `in_full`, each line that ran is quoted.
    pub fn step(&self, it: &Observed, in_full: bool) -> Step {
        let mut details = Vec::new();
        let mut add = |label: Bilingual, text: Bilingual| {
            if !text.en.is_empty() {
                details.push(Detail { label, text });
            }
        };
        let mut quoted = BTreeSet::new();
        match (in_full, self.design.is_none()) {
            (true, true) => self.lines(it).for_each(|(_, line)| add(told!("rule", "规则"), rule(line))),
            (false, true) => add(told!("rule", "规则"), self.narration(it).unwrap_or_default()),
            (true, false) => (self.lines(it).filter(|(number, _)| quoted.insert(*number)))
                .for_each(|(number, line)| add(told!("line {number}", "第 {number} 行"), self.quote(it, number, line))),
            (false, false) => add(told!("lines", "行"), same(self.line_numbers(it.lines.iter().copied()))),
        }
        add(told!("reads", "读取"), listed(&at_most(self.read(it), MOST_PARTS, VARIABLES)));
        let (before, after) = (&it.before, &it.after);
        match (before.volatile.is_null(), after.volatile.is_null()) {
            (false, true) => add(told!("loses", "丢失"), variables(&before.volatile, &Value::Null)),
            (true, false) => add(told!("starts with", "初始值"), self.starts_with(it)),
            _ => add(told!("changes", "改变"), arrows(changes("state", &before.volatile, &after.volatile), MOST_PARTS)),
        }
        add(told!("on disk", "磁盘"), arrows(changes("disk", &before.durable, &after.durable), MOST_PARTS));
        add(told!("sends", "发送"), self.sent(it, true));
        add(told!("answers", "响应"), self.answers(it));
        let at = self.row(it.event).map_or(Time::ZERO, |row| row.at);
        Step { event: it.event, at, text: self.input(it, true), details }
    }

    /// What happened to the node: `n2 receives vote(term: 2) from n1, sent at #4`.
    fn input(&self, it: &Observed, in_full: bool) -> Bilingual {
        let (session, trace) = (self.session, self.session.trace());
        let Some(row) = self.row(it.event) else { return Bilingual::default() };
        let (node, cause) = (name(session, row.node), row.cause);
        match row.what {
            What::Boot => told!("{node} starts", "{node} 启动"),
            What::Durable => told!("{node}'s write of {cause} is durable", "{node} 在 {cause} 的写入已持久"),
            What::Timer(timer) => told!("{node}'s timer `{timer}` expires", "{node} 的定时器 `{timer}` 到期"),
            What::Deliver(id) => {
                let Some(mail) = trace.message(id) else { return Bilingual::default() };
                let what = message(mail.tag.name, it.received.as_ref().unwrap_or(&Value::Null));
                let what = if in_full || what.len() <= SHORT { &what } else { mail.tag.name };
                let (from, note) = (name(session, mail.name.from), self.oddity(it.event));
                told!(
                    [note],
                    "{node} receives {what} from {from}, sent at {cause}{note}",
                    "{node} 收到 {from} 在 {cause} 发出的 {what}{note}"
                )
            }
            What::Fault(index) => match (self.invoked(it.event), trace.faults().get(index as usize)) {
                (Some(op), _) => {
                    let op = self.request(op.id);
                    told!("{node} gets the request {op}", "{node} 收到请求 {op}")
                }
                (None, Some(fault)) if fault.kind == InterventionKind::Partition => {
                    let sides = self.sides(&it.sides);
                    told!("the network is partitioned into {sides}", "网络分区为 {sides}")
                }
                (None, fault) => fault.map(|fault| fault_in_words(session, fault)).unwrap_or_default(),
            },
        }
    }

    /// What set an event off, as a noun: `` n1's `vote` to n2 ``.
    pub fn trigger(&self, event: EventId) -> Bilingual {
        let (trace, Some(row)) = (self.session.trace(), self.row(event)) else { return Bilingual::default() };
        let node = name(self.session, row.node);
        match (row.what, self.invoked(event)) {
            (_, Some(op)) => told!("the request {} at {node}", "{node} 收到的请求 {}", self.request(op.id)),
            (What::Deliver(id), _) => trace.message(id).map(|mail| self.mail(mail)).unwrap_or_default(),
            (What::Timer(timer), _) => told!("{node}'s timer `{timer}`", "{node} 的定时器 `{timer}`"),
            (What::Durable, _) => told!("the end of {node}'s write", "{node} 写盘完成"),
            (What::Fault(index), _) => match trace.faults().get(index as usize).map(|fault| fault.kind) {
                Some(InterventionKind::Restart) => told!("{node}'s restart", "{node} 的重启"),
                _ => told!("a fault of {node}", "{node} 的故障"),
            },
            (What::Boot, _) => told!("{node}'s start", "{node} 的启动"),
        }
    }

    /// A message as a noun.
    pub fn mail(&self, mail: &MessageRow) -> Bilingual {
        let ([from, to], kind) = ([mail.name.from, mail.name.to].map(|node| name(self.session, node)), mail.tag.name);
        told!("{from}'s `{kind}` to {to}", "{from} 发给 {to} 的 `{kind}`")
    }

    /// What is unusual about a delivered message: it is a copy, a lie, from before a restart, or overtaken.
    fn oddity(&self, event: EventId) -> Bilingual {
        let trace = self.session.trace();
        let Some(What::Deliver(id)) = self.row(event).map(|row| row.what) else { return Bilingual::default() };
        let Some(mail) = trace.message(id) else { return Bilingual::default() };
        let crashed = trace.faults().iter().find(|fault| {
            matches!(fault.kind, InterventionKind::Crash | InterventionKind::Wipe)
                && (mail.cause..event).contains(&fault.event)
                && fault.aim.nodes.contains(&mail.name.to)
        });
        let overtaken = trace.messages_in(id.0..trace.sent_before(event.0)).any(|(_, other)| {
            (other.name.from, other.name.to) == (mail.name.from, mail.name.to)
                && other.sent > mail.sent
                && matches!(other.fate, Fate::Delivered(arrival) if arrival < event)
        });
        match crashed {
            _ if trace.is_lie(id) => told!(" (a lie)", "（谎言）"),
            _ if mail.name.copy > 0 => told!(" (a duplicate)", "（重复的消息）"),
            Some(crash) => {
                let (node, crash) = (name(self.session, mail.name.to), crash.event);
                told!(" (before {node} crashed at {crash})", "（早于 {node} 在 {crash} 的崩溃）")
            }
            None if overtaken => told!(" (late: a newer message overtook it)", "（迟到：被更新的消息超过）"),
            None => Bilingual::default(),
        }
    }

    /// The variables after a start: those that hold something, and those that did before the node's crash.
    fn starts_with(&self, it: &Observed) -> Bilingual {
        let node = self.row(it.event).map(|row| row.node);
        let crash = self.session.trace().faults().iter().rfind(|fault| {
            matches!(fault.kind, InterventionKind::Crash | InterventionKind::Wipe)
                && fault.event < it.event
                && node.is_some_and(|node| fault.aim.nodes.contains(&node))
        });
        let crash = in_run(self.session, &crash.iter().map(|fault| fault.event).collect());
        variables(&it.after.volatile, crash.first().map_or(&Value::Null, |crash| &crash.before.volatile))
    }

    /// What the node did, in a clause: `changes role: candidate → leader and sends Append to n2`. Empty if it did nothing.
    fn outcome(&self, it: &Observed) -> Bilingual {
        if it.after.volatile.is_null() {
            return Bilingual::default();
        }
        let all = of_states(&it.before, &it.after);
        let changed = match all.iter().any(Change::is_short) {
            true => arrows(all.into_iter().filter(Change::is_short).collect(), 2),
            false => listed(&all.iter().take(1).map(|change| same(change.variable())).collect::<Vec<_>>()),
        };
        let (sent, answers) = (self.sent(it, false), self.answers(it));
        let fresh = if it.before.volatile.is_null() { self.starts_with(it) } else { Bilingual::default() };
        let parts = [
            (!fresh.en.is_empty()).then(|| told!([fresh], "starts with {fresh}", "的初始值为 {fresh}")),
            (!changed.en.is_empty()).then(|| told!([changed], "changes {changed}", "改变 {changed}")),
            (!sent.en.is_empty()).then(|| told!([sent], "sends {sent}", "发送 {sent}")),
            (!answers.en.is_empty()).then(|| told!([answers], "answers {answers}", "响应 {answers}")),
        ];
        clauses(&parts.into_iter().flatten().collect::<Vec<_>>())
    }

    /// An event in a clause, with its number: in the protocol's own sentence, or by its input and what came of it.
    pub fn clause(&self, it: &Observed) -> Bilingual {
        let (event, input, outcome) = (it.event, self.input(it, false), self.outcome(it));
        let handled = self.row(event).is_some_and(|row| matches!(row.what, What::Deliver(_) | What::Timer(_)));
        // The sentence of a restart says what should survive, and a bug may have broken just that.
        let (answers, restarts) = (self.answers(it), it.before.volatile.is_null());
        let what = match self.narration(it).filter(|_| self.design.is_none() && !restarts) {
            Some(said) if it.answers.is_empty() => said,
            Some(said) => told!([said, answers], "{said}; it answers {answers}", "{said}，并响应 {answers}"),
            None if !outcome.en.is_empty() => told!([input, outcome], "{input}; it {outcome}", "{input}，它{outcome}"),
            None if handled => told!([input], "{input}, and does nothing", "{input}，但什么也没做"),
            None => input,
        };
        told!([what], "{event}: {what}", "{event}：{what}")
    }

    /// The messages of an event, equal ones together, and which of them did not arrive in the run.
    fn sent(&self, it: &Observed, with_content: bool) -> Bilingual {
        self.messages(it, with_content, |mail| self.receiver(it.event, mail))
    }

    /// The messages of an event that did not happen like this, so that they have no fate.
    pub fn would_send(&self, it: &Observed) -> Bilingual {
        self.messages(it, false, |mail| same(name(self.session, mail.to)))
    }

    fn messages(&self, it: &Observed, with_content: bool, receiver: impl Fn(MsgName) -> Bilingual) -> Bilingual {
        let mut groups: Vec<(String, Vec<Bilingual>)> = Vec::new();
        for (mail, kind, body) in &it.sent {
            let what = if with_content { message(kind, body) } else { (*kind).to_owned() };
            let to = receiver(*mail);
            match groups.iter_mut().find(|(known, _)| *known == what) {
                Some((_, receivers)) => receivers.push(to),
                None => groups.push((what, vec![to])),
            }
        }
        let told = groups.into_iter().map(|(what, receivers)| {
            let to = listed(&at_most(receivers, MOST_PARTS, NODES));
            told!([to], "{what} to {to}", "{what} 给 {to}")
        });
        clauses(&at_most(told.collect(), MOST_PARTS / 2, ("messages", "条消息")))
    }

    fn receiver(&self, event: EventId, mail: MsgName) -> Bilingual {
        let to = name(self.session, mail.to);
        match self.session.trace().sent_by(event).find(|(_, row)| row.name == mail).map(|(_, row)| row.fate) {
            Some(Fate::Lost | Fate::Doomed) => told!("{to} (lost)", "{to}（丢失）"),
            Some(Fate::NobodyThere) => told!("{to} (which is down)", "{to}（已崩溃）"),
            _ => same(to),
        }
    }

    pub fn answers(&self, it: &Observed) -> Bilingual {
        let answer = |(op, answer): &(OpId, Value)| {
            let (op, answer) = (self.request(*op), brief(&Value::String(form::short(answer))));
            told!("{op} with {answer}", "{op}：{answer}")
        };
        clauses(&at_most(it.answers.iter().map(answer).collect(), MOST_PARTS / 2, ("answers", "个响应")))
    }

    /// A request as it was asked: `` `put x 1` ``.
    pub fn request(&self, id: OpId) -> String {
        let op = self.history.iter().find(|op| op.id == id);
        format!("`{}`", op.map(|op| form::asked(self.session.about(), &op.op)).unwrap_or_default().trim_end())
    }

    pub fn invoked(&self, event: EventId) -> Option<&OpNow> {
        let place = self.history.binary_search_by_key(&event, |op| op.invoked.0).ok()?;
        self.history.get(place)
    }

    fn row(&self, event: EventId) -> Option<&EventRow> {
        self.session.trace().event(event)
    }

    /// The lines that ran, each with its number in a script, or 0.
    fn lines(&self, it: &Observed) -> impl Iterator<Item = (u32, &'static Line)> {
        it.lines.iter().filter_map(|line| self.line(*line))
    }

    pub fn line(&self, line: u16) -> Option<(u32, &'static Line)> {
        let number = self.design.as_ref().and_then(|design| design.program.lines.get(usize::from(line)));
        Some((number.map_or(0, |line| line.row + 1), self.session.about().lines.get(usize::from(line))?))
    }

    /// A line of a script, and how each of its conditions came out.
    fn quote(&self, it: &Observed, number: u32, line: &Line) -> Bilingual {
        let tests = it.lines.iter().filter_map(|step| self.design.as_ref()?.line(*step));
        // Each condition with its first outcome, and whether it had the other one too.
        let mut conditions: Vec<(String, bool, bool)> = Vec::new();
        for SourceLine { text, outcome, .. } in tests.filter(|test| test.row == number) {
            let (Some(outcome), text) = (outcome, format!("`{text}`")) else { continue };
            match conditions.iter_mut().find(|(known, ..)| *known == text) {
                Some((_, first, both)) => *both |= *first != outcome,
                None => conditions.push((text, outcome, false)),
            }
        }
        let told = conditions.into_iter().map(|(text, first, both)| match (first, both) {
            (true, false) => told!("{text} is true", "{text} 为真"),
            (false, false) => told!("{text} is false", "{text} 为假"),
            (true, true) => {
                told!("{text} is true at first and false in a later pass", "{text} 起初为真，再次判断时为假")
            }
            (false, true) => {
                told!("{text} is false at first and true in a later pass", "{text} 起初为假，再次判断时为真")
            }
        });
        match (line.text.en, listed(&told.collect::<Vec<_>>())) {
            (text, tests) if tests.en.is_empty() => same(text),
            (text, tests) => told!([tests], "{text}  // {tests}", "{text}  // {tests}"),
        }
    }

    /// The numbers of a script's lines in the order in which they ran: `12-14, 3, 15`.
    pub fn line_numbers(&self, lines: impl Iterator<Item = u16>) -> String {
        let (mut seen, mut stretches) = (BTreeSet::from([0]), Vec::<(u32, u32)>::new());
        for (number, _) in lines.filter_map(|line| self.line(line)).filter(|(number, _)| seen.insert(*number)) {
            match stretches.last_mut() {
                Some((_, last)) if *last + 1 == number => *last = number,
                _ => stretches.push((number, number)),
            }
        }
        let told =
            |(first, last): &(u32, u32)| if first == last { first.to_string() } else { format!("{first}-{last}") };
        stretches.iter().map(told).collect::<Vec<_>>().join(", ")
    }

    /// The sentence of the weightiest rule that ran.
    pub fn narration(&self, it: &Observed) -> Option<Bilingual> {
        let row = self.row(it.event)?;
        let lines = self.lines(it).map(|(_, line)| line);
        let line = lines.filter(|line| !line.say.en.is_empty()).max_by_key(|line| line.weight)?;
        let mail = if let What::Deliver(id) = row.what { self.session.trace().message(id) } else { None };
        let waited = self.row(row.cause).map(|cause| row.at.since(cause.at)).unwrap_or_default();
        let fill = |text: &str| {
            text.trim_end_matches(['.', '。'])
                .replace("{node}", name(self.session, row.node))
                .replace("{from}", mail.map_or("?", |mail| name(self.session, mail.name.from)))
                .replace("{figure}", &it.figure.map_or_else(|| "?".to_owned(), |figure| figure.to_string()))
                .replace("{waited}", &waited.to_string())
        };
        Some(Bilingual { en: fill(line.say.en), zh: fill(line.say.chinese()) })
    }

    /// The variables that a script's lines name and do not change, with their values.
    fn read(&self, it: &Observed) -> Vec<Bilingual> {
        let told = |(_, variable, value): (bool, &str, &Value)| same(format!("{variable} = {}", brief(value)));
        self.variables_read(it).into_iter().map(told).collect()
    }

    /// The same as data: whether each is on the disk, its name, and its value.
    pub fn variables_read<'b>(&self, it: &'b Observed) -> Vec<(bool, &'b str, &'b Value)> {
        let lines = self.lines(it).filter(|(number, _)| *number > 0).map(|(_, line)| line.text.en);
        // What a line only sets, and the values that it sends, are told anyway.
        let tests = lines.filter(|text| ["if ", "return ", "for ", "let "].iter().any(|word| text.contains(word)));
        let words: BTreeSet<&str> = tests.flat_map(words).collect();
        let State { durable, volatile } = &it.before;
        let mut read = Vec::new();
        for (on_disk, before, after) in [(true, durable, &it.after.durable), (false, volatile, &it.after.volatile)] {
            let all = before.as_object().into_iter().flatten();
            let kept = all.filter(|(name, value)| words.contains(name.as_str()) && after.get(name) == Some(value));
            read.extend(kept.map(|(name, value)| (on_disk, name.as_str(), value)));
        }
        read
    }

    /// `n1 n2 | n3`.
    fn sides(&self, sides: &[u16]) -> String {
        let mut groups: BTreeMap<u16, Vec<&str>> = BTreeMap::new();
        for (node, side) in (0..).map(NodeId).zip(sides) {
            groups.entry(*side).or_default().push(name(self.session, node));
        }
        brief(&Value::String(groups.values().map(|group| group.join(" ")).collect::<Vec<_>>().join(" | ")))
    }
}

pub(super) fn rule(line: &Line) -> Bilingual {
    Bilingual { en: line.text.en.to_owned(), zh: line.text.chinese().to_owned() }
}

fn variables(state: &Value, earlier: &Value) -> Bilingual {
    listed(&at_most(filled(state, earlier).into_iter().map(same).collect(), MOST_PARTS, VARIABLES))
}

/// `role: candidate → leader, term: 1 → 2`.
fn arrows(changes: Vec<Change>, most: usize) -> Bilingual {
    let told = |Change { path, was, is }| same(format!("{path}: {was} → {is}"));
    listed(&at_most(changes.into_iter().map(told).collect(), most, CHANGES))
}
