//! Tells the steps of a story, each in one line: who, on what, the change that matters, and the messages that matter.

use super::changes::Change;
use super::history::History;
use super::narrator::{Narrator, is_lost};
use super::observe::{Observed, file_variable, find};
use super::slice::Reached;
use super::spread::Spread;
use super::story::{Arrow, StoryStep};
use super::text::{
    NODES, answer_text, at_most, capitalised, carried, clauses, listed, name, named_parts, same, shortened,
    transaction, whole, words,
};
use netsplit_protocols::script::internal::{Output, Source};
use netsplit_run::internal::unusual_crash;
use netsplit_sim::InterventionKind::{Crash, Cut, Mend, Partition, Relink, Restart, Wipe};
use netsplit_sim::trace::{Fate, MessageRow, What};
use netsplit_sim::{Bilingual, EventId, Localise, MsgId, NodeId, told};
use netsplit_text::internal::SharedSort;
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};

/// The characters for the changes of a step, for a message in a sentence, for one of its fields, and for a label in the picture.
const CHANGES: usize = 80;
const MESSAGE: usize = 80;
const FIELD: usize = 60;
const LABEL: usize = 28;

/// Tells the steps of one story.
pub(super) struct Teller<'a> {
    pub narrator: &'a Narrator<'a>,
    pub history: &'a History,
    pub steps: &'a BTreeMap<EventId, Reached<'a>>,
    /// What the steps did, and the ends of their writes.
    pub observed: &'a [Observed],
    pub spread: &'a Spread<'a>,
    /// The event at which the failure shows.
    pub end: EventId,
}

/// A message of a step, with its content.
type Sent<'a> = (MsgId, &'a MessageRow, &'a Value);

impl<'a> Teller<'a> {
    /// A step. `fact` is what the invariant says of it.
    pub fn step(&self, it: &Observed, fact: Option<&Bilingual>, has_bug: bool) -> StoryStep {
        let (narrator, event, node) = (self.narrator, it.event, self.narrator.node(it.event));
        let fault = narrator.fault(event).map(|fault| fault.kind);
        // The protocol's sentence says what should happen or survive a crash, and a bug may have broken just that.
        let narration = narrator.narration(it).filter(|_| narrator.is_built_in() && fault.is_none() && !has_bug);
        let is_narrated = narration.is_some() && narrator.invoked(event).is_none();
        let changes = self.changes(event, fact);
        let most = match narrator.invoked(event) {
            _ if is_narrated => usize::from(fact.is_none()),
            Some(_) if narrator.is_built_in() => 1,
            _ => usize::MAX,
        };
        let told = changes.iter().take(most);
        let has_more = !narrator.is_built_in()
            && !narrator.is_start(event)
            && node.is_some_and(|it| self.all_changes(it, event).len() > changes.len());
        let told = told.map(|change| same(change.told(self.follows_step(event, change))));
        let told: Vec<_> = told.chain(has_more.then(|| told!("and more", "等"))).collect();
        let own = narrator.history.iter().filter(|op| Some(op.node) == node && narrator.answered_at(op) == event);
        let answers: Vec<_> = own.filter_map(|op| Some((op, &op.answer.as_ref()?.2))).take(2).collect();
        let answer = answers.iter().map(|(op, answer)| {
            let (request, answer) = (narrator.request(op.id), shortened(&answer_text(answer), MESSAGE));
            let equal = self
                .steps
                .keys()
                .filter_map(|it| narrator.invoked(*it))
                .filter(|it| (it.node, &it.op) == (op.node, &op.op));
            match self.index(op.invoked.0).filter(|_| equal.count() > 1).map(|index| index + 1) {
                _ if op.invoked.0 == event => told!("answers {answer}", "响应 {answer}"),
                Some(step) => {
                    told!("answers {request} of step {step} with {answer}", "对第 {step} 步的 {request} 响应 {answer}")
                }
                None => told!("answers {request} with {answer}", "对 {request} 响应 {answer}"),
            }
        });
        let answer: Vec<_> = [self.stale(it)].into_iter().chain(answer).collect();
        let narration = narration.filter(|_| is_narrated);
        let (odd, alike) = (narrator.oddity(event), self.alike(event));
        // The contradiction of a program's test consists of its facts.
        let fact = fact.filter(|_| !narrator.is_test);
        let fact = fact.map(|fact| told!([fact], " Here {fact}.", "此时 {fact}。")).unwrap_or_default();
        let sentence = |in_full: bool| {
            let room = if in_full || narrator.is_test { MESSAGE } else { 0 };
            let mut parts = vec![listed(if in_full { &told } else { &[] }), self.sends(event, is_narrated, room)];
            parts.extend(answer.clone());
            parts.retain(|part| !part.en.is_empty());
            if parts.is_empty() && changes.is_empty() && narrator.design.is_some() && fault.is_none() {
                parts.push(told!("nothing changes", "没有任何变化"));
            }
            let head = narration.clone().unwrap_or_else(|| self.input(it));
            let (read, done) = (if in_full { self.read(event) } else { same("") }, clauses(&parts));
            let done = if parts.is_empty() { done } else { told!([done], ": {done}", "：{done}") };
            let (odd, alike, fact) = (&odd, &alike, &fact);
            told!(
                [head, odd, read, done, alike, fact],
                "{head}{odd}{read}{done}.{alike}{fact}",
                "{head}{odd}{read}{done}。{alike}{fact}"
            )
        };
        let value =
            (answers.first().map(|(_, answer)| answer_text(answer))).or(changes.first().map(|it| it.told(false)));
        StoryStep {
            event,
            node: node.filter(|_| !matches!(fault, Some(Cut | Mend | Partition | Relink))),
            text: sentence(true),
            summary: sentence(fault.is_some()),
            value: shortened(&value.unwrap_or_default(), LABEL),
            handler: narrator
                .code(event)
                .and_then(|code| code.handlers.first())
                .map(Localise::localise)
                .unwrap_or_default(),
            line: self.line(event),
            is_crash: matches!(fault, Some(Crash | Wipe | Restart)),
            is_conflict: false,
            is_decisive: false,
        }
    }

