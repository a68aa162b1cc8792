//! Implements [`Session`] for a run of any protocol.

mod awaited;

use crate::arguments::Arguments;
use crate::capabilities::Capabilities;
use crate::check::{MOST_PLANNED, Unplayable, check_interventions};
use crate::expectation::{self, Known};
use crate::model::{Expectation, Scenario, Workload};
use crate::problem::Problem;
use crate::session::{
    Cursor, MailNow, NodeNow, OpNow, Outcome, Progress, Recorded, Refusal, Session, StateNow, TimerNow,
};
use crate::start_table::{given, has_start, start_of};
use crate::state::tree;
use crate::tree::Tree;
use crate::verdicts::{Judged, StoreHistory, as_judged, is_store};
use crate::workload::Turns;
use crate::{JUDGED_WITHIN, LONGEST_RUN, ONE_OF_MANY, cast, names};
use netsplit_histories::verdict::{Budget, Level};
use netsplit_protocols::any::{
    AnyLocals, AnyObserver, AnyProtocol, AnyRecording, AnyWorld, Begun, Invoked, Looped, Misunderstood, Obstacle,
    Outset,
};
use netsplit_protocols::{About, Cast};
use netsplit_sim::trace::FaultRow;
use netsplit_sim::{
    Bilingual, EventId, Intervention, MsgId, MsgName, Network, NodeId, Planned, Played, Seed, Time, Trace, Violation,
    causality, in_order, told,
};
use serde_json::Value;
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;

/// A run.
pub(crate) struct Run {
    about: &'static About,
    scenario: Scenario,
    names: Vec<String>,
    parts: Vec<usize>,
    recording: Box<dyn AnyRecording>,
    promise: Option<Level>,
    /// What people did, as they said it.
    interventions: Vec<Planned<Tree>>,
    /// What is known of the scenario's expectations: to look is to recompute a moment.
    known: RefCell<Known>,
    /// What each consistency model that somebody asked about makes of the history, with the number of events there were.
    judged: RefCell<BTreeMap<Level, (u32, Option<Judged>)>>,
    /// So much each of those searches may take.
    budget: Budget,
    needs_runtime: bool,
    /// Where the cursor was going when an output of the program was missing.
    awaited: Option<Cursor>,
}

/// More messages on their way than this are a flood, unless so many nodes can all speak to all at once.
const MOST_UPCOMING: usize = 1_000_000;
/// So many events are played until somebody looks whether that is so.
const STRETCH: u32 = 20_000;

impl Run {
    pub fn start(
        scenario: Scenario,
        protocol: &'static AnyProtocol,
        about: &'static About,
        hashing: bool,
    ) -> Result<Run, Unplayable> {
        let cast = names::cast(&scenario, about);
        let names = names::names(about, &scenario);
        let Begun { mut recording, promise } = play(&scenario, (protocol, about), &names, &cast, hashing)?;
        let sites = scenario.site_plan();
        if !sites.groups.is_empty() {
            recording.set_sites(&sites.build());
        }
        Ok(Run {
            about,
            known: RefCell::new(Known::nothing(&scenario)),
            judged: RefCell::default(),
            budget: if hashing { JUDGED_WITHIN } else { ONE_OF_MANY },
            needs_runtime: Capabilities::of(&scenario).needs_runtime,
            awaited: None,
            scenario,
            names,
            parts: cast.parts,
            recording,
            promise,
            interventions: Vec::new(),
        })
    }

    /// Samples no measures as it is played.
    pub fn without_curves(&mut self) {
        self.recording.without_curves();
    }

    fn world(&self) -> &dyn AnyWorld {
        self.recording.world()
    }
    /// Whether so many messages are on their way that there is no room for more: in a flood they multiply much faster than
    /// events come.
    fn is_flooded(&self) -> bool {
        let nodes = self.names.len();
        self.world().upcoming() > MOST_UPCOMING.max(4 * nodes * nodes)
    }
    /// Whether the cursor is at the end of a run that has reached a limit of its protocol.
    fn is_full(&self) -> bool {
        self.recording.limit_reached().is_some() && self.world().events() >= self.trace().len()
    }
    fn forget_known(&mut self) {
        *self.known.get_mut() = Known::nothing(&self.scenario);
        self.judged.take();
    }
    fn has(&self, node: NodeId) -> bool {
        node.index() < self.names.len()
    }

