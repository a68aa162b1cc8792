//! Steers a run along steps.
//!
//! The run plays on its own clock, and takes the steps in turn. It waits for an arrival or a timeout while that can still come.
//! Otherwise it lets the step's time pass, so a run that has left the steps still gets their faults at about the same times. An
//! intervention is made when its time has passed, or sooner if a later step is about to happen.
//!
//! A run that is played by hand waits for nothing. There each step is a move. Other runs are not followed by hand: that
//! would make every other message and timer late, whatever the scenario tolerates, and programs read their clocks.

use super::injector::{Injector, LONGEST_WAIT};
use super::matching::{Matching, Status};
use super::{Action, Delivery, Expiry, ExtraMessages, Step, Steps, Timeout};
use crate::replay::{AFTER_FAILURE, work, work_of_start};
use crate::tolerance::allowance::Allowance;
use netsplit_run::by_hand::{is_by_hand, make_move, waiting};
use netsplit_run::{Progress, Recorded, Scenario, Session, Tree, check, program};
use netsplit_sim::digest::digest;
use netsplit_sim::trace::{Fate, MessageRow};
use netsplit_sim::{Condition, EventId, Intervention, InterventionKind, MsgId, MsgName, NodeId, Span, Time};
use std::collections::BTreeSet;

/// "Just before" an event is at most this much before it.
const MARGIN: Span = Span::micros(1);
/// Times and delays are multiples of this where they can be, so that people can read them.
const ROUND: Span = Span::micros(100);
/// A timeout may come later than its step, by this many times as long as its node had waited for it.
const PATIENCE: u64 = 3;

/// A run that has followed steps.
pub struct Followed {
    /// The same run as an ordinary scenario.
    pub scenario: Scenario,
    /// The run as it was steered. It has further interventions, and may end sooner, so it is not the one to judge.
    pub session: Box<dyn Session>,

    status: Vec<Status>,
}

impl Followed {
    /// The [work] that it has taken.
    pub fn work(&self) -> u64 {
        work(&*self.session) + work_of_start(&self.scenario)
    }

    /// The event of [`Followed::session`] that stands for a step.
    pub fn event_of(&self, index: usize) -> Option<EventId> {
        if let Status::Done(event) = self.status[index] { Some(event) } else { None }
    }

    /// The most by which any step has come later than its gap says.
    pub fn longest_lag(&self, steps: &Steps) -> Span {
        let mut longest = Span::ZERO;
        let mut expected = Time::ZERO;
        for (index, step) in steps.list.iter().enumerate() {
            expected += step.gap;
            if let Some(row) = self.event_of(index).and_then(|event| self.session.trace().event(event)) {
                longest = longest.max(row.at.since(expected));
                expected = row.at;
            }
        }
        longest
    }

    /// Whether the run went on without a step.
    pub fn has_missed(&self, index: usize) -> bool {
        self.status[index] == Status::Missed
    }
}

/// Steers a run along steps, for at most `most_events`. `open` starts the run of a scenario. The run gets the faults of the steps,
/// and others only within `allowance`.
pub fn follow(
    steps: &Steps,
    open: &dyn Fn(&Scenario) -> Option<Box<dyn Session>>,
    allowance: Allowance,
    most_events: u32,
) -> Option<Followed> {
    let test = program::test_of(&steps.scenario);
    let mut stage = steps.scenario.clone();
    if test.as_ref().is_some_and(|test| test.period.is_none()) {
        // The final reads must not come before the last step.
        stage = program::with_time_limit(stage, check::LONGEST.scale(1, 2));
    }
    let session = open(&stage)?;
    let mut follower = Follower {
        steps: &steps.list,
        matching: Matching::new(steps, &*session),
        run: Injector::new(session, allowance),
        begun: Time::ZERO,
        extra: steps.extra,
        most_events,
        missed_timers: BTreeSet::new(),
        decided: BTreeSet::new(),
    };
    follower.take_steps();
    follower.end_holds();
    let end = Span(follower.now().0.max(1).next_multiple_of(Span::millis(1).0));
    let mut scenario =
        Scenario { timeline: follower.run.timeline(), until: Time::ZERO + end, ..steps.scenario.clone() };
    if test.is_some() {
        scenario = program::with_time_limit(scenario, end);
    } else if !follower.run.session.violations().is_empty() {
        scenario.until += AFTER_FAILURE;
    }
    Some(Followed { scenario, session: follower.run.session, status: follower.matching.status })
}

