//! A run that can be played, rewound and changed: a world at a cursor, the trace of everything seen so far, and
//! checkpoints to recompute any earlier moment from.
//!
//! Its monitor checks the invariants after each event. Going back recomputes from a checkpoint, and checks that the
//! hashes repeat. `netsplit run` usually needs no checkpoints.

use crate::Bilingual;
use crate::closed_loop::{ClosedLoop, MoreRequests, WriteBack};
use crate::control::PlanPart;
use crate::curves::{Curves, Sample};
use crate::draw::Seed;
use crate::history::History;
use crate::ids::{EventId, MsgId};
use crate::intervention::{Intervention, Planned, in_order};
use crate::invariant::{Monitor, Scene, Violation};
use crate::observer::{Observer, ToObserver};
use crate::plan::{Done, Next, Plan};
use crate::process::Protocol;
use crate::recorder::Recorder;
use crate::remark::Said;
use crate::time::Time;
use crate::trace::{Column, Trace, Tracer};
use crate::world::World;
use std::cell::RefCell;
use std::collections::VecDeque;
use std::ops::{ControlFlow, Range};
use std::rc::Rc;

/// A run of one protocol, watched by a monitor.
#[derive(Clone)]
pub struct Recording<P: Protocol, M> {
    /// The world at the cursor.
    world: World<P>,
    /// How much of the plan has been carried out at the cursor.
    done: Done,
    plan: Plan<P>,
    trace: Trace,
    history: History<P>,
    /// The run's hash after each event.
    hashes: Column<u64>,
    /// For each event, the digest of its input and the resulting state.
    digests: Column<u64>,
    /// The monitor at the end of the trace.
    monitor: M,
    violations: Vec<Violation>,
    gauge: Gauge<P, M>,
    curves: Curves,
    /// The run is fully recorded up to this time.
    recorded_until: Time,
    checkpoints: Vec<Checkpoint<P, M>>,
    spacing: u32,
    diverged: Option<EventId>,
    observer: Option<Rc<dyn Observer<P>>>,
    retelling: RefCell<Retelling<P>>,
}

/// Computes the metrics ("figures") of a world from the world and its monitor.
pub type Gauge<P, M> = fn(&World<P>, &M) -> Vec<u64>;

#[derive(Clone)]
struct Checkpoint<P: Protocol, M> {
    world: World<P>,
    done: Done,
    monitor: M,
    /// Its size, as [`Monitor::bytes`] estimates it.
    bytes: u64,
}

/// What [`Recording::said`] keeps between calls.
#[derive(Clone)]
struct Retelling<P: Protocol> {
    /// Where its latest replay stopped. So a run that is told in order is replayed only once.
    stopped: Option<(World<P>, Done)>,
    /// Its latest answers, because a page asks for the same events in every frame.
    recent: VecDeque<(EventId, Said)>,
}

impl<P: Protocol> Default for Retelling<P> {
    fn default() -> Self {
        Retelling { stopped: None, recent: VecDeque::new() }
    }
}

/// The most answers that a [`Retelling`] keeps.
const MOST_RECENT: usize = 128;

/// The initial number of events between checkpoints; `SPACING_PER_NODE` for each node, if that is more. Recomputing
/// them takes a few milliseconds, and two checkpoints of a large world then share most of their data.
const SPACING: u32 = 2_048;
const SPACING_PER_NODE: u32 = 8;
/// With more checkpoints than this, every second one is dropped and the spacing doubles.
const MOST_CHECKPOINTS: usize = 64;
/// The same happens when the checkpoints take more bytes than this together.
const MOST_CHECKPOINT_BYTES: u64 = 32 << 20;

/// Why playing stopped.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Played {
    /// The time asked for is reached.
    Reached,
    /// The event budget ran out first, or the run [is full](Recording::is_full).
    OutOfBudget,
    /// The latest event violates an invariant that held until then.
    Violated,
}

/// How the future of a [fork](Recording::fork) differs from that of its original. By default it does not.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Fork {
    seed: Option<Seed>,
    unplanned: bool,
    faultless: bool,
}