    fn state_in(&self, world: &dyn AnyWorld, node: NodeId) -> Option<StateNow> {
        if !self.has(node) {
            return None;
        }
        let latest = world.latest(node);
        let clock = world.clock(node);
        let (disk, disk_lies) = world.disk(node);
        Some(StateNow {
            durable: tree(world.durable(node), &self.names),
            volatile: world.volatile(node).map(|state| tree(state, &self.names)),
            clock: clock.read(world.moment().at),
            drift: clock.drift(),
            disk,
            disk_lies,
            lamport: self.trace().event(latest).map_or(0, |row| row.lamport),
            vector: causality::vector(self.trace(), latest, self.names.len()),
        })
    }

    fn node_now(&self, node: NodeId) -> NodeNow {
        let world = self.world();
        let timer = |(name, cause, due)| {
            let armed = self.trace().event(cause).map_or(Time::ZERO, |row| row.at);
            TimerNow { name, armed, due }
        };
        NodeNow {
            id: node,
            condition: world.condition(node),
            manner: world.manner(node),
            face: world.face(node),
            timers: world.timers(node).into_iter().map(timer).collect(),
            unsynced: world.unsynced(node),
            latest: world.latest(node).some(),
        }
    }

    /// What clients had asked after so many events, and were told by then.
    fn operations_after(&self, events: u32, see: &mut dyn FnMut(OpNow)) {
        let ends = |fault: &&FaultRow| fault.kind.is_crash();
        let mut crashes = self.trace().faults().iter().filter(ends).peekable();
        let mut lives = vec![0; self.names.len()];
        self.recording.operations(&mut |operation| {
            let invoked = operation.invoked.0;
            while let Some(crash) = crashes.next_if(|crash| crash.event < invoked) {
                crash.aim.nodes.iter().for_each(|node| lives[node.index()] += 1);
            }
            if invoked.0 < events {
                see(self.op_after(&operation, lives[operation.node.index()], events));
            }
        });
    }

    /// An operation as it stood after so many events.
    fn op_after(&self, operation: &Invoked, life: u32, events: u32) -> OpNow {
        let answer = operation.answer.as_ref().filter(|(event, ..)| event.0 < events);
        OpNow {
            id: operation.id,
            node: operation.node,
            life,
            op: tree(operation.op, &self.names),
            invoked: operation.invoked,
            answer: answer.map(|(event, at, ret)| (*event, *at, tree(*ret, &self.names))),
        }
    }
}

/// The processes of a scenario outside time, with the first things that its clients ask. Nothing if the protocol has no
/// invariants that hold for them.
pub(crate) fn locals(
    scenario: &Scenario,
    protocol: &'static AnyProtocol,
    about: &'static About,
    asks: &[Planned<Tree>],
) -> Result<Option<Box<dyn AnyLocals>>, Unplayable> {
    let Some(begin) = protocol.locals else { return Ok(None) };
    let names = names::names(about, scenario);
    let outset = Outset {
        seed: Seed(scenario.seed),
        settings: scenario.protocol_config(),
        start: given(scenario, start_of(scenario)),
        bugs: cast::bugs(&scenario.bugs, about),
        cast: &names::cast(scenario, about),
        topology: scenario.topology.clone(),
        network: cast::network(scenario),
        disk: (scenario.disk, scenario.disk_lies),
        timeline: &mut asks.iter().map(|planned| cast::planned(planned, about, &names)),
        loops: Vec::new(),
        hashing: false,
    };
    let locals = begin(outset).map_err(|obstacle| {
        let blame = |Misunderstood(index, error)| {
            let what = asks.get(index).map(|planned: &Planned<Tree>| &planned.what);
            cast::misunderstood(scenario, about, what, &error).within("op").within(index).within("timeline")
        };
        refused(scenario, protocol, obstacle, blame)
    })?;
    Ok((!locals.invariants().is_empty()).then_some(locals))
}

