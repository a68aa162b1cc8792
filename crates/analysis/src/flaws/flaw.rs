//! A flaw as data, and its sentence in both languages.

use super::{ANSWERED, TEST_PASSES};
use netsplit_histories::transactions::Isolation;
use netsplit_histories::verdict::Level;
use netsplit_run::transactions::PROMISED;
use netsplit_run::{Scenario, model_in_sentence, script};
use netsplit_sim::Time;
use netsplit_text::{Bilingual, Localise, told};
use std::fmt;

/// What is wrong with a run, or not known of it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Flaw {
    /// This invariant is violated.
    Invariant(&'static str),
    /// Clients saw less than the store promises.
    Consistency(Level),
    /// Transactions lacked the isolation that every store with transactions promises.
    Isolation,
    /// Transactions lacked the isolation that a script promises.
    ScriptIsolation(Isolation),
    /// A request waits, and nothing is left to happen.
    Deadlock,
    /// The scenario expects this, and it is not so.
    Expectation(Bilingual),
    /// The check of this consistency model was given up.
    UndecidedConsistency(Level),
    /// The check of this isolation was given up.
    UndecidedIsolation(Isolation),
    /// The check of this expectation was given up.
    UndecidedExpectation(Bilingual),
    /// Why a program's test has neither passed nor failed.
    NoVerdict(Bilingual),
    /// Why this run of other code says nothing about the run that it was to replay.
    OtherRun(Bilingual),
    /// Why a check of a script is neither violated nor known to hold.
    Unjudged(Bilingual),
    /// The run was given up at the first time, before its end at the second.
    Unfinished(Time, Time),
}

/// Whether a flaw of a script's run is a lack of progress: something never happens that should.
pub fn is_stall(scenario: &Scenario, flaw: &Flaw) -> bool {
    let is_eventually = |name| script::design(scenario).is_some_and(|it| it.is_progress_check(name));
    match *flaw {
        Flaw::Invariant(name) => name == ANSWERED || is_eventually(name),
        _ => *flaw == Flaw::Deadlock,
    }
}

impl Flaw {
    /// The kind in a word, for programs that read our output.
    pub fn kind(&self) -> &'static str {
        use Flaw::*;
        match self {
            Invariant(_) => "invariant",
            Consistency(_) | Isolation | ScriptIsolation(_) => "consistency",
            Deadlock => "deadlock",
            Expectation(_) => "expectation",
            UndecidedConsistency(_)
            | UndecidedIsolation(_)
            | UndecidedExpectation(_)
            | NoVerdict(_)
            | OtherRun(_)
            | Unjudged(_) => "undecided",
            Unfinished(..) => "unfinished",
        }
    }

    /// What it is about, in a word if there is one, and else as a quoted sentence.
    pub fn subject(&self) -> String {
        use Flaw::*;
        match self {
            Invariant(name) => (*name).to_owned(),
            Consistency(level) | UndecidedConsistency(level) => level.name().to_owned(),
            Isolation => PROMISED.name().to_owned(),
            ScriptIsolation(isolation) | UndecidedIsolation(isolation) => isolation.name().to_owned(),
            Deadlock => ANSWERED.to_owned(),
            Expectation(text) | UndecidedExpectation(text) | NoVerdict(text) | OtherRun(text) | Unjudged(text) => {
                format!("{:?}", text.en)
            }
            Unfinished(at, _) => at.to_string(),
        }
    }

    /// Whether nothing that happens later can change it. What clients saw may look different with later answers.
    pub fn is_final(&self) -> bool {
        matches!(self, Flaw::Invariant(_))
    }

    /// Whether the run is known to break a promise or an expectation.
    pub fn is_failure(&self) -> bool {
        use Flaw::*;
        match self {
            Invariant(_) | Consistency(_) | Isolation | ScriptIsolation(_) | Deadlock | Expectation(_) => true,
            UndecidedConsistency(_)
            | UndecidedIsolation(_)
            | UndecidedExpectation(_)
            | NoVerdict(_)
            | Unjudged(_)
            | OtherRun(_)
            | Unfinished(..) => false,
        }
    }
}

