//! Tries every fault at every point, then every pair of them, and so on. A point is an event at which something is new for its
//! node (`novelty.rs`), or that sends a message whose arrival is one.
//!
//! All runs have the same seed and load (`setup.rs`), so a run differs from another only by its faults, and
//! goes on from a checkpoint of the run with one fault less.
//!
//! The parts of a hunt divide the single faults, and each part extends its own. A run is compared only with the one that it
//! extends. So all parts together play the same runs, however many there are.

mod coverage;
mod setup;
mod snapshot;

pub use coverage::PointCoverage;
pub(crate) use coverage::RunCount;

use super::attack::{Attack, Exposure, Phase, PointFault, Steps};
use super::coverage::Covered;
use super::novelty::Novelty;
use super::runner::{Runner, Turn};
use super::strategy::{Seeds, Strategy};
use super::{Catch, FaultKind, MOST_EVENTS, network_profile};
use crate::sweep::Draw;
use netsplit_run::{Session, Unplayable};
use netsplit_sim::digest::digest;
use netsplit_sim::trace::Fate;
use netsplit_sim::{EventId, Time};
use netsplit_text::SharedSort;
use setup::Setup;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// No hunt gets further than triples, unless it does nothing else.
pub const USUAL_FAULTS: usize = 3;
/// Unless the runs with one more fault were asked for, they are left out if they have more points than this. Listing them would
/// take over 50 MB, and playing them takes days.
const MOST_POINTS: u64 = 1_000_000;

/// How far the search has come.
pub struct PointSearch {
    most_faults: usize,
    is_exhaustive: bool,
    /// Which of the single faults belong to this part: those whose number leaves this rest.
    part: (u64, u64),
    setup: Option<Rc<Setup>>,
    /// How many runs with the current number of faults belong to this part.
    own_runs: u64,
    /// The points whose faults are yet to be tried, the next one last.
    open: Vec<Point>,
    /// The same for the runs with one more fault. Nothing if those will not be played.
    deeper: Option<Vec<Point>>,
    checkpoint: Option<Checkpoint>,
    coverage: PointCoverage,
    /// What is added to the scenario's seed.
    seed_offset: u64,
}

/// A run that was played, as far as it is needed to extend it.
struct Run {
    /// Its faults, each after so many events.
    faults: Vec<(u32, Vec<Steps>)>,
    /// The digest of its state at some times.
    snapshots: Vec<(Time, u64)>,
}

/// A point of a run, with the faults that can matter there.
struct Point {
    run: Rc<Run>,
    event: EventId,
    /// So many events are over. Faults of the event's messages may have followed it.
    after: u32,
    /// Points of a class have the same sort of event, after the same kinds of faults.
    class: u64,
    /// Places in the list of [`Attack::faults_at`].
    faults: Vec<u16>,
}

/// A point whose faults are being tried.
struct Checkpoint {
    point: Point,
    attack: Attack,
    faults: Vec<PointFault>,
}

/// An event of a run that is being played, with the faults that can follow it.
struct Seen {
    event: EventId,
    after: u32,
    /// Nothing if only the arrival of one of its messages can make it a point.
    sort: Option<u64>,
    faults: Vec<PointFault>,
}

impl PointSearch {
    pub fn new(part: u64, of: u64, seed_offset: u64) -> PointSearch {
        PointSearch {
            most_faults: USUAL_FAULTS,
            is_exhaustive: false,
            part: (part % of, of),
            setup: None,
            own_runs: 0,
            open: Vec::new(),
            deeper: Some(Vec::new()),
            checkpoint: None,
            coverage: PointCoverage::default(),
            seed_offset,
        }
    }

    /// The same with all runs of up to so many faults, however many there are.
    pub fn exhaustive(self, most_faults: usize) -> PointSearch {
        PointSearch { most_faults, is_exhaustive: true, ..self }
    }

    /// Takes the points of a run that was just counted.
    fn extend(&mut self, points: Vec<Point>) {
        let Some(deeper) = &mut self.deeper else { return };
        deeper.extend(points);
        let tried = self.coverage.runs.last().map_or(0, |runs| runs.tried);
        let expected = deeper.len() as u64 * self.own_runs / tried.max(100);
        if !self.is_exhaustive && expected > MOST_POINTS {
            self.deeper = None;
        }
    }

