//! Lists what a teacher would mention: what nodes do, the faults, and the messages that come late or not at all.

use super::voice::{Voice, sentence};
use crate::why::changes::Change;
use crate::why::findings::Findings;
use crate::why::outline::Outline;
use crate::why::outline::steps::Importance;
use crate::why::record::{Fault, Input, Message, Oddity, Record};
use crate::why::telling::messages::fields_text;
use crate::why::text::{listed, same};
use crate::why::value::{is_empty, path_text};
use netsplit_script::Moment;
use netsplit_sim::{Bilingual, EventId, InterventionKind, NodeId, told};
use netsplit_text::SharedSort;
use netsplit_text::words::bilingual_list;

/// A fact names so many changes.
const MOST_CHANGES: usize = 3;
/// From this weight on, a protocol's sentence is about a decision, and below the other about routine.
const DECISION: u8 = 6;
const ARRIVAL: u8 = 4;
/// A message is late if so many notes begin while it is on its way.
const MEANWHILE: usize = 2;

/// The most important first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Rank {
    Main,
    Minor,
    Aside,
}

/// Something that happens in an event.
#[derive(Clone)]
pub(super) struct Fact {
    pub event: EventId,
    /// The node whose name comes before the text. Without one, the text is a whole clause.
    pub subject: Option<NodeId>,
    pub text: Bilingual,
    /// It follows in brackets, if there is room.
    pub detail: Bilingual,
    pub rank: Rank,
    /// Whether it deserves a new note.
    pub is_opening: bool,
    /// Whether it only says what sets its event off.
    pub is_input: bool,
}

impl Fact {
    pub fn new(event: EventId, subject: Option<NodeId>, text: Bilingual, rank: Rank) -> Fact {
        Fact { event, subject, text, detail: Bilingual::default(), rank, is_opening: false, is_input: false }
    }

    /// A clause, which may begin with the name of the event's node.
    fn of_clause(record: &Record, event: EventId, text: Bilingual, rank: Rank) -> Fact {
        let node = record[event].node;
        let prefix = format!("{} ", node.map_or("?", |node| record.name(node)));
        match text.en.strip_prefix(&prefix).zip(text.zh.strip_prefix(&prefix)) {
            Some((en, zh)) => Fact::new(event, node, Bilingual { en: en.to_owned(), zh: zh.to_owned() }, rank),
            None => Fact::new(event, None, text, rank),
        }
    }
}

/// In the order of the run.
pub(super) fn facts(findings: &Findings, voice: &Voice) -> Vec<Fact> {
    let outline = &findings.outline;
    let change = findings.divergence.as_ref().map(|it| it.event);
    let lister = Lister { findings, outline, record: outline.record, voice, change };
    let mut all = Vec::new();
    for fault in lister.record.faults.iter().filter(|fault| lister.is_told(fault)) {
        let fact = Fact::of_clause(lister.record, fault.event, fault.text.clone(), Rank::Main);
        all.push(Fact { is_opening: !fault.is_repair(), ..fact });
    }
    if let Voice::Moments(moments) = voice {
        all.extend(moments.iter().filter_map(|(event, moment)| lister.moment(*event, moment)));
    }
    for (&event, step) in &outline.steps {
        if step.matters() {
            let is_told = all.iter().any(|fact| lister.record.handler(fact.event) == event);
            all.extend(lister.action(event).filter(|_| !is_told));
            all.extend(lister.answers(event));
        }
    }
    all.extend(lister.writes_around_restart(&all));
    all.shared_sort_by_key(|fact| fact.event);
    let mut further = Vec::new();
    for (&event, step) in &outline.steps {
        if step.matters() {
            further.extend(lister.input(event, &all));
        }
        further.extend(lister.absence(event, &all));
    }
    all.extend(further);
    all.shared_sort_by_key(|fact| (fact.event, !fact.is_input));
    if findings.failure.is_stall() {
        lister.cut_repetition(&mut all);
    }
    for fact in all.iter_mut().filter(|fact| Some(fact.event) == change && fact.subject.is_some()) {
        fact.rank = Rank::Main;
    }
    if let Some(event) = change.filter(|event| all.iter().all(|fact| fact.event != *event)) {
        let fact = Fact::new(event, lister.record[event].node, told!("takes a step", "执行一步"), Rank::Main);
        all.insert(all.partition_point(|it| it.event < event), fact);
    }
    all
}

struct Lister<'a> {
    findings: &'a Findings<'a>,
    outline: &'a Outline<'a>,
    record: &'a Record,
    voice: &'a Voice,
    change: Option<EventId>,
}