fn play(
    scenario: &Scenario,
    (protocol, about): (&'static AnyProtocol, &'static About),
    names: &[String],
    cast: &Cast,
    hashing: bool,
) -> Result<Begun, Unplayable> {
    let arguments = Arguments::of(about, scenario);
    let plan = Plan { scenario, names, arguments: &arguments };
    let outset = Outset {
        seed: Seed(scenario.seed),
        settings: scenario.protocol_config(),
        start: given(scenario, start_of(scenario)),
        bugs: cast::bugs(&scenario.bugs, about),
        cast,
        topology: scenario.topology.clone(),
        network: cast::network(scenario),
        disk: (scenario.disk, scenario.disk_lies),
        timeline: &mut plan.whole().map(|planned| cast::planned(&planned, about, names)),
        loops: plan.loops(),
        hashing,
    };
    let blame = |Misunderstood(index, error)| {
        let what = plan.whole().nth(index).map(|planned| planned.what);
        plan.blame(index, cast::misunderstood(scenario, about, what.as_ref(), &error))
    };
    let mut begun = (protocol.start)(outset).map_err(|obstacle| refused(scenario, protocol, obstacle, blame))?;
    let loops: Vec<_> = scenario.workload.iter().cloned().enumerate().filter(|(_, it)| it.patience.is_some()).collect();
    let (seed, names) = (Seed(scenario.seed), names.to_vec());
    let arguments = arguments.clone();
    begun.recording.continue_loops(Box::new(move |at, range| {
        let turns = Turns { workload: &loops[at].1, number: loops[at].0, seed, names: &names, arguments: &arguments };
        let asked = turns.operations(range.start as u64..range.end as u64);
        asked.map(|planned| cast::intervention(planned.what, about, &names)).collect()
    }));
    Ok(begun)
}

fn refused(
    scenario: &Scenario,
    protocol: &AnyProtocol,
    obstacle: Obstacle,
    blame: impl FnOnce(Misunderstood) -> Unplayable,
) -> Unplayable {
    match obstacle {
        Obstacle::Unreadable(error) => cast::blame(&scenario.config, &error, protocol.refuses),
        Obstacle::Impossible(it) => {
            let setting = it.setting;
            Unplayable::new(Problem::Impossible(it)).within(setting).within("config")
        }
        Obstacle::Timeline(misunderstood) => blame(misunderstood),
    }
}

/// All that a scenario plans, in the order it is written: faults, then each workload, then a program's test.
#[derive(Clone, Copy)]
struct Plan<'a> {
    scenario: &'a Scenario,
    names: &'a [String],
    arguments: &'a Arguments,
}

impl<'a> Plan<'a> {
    fn whole(self) -> impl Iterator<Item = Planned<Tree>> + 'a {
        let written = self
            .scenario
            .timeline
            .iter()
            .cloned()
            .chain(self.workloads().flat_map(|turns| turns.operations(0..turns.count())));
        written.chain(crate::program::scheduled(self.scenario))
    }

    fn workloads(self) -> impl Iterator<Item = Turns<'a>> {
        let Plan { scenario, names, arguments } = self;
        let seed = Seed(scenario.seed);
        let turns = move |(number, workload)| Turns { workload, number, seed, names, arguments };
        scenario.workload.iter().enumerate().map(turns)
    }

    /// Which stretches of the whole clients ask in closed loops.
    fn loops(self) -> Vec<Looped> {
        let mut end = self.scenario.timeline.len();
        let looped = self.workloads().filter_map(|turns| {
            let begin = end;
            end += turns.count() as usize;
            let Workload { from, until, every, patience, .. } = *turns.workload;
            patience.map(|patience| Looped { asks: begin..end, from, until, think: every, patience })
        });
        looped.collect()
    }

    /// Says where in the scenario the entry of that index comes from.
    fn blame(self, index: usize, unplayable: Unplayable) -> Unplayable {
        let Some(mut turn) = index.checked_sub(self.scenario.timeline.len()).map(|turn| turn as u64) else {
            return unplayable.within("op").within(index).within("timeline");
        };
        for turns in self.workloads() {
            if turn < turns.count() {
                let form = turns.form(turn);
                return unplayable.within(form).within("ops").within(turns.number).within("workload");
            }
            turn -= turns.count();
        }
        unplayable
    }
}

