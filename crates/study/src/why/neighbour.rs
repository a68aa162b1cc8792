//! Finds the loss or the race behind a failure: a smallest change after which the same run holds. Each change is an edit of
//! the run's interventions, and is replayed. So what the story says of it is no guess.
//!
//! The result is a whole run, not an excerpt. So it can show that a wait ends, and it has a link.

use super::failure::Failure;
use super::faults::fault_in_words;
use super::fold::triggers;
use super::history::History;
use super::step::Narrator;
use super::text::{Sentence, name};
use crate::flaws::flaws;
use crate::sweep::work;
use netsplit_run::branches::Branches;
use netsplit_run::link::encode;
use netsplit_run::tree::Tree;
use netsplit_run::{Link, Recorded, Scenario, Session, View, open, open_to_judge};
use netsplit_sim::trace::{Fate, FaultRow, MessageRow, What};
use netsplit_sim::{
    Bilingual, EventId, Intervention, InterventionKind, Moment, MsgName, Network, NodeId, Planned, Ratio, Target, Time,
    in_order, told,
};
use netsplit_text::internal::SharedSort;
use serde::{Deserialize, Serialize};
use std::cmp::Reverse;
use std::collections::BTreeSet;
use std::ops::Range;

/// The replays of each sort of change may take so much [work]: a few tenths of a second.
const BUDGET: u64 = 150_000;
/// Races are looked for at so many of the latest steps.
const MOST_STEPS: usize = 200;

/// A run that differs from a failing one by one small change, and holds.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Neighbour {
    /// The change in words, with the event of the failing run that it concerns.
    pub change: Sentence,
    /// The link to it. The failing run is the link's first branch.
    pub link: String,
}

