//! Finds the triggers of a failure: small changes after which the same run holds. Each change is an edit of the run's
//! interventions, and is replayed. So what the story says of it is no guess.
//!
//! The result is a whole run, not an excerpt. So it can show that a wait ends, and it has a link.
//!
//! It first leaves out each fault, from the failure backwards. If none is a trigger, it tries the timers and messages
//! that were made to come early. Then it lets a lost message arrive, or swaps two events at one node. A run holds if it
//! keeps every promise to its end, and for at least a second after the time of the failure.
//!
//! `needless.rs` rules out a fault that only moves later events. `late.rs` adds the messages that a run by hand holds back, and
//! `forgotten.rs` the variables that a crash loses.

mod forgotten;
mod late;
mod needless;

use super::failure::Failure;
use super::outline::Outline;
use super::record::request::Outcome;
use super::record::{Fault, Input};
use super::renumbering::Renumbering;
use super::text::{Sentence, at_most, listed};
use crate::flaws::flaws;
use crate::replay::work;
use crate::steps::Steps;
use crate::tolerance::early_timeouts::lateness;
use crate::tolerance::excess::overtaken;
use forgotten::Forgotten;
use netsplit_run::branches::Branches;
use netsplit_run::link::encode;
use netsplit_run::tree::Tree;
use netsplit_run::{Link, Recorded, Scenario, Session, View, open, open_to_judge};
use netsplit_sim::trace::{Fate, MessageRow};
use netsplit_sim::{
    Bilingual, Control, EventId, Intervention, InterventionKind, Moment, MsgId, MsgName, Network, NodeId, Planned,
    Ratio, Target, Time, Trace, in_order, told,
};
use netsplit_text::words::bilingual_list;
use netsplit_text::{CollectSet, words};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use std::ops::Range;

/// The replays may take so much [work]: about a second.
const BUDGET: u64 = 400_000;
/// A changed run is played so often at most, until its interventions hit their messages.
const MOST_ATTEMPTS: usize = 8;
/// The most late messages that a sentence names.
const MOST_LATE: usize = 5;

/// A run that differs from a failing one by one small change, and holds.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Neighbour {
    /// The change in words, with the event of the failing run that it concerns.
    pub change: Sentence,
    /// The link to it. The failing run is the link's first branch.
    pub link: String,
}

/// A change to a run.
#[derive(Clone, Copy)]
pub(super) enum Edit {
    /// The fault in this event does not happen.
    Without(EventId),
    /// A lost message arrives.
    Arrives(MsgId),
    /// A message arrives just before an event at its receiver.
    Sooner(MsgId, EventId),
    /// A timer expires, at this time, before the event that stops it.
    TimerFirst(&'static str, Time, EventId),
}

/// What the replays have shown.
#[derive(Default)]
pub(super) struct Triggers {
    /// Whether the budget ran out among the faults, so that an earlier one may be a trigger, too.
    pub has_untried: bool,
    /// The faults without which the failure does not happen...
    pub faults: Vec<EventId>,
    /// ...and whether something else is wrong without one of them.
    has_other_flaws: bool,
    /// The faults without which the run holds only because its later requests and faults then miss.
    pub needless: Vec<EventId>,
    /// The messages that must come late or never in a run by hand, besides the neighbour's.
    pub late_messages: Vec<MsgId>,
    /// What the crashes that are triggers have lost.
    pub forgotten: Vec<Forgotten>,
    /// One change after which the run holds, and the link to that run.
    pub neighbour: Option<(Edit, String)>,
    /// A timer without whose lateness the failure does not happen.
    pub late_timer: Option<LateTimer>,
}

/// A timer that is overdue at an event of its node, in a run that is played by hand.
#[derive(Clone, Copy)]
pub(super) struct LateTimer {
    node: NodeId,
    name: &'static str,
    due: Time,
    pub event: EventId,
}

impl LateTimer {
    pub fn text(self, outline: &Outline) -> Option<Bilingual> {
        let (LateTimer { name, .. }, record) = (self, outline.record);
        let (node, step) = (record.name(self.node), outline.number(self.event)?);
        let late = lateness(self.due, record[self.event].at)?;
        Some(told!(
            "{node}'s timer `{name}` is late: in step {step}, it is {late} overdue. On time, this failure does not happen.",
            "{node} 的定时器 `{name}` 迟到了：在第 {step} 步，它已过期 {late}。如果它准时到期，这个故障就不会出现。"
        ))
    }
}

/// The search for the triggers of one run.
pub(super) struct Search<'a> {
    session: &'a dyn Session,
    failure: &'a Failure,
    outline: &'a Outline<'a>,
    until: Time,
    spent: u64,
    /// The run without the faults that were found needless. It is read when it is first needed.
    steps: Option<Steps>,
}

