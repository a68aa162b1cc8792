//! Checks a script's run: the script's own invariants, those of the exercise, and some that apply to every protocol.

use super::durable::Disks;
use super::inputs::Held;
use super::limits::{Consumer, Usage, size_of_world};
use super::liveness::{Deadline, Timed};
use super::observer::{Observer, Outcome};
use super::reads::Reads;
use super::sightings::Sightings;
use super::steady::Steady;
use crate::cost::Cost;
use crate::design::{Design, PATIENCE};
use crate::machine::{Machine, State};
use crate::node::{Deployment, parts};
use crate::program::Variable;
use crate::{Mistake, Script, ScriptNode, Value};
use netsplit_common::any::AnyRecording;
use netsplit_common::shared::answers::{Answers, EVERY_REQUEST};
use netsplit_common::shared::calm::Healed;
use netsplit_common::shared::flood::Flood;
use netsplit_sim::digest::StateHasher;
use netsplit_sim::ordered::Set;
use netsplit_sim::{
    Bilingual, EventId, Evidence, Fixed, Monitor, NodeId, Reported, Scene, Span, Time, Violation, World, told,
};
use std::hash::Hash;
use std::sync::Arc;

/// The invariant that the script itself makes no mistake while it runs.
pub const NO_MISTAKES: &str = "no-mistakes";

/// To skip an invariant, its ghost variables are kept for comparison, so a write copies them. That pays while they weigh no more
/// than this, or than the steps that the invariant takes.
const SMALL_GHOST: u64 = 256;

/// Watches a run of a script.
#[derive(Clone, Default)]
pub struct Judge {
    pub(super) deployment: Option<Fixed<Deployment>>,
    observers: Vec<Observed>,
    sightings: Sightings,
    /// That of answers, if the script promises them.
    deadline: Option<Deadline>,
    /// The nodes that have ever crashed.
    crashed: Set<NodeId>,
    reported: Reported,
    /// What each violated invariant of the script or its exam had read.
    pub(super) failed: Vec<Arc<Reads>>,
    /// The first mistake of the latest event, or the one that was reported.
    mistake: Option<Arc<RunMistake>>,
    flood: Flood,
    answers: Answers,
    healed: Healed,
    /// The same with a minority down, if a check says `with majority`.
    majority: Option<Healed>,
    steady: Steady,
    disks: Disks,
    usage: Usage,
    /// Whether it judges for the model checker, which has neither time nor requests.
    is_timeless: bool,
}

/// The script or its exam, with what its invariants remember.
#[derive(Clone)]
struct Observed {
    design: Arc<Design>,
    ghosts: Vec<Value>,
    /// One for each invariant.
    checks: Vec<Check>,
}

#[derive(Clone)]
struct Check {
    held: Option<Arc<Held>>,
    /// The steps of its latest run.
    steps: u64,
    /// Of an invariant that was declared with `eventually`.
    deadline: Option<Deadline>,
    is_with_majority: bool,
    is_left_out: bool,
}

impl Monitor<Script> for Judge {
    fn after(&mut self, scene: &Scene<Script>) -> Result<(), Violation> {
        let works_since = self.healed.after(scene);
        self.meet(scene);
        self.disks.after(scene);
        self.note_crash(scene);
        if !self.reported.has(NO_MISTAKES) {
            // An event reports one violation, so an earlier mistake may have been passed over.
            self.mistake = None;
        }
        let mut found = vec![self.gone_wrong(scene), self.flood.after(scene, scene.world.size().pow(2))];
        let steady = self.steady.after(scene);
        self.check_invariants(scene, works_since, steady, &mut found);
        self.note_sightings(scene, works_since, steady, &mut found);
        if self.usage.count(scene) {
            self.usage.measured(self.bytes(scene.world));
        }
        if self.usage.reached.is_some() {
            // The flood check waits until the queue has doubled, and this run ends before that.
            found.push(Flood::default().after(scene, scene.world.size().pow(2)));
        }
        if self.observers.len() > 1 {
            // An exam excuses no request, whatever the script promises.
            found.push(self.answers.after(scene, || PATIENCE, |span| self.healed.lasted(scene, span)));
        } else if let Some(deadline) = &mut self.deadline {
            deadline.watch(scene, works_since);
            found.push(deadline.answers(scene, &mut self.answers, &self.healed));
        }
        self.reported.first_new(found)
    }