    /// The line of JavaScript or of a script that matters most in a step.
    fn line(&self, event: EventId) -> Option<(u32, String)> {
        if let Some(code) = self.narrator.code(event) {
            return self.narrator.source_line(code.main_line()?);
        }
        let (number, line) = self.narrator.line(self.steps[&event].line?)?;
        Some((number, line.text.en.trim().to_owned()))
    }

    /// The index of the step that tells an event.
    fn index(&self, event: EventId) -> Option<usize> {
        let event = self.narrator.handler(event);
        self.steps.keys().position(|step| *step == event)
    }

    fn arrival(&self, mail: &MessageRow) -> Option<usize> {
        if let Fate::Delivered(event) = mail.fate { self.index(event) } else { None }
    }

    fn input(&self, it: &Observed) -> Bilingual {
        let (narrator, session) = (self.narrator, self.narrator.session);
        let node = narrator.node(it.event).map_or("", |node| name(session, node));
        if let Some(crash) = narrator.crash_before(it.event).filter(|crash| self.index(*crash).is_none()) {
            if let Some(how) = narrator.fault(crash).and_then(|fault| unusual_crash(session, fault)) {
                return told!([how], "{how}. It restarts", "{how}。随后重启");
            }
            return told!("{node} crashes and restarts", "{node} 崩溃后重启");
        }
        let Some(mail) = narrator.mail_of(it.event) else { return capitalised(narrator.input(it)) };
        let (from, kind) = (name(session, mail.name.from), mail.tag.name);
        let is_like =
            |(_, it): &(MsgId, &MessageRow)| (it.name.to, it.tag.name, it.name.copy) == (mail.name.to, kind, 0);
        let is_told = !narrator.is_built_in() && narrator.sent_by(narrator.sender(mail)).filter(is_like).count() == 1;
        match self.index(narrator.sender(mail)).filter(|_| is_told).map(|index| index + 1) {
            Some(step) => {
                told!("{node} gets {from}'s {kind} of step {step}", "{node} 收到 {from} 在第 {step} 步发出的 {kind}")
            }
            None => {
                let what = self.message(mail, it.received.as_ref().unwrap_or(&Value::Null), MESSAGE);
                told!("{node} gets {what} from {from}", "{node} 收到 {from} 的 {what}")
            }
        }
    }

    /// Without the writes that a kill has prevented.
    fn all_changes(&self, node: NodeId, event: EventId) -> Vec<Change> {
        let mut all = self.history.changes(node, event);
        let crash_or_handler = self.narrator.crash_before(event).unwrap_or(event);
        for path in self.narrator.interruption(crash_or_handler).into_iter().flat_map(|loss| &loss.unwritten) {
            all.retain(|change| change.variable() != file_variable(path));
        }
        all
    }

