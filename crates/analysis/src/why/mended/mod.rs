//! Finds the step at which a bug or a change of the script makes the difference. It replays the events of the explanation
//! twice: as they are, and with the right rule in place. `replay.rs` compares the two, and `instead.rs` tells the result.
//!
//! The step counts only if the failure disappears, so a harmless effect is not blamed. A change counts only if the whole run holds
//! without it (`original.rs`), and of several edits only those that the failure needs (`edits.rs`). What the right rule would do
//! is said only after a replay of all earlier events.

mod edits;
pub(super) mod instead;
pub(crate) mod original;
mod replay;

use super::failure::Failure;
use super::outline::Outline;
use super::record::Record;
use edits::needed_edits;
use netsplit_protocols::Bug;
use netsplit_protocols::any::{AnyExcerpts, AnyWorld};
use netsplit_run::script::{self, Design};
use netsplit_run::{Recorded, Scenario, Session, open_to_judge};
use netsplit_sim::{EventId, NodeId};
use netsplit_text::{CollectSet, SharedSort};
use original::OriginalRun;
use replay::{Replay, Replayed, origin};
use std::collections::BTreeSet;
use std::sync::Arc;

/// The rule is put back at so many nodes, one by one.
const MOST_NODES: usize = 12;
/// A change is undone node by node only in a run of at most so many events, because each try replays them all.
const MOST_EVENTS_FOR_NODES: u32 = 1_000;

/// What may have caused a failure.
#[derive(Clone)]
pub(super) enum Culprit {
    /// It is switched on.
    Bug(&'static Bug),
    /// Somebody has edited the script. With a `line`, only the edit there is meant, and `original` has the other edits.
    Change { original: Arc<Design>, changed: Arc<Design>, line: Option<u32> },
}

/// A culprit, and the run's scenario without it.
pub(super) struct Suspect {
    culprit: Culprit,
    mended: Scenario,
}

/// An event that goes otherwise when a rule is in place.
pub(super) struct Divergence {
    pub culprit: Culprit,
    pub event: EventId,
    /// Whether the same culprit has an earlier divergence.
    pub is_again: bool,
    /// What it does with the culprit, and with the rule; nothing if it does not happen then.
    with: Replayed,
    without: Option<Replayed>,
    /// Whether those two are known after all earlier events, and not only in an excerpt.
    is_played: bool,
    /// The variables that it changes in either case, if it is played.
    written: BTreeSet<String>,
}

/// Why no step is blamed.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum NoStep {
    /// The replays show none.
    NotFound,
    /// The run is too long to compare them.
    TooLong,
}

/// What becomes of the run with an `original`, if the script differs from that one's. If it holds, the change is the only suspect.
/// Otherwise the bugs that are switched on are.
pub(super) fn suspects(
    session: &dyn Session,
    failure: &Failure,
    original: Option<&Scenario>,
) -> (Option<OriginalRun>, Vec<Suspect>) {
    let scenario = session.scenario();
    let change = original.and_then(|original| change(scenario, original));
    let original = change.as_ref().map(|change| OriginalRun::of(session, failure, &change.mended));
    if original.as_ref().is_some_and(OriginalRun::blames_change) {
        return (original, Vec::from_iter(change));
    }
    let mut all = Vec::new();
    for bug in session.about().bugs.iter().filter(|bug| scenario.bugs.iter().any(|on| on == bug.name)) {
        let bugs = scenario.bugs.iter().filter(|on| *on != bug.name).cloned().collect();
        all.push(Suspect { culprit: Culprit::Bug(bug), mended: Scenario { bugs, ..scenario.clone() } });
    }
    (original, all)
}

fn change(scenario: &Scenario, original: &Scenario) -> Option<Suspect> {
    let editable = script::editable(original);
    let text = editable.as_ref().unwrap_or(original).script()?;
    if scenario.script()? == text {
        return None;
    }
    Suspect::of_change(scenario, text, None)
}

impl Suspect {
    /// The change from an `original` script to that of a scenario. Nothing if the original does not fit the scenario.
    fn of_change(scenario: &Scenario, original: &str, line: Option<u32>) -> Option<Suspect> {
        let mended = script::with_other_script(scenario, original).ok()?;
        let culprit = Culprit::Change { original: script::design(&mended)?, changed: script::design(scenario)?, line };
        Some(Suspect { culprit, mended })
    }
}