impl Lister<'_> {
    fn matters(&self, event: EventId) -> bool {
        self.outline.steps.get(&self.record.handler(event)).is_some_and(|step| step.matters())
    }

    /// What a fault does to messages and timers is told with those.
    fn is_told(&self, fault: &Fault) -> bool {
        use InterventionKind::{Cut, Delay, Deliver, Drop, Duplicate, Fire, Heal, Mend, Network, Partition, Relink};
        let end = self.outline.end;
        let is_of_links = matches!(fault.kind, Cut | Mend | Partition | Heal);
        if fault.event > end || matches!(fault.kind, Delay | Deliver | Drop | Duplicate | Fire | Network | Relink) {
            false
        } else if is_of_links && fault.is_repair() {
            let is_ended = |it: &Fault| self.record.repair(it).is_some_and(|repair| repair.event == fault.event);
            self.record.faults.iter().any(|it| is_ended(it) && self.is_told(it))
        } else if is_of_links {
            let lasts = self.record.repair(fault).is_none_or(|repair| repair.event > end);
            // Moments say who has got what, so that the reason can be left out.
            let is_reason = fault.kind == Partition && !matches!(self.voice, Voice::Moments(_));
            is_reason || lasts && self.findings.failure.is_stall()
        } else {
            true
        }
    }

    fn moment(&self, event: EventId, moment: &Moment) -> Option<Fact> {
        let record = self.record;
        let rank = if record[event].input == Input::Start {
            return None;
        } else if self.matters(event) || record.fault(event).is_some() {
            if moment.is_major { Rank::Main } else { Rank::Minor }
        } else {
            // The failure may need the same from a later event, which then changes nothing in the whole run.
            let mut later = self.outline.needed?.iter().filter(|it| **it > event);
            later.find(|it| record[**it].node == Some(moment.node))?;
            if moment.is_major { Rank::Minor } else { Rank::Aside }
        };
        let fact = Fact::new(event, Some(moment.node), moment.text.clone(), rank);
        Some(Fact { detail: moment.detail.clone(), is_opening: moment.is_major, ..fact })
    }

    /// What a step does for which the author has marked no moment.
    fn action(&self, event: EventId) -> Option<Fact> {
        let record = self.record;
        let step = &self.outline.steps[&event];
        let is_required = step.importance == Importance::Required;
        match self.voice {
            // A protocol's sentence says what should happen.
            _ if Some(event) == self.change => self.changes(event),
            // A run can stall before any moment.
            Voice::Moments(moments) if !moments.is_empty() => None,
            Voice::Moments(_) | Voice::Changes => self.changes(event),
            // The request says more than that a client is asked.
            Voice::Sentences(_) if record.is_at_client(event) && matches!(record[event].input, Input::Request(_)) => {
                None
            }
            Voice::Sentences(about) => {
                let (text, weight) = sentence(about, self.findings.session, record, event)?;
                let rank = match weight {
                    _ if is_required && record.has_effect(event) => Rank::Main,
                    DECISION.. => Rank::Minor,
                    ARRIVAL.. => Rank::Aside,
                    _ => return None,
                };
                Some(Fact { is_opening: rank == Rank::Main, ..Fact::of_clause(record, event, text, rank) })
            }
        }
    }

    /// The changes that bear on the failure, or else a new role, or else what is written to disk.
    fn changes(&self, event: EventId) -> Option<Fact> {
        let (record, node) = (self.record, self.record[event].node?);
        let all = &record[event].changes;
        let mut told = Vec::from_iter(self.outline.steps[&event].changes().map(|nth| &all[nth]));
        let mut rank = Rank::Main;
        let role = all.iter().find(|it| it.place() == "role").and_then(|it| it.new.as_str());
        if told.is_empty() {
            let is_durable = |name: &str| record.variables[node.index()].get(name).is_some_and(|it| it.is_durable);
            told.extend(all.iter().filter(|it| is_durable(it.variable())));
            rank = if told.is_empty() && role.is_none() { Rank::Aside } else { Rank::Minor };
        }
        if told.is_empty() && role.is_none() {
            told.extend(all);
        }
        told.retain(|it| it.place() != "role" && self.outline.code.change_text(record, it).is_some());
        let (text, detail) = match (role, record[event].sent.first()) {
            (Some(role), _) => (told!("becomes {role}", "成为 {role}"), self.values(&told)),
            _ if !told.is_empty() => (self.sets(&told), same("")),
            (_, Some(id)) => (told!("sends {}", "发送 {}", record[*id].kind), same("")),
            _ => return None,
        };
        let is_opening = rank == Rank::Main || role.is_some();
        Some(Fact { detail, is_opening, ..Fact::new(event, Some(node), text, rank) })
    }

    fn sets(&self, changes: &[&Change]) -> Bilingual {
        let values = self.values(changes);
        told!([values], "sets {values}", "设置 {values}")
    }

    fn values(&self, changes: &[&Change]) -> Bilingual {
        let printer = self.record.printer();
        let mut all = Vec::new();
        for Change { path, old, new, is_items } in changes.iter().take(MOST_CHANGES) {
            let place = path_text(path);
            let mut text =
                if *is_items { format!("{place} = {place}") } else { format!("{place} = {}", printer.value(new)) };
            for (sign, items) in [('-', old), ('+', new)] {
                if *is_items && !is_empty(items) {
                    text += &format!(" {sign} {}", printer.value(items));
                }
            }
            all.push(same(text));
        }
        listed(&all)
    }

    /// If the change acts in a restart: the last write of what that loses, and the next one.
    fn writes_around_restart(&self, facts: &[Fact]) -> Vec<Fact> {
        let record = self.record;
        let mut all = Vec::new();
        if let Some(divergence) = &self.findings.divergence
            && let Some(crash) = record.crash_before(divergence.event)
            && let Some(nth) = divergence.affected(record).first()
        {
            let lost = &record[(divergence.event, *nth)].path;
            let before = record.changes_of(crash.nodes[0], lost, EventId(0)..crash.event);
            let after = record.changes_of(crash.nodes[0], lost, EventId(divergence.event.0 + 1)..self.outline.end);
            for &(event, nth) in before.last().into_iter().chain(after.first()) {
                if facts.iter().all(|fact| record.handler(fact.event) != event) {
                    let fact = Fact::new(event, record[event].node, self.sets(&[&record[(event, nth)]]), Rank::Main);
                    all.push(Fact { is_opening: true, ..fact });
                }
            }
        }
        all
    }

    /// Ends the facts of a stall where the nodes, left to themselves, do something for the third time with other numbers.
    fn cut_repetition(&self, facts: &mut Vec<Fact>) {
        let record = self.record;
        let faults = record.faults.iter().filter(|fault| self.is_told(fault)).map(|fault| fault.event);
        let since = faults.chain(record.requests.iter().map(|it| it.asked)).chain(self.change).max();
        let words = |fact: &Fact| (fact.subject, fact.text.en.replace(|letter: char| letter.is_ascii_digit(), ""));
        let is_third = |nth: &usize| facts[..*nth].iter().filter(|it| words(it) == words(&facts[*nth])).count() >= 2;
        let Some(third) = (0..facts.len()).filter(|nth| Some(facts[*nth].event) > since).find(is_third) else { return };
        let event = facts[third].event;
        facts.retain(|fact| fact.event < event);
        facts.push(Fact::new(self.outline.end, None, told!("the same repeats", "如此反复"), Rank::Main));
    }

    /// The answers that are part of the contradiction.
    fn answers(&self, event: EventId) -> Vec<Fact> {
        let mut all = Vec::new();
        for it in self.record.answered_in(event).filter(|it| self.findings.failure.requests.contains(&it.invoked)) {
            let text = match self.record.is_at_client(event) {
                true => told!("completes `{}` with {}", "完成 `{}`，结果是 {}", it.text, it.answer_text),
                false => told!("answers `{}` with {}", "对 `{}` 响应 {}", it.text, it.answer_text),
            };
            all.push(Fact::new(event, self.record[event].node, text, Rank::Main));
        }
        all
    }

    /// What sets an event off, if the reader cannot guess it.
    fn input(&self, event: EventId, facts: &[Fact]) -> Option<Fact> {
        let record = self.record;
        let is_change = Some(event) == self.change;
        let own = facts.iter().filter(|fact| record.handler(fact.event) == event).map(|fact| fact.rank).min();
        let has_moments = matches!(self.voice, Voice::Moments(_));
        let (text, rank) = match record[event].input {
            Input::Message(id) => return self.arrival(event, &record[id], own, facts),
            Input::Timer(timer) if is_change || !matches!(self.voice, Voice::Sentences(_)) => {
                let text = told!("times out", "超时");
                let rank = if is_change { Rank::Main } else { own?.max(Rank::Minor) };
                let detail = told!("timer `{timer}`", "定时器 `{timer}`");
                return Some(Fact { detail, is_input: true, ..Fact::new(event, record[event].node, text, rank) });
            }
            Input::Request(index) => {
                let request = &record.requests[index];
                let is_disputed = self.findings.failure.requests.contains(&request.invoked);
                if is_disputed && request.answered == Some(event) || has_moments && own.is_some() && !is_disputed {
                    return None;
                }
                let text = match record.is_at_client(event) {
                    true => told!("sends the request `{}`", "发出请求 `{}`", request.text),
                    false => told!("gets the request `{}`", "收到请求 `{}`", request.text),
                };
                (text, if is_disputed || is_change { Rank::Main } else { Rank::Minor })
            }
            Input::Start if is_change => (told!("starts", "启动"), Rank::Main),
            _ => return None,
        };
        Some(Fact { is_input: true, is_opening: true, ..Fact::new(event, record[event].node, text, rank) })
    }

    /// A message that comes late or again, or on which the change acts. `own` is the rank of what the receiver does.
    fn arrival(&self, event: EventId, message: &Message, own: Option<Rank>, facts: &[Fact]) -> Option<Fact> {
        let record = self.record;
        let is_change = Some(event) == self.change;
        let is_meanwhile = |it: &&Fact| {
            Some(it.event) > message.sender && it.event < event && record[it.event].cause != message.sender
        };
        let mut meanwhile = facts.iter().filter(is_meanwhile).filter(|it| it.rank == Rank::Main && it.is_opening);
        let is_old = meanwhile.nth(MEANWHILE - 1).is_some();
        // Nobody wonders about a message that a node sends itself, or that has no consequence.
        let is_noticed = message.from != message.to && (own.is_some() || is_change);
        let (from, kind) = (record.name(message.from), &message.kind);
        let text = match record.oddity(event, &|_| true) {
            _ if !is_noticed && is_change => told!("gets its own {kind}", "收到自己的 {kind}"),
            _ if !is_noticed => return None,
            Some((Oddity::Duplicate, _)) => told!("gets {from}'s {kind} a second time", "再次收到 {from} 的 {kind}"),
            oddity if oddity.is_some() || is_old => {
                told!("gets {from}'s earlier {kind} only now", "此时才收到 {from} 早先发出的 {kind}")
            }
            _ if is_change => told!("gets {from}'s {kind}", "收到 {from} 的 {kind}"),
            _ => return None,
        };
        let rank = if is_change { Rank::Main } else { own?.max(Rank::Minor) };
        let mut fact = Fact { is_input: true, ..Fact::new(event, Some(message.to), text, rank) };
        if is_change {
            let whole = fields_text(record, message);
            let fields = whole.strip_prefix(kind.as_str()).and_then(|it| it.strip_prefix('(')?.strip_suffix(')'));
            fact.detail = same(fields.unwrap_or_default());
        }
        Some(fact)
    }

    /// The receivers that miss what a told step sends, if it is lost, or others get it.
    fn absence(&self, event: EventId, facts: &[Fact]) -> Option<Fact> {
        let (record, end) = (self.record, self.outline.end);
        let own = facts.iter().rposition(|fact| record.handler(fact.event) == event && fact.subject.is_some())?;
        let sent =
            Vec::from_iter(record[event].sent.iter().map(|id| (*id, &record[*id])).filter(|(_, it)| it.to != it.from));
        let is_told = |arrival: EventId| facts.iter().any(|fact| record.handler(fact.event) == arrival);
        let is_partial = sent.iter().any(|(_, it)| it.arrival.is_some_and(is_told));
        let next_note = facts[own + 1..].iter().find(|fact| fact.is_opening).map_or(end, |fact| fact.event);
        let mut missed = Vec::new();
        for (id, message) in sent {
            let is_alike = |it: &&Message| (it.from, it.to, &it.kind) == (message.from, message.to, &message.kind);
            let next = record.messages[id.index() + 1..].iter().find(is_alike);
            // The next one soon makes up for it, or else shares its fate and is told instead.
            let is_replaced = next.is_some_and(|next| {
                next.arrival_by(next_note).is_some()
                    || facts.get(own + 1).is_some_and(|it| Some(record.handler(it.event)) == next.sender)
            });
            let has_arrived = record.arrivals(id).any(|arrival| arrival <= end);
            if (message.is_lost || is_partial) && !has_arrived && !is_replaced && event < end {
                missed.push(message);
            }
        }
        let first = missed.first()?;
        let (from, kind) = (record.name(first.from), &first.kind);
        let to = bilingual_list(missed.iter().filter(|it| it.kind == *kind).map(|it| record.name(it.to)));
        let text = told!([to], "{from}'s {kind} does not reach {to}", "{from} 的 {kind} 没有到达 {to}");
        Some(Fact::new(facts[own].event, None, text, facts[own].rank.max(Rank::Minor)))
    }
}
