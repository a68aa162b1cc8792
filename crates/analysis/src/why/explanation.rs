//! Explains a failure: a story, and the steps that led there.

use super::code::{Code, code_of, recording};
use super::dispute::{Held, disputed_values, held_values};
use super::failure::Failure;
use super::findings::Findings;
use super::needs::{Answer, Needs, pasts};
use super::neighbour::Neighbour;
use super::record::{Input, Record};
use super::recorder::record;
use super::step::{Step, detailed, steps};
use super::story::Story;
use super::text::Sentence;
use crate::flaws::TEST_PASSES;
use netsplit_run::{Capabilities, Scenario, Session};
use netsplit_sim::trace::What;
use netsplit_sim::{Bilingual, EventId, MsgId, Time};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

/// A number of steps that fits a glance, for [`explain`]. The command and the page keep every needed step in view.
pub const USUAL_STEPS: usize = 7;
/// The changes and messages of so many events before a failure are looked at, and of so many after an earlier fact.
const LAST_EVENTS: u32 = 20_000;
const AROUND_FACT: u32 = 500;
const MOST_EVIDENCE: usize = 24;

/// Why a run failed.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Explanation {
    /// The contradiction; then unusual settings, its cause and the change that avoids it, as far as they are known.
    pub story: Vec<Sentence>,
    /// The facts or operations that contradict each other, and who waits for what.
    pub evidence: Vec<Sentence>,
    /// The step at which a bug that is switched on makes the difference, with each line that ran.
    pub decisive: Option<Step>,
    /// Always empty. [`Explanation::neighbour`] says what decided the outcome.
    pub chances: Vec<Chance>,
    /// The events that are enough to cause it. Nothing if no set of events is, as for a wait that never ends. For a
    /// program's test, the whole causal past.
    pub needed: Option<Answer>,
    /// The steps that are not folded, in the order of the run.
    pub steps: Vec<Step>,
    /// How many steps are folded.
    pub untold: usize,
    /// Always empty: all steps have the values of the run.
    pub differing: Vec<EventId>,
    /// Every event that the explanation names, in order.
    pub events: Vec<EventId>,
    /// The messages of its steps that never arrived, in order.
    pub lost: Vec<MsgId>,
    /// The same run with one small change, which holds. Nothing if none was found.
    #[serde(default)]
    pub neighbour: Option<Neighbour>,
    /// How many events are no step.
    #[serde(default)]
    pub left_out: Option<Sentence>,
    #[serde(default)]
    drawn: Story,
}

/// The story of an explanation, with all that a picture of it needs.
pub fn story_of(explanation: &Explanation) -> &Story {
    &explanation.drawn
}

impl Explanation {
    /// The event to point at: the decisive step, or else the one that the neighbour changes.
    pub fn marked(&self) -> Option<EventId> {
        self.decisive.as_ref().map(|step| step.event).or_else(|| self.neighbour.as_ref()?.change.event)
    }
}

/// How many other futures fail from the moment after an event. No explanation has any.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Chance {
    /// The event.
    pub event: EventId,
    /// Its time.
    pub at: Time,
    /// So many futures fail...
    pub failed: u32,
    /// ...of so many with a verdict.
    pub of: u32,
}

impl Chance {
    /// Whether more than three quarters fail.
    pub fn is_settled(&self) -> bool {
        4 * self.failed > 3 * self.of
    }
}

/// Explains a failure of a run in about `most_steps` steps. Its evidence and its triggers may take more. The
/// work is bounded: some seconds at most, besides replaying the run a few times. The cursor ends where it was.
pub fn explain(session: &mut dyn Session, failure: &Failure, most_steps: usize) -> Explanation {
    explain_with_progress(session, failure, Some(most_steps), &mut |_| {})
}

/// Like [`explain`], and says now and then how many percent of the work are done. Without `most_steps`, it folds only
/// repetitions, steps without an effect on the failure, and the quiet steps of a long story.
pub fn explain_with_progress(
    session: &mut dyn Session,
    failure: &Failure,
    most_steps: Option<usize>,
    progress: &mut dyn FnMut(u8),
) -> Explanation {
    explain_against(session, failure, None, most_steps, progress)
}

