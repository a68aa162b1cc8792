//! Why a run of a hunt has no verdict, and the count of such runs by reason.

use super::Covered;
use netsplit_analysis::flaws::Flaw;
use netsplit_program::doubt;
use netsplit_run::branches::Branches;
use netsplit_run::link::encode;
use netsplit_run::program::maelstrom::{Missing, is_too_hard, missing};
use netsplit_run::{Link, Recorded, Scenario, Session, View, open, program};
use netsplit_text::{Bilingual, Localise, SharedSort, told};
use serde::{Deserialize, Serialize};
use std::cmp::Reverse;

/// Why a run has no verdict. JSON has these names.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum NoVerdictReason {
    /// It reached a limit of scripts or of the simulation.
    AtLimit,
    /// The checker gave up.
    TooHard,
    /// Too few requests succeeded.
    TooFewSuccesses,
    /// The final reads did not succeed, or do not count.
    NoFinalRead,
    /// A node or a kind of request did not work at the end of the test.
    StoppedServing,
    /// Nobody read what somebody else had written.
    NothingShared,
    /// The run ended before its test did.
    Unfinished,
    /// A program failed after it had asked for something that the simulation lacks.
    SimulationLacks,
    /// The scenario's own moves break an assumption of the protocol.
    BrokenAssumption,
    /// Any other reason, also one that a later release names.
    #[serde(other)]
    Other,
}

impl NoVerdictReason {
    /// Why a run that has this flaw, and no failure, has no verdict.
    pub(super) fn of(session: &dyn Session, flaw: &Flaw) -> NoVerdictReason {
        if !matches!(flaw, Flaw::NoVerdict(_) | Flaw::Unjudged(_)) {
            return NoVerdictReason::TooHard;
        }
        let (Recorded::Run(run), Some(summary)) = (session.recorded(), program::report(session)) else {
            return NoVerdictReason::Other;
        };
        if doubt(run).is_some() {
            return NoVerdictReason::SimulationLacks;
        }
        match missing(&summary.report) {
            _ if !summary.is_complete => NoVerdictReason::Unfinished,
            Some(Missing::Successes) => NoVerdictReason::TooFewSuccesses,
            Some(Missing::FinalRead) => NoVerdictReason::NoFinalRead,
            Some(Missing::Service) => NoVerdictReason::StoppedServing,
            Some(Missing::Sharing) => NoVerdictReason::NothingShared,
            None if is_too_hard(&summary.report) => NoVerdictReason::TooHard,
            None => NoVerdictReason::Other,
        }
    }

    /// Whether more calm time, and requests during it, can give such a run a verdict.
    pub(super) fn may_need_time(self) -> bool {
        use NoVerdictReason::{NoFinalRead, NothingShared, StoppedServing, TooFewSuccesses};
        matches!(self, TooFewSuccesses | NoFinalRead | StoppedServing | NothingShared)
    }
}

impl Localise for NoVerdictReason {
    fn localise(&self) -> Bilingual {
        match self {
            NoVerdictReason::AtLimit => told!("a limit was reached", "达到了上限"),
            NoVerdictReason::TooHard => told!("the check took too long", "检查耗时过长"),
            NoVerdictReason::TooFewSuccesses => told!("too few requests succeeded", "成功的请求太少"),
            NoVerdictReason::NoFinalRead => told!("final reads are missing", "缺少最终读取"),
            NoVerdictReason::StoppedServing => told!("requests still failed at the end", "直到最后仍有请求失败"),
            NoVerdictReason::NothingShared => told!("nobody read another's write", "没有人读到别人写入的值"),
            NoVerdictReason::Unfinished => told!("the run ended before its test", "运行在测试完成之前就结束了"),
            NoVerdictReason::SimulationLacks => {
                told!("the program needs something that the simulation lacks", "程序需要模拟环境没有的功能")
            }
            NoVerdictReason::BrokenAssumption => {
                told!("the scenario breaks an assumption of the protocol", "场景违反了协议的假设")
            }
            NoVerdictReason::Other => told!("the check cannot judge the run", "检查无法评判这次运行"),
        }
    }
}

/// Why one run has no verdict.
pub(super) struct NoVerdict {
    pub reason: NoVerdictReason,
    /// The same with the run's details, in English.
    pub text: String,
}

/// The runs of a hunt that have no verdict for one reason.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct RunsWithoutVerdict {
    /// The reason.
    pub reason: NoVerdictReason,
    /// The number of runs.
    pub runs: u64,
    /// The details of the first, in English.
    pub text: String,
    /// The link to the first. A grade keeps none.
    pub link: Option<String>,
}

/// Returns a hunt's runs without a verdict, the most frequent reason first.
pub fn runs_without_verdict(covered: &Covered) -> &[RunsWithoutVerdict] {
    &covered.by_reason
}

/// Adds runs to the count by reason. The totals of [`Covered`] stay as they are.
pub fn add_runs_without_verdict(covered: &mut Covered, more: &RunsWithoutVerdict) {
    match covered.by_reason.iter_mut().find(|known| known.reason == more.reason) {
        Some(known) => known.runs = known.runs.saturating_add(more.runs),
        None => covered.by_reason.push(more.clone()),
    }
    covered.by_reason.shared_sort_by_key(|it| (Reverse(it.runs), it.reason));
}

impl Covered {
    /// Counts a run without a verdict. If it is the first for its reason, `run` is kept as a link.
    pub(super) fn count_without_verdict(&mut self, NoVerdict { reason, text }: NoVerdict, run: Option<Scenario>) {
        self.without_verdict += 1;
        self.at_limit += u64::from(reason == NoVerdictReason::AtLimit);
        self.first_without_verdict.get_or_insert_with(|| text.clone());
        let is_first = self.by_reason.iter().all(|known| known.reason != reason);
        let link = if is_first { run.and_then(link_to_start) } else { None };
        add_runs_without_verdict(self, &RunsWithoutVerdict { reason, runs: 1, text, link });
    }
}

/// A link to a run's end would need a replay for its hash, and a run at a limit takes long.
fn link_to_start(scenario: Scenario) -> Option<String> {
    let session = open(scenario.clone()).ok()?;
    encode(&Link {
        scenario,
        interventions: Vec::new(),
        cursor: session.cursor(),
        hash: session.hash(),
        view: View::default(),
        branches: Branches::default(),
    })
    .ok()
}
