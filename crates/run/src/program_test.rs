//! The test that a program's scenario describes, and when it is over.

use crate::check::LONGEST;
use crate::model::Scenario;
use crate::names;
use netsplit_maelstrom::Test;
use netsplit_program::{ABOUT, Config, MustAnswer, PROGRAM};
use netsplit_sim::{Span, Time};
use serde::Deserialize;
use serde_json::Value;

pub(crate) const MUST_ANSWER: &str = "must-answer";

/// The test of a scenario; nothing if it has another protocol, or impossible settings.
pub fn test_of(scenario: &Scenario) -> Option<Test> {
    let settings = (scenario.protocol == PROGRAM).then(|| scenario.protocol_config())?;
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
