//! Lists the failures of a run. Single runs, sweeps and hunts are all judged by this list, so their verdicts agree.

pub(crate) mod deadlines;
mod flaw;

pub use deadlines::{timed_check_name, timed_checks};
pub use flaw::{Flaw, is_stall};

use netsplit_histories::verdict::{Budget, Level};
use netsplit_run::model::Expectation;
use netsplit_run::program;
use netsplit_run::script;
use netsplit_run::session::{NodeNow, OpNow, Outcome, Recorded, Session};
use netsplit_run::start_table::has_start;
use netsplit_run::transactions::{PROMISED, judge_transactions_of};
use netsplit_run::verdicts::{Judged, doubtful_key};
use netsplit_run::{JUDGED_WITHIN, expectation_text};
use netsplit_sim::{Condition, EventId, InterventionKind, Ratio, Time};
use netsplit_text::{Bilingual, told};
use serde_json::{Value, json};
use std::collections::BTreeSet;

/// The invariant of a recording of real processes that stands for its test.
pub const TEST_PASSES: &str = "test-passes";

/// The invariant of scripts that a deadlock would violate, if another event came.
pub const ANSWERED: &str = "every-request-answered";

/// What is wrong with a run up to where it is recorded, the worst first, each with the event after which it showed.
pub fn flaws(session: &dyn Session) -> Vec<(EventId, Flaw)> {
    flaws_given(session, None)
}

/// Like [`flaws`]. `promise` is the verdict on the [`binding_promise`] if the caller has it, because it can take long to find.
pub(crate) fn flaws_given(session: &dyn Session, promise: Option<&Judged>) -> Vec<(EventId, Flaw)> {
    let mut flaws: Vec<_> = violations(session).collect();
    flaws.extend(match promise {
        Some(judged) => broken_promise(session, judged),
        None => binding_promise(session).and_then(|level| broken_promise(session, &session.judged(level)?)),
    });
    for level in further_promises(session) {
        flaws.extend(session.judged(level).and_then(|judged| broken_promise(session, &judged)));
    }
    flaws.extend(broken_isolation(session, JUDGED_WITHIN));
    flaws.extend(doubtful_start(session));
    flaws.extend(blind_check(session));
    flaws.extend(deadlock(session));
    flaws.extend(no_verdict(session));
    let outcomes = session.expectations();
    // Whoever crashes a node must not be told that the protocol is wrong, because the scenario expected answers from it.
    let binds = |it: &Expectation| session.interventions().is_empty() || matches!(it, Expectation::Consistent(_, true));
    let binding = session.scenario().expect.iter().zip(&outcomes).filter(|(it, _)| binds(it));
    flaws.extend(binding.filter_map(|(it, how)| missed(session, it, how)));
    flaws
}

/// A run that was to go on until a time and has no room left for it.
pub fn unfinished(session: &dyn Session, until: Time) -> Option<(EventId, Flaw)> {
    let at = session.recorded_until();
    let latest = EventId(session.trace().len().checked_sub(1)?);
    (session.limit_reached().is_some() && at < until).then_some((latest, Flaw::Unfinished(at, until)))
}

/// The consistency model that a run must keep, even if its scenario is there to show an anomaly. None if the store only
/// promises to converge: no run can disprove that.
pub fn binding_promise(session: &dyn Session) -> Option<Level> {
    session.promise().filter(|level| *level != Level::Convergent)
}

/// All consistency models that a run's protocol or script promises, the strongest first.
pub fn promised_models(session: &dyn Session) -> Vec<Level> {
    let mut models = script::promised_models(session.scenario());
    models.extend(session.promise().iter().chain(session.about().further_promises));
    Level::ALL.into_iter().filter(|level| models.contains(level)).collect()
}

/// The other models that a run must keep, if the [`binding_promise`] does not imply them.
pub(crate) fn further_promises(session: &dyn Session) -> Vec<Level> {
    let strongest = binding_promise(session);
    let mut models = promised_models(session);
    models.retain(|level| *level != Level::Convergent && !strongest.is_some_and(|it| it.is_at_least(*level)));
    models
}