impl Fork {
    /// Later random draws come from this seed. Messages in flight and armed timers keep their times. No link or excerpt
    /// reproduces such a run.
    #[must_use]
    pub fn with_seed(self, seed: Seed) -> Fork {
        Fork { seed: Some(seed), ..self }
    }
    /// The interventions and requests that were planned for fixed later moments do not happen. Closed loops go on.
    #[must_use]
    pub fn without_plan(self) -> Fork {
        Fork { unplanned: true, ..self }
    }
}

impl<P: Protocol, M: Monitor<P>> Recording<P, M> {
    /// A run before its first event.
    pub fn new(world: World<P>, timeline: Vec<Planned<P::Op>>) -> Self {
        Recording::measured(world, timeline, |_, _| Vec::new())
    }

    /// A run before its first event, with a gauge that samples metrics as it plays.
    pub fn measured(world: World<P>, timeline: Vec<Planned<P::Op>>, gauge: Gauge<P, M>) -> Self {
        Recording::planned(world, timeline, Vec::new(), gauge)
    }

    /// Like [`Recording::measured`], with closed-loop clients.
    pub fn planned(
        world: World<P>,
        timeline: Vec<Planned<P::Op>>,
        loops: Vec<ClosedLoop<P::Op>>,
        gauge: Gauge<P, M>,
    ) -> Self {
        let plan = Plan::new(timeline, loops);
        let curves = Curves::of(world.size());
        let spacing = SPACING.max(SPACING_PER_NODE * world.size() as u32);
        let done = plan.start();
        let start = Checkpoint { world: world.clone(), done: done.clone(), monitor: M::default(), bytes: 0 };
        Recording {
            world,
            done,
            plan,
            trace: Trace::default(),
            history: History::default(),
            hashes: Column::default(),
            digests: Column::default(),
            monitor: M::default(),
            violations: Vec::new(),
            gauge,
            curves,
            recorded_until: Time::ZERO,
            checkpoints: vec![start],
            spacing,
            diverged: None,
            observer: None,
            retelling: RefCell::default(),
        }
    }

    /// Makes some requests of the closed loops depend on answers. Call it only before playing.
    pub fn write_back(&mut self, write_back: WriteBack<P>) {
        self.plan.write_back = Some(write_back);
    }

    /// Lets the closed loops go on beyond the requests that they were given. Call it only before playing.
    pub fn continue_loops(&mut self, more: MoreRequests<P::Op>) {
        self.plan.more = Some(more);
    }

    /// Puts the nodes at sites. Call it only before playing.
    pub fn set_sites(&mut self, sites: &crate::Sites) {
        let saved = self.checkpoints.iter_mut().map(|checkpoint| &mut checkpoint.world);
        saved.chain([&mut self.world]).for_each(|world| world.set_sites(sites.clone()));
    }

    /// Turns off the sampling of metrics, which for some protocols is slower than playing. [`Recording::figures`] still
    /// returns the final values.
    pub fn without_curves(&mut self) {
        self.curves.stop();
    }

    /// Takes no more checkpoints, so every step back replays the run from its start.
    pub fn without_checkpoints(&mut self) {
        self.spacing = u32::MAX;
    }

    /// Shows each newly recorded event to an observer, until an intervention or an undo. A fork has no observer.
    pub fn observe(&mut self, observer: Rc<dyn Observer<P>>) {
        self.observer = Some(observer);
    }

    /// The world at the cursor.
    pub fn world(&self) -> &World<P> {
        &self.world
    }
    /// Everything that happened so far, before and after the cursor.
    pub fn trace(&self) -> &Trace {
        &self.trace
    }
    /// The history of client operations so far.
    pub fn history(&self) -> &History<P> {
        &self.history
    }
    /// The monitor at the end of the trace.
    pub fn monitor(&self) -> &M {
        &self.monitor
    }
    /// The violations so far, the first of each invariant.
    pub fn violations(&self) -> &[Violation] {
        &self.violations
    }
    /// The metrics at the end of the recording. `None` if the cursor is elsewhere, or some node has not started.
    pub fn figures(&self) -> Option<Vec<u64>> {
        let started = self.world.events() as usize >= self.world.size();
        (started && self.at_end()).then(|| (self.gauge)(&self.world, &self.monitor))
    }
    /// The metrics over time, as far as recorded.
    pub fn curves(&self) -> Vec<Sample> {
        let mut curves = self.curves.clone();
        self.figures_now().into_iter().for_each(|now| curves.take(now));
        curves.samples().to_vec()
    }
    /// The user's interventions, in order.
    pub fn deeds(&self) -> impl ExactSizeIterator<Item = &Planned<P::Op>> + DoubleEndedIterator {
        self.plan.deeds.iter().map(|(planned, _)| planned)
    }
    /// The time up to which the run is fully recorded.
    pub fn recorded_until(&self) -> Time {
        self.recorded_until
    }
    /// The run's hash after the first `events` events.
    pub fn hash_after(&self, events: u32) -> u64 {
        events.checked_sub(1).and_then(|at| self.hashes.get(at as usize)).copied().unwrap_or(0)
    }
    /// The digest of one event alone: its input, and the resulting state of its node.
    pub fn digest(&self, event: EventId) -> Option<u64> {
        self.digests.get(event.index()).copied()
    }
    /// The first event that came out differently when it was recomputed. There is none unless a process breaks the
    /// rules of determinism.
    pub fn diverged(&self) -> Option<EventId> {
        self.diverged
    }