    /// Goes on to the runs with one more fault, if all others are played.
    fn go_deeper(&mut self) {
        while self.open.is_empty() && self.checkpoint.is_none() {
            let Some(mut points) = self.deeper.take() else { return };
            let runs = |points: &[Point]| points.iter().map(|point| point.faults.len() as u64).sum();
            let all = runs(&points);
            if self.coverage.runs.is_empty() {
                self.coverage.points = points.len() as u64;
                self.keep_own(&mut points);
            }
            self.coverage.runs.push(RunCount { tried: 0, all });
            self.own_runs = runs(&points);
            self.open = rarest_last(points);
            self.deeper = (self.coverage.runs.len() < self.most_faults).then(Vec::new);
        }
    }

    /// Leaves out the single faults of other parts.
    fn keep_own(&self, points: &mut Vec<Point>) {
        let (part, of) = self.part;
        let mut numbers = 0..;
        points.iter_mut().for_each(|point| point.faults.retain(|_| numbers.next().is_some_and(|nth| nth % of == part)));
        points.retain(|point| !point.faults.is_empty());
    }
}

/// One point of each class comes before the second of any, and rare classes come first.
fn rarest_last(points: Vec<Point>) -> Vec<Point> {
    let mut points: Vec<_> = (0u64..).map(|nth| (0, 0, digest(&nth))).zip(points).collect();
    // Which point of a class is the first, is left to chance.
    points.shared_sort_by_key(|(order, _)| *order);
    let mut sizes = BTreeMap::new();
    for ((nth, ..), point) in &mut points {
        let size = sizes.entry(point.class).or_insert(0u32);
        (*nth, *size) = (*size, *size + 1);
    }
    points.iter_mut().for_each(|((_, size, _), point)| *size = sizes[&point.class]);
    points.shared_sort_by_key(|(order, _)| *order);
    points.into_iter().rev().map(|(_, point)| point).collect()
}

impl Strategy for PointSearch {
    /// The next run of the search. The first has no fault.
    fn turn(&mut self, runner: &mut Runner, seeds: Seeds) -> Turn {
        let caught = match self.setup.clone() {
            None => self.without_fault(runner, seeds.of_hunt),
            Some(setup) => self.with_next_fault(runner, &setup, seeds.of_hunt),
        };
        self.go_deeper();
        caught
    }

    fn is_done(&self) -> bool {
        self.setup.is_some() && self.open.is_empty() && self.checkpoint.is_none()
    }

    fn report(&self, covered: &mut Covered) {
        covered.points.add(&self.coverage);
    }
}

impl PointSearch {
    fn without_fault(&mut self, runner: &mut Runner, number: u64) -> Turn {
        let setup = Rc::new(runner.steady_setup(self.seed_offset)?);
        self.setup = Some(setup.clone());
        let attack = runner.attack(setup.scenario.clone(), &mut Draw::new(0))?;
        let run = Run { faults: Vec::new(), snapshots: Vec::new() };
        Ok(self.play_on(runner, &setup, attack, run, None, number))
    }

    fn with_next_fault(&mut self, runner: &mut Runner, setup: &Setup, number: u64) -> Turn {
        let mut checkpoint = match self.checkpoint.take() {
            Some(checkpoint) => checkpoint,
            None => {
                let Some(point) = self.open.pop() else { return Ok(None) };
                let attack = PointSearch::replay_to(runner, setup, &point)?;
                Checkpoint { faults: attack.faults_at(point.event, setup.outage_at(attack.now())), point, attack }
            }
        };
        let fault = checkpoint.point.faults.pop().and_then(|place| checkpoint.faults.get(usize::from(place)));
        let Some((fault, mut attack)) = fault.zip(checkpoint.attack.fork()) else { return Ok(None) };
        let Point { run: before, event, after, .. } = &checkpoint.point;
        attack.coverage = std::mem::take(&mut runner.coverage);
        attack.inject(&fault.steps);
        let faults = before.faults.iter().cloned().chain([(*after, fault.steps.clone())]).collect();
        self.coverage.runs.last_mut().into_iter().for_each(|runs| runs.tried += 1);
        let origin = Origin { before, event: fault.is_of_messages().then_some(*event) };
        let caught = self.play_on(runner, setup, attack, Run { faults, snapshots: Vec::new() }, Some(origin), number);
        self.checkpoint = Some(checkpoint).filter(|it| !it.point.faults.is_empty());
        Ok(caught)
    }