    /// The changes that fit into a line: first those that the failure names, then those that the slice follows.
    fn changes(&self, event: EventId, fact: Option<&Bilingual>) -> Vec<Change> {
        let Some(node) = self.narrator.node(event) else { return Vec::new() };
        let has_value = |variable: &str| {
            let moves =
                |(_, was, is)| self.spread.values.iter().any(|it| it.within(was).is_some() != it.within(is).is_some());
            self.history.written(node, event).filter(|it| it.0 == variable).any(moves)
        };
        let line = self.steps[&event].line.and_then(|line| self.narrator.line(line)).map_or("", |(_, it)| it.text.en);
        let rank = |change: &Change| {
            let variable = change.variable();
            let own = self.steps[&event].names.iter().position(|name| *name == variable);
            let own = own.or(words(line).any(|word| word == variable).then_some(usize::MAX - 1));
            let others = self.steps.values().filter(|step| step.names.contains(&variable)).count();
            let is_named = fact.is_some_and(|fact| change.is_named(&fact.en))
                || has_value(variable)
                || words(line).next() == Some(variable);
            (!is_named, own.unwrap_or(usize::MAX), usize::MAX - others, change.is.len())
        };
        let (mut all, mut used) = (self.all_changes(node, event), 0);
        all.shared_sort_by_key(rank);
        let is_fault = self.narrator.fault(event).is_some();
        if let Some(flow) = self.narrator.flow(event).filter(|_| self.narrator.is_start(event)) {
            all.retain(|change| flow.effects.iter().any(|it| it.output == Output::Variable(change.variable())));
        }
        all.retain(|change| !self.narrator.is_built_in() || is_fault || change.is_plain());
        all.retain(|change| {
            let is_first = used == 0;
            used += change.told(true).chars().count();
            // A variable that no step depends on gets less room.
            is_first
                || used
                    <= if rank(change).1.min(rank(change).2) < usize::MAX || is_fault { CHANGES } else { CHANGES / 2 }
        });
        all
    }

    /// Whether a change may show its old value. It may not if a step has shown another, and an event between is left out.
    fn follows_step(&self, event: EventId, change: &Change) -> bool {
        let writes =
            self.narrator.node(event).map_or(&[][..], |node| self.history.writes(node, change.variable(), event));
        writes.iter().rev().skip(1).position(|(writer, _)| self.steps.contains_key(writer)).is_none_or(|nth| nth == 0)
    }

    /// The variables that a script's step read for what matters, and left as they were.
    fn read(&self, event: EventId) -> Bilingual {
        let Some(node) = self.narrator.node(event) else { return same("") };
        let Some(flow) = self.narrator.flow(event) else { return self.shown(node, event) };
        // The conditions say why a step sends nothing.
        let is_silent = self.narrator.sent_by(event).next().is_none();
        let tested = flow.read.iter().filter(|name| is_silent && flow.tested.contains(&Source::Variable(name)));
        let (mut seen, mut used) = (BTreeSet::new(), 0);
        let names = self.steps[&event].names.iter().filter_map(|name| flow.read.get(*name)).chain(tested).copied();
        let names = names.filter(|name| seen.insert(*name));
        let told = names.filter_map(|name| {
            let (_, value) = self.history.writes(node, name, event).last().filter(|it| it.0 < event)?;
            Some(format!("{name} = {}", whole(value)))
        });
        let fits = |text: &String| {
            used += text.len();
            used <= CHANGES / 2
        };
        match listed(&told.filter(|text| text.len() <= CHANGES / 2).take_while(fits).map(same).collect::<Vec<_>>()) {
            read if read.en.is_empty() => read,
            read => told!([read], ", with {read}", "（此时 {read}）"),
        }
    }

    /// The state of a program that gives a wrong answer and changes nothing, if that state is small.
    fn shown(&self, node: NodeId, event: EventId) -> Bilingual {
        let all = self.history.variables(node, event).filter_map(|(name, writes)| Some((name, &writes.last()?.1)));
        let all = all.filter(|it| !it.1.is_null()).map(|(name, value)| same(format!("{name} = {}", whole(value))));
        let is_wrong = self.narrator.is_test
            && self.steps[&event].distance == 0
            && self.history.is_idle(event)
            && self.narrator.fault(event).is_none();
        match listed(&all.take_while(|_| is_wrong).collect::<Vec<_>>()) {
            all if all.en.is_empty() || all.en.len() > CHANGES + LABEL => same(""),
            all => told!([all], ", while it has {all}", "（此时有 {all}）"),
        }
    }