    /// The limit of its protocol that the run has reached at the end of the trace ([`Monitor::limit_reached`]).
    pub fn limit_reached(&self) -> Option<&Bilingual> {
        self.monitor.limit_reached()
    }
    /// Whether the cursor is at the end of a run that has reached a limit. Playing goes no further.
    pub(crate) fn is_full(&self) -> bool {
        self.limit_reached().is_some() && self.at_end()
    }

    /// How much work the recorded events took, if the monitor counts it ([`Monitor::steps`]).
    pub fn steps(&self) -> Option<u64> {
        self.monitor.steps()
    }

    /// An independent copy of the run up to the cursor. It copies the trace; if the cursor is not at the end, it also
    /// replays the monitor from the latest checkpoint.
    pub fn fork(&self, how: Fork) -> Self {
        let mut fork = self.clone();
        let events = fork.world.events();
        fork.forget_future();
        fork.plan.deeds[fork.done.deeds..].iter_mut().for_each(|(_, event)| *event = EventId::NONE);
        if how.unplanned {
            fork.plan.truncate(&fork.done);
        }
        if how.faultless {
            fork.plan.drop_faults(&fork.done);
        }
        if let Some(seed) = how.seed {
            fork.plan.seeds.retain(|(from, _)| *from < events);
            fork.plan.seeds.push((events, seed));
        }
        fork
    }

    /// Plans the user's interventions from a saved run. Call it only before playing.
    pub fn replay_deeds(&mut self, deeds: Vec<Planned<P::Op>>) {
        self.plan.deeds = in_order(deeds).into_iter().map(|planned| (planned, EventId::NONE)).collect();
    }

    /// Plays up to a time, at most `budget` events.
    pub fn advance(&mut self, until: Time, budget: u32) -> Played {
        let known = self.violations.len();
        for _ in 0..budget {
            if self.is_full() {
                break;
            }
            if self.event_within(until).is_none() {
                self.world.wait_until(until);
                self.recorded_until = self.recorded_until.max(self.world.now());
                return Played::Reached;
            }
            if self.violations.len() > known {
                return Played::Violated;
            }
        }
        Played::OutOfBudget
    }

    /// Plays to a moment that this run is known to reach: after `events` events, at `time`, which is not before the
    /// last of them. Stops early at the end of the run, or after `most` events.
    pub fn fast_forward(&mut self, events: u32, time: Time, most: u32) {
        while self.world.events() < events.min(most) && self.step().is_some() {}
        // A moment between two events of one instant has the time of its last event, so no time needs to pass.
        if self.world.events() == events && time > self.world.now() {
            self.advance(time, 1);
        }
    }

    /// One event forward; `None` if nothing is left to happen, or the run [is full](Recording::is_full).
    pub fn step(&mut self) -> Option<EventId> {
        if self.is_full() {
            return None;
        }
        self.event_within(Time::NEVER)
    }

    /// Goes to the moment right after the first `events` events, or to the end of what is recorded.
    pub fn seek(&mut self, events: u32) {
        let events = events.min(self.trace.len());
        self.rewind(events);
        while self.world.events() < events && self.event_within(Time::NEVER).is_some() {}
    }

    /// Goes to a time, or to the end of what is recorded.
    pub fn seek_time(&mut self, time: Time) {
        let time = time.min(self.recorded_until);
        self.seek(self.trace.first_after(time));
        self.advance(time, 1);
    }

