//! Reads the steps of a run from its trace.

use super::{Action, Delivery, Expiry, ExtraMessages, Message, MessageKind, Step, Steps, Timeout};
use crate::replay::AFTER_FAILURE;
use crate::tolerance::early_timeouts::planned_faults;
use crate::tolerance::excess::links;
use netsplit_program::WAKE_TIMER;
use netsplit_run::{Capabilities, Recorded, Scenario, Session, Tree, program};
use netsplit_sim::trace::{EventRow, Fate, MessageRow, What};
use netsplit_sim::{
    EventId, Intervention, Link, Moment, MsgId, MsgName, NodeId, Planned, Ratio, Shape, Span, Time, Trace, in_order,
};
use netsplit_text::{CollectSet, SharedSort};
use std::collections::{BTreeMap, BTreeSet};

/// More requests than this are not put on the timeline.
const MOST_REQUESTS: usize = 10_000;

/// The scenario of a played run, with the requests of its workloads or its test on the timeline. There they become steps. Nothing
/// if it has no such requests, or too many.
pub fn with_listed_requests(session: &dyn Session) -> Option<Scenario> {
    let scenario = session.scenario();
    if scenario.workload.is_empty() {
        // A test that aims its requests has them on the timeline, and an empty schedule.
        let is_aimed = program::test_of(scenario)?.requests_until == Some(0);
        return program::with_listed_requests(scenario, MOST_REQUESTS)
            .or_else(|| is_aimed.then(|| program::with_requests(scenario.clone(), 0)));
    }
    let planned: BTreeSet<EventId> = planned_faults(session).iter().map(|(fault, _)| fault.event).collect_set();
    let mut history = session.history();
    history.retain(|op| !planned.contains(&op.invoked.0));
    if history.len() > MOST_REQUESTS {
        return None;
    }
    let mut timeline = scenario.timeline.clone();
    for op in history {
        let what = Intervention::Invoke(op.node.into(), Tree::try_from(op.op).ok()?);
        timeline.push(Planned { when: Moment { at: op.invoked.1, after: 0 }, what });
    }
    Some(Scenario { timeline: in_order(timeline), workload: Vec::new(), ..scenario.clone() })
}

impl Steps {
    /// The steps of a played run. Of its interventions, only those on the timeline of `scenario` become steps. So a branch keeps
    /// the plan of its trunk.
    ///
    /// Random losses and duplicates become steps too, and links stop making them: they would hit other messages in another run.
    pub fn read(scenario: &Scenario, session: &dyn Session) -> Steps {
        let mut reader = Reader::new(scenario, session);
        let end = reader.end;
        let trace = session.trace();
        for (event, row) in trace.events_in(0..trace.first_after(end)) {
            reader.read_event(event, row);
        }
        reader.add(end, EventId(trace.first_after(end)), Action::End, Vec::new());
        reader.read_undelivered();
        reader.steps.shared_sort_by_key(|(at, _)| *at);
        let mut list = Vec::new();
        let mut before = Time::ZERO;
        for (at, step) in reader.steps {
            list.push(Step { gap: at.since(before), ..step });
            before = at;
        }
        let mut scenario = Scenario { timeline: Vec::new(), link: reliable(scenario.link), ..scenario.clone() };
        for (.., link) in &mut scenario.special {
            *link = reliable(*link);
        }
        Steps { scenario, list, may_swap: true, extra: ExtraMessages::Arrive }
    }
}

/// A program's steps end at its time limit, because its recovery and its final reads follow from that. But a failure that shows
/// before the final reads belongs to the steps, and so do the random faults during the recovery.
fn end_of(scenario: &Scenario, session: &dyn Session) -> Time {
    let Some(test) = program::test_of(scenario) else { return scenario.until };
    let mut end = Time::ZERO + Span::micros(test.time_limit);
    if session.cursor().time < Time::ZERO + Span::micros(test.last_request()) {
        end = end.max(session.cursor().time + AFTER_FAILURE);
    } else if has_random_faults(scenario) {
        end += Span::micros(test.recovery) - Span::millis(1);
    }
    scenario.timeline.iter().map(|planned| planned.when.at).fold(end, Time::max).min(scenario.until)
}

/// Whether any of its links loses or duplicates messages at random.
pub fn has_random_faults(scenario: &Scenario) -> bool {
    links(scenario).into_iter().any(|link| link != reliable(link))
}

/// A link that loses everything is not random, and stays.
fn reliable(link: Link) -> Link {
    Link { loss: if link.loss == Ratio::ONE { link.loss } else { Ratio::ZERO }, duplicate: Ratio::ZERO, ..link }
}

fn message((id, row): (MsgId, &MessageRow)) -> Message {
    Message { id, cause: row.cause, kind: MessageKind { from: row.name.from, to: row.name.to, tag: row.tag.name } }
}

