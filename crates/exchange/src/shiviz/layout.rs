//! Detects whether a log puts an event's text before or after its clock.

use super::{CLOCK_FIRST, USUAL_PARSER};

/// The parser for the log of an execution that comes with none. One whose first line has a clock says after each clock what
/// happened, as those of GoVector do. That a parser finds events does not show that it is the right one: with the other, each
/// event has the clock of the next.
pub fn usual_parser(log: &str) -> &'static str {
    let first = log.lines().map(str::trim).find(|line| !line.is_empty());
    if first.is_some_and(has_clock) { CLOCK_FIRST } else { USUAL_PARSER }
}

/// Whether a line is `HOST {...}`.
fn has_clock(line: &str) -> bool {
    line.split_once(' ').is_some_and(|(host, clock)| !host.contains('{') && is_clock(clock))
}

/// Whether a text is a clock, or looks like one.
fn is_clock(text: &str) -> bool {
    text.starts_with('{') && text.ends_with('}') && text.contains(':')
}

/// Whether there are clocks anywhere in a text.
pub(super) fn has_clocks(text: &str) -> bool {
    text.lines().any(|line| {
        line.find('{').zip(line.rfind('}')).is_some_and(|(from, to)| from < to && is_clock(&line[from..=to]))
    })
}