    /// Intervenes at the cursor, and discards all later events and user interventions. First it starts the remaining
    /// nodes and finishes the scenario's inputs of this moment, because a replay runs those first.
    pub fn intervene(&mut self, what: Intervention<P::Op>) -> EventId {
        self.catch_up();
        self.forget_future();
        self.plan.deeds.truncate(self.done.deeds);
        if self.world.is_by_hand() && PlanPart::cancelled_by(&what).is_none() {
            let time = self.world.time_of_move(&what);
            while self.advance(time, u32::MAX) == Played::Violated {}
        }
        self.plan.deeds.push((Planned { when: self.world.moment(), what }, EventId::NONE));
        self.perform(Next::Deed)
    }

    fn catch_up(&mut self) {
        while (self.world.events() as usize) < self.world.size() || self.plan.is_behind(&self.done, self.world.moment())
        {
            self.event_within(Time::NEVER);
        }
    }

    /// Whether anything of a part of the scenario's plan is still to come after the cursor.
    pub fn has_ahead(&self, part: PlanPart) -> bool {
        self.plan.has_ahead(&self.done, part)
    }

    /// Undoes the user's last intervention; the cursor keeps its time. False if there is none.
    pub fn undo(&mut self) -> bool {
        let now = self.world.now();
        let Some((_, event)) = self.plan.deeds.last() else {
            return false;
        };
        self.retelling.take();
        if event.some().is_some() {
            self.seek(event.0);
            self.forget_future();
        }
        self.plan.deeds.pop();
        // What was cancelled for its sake is planned again.
        while self.plan.deeds.pop_if(|(deed, _)| PlanPart::cancelled_by(&deed.what).is_some()).is_some() {}
        if self.done.deeds > self.plan.deeds.len() {
            // A cancellation has no event to go back to.
            self.restore(0);
            self.forget_future();
        }
        if now < self.world.now() {
            self.seek_time(now);
        } else {
            self.advance(now, u32::MAX);
        }
        true
    }

    /// The world as it was right after the first `events` events; the cursor stays.
    pub fn world_after(&self, events: u32) -> World<P> {
        let from = self.checkpoint_before(events);
        let (mut world, mut done) = (from.world.clone(), from.done.clone());
        while world.events() < events {
            let Some((_, next)) = self.plan.next(&mut world, &done, Time::NEVER) else { break };
            self.plan.carry_out(&mut world, &mut done, next, &mut ());
        }
        world
    }

    /// What the handler of a recorded event has said of its decisions. It takes a replay; the cursor stays. The figure
    /// is only certain to be there `with_figure`, because a face is slow to make.
    #[cold]
    pub fn said(&self, event: EventId, with_figure: bool) -> Said {
        let Some(node) = self.trace.event(event).and_then(|row| row.somewhere()) else { return Said::default() };
        let Retelling { stopped, recent } = &mut *self.retelling.borrow_mut();
        if let Some((_, said)) =
            recent.iter().find(|(known, said)| *known == event && (said.figure.is_some() || !with_figure))
        {
            return said.clone();
        }
        let from = self.checkpoint_before(event.0);
        let nearer = stopped.take().filter(|(world, _)| (from.world.events()..=event.0).contains(&world.events()));
        let (world, done) = stopped.insert(nearer.unwrap_or_else(|| (from.world.clone(), from.done.clone())));
        while world.events() <= event.0 {
            let Some((_, next)) = self.plan.next(world, done, Time::NEVER) else { break };
            world.remarks = (world.events() == event.0).then(RefCell::default);
            self.plan.carry_out(world, done, next, &mut ());
        }
        let face = if with_figure { world.face(node) } else { None };
        let said = Said {
            remarks: world.remarks.take().map(RefCell::into_inner).unwrap_or_default(),
            figure: face.and_then(|face| face.headline).map(|(_, figure)| figure),
        };
        recent.truncate(MOST_RECENT - 1);
        recent.push_front((event, said.clone()));
        said
    }