/// The steps at which one of the suspects causes the failure, in order. There is at least one.
pub(super) fn blame(
    session: &dyn Session,
    failure: &Failure,
    outline: &Outline,
    suspects: &[Suspect],
) -> Result<Vec<Divergence>, NoStep> {
    let Recorded::Run(recording) = session.recorded() else { return Err(NoStep::NotFound) };
    let Some(first) = suspects.first() else { return Err(NoStep::NotFound) };
    let record = outline.record;
    let excerpts = recording.excerpts(record.events.len() as u32);
    let mut comparison = Comparison { session, failure, outline, excerpts, is_too_long: false };
    let mut all = match first.culprit {
        Culprit::Bug(_) => Vec::from_iter(comparison.step_of_bug(suspects)),
        Culprit::Change { .. } => comparison.steps_of_edits(first),
    };
    for found in &mut all {
        found.event = record.handler(found.event);
    }
    all.shared_sort_by_key(|found| found.event);
    all.dedup_by_key(|found| found.event);
    match (all.is_empty(), comparison.is_too_long) {
        (false, _) => Ok(all),
        (true, true) => Err(NoStep::TooLong),
        (true, false) => Err(NoStep::NotFound),
    }
}

/// The only suspect, if it causes a failure but acts in no step, as a bug in how long a timer runs.
pub(super) fn culprit(session: &dyn Session, failure: &Failure, suspects: &[Suspect]) -> Option<Culprit> {
    let [only] = suspects else { return None };
    is_cured(session, failure, only).then(|| only.culprit.clone())
}

/// Whether the run keeps the promise when it is played without any bug. A change is a suspect only if that is known.
fn is_cured(session: &dyn Session, failure: &Failure, suspect: &Suspect) -> bool {
    if suspect.culprit.bug().is_none() {
        return true;
    }
    recurs(session, failure, Scenario { bugs: Vec::new(), ..suspect.mended.clone() }) == Some(false)
}

/// Whether another scenario has the same failure, with the run's interventions. Nothing if nobody knows.
fn recurs(session: &dyn Session, failure: &Failure, other: Scenario) -> Option<bool> {
    let mut run = open_to_judge(other).ok()?;
    run.plan(session.interventions()).ok()?;
    failure.recurs(&mut *run, failure.horizon(session, false))
}

/// Replays a failure's events with other processes at some nodes.
struct Comparison<'a> {
    session: &'a dyn Session,
    failure: &'a Failure,
    outline: &'a Outline<'a>,
    excerpts: Box<dyn AnyExcerpts>,
    /// Whether a replay was given up.
    is_too_long: bool,
}