/// The messages that links have lost at random.
fn random_losses(scenario: &Scenario, session: &dyn Session) -> BTreeSet<MsgId> {
    let mut lost = BTreeSet::new();
    let is_lossy = |link: &Link| link.loss != reliable(*link).loss;
    if let Recorded::Run(run) = session.recorded()
        && has_random_faults(scenario)
    {
        run.watch(0..run.trace().len(), &mut |event, world| {
            for (id, row) in run.trace().sent_by(event) {
                let MsgName { from, to, .. } = row.name;
                let network = world.network();
                if matches!(row.fate, Fate::Lost | Fate::Doomed)
                    && is_lossy(network.link(from, to))
                    && !network.severed(from, to)
                {
                    lost.insert(id);
                }
            }
        });
    }
    lost
}

struct Reader<'a> {
    trace: &'a Trace,
    end: Time,
    is_program: bool,
    entries: BTreeMap<EventId, Intervention<Tree>>,
    steps: Vec<(Time, Step)>,
    sent: BTreeMap<MsgName, Message>,
    dropped: BTreeSet<MsgId>,
    delayed: BTreeSet<MsgId>,
    /// The timeouts that an entry has brought about.
    early: BTreeSet<EventId>,
    /// When each node last resumed.
    resumed: BTreeMap<NodeId, Time>,
    /// When each node last got or sent a message.
    active: BTreeMap<NodeId, Time>,
    /// When each program was last woken.
    woken: BTreeMap<NodeId, Time>,
    /// For each timer of a node: the type of the message that it last sent to another node.
    last_sent: BTreeMap<NodeId, BTreeMap<&'static str, Option<&'static str>>>,
}