    /// Replays a range of recorded events into `record`, without moving the cursor. Calls `see` with each event and the
    /// world after it, until `see` breaks.
    pub fn review(
        &self,
        events: Range<u32>,
        record: &mut dyn Recorder<P>,
        see: &mut dyn FnMut(EventId, &World<P>) -> ControlFlow<()>,
    ) {
        let from = self.checkpoint_before(events.start);
        let (mut world, mut done) = (from.world.clone(), from.done.clone());
        while world.events() < events.end.min(self.trace.len()) {
            let Some((_, next)) = self.plan.next(&mut world, &done, Time::NEVER) else { break };
            let event = EventId(world.events());
            if event.0 < events.start {
                self.plan.carry_out(&mut world, &mut done, next, &mut ());
            } else {
                self.plan.carry_out(&mut world, &mut done, next, &mut *record);
                if world.events() > event.0 && see(event, &world).is_break() {
                    return;
                }
            }
        }
    }

    /// Replays the first `events` events in `world`, which must not have started. Calls `see` with each event, its
    /// timer if it is a timer event, the recorder, and the world after it.
    pub(crate) fn repeat<R: Recorder<P>>(
        &self,
        world: &mut World<P>,
        events: u32,
        record: &mut R,
        mut see: impl FnMut(EventId, Option<P::Timer>, &mut R, &World<P>),
    ) {
        let mut done = self.plan.start();
        while world.events() < events {
            let Some((_, next)) = self.plan.next(world, &done, Time::NEVER) else { break };
            let event = EventId(world.events());
            let timer = world.next_timer(self.plan.peek(&done, next).map(|planned| &planned.what));
            self.plan.carry_out(world, &mut done, next, &mut *record);
            if world.events() > event.0 {
                see(event, timer, record, world);
            }
        }
    }

    /// The range from the latest checkpoint before `events` up to `events`. Replaying it needs no other events.
    pub fn stretch(&self, events: u32) -> Range<u32> {
        let before = self.checkpoint_before(events.saturating_sub(1));
        before.world.events()..events
    }

    /// The content of a message; the damaged content if it was damaged before the cursor.
    pub fn message(&self, id: MsgId) -> Option<P::Msg> {
        let row = self.trace.message(id)?;
        let damage = self.trace.damage(row.name).filter(|event| event.0 < self.world.events());
        let world = self.world_after(damage.unwrap_or(row.cause).0 + 1);
        world.in_flight().find(|(_, mail)| mail.name == row.name).map(|(_, mail)| mail.body.clone())
    }

    /// Plays the next event, if one comes by `until`.
    fn event_within(&mut self, until: Time) -> Option<EventId> {
        loop {
            let (at, next) = self.plan.next(&mut self.world, &self.done, until)?;
            if self.curves.due_before(at) {
                self.sample();
            }
            let before = self.world.events();
            let event = self.perform(next);
            if self.world.events() > before {
                return Some(event);
            }
        }
    }

    /// Carries out what comes next, and records it if it is new. Returns the latest event.
    fn perform(&mut self, next: Next) -> EventId {
        let before = self.world.events();
        let new = self.at_end();
        let mut tracer = Tracer::new(&mut self.trace);
        let mut kept = (&mut tracer, &mut self.history);
        let mut observer = ToObserver(self.observer.as_deref());
        let all = &mut (&mut kept, &mut observer);
        let listeners: &mut dyn Recorder<P> = if new { all } else { &mut () };
        self.plan.carry_out(&mut self.world, &mut self.done, next, listeners);
        if let Next::Loop(at) = next {
            self.plan.refill(&self.done, at);
        }
        self.recorded_until = self.recorded_until.max(self.world.now());
        if self.world.events() == before {
            return EventId(before); // a message came to nothing, or a plan was cancelled
        }
        if let Next::Deed = next {
            self.plan.deeds[self.done.deeds - 1].1 = EventId(before);
        }
        if new {
            self.witness(EventId(before));
        } else if self.hash_after(before + 1) != self.world.hash() {
            self.diverged = self.diverged.or(Some(EventId(before)));
        }
        EventId(before)
    }

    /// Whether nothing is recorded after the cursor.
    fn at_end(&self) -> bool {
        self.world.events() >= self.trace.len()
    }

    fn sample(&mut self) {
        if let Some(now) = self.figures_now() {
            self.curves.take(now);
        }
    }

    fn figures_now(&self) -> Option<Sample> {
        Some(Sample { figures: self.figures()?, at: self.world.now(), events: self.world.events() })
    }