    fn timeless() -> Judge {
        Judge { is_timeless: true, ..Judge::default() }
    }

    fn drop_caches(&mut self) -> bool {
        self.observers.iter_mut().flat_map(|observed| &mut observed.checks).for_each(|check| check.held = None);
        true
    }

    fn hash_memory(&self, hasher: &mut StateHasher) {
        self.observers.iter().for_each(|observed| observed.ghosts.hash(hasher));
    }

    fn limit_reached(&self) -> Option<&Bilingual> {
        self.usage.reached.as_deref()
    }
    fn bytes(&self, world: &World<Script>) -> u64 {
        let mut size = size_of_world(world);
        self.observers.iter().for_each(|observed| size.add_parts(parts(&observed.ghosts)));
        self.usage.add_crashed(world, &mut size);
        self.disks.add_to(&mut size);
        size.bytes
    }
    fn steps(&self) -> Option<u64> {
        Some(self.usage.steps)
    }
}

impl Judge {
    /// Learns from the first node that is up which scripts there are.
    fn meet(&mut self, scene: &Scene<Script>) {
        if self.deployment.is_some() {
            return;
        }
        let Some(view) = scene.world.ids().find_map(|node| scene.world.view(node)) else { return };
        let deployment = self.deployment.insert(view.deployment.clone());
        self.deadline = deployment.design.answers_within.map(Deadline::new);
        for design in std::iter::once(&deployment.design).chain(&deployment.exam) {
            let mut ghosts = vec![Value::None; design.ghosts.names.len()];
            let mut observer = Observer::new(scene, deployment, &self.disks, Span::ZERO);
            let state = State { ghosts: &mut ghosts, ..State::default() };
            // What goes wrong here goes wrong again when an invariant needs it.
            let _mistake = Machine::new(design, state, &mut observer).begin(Variable::Ghost, &design.ghosts.first);
            let timeless: Option<Vec<_>> = self.is_timeless.then(|| design.timeless().collect());
            let checks = design.invariants.iter().map(|invariant| {
                let within = design.eventually.iter().find(|(name, _)| *name == invariant.name);
                let is_left_out = timeless.as_ref().is_some_and(|names| !names.contains(&invariant.name));
                let is_with_majority = design.with_majority.contains(&invariant.name);
                let deadline = if is_with_majority { Deadline::with_majority } else { Deadline::new };
                let deadline = within.map(|(_, within)| deadline(*within));
                Check { held: None, steps: 0, deadline, is_with_majority, is_left_out }
            });
            if !design.with_majority.is_empty() {
                self.majority = Some(Healed::with_majority());
            }
            self.observers.push(Observed { design: design.clone(), ghosts, checks: checks.collect() });
        }
    }

    /// Fails if the script of the event's node has made a mistake.
    fn gone_wrong(&mut self, scene: &Scene<Script>) -> Result<(), Violation> {
        let Some(node) = scene.node else { return Ok(()) };
        let Some(view) = scene.world.view(node) else { return Ok(()) };
        let Some(mistake) = view.mistake() else { return Ok(()) };
        let mistake = RunMistake::new(scene, node, view.design(), mistake);
        let violation = mistake.violation();
        self.mistake.get_or_insert(Arc::new(mistake));
        Err(violation)
    }

    /// Too many crashes end the promise of answers.
    fn note_crash(&mut self, scene: &Scene<Script>) {
        let Some(node) = scene.node.filter(|node| scene.world.view(*node).is_none()) else { return };
        self.crashed.insert(node);
        let (crashed, nodes) = (self.crashed.len(), scene.world.size());
        if self.deployment.as_ref().is_some_and(|it| !it.design.answers_after(crashed, nodes)) {
            self.deadline = None;
        }
    }

