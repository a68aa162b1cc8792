//! What programs outside the page read of a search's reports. These types are released and cannot grow, so the page reads the
//! same JSON with its own (`news.rs`).

use super::news::Extent;
use serde::{Deserialize, Serialize};

/// What a search says. It also says things that are none of these; a reader skips them.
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
    /// A find as small as it gets, or a much shorter run of an earlier one.
    Found(Found),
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

/// A run in which what was looked for is so.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Found {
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
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::worker::news::{Exploration, Limits, Scope, SearchReport};

    #[test]
    fn they_read_what_a_worker_says() {
        let read = |report| serde_json::from_str::<SearchNews>(&serde_json::to_string(&report).unwrap()).unwrap();
        let (runs, events, reached) = (1, 2, 3);
        let done = SearchReport::Done { runs, events, reached, covered: Default::default() };
        assert_eq!(read(done), SearchNews::Done { runs, events, reached });

        let (extent, states, depth, requests, gambled) = (Extent::Whole, 4, 5, 1, true);
        let coverage = Coverage { extent: extent.clone(), states, depth, requests, gambled };
        let scope =
            Scope { checked: vec![], checks_a_promise: false, unchecked: vec![], models: vec![], untolerated: vec![] };
        let limits = Limits::default();
        let gaps = Default::default();
        let explored = Exploration {
            extent,
            at_start: false,
            states,
            depth,
            limits,
            requests,
            gambled,
            fixed: vec![],
            constraint: None,
            cut_off: 0,
            growth: None,
            scope,
            gaps,
        };
        assert_eq!(read(SearchReport::Explored(explored)), SearchNews::Explored(coverage));
    }
}