impl<'a> Reader<'a> {
    fn new(scenario: &Scenario, session: &'a dyn Session) -> Reader<'a> {
        let moments: BTreeSet<Moment> = scenario.timeline.iter().map(|planned| planned.when).collect_set();
        let mut entries = BTreeMap::new();
        for (fault, Planned { when, what }) in planned_faults(session) {
            // The groups of a partition resolve their roles in a way of their own.
            let what = if matches!(what, Intervention::Partition(_)) { what } else { what.aimed(&fault.aim.nodes) };
            if moments.contains(&when) {
                entries.insert(fault.event, what);
            }
        }
        Reader {
            trace: session.trace(),
            end: end_of(scenario, session),
            is_program: Capabilities::of(scenario).needs_runtime,
            entries,
            steps: Vec::new(),
            sent: BTreeMap::new(),
            dropped: random_losses(scenario, session),
            delayed: BTreeSet::new(),
            early: BTreeSet::new(),
            resumed: BTreeMap::new(),
            active: BTreeMap::new(),
            woken: BTreeMap::new(),
            last_sent: BTreeMap::new(),
        }
    }

    fn add(&mut self, at: Time, event: EventId, action: Action, sent: Vec<Message>) {
        self.steps.push((at, Step { action, gap: Span::ZERO, event, sent: sent.into() }));
    }

    fn read_event(&mut self, event: EventId, row: &EventRow) {
        let trace = self.trace;
        let is_random_copy = |name: MsgName| name.copy > 0 && !name.is_duplicated();
        self.sent.extend(trace.sent_by(event).map(|it| (it.1.name, message(it))));
        let sent: Vec<Message> = trace.sent_by(event).filter(|it| !is_random_copy(it.1.name)).map(message).collect();
        let action = match row.what {
            What::Boot => None,
            What::Deliver(id) => trace.message(id).map(|it| self.delivery(message((id, it)))),
            // All timers of a program have one name, so only their messages tell them apart.
            What::Timer(WAKE_TIMER) if self.is_program && sent.is_empty() => None,
            What::Timer(name) => Some(self.timeout(event, row, name, &sent)),
            What::Durable => Some(Action::Write(row.node)),
            What::Fault(_) => self.intervention(event, row),
        };
        if !sent.is_empty() || !matches!(row.what, What::Timer(_)) {
            self.active.insert(row.node, row.at);
        }
        if self.is_program && row.what == What::Timer(WAKE_TIMER) {
            self.woken.insert(row.node, row.at);
        }
        if let Some(action) = action {
            self.add(row.at, event, action, sent);
        }
        for (id, mail) in trace.sent_by(event) {
            let this = message((id, mail));
            if is_random_copy(mail.name) {
                let original = self.sent.get(&MsgName { copy: 0, ..mail.name }).copied();
                self.add(row.at, event, Action::Intervention(Intervention::Duplicate(mail.name), original), vec![this]);
                // That copy would arrive together with its original.
                if original.and_then(|it| trace.message(it.id)).is_some_and(|it| mail.ends < it.ends.min(self.end)) {
                    self.add(
                        mail.ends,
                        event,
                        Action::Intervention(Intervention::Deliver(mail.name), Some(this)),
                        Vec::new(),
                    );
                } else {
                    self.delayed.insert(id);
                }
            }
            if self.dropped.contains(&id) {
                self.add(row.at, event, this.dropped(), Vec::new());
            }
        }
    }

    /// Adds the arrivals that are no event up to the end.
    fn read_undelivered(&mut self) {
        let Reader { trace, end, .. } = *self;
        let last = trace.events().next_back().map_or(Time::ZERO, |(_, row)| row.at);
        for (id, row) in trace.messages_in(0..trace.sent_before(trace.first_after(end))) {
            let is_missing = match row.fate {
                Fate::Delivered(_) => row.ends > end,
                // Otherwise it waits for a person, or for a paused node.
                Fate::InFlight => row.ends >= last && !trace.is_by_hand(trace.len()),
                Fate::Doomed | Fate::Lost | Fate::NobodyThere => !self.dropped.contains(&id),
            };
            if is_missing {
                self.add(row.ends, EventId(trace.first_after(row.ends)), self.arrival(message((id, row))), Vec::new());
            }
        }
    }

    fn delivery(&mut self, message: Message) -> Action {
        let MessageKind { to, tag, .. } = message.kind;
        let is_of_timeout = self.trace.event(message.cause).is_some_and(|cause| matches!(cause.what, What::Timer(_)));
        // A candidate that hears a leader has given up. Its next timeout begins another election.
        if is_of_timeout && self.last_sent.get(&to).is_some_and(|timers| timers.values().all(|own| *own != Some(tag))) {
            self.last_sent.entry(to).or_default().retain(|_, own| own.is_none());
        }
        self.arrival(message)
    }

    fn arrival(&self, message: Message) -> Action {
        Action::Arrival(message, if self.delayed.contains(&message.id) { Delivery::Late } else { Delivery::Free })
    }

    fn timeout(&mut self, event: EventId, row: &EventRow, name: &'static str, sent: &[Message]) -> Action {
        let mut since = self.trace.event(row.cause).map_or(Time::ZERO, |cause| cause.at);
        let mut tags = self.trace.sent_by(event).map(|(_, message)| message.tag);
        let tag = tags.find(|tag| tag.shape != Shape::Client).map(|tag| tag.name);
        let timers = self.last_sent.entry(row.node).or_default();
        let before = timers.get(name).copied();
        let active = self.active.get(&row.node).copied().unwrap_or_default();
        if tag.is_some() {
            // A program may poll its clock, and any input may arm its timer anew. So it waits for longer than that timer says.
            since = since.min(active).min(self.woken.get(&row.node).copied().unwrap_or(since));
        }
        if tag.is_some() || before.is_none() {
            timers.insert(name, tag);
        }
        let is_repeat = if tag.is_some() { before == Some(tag) } else { before.is_some() || !sent.is_empty() };
        let expiry = if self.early.contains(&event) { Expiry::Early } else { Expiry::Free };
        Action::Timeout(Timeout { node: row.node, name, waited: row.at.since(since), is_repeat, expiry })
    }

    /// Nothing for a delay or an early timeout. They belong to the step of their arrival or their timeout.
    fn intervention(&mut self, event: EventId, row: &EventRow) -> Option<Action> {
        let mut what = self.entries.remove(&event)?;
        let message = match what.message() {
            Some(name) => Some(*self.sent.get(&name)?),
            None => None,
        };
        match &what {
            Intervention::Delay(..) => {
                self.delayed.insert(message?.id);
                return None;
            }
            Intervention::Deliver(_) if self.delayed.contains(&message?.id) => return None,
            Intervention::Drop(_) if matches!(self.trace.message(message?.id)?.fate, Fate::Delivered(_)) => {
                return None;
            }
            Intervention::Drop(_) => _ = self.dropped.insert(message?.id),
            // At a node that resumes, it only puts an overdue timer behind the messages.
            Intervention::Fire(_, name) if self.resumed.get(&row.node) != Some(&row.at) => {
                if let Some(timeout) = self.fired(event, row, name.as_deref()) {
                    self.early.insert(timeout);
                    return None;
                }
            }
            Intervention::Resume(_) => _ = self.resumed.insert(row.node, row.at),
            what if what.kind().is_crash() => _ = self.last_sent.remove(&row.node),
            Intervention::Network(link) => what = Intervention::Network(reliable(*link)),
            Intervention::Relink(from, to, link) => {
                what = Intervention::Relink(from.clone(), to.clone(), reliable(*link))
            }
            _ => {}
        }
        Some(Action::Intervention(what, message))
    }

    /// The timeout that the intervention of an event has brought about.
    fn fired(&self, event: EventId, row: &EventRow, name: Option<&str>) -> Option<EventId> {
        let is_named = |what| matches!(what, What::Timer(timer) if name.is_none_or(|name| name == timer));
        let mut later = self.trace.events_in(event.0..self.trace.first_after(row.at));
        later.find(|(id, it)| it.node == row.node && is_named(it.what) && !self.early.contains(id)).map(|(id, _)| id)
    }
}