    /// Adds the violations of the scripts' own invariants to `found`, and counts the work that they take.
    fn check_invariants(
        &mut self,
        scene: &Scene<Script>,
        works_since: Option<Time>,
        steady: Span,
        found: &mut Vec<Result<(), Violation>>,
    ) {
        let now = scene.world.now();
        let Some(deployment) = &self.deployment else { return };
        let calm = works_since.map_or(Span::ZERO, |since| now.since(since));
        let majority_works_since = self.majority.as_mut().and_then(|majority| majority.after(scene));
        for Observed { design, ghosts, checks } in &mut self.observers {
            for (invariant, check) in design.invariants.iter().zip(checks) {
                if check.is_left_out || self.reported.has(invariant.name) {
                    continue;
                }
                let (healed, works_since) = match &self.majority {
                    Some(majority) if check.is_with_majority => (majority, majority_works_since),
                    _ => (&self.healed, works_since),
                };
                check.deadline.iter_mut().for_each(|deadline| deadline.watch(scene, works_since));
                // Its time does not count, and most events of a search happen during faults. On a network that has never
                // worked it runs all the same, or nobody would learn that it fails.
                let has_worked = check.deadline.as_ref().is_some_and(|deadline| deadline.has_worked);
                if check.is_with_majority && works_since.is_none() && (has_worked || !healed.has_its_nodes(scene.world))
                {
                    continue;
                }
                if let Some(held) = check.held.as_ref().filter(|held| held.is_unchanged(scene, ghosts)) {
                    self.usage.charge(Consumer::Invariant(invariant.name), held.cost);
                    continue;
                }
                check.held = None;
                let is_small = ghosts.iter().all(|ghost| u64::from(ghost.weight()) <= SMALL_GHOST.max(check.steps));
                let (before, mut cost) = (is_small.then(|| ghosts.clone()), Cost::default());
                let observer = Observer::new(scene, deployment, &self.disks, calm).with_steady(steady);
                match observer.check(design, invariant, ghosts, &mut cost) {
                    Outcome::Holds(inputs) => {
                        check.deadline.iter_mut().for_each(|deadline| deadline.holds(now));
                        if before.as_ref() == Some(ghosts) {
                            check.held = inputs.held(scene, ghosts.clone(), cost).map(Arc::new);
                        }
                    }
                    Outcome::Fails(violation, kinds, read, failure) => {
                        let has_requests = !design.requests.is_empty();
                        if check.deadline.as_mut().is_none_or(|deadline| deadline.fails(scene, healed, has_requests)) {
                            self.failed.push(Arc::new(Reads::of(scene, design, invariant, read, failure, kinds)));
                            found.push(Err(violation));
                        }
                    }
                    Outcome::Mistaken(mistake) => {
                        let mistake = RunMistake::new(scene, scene.node.unwrap_or(NodeId(0)), design, &mistake);
                        found.push(Err(mistake.violation()));
                        self.mistake.get_or_insert(Arc::new(mistake));
                    }
                }
                check.steps = cost.steps;
                self.usage.charge(Consumer::Invariant(invariant.name), cost);
            }
        }
    }

    /// Looks for what the script declares with `sometimes`, and adds a mistake in such a condition to `found`.
    fn note_sightings(
        &mut self,
        scene: &Scene<Script>,
        works_since: Option<Time>,
        steady: Span,
        found: &mut Vec<Result<(), Violation>>,
    ) {
        let (Some(deployment), Some(Observed { design, ghosts, .. }), false) =
            (&self.deployment, self.observers.first_mut(), self.is_timeless)
        else {
            return;
        };
        let calm = works_since.map_or(Span::ZERO, |since| scene.world.now().since(since));
        let observer = || Observer::new(scene, deployment, &self.disks, calm).with_steady(steady);
        if let Err(mistake) = self.sightings.after(scene, design, &observer, ghosts, &mut self.usage) {
            let mistake = RunMistake::new(scene, scene.node.unwrap_or(NodeId(0)), design, &mistake);
            found.push(Err(mistake.violation()));
            self.mistake.get_or_insert(Arc::new(mistake));
        }
    }

    /// A ghost variable of the script or exam that has an invariant.
    pub(super) fn ghost(&self, invariant: &str, name: &str) -> Option<&Value> {
        let has_it = |it: &&Observed| it.design.invariants.iter().any(|known| known.name == invariant);
        let Observed { design, ghosts, .. } = self.observers.iter().rfind(has_it)?;
        ghosts.get(design.ghosts.names.iter().position(|known| *known == name)?)
    }

    /// The names of the variables whose course is kept.
    pub(super) fn measured(&self) -> impl Iterator<Item = &'static str> {
        self.observers.iter().take(1).flat_map(|observed| observed.design.measured.iter().copied())
    }
}