/// A changed run that has been played.
struct Trial {
    session: Box<dyn Session>,
    /// The interventions of the failing run, in the same scenario.
    original: Vec<Planned<Tree>>,
    fails: bool,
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

impl Edit {
    /// The event that it changes.
    fn event(self, outline: &Outline) -> Option<EventId> {
        match self {
            Edit::Without(event) | Edit::Sooner(_, event) | Edit::TimerFirst(.., event) => Some(event),
            Edit::Arrives(id) => outline.record[id].sender,
        }
    }

    /// The message that it lets arrive.
    fn message(self) -> Option<MsgId> {
        if let Edit::Arrives(id) | Edit::Sooner(id, _) = self { Some(id) } else { None }
    }

    /// Adds the steps that its sentence names.
    pub fn add_to(self, outline: &mut Outline) {
        if let Some(id) = self.message() {
            outline.add_late_message(id);
        }
        if let Some(event) = self.event(outline)
            && !matches!(self, Edit::Without(_))
        {
            outline.require(event);
        }
    }

    /// As a condition: `if n1's vote to n2 of step 3 arrives`.
    fn text(self, outline: &Outline) -> Option<Bilingual> {
        let record = outline.record;
        let step = outline.number(self.event(outline)?)?;
        let (id, how) = match self {
            Edit::Without(event) => {
                let fault = record.fault(event)?;
                if record.is_early(outline.events()[step - 1]) && fault.kind == InterventionKind::Fire {
                    return Some(told!(
                        "if the timer of step {step} does not expire early",
                        "如果第 {step} 步的定时器不提前到期"
                    ));
                }
                let Some(id) = fault.message else { return Some(told!("without step {step}", "没有第 {step} 步")) };
                let how = match fault.kind {
                    InterventionKind::Delay => told!("is not delayed", "不被延迟"),
                    InterventionKind::Deliver => told!("does not arrive early", "不提前到达"),
                    InterventionKind::Duplicate => told!("is not duplicated", "不被复制"),
                    InterventionKind::Damage => told!("is not damaged", "不被损坏"),
                    _ => told!("is not dropped", "不被丢弃"),
                };
                (id, how)
            }
            Edit::Arrives(id) => (id, told!("arrives", "到达")),
            Edit::Sooner(id, _) => (id, told!("arrives before step {step}", "早于第 {step} 步到达")),
            Edit::TimerFirst(timer, _, event) => {
                let Input::Message(id) = record[event].input else { return None };
                (id, told!("is delayed until the timer `{timer}` has expired", "延迟到定时器 `{timer}` 到期之后"))
            }
        };
        let message = message_of_step(outline, id, step);
        Some(told!([message, how], "if {message} {how}", "如果{message} {how}"))
    }
}

/// ``n1's `vote` to n2 of step 3``. `fallback` is the step to name if none has sent it.
fn message_of_step(outline: &Outline, id: MsgId, fallback: usize) -> Bilingual {
    let record = outline.record;
    let message = &record[id];
    let sent = message.sender.and_then(|sender| outline.number(sender)).unwrap_or(fallback);
    let (kind, [from, to]) = (&message.kind, [message.from, message.to].map(|node| record.name(node)));
    told!("{from}'s `{kind}` to {to} of step {sent}", "第 {sent} 步中 {from} 发给 {to} 的 `{kind}`")
}

/// `step 3`, or `steps 3 and 5`.
fn steps_of(outline: &Outline, events: &[EventId]) -> Bilingual {
    let numbers: BTreeSet<usize> = events.iter().filter_map(|event| outline.number(*event)).collect_set();
    let numbers: Vec<String> = numbers.iter().map(usize::to_string).collect();
    let noun = if numbers.len() > 1 { "steps" } else { "step" };
    let steps = bilingual_list(numbers.iter().map(String::as_str));
    told!([steps], "{noun} {steps}", "第 {steps} 步")
}

/// How a changed run ends that does not have the failure.
pub(super) fn result_text(has_other_flaws: bool) -> Bilingual {
    if has_other_flaws {
        told!("this failure does not happen", "这个故障就不会出现")
    } else {
        told!("the run holds", "这次运行就不会出错")
    }
}

impl Triggers {
    /// The numbers of the steps that are triggers.
    pub fn steps(&self, outline: &Outline) -> BTreeSet<usize> {
        let changed = self.neighbour.as_ref().and_then(|(edit, _)| edit.event(outline));
        let senders = self.late_messages.iter().filter_map(|id| outline.record[*id].sender);
        self.faults.iter().copied().chain(changed).chain(senders).filter_map(|event| outline.number(event)).collect()
    }