impl Localise for Flaw {
    fn localise(&self) -> Bilingual {
        let undecided = |claim: Bilingual| {
            told!([claim], "not known whether {claim}: the check took too long", "无法确定{claim}：检查耗时过长")
        };
        match self {
            Flaw::Invariant(TEST_PASSES) => told!("the recorded test has failed", "记录的测试未通过"),
            Flaw::Invariant(name) => told!("{name} is violated", "{name} 被破坏"),
            Flaw::Consistency(Level::CausalConvergence) => told!(
                "what clients saw lacks causal convergence, although the store promises it",
                "客户端看到的结果不满足存储承诺的因果收敛"
            ),
            Flaw::UndecidedConsistency(Level::CausalConvergence) => {
                undecided(told!("what clients saw has causal convergence", "客户端看到的结果是否满足因果收敛"))
            }
            Flaw::Consistency(level) => {
                let model = model_in_sentence(*level);
                told!(
                    [model],
                    "what clients saw is not {model}, although the store promises it",
                    "客户端看到的结果不满足存储承诺的{model}"
                )
            }
            Flaw::Isolation => told!(
                "transactions did not have {}, although the store promises it",
                "事务不满足存储承诺的 {}",
                PROMISED.name()
            ),
            Flaw::ScriptIsolation(isolation) => told!(
                "transactions were not {}, although the script promises it",
                "事务不满足脚本承诺的 {}",
                isolation.name()
            ),
            Flaw::Deadlock => told!(
                "deadlock: a request waits, and nothing is left to happen",
                "死锁：有请求在等待，但不会再发生任何事"
            ),
            Flaw::Expectation(text) => {
                told!([text], "the expectation \"{text}\" is not met", "场景的期望“{text}”落空")
            }
            Flaw::UndecidedConsistency(level) => {
                let model = model_in_sentence(*level);
                undecided(told!([model], "what clients saw is {model}", "客户端看到的结果是否满足{model}"))
            }
            Flaw::UndecidedIsolation(isolation) => {
                undecided(told!("transactions have {}", "事务是否满足 {}", isolation.name()))
            }
            Flaw::UndecidedExpectation(text) => undecided(told!([text], "{text}", "场景的期望“{text}”是否成立")),
            Flaw::NoVerdict(why) => told!([why], "the test has no verdict: {why}", "测试没有结论：{why}"),
            Flaw::Unjudged(why) => told!([why], "not judged: {why}", "未作评判：{why}"),
            Flaw::OtherRun(why) => why.clone(),
            Flaw::Unfinished(at, until) => told!(
                "the run stopped at {at} of {until}, because it became too large. Set an earlier end (`until`), or use fewer \
                 nodes, clients or messages",
                "运行规模过大，在 {at} 停止，未到 {until}。请提前结束时间（`until`），或减少节点、客户端或消息"
            ),
        }
    }
}

impl fmt::Display for Flaw {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.localise().en)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn all() -> Vec<Flaw> {
        let mut kinds = vec![
            Flaw::Invariant("one-leader"),
            Flaw::Invariant(TEST_PASSES),
            Flaw::Isolation,
            Flaw::Deadlock,
            Flaw::Expectation(told!("n1", "n1")),
            Flaw::UndecidedExpectation(told!("n1", "n1")),
            Flaw::NoVerdict(told!("n1", "n1")),
            Flaw::Unjudged(told!("n1", "n1")),
            Flaw::Unfinished(Time(1), Time(2)),
        ];
        kinds.extend(Level::ALL.into_iter().flat_map(|it| [Flaw::Consistency(it), Flaw::UndecidedConsistency(it)]));
        kinds.extend(
            Isolation::ALL.into_iter().flat_map(|it| [Flaw::ScriptIsolation(it), Flaw::UndecidedIsolation(it)]),
        );
        kinds
    }

    #[test]
    fn every_kind_has_a_chinese_sentence() {
        for kind in all() {
            assert!(kind.localise().zh.chars().any(|letter| ('一'..='龥').contains(&letter)), "{kind:?}");
        }
    }
}