    /// The run of a point, up to there.
    fn replay_to(runner: &mut Runner, setup: &Setup, point: &Point) -> Result<Attack, Unplayable> {
        let mut attack = runner.attack(setup.scenario.clone(), &mut Draw::new(0))?;
        let play_to = |attack: &mut Attack, events: u32| {
            let more = events.saturating_sub(attack.session.cursor().events);
            attack.play_until(Phase::default(), network_profile::END, more);
        };
        for (after, steps) in &point.run.faults {
            play_to(&mut attack, *after);
            attack.inject(steps);
        }
        play_to(&mut attack, point.after);
        runner.count(&mut attack);
        Ok(attack)
    }

    /// Plays a run from its last fault to its end, judges it, and notes its points.
    fn play_on(
        &mut self,
        runner: &mut Runner,
        setup: &Setup,
        mut attack: Attack,
        mut run: Run,
        origin: Option<Origin>,
        number: u64,
    ) -> Option<Catch> {
        let (points_until, end) = setup.course(origin.as_ref().map(|_| attack.now()));
        let most_events = attack.session.cursor().events + MOST_EVENTS;
        let mut novelty = self.deeper.is_some().then(|| Novelty::new(&*attack.session));
        let mut seen = Vec::new();
        let mut see = |attack: &Attack, event, sort: Option<u64>| {
            let outage = setup.outage_at(attack.now());
            let faults =
                if sort.is_some() { attack.faults_at(event, outage) } else { attack.message_faults_at(event, outage) };
            seen.push(Seen { event, after: attack.session.cursor().events, sort, faults });
        };
        // A node can fail right after some of its messages were lost.
        if let Some(event) = origin.as_ref().and_then(|it| it.event).filter(|_| novelty.is_some()) {
            see(&attack, event, Some(0));
        }
        while attack.now() < end {
            let until = setup.next_snapshot(attack.now()).min(end);
            if let Some(novelty) = &mut novelty {
                while let Some(event) = attack.step(until.min(points_until), most_events) {
                    see(&attack, event, novelty.of(&*attack.session, event));
                }
            }
            attack.play_until(Phase::default(), until, most_events.saturating_sub(attack.session.cursor().events));
            if attack.now() < until || attack.is_found() {
                break;
            }
            if !attack.has_open_faults() {
                let snapshot = (until, snapshot::of(&*attack.session));
                run.snapshots.push(snapshot);
                // From here on, it is a run with fewer faults.
                if let Some(Origin { before, .. }) =
                    origin.as_ref().filter(|it| it.before.snapshots.contains(&snapshot))
                {
                    run.snapshots.extend(before.snapshots.iter().filter(|(at, _)| *at > until));
                    break;
                }
            }
        }
        let points = novelty.map(|_| points_of(Rc::new(run), seen, &*attack.session));
        let caught = runner.judge(number, attack);
        if let (None, Some(points)) = (&caught, points) {
            self.extend(points);
        }
        caught
    }
}

/// The run that another extends by one fault.
struct Origin<'a> {
    before: &'a Run,
    /// The event whose messages that fault has struck, if it is such a fault.
    event: Option<EventId>,
}

/// The points of a run that has ended, without the faults that would change nothing in it. Of those that would first change the
/// same event in the same way, the last one stays.
fn points_of(run: Rc<Run>, seen: Vec<Seen>, session: &dyn Session) -> Vec<Point> {
    let first_steps = run.faults.iter().filter_map(|(_, steps)| steps.first());
    let kinds: Vec<_> = first_steps.map(|(what, _)| FaultKind::of(what).map(|kind| kind as u8)).collect();
    let (mut points, mut effects) = (Vec::new(), BTreeSet::new());
    let (exposure, mut sorts) = (&Exposure::of(session), BTreeMap::new());
    for Seen { event, after, sort, faults } in seen.into_iter().rev() {
        sorts.extend(sort.map(|sort| (event, sort)));
        let mut arrivals = session.trace().sent_by(event).filter_map(|(_, message)| match message.fate {
            Fate::Delivered(arrival) => sorts.get(&arrival).map(|sort| !sort),
            _ => None,
        });
        let Some(sort) = sort.or_else(|| arrivals.next()) else { continue };
        let mut matters = |fault: &PointFault| fault.effect(exposure, after).is_some_and(|it| effects.insert(it));
        let faults: Vec<u16> = (0..).zip(&faults).filter(|(_, fault)| matters(fault)).map(|(place, _)| place).collect();
        if !faults.is_empty() {
            points.push(Point { run: run.clone(), event, after, class: digest(&(sort, &kinds)), faults });
        }
    }
    points
}
