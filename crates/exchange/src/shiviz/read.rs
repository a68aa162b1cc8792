//! Parses a log's text into executions.

use super::graph::{self, Clocked};
use super::layout::{has_clocks, usual_parser};
use super::{Event, Execution, LogError, MOST_EVENTS, MOST_HOSTS, USUAL_PARSER, clock, header};
use crate::pattern::{Found, Regex, TooLong};
use netsplit_sim::NodeId;
use std::borrow::Cow;
use std::collections::BTreeSet;
use std::ops::Range;

/// How a log is to be read.
#[derive(Clone, Debug)]
pub struct Parser {
    text: String,
    pattern: Regex,
    event: usize,
    host: usize,
    clock: usize,
    delimiter: Option<Regex>,
}

impl Parser {
    /// A parser: a regular expression with the groups `event`, `host` and `clock`, and perhaps one for what stands between
    /// two executions, with the group `trace` for the name of the one that follows.
    pub fn new(parser: &str, delimiter: Option<&str>) -> Result<Parser, LogError> {
        let parser = parser.trim();
        let pattern = Regex::new(parser).map_err(|bad| LogError::Parser(parser.to_owned(), bad))?;
        let group =
            |name| pattern.group(name).ok_or_else(|| LogError::NoGroup { parser: parser.to_owned(), group: name });
        let (event, host, clock) = (group("event")?, group("host")?, group("clock")?);
        Ok(Parser { text: parser.to_owned(), event, host, clock, delimiter: read_delimiter(delimiter)?, pattern })
    }

    /// The groups that are fields of events: all but clock and event.
    fn fields(&self) -> impl Iterator<Item = (usize, &String)> {
        self.pattern.names().iter().enumerate().filter(|(group, _)| ![self.event, self.clock].contains(group))
    }
}

fn read_delimiter(delimiter: Option<&str>) -> Result<Option<Regex>, LogError> {
    let delimiter = delimiter.map(str::trim).filter(|text| !text.is_empty());
    delimiter.map(|text| Regex::new(text).map_err(|bad| LogError::Delimiter(text.to_owned(), bad))).transpose()
}

/// Reads a log that is whole.
pub fn read(text: &str, parser: &Parser) -> Result<Vec<Execution>, LogError> {
    let text = unix(text);
    let parts = divide(&text, 1, parser.delimiter.as_ref())?;
    whole(read_parts(&text, parts, 1, parser)?)
}

/// Reads a file: a log that may begin with two lines that say how to read it. What is asked for goes before what they say; if
/// nobody says, [`usual_parser`] does.
pub fn read_file(text: &str, parser: Option<&str>, delimiter: Option<&str>) -> Result<Vec<Execution>, LogError> {
    whole(read_marked(text, parser, delimiter)?)
}

fn whole(executions: Vec<Execution>) -> Result<Vec<Execution>, LogError> {
    executions.into_iter().map(|execution| Ok(execution.whole()?)).collect()
}

/// The same for a log that lacks events: where it does, it is marked ([`Execution::marks`]).
pub fn read_marked(text: &str, parser: Option<&str>, delimiter: Option<&str>) -> Result<Vec<Execution>, LogError> {
    let text = unix(text);
    let header = header(&text);
    let (log, first_line) = (header.log, header.lines + 1);
    let delimiter = read_delimiter(delimiter.or(header.delimiter.as_deref()))?;
    let parts = divide(log, first_line, delimiter.as_ref())?;
    let usual = || parts.first().map_or(USUAL_PARSER, |(_, part)| usual_parser(&log[part.clone()]));
    let parser = Parser::new(parser.or(header.parser.as_deref()).unwrap_or_else(usual), None)?;
    read_parts(log, parts, first_line, &parser)
}

/// With lines that end as a browser's text field has them end.
fn unix(text: &str) -> Cow<'_, str> {
    let text = text.strip_prefix('\u{feff}').unwrap_or(text);
    if text.contains('\r') { text.replace("\r\n", "\n").replace('\r', "\n").into() } else { text.into() }
}

fn read_parts(text: &str, parts: Vec<Part>, first_line: u32, parser: &Parser) -> Result<Vec<Execution>, LogError> {
    let mut lines = Lines { text, at: 0, line: first_line };
    let mut names = BTreeSet::new();
    let mut executions = Vec::new();
    for (name, range) in parts {
        let line = lines.of(range.start);
        let name = name.map_or("", |name| &text[name]);
        if !(name.is_empty() || names.insert(name)) {
            return Err(LogError::NameTwice { line, name: name.to_owned() });
        }
        executions.push(execution(name, &text[range], line, parser)?);
    }
    Ok(executions)
}

type Part = (Option<Range<usize>>, Range<usize>);