    /// Hashes and checks a newly recorded event, and takes a checkpoint if one is due.
    fn witness(&mut self, event: EventId) {
        self.hashes.push(self.world.hash());
        self.digests.push(self.world.sealed());
        let node = self.trace.event(event).and_then(|row| row.somewhere());
        let ahead = self.plan.ahead(&self.done);
        let scene = Scene { world: &self.world, trace: &self.trace, history: &self.history, event, node, ahead };
        if let Err(violation) = self.monitor.after(&scene) {
            violation.join(&mut self.violations);
        }
        if let Some(observer) = &self.observer {
            observer.after(&scene);
        }
        if self.world.events().is_multiple_of(self.spacing) {
            self.checkpoint();
        }
    }

    fn checkpoint(&mut self) {
        let bytes = self.monitor.bytes(&self.world);
        // Make room first: a world that is too large is never copied.
        while self.checkpoints.len() >= MOST_CHECKPOINTS
            || self.checkpoints.iter().map(|point| point.bytes).sum::<u64>() + bytes > MOST_CHECKPOINT_BYTES
        {
            self.spacing *= 2;
            let spacing = self.spacing;
            self.checkpoints.retain(|point| point.world.events().is_multiple_of(spacing));
            if !self.world.events().is_multiple_of(spacing) {
                return;
            }
        }
        let (world, done, monitor) = (self.world.clone(), self.done.clone(), self.monitor.clone());
        self.checkpoints.push(Checkpoint { world, done, monitor, bytes });
    }

    fn checkpoint_before(&self, events: u32) -> &Checkpoint<P, M> {
        let after = self.checkpoints.partition_point(|point| point.world.events() <= events);
        &self.checkpoints[after - 1] // the first one, at zero events, always stays
    }

    /// Moves the cursor to the nearest available state at or before `events`.
    fn rewind(&mut self, events: u32) {
        let point = self.checkpoint_before(events);
        // Keep the current world if it lies between checkpoint and target, unless it is at the target and time has
        // passed since its latest event.
        let near = self.world.events() <= events && self.world.events() >= point.world.events();
        let idle = self.trace.event(EventId(self.world.events().wrapping_sub(1))).map(|row| row.at);
        let exact = self.world.events() < events || idle.is_none_or(|at| at == self.world.now());
        if !(near && exact) {
            self.sample(); // the end can only be measured while the world is there
            self.restore(events);
        }
    }

    /// Moves the cursor to the latest checkpoint at or before `events`.
    fn restore(&mut self, events: u32) {
        let point = self.checkpoint_before(events);
        let (world, done) = (point.world.clone(), point.done.clone());
        (self.world, self.done) = (world, done);
    }

    /// Forgets what was recorded after the cursor.
    #[cold]
    fn forget_future(&mut self) {
        self.observer = None; // what follows is another run
        let (events, now) = (self.world.events(), self.world.now());
        if self.at_end() && self.recorded_until <= now {
            return; // what looks through the whole trace would find nothing
        }
        if events < self.trace.len() {
            self.monitor = self.monitor_after(events);
        }
        self.trace.truncate(events, now);
        self.hashes.truncate(events as usize);
        self.digests.truncate(events as usize);
        self.history.truncate(events);
        self.curves.truncate(events);
        self.violations.retain(|violation| violation.event.0 < events);
        self.checkpoints.retain(|point| point.world.events() <= events);
        self.retelling.take();
        self.recorded_until = now;
        for (due, mail) in self.world.in_flight() {
            self.trace.expect(mail.id, due, mail.doomed);
        }
    }

    /// The monitor as it was after the first `events` events.
    fn monitor_after(&self, events: u32) -> M {
        let from = self.checkpoint_before(events);
        let (mut world, mut done, mut monitor) = (from.world.clone(), from.done.clone(), from.monitor.clone());
        while world.events() < events {
            let Some((_, next)) = self.plan.next(&mut world, &done, Time::NEVER) else { break };
            let event = EventId(world.events());
            self.plan.carry_out(&mut world, &mut done, next, &mut ());
            if world.events() > event.0 {
                let node = self.trace.event(event).and_then(|row| row.somewhere());
                let ahead = self.plan.ahead(&done);
                let scene = Scene { world: &world, trace: &self.trace, history: &self.history, event, node, ahead };
                let _known = monitor.after(&scene); // a violation here has been reported when it was new
            }
        }
        monitor
    }
}
