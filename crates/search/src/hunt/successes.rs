//! Whether any request of a search has succeeded. Code that refuses everything breaks no promise.

use netsplit_analysis::variant_name;
use netsplit_protocols::about::{REFUSALS, UNKNOWN, UNSUPPORTED};
use netsplit_run::{OpNow, Session};
use netsplit_script::ABANDONED;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// The best that has come of a search's requests, the worst first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Successes {
    /// None was answered. A script that owes answers then violates `answered`, and in others a request may only start something.
    #[default]
    NoAnswers,
    /// Every answer was a refusal or an error, or a store that promises a consistency model gave none.
    OnlyFailures,
    /// Some request has succeeded.
    AtLeastOne,
}

impl Successes {
    /// What has come of one request. `is_store` says whether the protocol promises a consistency model.
    pub(super) fn of(op: &OpNow, is_store: bool) -> Successes {
        match &op.answer {
            Some((.., answer)) if !is_refusal(variant_name(answer)) => Successes::AtLeastOne,
            None if !is_store => Successes::NoAnswers,
            _ => Successes::OnlyFailures,
        }
    }
}

fn is_refusal(answer: &str) -> bool {
    REFUSALS.contains(&answer) || [UNKNOWN, UNSUPPORTED, ABANDONED].contains(&answer)
}

/// The names of the requests that a run has answered at least once, and has neither refused nor abandoned.
pub(crate) fn served(run: &dyn Session) -> BTreeSet<String> {
    let history = run.history();
    let served = history.iter().filter(|op| Successes::of(op, false) == Successes::AtLeastOne);
    served.map(|op| variant_name(&op.op).to_owned()).collect()
}
