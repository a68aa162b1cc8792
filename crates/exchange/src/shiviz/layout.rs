//! The two layouts of a log that needs no parser: each event's text stands before its clock, or after it.

use super::{CLOCK_FIRST, USUAL_PARSER};
use crate::pattern::Found;
use std::collections::BTreeMap;
use std::ops::Range;

/// The parser that GoVector writes for logs with timestamps.
pub(super) const TIMESTAMPED: &str = r"(?<timestamp>\d+) (?<host>\S*) (?<clock>{.*})\n(?<event>.*)";

/// The date in a heading of GoVector such as `=== Execution #Mon Jan  5 10:00:00 UTC 2026  ===`.
pub(super) fn execution_name(line: &str) -> Option<&str> {
    Some(line.trim().strip_prefix("=== Execution #")?.strip_suffix("===")?.trim())
}

/// A parser for a log.
pub(super) struct Choice {
    pub parser: &'static str,
    /// Whether the other layout would give as many clocks a text.
    pub guessed: bool,
}

/// The layout in which more clocks have a text. If a title or a last line makes them equal, the texts decide.
pub(super) fn choose(executions: &[&str]) -> Choice {
    let mut votes = Votes::default();
    executions.iter().for_each(|text| votes.count(text));
    let certain = votes.govector.cmp(&false).then(votes.texts.cmp(&0)).then(votes.ends.cmp(&0));
    let guess = votes.receipts.cmp(&0).then(votes.titles.cmp(&0));
    let parser = match (votes.clocks > 0 || certain.is_gt()) && certain.then(guess).is_ge() {
        true if votes.timestamps => TIMESTAMPED,
        true => CLOCK_FIRST,
        false => USUAL_PARSER,
    };
    Choice { parser, guessed: votes.clocks > 0 && certain.is_eq() }
}

/// Evidence for the layouts. What is positive speaks for clocks first, what is negative for texts first.
#[derive(Default)]
struct Votes {
    clocks: usize,
    timestamps: bool,
    /// Whether there is a line that only GoVector writes.
    govector: bool,
    /// Clocks with a text after them, less those with one before them.
    texts: i64,
    /// Executions that begin with a clock, less those that end with one.
    ends: i64,
    /// Texts about receiving that follow a clock with news of other hosts, less those that precede one.
    receipts: i64,
    /// Executions whose first line looks like a title, less those whose last line does.
    titles: i64,
}

impl Votes {
    fn count(&mut self, execution: &str) {
        let is_text = |line: &str| !line.trim().is_empty() && own_clock(line).is_none();
        let receives = |line: &str| ["receiv", "recv"].iter().any(|word| line.to_ascii_lowercase().contains(word));
        // By host, what its latest clock says of the others.
        let mut known: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
        let (mut lines, mut before) = (execution.lines().peekable(), "");
        while let Some(line) = lines.next() {
            let after = lines.peek().copied().unwrap_or_default();
            self.govector |= execution_name(line).is_some();
            if let Some(ClockLine { timestamp, host, clock }) = own_clock(line) {
                let host = &line[host];
                let entries = line[clock].trim_matches(['{', '}']).split(',').map(str::trim);
                let others: Vec<&str> = entries.filter(|entry| !names(entry, host)).collect();
                if known.get(host).map_or(!others.is_empty(), |known| *known != others) {
                    self.receipts += i64::from(receives(after)) - i64::from(receives(before));
                    known.insert(host, others);
                }
                self.texts += i64::from(is_text(after)) - i64::from(is_text(before));
                self.timestamps |= timestamp.is_some();
                self.clocks += 1;
            }
            before = line;
        }
        let lines = || execution.lines().filter(|line| !line.trim().is_empty());
        let (first, last) = (lines().next().unwrap_or_default(), lines().next_back().unwrap_or_default());
        let is_title = |line: &str| line.starts_with(['#', '=', '-', '*', '/']) || line.ends_with(':');
        self.ends += i64::from(clock_line(first).is_some()) - i64::from(clock_line(last).is_some());
        self.titles += i64::from(is_title(first)) - i64::from(is_title(last));
    }
}

/// Where the parts of a line `[TIMESTAMP] HOST {...}` are, in bytes.
pub(super) struct ClockLine {
    timestamp: Option<Range<usize>>,
    pub host: Range<usize>,
    clock: Range<usize>,
}

/// The parts of a line that ends with a word and something in braces.
fn clock_line(line: &str) -> Option<ClockLine> {
    let line = line.trim_end();
    let open = line.find('{').filter(|open| line.ends_with('}') && line[..*open].ends_with([' ', '\t']))?;
    let last_word = |end: usize| {
        let words = line[..end].trim_end();
        words.trim_end_matches(|c: char| !c.is_whitespace()).len()..words.len()
    };
    let host = last_word(open);
    let is_number = |word: &Range<usize>| !word.is_empty() && line[word.clone()].bytes().all(|b| b.is_ascii_digit());
    Some(ClockLine { timestamp: Some(last_word(host.start)).filter(is_number), host, clock: open..line.len() })
}

/// The same if the clock has an entry for that host. An event's text may end in braces too.
pub(super) fn own_clock(line: &str) -> Option<ClockLine> {
    clock_line(line).filter(|parts| names(&line[parts.clock.clone()], &line[parts.host.clone()]))
}

/// Whether a part of a clock has a host's name in quotes, which may be escaped.
fn names(clock: &str, host: &str) -> bool {
    clock.split('"').skip(1).step_by(2).any(|name| name.trim_end_matches('\\') == host)
}

/// The lines of a text, each with where it begins.
pub(super) fn lines(text: &str) -> impl Iterator<Item = (usize, &str)> {
    text.split('\n').scan(0, |next, line| Some((std::mem::replace(next, *next + line.len() + 1), line)))
}

/// The events of a log with clocks first, with the groups of [`TIMESTAMPED`] or else of [`CLOCK_FIRST`]. Unlike these
/// patterns it allows spaces after a clock and a clock without a text, and never takes the next clock for a text.
pub(super) fn clock_first_events(text: &str, timestamped: bool) -> impl Iterator<Item = Found> {
    let mut lines = lines(text).peekable();
    std::iter::from_fn(move || {
        let (start, line, ClockLine { timestamp, host, clock }) =
            lines.find_map(|(start, line)| Some((start, line, clock_line(line)?)))?;
        let event = lines.next_if(|(_, line)| own_clock(line).is_none()).map(|(start, line)| start..start + line.len());
        let range = start..event.as_ref().map_or(start + line.len(), |event| event.end);
        let parts = timestamped.then_some(timestamp).into_iter().chain([Some(host), Some(clock)]);
        let groups = parts.map(|part| part.map(|part| start + part.start..start + part.end)).chain([event]);
        Some(Found { range, groups: groups.collect() })
    })
}

/// Whether there are clocks anywhere in a text, or what looks like them.
pub(super) fn has_clocks(text: &str) -> bool {
    text.lines().any(|line| {
        line.find('{').zip(line.rfind('}')).is_some_and(|(from, to)| from < to && line[from..to].contains(':'))
    })
}