    /// Says so if a service answers with a value that it has replaced.
    fn stale(&self, it: &Observed) -> Bilingual {
        let stale = || {
            let kind = self.narrator.mail_of(it.event).filter(|mail| self.narrator.is_service(mail.name.to))?.tag.name;
            let key = whole(it.received.as_ref()?.get("read")?.get("key")?);
            let newest = it
                .before
                .durable
                .get(&key)
                .filter(|newest| it.sent.iter().all(|(.., body)| carried(kind, body)["value"] != **newest))?;
            let newest = shortened(&whole(newest), MESSAGE);
            Some(told!("that answer is stale, for {key} is {newest}", "该响应已过期，{key} 的值是 {newest}"))
        };
        stale().unwrap_or_default()
    }

    fn alike(&self, event: EventId) -> Bilingual {
        let mails =
            || self.steps[&event].alike.iter().filter_map(|it| self.narrator.mail_of(*it)).map(|mail| mail.name);
        let is_here = mails().all(|mail| Some(mail.to) == self.narrator.node(event));
        match self.nodes(mails().map(|mail| if is_here { mail.from } else { mail.to })) {
            nodes if nodes.en.is_empty() => nodes,
            nodes if is_here => told!([nodes], " Likewise from {nodes}.", "来自 {nodes} 的也一样。"),
            nodes => told!([nodes], " Likewise at {nodes}.", "{nodes} 也一样。"),
        }
    }

    fn nodes(&self, nodes: impl Iterator<Item = NodeId>) -> Bilingual {
        let names = nodes.collect::<BTreeSet<_>>().into_iter().map(|node| same(name(self.narrator.session, node)));
        listed(&at_most(names.collect(), 4, NODES))
    }

