//! A flaw as data, and its sentence in both languages.
//!
//! [`Flaw`] is released and gets no more variants, so it carries several kinds in a text. Those texts are identifiers that stay as
//! they are, and only the two conversions at the end of this file know them.

use super::{ANSWERED, DEADLOCK, Flaw, TEST_PASSES};
use netsplit_histories::transactions::Isolation;
use netsplit_histories::verdict::Level;
use netsplit_run::transactions::PROMISED;
use netsplit_run::{Scenario, model_in_sentence, script};
use netsplit_sim::Time;
use netsplit_text::{Bilingual, Localise, told};

/// What is wrong with a run, or not known of it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum FlawKind {
    /// This invariant is violated.
    Invariant(&'static str),
    /// Clients saw less than the store promises.
    Consistency(Level),
    /// Clients saw less than the causal convergence that the store promises.
    CausalConvergence,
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
    /// The check of causal convergence was given up.
    UndecidedCausalConvergence,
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
    match FlawKind::from(flaw) {
        FlawKind::Invariant(name) => name == ANSWERED || is_eventually(name),
        kind => kind == FlawKind::Deadlock,
    }
}

impl FlawKind {
    /// The kind in a word, for programs that read our output.
    pub fn name(&self) -> &'static str {
        use FlawKind::*;
        match self {
            Invariant(_) => "invariant",
            Consistency(_) | CausalConvergence | Isolation | ScriptIsolation(_) => "consistency",
            Deadlock => "deadlock",
            Expectation(_) => "expectation",
            UndecidedConsistency(_)
            | UndecidedCausalConvergence
            | UndecidedIsolation(_)
            | UndecidedExpectation(_)
            | NoVerdict(_)
            | OtherRun(_)
            | Unjudged(_) => "undecided",
            Unfinished(..) => "unfinished",
        }
    }

    /// Whether the run is known to break a promise or an expectation.
    pub fn is_refutation(&self) -> bool {
        use FlawKind::*;
        match self {
            Invariant(_) | Consistency(_) | CausalConvergence | Isolation | ScriptIsolation(_) | Deadlock
            | Expectation(_) => true,
            UndecidedConsistency(_)
            | UndecidedCausalConvergence
            | UndecidedIsolation(_)
            | UndecidedExpectation(_)
            | NoVerdict(_)
            | Unjudged(_)
            | OtherRun(_)
            | Unfinished(..) => false,
        }
    }
}

impl Localise for FlawKind {
    fn localise(&self) -> Bilingual {
        let undecided = |claim: Bilingual| {
            told!([claim], "not known whether {claim}: the check took too long", "无法确定{claim}：检查耗时过长")
        };
        match self {
            FlawKind::Invariant(TEST_PASSES) => told!("the recorded test has failed", "记录的测试未通过"),
            FlawKind::Invariant(name) => told!("{name} is violated", "{name} 被破坏"),
            FlawKind::Consistency(level) => {
                let model = model_in_sentence(*level);
                told!(
                    [model],
                    "what clients saw is not {model}, although the store promises it",
                    "客户端看到的结果不满足存储承诺的{model}"
                )
            }
            FlawKind::CausalConvergence => told!(
                "what clients saw lacks causal convergence, although the store promises it",
                "客户端看到的结果不满足存储承诺的因果收敛"
            ),
            FlawKind::UndecidedCausalConvergence => {
                undecided(told!("what clients saw has causal convergence", "客户端看到的结果是否满足因果收敛"))
            }
            FlawKind::Isolation => told!(
                "transactions did not have {}, although the store promises it",
                "事务不满足存储承诺的 {}",
                PROMISED.name()
            ),
            FlawKind::ScriptIsolation(isolation) => told!(
                "transactions were not {}, although the script promises it",
                "事务不满足脚本承诺的 {}",
                isolation.name()
            ),
            FlawKind::Deadlock => told!(
                "deadlock: a request waits, and nothing is left to happen",
                "死锁：有请求在等待，但不会再发生任何事"
            ),
            FlawKind::Expectation(text) => {
                told!([text], "the expectation \"{text}\" is not met", "场景的期望“{text}”落空")
            }
            FlawKind::UndecidedConsistency(level) => {
                let model = model_in_sentence(*level);
                undecided(told!([model], "what clients saw is {model}", "客户端看到的结果是否满足{model}"))
            }
            FlawKind::UndecidedIsolation(isolation) => {
                undecided(told!("transactions have {}", "事务是否满足 {}", isolation.name()))
            }
            FlawKind::UndecidedExpectation(text) => undecided(told!([text], "{text}", "场景的期望“{text}”是否成立")),
            FlawKind::NoVerdict(why) => told!([why], "the test has no verdict: {why}", "测试没有结论：{why}"),
            FlawKind::Unjudged(why) => told!([why], "not judged: {why}", "未作评判：{why}"),
            FlawKind::OtherRun(why) => why.clone(),
            FlawKind::Unfinished(at, until) => told!(
                "the run stopped at {at} of {until}, because it became too large. Set an earlier end (`until`), or use fewer \
                 nodes, clients or messages",
                "运行规模过大，在 {at} 停止，未到 {until}。请提前结束时间（`until`），或减少节点、客户端或消息"
            ),
        }
    }
}