impl Session for Run {
    fn scenario(&self) -> &Scenario {
        &self.scenario
    }
    fn about(&self) -> &'static About {
        self.about
    }
    fn promise(&self) -> Option<Level> {
        self.promise
    }
    fn names(&self) -> &[String] {
        &self.names
    }
    fn parts(&self) -> &[usize] {
        &self.parts
    }

    fn cursor(&self) -> Cursor {
        Cursor { events: self.world().events(), time: self.world().moment().at }
    }
    fn trace(&self) -> &Trace {
        self.recording.trace()
    }
    fn recorded_until(&self) -> Time {
        self.recording.recorded_until()
    }
    fn advance(&mut self, until: Time, budget: u32) -> Progress {
        let room = LONGEST_RUN.saturating_sub(self.world().events());
        let mut left = budget.min(room);
        while !self.is_flooded() {
            let stretch = left.min(if self.needs_runtime { 1 } else { STRETCH });
            left -= stretch;
            let Some(played) = self.if_known(self.cursor(), |recording| recording.advance(until, stretch)) else {
                break;
            };
            match played {
                Played::Reached => return Progress::Reached,
                Played::Violated => return Progress::Violated,
                Played::OutOfBudget if self.is_full() => return Progress::Full,
                Played::OutOfBudget if left > 0 => {}
                Played::OutOfBudget if budget >= room => return Progress::Full,
                Played::OutOfBudget => return Progress::Paused,
            }
        }
        Progress::Full
    }
    fn limit_reached(&self) -> Option<Bilingual> {
        if self.trace().len() >= LONGEST_RUN {
            return Some(told!("a run can have {LONGEST_RUN} events", "一次运行最多 {LONGEST_RUN} 个事件"));
        }
        if self.is_flooded() {
            let messages = self.world().upcoming();
            return Some(told!("{messages} messages are in transit at once", "同时有 {messages} 条消息在途"));
        }
        self.recording.limit_reached().cloned()
    }
    fn awaited(&self) -> Option<Cursor> {
        self.awaited
    }
    fn fast_forward(&mut self, to: Cursor) {
        if self.needs_runtime {
            return self.fast_forward_known(to);
        }
        self.recording.fast_forward(to.events, to.time, LONGEST_RUN);
    }
    fn plan(&mut self, interventions: &[Planned<Tree>]) -> Result<(), Unplayable> {
        check_interventions(&self.scenario, self.about, interventions)?;
        let deeds = &mut interventions.iter().map(|planned| cast::planned(planned, self.about, &self.names));
        let misunderstood = |Misunderstood(index, error)| {
            let what = interventions.get(index).map(|planned: &Planned<Tree>| &planned.what);
            cast::misunderstood(&self.scenario, self.about, what, &error).within("op").within(index)
        };
        self.recording.replay_deeds(deeds).map_err(misunderstood)?;
        self.interventions = in_order(interventions.to_vec());
        Ok(())
    }
    fn forward_only(&mut self, observer: Rc<RefCell<dyn AnyObserver>>) {
        // A program's event can be taken back.
        if self.needs_runtime {
            return;
        }
        self.recording.observe(observer);
        let looks_back = self.scenario.expect.iter().any(|it| matches!(it, Expectation::Roles { .. }));
        if !looks_back {
            self.recording.without_checkpoints();
        }
    }
    fn step(&mut self) -> bool {
        let next = Cursor { events: self.world().events() + 1, ..self.cursor() };
        next.events <= LONGEST_RUN && self.if_known(next, |recording| recording.step()) == Some(true)
    }
    fn seek(&mut self, events: u32) {
        self.awaited = None;
        self.recording.seek(events);
    }
    fn seek_time(&mut self, time: Time) {
        self.if_known(Cursor { events: 0, time }, |recording| recording.seek_time(time));
    }

    fn nodes(&self) -> Vec<NodeNow> {
        (0..self.names.len() as u16).map(|node| self.node_now(NodeId(node))).collect()
    }
    fn state(&self, node: NodeId) -> Option<StateNow> {
        self.state_in(self.world(), node)
    }
    fn state_before(&self, node: NodeId) -> Option<StateNow> {
        let latest = self.has(node).then(|| self.world().latest(node))?.some()?;
        self.state_in(&*self.recording.world_after(latest.0), node)
    }
    fn in_flight(&self) -> Vec<MailNow> {
        let mut mail = self.world().in_flight();
        mail.sort_unstable_by_key(|mail| mail.id);
        mail
    }
    fn can_be_damaged(&self, name: MsgName) -> bool {
        self.world().can_be_damaged(name)
    }
    fn message(&self, id: MsgId) -> Option<Value> {
        let mut says = None;
        self.recording.message(id, &mut |message| says = Some(tree(message, &self.names)));
        says
    }
    fn network(&self) -> &Network {
        self.world().network()
    }
    fn neighbours(&self, node: NodeId) -> &[NodeId] {
        if self.has(node) { self.world().neighbours(node) } else { &[] }
    }
    fn hash(&self) -> u64 {
        self.world().hash()
    }
    fn history(&self) -> Vec<OpNow> {
        let mut history = Vec::new();
        self.each_operation(&mut |operation| history.push(operation));
        history
    }
    fn each_operation(&self, see: &mut dyn FnMut(OpNow)) {
        self.operations_after(self.world().events(), see);
    }
    fn violations(&self) -> &[Violation] {
        self.recording.violations()
    }
    fn expectations(&self) -> Vec<Outcome> {
        let look = |at: Time| {
            let world = self.recording.world_after(self.trace().first_after(at));
            let faces = (0..self.names.len() as u16).filter_map(|node| world.face(NodeId(node)));
            faces.map(|face| face.role).collect()
        };
        let answered = || {
            let mut answered = 0;
            self.recording.operations(&mut |operation| answered += u32::from(operation.answer.is_some()));
            answered
        };
        let consistent = |level: Level| {
            // A search that gave up is not repeated. Any other verdict may be about a shorter history.
            if matches!(self.judged.borrow().get(&level), Some((_, Some(judged))) if judged.holds().is_none()) {
                return None;
            }
            match self.judged(level) {
                Some(judged) => judged.holds(),
                // Whoever saw nothing saw nothing wrong.
                None => is_store(self.about).then_some(true),
            }
        };
        let so_far = expectation::SoFar {
            recorded_until: self.recorded_until(),
            violations: self.violations(),
            roles_at: &look,
            answered: &answered,
            consistent: &consistent,
        };
        self.known.borrow_mut().outcomes(&self.scenario, &so_far)
    }
    fn judged(&self, level: Level) -> Option<Judged> {
        let events = self.trace().len();
        if let Some((then, judged)) = self.judged.borrow().get(&level)
            && *then == events
        {
            return judged.clone();
        }
        let mut history = StoreHistory::default();
        if is_store(self.about) && has_start(&self.scenario) {
            let mut all = Vec::new();
            self.operations_after(events, &mut |operation| all.push(operation));
            as_judged(&self.scenario, all).iter().for_each(|operation| history.push(operation));
        } else if is_store(self.about) {
            self.operations_after(events, &mut |operation| history.push(&operation));
        }
        let judged = history.judge(level, self.budget);
        self.judged.borrow_mut().insert(level, (events, judged.clone()));
        judged
    }
    fn recorded(&self) -> Recorded<'_> {
        Recorded::Run(&*self.recording)
    }
    fn fork(&self, how: netsplit_sim::Fork) -> Option<Box<dyn Session>> {
        let recording = self.recording.fork(how)?;
        Some(Box::new(Run {
            scenario: self.scenario.clone(),
            names: self.names.clone(),
            parts: self.parts.clone(),
            interventions: self.interventions.iter().take(recording.deeds()).cloned().collect(),
            known: RefCell::new(Known::nothing(&self.scenario)),
            judged: RefCell::default(),
            awaited: None,
            recording,
            ..*self
        }))
    }

    fn validate(&self, what: &Intervention<Tree>) -> Result<(), Unplayable> {
        let planned = Planned { when: self.world().moment(), what: what.clone() };
        check_interventions(&self.scenario, self.about, std::slice::from_ref(&planned))?;
        let read = cast::intervention(planned.what, self.about, &self.names);
        self.recording
            .validate(read)
            .map_err(|error| cast::misunderstood(&self.scenario, self.about, Some(what), &error))
    }

    fn intervene(&mut self, what: Intervention<Tree>) -> Result<EventId, Refusal> {
        if self.world().events() >= LONGEST_RUN {
            return Err(Refusal::Full(LONGEST_RUN));
        }
        if self.interventions.len() >= MOST_PLANNED {
            return Err(Refusal::TooMany(MOST_PLANNED));
        }
        let mut planned = Planned { when: self.world().moment(), what };
        check_interventions(&self.scenario, self.about, std::slice::from_ref(&planned))?;
        // The remaining nodes start first, and that can fill the run.
        while (self.world().events() as usize) < self.names.len() && self.recording.step() {}
        if self.is_full() {
            return Err(Refusal::Full(self.world().events()));
        }
        let read = cast::intervention(planned.what.clone(), self.about, &self.names);
        let misunderstood = |error| cast::misunderstood(&self.scenario, self.about, Some(&planned.what), &error);
        let (event, moment) = self.recording.intervene(read).map_err(misunderstood)?;
        planned.when = moment; // nodes that had not started yet have by now
        self.interventions.truncate(self.recording.deeds() - 1);
        self.interventions.push(planned);
        self.awaited = None;
        self.forget_known();
        Ok(event)
    }
    fn interventions(&self) -> &[Planned<Tree>] {
        &self.interventions
    }
    fn undo(&mut self) -> bool {
        let undone = self.undo_known();
        if undone {
            self.interventions.truncate(self.recording.deeds());
            self.forget_known();
        }
        undone
    }
}