    /// All that the replays have shown of faults and messages. The `decisive_step` has a sentence of its own.
    pub fn sentences(&self, outline: &Outline, decisive_step: Option<usize>) -> Bilingual {
        let mut all = Vec::from_iter(self.text(outline));
        for forgotten in self.forgotten.iter().filter(|it| outline.number(it.restart) != decisive_step) {
            all.extend(forgotten.text(outline));
        }
        let also = if all.is_empty() { Bilingual::default() } else { told!(" also", "还") };
        let late: Vec<_> = self.late_messages.iter().map(|id| message_of_step(outline, *id, 0)).collect();
        if let [message] = &late[..] {
            all.push(told!(
                [also, message],
                "The failure{also} needs {message} to come late or never. It does not happen if that message and any reply arrive at once.",
                "这个故障{also}需要{message} 迟到或不到。如果这条消息及其回复立即到达，它就不会出现。"
            ));
        } else if !late.is_empty() {
            let messages = listed(&at_most(late, MOST_LATE, ("messages", "条消息")));
            all.push(told!(
                [also, messages],
                "The failure{also} needs these messages to come late or never: {messages}. It does not happen if one of them and any reply arrive at once.",
                "这个故障{also}需要以下消息迟到或不到：{messages}。如果其中任何一条及其回复立即到达，它就不会出现。"
            ));
        }
        if !self.needless.is_empty() {
            let steps = steps_of(outline, &self.needless);
            let (noun, them) = if self.needless.len() > 1 { ("faults", "them") } else { ("fault", "it") };
            all.push(told!(
                [steps],
                "The failure does not need the {noun} in {steps}: it also happens without {them}, if the later requests and faults come at other times.",
                "{steps}中的故障并非必需：去掉之后，只要调整后续请求和故障的时间，运行仍会同样出错。"
            ));
        }
        Bilingual::joined(&all, words(" ", ""))
    }

    fn text(&self, outline: &Outline) -> Option<Bilingual> {
        let result = result_text(self.has_other_flaws);
        if self.faults.len() > 1 {
            let steps = steps_of(outline, &self.faults);
            return Some(told!(
                [steps, result],
                "The triggers are faults in {steps}: without any one of them, {result}.",
                "诱因是{steps}中的故障：少了其中任何一个，{result}。"
            ));
        }
        let edit = self
            .faults
            .first()
            .map(|fault| Edit::Without(*fault))
            .or(self.neighbour.as_ref().map(|(edit, _)| *edit))?;
        let change = edit.text(outline)?;
        Some(told!([change, result], "The trigger: {change}, {result}.", "诱因：{change}，{result}。"))
    }

    pub fn neighbour(&self, outline: &Outline) -> Option<Neighbour> {
        let (edit, link) = self.neighbour.clone()?;
        let text = self.text(outline)?;
        let event = outline.events()[outline.number(edit.event(outline)?)? - 1];
        Some(Neighbour { change: Sentence::at(event, text), link })
    }
}

impl<'a> Search<'a> {
    /// A changed run must hold `until` a time.
    pub fn new(session: &'a dyn Session, failure: &'a Failure, outline: &'a Outline<'a>, until: Time) -> Search<'a> {
        Search { session, failure, outline, until, spent: 0, steps: None }
    }

