//! Judges a run whose code `--program` has replaced. If it fails with its own code, it is a find, and the other code may hold only
//! because the find's faults no longer hit what they hit.

use crate::input::Input;
use netsplit_analysis::flaws::{Flaw, flaws};
use netsplit_analysis::{Conclusion, displaced_fault};
use netsplit_run::{Expectation, Progress, Scenario, Session, program};
use netsplit_sim::{Bilingual, EventId, InterventionKind, Time};

/// The verdict on a run that may have other code than its own.
pub struct Verdict {
    pub conclusion: Conclusion,
    /// Why the run says nothing about the one that it was to replay.
    pub doubt: Option<Bilingual>,
    /// What became of the failure of a program's shrunk find, which has too few requests for a verdict.
    pub comparison: Option<String>,
    /// Whether the scenario's expectations are void, because they describe the failure of other code.
    pub ignores_expectations: bool,
}

/// Judges a run that was played until a time.
pub fn judge(input: &Input, session: &dyn Session, until: Time) -> Verdict {
    let conclusion = Conclusion::until(session, until);
    let mut verdict = Verdict { conclusion, doubt: None, comparison: None, ignores_expectations: false };
    let Some(own) = input.replaced.as_ref().filter(|_| verdict.conclusion.failure_name().is_none()) else {
        return verdict;
    };
    let mut doubt = input.left_out.clone();
    let mut is_find = expects_violation(own);
    match input.start_replaced() {
        Some(mut find) => {
            while find.advance(input.end(), u32::MAX) == Progress::Violated {}
            let failure = flaws(&*find).into_iter().filter(|(_, flaw)| flaw.is_failure()).min_by_key(|it| it.0);
            // A scenario that only misses an expectation is a test, and the other code must meet that.
            is_find = Conclusion::of(&*find).failure_name().is_some();
            if let Some((event, flaw)) = failure {
                doubt = doubt.or_else(|| difference(&*find, event, &flaw, session));
                verdict.comparison = comparison(&*find, session).filter(|_| doubt.is_none());
            }
        }
        None if own.timeline.iter().any(|it| is_aimed(it.what.kind(), is_find)) => {
            let why = "the run's own program is gone, so nobody knows whether its faults hit what they hit before. Hunt again";
            verdict.doubt = Some(Bilingual { en: why.to_owned(), zh: why.to_owned() });
        }
        None => {}
    }
    if !is_find && verdict.conclusion.holds() == Some(false) {
        return Verdict { doubt: None, ..verdict };
    }
    if let Some(doubt) = doubt {
        let advice =
            if is_find { ". This run cannot show that the failure is gone, so ask `netsplit retest`" } else { "" };
        let text = format!("{doubt}{advice}");
        verdict.doubt = Some(Bilingual { en: text.clone(), zh: text });
    }
    verdict.ignores_expectations = is_find || verdict.doubt.is_some();
    if verdict.ignores_expectations {
        let latest = session.cursor().latest().unwrap_or(EventId(0));
        verdict.conclusion = verdict.conclusion.of_replay(verdict.doubt.clone().map(|why| (latest, why)));
    }
    verdict
}

/// Why the run of an input says nothing about the one that it was to replay. It plays the run only if that has other code.
pub fn doubt(input: &Input) -> Option<Bilingual> {
    input.replaced.as_ref()?;
    let mut session = input.start().ok()?;
    while session.advance(input.end(), u32::MAX) == Progress::Violated {}
    judge(input, &*session, input.end()).doubt
}

fn expects_violation(scenario: &Scenario) -> bool {
    scenario.expect.iter().any(|it| matches!(it, Expectation::Violated(_)))
}

/// Whether an entry was chosen for what it hits. All faults of a find were.
fn is_aimed(kind: InterventionKind, is_find: bool) -> bool {
    use InterventionKind::{Damage, Delay, Deliver, Drop, Duplicate};
    is_find && kind.is_fault() || matches!(kind, Drop | Duplicate | Deliver | Delay | Damage)
}

/// Why a replay does not put the other code to the test that the find has failed.
fn difference(find: &dyn Session, failed: EventId, flaw: &Flaw, replay: &dyn Session) -> Option<String> {
    let checks = |run: &dyn Session, name| run.about().invariants.iter().any(|it| it.name == name);
    let lost_check = match *flaw {
        Flaw::Invariant(name) => (checks(find, name) && !checks(replay, name)).then_some(name),
        Flaw::Consistency(level) => (find.promise() != replay.promise()).then(|| level.name()),
        _ => None,
    };
    match lost_check {
        Some(name) => Some(format!("the run has violated `{name}`, which this code does not check")),
        None => Some(format!("with this code, {}", displaced_fault(find, failed, replay)?.en)),
    }
}

/// Nothing unless the find is a program's shrunk one, which has all its requests on the timeline.
fn comparison(find: &dyn Session, mended: &dyn Session) -> Option<String> {
    program::test_of(find.scenario()).filter(|test| test.period.is_none())?;
    let failure = find.violations().first()?.invariant;
    let before = program::report(find)?.statistics;
    let after = program::report(mended).filter(|it| it.is_complete)?.statistics;
    let served = format!("{} of {} requests succeeded", after.ok, after.operations);
    // Refusing a request can be the cure. But a program that serves nobody, or falls silent, gives no wrong answer either.
    let outcome = if after.ok >= after.operations.min(1) && after.indefinite <= before.indefinite {
        format!("the failure is gone: {failure} is no longer violated, and {served}")
    } else {
        format!("{failure} is no longer violated, but only {served}")
    };
    Some(format!("{outcome}. A shrunk run is too short to show more, so ask `netsplit retest`"))
}
