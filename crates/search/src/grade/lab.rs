//! Plays the tests of a lab. A program's runs are too slow for hundreds of them, so a level names its aims, where an exercise draws them.

use super::{FailingRun, Failure, Finding};
use crate::hunt::Catch;
use crate::hunt::aimed_test::{MOST_TEST_EVENTS, play_aimed};
use crate::shrink::{Scope, smallest};
use netsplit_analysis::flaws::Flaw;
use netsplit_analysis::replay::{Replay, fails_at};
use netsplit_program::Digest;
use netsplit_run::lab::{Costs, LabFile, costs};
use netsplit_run::program::maelstrom;
use netsplit_run::{Link, Recorded, Scenario, Session, View, link, open, open_to_judge, program};
use netsplit_sim::{InterventionKind, Ratio, Span};
use netsplit_text::{Bilingual, Localise, told};

/// A reason names so many operations at most.
const TOLD_OPERATIONS: usize = 4;
/// The invariant that enough requests succeed.
const AVAILABLE: &str = "available";

/// A lab with a program.
#[derive(Clone, Debug)]
pub struct LabSolution {
    pub(super) lab: LabFile,
    pub(super) name: String,
    pub(super) digest: Digest,
}

/// What came of a batch.
#[derive(Clone, Debug)]
pub struct Played {
    /// Nothing if it has passed.
    pub finding: Option<Finding>,
    /// What a lab's test has cost, if it has held.
    pub costs: Option<Costs>,
    /// Why the finding may be the fault of the simulation or the checker.
    pub doubt: Option<Bilingual>,
}

/// The doubt about a run whose check has given up.
pub fn too_hard() -> Bilingual {
    told!("the history of a run is too hard to check: try another --seed", "某次运行的历史太难检查：请换一个 --seed")
}

/// Why a failure may be the fault of the simulation. Even a caught refusal counts here, because it must not cost a student a mark.
fn doubt_about(session: &dyn Session) -> Option<Bilingual> {
    use netsplit_program::javascript::lacking_clause;
    use netsplit_program::{doubt, lacking_names};
    let Recorded::Run(run) = session.recorded() else { return None };
    doubt(run).or_else(|| Some(lacking_clause(&lacking_names(run)?)))
}

impl LabSolution {
    pub(super) fn play(&self, test: usize) -> Played {
        let failed = |failure, doubt| Played { finding: Some(Finding(Err(failure))), costs: None, doubt };
        let session = match self.played(test) {
            Ok(session) => session,
            Err(reason) => return failed(Failure::without_run(reason.clone()), Some(reason)),
        };
        let doubt = doubt_about(&*session);
        let scenario =
            program::with_clients_beside_nodes(session.scenario().clone().with_deeds(session.interventions()));
        if let Some(violation) = session.violations().first()
            && (violation.invariant != AVAILABLE || hangs_without_faults(&*session))
        {
            let (flaw, events) = (Some(Flaw::Invariant(violation.invariant)), session.cursor().events);
            let catch = Catch { number: test as u64, flaw, scenario, events, wanted: None, trunk: None };
            return Played { finding: Some(Finding(Ok(catch.into()))), costs: None, doubt };
        }
        if let Some(reason) = why_not_passed(&*session) {
            let is_too_hard = program::report(&*session)
                .is_some_and(|it| it.is_complete && it.stopped.is_empty() && maelstrom::is_too_hard(&it.report));
            return failed(with_run(scenario, Some(reason)), doubt.or(is_too_hard.then(too_hard)));
        }
        let costs = costs(&*session);
        let excess = costs.and_then(|costs| self.lab.level_of(test).0.excess(costs));
        let finding = excess.map(|reason| Finding(Err(with_run(scenario, Some(reason)))));
        Played { finding, costs, doubt: None }
    }

    pub(super) fn unshrunk(&self, catch: &Catch) -> Failure {
        with_run(self.lab.with_prose(catch.scenario.clone()), None)
    }

    /// A test, played to its first violation or to its end.
    fn played(&self, test: usize) -> Result<Box<dyn Session>, Bilingual> {
        let (level, nth) = self.lab.level_of(test);
        let mut session =
            open_to_judge(self.lab.test(test, &self.name, self.digest)?).map_err(|error| error.localise())?;
        if let Some((aim, turn)) = level.aim(nth) {
            session = play_aimed(session, level, aim, turn);
        }
        play_on(&mut *session);
        Ok(session)
    }

    pub(super) fn explain(&self, Finding(found): Finding) -> Failure {
        let Catch { scenario, flaw, .. } = match found {
            Ok(catch) => *catch,
            Err(failure) => return failure,
        };
        let mut gave_up = false;
        let mut replay = |scenario: &Scenario| {
            let Some((mut run, flaw)) = open_to_judge(scenario.clone()).ok().zip(flaw.as_ref()) else {
                return Replay::default();
            };
            let at = fails_at(&mut *run, flaw, MOST_TEST_EVENTS);
            let is_to_blame = *flaw != Flaw::Invariant(AVAILABLE) || hangs_without_faults(&*run);
            Replay::of(&*run, if is_to_blame { at } else { None })
        };
        // Nodes and services stay, because the student's next version may need them.
        let small = smallest(scenario, true, Scope::default(), &mut replay, &mut |state| {
            gave_up = state.gave_up;
            true
        });
        // The shrinker ends a run soon after its violation, and mended code needs the rest of the test.
        let limit = program::test_of(&small).map_or(Span::ZERO, |test| Span::micros(test.time_limit));
        with_run(self.lab.with_prose(program::with_time_limit(small, limit)), None).noting_shrinking(gave_up)
    }
}