    /// All messages of a step, also those that waited for its write.
    fn all_sent(&self, event: EventId) -> Vec<Sent<'a>> {
        let content = |mail: &MessageRow| find(self.observed, mail.cause)?.sent.iter().find(|it| it.0 == mail.name);
        self.narrator.sent_by(event).filter_map(|(id, mail)| Some((id, mail, &content(mail)?.2))).collect()
    }

    /// The messages of a step that matter: a step receives them, they carry a value or an answer, or a later step misses them.
    pub fn sent(&self, event: EventId) -> Vec<Sent<'a>> {
        let (narrator, mut all) = (self.narrator, self.all_sent(event));
        let acts_later = |node| self.steps.range(event..).any(|(step, _)| narrator.node(*step) == Some(node));
        let is_only = all.len() == 1;
        all.retain(|(id, mail, _)| {
            self.arrival(mail).is_some()
                || self.spread.messages.contains(id)
                || is_only && event < self.end && self.steps[&event].distance == 0
                || narrator.is_test && (is_only || narrator.is_client(mail.name.to))
                || is_lost(mail)
                    && event < self.end
                    && (is_only
                        || acts_later(mail.name.to) && (mail.fate != Fate::NobodyThere || !narrator.is_built_in()))
        });
        all
    }

    /// Equal messages with equal fates are told together. A protocol's own sentence leaves only the failures to tell.
    fn sends(&self, event: EventId, is_narrated: bool, room: usize) -> Bilingual {
        let mut sent = self.sent(event);
        // The receiver's step tells what the message of a protocol in Rust means.
        let room = if self.narrator.is_built_in() { 0 } else { room / if sent.is_empty() { 2 } else { 1 } };
        if sent.is_empty() && !is_narrated {
            sent = self.all_sent(event);
        } else if !is_narrated {
            sent = self.all_sent(event).into_iter().filter(|it| sent.iter().any(|told| told.2 == it.2)).collect();
        }
        let mut groups: Vec<(String, Bilingual, Vec<NodeId>)> = Vec::new();
        for (id, mail, body) in sent {
            let is_long = self.narrator.is_test
                && self.narrator.is_client(mail.name.to)
                && whole(body).len() > MESSAGE
                && transaction(body).is_none();
            let lacking =
                self.spread.values.first().filter(|it| is_long && it.op.invoked.0 < event && it.within(body).is_none());
            let fate = match mail.fate {
                Fate::Lost | Fate::Doomed => told!(" (lost)", "（丢失）"),
                Fate::NobodyThere => told!(" (lost: it is down)", "（对方已崩溃，丢失）"),
                Fate::Delivered(arrival) if arrival <= self.end => {
                    lacking.map(|it| told!(" (without {})", "（不含 {}）", it.value)).unwrap_or_default()
                }
                _ if self.spread.messages.contains(&id) && event < self.end => {
                    told!(" (still on its way at the end)", "（到最后仍在途中）")
                }
                _ => same(""),
            };
            let what = self.message(mail, body, room);
            match groups.iter_mut().find(|it| (&it.0, &it.1) == (&what, &fate)) {
                Some((.., receivers)) => receivers.push(mail.name.to),
                None if is_narrated && fate.en.is_empty() => {}
                None => groups.push((what, fate, vec![mail.name.to])),
            }
        }
        let order: Vec<String> = groups.iter().map(|it| it.0.clone()).collect();
        groups.shared_sort_by_key(|(what, ..)| order.iter().position(|it| it == what));
        let told = groups.iter().enumerate().map(|(nth, (what, fate, receivers))| {
            let to = self.nodes(receivers.iter().copied());
            match nth.checked_sub(1).map(|before| groups[before].0 == *what) {
                None => told!([to, fate], "sends {what} to {to}{fate}", "向 {to} 发送 {what}{fate}"),
                Some(true) => told!([to, fate], "and to {to}{fate}", "也发给 {to}{fate}"),
                Some(false) => told!([to, fate], "and {what} to {to}{fate}", "向 {to} 发送 {what}{fate}"),
            }
        });
        listed(&at_most(told.collect(), 3, ("messages", "条消息")))
    }

    /// A message with the fields that fit into its room, first those that matter. Of a long field, the followed value is shown.
    fn message(&self, mail: &MessageRow, body: &Value, room: usize) -> String {
        let kind = mail.tag.name;
        let ends = [self.index(self.narrator.sender(mail)), self.arrival(mail)].into_iter().flatten();
        let names: Vec<&str> =
            ends.filter_map(|index| self.steps.values().nth(index)).flat_map(|it| it.names.clone()).collect();
        let fields = named_parts(carried(kind, body)).enumerate().map(|(nth, (field, value))| {
            let followed = self.spread.values.iter().find_map(|it| it.within(value));
            let shown = match (transaction(value).unwrap_or_else(|| whole(value)), followed) {
                (long, Some(part)) if long.len() > FIELD && transaction(value).is_none() && part != value => {
                    format!("… {} …", whole(part))
                }
                (text, _) => text,
            };
            let matters = followed.is_some() || names.contains(&field.as_str()) || value.is_boolean();
            ((!matters, field.len() + shown.len()), nth, format!("{field}: {}", shortened(&shown, FIELD)))
        });
        let (mut fields, mut used): (Vec<_>, _) = (fields.collect(), kind.len());
        let count = fields.len();
        fields.shared_sort_by_key(|it| it.0);
        fields.retain(|(.., text)| {
            used += text.chars().count();
            used <= room
        });
        fields.shared_sort_by_key(|it| it.1);
        let told = fields.iter().map(|it| it.2.as_str()).chain((fields.len() < count).then_some("…"));
        if fields.is_empty() { kind.to_owned() } else { format!("{kind}({})", told.collect::<Vec<_>>().join(", ")) }
    }

    /// The messages that the steps receive, and the others that matter.
    pub fn arrows(&self) -> Vec<Arrow> {
        let received = self.steps.keys().filter_map(|event| {
            let What::Deliver(id) = self.narrator.row(*event)?.what else { return None };
            Some((
                id,
                self.narrator.mail_of(*event)?,
                find(self.observed, *event)?.received.as_ref().unwrap_or(&Value::Null),
            ))
        });
        let sent = self.steps.keys().flat_map(|event| self.sent(*event).into_iter().take(6));
        let arrow = |(_, mail, body): Sent| Arrow {
            from: mail.name.from,
            to: mail.name.to,
            sent: self.index(self.narrator.sender(mail)),
            received: self.arrival(mail),
            label: self.message(mail, body, LABEL),
            is_lost: is_lost(mail),
        };
        received.chain(sent.filter(|(_, mail, _)| self.arrival(mail).is_none())).map(arrow).collect()
    }
}
