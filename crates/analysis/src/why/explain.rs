//! Explains a failure: replays its run, and makes the [`Story`] of it.

use super::code::{Code, code_of, recording};
use super::dispute::{Held, disputed_values, held_values};
use super::failure::Failure;
use super::findings::Findings;
use super::needs::{Answer, Needs, pasts};
use super::record::{Input, Record};
use super::recorder::record;
use super::step::{Step, detailed, steps};
use super::story::Story;
use crate::flaws::TEST_PASSES;
use netsplit_run::{Capabilities, Scenario, Session};
use netsplit_sim::EventId;
use netsplit_sim::trace::What;
use netsplit_text::{CollectMap, CollectSet};
use std::collections::{BTreeMap, BTreeSet};

/// The changes and messages of so many events before a failure are looked at, and of so many after an earlier fact.
const LAST_EVENTS: u32 = 20_000;
const AROUND_FACT: u32 = 500;
const MOST_EVIDENCE: usize = 24;

/// Tells the story of a failure. The work is bounded: some seconds at most, besides replaying the run a few times. The cursor ends
/// where it was.
///
/// If the run's script is a changed one of the `original`'s, the decisive step is the one in which the change acts. About
/// `most_steps` steps stay in view, though the evidence and the triggers may take more. Without that number, it folds only
/// repetitions, steps without an effect on the failure, and the quiet steps of a long story. `progress` hears now and then how many
/// percent of the work are done.
pub fn explain(
    session: &mut dyn Session,
    failure: &Failure,
    original: Option<&Scenario>,
    most_steps: Option<usize>,
    progress: &mut dyn FnMut(u8),
) -> Story {
    if !Capabilities::of(session.scenario()).can_replay {
        return explain_log(session, failure, most_steps);
    }
    after_failure(session, failure, |session| explain_played(session, failure, original, most_steps, progress))
}

/// Looks at a run with its cursor after a failure, and puts the cursor back.
pub(super) fn after_failure<T>(
    session: &mut dyn Session,
    failure: &Failure,
    look: impl FnOnce(&dyn Session) -> T,
) -> T {
    let cursor = session.cursor();
    session.seek(cursor.events.max(failure.event.0.saturating_add(1)));
    let result = look(session);
    session.seek(cursor.events);
    if session.cursor().time < cursor.time {
        session.seek_time(cursor.time);
    }
    result
}

/// Only the recording of a test has steps. They are in the order of real time, and the story has the recorded times.
fn explain_log(session: &dyn Session, failure: &Failure, most_steps: Option<usize>) -> Story {
    let contradiction = failure.sentence(&|_| None);
    let mut story = Story { name: failure.name.to_owned(), contradiction, ..Story::default() };
    if failure.name == TEST_PASSES
        && let Some(mut recording) = recording::read(session)
    {
        let failure = failure.in_recording(&recording);
        recording.record.is_told_in_full = most_steps == Some(usize::MAX);
        recording.record.disputed = disputed_values(&recording.record, &failure, &[]);
        let mut findings = Findings::of(session, &failure, &recording.record, &recording, Vec::new(), None, false);
        findings.finish();
        findings.outline.fold(most_steps);
        story = findings.story();
        recording.renumber(&mut story, session.trace());
    }
    let mut events = failure.events().into_iter().chain([failure.event]).collect_set();
    let mut details = Vec::new();
    for step in &story.steps {
        events.insert(step.event);
        if !step.is_folded {
            details.push(Step { event: step.event, at: step.at, text: step.text(), details: Vec::new() });
        }
    }
    Story { evidence: failure.evidence.clone(), details, events: Vec::from_iter(events), ..story }
}

/// What a replay of a failing run has gathered.
pub(super) struct Gathered<'a> {
    code: Box<dyn Code + 'a>,
    record: Record,
    held: Vec<Held>,
    needed: Option<Answer>,
}

impl<'a> Gathered<'a> {
    /// The cursor must be after the failure.
    pub fn of(session: &'a dyn Session, failure: &Failure, progress: &mut dyn FnMut(u8)) -> Gathered<'a> {
        let facts = failure.events();
        let last = failure.last;
        let code = code_of(session, last);
        let is_wanted = |event: EventId| {
            last.0 - event.0 < LAST_EVENTS || facts.iter().any(|it| it.0.abs_diff(event.0) < AROUND_FACT)
        };
        let mut record = record(session, &*code, last, &is_wanted);
        let held = held_values(session, failure, &record);
        record.disputed = disputed_values(&record, failure, &held);
        progress(10);
        // Each excerpt of a program would start its nodes again.
        let needed = if code.has_hidden_state() {
            let events = Vec::from_iter(pasts(session.trace(), &facts));
            Some(Answer { minimal: false, of: last.0 + 1, past: events.len() as u32, events })
        } else {
            needed(session, failure, Some(&record), progress)
        };
        Gathered { code, record, held, needed }
    }

    /// The findings, with the step in which a bug or the change against an `original` acts.
    pub fn findings(
        &'a self,
        session: &'a dyn Session,
        failure: &'a Failure,
        original: Option<&Scenario>,
    ) -> Findings<'a> {
        let Gathered { code, record, held, needed } = self;
        let minimal = needed.as_ref().filter(|it| it.minimal).map(|it| &it.events[..]);
        let mut findings = Findings::of(session, failure, record, &**code, held.clone(), minimal, needed.is_none());
        findings.add_culprit(original);
        findings
    }
}

