//! Lists what a teacher would mention: what nodes do and what sets that off, the faults, and the messages that come late or never.

use super::facts::{Fact, FactKind, Rank, Timing};
use super::voice::{Rule, Voice};
use crate::picture::Act;
use crate::why::changes::Change;
use crate::why::findings::Findings;
use crate::why::mended::Divergence;
use crate::why::mended::instead::Instead;
use crate::why::outline::Outline;
use crate::why::outline::steps::Importance;
use crate::why::record::request::Outcome;
use crate::why::record::{Fault, Input, Message, Oddity, Record};
use crate::why::value::{is_empty, size};
use netsplit_script::{MISTAKE, Moment};
use netsplit_sim::{EventId, InterventionKind, MsgId};
use netsplit_text::SharedSort;
use serde_json::Value;

/// A fact names so many changes, and so many forgotten variables.
const MOST_CHANGES: usize = 3;
const MOST_FORGOTTEN: usize = 2;
/// A forgotten value is told if it has at most so many parts.
const MOST_PARTS: usize = 6;
/// From this weight on, a protocol's sentence is about a decision, and below the other about routine.
const DECISION: u8 = 6;
const ARRIVAL: u8 = 4;
/// A message is late if so many notes begin while it is on its way.
const MEANWHILE: usize = 2;
/// So many rounds of a stall are told.
const ROUNDS: usize = 2;

/// In the order of the run.
pub(super) fn facts(findings: &Findings, voice: &Voice) -> Vec<Fact> {
    let outline = &findings.outline;
    let (record, end) = (outline.record, outline.end);
    let lister = Lister { findings, outline, record, voice };
    let mut all = Vec::new();
    for index in (0..record.faults.len()).filter(|index| lister.is_main(&record.faults[*index])) {
        all.push(lister.fault(index, Rank::Main));
        all.extend(lister.forgetting(&record.faults[index]));
    }
    if let Voice::Moments(moments) = voice {
        all.extend(moments.iter().filter_map(|(event, moment)| lister.moment(*event, moment)));
    }
    for (&event, step) in &outline.steps {
        if step.matters() {
            if all.iter().all(|fact| record.handler(fact.event) != event) {
                all.extend(lister.action(event));
            }
            all.extend(lister.answers(event));
        }
    }
    if lister.has_mistake(end) {
        all.push(Fact::new(end, record[end].node, FactKind::Mistake, Rank::Main));
    }
    all.extend(lister.writes_around_restarts(&all));
    all.shared_sort_by_key(|fact| fact.event);

    // Whether an input or a lost message is worth telling depends on what else is told.
    let mut further = Vec::new();
    for request in record.requests.iter().filter(|it| it.asked <= end && !outline.steps.contains_key(&it.asked)) {
        further.extend(lister.input(request.asked, &all));
    }
    for &event in outline.steps.keys() {
        further.extend(lister.input(event, &all));
        further.extend(lister.absence(event, &all));
    }
    all.extend(further);
    all.extend(lister.other_faults(&all));
    for event in findings.divergences.iter().map(|it| it.event).filter(|event| *event <= end) {
        if all.iter().all(|fact| fact.event != event) {
            all.push(Fact::new(event, record[event].node, FactKind::Step, Rank::Main));
        }
        for fact in all.iter_mut().filter(|fact| fact.event == event && fact.node.is_some()) {
            // The error needs the room more than what was set before it.
            let gives_way = lister.has_mistake(event) && matches!(fact.kind, FactKind::Sets(_));
            fact.rank = if gives_way { Rank::Minor } else { Rank::Main };
        }
    }
    // What an event means for other nodes follows from what its own node does.
    all.shared_sort_by_key(|fact| (fact.event, !fact.is_input(), fact.node != record[fact.event].node));
    if findings.failure.is_stall() {
        // A stall shows at the first event after its deadline. A find may have a request only to have such an event.
        if let Input::Request(index) = record[end].input
            && lister.divergence(end).is_none()
            && !lister.is_disputed(record.requests[index].invoked)
            && !findings.failure.is_deadlock()
        {
            all.retain(|fact| fact.event != end);
        }
        lister.cut_repetition(&mut all);
    }
    all
}