/// A change that is worth a replay.
#[derive(Clone, Copy)]
enum Change<'a> {
    /// A message passes the cut, partition or lossy link that lost it.
    Passes(&'a MessageRow),
    /// A fault does not happen.
    Without(Fault<'a>),
    /// A fault comes after the next event at its nodes.
    Later(Fault<'a>),
    /// A message arrives just before an event at its receiver.
    Before(&'a MessageRow, EventId),
    /// A message arrives just after the next event at its receiver.
    After(&'a MessageRow, EventId),
}

/// A fault as it was planned, and as it happened.
type Fault<'a> = (&'a Planned<Tree>, &'a FaultRow);

/// A change as interventions.
struct Edit<'a> {
    removed: Option<&'a Planned<Tree>>,
    added: Vec<Planned<Tree>>,
    /// The sentence is true only if this message arrives then.
    arrives: Option<MsgName>,
    change: Sentence,
}

/// The search for a neighbour of one run.
pub(super) struct Search<'a> {
    narrator: &'a Narrator<'a>,
    history: &'a History,
    failure: &'a Failure,
    until: Time,
    spent: u64,
}

impl Change<'_> {
    /// The event that it concerns.
    fn event(self) -> EventId {
        match self {
            Change::Passes(mail) => mail.cause,
            Change::Without((_, fault)) | Change::Later((_, fault)) => fault.event,
            Change::Before(_, event) | Change::After(_, event) => event,
        }
    }

    /// Of a race, the event that a message passes, and the message's arrival if the run has it.
    fn swapped(self) -> impl Iterator<Item = EventId> {
        let (Change::Before(mail, event) | Change::After(mail, event)) = self else {
            return None.into_iter().chain(None);
        };
        Some(event).into_iter().chain(if let Fate::Delivered(arrival) = mail.fate { Some(arrival) } else { None })
    }
}

fn planned(at: Time, what: Intervention<Tree>) -> Planned<Tree> {
    Planned { when: Moment { at, after: 0 }, what }
}

/// Added interventions stand a nanosecond beside an event, so that nothing else comes between.
fn just_before(at: Time) -> Time {
    Time(at.0.saturating_sub(1))
}

fn just_after(at: Time) -> Time {
    Time(at.0.saturating_add(1))
}

impl<'a> Search<'a> {
    /// A neighbour must hold `until` a time.
    pub fn new(narrator: &'a Narrator<'a>, history: &'a History, failure: &'a Failure, until: Time) -> Search<'a> {
        Search { narrator, history, failure, until, spent: 0 }
    }

    /// Tries first the messages of the `steps` that were lost or overtaken, then the races on the trails of the failure's values,
    /// then other losses and races, and at last the run without a fault. Each sort is tried from the failure backwards.
    pub fn run(mut self, steps: &BTreeSet<EventId>, on_trail: &BTreeSet<EventId>) -> Option<Neighbour> {
        let (of_messages, faults): (Vec<_>, Vec<_>) = self.faults().partition(|(_, row)| row.aim.message.is_some());
        let (mut losses, other_losses): (Vec<_>, Vec<_>) = self.losses().partition(|it| steps.contains(&it.event()));
        losses.extend(of_messages.into_iter().map(Change::Without));
        // Two events that change nothing have the same effect in either order.
        let can_matter = |race: &Change| race.swapped().filter(|event| self.history.is_idle(*event)).count() < 2;
        let races = steps.iter().rev().take(MOST_STEPS).flat_map(|step| self.races(*step)).filter(can_matter);
        let (overtaken, races): (Vec<_>, Vec<_>) = races.partition(|race| self.is_overtaken(*race));
        losses.extend(overtaken);
        let (near, mut far): (Vec<_>, Vec<_>) =
            races.into_iter().partition(|it| it.swapped().any(|event| on_trail.contains(&event)));
        far.extend(faults.iter().copied().map(Change::Later));
        let without_faults = faults.into_iter().map(Change::Without).collect();
        [losses, near, other_losses, far, without_faults].into_iter().find_map(|mut changes| {
            changes.shared_sort_by_key(|change| Reverse(change.event()));
            self.spent = 0;
            changes.into_iter().find_map(|change| (self.spent < BUDGET).then(|| self.try_out(change))?)
        })
    }

    fn session(&self) -> &'a dyn Session {
        self.narrator.session
    }

    fn planned(&self) -> impl Iterator<Item = &'a Planned<Tree>> + use<'a> {
        self.session().scenario().timeline.iter().chain(self.session().interventions())
    }

    /// The faults up to the failure.
    fn faults(&self) -> impl Iterator<Item = Fault<'a>> + use<'a> {
        let (trace, end) = (self.session().trace(), self.failure.event);
        self.planned().filter(|it| it.what.kind().is_fault()).filter_map(move |it| {
            let is_aimed = |row: &FaultRow| {
                it.what.targets().iter().zip(&row.aim.nodes).all(|(target, node)| match target {
                    Target::Node(named) => named == node,
                    Target::Role(_) => true,
                })
            };
            let is_it = |row: &&FaultRow| {
                (row.kind, row.aim.message) == (it.what.kind(), it.what.message())
                    && trace.event(row.event).is_some_and(|event| event.at == it.when.at)
                    && is_aimed(row)
            };
            Some((it, trace.faults().iter().take_while(|row| row.event <= end).find(is_it)?))
        })
    }

    fn messages(&self) -> impl Iterator<Item = &'a MessageRow> + use<'a> {
        let trace = self.session().trace();
        trace.messages_in(0..trace.sent_before(self.failure.event.0)).map(|(_, mail)| mail)
    }

    /// The messages that the network lost by itself.
    fn losses(&self) -> impl Iterator<Item = Change<'a>> + use<'a> {
        let dropped = self.planned().filter(|it| matches!(it.what, Intervention::Drop(_)));
        let dropped: BTreeSet<MsgName> = dropped.filter_map(|it| it.what.message()).collect();
        self.messages().filter(move |mail| is_lost(mail) && !dropped.contains(&mail.name)).map(Change::Passes)
    }

    /// The other orders at an event: each message on its way comes first, or the event's own message comes later.
    fn races(&self, step: EventId) -> Vec<Change<'a>> {
        let trace = self.session().trace();
        let Some(row) = trace.event(step) else { return Vec::new() };
        let is_on_its_way = |mail: &&MessageRow| match mail.fate {
            _ if mail.name.to != row.node || mail.sent >= row.at => false,
            Fate::Delivered(arrival) => arrival > step,
            Fate::InFlight | Fate::NobodyThere => mail.ends >= row.at,
            Fate::Lost | Fate::Doomed => false,
        };
        // Only the first of each sender: its link may keep the order.
        let mut senders = BTreeSet::new();
        let first = self.messages().filter(is_on_its_way).filter(|mail| senders.insert(mail.name.from));
        let mut changes: Vec<Change> = first.map(|mail| Change::Before(mail, step)).collect();
        let next = trace.events_in(step.0 + 1..self.failure.event.0 + 1).find(|(_, next)| next.node == row.node);
        if let (What::Deliver(id), Some((next, other))) = (row.what, next)
            && (self.narrator.invoked(next).is_some() || matches!(other.what, What::Timer(_)) && other.cause < step)
        {
            changes.extend(trace.message(id).map(|mail| Change::After(mail, next)));
        }
        changes
    }

    /// Whether a race is between a message and a later one of the same sender.
    fn is_overtaken(&self, race: Change) -> bool {
        let (Change::Before(mail, event), trace) = (race, self.session().trace()) else { return false };
        let Some(What::Deliver(id)) = trace.event(event).map(|row| row.what) else { return false };
        trace.message(id).is_some_and(|first| first.name.from == mail.name.from && first.name.nth > mail.name.nth)
    }

    fn try_out(&mut self, change: Change<'a>) -> Option<Neighbour> {
        let edit = self.edit(change)?;
        let (scenario, own) = self.split(edit.removed);
        let deeds = in_order([without(&own, edit.removed), edit.added].concat());
        let mut other = start(open_to_judge(scenario.clone()).ok()?, &deeds)?;
        let holds = self.failure.recurs(&mut *other, self.until) == Some(false) && self.is_well(&*other, edit.arrives);
        self.spent += work(&*other);
        if !holds {
            return None;
        }
        let mut failing = start(open(scenario.clone()).ok()?, &own)?;
        self.failure.recurs(&mut *failing, self.until)?.then_some(())?;
        let mut branches = Branches::default();
        let number = branches.add(&*failing, deeds.clone(), other.cursor());
        let mut holding = branches.switch(number, &*failing).ok()?;
        holding.fast_forward(other.cursor());
        let (cursor, hash, view) = (holding.cursor(), holding.hash(), View::default());
        let link = encode(&Link { scenario, interventions: deeds, cursor, hash, view, branches });
        Some(Neighbour { change: edit.change, link })
    }

    /// Whether nothing else is wrong, and the promise is not kept by silence: its requests still have answers.
    fn is_well(&self, other: &dyn Session, arrives: Option<MsgName>) -> bool {
        let mut messages = other.trace().messages_in(0..other.trace().sent());
        let has_arrived = |name| messages.any(|(_, mail)| mail.name == name && matches!(mail.fate, Fate::Delivered(_)));
        let history = other.history();
        let is_answered = |id| history.iter().any(|op| op.id == id && op.answer.is_some());
        arrives.is_none_or(has_arrived)
            && self.failure.requests(self.narrator).into_iter().all(is_answered)
            && flaws(other).is_empty()
    }

    /// The run as a scenario and interventions. Branches share their scenario, so an entry that is to change leaves the
    /// timeline, with the others of its moment.
    fn split(&self, entry: Option<&Planned<Tree>>) -> (Scenario, Vec<Planned<Tree>>) {
        let mut scenario = Scenario { expect: Vec::new(), ..self.session().scenario().clone() };
        let when = entry.filter(|entry| scenario.timeline.contains(entry)).map(|entry| entry.when);
        let moved = scenario.timeline.extract_if(.., |it| Some(it.when) == when);
        let deeds = in_order(moved.chain(self.session().interventions().iter().cloned()).collect());
        (scenario, deeds)
    }

    fn edit(&mut self, change: Change<'a>) -> Option<Edit<'a>> {
        let time = |event| self.session().trace().event(event).map(|row| row.at);
        let (removed, added, mail, text) = match change {
            Change::Passes(mail) => (None, self.passage(mail)?, Some(mail), self.lost(mail)),
            Change::Without((entry, fault)) => {
                let mail = self.messages().find(|mail| Some(mail.name) == fault.aim.message);
                (Some(entry), Vec::new(), mail, self.needless(fault, mail))
            }
            Change::Later((entry, fault)) => {
                let (at, next) = self.next_without((entry, fault))?;
                let what = entry.what.aimed(&fault.aim.nodes);
                (Some(entry), vec![planned(just_after(at), what)], None, self.race(fault.event, &next))
            }
            Change::Before(mail, event) => {
                let sooner = planned(just_before(time(event)?), Intervention::Deliver(mail.name));
                let (what, sent) = (self.narrator.mail(mail), mail.cause);
                let second = told!([what], "{what}, sent at {sent}", "{what}（在 {sent} 发出）");
                (None, vec![sooner], Some(mail), self.race(event, &second))
            }
            Change::After(mail, next) => {
                let Fate::Delivered(event) = mail.fate else { return None };
                let delay = Intervention::Delay(mail.name, just_after(time(next)?).since(mail.ends));
                let text = self.race(event, &self.narrator.trigger(next));
                (None, vec![planned(just_before(mail.ends), delay)], Some(mail), text)
            }
        };
        Some(Edit { removed, added, arrives: mail.map(|mail| mail.name), change: text })
    }

    /// The interventions that let one lost message through, and no other. Its link must work when it is sent, and when it
    /// arrives.
    fn passage(&self, mail: &MessageRow) -> Option<Vec<Planned<Tree>>> {
        let Recorded::Run(recording) = self.session().recorded() else { return None };
        let (sent, due) = (recording.world_after(mail.cause.0), self.session().trace().first_after(mail.ends));
        let mut added = opened(sent.network(), mail.name, just_before(mail.sent)..just_after(mail.sent));
        let siblings = self.messages().filter(|it| it.sent == mail.sent && it.name != mail.name && is_lost(it));
        added.extend(siblings.map(|it| planned(just_after(mail.sent), Intervention::Drop(it.name))));
        let due = recording.world_after(due);
        if due.network().severed(mail.name.from, mail.name.to) {
            added.extend(opened(due.network(), mail.name, just_before(mail.ends)..mail.ends));
            added.push(planned(just_before(mail.ends), Intervention::Deliver(mail.name)));
        }
        Some(added)
    }

    /// The time and trigger of the event that a fault keeps from coming next at its nodes. Nothing if another
    /// intervention, such as its repair, comes first.
    fn next_without(&mut self, (entry, fault): Fault<'a>) -> Option<(Time, Bilingual)> {
        let (scenario, own) = self.split(Some(entry));
        let others = self.planned().filter(|it| it.when > entry.when && it.what.kind() != InterventionKind::Invoke);
        let limit = others.map(|it| it.when.at).min().unwrap_or(self.until);
        let mut other = start(open_to_judge(scenario).ok()?, &without(&own, Some(entry)))?;
        other.advance(entry.when.at, u32::MAX);
        let next = loop {
            let event = other.step().then(|| other.cursor().latest()).flatten();
            let row = event.and_then(|event| other.trace().event(event)).filter(|row| just_after(row.at) < limit);
            match event.zip(row) {
                Some((_, row)) if !fault.aim.nodes.contains(&row.node) => {}
                next => break next.map(|(event, row)| (row.at, Narrator::of(&*other).trigger(event))),
            }
        };
        self.spent += work(&*other);
        next
    }

    fn lost(&self, mail: &MessageRow) -> Sentence {
        let (session, MsgName { from, to, .. }, kind) = (self.session(), mail.name, mail.tag.name);
        let later = || self.messages().filter(|it| (it.name.from, it.name.to) == (from, to) && it.cause > mail.cause);
        let (from, to, sent, what) = (name(session, from), name(session, to), mail.cause, self.narrator.mail(mail));
        let again = match (later().next().is_none(), later().all(|it| it.tag.name != kind)) {
            (true, _) => told!(", and {from} never sent to {to} again", "，此后 {from} 再也没有向 {to} 发送消息"),
            (_, true) => told!(", and {from} never sent it again", "，此后 {from} 没有重发"),
            _ => Bilingual::default(),
        };
        let request = triggers(session.trace(), sent).into_iter().find_map(|event| self.narrator.invoked(event));
        let request = request
            .map(|op| told!(", for the request {}", "，由请求 {} 引起", self.narrator.request(op.id)))
            .unwrap_or_default();
        let text = told!(
            [what, request, again],
            "{what} ({sent}{request}) was lost{again}. Had it arrived, the run would hold.",
            "{what}（{sent}{request}）丢失了{again}。如果它到达，这次运行就不会出错。"
        );
        Sentence::at(sent, text)
    }

    /// Says that the run holds without a fault. `mail` is the message that the fault hits.
    fn needless(&self, fault: &FaultRow, mail: Option<&MessageRow>) -> Sentence {
        let (what, event) = (fault_in_words(self.session(), fault), fault.event);
        let text = match (fault.kind, mail.map(|mail| (mail, mail.fate))) {
            (InterventionKind::Drop, Some((mail, _))) => return self.lost(mail),
            (InterventionKind::Delay, Some((mail, Fate::Delivered(arrival)))) => {
                let (what, sent) = (self.narrator.mail(mail), mail.cause);
                let text = told!(
                    [what],
                    "{what} ({sent}) arrived late, at {arrival}. Had it come on time, the run would hold.",
                    "{what}（{sent}）迟到了，在 {arrival} 才到达。如果它准时到达，这次运行就不会出错。"
                );
                return Sentence::at(arrival, text);
            }
            _ => told!(
                [what],
                "At {event}, {what}. Without that, the run would hold.",
                "在 {event}，{what}。没有这件事，这次运行就不会出错。"
            ),
        };
        Sentence::at(event, text)
    }

    /// Says that an event came before something else.
    fn race(&self, first: EventId, second: &Bilingual) -> Sentence {
        let faults = self.session().trace().faults();
        let text = match faults.iter().find(|fault| fault.event == first && fault.kind != InterventionKind::Invoke) {
            Some(fault) => {
                let what = fault_in_words(self.session(), fault);
                told!(
                    [what, second],
                    "At {first}, {what}, just before {second}. In the other order, the run would hold.",
                    "在 {first}，{what}，恰好早于 {second}。如果顺序相反，这次运行就不会出错。"
                )
            }
            None => {
                let what = self.narrator.trigger(first);
                told!(
                    [what, second],
                    "A race: {what} ({first}) came before {second}. In the other order, the run would hold.",
                    "竞态：{what}（{first}）早于 {second}。如果顺序相反，这次运行就不会出错。"
                )
            }
        };
        Sentence::at(first, text)
    }
}