impl Comparison<'_> {
    fn step_of_bug(&mut self, suspects: &[Suspect]) -> Option<Divergence> {
        let Comparison { session, failure, outline, .. } = *self;
        for suspect in suspects {
            if let Some(found) = self.among_needed_events(suspect) {
                return Some(found);
            }
        }
        // No excerpt shows a failure that is about time. Then the bug counts if the run is well without it.
        for suspect in suspects {
            let Some(mut found) = self.among_all_events(suspect) else { continue };
            if !is_cured(session, failure, suspect) {
                continue;
            }
            // A step of the contradiction that runs the same lines shows a bug better.
            let node = outline.record[found.event].node;
            let mut later = outline.steps.range(found.event..).filter(|(_, step)| step.is_conflict).map(|it| *it.0);
            if let Some(alike) = later.rfind(|it| outline.record[*it].node == node && found.is_like(session, *it)) {
                found = self.in_whole_run(suspect, Divergence { event: alike, is_played: false, ..found });
            }
            return Some(found);
        }
        None
    }

    /// The first step of each edit that the failure needs, or else the steps of the whole change.
    fn steps_of_edits(&mut self, change: &Suspect) -> Vec<Divergence> {
        let mut all = Vec::new();
        for edit in needed_edits(self.session, self.failure, change) {
            all.extend(self.steps_of_change(&edit).into_iter().next());
        }
        if all.is_empty() { self.steps_of_change(change) } else { all }
    }

    /// Where the shortest way to the failure needs a change. Before that, the run may need it at another node, too.
    fn steps_of_change(&mut self, change: &Suspect) -> Vec<Divergence> {
        let record = self.outline.record;
        match self.among_needed_events(change) {
            Some(needed) if needed.difference(record).is_some() => match self.earlier_elsewhere(change, &needed) {
                Some(first) => vec![first, Divergence { is_again: true, ..needed }],
                None => vec![needed],
            },
            needed => Vec::from_iter(self.among_all_events(change).or(needed)),
        }
    }

    /// The first step before a `later` one at which the original prevents the failure if only that step's node runs it.
    /// The needed events lack such a step if the node might as well never have got what it loses there.
    fn earlier_elsewhere(&mut self, change: &Suspect, later: &Divergence) -> Option<Divergence> {
        let Comparison { session, failure, outline, .. } = *self;
        let record = outline.record;
        if !change.culprit.can_be_mixed() || outline.end.0 > MOST_EVENTS_FOR_NODES {
            return None;
        }
        let goal = failure.goal()?;
        let events = Vec::from_iter((0..=outline.end.0).map(EventId));
        let fails = |excerpts: &dyn AnyExcerpts| goal.replay(excerpts, &events, session.names(), &mut 0).is_some();
        let mut others = active_nodes(session, &events);
        others.retain(|node| Some(*node) != record[later.event].node);
        let found = self.divergence(change, &events, &fails, &others, false)?;
        let found = self.in_whole_run(change, found);
        let is_earlier = record.handler(found.event) < record.handler(later.event);
        (is_earlier && found.difference(record).is_some()).then_some(found)
    }

    /// Nodes with different scripts may not understand each other, so only a bug is mended at one node alone.
    fn anywhere(
        &mut self,
        suspect: &Suspect,
        events: &[EventId],
        fails: &dyn Fn(&dyn AnyExcerpts) -> bool,
    ) -> Option<Divergence> {
        let alone = if suspect.culprit.bug().is_some() { active_nodes(self.session, events) } else { Vec::new() };
        self.divergence(suspect, events, fails, &alone, true)
    }

    fn among_needed_events(&mut self, suspect: &Suspect) -> Option<Divergence> {
        let Comparison { session, failure, outline, .. } = *self;
        let (goal, events) = failure.goal().zip(outline.needed)?;
        let fails = |excerpts: &dyn AnyExcerpts| goal.replay(excerpts, events, session.names(), &mut 0).is_some();
        let found = self.anywhere(suspect, events, &fails)?;
        // The run has more events than the excerpt, so a quorum may be complete sooner.
        let is_alike = |event: &EventId| {
            outline.record[*event].node == outline.record[found.event].node
                && session.trace().path_of(*event).eq(found.with.path.iter().copied())
        };
        let mut earlier = outline.steps.range(..=found.event).map(|(event, _)| *event).chain([found.event]);
        let event = earlier.rfind(is_alike).unwrap_or(found.event);
        Some(self.in_whole_run(suspect, Divergence { event, ..found }))
    }

    fn among_all_events(&mut self, suspect: &Suspect) -> Option<Divergence> {
        let events = Vec::from_iter((0..=self.outline.end.0).map(EventId));
        let found = self.anywhere(suspect, &events, &|_| false)?;
        Some(self.in_whole_run(suspect, found))
    }

    /// Plays all events up to a divergence, with and without its culprit. An excerpt lacks some of them, and there the original
    /// may do what it would not do in this run.
    fn in_whole_run(&mut self, suspect: &Suspect, found: Divergence) -> Divergence {
        let (session, event) = (self.session, found.event);
        let Some(row) = session.trace().event(event) else { return found };
        let mended = open_to_judge(suspect.mended.clone()).ok().and_then(|run| start(&*run));
        let Some((own, mended)) = start(session).zip(mended) else { return found };
        let events = Vec::from_iter((0..=event.0).map(EventId));
        let everyone = Vec::from_iter((0..session.names().len() as u16).map(NodeId));
        let excerpts = &mut *self.excerpts;
        let mut play = |mended_nodes: &[NodeId]| {
            for node in mended_nodes {
                excerpts.seat(*node, &*mended);
            }
            let wanted = |it: EventId| it == event || it == row.before;
            let replay = replay::replay(session, excerpts, &events, &wanted, &suspect.culprit);
            for node in mended_nodes {
                excerpts.seat(*node, &*own);
            }
            replay.unwrap_or_default()
        };
        let with = play(&[]);
        let mut without = play(&everyone);
        let is_bug = suspect.culprit.bug().is_some();
        if is_bug && !without.contains_key(&event) {
            // A bug may have acted at other nodes before, so that the right rule would never lead to this event.
            without = play(&[row.node]);
            if !without.contains_key(&event) {
                return found;
            }
        }
        let Some(done) = with.get(&event) else { return found };
        if is_bug && without.get(&event) == Some(done) {
            return found;
        }
        let mut written = BTreeSet::new();
        for replay in [&with, &without] {
            if let Some((before, after)) = replay.get(&row.before).zip(replay.get(&event)) {
                written.extend(before.state.differing(&after.state).into_iter().map(str::to_owned));
            }
        }
        Divergence { with: done.clone(), without: without.remove(&event), is_played: true, written, ..found }
    }

    /// The divergence that matters to the failure. `fails` says whether the events still cause the failure; nothing is found if
    /// they do so without the suspect. The rule is put back at each of some nodes `alone`, and if that shows none, perhaps at all.
    fn divergence(
        &mut self,
        suspect: &Suspect,
        events: &[EventId],
        fails: &dyn Fn(&dyn AnyExcerpts) -> bool,
        alone: &[NodeId],
        or_everywhere: bool,
    ) -> Option<Divergence> {
        let Comparison { session, failure, outline, .. } = *self;
        let (excerpts, culprit) = (&mut *self.excerpts, &suspect.culprit);
        let own = start(session)?;
        let mut other = open_to_judge(suspect.mended.clone()).ok()?;
        let mended = start(&*other)?;
        // A run knows its script once it has begun.
        other.step();
        if mended.size() != own.size() {
            return None;
        }
        let is_too_long = &mut self.is_too_long;
        let mut replay = |excerpts: &dyn AnyExcerpts| -> Option<Replay> {
            let replay = replay::replay(session, excerpts, events, &|_| true, culprit);
            *is_too_long |= replay.is_none();
            replay
        };
        let with = replay(excerpts)?;
        // A divergence at nodes whose rule does not prevent the failure is beside the point.
        let mut mend = |nodes: &[NodeId]| {
            nodes.iter().for_each(|node| excerpts.seat(*node, &*mended));
            let without = if fails(excerpts) { None } else { replay(excerpts) };
            let is_unaltered = without.as_ref() == Some(&with);
            let holds_unaltered = is_unaltered && !is_violated(excerpts, events, failure);
            nodes.iter().for_each(|node| excerpts.seat(*node, &*own));
            // If the failure is gone although no event differs, the check has asked the node for its rule, such as where
            // it would put a key.
            let checked = with
                .keys()
                .next_back()
                .filter(|last| holds_unaltered && is_only_at(session, **last, nodes) && fails(excerpts));
            let replays = [(session, &with), (&*other, without.as_ref()?)];
            let event = origin(outline, failure, culprit, replays, nodes).or(checked.copied())?;
            Some(Divergence {
                culprit: culprit.clone(),
                event,
                with: with[&event].clone(),
                without: without?.remove(&event),
                is_again: false,
                is_played: false,
                written: BTreeSet::new(),
            })
        };
        // A rule that alters events may avoid the failure only because the later events no longer fit, so it is less sure.
        let found = alone.iter().filter_map(|node| mend(&[*node]));
        let found = found.min_by_key(|found| (found.without.as_ref() != Some(&found.with), found.event));
        if found.is_some() || !or_everywhere {
            return found;
        }
        mend(&Vec::from_iter((0..session.names().len() as u16).map(NodeId)))
    }
}