/// Like [`explain_with_progress`]. If the run's script is a changed one of the `original`'s, the decisive step is the one in
/// which the change acts.
pub fn explain_against(
    session: &mut dyn Session,
    failure: &Failure,
    original: Option<&Scenario>,
    most_steps: Option<usize>,
    progress: &mut dyn FnMut(u8),
) -> Explanation {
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
fn explain_log(session: &dyn Session, failure: &Failure, most_steps: Option<usize>) -> Explanation {
    let contradiction = failure.sentence(&|_| None);
    let mut drawn = Story { name: failure.name.to_owned(), contradiction, ..Story::default() };
    if failure.name == TEST_PASSES
        && let Some(mut recording) = recording::read(session)
    {
        let failure = failure.in_recording(&recording);
        recording.record.is_told_in_full = most_steps == Some(usize::MAX);
        recording.record.disputed = disputed_values(&recording.record, &failure, &[]);
        let mut findings = Findings::of(session, &failure, &recording.record, &recording, Vec::new(), None, false);
        findings.finish();
        findings.outline.fold(most_steps);
        drawn = findings.story();
        recording.renumber(&mut drawn, session.trace());
    }
    let mut events = BTreeSet::from_iter(failure.events().into_iter().chain([failure.event]));
    let mut steps = Vec::new();
    for step in &drawn.steps {
        events.insert(step.event);
        if !step.is_folded {
            steps.push(Step { event: step.event, at: step.at, text: step.text(), details: Vec::new() });
        }
    }
    Explanation {
        story: vec![Sentence::at(failure.event, drawn.contradiction.clone())],
        evidence: failure.evidence.clone(),
        decisive: None,
        chances: Vec::new(),
        needed: None,
        untold: drawn.steps.len() - steps.len(),
        steps,
        differing: Vec::new(),
        events: Vec::from_iter(events),
        lost: Vec::new(),
        neighbour: None,
        left_out: sentence(&drawn.left_out),
        drawn,
    }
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
) -> Explanation {
    let mut gathered = Gathered::of(session, failure, progress);
    gathered.record.is_told_in_full = most_steps == Some(usize::MAX);
    let Gathered { code, record, needed, .. } = &gathered;
    let mut findings = gathered.findings(session, failure, original);
    findings.add_triggers();
    findings.add_breaches();
    findings.finish();
    progress(90);
    findings.outline.fold(most_steps);
    let drawn = findings.story();
    let shown: Vec<_> = drawn.steps.iter().filter(|step| !step.is_folded).map(|step| step.event).collect();
    let evidence: Vec<_> = failure.evidence.iter().take(MOST_EVIDENCE).cloned().chain(findings.waits()).collect();
    let neighbour = findings.neighbour();
    let mut story = vec![Sentence::at(failure.event, failure.sentence(&|_| None))];
    story.extend(sentence(&drawn.settings));
    story.extend(sentence(&drawn.cause).into_iter().chain(neighbour.as_ref().map(|it| it.change.clone())));
    let mut events = BTreeSet::from_iter(shown.iter().copied());
    events.extend(story.iter().chain(&evidence).filter_map(|sentence| sentence.event));
    // A message is drawn from the event that released it.
    let is_in_view = |end: Option<usize>| end.is_some_and(|index| !drawn.steps[index].is_folded);
    let arrows: Vec<_> = drawn.arrows.iter().filter(|it| is_in_view(it.received.or(it.sent))).collect();
    events.extend(arrows.iter().filter_map(|arrow| Some(session.trace().message(arrow.message)?.cause)));
    let lost: BTreeSet<_> = arrows.iter().filter(|arrow| arrow.is_lost).map(|arrow| arrow.message).collect();
    let decisive = findings.divergence.as_ref().and_then(|divergence| {
        let mut step = detailed(record, &**code, &[divergence.event], true).pop()?;
        step.details.extend(divergence.details(session));
        Some(step)
    });
    Explanation {
        story,
        evidence,
        decisive,
        chances: Vec::new(),
        needed: needed.clone(),
        steps: detailed(record, &**code, &shown, !code.is_narrated()),
        untold: drawn.steps.len() - shown.len(),
        differing: Vec::new(),
        events: Vec::from_iter(events),
        lost: Vec::from_iter(lost),
        neighbour,
        left_out: sentence(&drawn.left_out),
        drawn,
    }
}

fn sentence(text: &Bilingual) -> Option<Sentence> {
    (!text.en.is_empty()).then(|| Sentence::plain(text.clone()))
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
    let mut kept: BTreeSet<EventId> = roots.iter().copied().collect();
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
pub fn all_needed(session: &dyn Session, failure: &Failure, explanation: &Explanation) -> (Option<Answer>, Vec<Step>) {
    let is_searched = !code_of(session, failure.last).has_hidden_state();
    let needed = if is_searched { explanation.needed.clone() } else { needed(session, failure, None, &mut |_| {}) };
    let events: Vec<EventId> = needed.iter().flat_map(|it| it.events.clone()).collect();
    let all = steps(session, &events).into_iter().chain(explanation.steps.clone()).chain(explanation.decisive.clone());
    let by_event: BTreeMap<_, _> = all.map(|step| (step.event, step)).collect();
    (needed, by_event.into_values().collect())
}