fn is_lost(mail: &MessageRow) -> bool {
    matches!(mail.fate, Fate::Lost | Fate::Doomed)
}

/// The interventions that make a message's link work for a moment, and then leave the network as it was.
fn opened(network: &Network, MsgName { from, to, .. }: MsgName, moment: Range<Time>) -> Vec<Planned<Tree>> {
    use Intervention::{Cut, Mend, Partition, Relink};
    let (link, mut pairs) = (*network.link(from, to), Vec::new());
    if link.loss != Ratio::ZERO {
        let lossless = netsplit_sim::Link { loss: Ratio::ZERO, ..link };
        pairs.push([lossless, link].map(|link| Relink(from.into(), to.into(), link)));
    }
    if network.cut.contains(&(from, to)) {
        pairs.push([Mend(from.into(), to.into()), Cut(from.into(), to.into())]);
    }
    if network.sides.get(from.index()) != network.sides.get(to.index()) {
        let nodes = || (0..).map(NodeId).zip(&network.sides);
        let group = |side| nodes().filter(|(_, own)| *own == side).map(|(node, _)| node.into()).collect();
        let groups = network.sides.iter().collect::<BTreeSet<_>>().into_iter().map(group).collect();
        pairs.push([Partition(Vec::new()), Partition(groups)]);
    }
    pairs.into_iter().flat_map(|[open, close]| [planned(moment.start, open), planned(moment.end, close)]).collect()
}

fn without(all: &[Planned<Tree>], entry: Option<&Planned<Tree>>) -> Vec<Planned<Tree>> {
    all.iter().filter(|it| Some(*it) != entry).cloned().collect()
}

fn start(mut session: Box<dyn Session>, deeds: &[Planned<Tree>]) -> Option<Box<dyn Session>> {
    session.plan(deeds).ok().map(|()| session)
}
