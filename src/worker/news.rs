//! The progress reports and findings that a worker sends during a search.

use js_sys::Date;
use netsplit_explore::hunt::{Catch, Small};
use serde::{Deserialize, Serialize};

/// A search says how far it is after so many milliseconds. The page renders each time, and takes a core from the search.
const EVERY: f64 = 400.0;

/// When a search says how far it is.
pub(super) struct Pace {
    next: f64,
}

impl Pace {
    /// Begins to wait.
    pub fn begin() -> Pace {
        Pace { next: Date::now() + EVERY }
    }
    /// Whether it is time. If so, the next wait begins.
    pub fn is_due(&mut self) -> bool {
        let is_due = Date::now() >= self.next;
        if is_due {
            *self = Pace::begin();
        }
        is_due
    }
}

/// What a search says.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum SearchNews {
    /// How far a hunt is.
    Done {
        /// So many runs were played...
        runs: u64,
        /// ...with so many events in all...
        events: u64,
        /// ...and so many different situations.
        reached: u64,
    },
    /// How far an exploration is.
    Explored(Coverage),
    /// It has found something that it had not found before, or a much shorter run of it.
    Found(Found),
}

/// A run in which what was looked for is so.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Found {
    /// What is wrong in it, as [`Flaw::kind`](netsplit_study::flaws::Flaw::kind) has it; nothing if a condition was looked for.
    pub kind: Option<String>,
    /// What that is about: an invariant, a consistency model, a condition.
    pub subject: String,
    /// How many events it has.
    pub events: u32,
    /// The link to it.
    pub link: String,
    /// Whether that is the scenario that was searched, with interventions.
    pub is_branch: bool,
}

impl Found {
    pub(super) fn of(caught: &Catch, Small { events, link, is_branch, .. }: Small) -> Found {
        let kind = caught.flaw.as_ref().map(|flaw| flaw.kind().to_owned());
        let subject = caught.flaw.as_ref().map_or_else(|| caught.subject(), |flaw| flaw.subject());
        Found { kind, subject, events, link, is_branch }
    }
}

/// What an exploration has gone through.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Coverage {
    /// Whether it has ended, and how.
    pub extent: Extent,
    /// So many states were checked...
    pub states: usize,
    /// ...among them all that so many steps can reach.
    pub depth: usize,
    /// So many requests are made. A protocol may have fewer than were asked for.
    pub requests: u8,
    /// Whether some random choices had more results than were tried.
    pub gambled: bool,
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
}
