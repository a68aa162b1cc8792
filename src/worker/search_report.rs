//! The progress reports and findings that a worker sends during a hunt or an exploration.

use netsplit_analysis::tolerance::NetworkExcess;
use netsplit_analysis::{find_error, find_remark};
use netsplit_run::Scenario;
use netsplit_search::hunt::{Catch, Covered, Small};
use netsplit_search::space;
use netsplit_search::space::{Fixed, Growth, UnsentRequest};
use serde::{Deserialize, Serialize};

/// What a search says.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum SearchReport {
    /// How far a hunt is.
    Done {
        /// So many runs were played...
        runs: u64,
        /// ...with so many events in all...
        events: u64,
        /// ...and so many different situations.
        reached: u64,
        /// The lines that ran, and the runs without a verdict.
        covered: Covered,
    },
    /// A hunt has found something that it had not found before, and shrinks this run of it.
    Caught(FoundRun),
    /// The smallest run of that so far has so many events.
    Shrunk(u64),
    /// How far an exploration is.
    Explored(Exploration),
    /// A find as small as it gets, or a much shorter run of an earlier one.
    Found(FoundRun),
}

/// A run in which what was looked for is so.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct FoundRun {
    /// What is wrong in it, as [`Flaw::kind`](netsplit_analysis::flaws::Flaw::kind) has it; nothing if a condition was looked for.
    pub kind: Option<String>,
    /// What that is about: an invariant, a consistency model, a condition.
    pub subject: String,
    /// How many events it has.
    pub events: u32,
    /// The link to it.
    pub link: String,
    /// Whether that is the scenario that was searched, with interventions.
    pub is_branch: bool,
    /// Whether its shrinking ran out of budget, or has not ended.
    pub gave_up: bool,
    /// What its network does that the searched scenario's would not.
    pub beyond_network: Vec<NetworkExcess>,
    /// Why a node has stopped, if that is what is wrong: in English and in Chinese.
    pub error: Option<(String, String)>,
    /// What its program has asked for, if the simulation lacks it: in English and in Chinese.
    pub remark: Option<(String, String)>,
}

impl FoundRun {
    pub(super) fn of(caught: &Catch, small: Small, gave_up: bool, base: &Scenario) -> FoundRun {
        let Small { scenario, events, link, is_branch } = small;
        let kind = caught.flaw.as_ref().map(|flaw| flaw.kind().to_owned());
        let subject = caught.flaw.as_ref().map_or_else(|| caught.subject(), |flaw| flaw.subject());
        let beyond_network = NetworkExcess::of(&scenario, base);
        let remark = find_remark(&scenario).map(|text| (text.en, text.zh));
        let error = caught.flaw.as_ref().and_then(|flaw| find_error(&scenario, flaw)).map(|text| (text.en, text.zh));
        FoundRun { kind, subject, events, link, is_branch, gave_up, beyond_network, error, remark }
    }
}

/// What an exploration has gone through.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Exploration {
    /// Whether it has ended, and how.
    pub extent: Extent,
    /// Whether that was with a violation before any step.
    pub at_start: bool,
    /// So many states were checked...
    pub states: usize,
    /// ...among them all that so many steps can reach.
    pub depth: usize,
    /// How much may happen. A protocol may have fewer requests than were asked for, or tolerate fewer crashes.
    pub limits: Limits,
    /// Whether some random choices had more results than were tried.
    pub gambled: bool,
    /// All that it has fixed or sampled.
    pub fixed: Vec<Fixed>,
    /// The constraint on states, as it was written...
    pub constraint: Option<String>,
    /// ...and how many of the states fail it.
    pub cut_off: usize,
    /// The variables that keep growing.
    pub growth: Option<Growth>,
    /// What is checked, and what is not.
    pub scope: Scope,
    /// What is missing from its result, if it has ended without a find.
    pub gaps: Gaps,
}

/// What an exploration without a find has not shown. Texts are in English and Chinese.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Gaps {
    /// Why its result is unknown.
    pub not_green: Vec<(String, String)>,
    /// The requests that some nodes never got.
    pub unsent: Vec<UnsentRequest>,
    /// What it has left idle in a script.
    pub warnings: Vec<(String, String)>,
}

/// A [`space::Scope`] as it is sent to the page.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Scope {
    /// The invariants that are checked...
    pub checked: Vec<String>,
    /// ...and whether one of them is a promise of the protocol.
    pub checks_a_promise: bool,
    /// The other invariants.
    pub unchecked: Vec<String>,
    /// The consistency models that are promised, and not checked.
    pub models: Vec<String>,
    /// What is tried although the scenario does not tolerate it.
    pub untolerated: Vec<String>,
}

impl From<space::Scope> for Scope {
    fn from(scope: space::Scope) -> Scope {
        let owned = |names: &[&str]| names.iter().map(|name| (*name).to_owned()).collect();
        Scope {
            checked: owned(&scope.checked),
            checks_a_promise: scope.checks_a_promise(),
            unchecked: owned(&scope.unchecked),
            models: owned(&scope.models),
            untolerated: owned(&scope.untolerated),
        }
    }
}

/// How much may happen in an exploration besides messages that arrive.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Limits {
    /// Requests of clients.
    pub requests: u8,
    /// Timers that expire.
    pub timeouts: u8,
    /// Crashes, each with a restart.
    pub crashes: u8,
}

impl Default for Limits {
    fn default() -> Limits {
        Limits { requests: 1, timeouts: 2, crashes: 0 }
    }
}

/// How much of all states an exploration has covered, and why no more.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Extent {
    /// There are more states.
    Underway,
    /// There are no more.
    Whole,
    /// There is no memory for more.
    Full,
    /// This invariant is violated.
    Violated(String),
    /// The protocol has no invariants about states alone.
    NoInvariants,
    /// The scenario has too many nodes.
    TooLarge,
    /// Why its constraint cannot be used, in English and in Chinese.
    BadConstraint(String, String),
}
