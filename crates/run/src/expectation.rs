//! A scenario's expectations, and whether the run has met them so far.

use crate::model::{Expectation, Scenario};
use crate::now::Outcome;
use netsplit_histories::verdict::Level;
use netsplit_protocols::Role;
use netsplit_sim::{Time, Violation};
use netsplit_text::{Bilingual, Words, told, words};

/// What a run shows so far.
pub(crate) struct SoFar<'a> {
    pub recorded_until: Time,
    pub violations: &'a [Violation],
    /// The roles that nodes show at a time.
    pub roles_at: &'a dyn Fn(Time) -> Vec<&'static str>,
    /// How many operations are answered.
    pub answered: &'a dyn Fn() -> u32,
    /// Whether a consistency model explains what clients saw, if that can be said.
    pub consistent: &'a dyn Fn(Level) -> Option<bool>,
}

/// What has been decided: an expectation that is met or missed stays so while the past stays as it is.
#[derive(Clone, Debug)]
pub(crate) struct Known(Vec<Option<bool>>);

impl Known {
    pub fn nothing(scenario: &Scenario) -> Known {
        Known(vec![None; scenario.expect.len()])
    }

    pub fn outcomes(&mut self, scenario: &Scenario, so_far: &SoFar) -> Vec<Outcome> {
        let decide = |(known, expectation): (&mut Option<bool>, &Expectation)| {
            *known = known.or_else(|| met(expectation, scenario.until, so_far));
            Outcome { text: expectation_text(expectation, &[]).en, met: *known }
        };
        self.0.iter_mut().zip(&scenario.expect).map(decide).collect()
    }
}

fn met(expectation: &Expectation, until: Time, so_far: &SoFar) -> Option<bool> {
    let over = so_far.recorded_until >= until;
    let by_the_end = |shown: bool| if shown { Some(true) } else { over.then_some(false) };
    match expectation {
        Expectation::Violated(name) => by_the_end(so_far.violations.iter().any(|seen| seen.invariant == name)),
        Expectation::Answered(least) => by_the_end((so_far.answered)() >= *least),
        Expectation::Consistent(level, expected) if over => Some((so_far.consistent)(*level)? == *expected),
        Expectation::Consistent(..) => None,
        Expectation::Roles { role, at, least, most } => (so_far.recorded_until >= *at).then(|| {
            let count = (so_far.roles_at)(*at).into_iter().filter(|seen| seen == role).count();
            (usize::from(*least)..=usize::from(*most)).contains(&count)
        }),
    }
}

/// An expectation as a statement. `roles` has the Chinese words for the protocol's roles.
pub fn expectation_text(expectation: &Expectation, roles: &[Role]) -> Bilingual {
    match expectation {
        Expectation::Violated(name) => told!("{name} is violated", "{name} 被破坏"),
        Expectation::Answered(least) => {
            told!("at least {least} operations are answered", "至少 {least} 个操作得到响应")
        }
        Expectation::Consistent(level, holds) => {
            let model = model_in_sentence(*level);
            match holds {
                true => told!([model], "what clients saw is {model}", "客户端看到的结果满足{model}"),
                false => told!([model], "what clients saw is not {model}", "客户端看到的结果不满足{model}"),
            }
        }
        Expectation::Roles { role, at, least, most } => {
            let zh = roles.iter().find(|it| it.name == role).map_or(role.as_str(), |it| it.word.chinese());
            let count = if least == most {
                told!("{least}", "{least}")
            } else {
                told!("{least} to {most}", "{least} 到 {most}")
            };
            told!([count], "{count} {role} at {at}", "{at} 时有 {count} 个节点为“{zh}”")
        }
    }
}

/// The name of a consistency model, as a heading.
pub fn model_title(level: Level) -> Words {
    match level {
        Level::Linearizable => words("Linearizable", "线性一致"),
        Level::Sequential => words("Sequential", "顺序一致"),
        Level::Causal => words("Causal", "因果一致"),
        Level::ReadYourWrites => words("Read your writes", "读己之写"),
        Level::MonotonicReads => words("Monotonic reads", "单调读"),
        Level::MonotonicWrites => words("Monotonic writes", "单调写"),
        Level::WritesFollowReads => words("Writes follow reads", "写跟随读"),
        Level::Convergent => words("Convergent", "收敛"),
        Level::CausalConvergence => words("Causal convergence", "因果收敛"),
    }
}

/// The same within a sentence, where English has the spelling of scenario files.
pub fn model_in_sentence(level: Level) -> Bilingual {
    Bilingual { en: level.name().to_owned(), zh: model_title(level).chinese().to_owned() }
}
