//! Decides whether a search without a find is good news: each promise must have been judged, and must have had something to
//! judge. Hunts, sweeps, retests and explorations all ask here, in the command and in the page.

use super::Covered;
use super::evidence::Counting;
use super::promises::{self, Basis};
use super::successes::Successes;
use netsplit_analysis::flaws::timed_check_name;
use netsplit_run::Scenario;
use netsplit_script::script::Uncounted;
use netsplit_text::{Bilingual, Localise, grouped, told};

/// Any long hunt has a few runs that reach a limit. One run in this many may.
const RUNS_FOR_ONE_AT_LIMIT: u64 = 100;

/// A reason why a search that has found nothing is not green.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum NotGreen {
    /// The hunt ended before its first run.
    NoRuns,
    /// Somebody has stopped the search before its limit.
    Stopped,
    /// Requests were answered, but none has succeeded.
    NoSuccess,
    /// A script's `promise` has had nothing to judge.
    NothingToJudge {
        /// The name of its model.
        promise: String,
        /// What it has had.
        basis: Basis,
    },
    /// An `eventually`, or the promise of answers, has kept failing, and no run has counted its time up to the deadline.
    TimeNeverCounted {
        /// The name of its invariant.
        check: String,
        /// Why not.
        reason: Uncounted,
    },
    /// A check of the script cannot see what it is to judge.
    BlindCheck {
        /// Which one, and why.
        why: Bilingual,
    },
    /// A run with other code is not the one that it was to replay, for this reason.
    OtherRun(Bilingual),
    /// An exploration can check none of a script's invariants.
    NoInvariantChecked,
    /// More than half of the runs have no verdict.
    MostlyWithoutVerdict {
        /// The runs without a verdict.
        count: u64,
        /// All runs.
        runs: u64,
    },
    /// More than one run in a hundred reached a limit.
    OftenAtLimit {
        /// The runs that reached a limit.
        count: u64,
        /// All runs.
        runs: u64,
    },
    /// No run has reached what the code states with `sometimes`.
    NeverSeen {
        /// The names of those conditions.
        names: Vec<String>,
    },
}

/// Returns the reasons why a search of whole runs without a find is not green, and none if it is.
/// `covered` and `runs` are the sums over all its threads and parts.
pub fn why_not_green(covered: &Covered, runs: u64) -> Vec<NotGreen> {
    let mut reasons = Vec::new();
    if runs == 0 {
        reasons.push(NotGreen::NoRuns);
    }
    if covered.without_verdict > runs / 2 {
        reasons.push(NotGreen::MostlyWithoutVerdict { count: covered.without_verdict, runs });
    } else if covered.at_limit > runs / RUNS_FOR_ONE_AT_LIMIT {
        reasons.push(NotGreen::OftenAtLimit { count: covered.at_limit, runs });
    }
    if covered.evidence.successes == Successes::OnlyFailures {
        reasons.push(NotGreen::NoSuccess);
    } else if runs > 0 {
        for (promise, basis) in covered.evidence.promises.iter().filter(|(_, basis)| **basis != Basis::Enough) {
            reasons.push(NotGreen::NothingToJudge { promise: promise.clone(), basis: *basis });
        }
    }
    for (check, counting) in &covered.evidence.deadlines {
        if let Counting::Uncounted(reason) = *counting {
            reasons.push(NotGreen::TimeNeverCounted { check: check.clone(), reason });
        }
    }
    let never_seen = covered.evidence.sometimes.iter().filter(|(_, is_seen)| !**is_seen);
    let names: Vec<String> = never_seen.map(|(name, _)| name.clone()).collect();
    if runs > 0 && !names.is_empty() {
        reasons.push(NotGreen::NeverSeen { names });
    }
    reasons
}

/// The same for an exploration, apart from its limits. It judges only invariants, and `checks_an_invariant` says whether the
/// protocol has one of its own among them.
pub fn why_exploration_not_green(scenario: &Scenario, checks_an_invariant: bool) -> Vec<NotGreen> {
    if !checks_an_invariant {
        return vec![NotGreen::NoInvariantChecked];
    }
    if let Some(why) = netsplit_run::script::blind_check(scenario) {
        return vec![NotGreen::BlindCheck { why }];
    }
    let unjudged =
        |(promise, basis): (String, Basis)| NotGreen::NothingToJudge { promise, basis: basis.min(Basis::NoHistory) };
    promises::stated(scenario).into_iter().map(unjudged).collect()
}

impl NotGreen {
    /// The reason in a word, for programs that read our output.
    pub fn name(&self) -> &'static str {
        match self {
            NotGreen::NoRuns => "no-runs",
            NotGreen::Stopped => "stopped",
            NotGreen::NoSuccess => "no-success",
            NotGreen::OtherRun(_) => "other-run",
            NotGreen::NothingToJudge { .. } => "nothing-to-judge",
            NotGreen::TimeNeverCounted { .. } => "time-never-counted",
            NotGreen::BlindCheck { .. } => "blind-check",
            NotGreen::NoInvariantChecked => "no-invariant-checked",
            NotGreen::MostlyWithoutVerdict { .. } => "mostly-without-verdict",
            NotGreen::OftenAtLimit { .. } => "often-at-limit",
            NotGreen::NeverSeen { .. } => "never-seen",
        }
    }
}

/// A clause that can follow "unknown, because".
impl Localise for NotGreen {
    fn localise(&self) -> Bilingual {
        match self {
            NotGreen::NoRuns => told!("no run was played", "没有进行任何运行"),
            NotGreen::Stopped => told!("the search was stopped before its limit", "搜索在达到上限之前被停止"),
            NotGreen::OtherRun(why) => why.clone(),
            NotGreen::NoSuccess => told!("no request succeeded in any run", "任何一次运行中都没有请求成功"),
            NotGreen::NothingToJudge { promise, basis } => {
                let (promise, lack) = (promise.replace('-', "_"), basis.lack().unwrap_or_default());
                told!(
                    [lack],
                    "`promise {promise}` had nothing to judge: {lack}",
                    " `promise {promise}` 没有可评判的内容：{lack}"
                )
            }
            NotGreen::TimeNeverCounted { check, reason } => {
                let (check, advice) = (timed_check_name(check), reason.advice());
                told!(
                    [check, advice],
                    "{check} was judged in no run: {advice}, or search longer",
                    "{check}在任何一次运行中都未得到评判：{advice}，或延长搜索"
                )
            }
            NotGreen::BlindCheck { why } => why.clone(),
            NotGreen::NoInvariantChecked => told!("no promise of the script was checked", "没有检查此脚本的任何承诺"),
            NotGreen::MostlyWithoutVerdict { count, runs } if count >= runs => {
                told!("all runs ended without a verdict", "所有运行都没有结论")
            }
            NotGreen::MostlyWithoutVerdict { count, runs } => {
                let (count, runs) = (grouped(*count), grouped(*runs));
                told!("{count} of the {runs} runs ended without a verdict", "{runs} 次运行中有 {count} 次没有结论")
            }
            NotGreen::NeverSeen { names } => {
                let names =
                    Bilingual::list(&names.iter().map(|name| format!("`sometimes {name}`")).collect::<Vec<_>>());
                told!([names], "{names} came true in no run", " {names} 在任何一次运行中都没有成立")
            }
            NotGreen::OftenAtLimit { count, runs } => {
                let (count, runs) = (grouped(*count), grouped(*runs));
                told!("{count} of the {runs} runs reached a limit", "{runs} 次运行中有 {count} 次达到了上限")
            }
        }
    }
}