fn explain_played(
    session: &dyn Session,
    failure: &Failure,
    original: Option<&Scenario>,
    most_steps: Option<usize>,
    progress: &mut dyn FnMut(u8),
) -> Story {
    let mut gathered = Gathered::of(session, failure, progress);
    gathered.record.is_told_in_full = most_steps == Some(usize::MAX);
    let Gathered { code, record, needed, .. } = &gathered;
    let mut findings = gathered.findings(session, failure, original);
    findings.add_triggers();
    findings.add_breaches();
    findings.finish();
    progress(90);
    findings.outline.fold(most_steps);
    let story = findings.story();
    let shown: Vec<_> = story.steps.iter().filter(|step| !step.is_folded).map(|step| step.event).collect();
    let evidence: Vec<_> = failure.evidence.iter().take(MOST_EVIDENCE).cloned().chain(findings.waits()).collect();
    let neighbour = findings.neighbour();
    let mut events = shown.iter().copied().collect_set();
    events.extend(failure.event.some());
    events.extend(neighbour.iter().map(|it| &it.change).chain(&evidence).filter_map(|sentence| sentence.event));
    // A message is drawn from the event that released it.
    let is_in_view = |end: Option<usize>| end.is_some_and(|index| !story.steps[index].is_folded);
    let arrows: Vec<_> = story.arrows.iter().filter(|it| is_in_view(it.received.or(it.sent))).collect();
    events.extend(arrows.iter().filter_map(|arrow| Some(session.trace().message(arrow.message)?.cause)));
    let lost: BTreeSet<_> = arrows.iter().filter(|arrow| arrow.is_lost).map(|arrow| arrow.message).collect_set();
    let decisive = findings.divergences.first().and_then(|divergence| {
        let mut step = detailed(record, &**code, &[divergence.event], true).pop()?;
        step.details.extend(divergence.details(session));
        Some(step)
    });
    Story {
        evidence,
        details: detailed(record, &**code, &shown, !code.is_narrated()),
        decisive,
        needed: needed.clone(),
        neighbour,
        events: Vec::from_iter(events),
        lost: Vec::from_iter(lost),
        ..story
    }
}

fn needed(
    session: &dyn Session,
    failure: &Failure,
    record: Option<&Record>,
    progress: &mut dyn FnMut(u8),
) -> Option<Answer> {
    let goal = failure.goal()?;
    let guess = record.map(|record| without_polls(session, record, &goal.roots()));
    let mut needs = Needs::towards(session, goal).ok()?.guessing(&guess.unwrap_or_default());
    let mut said = 0;
    while !needs.go_on() {
        let percent = 10 + needs.percent_spent() / 10 * 7;
        if std::mem::replace(&mut said, percent) != percent {
            progress(percent);
        }
    }
    needs.answer().ok()
}

/// A first guess of the needed events: those that change or answer something, `roots`, and what sets them off.
fn without_polls(session: &dyn Session, record: &Record, roots: &[EventId]) -> Vec<EventId> {
    let mut kept: BTreeSet<EventId> = roots.iter().copied().collect_set();
    kept.extend(record.requests.iter().filter_map(|request| request.ended));
    let mut arming = BTreeSet::new();
    for (event, row) in session.trace().events_in(0..record.events.len() as u32).rev() {
        let is_reaction = matches!(record[event].input, Input::Message(_) | Input::Timer(_) | Input::Continues(_));
        let is_poll = is_reaction && record[event].changes.is_empty() && !kept.contains(&event);
        if is_poll && !arming.contains(&event) {
            continue;
        }
        kept.insert(event);
        // A timer that is overdue expires whoever started it, so the chain of a periodic one can end at a poll.
        if !matches!(row.what, What::Timer(_)) {
            kept.extend(row.cause.some());
        } else if !is_poll {
            arming.insert(row.cause);
        }
    }
    Vec::from_iter(kept)
}

/// The events that a failure needs, searched for also in a program's test. Then these and the story's steps, with all their
/// details. The cursor must be after the failure.
pub fn all_needed(session: &dyn Session, failure: &Failure, story: &Story) -> (Option<Answer>, Vec<Step>) {
    let is_searched = !code_of(session, failure.last).has_hidden_state();
    let needed = if is_searched { story.needed.clone() } else { needed(session, failure, None, &mut |_| {}) };
    let events: Vec<EventId> = needed.iter().flat_map(|it| it.events.clone()).collect();
    let all = steps(session, &events).into_iter().chain(story.details.clone()).chain(story.decisive.clone());
    let by_event: BTreeMap<_, _> = all.map(|step| (step.event, step)).collect_map();
    (needed, by_event.into_values().collect())
}