/// The violated invariants, the earliest first.
pub(crate) fn violations(session: &dyn Session) -> impl Iterator<Item = (EventId, Flaw)> {
    session.violations().iter().map(|violation| {
        let invariant = violation.invariant;
        let Some(doubt) = doubt(session) else { return (violation.event, Flaw::Invariant(invariant)) };
        let why = told!([doubt], "{invariant} is violated, but {doubt}", "{invariant} 被破坏，但{doubt}");
        (violation.event, Flaw::NoVerdict(why))
    })
}

/// Why a program's failure may be the fault of the simulation.
pub(crate) fn doubt(session: &dyn Session) -> Option<Bilingual> {
    let netsplit_run::Recorded::Run(run) = session.recorded() else { return None };
    netsplit_program::doubt(run)
}

/// Whether clients saw less than the store promises.
pub(crate) fn broken_promise(session: &dyn Session, judged: &Judged) -> Option<(EventId, Flaw)> {
    let promise = judged.level;
    match judged.holds() {
        Some(true) => None,
        Some(false) => Some((judged.moment(&session.history()).unwrap_or(latest(session)), Flaw::Consistency(promise))),
        None => Some((latest(session), Flaw::UndecidedConsistency(promise))),
    }
}

/// Whether transactions saw each other as they must not.
pub(crate) fn broken_isolation(session: &dyn Session, budget: Budget) -> Option<(EventId, Flaw)> {
    let judged = judge_transactions_of(session, budget)?;
    let promised = script::isolation(session.scenario()).unwrap_or(PROMISED);
    match (judged.holds(), judged.has(promised)) {
        // A script may promise less than other stores do.
        (Some(false), _) if promised >= PROMISED => Some((judged.moment().unwrap_or(latest(session)), Flaw::Isolation)),
        (_, Some(true)) => None,
        (_, Some(false)) => {
            Some((judged.moment_without(promised).unwrap_or(latest(session)), Flaw::ScriptIsolation(promised)))
        }
        (_, None) => Some((latest(session), Flaw::UndecidedIsolation(promised))),
    }
}

/// Why the clients' answers cannot be called right after a given start: the checkers do not know what the store held at first.
pub(crate) fn doubtful_start(session: &dyn Session) -> Option<(EventId, Flaw)> {
    let scenario = session.scenario();
    if !has_start(scenario) {
        return None;
    }
    let is_expected = scenario.expect.iter().any(|it| matches!(it, Expectation::Consistent(_, true)));
    let is_promised = binding_promise(session).is_some() || !further_promises(session).is_empty() || is_expected;
    let why = if script::isolation(scenario).is_some() && !session.history().is_empty() {
        told!(
            "the start was given, and the check of transactions cannot know which keys it holds. Write them with requests instead",
            "初始状态是给定的，事务检查无法知道其中有哪些键。请改用请求写入"
        )
    } else if is_promised {
        let key = doubtful_key(scenario, &session.history())?;
        told!(
            "the start was given, and the check cannot know what {key} held at first. Write it with a request instead",
            "初始状态是给定的，检查无法知道 {key} 最初的值。请改用请求写入"
        )
    } else {
        return None;
    };
    Some((latest(session), Flaw::NoVerdict(why)))
}

/// Why it means nothing that a script's run has violated no invariant.
pub(crate) fn blind_check(session: &dyn Session) -> Option<(EventId, Flaw)> {
    if !session.violations().is_empty() {
        return None;
    }
    Some((latest(session), Flaw::Unjudged(script::blind_check(session.scenario())?)))
}

/// Why the test that a log has recorded has neither passed nor failed.
pub(crate) fn no_logged_verdict(session: &dyn Session) -> Option<(EventId, Flaw)> {
    let Recorded::Log(log) = session.recorded() else { return None };
    // A recording has its reason only in English.
    log.undecided().map(|why| (latest(session), Flaw::NoVerdict(told!("{why}", "{why}"))))
}

