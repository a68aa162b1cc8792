//! Finds the step at which a bug or a change of the script makes the difference. It replays the events of the explanation
//! twice: as they are, and with the right rule in place. `replay.rs` compares the two, and `instead.rs` tells the result.
//!
//! The step counts only if the failure disappears, so a harmless effect is not blamed. A change counts only if the whole run holds
//! without it (`original.rs`).

mod instead;
pub(crate) mod original;
mod replay;

use super::failure::Failure;
use super::outline::Outline;
use super::record::Record;
use netsplit_protocols::Bug;
use netsplit_protocols::any::{AnyExcerpts, AnyWorld};
use netsplit_run::script::{self, Design};
use netsplit_run::{Recorded, Scenario, Session, open_to_judge};
use netsplit_sim::{EventId, NodeId};
use netsplit_text::SharedSort;
use original::OriginalRun;
use replay::{Replay, Replayed, origin};
use std::collections::BTreeSet;
use std::sync::Arc;

/// The rule is put back at so many nodes, one by one.
const MOST_NODES: usize = 12;

/// What may have caused a failure.
#[derive(Clone)]
pub(super) enum Culprit {
    /// It is switched on.
    Bug(&'static Bug),
    /// Somebody has edited the script.
    Change { original: Arc<Design>, changed: Arc<Design> },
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
    /// What it does in an excerpt with the culprit, and with the rule; nothing if it does not happen then.
    with: Replayed,
    without: Option<Replayed>,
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
    let mended = script::with_other_script(scenario, text).ok()?;
    let culprit = Culprit::Change { original: script::design(&mended)?, changed: script::design(scenario)? };
    Some(Suspect { culprit, mended })
}

/// The step at which one of the suspects causes the failure.
pub(super) fn blame(
    session: &dyn Session,
    failure: &Failure,
    outline: &Outline,
    suspects: &[Suspect],
) -> Result<Divergence, NoStep> {
    let Recorded::Run(recording) = session.recorded() else { return Err(NoStep::NotFound) };
    if suspects.is_empty() {
        return Err(NoStep::NotFound);
    }
    let record = outline.record;
    let excerpts = recording.excerpts(record.events.len() as u32);
    let mut comparison = Comparison { session, failure, outline, excerpts, is_too_long: false };
    let is_alike = |event: &EventId, found: &Divergence| {
        record[*event].node == record[found.event].node
            && session.trace().path_of(*event).eq(found.with.path.iter().copied())
    };
    if let Some((goal, events)) = failure.goal().zip(outline.needed) {
        let fails = |excerpts: &dyn AnyExcerpts| goal.replay(excerpts, events, session.names(), &mut 0).is_some();
        for suspect in suspects {
            let Some(found) = comparison.divergence(suspect, events, &fails) else { continue };
            // The run has more events than the excerpt, so a quorum may be complete sooner.
            let mut earlier = outline.steps.range(..=found.event).map(|(event, _)| *event).chain([found.event]);
            let event = earlier.rfind(|event| is_alike(event, &found)).unwrap_or(found.event);
            let found = comparison.in_whole_run(suspect, event).unwrap_or(found);
            return Ok(Divergence { event: record.handler(event), ..found });
        }
    }
    // No excerpt shows a failure that is about time. Then the culprit counts if the run is well without it.
    let all: Vec<EventId> = (0..=outline.end.0).map(EventId).collect();
    for suspect in suspects {
        if let Some(found) = comparison.divergence(suspect, &all, &|_| false)
            && is_cured(session, failure, suspect)
        {
            // A step of the contradiction that runs the same lines shows a bug better. The note on a change needs the values.
            let mut later = outline.steps.range(found.event..).filter(|(_, step)| step.is_conflict).map(|it| *it.0);
            let alike = later.rfind(|it| record[*it].node == record[found.event].node && found.is_like(session, *it));
            let event = if found.culprit.bug().is_some() { alike.unwrap_or(found.event) } else { found.event };
            return Ok(Divergence { event: record.handler(event), ..found });
        }
    }
    Err(if comparison.is_too_long { NoStep::TooLong } else { NoStep::NotFound })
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
    let scenario = Scenario { bugs: Vec::new(), ..suspect.mended.clone() };
    let Ok(mut mended) = open_to_judge(scenario) else { return false };
    mended.plan(session.interventions()).is_ok()
        && failure.recurs(&mut *mended, failure.horizon(session, false)) == Some(false)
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
    /// What an event does with and without a change, after all earlier events. An excerpt lacks some of them, and there the original
    /// may do what it would not do in this run.
    fn in_whole_run(&mut self, suspect: &Suspect, event: EventId) -> Option<Divergence> {
        let Suspect { culprit: culprit @ Culprit::Change { .. }, mended } = suspect else { return None };
        let session = self.session;
        let (own, mended) = (start(session)?, start(&*open_to_judge(mended.clone()).ok()?)?);
        let events = Vec::from_iter((0..=event.0).map(EventId));
        let mut replay_in = |world: &dyn AnyWorld| {
            (0..session.names().len() as u16).for_each(|node| self.excerpts.seat(NodeId(node), world));
            replay::replay(session, &*self.excerpts, &events, culprit)
        };
        let (without, with) = (replay_in(&*mended), replay_in(&*own));
        Some(Divergence {
            culprit: culprit.clone(),
            event,
            with: with?.remove(&event)?,
            without: without?.remove(&event),
        })
    }

    /// The divergence that matters to the failure. `fails` says whether the events still cause the failure; nothing is found if
    /// they do so without the suspect.
    fn divergence(
        &mut self,
        suspect: &Suspect,
        events: &[EventId],
        fails: &dyn Fn(&dyn AnyExcerpts) -> bool,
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
            let replay = replay::replay(session, excerpts, events, culprit);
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
            let event =
                origin(outline, culprit, [(session, &with), (&*other, without.as_ref()?)]).or(checked.copied())?;
            Some(Divergence {
                culprit: culprit.clone(),
                event,
                with: with[&event].clone(),
                without: without?.remove(&event),
            })
        };
        // Nodes with different scripts may not understand each other, so only a bug is mended at one node alone.
        let mut active = BTreeSet::new();
        if let Culprit::Bug(_) = culprit {
            active.extend(events.iter().filter_map(|event| session.trace().event(*event)?.somewhere()));
        }
        // A rule that alters events may avoid the failure only because the later events no longer fit, so it is less sure.
        let alone = active.iter().take(MOST_NODES).filter_map(|node| mend(&[*node]));
        let alone = alone.min_by_key(|found| (found.without.as_ref() != Some(&found.with), found.event));
        alone.or_else(|| mend(&Vec::from_iter((0..session.names().len() as u16).map(NodeId))))
    }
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