struct Lister<'a> {
    findings: &'a Findings<'a>,
    outline: &'a Outline<'a>,
    record: &'a Record,
    voice: &'a Voice,
}

impl Lister<'_> {
    fn matters(&self, event: EventId) -> bool {
        self.outline.steps.get(&self.record.handler(event)).is_some_and(|step| step.matters())
    }

    fn divergence(&self, event: EventId) -> Option<&Divergence> {
        self.findings.divergences.iter().find(|it| it.event == event)
    }

    fn has_mistake(&self, event: EventId) -> bool {
        let mut changes = self.record[event].changes.iter().filter(|it| it.variable() == MISTAKE && it.new.is_string());
        // A script's own variable of that name has words.
        changes.any(|it| self.outline.code.change_text(self.record, it).is_none())
    }

    /// Whether a fault is told in any case. What the others do to messages and timers is told with those.
    fn is_main(&self, fault: &Fault) -> bool {
        use InterventionKind::{Cut, Delay, Deliver, Drop, Duplicate, Fire, Heal, Mend, Network, Partition, Relink};
        let end = self.outline.end;
        let is_of_links = matches!(fault.kind, Cut | Mend | Partition | Heal);
        if fault.event > end || matches!(fault.kind, Delay | Deliver | Drop | Duplicate | Fire | Network | Relink) {
            false
        } else if is_of_links && fault.is_repair() {
            let is_ended = |it: &Fault| self.record.repair(it).is_some_and(|repair| repair.event == fault.event);
            self.record.faults.iter().any(|it| is_ended(it) && self.is_main(it))
        } else if is_of_links {
            let lasts = self.record.repair(fault).is_none_or(|repair| repair.event > end);
            // Moments say who has got what, so that the reason can be left out.
            let is_reason = fault.kind == Partition && !matches!(self.voice, Voice::Moments(_));
            is_reason || lasts && self.findings.failure.is_stall()
        } else {
            true
        }
    }

    fn fault(&self, index: usize, rank: Rank) -> Fact {
        let fault = &self.record.faults[index];
        let (node, kind) = match fault.kind {
            InterventionKind::Crash if !fault.is_unusual => (fault.nodes.first().copied(), FactKind::Crashes),
            InterventionKind::Restart => (fault.nodes.first().copied(), FactKind::Restarts),
            _ => (None, FactKind::Fault(index)),
        };
        let acts = vec![fault.message.map_or(Act::Event(fault.event), Act::Message)];
        Fact { event: fault.event, node, kind, acts, rank, is_opening: rank == Rank::Main && !fault.is_repair() }
    }

    /// The faults of links and messages whose effect none of the `facts` tells.
    fn other_faults(&self, facts: &[Fact]) -> Vec<Fact> {
        use InterventionKind::{Cut, Delay, Drop, Duplicate, Network, Partition, Relink};
        let record = self.record;
        let mut told: Vec<MsgId> = Vec::new();
        for fact in facts.iter().filter(|it| matches!(it.kind, FactKind::Missed { .. } | FactKind::Arrival { .. })) {
            for act in &fact.acts {
                if let Act::Message(id) = act {
                    told.push(record.original(*id));
                }
            }
        }
        let mut all = Vec::new();
        for (index, fault) in record.faults.iter().enumerate() {
            if fault.event > self.outline.end || self.is_main(fault) {
                continue;
            }
            let is_untold = match fault.kind {
                Delay | Drop | Duplicate => fault.message.is_some_and(|id| !told.contains(&record.original(id))),
                Cut | Partition => {
                    let loses = |it: &Message| it.lost_by == Some(index);
                    record.messages.iter().any(loses) && !told.iter().any(|id| loses(&record[*id]))
                }
                Network | Relink => true,
                _ => false,
            };
            if !is_untold {
                continue;
            }
            all.push(self.fault(index, Rank::Cause));
            // Otherwise the reader would take the link to be down for good.
            if let Some(repair) = record.repair(fault).filter(|it| it.event <= self.outline.end && it.is_repair())
                && let Input::Fault(index) = record[repair.event].input
                && facts.iter().chain(&all).all(|fact| fact.event != repair.event)
            {
                all.push(self.fault(index, Rank::Cause));
            }
        }
        all
    }

    /// The variables that a restart loses: those that the right rule would keep, or else those that bear on the failure.
    fn forgetting(&self, restart: &Fault) -> Option<Fact> {
        let (record, event) = (self.record, restart.event);
        let crash = record.crash_before(event)?;
        let node = record[event].node?;
        let changes = &record[event].changes;
        let is_lost = |change: &&Change| {
            let is_gone = record.is_lost_in(crash, change) && !change.old.is_null();
            is_gone && self.outline.code.change_text(record, change).is_some()
        };
        let affected = self.divergence(event).map(|it| it.affected(record)).unwrap_or_default();
        let mut lost = Vec::from_iter(affected.into_iter().map(|nth| &changes[nth]).filter(is_lost));
        if lost.is_empty() {
            let is_missed = |change: &&Change| self.outline.first_reader(event, change.variable()).is_some();
            lost.extend(changes.iter().filter(is_lost).filter(is_missed));
            let disputed = self.outline.steps.get(&event).into_iter().flat_map(|step| step.changes());
            lost.extend(disputed.map(|nth| &changes[nth]).filter(is_lost));
            // The handler of the start may have set a variable that still had its first value.
            lost.retain(|change| !is_empty(&change.old));
        }
        let mut variables: Vec<(String, Option<Value>)> = Vec::new();
        for name in lost.into_iter().map(Change::variable) {
            if variables.len() < MOST_FORGOTTEN && variables.iter().all(|it| it.0 != name) {
                variables
                    .push((name.to_owned(), record.value(event, name).filter(|it| size(it) <= MOST_PARTS).cloned()));
            }
        }
        (!variables.is_empty()).then(|| Fact::new(event, Some(node), FactKind::Forgets(variables), Rank::Main))
    }

    fn moment(&self, event: EventId, moment: &Moment) -> Option<Fact> {
        let record = self.record;
        let rank = if record[event].input == Input::Start && self.divergence(event).is_none() {
            return None;
        } else if self.matters(event) || record.fault(event).is_some() {
            if moment.is_major { Rank::Main } else { Rank::Minor }
        } else {
            // The failure may need the same from a later event, which then changes nothing in the whole run.
            let mut later = self.outline.needed?.iter().filter(|it| **it > event);
            later.find(|it| record[**it].node == Some(moment.node))?;
            if moment.is_major { Rank::Minor } else { Rank::Aside }
        };
        let kind = FactKind::Moment { text: moment.text.clone(), detail: moment.detail.clone() };
        let acts = moment.messages.iter().copied().map(Act::Message).collect();
        Some(Fact { event, node: Some(moment.node), kind, acts, rank, is_opening: moment.is_major })
    }

    /// What a step does for which the author has marked no moment.
    fn action(&self, event: EventId) -> Option<Fact> {
        let record = self.record;
        match self.voice {
            // A protocol's sentence says what should happen.
            _ if self.divergence(event).is_some() => self.changes(event),
            // A run can stall before any moment.
            Voice::Moments(moments) if !moments.is_empty() => None,
            Voice::Moments(_) | Voice::Changes => self.changes(event),
            // The request says more than that a client is asked.
            Voice::Sentences(_) if record.is_at_client(event) && matches!(record[event].input, Input::Request(_)) => {
                None
            }
            Voice::Sentences(about) => self.rule(event, Rule::of(about, self.findings.session, record, event)?),
        }
    }

    fn rule(&self, event: EventId, rule: Rule) -> Option<Fact> {
        let record = self.record;
        let is_required = self.outline.steps[&event].importance == Importance::Required;
        let rank = match rule.weight {
            _ if is_required && record.has_effect(event) => Rank::Main,
            DECISION.. => Rank::Minor,
            ARRIVAL.. => Rank::Aside,
            _ => return None,
        };
        // A rule's sentence is about the whole handler: what it reacts to, and what it passes on.
        let mut acts = Vec::new();
        match record[event].input {
            Input::Message(id) if rule.from.is_some() => acts.push(Act::Message(id)),
            Input::Timer(_) => acts.push(Act::Event(event)),
            _ => {}
        }
        for id in &record[event].sent {
            if record[*id].arrival_by(self.outline.end).is_some_and(|arrival| self.matters(arrival)) {
                acts.push(Act::Message(*id));
            }
        }
        let node = if rule.is_predicate() { record[event].node } else { None };
        Some(Fact { event, node, kind: FactKind::Rule(rule), acts, rank, is_opening: rank == Rank::Main })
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
        let changes = Vec::from_iter(told.into_iter().take(MOST_CHANGES).cloned());
        let mut acts = Vec::new();
        let kind = if let Some(role) = role {
            FactKind::Becomes { role: role.to_owned(), changes }
        } else if !changes.is_empty() {
            FactKind::Sets(changes)
        } else {
            let sent = &record[event].sent;
            let kind = &record[*sent.first()?].kind;
            acts.extend(sent.iter().filter(|id| record[**id].kind == *kind).map(|id| Act::Message(*id)));
            FactKind::Sends(kind.clone())
        };
        Some(Fact { event, node: Some(node), kind, acts, rank, is_opening: rank == Rank::Main || role.is_some() })
    }

    /// If a change acts in a restart: the last write of what that loses, and the next one.
    fn writes_around_restarts(&self, facts: &[Fact]) -> Vec<Fact> {
        let record = self.record;
        let mut all = Vec::new();
        for divergence in &self.findings.divergences {
            let restart = divergence.event;
            let Some(crash) = record.crash_before(restart) else { continue };
            let Some(nth) = divergence.affected(record).first().copied() else { continue };
            let lost = &record[(restart, nth)].path;
            let before = record.changes_of(crash.nodes[0], lost, EventId(0)..crash.event);
            let after = record.changes_of(crash.nodes[0], lost, EventId(restart.0 + 1)..self.outline.end);
            for &(event, nth) in before.last().into_iter().chain(after.first()) {
                if facts.iter().chain(&all).all(|fact: &Fact| record.handler(fact.event) != event) {
                    let kind = FactKind::Sets(vec![record[(event, nth)].clone()]);
                    all.push(Fact { is_opening: true, ..Fact::new(event, record[event].node, kind, Rank::Main) });
                }
            }
        }
        all
    }

    /// Ends the facts of a stall where a node, left to itself, runs the same lines once more and then goes on so.
    fn cut_repetition(&self, facts: &mut Vec<Fact>) {
        let (record, end) = (self.record, self.outline.end);
        let trace = self.findings.session.trace();
        let is_from_outside = |it: &&Fact| it.is_fault() || matches!(it.kind, FactKind::Request { .. });
        let outside = facts.iter().filter(is_from_outside).map(|it| it.event);
        let since = outside.chain(self.findings.divergences.iter().map(|it| it.event)).max();
        let is_alike = |one: EventId, other: EventId| {
            record[one].node == record[other].node && trace.lines_of(one).eq(trace.lines_of(other))
        };
        let mut events = Vec::from_iter(facts.iter().map(|fact| record.handler(fact.event)));
        events.dedup();
        for (nth, &event) in events.iter().enumerate().filter(|(_, event)| Some(**event) > since) {
            if events[..nth].iter().filter(|earlier| is_alike(**earlier, event)).count() < ROUNDS {
                continue;
            }
            let mut second_half = (event.0.midpoint(end.0)..=end.0).map(EventId);
            if second_half.any(|later| is_alike(event, later)) {
                facts.retain(|fact| fact.event < event);
                facts.push(Fact::new(end, None, FactKind::Repeats, Rank::Main));
                return;
            }
        }
    }

    /// The answers that are part of the contradiction, or that the right rule would not give.
    fn answers(&self, event: EventId) -> Vec<Fact> {
        let record = self.record;
        let instead = self.divergence(event).and_then(|it| it.difference(record));
        let is_wrong = matches!(instead, Some(Instead::Answer(_) | Instead::NoAnswer));
        let mut all = Vec::new();
        for it in record.answered_in(event).filter(|it| is_wrong || self.is_disputed(it.invoked)) {
            let (request, answer) = (it.text.clone(), it.answer_text.clone());
            let kind = FactKind::Answers { request, answer, is_client: record.is_at_client(event) };
            let acts = if it.asked == event { vec![Act::Event(event)] } else { Vec::new() };
            all.push(Fact { acts, ..Fact::new(event, record[event].node, kind, Rank::Main) });
        }
        all
    }

    fn is_disputed(&self, invoked: EventId) -> bool {
        self.findings.failure.requests.contains(&invoked)
    }

    /// What sets an event off, if the failure needs that or the reader cannot guess it.
    fn input(&self, event: EventId, facts: &[Fact]) -> Option<Fact> {
        let record = self.record;
        let is_decisive = self.divergence(event).is_some() || self.has_mistake(event);
        let own = Vec::from_iter(facts.iter().filter(|fact| record.handler(fact.event) == event));
        let own_rank = own.iter().map(|fact| fact.rank.max(Rank::Cause)).min();
        if own.first().is_some_and(|fact| fact.acts.contains(&Act::Event(event))) {
            return None;
        }
        let (kind, rank) = match record[event].input {
            Input::Message(id) if self.matters(event) => return self.arrival(event, id, own_rank, is_decisive, facts),
            Input::Timer(timer) if self.matters(event) || own_rank.is_some() => {
                // In a stall, nobody knows which of the many timers that expire by themselves are needed.
                let is_needed = self.outline.needed.is_some() || record.is_fired(event);
                let is_cause = self.matters(event) && is_needed && record.has_effect(event);
                (FactKind::Timeout(timer), if is_cause { Some(Rank::Cause) } else { own_rank })
            }
            Input::Request(index) => {
                let request = &record.requests[index];
                let kind = FactKind::Request { text: request.text.clone(), is_client: record.is_at_client(event) };
                let is_idle = record[event].changes_nothing && record[event].sent.is_empty();
                let is_needed = self.matters(event) || self.outline.needed.is_none();
                let is_cause = is_needed && !(is_idle && request.outcome != Outcome::Unknown);
                let rank = match (self.is_disputed(request.invoked), is_cause) {
                    (true, _) => Some(Rank::Main),
                    (false, true) => Some(Rank::Cause),
                    (false, false) => own_rank,
                };
                (kind, rank)
            }
            Input::Start => (FactKind::Starts, None),
            _ => return None,
        };
        let rank = if is_decisive { Rank::Main } else { rank? };
        let acts = if kind == FactKind::Starts { Vec::new() } else { vec![Act::Event(event)] };
        let is_opening = own.is_empty() || matches!(kind, FactKind::Request { .. });
        Some(Fact { event, node: record[event].node, kind, acts, rank, is_opening })
    }

    /// A message that comes late or again, or in a decisive step. `rank` follows from what the receiver does.
    fn arrival(
        &self,
        event: EventId,
        id: MsgId,
        rank: Option<Rank>,
        is_decisive: bool,
        facts: &[Fact],
    ) -> Option<Fact> {
        let (record, message) = (self.record, &self.record[id]);
        let is_meanwhile = |it: &&Fact| {
            Some(it.event) > message.sender && it.event < event && record[it.event].cause != message.sender
        };
        let mut meanwhile = facts.iter().filter(is_meanwhile).filter(|it| it.rank == Rank::Main && it.is_opening);
        let is_old = meanwhile.nth(MEANWHILE - 1).is_some();
        let timing = match record.oddity(event, &|_| true) {
            Some((Oddity::Duplicate, _)) => Timing::Again,
            oddity if oddity.is_some() || is_old => Timing::Late,
            _ => Timing::Usual,
        };
        // Nobody wonders about a message that a node sends itself, or that has no consequence.
        let is_own = message.from == message.to;
        if !is_decisive && (is_own || timing == Timing::Usual) {
            return None;
        }
        let rank = if is_decisive { Rank::Main } else { rank? };
        let fields = if is_decisive { message.fields() } else { Value::Null };
        let kind = match is_own {
            true => FactKind::OwnArrival { kind: message.kind.clone(), fields },
            false => FactKind::Arrival { from: message.from, kind: message.kind.clone(), timing, fields },
        };
        Some(Fact { acts: vec![Act::Message(id)], ..Fact::new(event, Some(message.to), kind, rank) })
    }

    /// The receivers that miss what a told step sends, if it is lost, or others get it.
    fn absence(&self, event: EventId, facts: &[Fact]) -> Option<Fact> {
        let (record, end) = (self.record, self.outline.end);
        let own = facts.iter().rposition(|fact| record.handler(fact.event) == event && fact.node.is_some())?;
        let sent = Vec::from_iter(record[event].sent.iter().copied().filter(|id| record[*id].to != record[*id].from));
        let is_told = |arrival: EventId| facts.iter().any(|fact| record.handler(fact.event) == arrival);
        let is_partial = sent.iter().any(|id| record[*id].arrival.is_some_and(is_told));
        let next_note = facts[own + 1..].iter().find(|fact| fact.is_opening).map_or(end, |fact| fact.event);
        let mut missed = Vec::new();
        for id in sent {
            let message = &record[id];
            let is_alike = |it: &&Message| (it.from, it.to, &it.kind) == (message.from, message.to, &message.kind);
            let next = record.messages[id.index() + 1..].iter().find(is_alike);
            // The next one soon makes up for it, or else shares its fate and is told instead.
            let is_replaced = next.is_some_and(|next| {
                next.arrival_by(next_note).is_some()
                    || facts.get(own + 1).is_some_and(|it| Some(record.handler(it.event)) == next.sender)
            });
            let has_arrived = record.arrivals(id).any(|arrival| arrival <= end);
            // Where a node times out later, it may have waited for just this message.
            let is_awaited = facts[own + 1..].iter().any(|it| matches!(record[it.event].input, Input::Timer(_)));
            if (message.is_lost || is_partial || is_awaited) && !has_arrived && !is_replaced && event < end {
                missed.push(id);
            }
        }
        let first = &record[*missed.first()?];
        missed.retain(|id| record[*id].kind == first.kind);
        let mut to = Vec::from_iter(missed.iter().map(|id| record[*id].to));
        to.shared_sort();
        to.dedup();
        let kind = FactKind::Missed { from: first.from, kind: first.kind.clone(), to };
        // A message that waits for the disk leaves in a later event.
        let event = facts[own].event.max(self.findings.session.trace().message(missed[0])?.cause);
        let acts = missed.into_iter().map(Act::Message).collect();
        (event <= end).then(|| Fact { acts, ..Fact::new(event, None, kind, facts[own].rank.max(Rank::Cause)) })
    }
}