    /// Leaves out each fault, from the failure backwards. If none is a trigger, it tries the timers and messages that were
    /// made to come early, and then the steps' losses and races.
    pub fn run(mut self) -> Triggers {
        let mut found = Triggers::default();
        let faults = self.outline.record.faults.iter().filter(|it| it.event <= self.outline.end && !it.is_repair());
        let (early, others): (Vec<_>, Vec<_>) = faults.filter(|fault| !fault.is_move).partition(|fault| {
            matches!(fault.kind, InterventionKind::Fire | InterventionKind::Deliver) && !fault.puts_off_timer
        });
        self.leave_out_each(&others, &mut found);
        if found.faults.is_empty() {
            self.leave_out_each(&early, &mut found);
        }
        if found.faults.is_empty() {
            // Letting such a message through would only move the later events again.
            let record = self.outline.record;
            let faults = found.needless.iter().filter_map(|event| record.fault(*event));
            let hindered: Vec<MsgId> = faults.flat_map(|fault| needless::hindered(record, fault)).collect();
            let mut edits = self.losses_and_races();
            edits.retain(|edit| edit.message().is_none_or(|id| !hindered.contains(&id)));
            found.neighbour = edits.into_iter().find_map(|edit| {
                let trial = self.play(edit).filter(|trial| !trial.fails && self.is_well(&*trial.session, edit))?;
                if !self.is_allowed(&*trial.session) {
                    return None;
                }
                Some((edit, self.link(&trial)?))
            });
        }
        found.late_timer = self.late_timers().into_iter().find(|timer| {
            let on_time = planned(timer.due, Intervention::Fire(timer.node.into(), Some(timer.name.to_owned())));
            !self.is_spent() && self.play_with(None, &[on_time]).is_some_and(|trial| !trial.fails)
        });
        found.forgotten = self.forgotten(&found.faults);
        let named = found.neighbour.as_ref().and_then(|(edit, _)| edit.message());
        found.late_messages = self.late_messages();
        found.late_messages.retain(|id| Some(*id) != named);
        found
    }

    /// The timers that a node should have handled before one of its steps, each with the last such step.
    fn late_timers(&self) -> Vec<LateTimer> {
        let (record, mut all) = (self.outline.record, Vec::<LateTimer>::new());
        let Recorded::Run(recording) = self.session.recorded() else { return all };
        for (&event, step) in self.outline.steps.iter().rev() {
            let Some(node) = record[event].node else { continue };
            if !step.matters() || !self.session.trace().is_by_hand(event.0) {
                continue;
            }
            for (name, _, due) in recording.world_after(event.0).timers(node) {
                let is_known = all.iter().any(|it| (it.node, it.name) == (node, name));
                if lateness(due, record[event].at).is_some() && record[event].input != Input::Timer(name) && !is_known {
                    all.push(LateTimer { node, name, due, event });
                }
            }
        }
        all
    }

    fn leave_out_each(&mut self, faults: &[&Fault], found: &mut Triggers) {
        let mut spared = Vec::new();
        for fault in faults.iter().rev() {
            found.has_untried |= self.is_spent();
            if let Some(trial) = self.play(Edit::Without(fault.event))
                && !trial.fails
            {
                spared.push((fault, trial));
            }
        }
        // The second replays come last, so that they take no other fault's share of the budget.
        for (fault, trial) in spared {
            if self.is_needless(fault) {
                found.needless.push(fault.event);
                continue;
            }
            found.faults.push(fault.event);
            if !flaws(&*trial.session).is_empty() {
                found.has_other_flaws = true;
            } else if found.neighbour.is_none() {
                found.neighbour = self.link(&trial).map(|link| (Edit::Without(fault.event), link));
            }
        }
    }

    fn losses_and_races(&self) -> Vec<Edit> {
        let record = self.outline.record;
        let Recorded::Run(recording) = self.session.recorded() else { return Vec::new() };
        let steps = || self.outline.steps.iter().rev().filter(|(_, step)| step.matters()).map(|(event, _)| *event);
        let sent = steps().flat_map(|event| record[event].sent.clone());
        let (lost, others): (Vec<_>, Vec<_>) = sent.partition(|id| record[*id].is_lost);
        let mut edits: Vec<Edit> = lost.into_iter().map(Edit::Arrives).collect();
        for event in steps() {
            let Some(node) = record[event].node else { continue };
            for id in &others {
                let message = &record[*id];
                if message.to == node && message.sender < Some(event) && message.arrival_by(event).is_none() {
                    edits.push(Edit::Sooner(*id, event));
                }
            }
            // A program has one timer for all of its own.
            if record.received(event).is_some() && !self.outline.code.has_hidden_state() {
                let kept = recording.world_after(event.0 + 1).timers(node);
                for (timer, _, due) in recording.world_after(event.0).timers(node) {
                    if kept.iter().all(|(name, ..)| *name != timer) {
                        edits.push(Edit::TimerFirst(timer, due, event));
                    }
                }
            }
        }
        edits
    }