/// Why a program has neither passed its test nor failed it, by the end of its scenario.
fn no_verdict(session: &dyn Session) -> Option<(EventId, Flaw)> {
    if let Some(logged) = no_logged_verdict(session) {
        return Some(logged);
    }
    // `violations` has said why.
    if doubt(session).is_some() && !session.violations().is_empty() {
        return None;
    }
    let is_over = session.recorded_until() >= session.scenario().until;
    // A history is reported as a violation only when its test is over. Until then, a failing one must not pass.
    let is_open = |summary: &program::Summary| {
        summary.holds().is_none() || !summary.is_complete && session.violations().is_empty()
    };
    let summary = is_over.then(|| program::report(session))?.filter(is_open)?;
    let why = match summary.report.findings.iter().find(|finding| finding.holds.is_none()) {
        Some(finding) if summary.is_complete => {
            let all = std::iter::once(&finding.sentence).chain(&summary.report.remarks);
            let (en, zh): (Vec<_>, Vec<_>) = all.map(|text| (text.en.as_str(), text.zh.as_str())).unzip();
            Bilingual { en: en.join("; "), zh: zh.join("；") }
        }
        _ => told!(
            "the run ends before the test does. Set a later end (`until`), or none",
            "运行在测试完成之前就结束了。请推迟结束时间（`until`），或不设置"
        ),
    };
    Some((latest(session), Flaw::NoVerdict(why)))
}

/// Whether a script's run has stood still for longer than an answer may take, although a request waits and nothing is
/// broken. Invariants are checked after events, and here none comes.
pub(crate) fn deadlock(session: &dyn Session) -> Option<(EventId, Flaw)> {
    let design = script::design(session.scenario())?;
    let within = script::answers_within(session.scenario())?;
    let (trace, last) = (session.trace(), latest(session));
    let is_known = session.violations().iter().any(|it| [ANSWERED, "no-mistakes"].contains(&it.invariant));
    // By hand, the person may only be slow to send the request that ends the wait.
    let stands_still = !trace.is_by_hand(trace.len()) && session.recorded_until().since(trace.event(last)?.at) > within;
    if is_known || !stands_still || session.cursor().events < trace.len() || !session.in_flight().is_empty() {
        return None;
    }
    let (network, nodes) = (session.network(), session.nodes());
    let is_lossy = std::iter::once(&network.link).chain(network.special.values()).any(|link| link.loss != Ratio::ZERO);
    let is_cut = !network.cut.is_empty() || network.sides.iter().any(|side| *side != network.sides[0]);
    let is_idle = |node: &NodeNow| node.condition == Condition::Up && node.timers.is_empty() && node.unsynced == 0;
    if is_lossy || is_cut || !nodes.iter().all(is_idle) {
        return None;
    }
    let crashed: BTreeSet<_> =
        trace.faults().iter().filter(|it| it.kind.is_crash()).flat_map(|it| &it.aim.nodes).collect();
    if !design.answers_after(crashed.len(), nodes.len()) {
        return None;
    }
    // After a fault, only a request counts that its node still keeps.
    let had_faults = trace.faults().iter().any(|fault| fault.kind != InterventionKind::Invoke);
    let waits = |op: &OpNow| op.answer.is_none() && (!had_faults || is_kept(session, op));
    session.history().iter().any(waits).then_some((last, Flaw::Deadlock))
}

/// Whether a variable in a node's memory holds a request. A script's request is written as its name and number.
fn is_kept(session: &dyn Session, op: &OpNow) -> bool {
    fn holds(value: &Value, request: &Value) -> bool {
        match value {
            Value::Array(items) => value == request || items.iter().any(|item| holds(item, request)),
            Value::Object(fields) => fields.values().any(|field| holds(field, request)),
            _ => false,
        }
    }
    let request = json!([op.op.as_object().and_then(|op| op.keys().next()), op.id]);
    session.state(op.node).and_then(|state| state.volatile).is_some_and(|memory| holds(&memory, &request))
}

fn missed(session: &dyn Session, expected: &Expectation, how: &Outcome) -> Option<(EventId, Flaw)> {
    let over = session.recorded_until() >= session.scenario().until;
    let text = || expectation_text(expected, session.about().roles);
    match (how.met, expected) {
        (Some(true), _) => None,
        (Some(false), Expectation::Consistent(level, true)) => {
            let moment = session.judged(*level).and_then(|judged| judged.moment(&session.history()));
            Some((moment.unwrap_or(latest(session)), Flaw::Expectation(text())))
        }
        (Some(false), _) => Some((latest(session), Flaw::Expectation(text()))),
        // What is to be so by the end stays open in a run that was asked to stop before.
        (None, _) => over.then(|| (latest(session), Flaw::UndecidedExpectation(text()))),
    }
}

fn latest(session: &dyn Session) -> EventId {
    EventId(session.trace().len().saturating_sub(1))
}
