//! Finds one change to a story's steps after which the same run holds. Each change is an edit of the run's interventions,
//! and is replayed. So what the story says of it is no guess.
//!
//! The result is a whole run, not an excerpt. So it can show that a wait ends, and it has a link.

use super::failure::Failure;
use super::narrator::{Narrator, success};
use super::text::{Sentence, name};
use crate::flaws::flaws;
use crate::sweep::work;
use netsplit_run::branches::Branches;
use netsplit_run::link::encode;
use netsplit_run::tree::Tree;
use netsplit_run::{Link, OpNow, Recorded, Scenario, Session, View, open, open_to_judge};
use netsplit_sim::trace::{Fate, FaultRow, MessageRow};
use netsplit_sim::{
    Bilingual, EventId, Intervention, InterventionKind, Moment, MsgName, Network, NodeId, Planned, Ratio, Target, Time,
    in_order, told,
};
use netsplit_text::internal::SharedSort;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use std::ops::Range;

/// The replays may take so much [work]: about a second.
const BUDGET: u64 = 400_000;

/// A run that differs from a failing one by one small change, and holds.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Neighbour {
    /// The change in words, with the event of the failing run that it concerns.
    pub change: Sentence,
    /// The link to it. The failing run is the link's first branch.
    pub link: String,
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
    failure: &'a Failure,
    /// The events of the story's steps, in order.
    steps: &'a [EventId],
    until: Time,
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
    pub fn new(narrator: &'a Narrator<'a>, failure: &'a Failure, steps: &'a [EventId], until: Time) -> Search<'a> {
        Search { narrator, failure, steps, until }
    }

    /// Tries first the step at which a bug acts. Then the losses among the `messages` of the steps, the faults, and at last the
    /// races, each from the failure backwards.
    pub fn run(self, messages: &[&'a MessageRow], bug: Option<EventId>) -> Option<Neighbour> {
        let losses = messages.iter().rev().filter_map(|mail| self.arrives(mail));
        let faults = self.faults().rev().filter_map(|fault| self.without(fault, messages));
        let races = self.steps.iter().rev().flat_map(|step| self.races(*step, messages));
        let mut edits: Vec<Edit> = losses.chain(faults).chain(races).collect();
        edits.shared_sort_by_key(|edit| edit.change.event != bug);
        let (mut spent, each) = (0, work(self.session()));
        edits.into_iter().find_map(|edit| (spent + each <= BUDGET).then(|| self.try_out(edit, &mut spent))?)
    }

    /// The event and the number of the step that tells an event. A restart can tell its crash.
    fn step(&self, event: EventId) -> Option<(EventId, usize)> {
        let tells =
            |step: EventId| step == self.narrator.handler(event) || self.narrator.crash_before(step) == Some(event);
        self.steps.iter().copied().zip(1..).find(|(step, _)| tells(*step))
    }

    fn session(&self) -> &'a dyn Session {
        self.narrator.session
    }

    fn planned(&self) -> impl DoubleEndedIterator<Item = &'a Planned<Tree>> + use<'a> {
        self.session().scenario().timeline.iter().chain(self.session().interventions())
    }

    /// The faults up to the failure.
    fn faults(&self) -> impl DoubleEndedIterator<Item = Fault<'a>> + use<'a> {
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

    /// A lost message arrives.
    fn arrives(&self, mail: &MessageRow) -> Option<Edit<'a>> {
        let ((event, step), what) =
            (self.step(self.narrator.sender(mail)).filter(|_| is_dropped(mail))?, self.narrator.mail(mail));
        let removed = self.planned().find(|it| it.what == Intervention::Drop(mail.name));
        let added = if removed.is_some() { Vec::new() } else { self.passage(mail)? };
        let text = told!(
            [what],
            "If {what} of step {step} arrives, the run holds.",
            "如果第 {step} 步中 {what} 到达，这次运行就不会出错。"
        );
        Some(Edit { removed, added, arrives: Some(mail.name), change: Sentence::at(event, text) })
    }

    /// A fault does not happen. It must be a step, or delay or copy the message of one.
    fn without(&self, (entry, fault): Fault<'a>, messages: &[&MessageRow]) -> Option<Edit<'a>> {
        let Some(aim) = fault.aim.message else {
            let (event, step) = self.step(fault.event)?;
            let text = told!("Without step {step}, the run holds.", "没有第 {step} 步，这次运行就不会出错。");
            return Some(Edit {
                removed: Some(entry),
                added: Vec::new(),
                arrives: None,
                change: Sentence::at(event, text),
            });
        };
        let mail = messages.iter().rfind(|mail| MsgName { copy: aim.copy, ..mail.name } == aim)?;
        let arrival = if let Fate::Delivered(arrival) = mail.fate { self.step(arrival) } else { None };
        let ((event, step), what) = (arrival.or(self.step(self.narrator.sender(mail)))?, self.narrator.mail(mail));
        let how = match fault.kind {
            InterventionKind::Delay => told!("on time", "准时到达"),
            InterventionKind::Duplicate => told!("only once", "只到达一次"),
            InterventionKind::Damage => told!("undamaged", "完好地到达"),
            _ => return None,
        };
        let text = told!(
            [what, how],
            "If {what} of step {step} arrives {how}, the run holds.",
            "如果第 {step} 步中 {what} {how}，这次运行就不会出错。"
        );
        Some(Edit { removed: Some(entry), added: Vec::new(), arrives: Some(aim), change: Sentence::at(event, text) })
    }

    /// The other orders at a step: another step's message comes first, or a timer that the step stops.
    fn races(&self, event: EventId, messages: &[&MessageRow]) -> Vec<Edit<'a>> {
        let (Some(row), Some((_, step)), Recorded::Run(recording)) =
            (self.narrator.row(event), self.step(event), self.session().recorded())
        else {
            return Vec::new();
        };
        let race = |first: Bilingual, what: Intervention<Tree>| {
            let text = told!(
                [first],
                "If {first} comes before step {step}, the run holds.",
                "如果 {first} 早于第 {step} 步，这次运行就不会出错。"
            );
            Edit {
                removed: None,
                arrives: what.message(),
                added: vec![planned(just_before(row.at), what)],
                change: Sentence::at(event, text),
            }
        };
        let on_its_way = messages
            .iter()
            .filter(|it| it.name.to == row.node && it.sent < row.at && it.ends > row.at && !is_dropped(it));
        let mut races: Vec<Edit> =
            on_its_way.map(|mail| race(self.narrator.mail(mail), Intervention::Deliver(mail.name))).collect();
        if let Some(mail) = self.narrator.mail_of(event).filter(|_| self.narrator.design.is_some()) {
            let [before, after] = [event.0, event.0 + 1].map(|events| recording.world_after(events).timers(row.node));
            let node = name(self.session(), row.node);
            for (timer, _, due) in before.into_iter().filter(|it| after.iter().all(|kept| kept.0 != it.0)) {
                let first = told!("{node}'s timer `{timer}`", "{node} 的定时器 `{timer}`");
                races.push(race(first, Intervention::Delay(mail.name, just_after(due).since(row.at))));
            }
        }
        races
    }

    fn try_out(&self, edit: Edit<'a>, spent: &mut u64) -> Option<Neighbour> {
        let (scenario, own) = self.split(edit.removed);
        let deeds = in_order([without(&own, edit.removed), edit.added].concat());
        let mut other = start(open_to_judge(scenario.clone()).ok()?, &deeds)?;
        let holds = self.failure.recurs(&mut *other, self.until) == Some(false) && self.is_well(&*other, edit.arrives);
        *spent += work(&*other);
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

    /// Whether nothing else is wrong, and the promise is not kept by doing less: the story's requests still succeed.
    fn is_well(&self, other: &dyn Session, arrives: Option<MsgName>) -> bool {
        let mut messages = other.trace().messages_in(0..other.trace().sent());
        let has_arrived = |name| messages.any(|(_, mail)| mail.name == name && matches!(mail.fate, Fate::Delivered(_)));
        let (narrator, history) = (self.narrator, other.history());
        let (culprits, is_told) = (self.failure.culprits(narrator), |event| self.step(event).is_some());
        let mut requests =
            narrator.history.iter().filter(|op| is_told(narrator.asked_at(op)) || is_told(narrator.answered_at(op)));
        let does_as_well = |op: &OpNow| {
            let is_same = |it: &&OpNow| it.op == op.op && (it.id == op.id || it.invoked.1 == op.invoked.1);
            let waits = op.answer.is_none() && culprits.contains(&op);
            history
                .iter()
                .find(is_same)
                .is_some_and(|it| if waits { it.answer.is_some() } else { success(it) >= success(op) })
        };
        arrives.is_none_or(has_arrived) && requests.all(does_as_well) && flaws(other).is_empty()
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

    /// The interventions that let one lost message through, and no other. Its link must work when it is sent, and when it
    /// arrives.
    fn passage(&self, mail: &MessageRow) -> Option<Vec<Planned<Tree>>> {
        let Recorded::Run(recording) = self.session().recorded() else { return None };
        let (sent, due) = (recording.world_after(mail.cause.0), self.session().trace().first_after(mail.ends));
        let mut added = opened(sent.network(), mail.name, just_before(mail.sent)..just_after(mail.sent));
        let siblings = self
            .session()
            .trace()
            .sent_by(mail.cause)
            .map(|(_, it)| it)
            .filter(|it| it.name != mail.name && is_dropped(it));
        added.extend(siblings.map(|it| planned(just_after(mail.sent), Intervention::Drop(it.name))));
        let due = recording.world_after(due);
        if due.network().severed(mail.name.from, mail.name.to) {
            added.extend(opened(due.network(), mail.name, just_before(mail.ends)..mail.ends));
            added.push(planned(just_before(mail.ends), Intervention::Deliver(mail.name)));
        }
        Some(added)
    }
}

/// Whether the network loses a message.
fn is_dropped(mail: &MessageRow) -> bool {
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