/// Whether a mistake of a script's run is that it had too many steps in an event, too many timers, or too large a value or node.
pub fn has_exceeded_event_limit(recording: &dyn AnyRecording) -> bool {
    let judge = recording.monitor().and_then(|monitor| monitor.downcast_ref::<Judge>());
    judge.is_some_and(|judge| judge.usage.has_exceeded_event_limit)
}

/// Whether an `eventually` fails at the end of a recording, although it may have time left. `None` if there is no such check.
pub fn is_recovering(recording: &dyn AnyRecording) -> Option<bool> {
    let judge = recording.monitor()?.downcast_ref::<Judge>()?;
    let checks = judge.observers.iter().flat_map(|observed| &observed.checks);
    checks.filter_map(|check| Some(check.deadline.as_ref()?.waits_since.is_some())).max()
}

/// What a script's recording, which ends at this time, has shown of each `eventually` and of the promise of answers, by the names of
/// their invariants. Those that are violated are left out.
pub fn timed_checks(recording: &dyn AnyRecording, end: Time) -> Vec<(&'static str, Timed)> {
    let Some(judge) = recording.monitor().and_then(|monitor| monitor.downcast_ref::<Judge>()) else {
        return Vec::new();
    };
    let mut all = vec![(EVERY_REQUEST.name, &judge.deadline)];
    for Observed { design, checks, .. } in &judge.observers {
        all.extend(design.invariants.iter().zip(checks).map(|(it, check)| (it.name, &check.deadline)));
    }
    all.retain(|(name, _)| !judge.reported.has(name));
    all.into_iter().filter_map(|(name, deadline)| Some((name, deadline.as_ref()?.at_end(end)))).collect()
}

/// Each `sometimes` that was true in a script's recording, with the first such event.
pub fn seen(recording: &dyn AnyRecording) -> Vec<(&'static str, EventId)> {
    match recording.monitor().and_then(|monitor| monitor.downcast_ref::<Judge>()) {
        Some(Judge { deployment: Some(deployment), sightings, .. }) => sightings.seen(&deployment.design),
        _ => Vec::new(),
    }
}

/// A mistake that a script or its exam made while it ran.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct RunMistake {
    /// The node that made it. For a mistake of an invariant, the node of the event.
    pub node: NodeId,
    /// The event in which it was made.
    pub event: EventId,
    /// The line of the script or the exam, from 1.
    pub line: u32,
    /// Whether that is a line of the exam.
    pub is_in_exam: bool,
    /// What is wrong there.
    pub what: Bilingual,
}

impl RunMistake {
    fn new(scene: &Scene<Script>, node: NodeId, design: &Design, mistake: &Mistake) -> RunMistake {
        let (line, _) = mistake.place(&design.text);
        let in_exam = |node: &ScriptNode| node.exam().is_some_and(|exam| std::ptr::eq(&**exam, design));
        let is_in_exam = scene.world.ids().find_map(|node| scene.world.view(node)).is_some_and(in_exam);
        RunMistake { node, event: scene.event, line: line as u32, is_in_exam, what: mistake.what.clone() }
    }

    fn violation(&self) -> Violation {
        let RunMistake { node, event, line, what, .. } = self;
        let text = if self.is_in_exam {
            told!([what], "line {line} of the exam: {what}", "考题第 {line} 行：{what}")
        } else {
            told!([what], "line {line} of the script: {what}", "脚本第 {line} 行：{what}")
        };
        Violation { invariant: NO_MISTAKES, event: *event, evidence: vec![Evidence::new(*node, *event, text)] }
    }
}

/// The mistake that has violated [`NO_MISTAKES`] in a recording, wherever its cursor is.
pub fn mistake(recording: &dyn AnyRecording) -> Option<&RunMistake> {
    let judge = recording.monitor()?.downcast_ref::<Judge>()?;
    if judge.reported.has(NO_MISTAKES) { judge.mistake.as_deref() } else { None }
}

/// How the conditions of a script's invariants have come out, if this is the monitor of a script.
pub fn invariant_outcomes(monitor: &dyn std::any::Any) -> Option<&crate::InvariantOutcomes> {
    Some(&monitor.downcast_ref::<Judge>()?.deployment.as_ref()?.outcomes)
}