/// What stands before the reason in the [`Flaw::Undecided`] of a program's test.
const NO_VERDICT: &str = "the test has no verdict: ";
/// The same for a check of a script.
const UNJUDGED: &str = "not judged: ";

impl From<FlawKind> for Flaw {
    fn from(kind: FlawKind) -> Flaw {
        match kind {
            FlawKind::Invariant(name) => Flaw::Invariant(name),
            FlawKind::Consistency(level) => Flaw::Consistency(level),
            FlawKind::CausalConvergence => {
                Flaw::Expectation("what clients saw has causal convergence, as the store promises".to_owned())
            }
            FlawKind::UndecidedCausalConvergence => {
                Flaw::Undecided("what clients saw has causal convergence".to_owned())
            }
            FlawKind::Isolation => Flaw::Isolation,
            FlawKind::ScriptIsolation(isolation) => {
                Flaw::Expectation(format!("transactions are {}, as the script promises", isolation.name()))
            }
            FlawKind::Deadlock => Flaw::Expectation(DEADLOCK.to_owned()),
            FlawKind::Expectation(text) => Flaw::Expectation(text.en),
            FlawKind::UndecidedConsistency(level) => Flaw::Undecided(format!("what clients saw is {}", level.name())),
            FlawKind::UndecidedIsolation(isolation) => {
                Flaw::Undecided(format!("transactions have {}", isolation.name()))
            }
            FlawKind::UndecidedExpectation(text) | FlawKind::OtherRun(text) => Flaw::Undecided(text.en),
            FlawKind::NoVerdict(why) => Flaw::Undecided(format!("{NO_VERDICT}{}", why.en)),
            FlawKind::Unjudged(why) => Flaw::Undecided(format!("{UNJUDGED}{}", why.en)),
            FlawKind::Unfinished(at, until) => Flaw::Unfinished(at, until),
        }
    }
}

/// For flaws that come back through a released item. Only the Chinese of an expectation or of a missing verdict is lost on the way.
impl From<&Flaw> for FlawKind {
    fn from(flaw: &Flaw) -> FlawKind {
        let in_a_text = || {
            let isolations = Isolation::ALL
                .into_iter()
                .flat_map(|it| [FlawKind::ScriptIsolation(it), FlawKind::UndecidedIsolation(it)]);
            let mut kinds = isolations.chain(Level::ALL.map(FlawKind::UndecidedConsistency)).chain([
                FlawKind::Deadlock,
                FlawKind::CausalConvergence,
                FlawKind::UndecidedCausalConvergence,
            ]);
            kinds.find(|kind| Flaw::from(kind.clone()) == *flaw)
        };
        match flaw {
            Flaw::Invariant(name) => FlawKind::Invariant(name),
            Flaw::Consistency(level) => FlawKind::Consistency(*level),
            Flaw::Isolation => FlawKind::Isolation,
            Flaw::Expectation(text) => in_a_text().unwrap_or_else(|| FlawKind::Expectation(told!("{text}", "{text}"))),
            Flaw::Undecided(text) => match (text.strip_prefix(NO_VERDICT), text.strip_prefix(UNJUDGED)) {
                (Some(why), _) => FlawKind::NoVerdict(told!("{why}", "{why}")),
                (_, Some(why)) => FlawKind::Unjudged(told!("{why}", "{why}")),
                _ => in_a_text().unwrap_or_else(|| FlawKind::UndecidedExpectation(told!("{text}", "{text}"))),
            },
            Flaw::Unfinished(at, until) => FlawKind::Unfinished(*at, *until),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn all() -> Vec<FlawKind> {
        let mut kinds = vec![
            FlawKind::Invariant("one-leader"),
            FlawKind::Invariant(TEST_PASSES),
            FlawKind::Isolation,
            FlawKind::CausalConvergence,
            FlawKind::UndecidedCausalConvergence,
            FlawKind::Deadlock,
            FlawKind::Expectation(told!("n1", "n1")),
            FlawKind::UndecidedExpectation(told!("n1", "n1")),
            FlawKind::NoVerdict(told!("n1", "n1")),
            FlawKind::Unjudged(told!("n1", "n1")),
            FlawKind::Unfinished(Time(1), Time(2)),
        ];
        kinds.extend(
            Level::ALL.into_iter().flat_map(|it| [FlawKind::Consistency(it), FlawKind::UndecidedConsistency(it)]),
        );
        kinds.extend(
            Isolation::ALL.into_iter().flat_map(|it| [FlawKind::ScriptIsolation(it), FlawKind::UndecidedIsolation(it)]),
        );
        kinds
    }

    #[test]
    fn every_kind_comes_back_from_the_released_enum() {
        for kind in all() {
            assert_eq!(FlawKind::from(&Flaw::from(kind.clone())), kind);
        }
    }

    #[test]
    fn every_kind_has_a_chinese_sentence() {
        for kind in all() {
            assert!(kind.localise().zh.chars().any(|letter| ('一'..='龥').contains(&letter)), "{kind:?}");
        }
    }
}