/// The parts of a text that hold executions, each with its name.
fn divide(text: &str, first_line: u32, delimiter: Option<&Regex>) -> Result<Vec<Part>, LogError> {
    let mut parts: Vec<Part> = vec![(None, 0..text.len())];
    if let Some(delimiter) = delimiter {
        let trace = delimiter.group("trace");
        for found in delimiter.find_all(text) {
            let Found { range, groups } = found.map_err(|what| too_long(text, first_line, what))?;
            if let Some((_, before)) = parts.last_mut() {
                before.end = range.start;
            }
            parts.push((trace.and_then(|trace| groups[trace].clone()), range.end..text.len()));
        }
    }
    let single = parts.len() == 1;
    parts.retain(|(_, range)| single || !text[range.clone()].trim().is_empty());
    parts.iter_mut().for_each(|(_, range)| *range = trimmed(text, range.clone()));
    Ok(parts)
}

fn trimmed(text: &str, range: Range<usize>) -> Range<usize> {
    let part = &text[range.clone()];
    let start = range.start + part.len() - part.trim_start().len();
    start..(range.end - (part.len() - part.trim_end().len())).max(start)
}

fn too_long(text: &str, first_line: u32, what: TooLong) -> LogError {
    LogError::TooLong { line: Lines { text, at: 0, line: first_line }.of(what.at), what }
}

/// Counts lines, as long as it is asked for later and later positions.
struct Lines<'a> {
    text: &'a str,
    at: usize,
    line: u32,
}

impl Lines<'_> {
    fn of(&mut self, at: usize) -> u32 {
        let between = self.text.as_bytes().get(self.at..at).unwrap_or_default();
        self.line += between.iter().filter(|byte| **byte == b'\n').count() as u32;
        self.at = self.at.max(at);
        self.line
    }
}

fn execution(name: &str, text: &str, first_line: u32, parser: &Parser) -> Result<Execution, LogError> {
    let mut lines = Lines { text, at: 0, line: first_line };
    let mut names = clock::Names::default();
    let mut clocked = Clocked::default();
    let mut events = Vec::new();
    let mut entries = Vec::new();
    for found in parser.pattern.find_all(text) {
        let Found { range, groups } = found.map_err(|what| too_long(text, first_line, what))?;
        let line = lines.of(range.start);
        let group = |group: usize| groups[group].clone().map_or("", |range| &text[range]);
        let (host, written) = (group(parser.host), group(parser.clock));
        let at_clock = || {
            let before =
                groups[parser.clock].as_ref().map_or("", |clock| &text[range.start..clock.start.max(range.start)]);
            line + before.matches('\n').count() as u32
        };
        clock::read(written, &mut names, &mut entries).map_err(|why| {
            let why = if written.is_empty() { "there is nothing".to_owned() } else { why };
            LogError::Clock { line: at_clock(), found: shortened(written), why }
        })?;
        if names.count() > MOST_HOSTS {
            return Err(LogError::TooMany { line, what: "hosts", most: MOST_HOSTS });
        }
        if events.len() >= MOST_EVENTS {
            return Err(LogError::TooMany { line, what: "events", most: MOST_EVENTS });
        }
        let number = names.number(host);
        let own = match entries.binary_search_by_key(&number, |(host, _)| *host) {
            Ok(place) => entries[place].1,
            Err(_) if mentions(written, host) => 0,
            Err(_) => {
                let clock = shortened(written);
                return Err(LogError::NoOwnEntry { line: at_clock(), host: host.to_owned(), clock });
            }
        };
        clocked.push(number, own, line, &entries);
        let fields = parser.fields().map(|(field, _)| groups[field].clone().map(|range| text[range].to_owned()));
        let text = group(parser.event).to_owned();
        events.push(Event { host: NodeId(0), own, line, text, fields: fields.collect() });
    }
    if events.is_empty() && !text.is_empty() && !has_clocks(text) {
        return Err(LogError::NoClocks { line: first_line });
    }
    if events.is_empty() {
        let (execution, parser) = (name.to_owned(), parser.text.clone());
        return Err(LogError::NoEvents { line: first_line, execution, parser });
    }
    let graph = graph::build(&clocked, names.all())?;
    let fields = parser.fields().map(|(_, name)| name.clone()).collect();
    Ok(graph.execution(name.to_owned(), fields, events))
}

/// Whether a clock has an entry for its host after all, which is 0: that is another mistake than to have none.
fn mentions(clock: &str, host: &str) -> bool {
    clock.contains(&format!("\"{host}\""))
}

/// Enough of a text to recognise it.
fn shortened(text: &str) -> String {
    let mut short: String = text.chars().take(120).collect();
    if short.len() < text.len() {
        short.push('…');
    }
    short
}
