//! The one verdict on a run.

use netsplit_analysis::Conclusion;
use netsplit_analysis::flaws::{Flaw, binding_promise};
use netsplit_run::{Progress, Scenario, Session, file, gallery, open};
use netsplit_sim::{EventId, Intervention, NodeId, Span, Time};

fn played(scenario: Scenario) -> Box<dyn Session> {
    let until = scenario.until;
    let mut session = open(scenario).expect("it can be played");
    while session.advance(until, u32::MAX) == Progress::Violated {}
    session
}

fn verdict(name: &str) -> String {
    Conclusion::of(&*played(gallery::find(name).expect(name))).to_string()
}

#[test]
fn an_anomaly_that_the_store_does_not_rule_out_is_no_failure() {
    assert_eq!(verdict("raft-kv/cut-off-stale"), "all holds");
    assert_eq!(verdict("causal-kv/not-sequential"), "all holds");
}

#[test]
fn a_broken_promise_is_told_as_broken() {
    let spanner = verdict("spanner/no-commit-wait");
    assert!(
        spanner.ends_with("transactions were not strict-serializable, although the script promises it"),
        "{spanner}"
    );
    let conclusion = Conclusion::of(&*played(gallery::find("spanner/no-commit-wait").expect("a scenario")));
    assert!(
        conclusion.reasons().zh.ends_with("事务不满足脚本承诺的 strict-serializable"),
        "{:?}",
        conclusion.reasons()
    );
    let deadlock = Flaw::Deadlock.to_string();
    assert!(deadlock.starts_with("deadlock: a request waits"), "{deadlock}");
}

#[test]
fn what_is_undecided_neither_holds_nor_fails_and_hides_no_failure() {
    let session = played(file::parse("protocol = 'ping'\nuntil = '1ms'").expect("a scenario"));
    let undecided = (EventId(0), Flaw::UndecidedConsistency(netsplit_histories::verdict::Level::Causal));
    let unknown = Conclusion::of_flaws(&*session, vec![undecided.clone()]);
    assert_eq!((unknown.holds(), unknown.word(), unknown.is_well()), (None, "unknown", false));
    let failed = Conclusion::of_flaws(&*session, vec![undecided, (EventId(0), Flaw::Isolation)]);
    assert_eq!((failed.holds(), failed.failure_name()), (Some(false), Some("snapshot-isolation")));
}

#[test]
fn a_fault_that_somebody_adds_does_not_fail_the_run_for_what_the_scenario_expected() {
    let scenario = gallery::find("raft/calm").expect("a scenario");
    let (until, mut session) = (scenario.until, open(scenario).expect("it can be played"));
    session.advance(Time::ZERO + Span::millis(1), u32::MAX);
    (0..3).for_each(|node| drop(session.intervene(Intervention::crash(NodeId(node).into()))));
    session.advance(until, u32::MAX);
    assert!(session.expectations().iter().any(|outcome| outcome.met == Some(false)));
    assert_eq!(Conclusion::of(&*session).holds(), Some(true));
}

#[test]
fn a_quick_look_finds_a_broken_promise_at_its_answer_and_not_before() {
    for (name, answer, promise) in
        [("primary-backup/replica-lag", 54, "read-your-writes"), ("spanner/no-safe-time", 19, "snapshot-isolation")]
    {
        let mut session = played(gallery::find(name).expect(name));
        for (events, broken) in [(answer, None), (answer + 1, Some(promise))] {
            session.seek(events);
            let found = Conclusion::of_wrong_answers(&*session, netsplit_run::JUDGED_WITHIN);
            assert_eq!(found.and_then(|it| it.failure_name()), broken, "{name}");
        }
    }
}

/// The page judges the history while the run plays.
#[test]
fn an_early_verdict_does_not_decide_an_expectation() {
    let mut session = open(gallery::find("primary-backup/replica-lag").unwrap()).unwrap();
    let (level, until) = (binding_promise(&*session).unwrap(), session.scenario().until);
    session.judged(level);
    while session.advance(until, u32::MAX) == Progress::Violated {}
    assert!(session.expectations().iter().all(|outcome| outcome.met == Some(true)));
    assert_eq!(Conclusion::of(&*session).reasons().zh, "客户端看到的结果不满足存储承诺的读己之写");
}