struct Follower<'a> {
    steps: &'a [Step],
    matching: Matching<'a>,
    run: Injector,
    extra: ExtraMessages,
    /// When the wait for the next step began.
    begun: Time,
    most_events: u32,
    /// The timers whose last step did not come. Their repeats are not waited for.
    missed_timers: BTreeSet<(NodeId, &'static str)>,
    /// The messages for which a delay was made or refused.
    decided: BTreeSet<MsgId>,
}

/// A method that returns nothing means that the run cannot go on.
impl Follower<'_> {
    fn take_steps(&mut self) -> Option<()> {
        let nodes = self.run.session.names().len() as u32;
        self.play(Time::ZERO, nodes)?;
        for (index, step) in self.steps.iter().enumerate() {
            self.matching.next = index;
            self.begun = self.now();
            if is_by_hand(&*self.run.session) {
                self.take_by_hand(index)?;
            } else {
                self.take(index)?;
            }
            // The fault of a message that has not been sent hits the next one of its kind.
            if self.matching.is_open(index) && !step.is_message_fault() {
                self.matching.close(index, Status::Missed);
            }
            if let Action::End = step.action {
                break;
            }
        }
        Some(())
    }

    fn take(&mut self, index: usize) -> Option<()> {
        let step = &self.steps[index];
        if step.gap > Span::ZERO || !step.is_barrier() {
            self.wait(index, &Self::time_of_step)?;
        }
        match &step.action {
            Action::Intervention(..) if step.is_barrier() && self.matching.is_open(index) => self.intervene(index),
            Action::Intervention(..) | Action::End => {}
            Action::Arrival(..) => self.wait(index, &Self::time_of_arrival)?,
            Action::Write(node) => self.wait(index, &|it| it.time_of_write(*node))?,
            Action::Timeout(timeout) => self.take_timeout(index, timeout)?,
        }
        self.goes_on()
    }

    fn take_timeout(&mut self, index: usize, timeout: &Timeout) -> Option<()> {
        let due = self.timer_due(timeout).unwrap_or_default();
        if self.matching.is_open(index) && timeout.expiry != Expiry::Free && due > self.now() {
            self.run.inject(self.expiry(timeout), timeout.expiry == Expiry::InOrder);
        }
        self.wait(index, &|it| it.time_of_timeout(timeout, due))?;
        if self.matching.is_open(index) {
            self.missed_timers.insert((timeout.node, timeout.name));
        } else if !self.steps[index].sent.is_empty() {
            self.missed_timers.remove(&(timeout.node, timeout.name));
        }
        Some(())
    }

    fn take_by_hand(&mut self, index: usize) -> Option<()> {
        while let Some(name) = self.unknown_message() {
            make_move(&mut *self.run.session, Intervention::Deliver(name)).ok()?;
            self.matching.update(&*self.run.session, None);
            self.goes_on()?;
        }
        let pick = match &self.steps[index].action {
            _ if !self.matching.is_open(index) => None,
            Action::Arrival(..) => self.message_of(index).map(|(_, message)| Intervention::Deliver(message.name)),
            Action::Timeout(timeout) => self.timer_due(timeout).map(|_| self.expiry(timeout)),
            Action::Intervention(..) => self.intervention(index),
            Action::Write(_) | Action::End => None,
        };
        let event = pick.and_then(|what| make_move(&mut *self.run.session, what).ok());
        self.matching.update(&*self.run.session, event.map(|event| (index, event)));
        self.goes_on()
    }

    /// A waiting message of a type that changed code has added. No step would ever deliver it.
    fn unknown_message(&self) -> Option<MsgName> {
        let is_known = |tag| self.steps.iter().flat_map(|step| &*step.sent).any(|message| message.kind.tag == tag);
        let mut all = waiting(&*self.run.session);
        // The starts of nodes are no steps, so their messages would all seem to be added.
        all.retain(|mail| mail.sent > Time::ZERO && self.condition(mail.name.to) == Some(Condition::Up));
        all.into_iter().find(|mail| !is_known(mail.tag.name)).map(|mail| mail.name)
    }

    /// Plays until a step has happened, or until a deadline. Each event can move the deadline.
    fn wait(&mut self, index: usize, deadline: &dyn Fn(&Self) -> Time) -> Option<()> {
        while self.matching.is_open(index) {
            let wake = self.steer_messages();
            if !self.matching.is_open(index) {
                break;
            }
            let deadline = deadline(self).max(self.now());
            if self.play(deadline.min(wake), 1)? == Progress::Reached && deadline < wake {
                break;
            }
            self.intervene_right_after();
        }
        Some(())
    }

    fn play(&mut self, until: Time, events: u32) -> Option<Progress> {
        self.goes_on()?;
        let progress = self.run.session.advance(until, events);
        self.matching.update(&*self.run.session, None);
        matches!(progress, Progress::Reached | Progress::Paused).then_some(progress)
    }

    fn goes_on(&self) -> Option<()> {
        let session = &self.run.session;
        (session.violations().is_empty() && session.cursor().events < self.most_events).then_some(())
    }

    /// When the gap of the next step has passed, or just before a step happens that belongs after an open intervention.
    fn time_of_step(&self) -> Time {
        let next = self.matching.next;
        if next < self.matching.ahead {
            return self.begun;
        }
        let gap = self.steps[next].gap;
        let mut time = self.begun + gap;
        if self.steps[next].entry().is_some() && !matches!(self.steps[next].action, Action::Arrival(..)) && gap >= ROUND
        {
            time = Time(time.0.next_multiple_of(ROUND.0));
        }
        time = time.min(self.latest_for_barrier());
        if self.steps[next].is_barrier()
            && let Some(Action::Timeout(timeout)) = self.steps.get(next + 1).map(|step| &step.action)
            && let Some(due) = self.timer_due(timeout).filter(|due| *due > self.begun + gap.scale(1, 2))
        {
            time = time.min(just_before(due));
        }
        time
    }

    /// Just before the first message arrives that belongs after an open intervention.
    fn latest_for_barrier(&self) -> Time {
        let mut latest = Time::NEVER;
        for &(index, id) in &self.matching.pending {
            if index >= self.matching.barrier()
                && let Some(message) = self.run.session.trace().message(id)
                && message.fate == Fate::InFlight
                && self.condition(message.name.to) != Some(Condition::Paused)
            {
                latest = latest.min(just_before(message.ends));
            }
        }
        latest
    }

    fn time_of_arrival(&self) -> Time {
        self.message_of(self.matching.next).map_or(Time::ZERO, |(_, message)| message.ends)
    }

    fn time_of_write(&self, node: NodeId) -> Time {
        let node = self.matching.places.in_run(node);
        match self.run.session.recorded() {
            Recorded::Run(run) if self.condition(node) == Some(Condition::Up) && run.world().unsynced(node) > 0 => {
                self.begun + run.world().disk(node).0
            }
            _ => Time::ZERO,
        }
    }

    /// A timer may simply be longer, so the run waits until `first_due`. But one that is armed again and again may never expire.
    fn time_of_timeout(&self, timeout: &Timeout, first_due: Time) -> Time {
        let next = self.matching.next;
        let mut latest = first_due
            .min(self.begun + LONGEST_WAIT)
            .max(self.begun + self.steps[next].gap + timeout.waited.scale(PATIENCE, 1));
        if timeout.is_repeat {
            if next < self.matching.ahead || self.missed_timers.contains(&(timeout.node, timeout.name)) {
                return Time::ZERO;
            }
            latest = latest.min(self.latest_for_barrier());
        }
        self.timer_due(timeout).filter(|due| *due <= latest).unwrap_or_default()
    }

    /// Drops, holds and releases the messages that are on their way. Returns when that must be done again.
    fn steer_messages(&mut self) -> Time {
        let steps = self.steps;
        let is_fault = |index: &usize| steps[*index].is_message_fault();
        while let Some(index) = self.matching.pending.iter().map(|(index, _)| *index).filter(is_fault).min() {
            self.intervene(index);
        }
        for (index, id) in std::mem::take(&mut self.matching.extra) {
            if let Some(what) = self.fault_of_extra(index, id) {
                self.run.inject(what, true);
            }
        }
        let mut wake = Time::NEVER;
        for place in 0..self.matching.pending.len() {
            let (index, id) = self.matching.pending[place];
            if let Action::Arrival(_, delivery @ (Delivery::InOrder | Delivery::Late)) = steps[index].action {
                wake = wake.min(self.steer_arrival(index, id, delivery).unwrap_or(Time::NEVER));
            }
        }
        wake
    }

    /// The fault of a message that stands for no step. `last_fault` is the step that last hit one of its kind.
    fn fault_of_extra(&mut self, last_fault: Option<usize>, id: MsgId) -> Option<Intervention<Tree>> {
        let message = self
            .run
            .session
            .trace()
            .message(id)
            .filter(|it| it.fate == Fate::InFlight && it.name.from != it.name.to)?;
        let MsgName { from, to, .. } = message.name;
        let delay = match &mut self.extra {
            ExtraMessages::Arrive => return None,
            ExtraMessages::Fail { seed, .. } if digest(&(*seed, from, to, message.tag.name)) >> 63 == 0 => return None,
            ExtraMessages::Fail { delay, count, .. } => {
                *count = count.checked_sub(1)?;
                *delay
            }
            ExtraMessages::RepeatFaults => {
                let fault = self.steps[last_fault?].entry()?;
                let due = self
                    .timer_due(self.matching.next_timeout(self.matching.places.in_steps(to))?)
                    .filter(|due| message.ends <= *due)?;
                match fault {
                    InterventionKind::Drop => None,
                    InterventionKind::Delay => Some(Span((due.since(message.ends).0 + 1).next_multiple_of(ROUND.0))),
                    _ => return None,
                }
            }
        };
        match delay {
            Some(by) => (by <= self.run.longest_delay(message)).then_some(Intervention::Delay(message.name, by)),
            None => Some(Intervention::Drop(message.name)),
        }
    }

    /// Holds or releases one message. Returns when to look at it again, if time alone can change anything.
    fn steer_arrival(&mut self, index: usize, id: MsgId, delivery: Delivery) -> Option<Time> {
        let message = *self.run.session.trace().message(id).filter(|message| message.fate == Fate::InFlight)?;
        let now = self.now();
        if !self.decided.contains(&id) {
            if delivery == Delivery::InOrder && now < just_before(message.ends) {
                return Some(just_before(message.ends));
            }
            self.decided.insert(id);
            if delivery == Delivery::Late || !self.is_in_order(index) {
                self.run.hold(id, &message, delivery == Delivery::InOrder);
            }
        }
        let due = self.run.held(id)?;
        let earliest = match delivery {
            Delivery::Late if index == self.matching.next => self.time_of_step().max(self.begun + MARGIN),
            Delivery::InOrder if self.is_in_order(index) => self.latest_event() + MARGIN,
            _ => return None,
        };
        let release = due + Span(earliest.since(due).0.next_multiple_of(ROUND.0));
        if now < release {
            return Some(release);
        }
        self.run.release(id);
        None
    }

    fn is_in_order(&self, index: usize) -> bool {
        let Action::Arrival(message, _) = &self.steps[index].action else { return true };
        index < self.matching.barrier() && !self.matching.has_earlier_step(message.kind.to, index)
    }

    /// Lets the messages that are still held arrive when their steps would have come.
    fn end_holds(&mut self) {
        let mut time = self.now() + MARGIN;
        for index in self.matching.next..self.steps.len() {
            if self.matching.is_open(index) {
                time += self.steps[index].gap;
            }
            if let Some(id) = self.matching.message_of(index) {
                let due = self.run.held(id).unwrap_or_default();
                self.run.end_hold(id, due + Span(time.since(due).0.next_multiple_of(Span::millis(1).0)));
            }
        }
    }

    /// Makes the interventions that came in the instant of the latest step, such as a crash before its messages have left.
    fn intervene_right_after(&mut self) {
        loop {
            let index = self.matching.barrier();
            let latest = self.run.session.cursor().latest().map(Status::Done);
            let follows_latest =
                index.checked_sub(1).is_some_and(|before| Some(self.matching.status[before]) == latest);
            if !follows_latest || self.steps.get(index).is_none_or(|step| step.gap > Span::ZERO) {
                return;
            }
            self.intervene(index);
        }
    }

    fn intervene(&mut self, index: usize) {
        match self.intervention(index).and_then(|what| self.run.inject(what, false)) {
            Some(event) => self.matching.update(&*self.run.session, Some((index, event))),
            None => self.matching.close(index, Status::Missed),
        }
    }

    /// The intervention of a step, with this run's nodes and message.
    fn intervention(&self, index: usize) -> Option<Intervention<Tree>> {
        match &self.steps[index].action {
            Action::Intervention(what, None) => self.matching.places.intervention(&*self.run.session, what),
            Action::Intervention(what, Some(_)) => {
                let (_, message) = self.message_of(index).filter(|(_, message)| message.fate == Fate::InFlight)?;
                with_message(what, message.name)
            }
            _ => None,
        }
    }

    fn expiry(&self, timeout: &Timeout) -> Intervention<Tree> {
        Intervention::Fire(self.matching.places.in_run(timeout.node).into(), Some(timeout.name.to_owned()))
    }

    fn message_of(&self, index: usize) -> Option<(MsgId, &MessageRow)> {
        let id = self.matching.message_of(index)?;
        Some((id, self.run.session.trace().message(id)?))
    }

    /// Nothing if the timer does not run.
    fn timer_due(&self, timeout: &Timeout) -> Option<Time> {
        let node = self.matching.places.in_run(timeout.node);
        let Recorded::Run(run) = self.run.session.recorded() else { return None };
        if self.condition(node)? != Condition::Up {
            return None;
        }
        run.world().timers(node).into_iter().filter(|(name, ..)| *name == timeout.name).map(|(.., due)| due).min()
    }

    /// Nothing if changed code has no such node.
    fn condition(&self, node: NodeId) -> Option<Condition> {
        let Recorded::Run(run) = self.run.session.recorded() else { return None };
        (node.index() < run.world().size()).then(|| run.world().condition(node))
    }

    fn latest_event(&self) -> Time {
        self.run.session.trace().events().next_back().map_or(Time::ZERO, |(_, row)| row.at)
    }

    fn now(&self) -> Time {
        self.run.session.cursor().time
    }
}

fn just_before(time: Time) -> Time {
    Time(time.0.saturating_sub(1) / MARGIN.0 * MARGIN.0)
}

/// The same intervention on another message.
fn with_message(what: &Intervention<Tree>, name: MsgName) -> Option<Intervention<Tree>> {
    match what {
        Intervention::Drop(_) => Some(Intervention::Drop(name)),
        Intervention::Duplicate(_) => Some(Intervention::Duplicate(name)),
        Intervention::Deliver(_) => Some(Intervention::Deliver(name)),
        Intervention::Damage(_) => Some(Intervention::Damage(name)),
        _ => None,
    }
}
