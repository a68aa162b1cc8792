//! Retests a find with edited code, as `netsplit retest` does.

use super::news::{Pace, tell};
use js_sys::Function;
use netsplit_explore::internal::retest::{Answer, retest};
use netsplit_scenario::internal::held;
use netsplit_scenario::{Scenario, program};
use netsplit_sim::EventId;
use netsplit_study::sweep::link_to;
use netsplit_text::{Bilingual, Localise, told};
use serde::{Deserialize, Serialize};

/// Asks a worker whether a find still fails. It says [`RetestNews`].
#[derive(Serialize, Deserialize)]
pub(crate) struct RetestTask {
    /// The failing run, with its own code.
    pub find: Scenario,
    /// The same with the edited code.
    pub changed: Scenario,
}

/// A worker's report on a retest.
#[derive(Serialize, Deserialize)]
pub(crate) enum RetestNews {
    /// The number of runs so far.
    Tried(u32),
    Answered(RetestAnswer),
}

/// The result of a retest, on its way to the page.
#[derive(Clone, Serialize, Deserialize)]
pub(crate) struct RetestAnswer {
    pub verdict: RetestVerdict,
    /// Its sentences, in English and in Chinese.
    pub text: (String, String),
    /// The link to the run of the edited code that fails, or else follows the find.
    pub link: Option<String>,
    /// The event of that run at which the code first acts differently.
    pub difference: Option<EventId>,
}

/// The kind of an [`Answer`].
#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum RetestVerdict {
    StillFails,
    OtherFailure,
    Gone,
    /// The find cannot be followed, or the retest has ended with an error.
    Unknown,
}

impl RetestAnswer {
    /// The result of a retest that has ended with an error.
    pub fn of_error(reason: &Bilingual) -> RetestAnswer {
        let Bilingual { en, zh } =
            told!([reason], "The failure cannot be retested: {reason}", "无法重测这个问题：{reason}");
        RetestAnswer { verdict: RetestVerdict::Unknown, text: (en, zh), link: None, difference: None }
    }

    /// Whether its run fails.
    pub fn fails(&self) -> bool {
        matches!(self.verdict, RetestVerdict::StillFails | RetestVerdict::OtherFailure)
    }
}

pub(super) fn work(task: RetestTask, say: &Function) {
    let answer = answer(task, say).unwrap_or_else(|reason| RetestAnswer::of_error(&reason));
    tell(say, &RetestNews::Answered(answer));
}

fn answer(RetestTask { find, changed }: RetestTask, say: &Function) -> Result<RetestAnswer, Bilingual> {
    // Only the edited program comes with the task.
    if let Some(bundle) = held::bundle_of(&find) {
        program::add_program(bundle.into()).map_err(|refusal| program::refused(&refusal))?;
    }
    let mut pace = Pace::begin();
    let mut progress = |runs| {
        if pace.is_due() {
            tell(say, &RetestNews::Tried(runs));
        }
        true
    };
    let result = retest(&find, &changed, &mut progress).map_err(|error| error.localise())?;
    let Bilingual { en, zh } = result.localise();
    let verdict = match result.answer {
        Answer::StillFails => RetestVerdict::StillFails,
        Answer::OtherFailure(_) => RetestVerdict::OtherFailure,
        Answer::Gone => RetestVerdict::Gone,
        Answer::CannotFollow => RetestVerdict::Unknown,
    };
    // The page finds the task and the drafts by these.
    let Scenario { name, prose, prose_zh, .. } = changed;
    let link = link_to(Scenario { name, prose, prose_zh, ..result.run }).map_err(|error| error.localise())?;
    let difference = result.difference.and_then(|it| it.event.some());
    Ok(RetestAnswer { verdict, text: (en, zh), link: Some(link), difference })
}