/// The first few nodes at which some events happen.
fn active_nodes(session: &dyn Session, events: &[EventId]) -> Vec<NodeId> {
    let all = events.iter().filter_map(|event| session.trace().event(*event)?.somewhere()).collect_set();
    all.into_iter().take(MOST_NODES).collect()
}

fn is_violated(excerpts: &dyn AnyExcerpts, events: &[EventId], failure: &Failure) -> bool {
    excerpts.play(events, &mut |_, _| {}).violations.iter().any(|violation| violation.invariant == failure.name)
}

/// Whether an event is at the only one of some nodes.
fn is_only_at(session: &dyn Session, event: EventId, nodes: &[NodeId]) -> bool {
    session.trace().event(event).is_some_and(|row| nodes == [row.node])
}

/// The world before the first event.
fn start(session: &dyn Session) -> Option<Box<dyn AnyWorld>> {
    if let Recorded::Run(recording) = session.recorded() { Some(recording.world_after(0)) } else { None }
}

impl Culprit {
    pub fn bug(&self) -> Option<&'static Bug> {
        if let Culprit::Bug(bug) = self { Some(bug) } else { None }
    }

    /// Whether some nodes can run with it and the others without, because both have the same messages, timers and variables.
    fn can_be_mixed(&self) -> bool {
        let Culprit::Change { original, changed, .. } = self else { return true };
        let [one, other] = [original, changed].map(|design| {
            let inputs = Vec::from_iter(design.messages.iter().chain(&design.requests).map(|it| (it.name, it.fields)));
            let timers = Vec::from_iter(design.timers.iter().map(|(name, _)| *name));
            (inputs, timers, design.disk.names, design.memory.names)
        });
        one == other
    }
}

impl Divergence {
    /// The indexes of the event's changes that would be others with the rule in place, whole variables first.
    pub fn affected(&self, record: &Record) -> Vec<usize> {
        let differences =
            self.without.as_ref().map(|without| self.with.state.changes(&without.state)).unwrap_or_default();
        let changes = &record[self.event].changes;
        let mut affected: Vec<usize> = (0..changes.len()).collect();
        affected.retain(|nth| differences.iter().any(|it| changes[*nth].overlaps(&it.path)));
        affected.shared_sort_by_key(|nth| changes[*nth].path.len());
        affected
    }

    /// Whether an event runs the same lines as the one in which the culprit acts.
    pub fn is_like(&self, session: &dyn Session, event: EventId) -> bool {
        session.trace().lines_of(event).eq(session.trace().lines_of(self.event))
    }
}
