//! How a program's test ends. The worker knows that long before the page has played so far.

use netsplit_run::lab::{Costs, costs};
use netsplit_run::{Cursor, Session, program};
use netsplit_search::grade::why_not_passed;
use serde::{Deserialize, Serialize};

/// The first violation of a test, or else its end.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct TestOutcome {
    /// Where that is.
    pub at: Cursor,
    /// Whether it is a violation.
    pub is_violated: bool,
    /// Why the test has not passed, in English and in Chinese.
    pub reason: Option<(String, String)>,
    /// The line of the main file, from 1, that the stack of an exception names first.
    pub line: Option<u32>,
    /// What it has cost.
    pub costs: Costs,
}

impl TestOutcome {
    /// Nothing before either.
    pub(super) fn of(session: &dyn Session) -> Option<TestOutcome> {
        let (at, is_violated) = (session.cursor(), !session.violations().is_empty());
        let is_over = is_violated || at.time >= session.scenario().until || session.limit_reached().is_some();
        let (summary, main) = is_over.then(|| program::report(session).zip(program::named(session.scenario())))??;
        let line = summary.stopped.first().and_then(|stopped| thrown_at(&stopped.stderr, &main.name));
        Some(TestOutcome {
            at,
            is_violated,
            reason: why_not_passed(session).map(|it| (it.en, it.zh)),
            line,
            costs: costs(session)?,
        })
    }
}

fn thrown_at(stderr: &[String], file: &str) -> Option<u32> {
    let stack = &stderr[stderr.iter().rposition(|line| line.starts_with("Uncaught "))?..];
    stack.iter().find_map(|line| {
        let call = line.trim_start().strip_prefix("at ")?.trim_end_matches(')');
        let place = call.rsplit_once(" (").map_or(call, |(_, place)| place);
        place.strip_prefix(file)?.strip_prefix(':')?.split(':').next()?.parse().ok()
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_first_call_in_the_main_file_counts() {
        let lines =
            ["at node.mjs:1", "Uncaught TypeError", "    at send (lib-node.mjs:20:3)", "    at f (node.mjs:7:9)"];
        assert_eq!(thrown_at(&lines.map(str::to_owned), "node.mjs"), Some(7));
        assert_eq!(thrown_at(&lines.map(str::to_owned)[..1], "node.mjs"), None);
    }
}
