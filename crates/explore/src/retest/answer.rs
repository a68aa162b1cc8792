//! The result of a retest, and its sentences for the command and the page.

use netsplit_scenario::{Scenario, Unplayable};
use netsplit_sim::EventId;
use netsplit_text::{Bilingual, Localise, told};

/// The result of a retest.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Retest {
    /// What is wrong with the find.
    pub failure: Bilingual,
    /// Whether that is still so.
    pub answer: Answer,
    /// Where the changed code first acts differently, if the find is gone or cannot be followed.
    pub difference: Option<Difference>,
    /// What the run that fails has asked for, if the simulation lacks it.
    pub remark: Option<Bilingual>,
    /// The number of runs that were tried.
    pub runs: u32,
    /// A run of the changed code: the one that fails, or else the one that follows the find.
    pub run: Scenario,
}

/// Whether a find survives a change of its code.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Answer {
    /// A run fails in the same way.
    StillFails,
    /// No run fails in the same way, but one fails in this way.
    OtherFailure(Bilingual),
    /// No run fails.
    Gone,
    /// No run fails, but none has come close enough to the find to tell.
    CannotFollow,
}

/// The first step of a find at which the changed code acts differently.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Difference {
    /// The step, as an event of the find.
    pub step: EventId,
    /// The event that stands for it in [`Retest::run`], or else the latest one before.
    pub event: EventId,
    /// A clause such as "n2 no longer answers `vote`".
    pub text: Bilingual,
}

impl Localise for Retest {
    fn localise(&self) -> Bilingual {
        let failure = &self.failure;
        let runs = self.runs;
        let mut place = Bilingual::default();
        if let Some(Difference { step, text, .. }) = &self.difference {
            place = told!([text], " At step {step}, {text}.", "在步骤 {step}，{text}。");
        }
        let mut remark = Bilingual::default();
        if let Some(text) = &self.remark {
            remark = told!([text], " {text}.", "{text}。");
        }
        match &self.answer {
            Answer::StillFails => {
                told!([failure, remark], "It still fails: {failure}.{remark}", "仍然失败：{failure}。{remark}")
            }
            Answer::OtherFailure(other) => {
                told!(
                    [other, remark],
                    "It fails in another way: {other}.{remark}",
                    "以另一种方式失败：{other}。{remark}"
                )
            }
            Answer::Gone => {
                told!([place], "It is gone.{place} Runs tried: {runs}.", "问题已消失。{place}已尝试 {runs} 次运行。")
            }
            Answer::CannotFollow if self.difference.is_none() => told!(
                "It cannot be followed. The find depends on its exact times: even its own code holds when it follows the steps.",
                "无法重走这次运行。它依赖于精确的时间：即使用原来的代码重走这些步骤，也不会失败。"
            ),
            Answer::CannotFollow => told!([place], "It cannot be followed.{place}", "无法重走这次运行。{place}"),
        }
    }
}

/// Why a retest has no answer.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum RetestError {
    /// The find cannot be played with its own code.
    Find(Unplayable),
    /// The changed code cannot be played.
    Changed(Unplayable),
    /// The find does not fail with its own code.
    Holds,
    /// The caller has ended the search.
    Stopped,
}

impl Localise for RetestError {
    fn localise(&self) -> Bilingual {
        match self {
            RetestError::Find(error) | RetestError::Changed(error) => error.localise(),
            RetestError::Holds => told!(
                "this run does not fail with its own code, so there is nothing to retest",
                "这次运行用它自己的代码并不失败，因此无需重测"
            ),
            RetestError::Stopped => told!("the retest was stopped", "重测已停止"),
        }
    }
}