    /// A fault as it was planned.
    fn entry(&self, fault: &Fault) -> Option<&'a Planned<Tree>> {
        let message = fault.message.and_then(|id| self.session.trace().message(id)).map(|mail| mail.name);
        let at = self.outline.record[fault.event].at;
        self.session.scenario().timeline.iter().chain(self.session.interventions()).find(|it| {
            let is_other = |(target, node): (&&Target, &NodeId)| matches!(target, Target::Node(named) if named != node);
            let is_aimed = !fault.sides.is_empty() || !it.what.targets().iter().zip(&fault.nodes).any(is_other);
            let has_message = message.is_none() || it.what.message() == message;
            it.when.at == at
                && it.what.kind() == fault.kind
                && has_message
                && is_aimed
                && Control::of(&it.what).is_none()
        })
    }

    fn is_spent(&self) -> bool {
        self.spent + work(self.session) > BUDGET
    }

    /// Plays the run with a change. Nothing if that cannot be done within the budget, or has no verdict.
    fn play(&mut self, edit: Edit) -> Option<Trial> {
        let record = self.outline.record;
        let trace = self.session.trace();
        if self.is_spent() {
            return None;
        }
        let before = |event: EventId, what| vec![planned(just_before(record[event].at), what)];
        let (removed, added) = match edit {
            Edit::Without(event) => {
                let entry = self.entry(record.fault(event)?)?;
                match entry.what {
                    // By hand, a message that is only spared would wait for ever.
                    Intervention::Drop(name) if trace.is_by_hand(event.0) => {
                        (Some(entry), vec![Planned { when: entry.when, what: Intervention::Deliver(name) }])
                    }
                    _ => (Some(entry), Vec::new()),
                }
            }
            Edit::Arrives(id) => (None, self.passage(trace.message(id).filter(|mail| is_dropped(mail))?)?),
            Edit::Sooner(id, event) => (None, before(event, Intervention::Deliver(trace.message(id)?.name))),
            Edit::TimerFirst(_, due, event) => {
                let Input::Message(id) = record[event].input else { return None };
                (
                    None,
                    before(
                        event,
                        Intervention::Delay(trace.message(id)?.name, just_after(due).since(record[event].at)),
                    ),
                )
            }
        };
        self.play_with(removed, &added)
    }

    /// Plays the run without one intervention, and with some others. Those that stay must hit the messages that they did.
    fn play_with(&mut self, removed: Option<&Planned<Tree>>, added: &[Planned<Tree>]) -> Option<Trial> {
        let failing = self.session;
        let all = failing.scenario().timeline.iter().chain(failing.interventions());
        let names: BTreeSet<MsgName> =
            all.filter(|it| Some(*it) != removed).filter_map(|it| it.what.message()).collect_set();
        let mut renumbering = Renumbering::default();
        for _ in 0..MOST_ATTEMPTS {
            let (scenario, original) = self.split(&|it| Some(it) == removed || renumbering.affects(it));
            let kept = original.iter().filter(|it| Some(*it) != removed).map(|it| renumbering.apply(it));
            let deeds = in_order(kept.chain(added.iter().cloned()).collect());
            let mut session = start(open_to_judge(scenario).ok()?, &deeds)?;
            let fails = self.failure.recurs(&mut *session, self.until);
            self.spent += work(&*session);
            if fails? {
                return Some(Trial { session, original, fails: true });
            }
            // Only the replay shows the numbers. With the right ones it goes on differently, which can change later ones.
            let seen = Renumbering::of(&names, failing.trace(), session.trace());
            if seen == renumbering {
                return Some(Trial { session, original, fails: false });
            }
            if self.is_spent() {
                break;
            }
            renumbering = seen;
        }
        None
    }

    /// The link to a run that holds, with the failing run as its first branch.
    fn link(&self, Trial { session, original, .. }: &Trial) -> Option<String> {
        let scenario = session.scenario().clone();
        let interventions = session.interventions().to_vec();
        let mut failing = start(open(scenario.clone()).ok()?, original)?;
        self.failure.recurs(&mut *failing, self.until)?.then_some(())?;
        let mut branches = Branches::default();
        let number = branches.add(&*failing, interventions.clone(), session.cursor());
        let mut holding = branches.switch(number, &*failing).ok()?;
        holding.fast_forward(session.cursor());
        let view = View::default();
        encode(&Link { scenario, interventions, cursor: holding.cursor(), hash: holding.hash(), view, branches }).ok()
    }

    /// Whether the scenario's network could do what a changed run does. It may do whatever the failing run has done.
    fn is_allowed(&self, other: &dyn Session) -> bool {
        let (scenario, own) = (self.session.scenario(), self.session.trace());
        let tolerance = scenario.tolerates();
        let is_fifo = |name: &MsgName| tolerance.fifo || self.session.network().link(name.from, name.to).fifo;
        let known = overtaken(own);
        let has_overtaking = overtaken(other.trace()).iter().any(|name| is_fifo(name) && !known.contains(name));
        let longest_delay = |trace: &Trace| {
            let messages = trace.messages_in(0..trace.sent()).map(|(_, mail)| mail);
            messages.filter(|mail| matches!(mail.fate, Fate::Delivered(_))).map(|mail| mail.ends.since(mail.sent)).max()
        };
        let delay = longest_delay(other.trace());
        !has_overtaking && (delay <= longest_delay(own) || delay.is_none_or(|delay| tolerance.allows_delay(delay)))
    }

    /// Whether nothing else is wrong, and the promise is not kept by doing less: the story's requests still succeed.
    fn is_well(&self, other: &dyn Session, edit: Edit) -> bool {
        let mail = edit.message().and_then(|id| self.session.trace().message(id));
        if mail.is_some_and(|mail| !has_delivered(other, mail.name)) {
            return false;
        }
        let history = other.history();
        for (request, op) in self.outline.record.requests.iter().zip(self.session.history()) {
            if !self.outline.steps.get(&request.asked).is_some_and(|step| step.matters()) {
                continue;
            }
            let twin = history.iter().find(|it| it.op == op.op && (it.id == op.id || it.invoked.1 == op.invoked.1));
            let waits = op.answer.is_none() && self.failure.requests.contains(&request.invoked);
            if !twin.is_some_and(|it| if waits { it.answer.is_some() } else { Outcome::of(it) >= Outcome::of(&op) }) {
                return false;
            }
        }
        flaws(other).is_empty()
    }

    /// The run as a scenario and interventions. Branches share their scenario, so an entry that is to change leaves the
    /// timeline, with the others of its moment.
    fn split(&self, changes: &dyn Fn(&Planned<Tree>) -> bool) -> (Scenario, Vec<Planned<Tree>>) {
        let mut scenario = Scenario { expect: Vec::new(), ..self.session.scenario().clone() };
        let moments: Vec<Moment> = scenario.timeline.iter().filter(|it| changes(it)).map(|it| it.when).collect();
        let moved = scenario.timeline.extract_if(.., |it| moments.contains(&it.when));
        let deeds = in_order(moved.chain(self.session.interventions().iter().cloned()).collect());
        (scenario, deeds)
    }

    /// The interventions that let one lost message through, and no other. Its link must work when it is sent, and when it
    /// arrives.
    fn passage(&self, mail: &MessageRow) -> Option<Vec<Planned<Tree>>> {
        let Recorded::Run(recording) = self.session.recorded() else { return None };
        let (sent, due) = (recording.world_after(mail.cause.0), self.session.trace().first_after(mail.ends));
        let mut added = opened(sent.network(), mail.name, just_before(mail.sent)..just_after(mail.sent));
        let siblings = self
            .session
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

fn has_delivered(run: &dyn Session, name: MsgName) -> bool {
    let mut messages = run.trace().messages_in(0..run.trace().sent());
    messages.any(|(_, mail)| mail.name == name && matches!(mail.fate, Fate::Delivered(_)))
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
        let groups = network.sides.iter().collect_set().into_iter().map(group).collect();
        pairs.push([Partition(Vec::new()), Partition(groups)]);
    }
    pairs.into_iter().flat_map(|[open, close]| [planned(moment.start, open), planned(moment.end, close)]).collect()
}

pub(super) fn start(mut session: Box<dyn Session>, deeds: &[Planned<Tree>]) -> Option<Box<dyn Session>> {
    session.plan(deeds).ok().map(|()| session)
}