/// Whether a request gets no answer, although there is no fault and an earlier one was served. Only such a lack of answers is
/// shrunk. A right program could miss its share of a few requests in any other way, such as before its first election.
fn hangs_without_faults(session: &dyn Session) -> bool {
    let Recorded::Run(run) = session.recorded() else { return false };
    if session.scenario().link.loss != Ratio::ZERO
        || run.trace().faults().iter().any(|it| it.kind != InterventionKind::Invoke)
    {
        return false;
    }
    let history = program::history(run);
    let answers = history.iter().filter_map(|record| record.completed.as_ref());
    let Some(served) = answers.filter(|(_, outcome)| outcome.is_ok()).map(|(when, _)| *when).min() else {
        return false;
    };
    history
        .iter()
        .any(|it| it.invoked > served && matches!(it.completed, None | Some((_, maelstrom::Outcome::Timeout))))
}

fn play_on(session: &mut dyn Session) {
    if session.violations().is_empty() {
        session.advance(session.scenario().until, MOST_TEST_EVENTS.saturating_sub(session.cursor().events));
    }
}

/// A failure with the link to its run. Without a `reason`, the run gives it.
fn with_run(scenario: Scenario, reason: Option<Bilingual>) -> Failure {
    let mut session = match open(scenario.clone()) {
        Ok(session) => session,
        Err(error) => return Failure::without_run(error.localise()),
    };
    play_on(&mut *session);
    let (cursor, hash) = (session.cursor(), session.hash());
    let link =
        Link { scenario, interventions: Vec::new(), cursor, hash, view: View::default(), branches: Default::default() };
    let subject = session.violations().first().map(|it| it.invariant.to_owned()).unwrap_or_default();
    let run = link::encode(&link).ok().map(|link| FailingRun { subject, events: cursor.events, link });
    Failure { run, ..Failure::without_run(reason.or_else(|| why_not_passed(&*session)).unwrap_or_default()) }
}

fn first_operation(session: &dyn Session, places: &[usize]) -> Option<Bilingual> {
    let Recorded::Run(run) = session.recorded() else { return None };
    Some(program::history(run).get(*places.first()?)?.describe(&program::test_of(session.scenario())?))
}

/// The last operations that show a broken promise, with their nodes, keys and values.
fn operations(session: &dyn Session, finding: &maelstrom::Finding) -> Option<Bilingual> {
    let Recorded::Run(run) = session.recorded() else { return None };
    let test = program::test_of(session.scenario())?;
    let history = program::history(run);
    let last = &finding.operations[finding.operations.len().saturating_sub(TOLD_OPERATIONS)..];
    let mut all: Option<Bilingual> = None;
    let mut answered = None;
    for record in last.iter().filter_map(|place| history.get(*place)) {
        // The sentences about these have all of it.
        if matches!(test.workload, None | Some(maelstrom::Workload::Echo))
            || matches!(record.completed, Some((_, maelstrom::Outcome::Malformed(..))))
        {
            return None;
        }
        let next = maelstrom::clause(record, &test);
        all = Some(match all {
            None => next,
            Some(all) if answered.is_some_and(|it| it < record.invoked) => {
                told!([all, next], "{all}, then {next}", "{all}，随后 {next}")
            }
            Some(all) => told!([all, next], "{all}, and {next}", "{all}，{next}"),
        });
        answered = record.completed.as_ref().map(|(when, _)| *when);
    }
    all
}

/// Why a program's test has not passed, if it was played to its first violation or as far as it may go.
pub fn why_not_passed(session: &dyn Session) -> Option<Bilingual> {
    let summary = program::report(session)?;
    if let Some(stopped) = summary.stopped.first() {
        return Some(stopped.reason.clone());
    }
    let findings = || summary.report.findings.iter();
    let violated = session.violations().first().and_then(|first| findings().find(|it| it.property == first.invariant));
    if let Some(finding) = violated {
        let (property, mut sentence) = (finding.property, finding.sentence.clone());
        if let Some(first) = first_operation(session, &finding.operations).filter(|_| property == AVAILABLE) {
            sentence = told!(
                [sentence, first],
                "{sentence}. The first that did not: {first}",
                "{sentence}。第一个未成功的：{first}"
            );
        } else if let Some(told) = operations(session, finding) {
            sentence = told!([sentence, told], "{sentence}: {told}", "{sentence}：{told}");
        }
        return Some(told!([sentence], "{property} is violated: {sentence}", "{property} 被破坏：{sentence}"));
    }
    if let Some(limit) = session.limit_reached() {
        return Some(told!([limit], "the test reached a limit: {limit}", "测试达到了上限：{limit}"));
    }
    if !summary.is_complete {
        let (events, time) = (session.cursor().events, session.cursor().time);
        return Some(told!(
            "the test is not over after {events} events, at {time}. Send fewer messages, or use longer timers",
            "测试在 {events} 个事件之后（{time}）仍未结束。请少发消息，或使用更长的定时器"
        ));
    }
    let finding = findings().find(|finding| finding.holds != Some(true))?;
    let mut why = finding.sentence.clone();
    if let Some(request) = first_operation(session, &finding.operations) {
        why = told!([why, request], "{why}. For example: {request}", "{why}。例如：{request}");
    }
    Some(told!([why], "the test has no verdict: {why}", "测试没有结论：{why}"))
}
