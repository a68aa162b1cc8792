//! The test that a program's scenario describes, and when it is over.

use crate::check::LONGEST;
use crate::model::Scenario;
use crate::names;
use crate::tree::Tree;
use netsplit_maelstrom::{Op, Test, Workload};
use netsplit_program::{ABOUT, Config, MustAnswer, PROGRAM};
use netsplit_sim::{Span, Time};
use serde::Deserialize;
use serde_json::Value;

pub(crate) const MUST_ANSWER: &str = "must-answer";

/// The test of a scenario; nothing if it has another protocol, or impossible settings.
pub fn test_of(scenario: &Scenario) -> Option<Test> {
    let settings = (scenario.protocol == PROGRAM).then(|| Value::from(Tree::Map(scenario.settings())))?;
    let count = |part: usize| names::count(scenario, &ABOUT.parts[part]);
    Config::deserialize(settings).ok()?.test(count(0), count(1)).ok()
}

/// The setting `must-answer` of a program's test.
pub fn must_answer_of(scenario: &Scenario) -> Option<MustAnswer> {
    let setting = scenario.config.get(MUST_ANSWER).filter(|_| scenario.protocol == PROGRAM)?;
    MustAnswer::deserialize(Value::from(setting.clone())).ok()
}

/// By then a scenario's test is over.
pub(crate) fn end(scenario: &Scenario) -> Option<Time> {
    let test = test_of(scenario)?;
    if let Some(setting) = must_answer_of(scenario) {
        return Some((setting.times(&test).verdict + Span::millis(1)).min(Time::ZERO + LONGEST));
    }
    // A generous timeout at the end is no reason to refuse a test as too long.
    let most = LONGEST.max(Span::micros(test.last_request()) + Span::secs(5));
    Some(Time::ZERO + Span::micros(test.duration()).min(most))
}

/// The same scenario, with time for the final reads of a store. Links and files of a release without them end one timeout
/// after the time limit, and would get no verdict.
pub(crate) fn with_final_reads(scenario: Scenario) -> Scenario {
    let lacks_time = test_of(&scenario).is_some_and(|test| {
        let op = match test.workload {
            Workload::LinKv => Op::Get { key: 0 },
            Workload::TxnRwRegister | Workload::TxnListAppend => Op::Txn([].into()),
            _ => return false,
        };
        scenario.until == Time::ZERO + Span::micros(test.time_limit + test.timeout(&op))
    });
    let until = end(&scenario).filter(|end| lacks_time && *end <= Time::ZERO + LONGEST).unwrap_or(scenario.until);
    Scenario { until, ..scenario }
}
