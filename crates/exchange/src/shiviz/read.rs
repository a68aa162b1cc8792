//! Parses a log's text into executions.

use super::govector::Part;
use super::graph::{self, Clocked};
use super::layout::{self, TIMESTAMPED, has_clocks};
use super::remarks::{LeftOut, Remark};
use super::{CLOCK_FIRST, Event, Execution, Log, LogError, MOST_EVENTS, MOST_HOSTS, USUAL_PARSER};
use super::{clock, govector, header};
use crate::pattern::{Found, Regex, TooLong};
use netsplit_sim::NodeId;
use netsplit_text::words::shortened;
use netsplit_text::{CollectMap, CollectSet};
use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};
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
        // ShiViz's own parser always fills its lines, but for spaces after a clock.
        let pattern = Regex::new(if unanchored(parser) == USUAL_PARSER { USUAL_PARSER } else { parser })
            .map_err(|bad| LogError::Parser(parser.to_owned(), bad))?;
        let group =
            |name| pattern.group(name).ok_or_else(|| LogError::NoGroup { parser: parser.to_owned(), group: name });
        let (event, host, clock) = (group("event")?, group("host")?, group("clock")?);
        Ok(Parser { text: parser.to_owned(), event, host, clock, delimiter: read_delimiter(delimiter)?, pattern })
    }

    /// Whether it is one of GoVector's.
    fn is_clock_first(&self) -> bool {
        [CLOCK_FIRST, TIMESTAMPED].contains(&unanchored(&self.text))
    }

    fn find_all<'a>(&'a self, text: &'a str) -> Box<dyn Iterator<Item = Result<Found, TooLong>> + 'a> {
        match self.is_clock_first() {
            true => Box::new(layout::clock_first_events(text, unanchored(&self.text) == TIMESTAMPED).map(Ok)),
            false => Box::new(self.pattern.find_all(text)),
        }
    }

    /// The groups that are fields of events: all but clock and event.
    fn fields(&self) -> impl Iterator<Item = (usize, &String)> {
        self.pattern.names().iter().enumerate().filter(|(group, _)| ![self.event, self.clock].contains(group))
    }
}

fn unanchored(parser: &str) -> &str {
    parser.trim_start_matches('^').trim_end_matches('$')
}

fn read_delimiter(delimiter: Option<&str>) -> Result<Option<Regex>, LogError> {
    let delimiter = delimiter.map(str::trim).filter(|text| !text.is_empty());
    delimiter.map(|text| Regex::new(text).map_err(|bad| LogError::Delimiter(text.to_owned(), bad))).transpose()
}

/// Reads a log that is whole.
pub fn read(text: &str, parser: &Parser) -> Result<Vec<Execution>, LogError> {
    let text = unix(text);
    let parts = divide(&text, 1, parser.delimiter.as_ref())?;
    whole(read_parts(&text, parts, 1, parser)?.executions)
}

/// Reads a file: a log that may begin with two lines that say how to read it. What is asked for goes before what they say; if
/// nobody says, [`usual_parser`](super::usual_parser) does.
pub fn read_file(text: &str, parser: Option<&str>, delimiter: Option<&str>) -> Result<Vec<Execution>, LogError> {
    whole(read_marked(text, parser, delimiter)?)
}

fn whole(executions: Vec<Execution>) -> Result<Vec<Execution>, LogError> {
    executions.into_iter().map(|execution| Ok(execution.whole()?)).collect()
}

/// The same for a log that lacks events: where it does, it is marked ([`Execution::marks`]).
pub fn read_marked(text: &str, parser: Option<&str>, delimiter: Option<&str>) -> Result<Vec<Execution>, LogError> {
    Ok(read_log(text, parser, delimiter)?.executions)
}

/// The same with what was left out or guessed.
pub fn read_log(text: &str, parser: Option<&str>, delimiter: Option<&str>) -> Result<Log, LogError> {
    let text = unix(text);
    let header = header(&text);
    let (log, first_line) = (header.log, header.lines + 1);
    let delimiter = read_delimiter(delimiter.or(header.delimiter.as_deref()))?;
    let mut parts = divide(log, first_line, delimiter.as_ref())?;
    let mut remarks = Vec::new();
    let parser = parser.or(header.parser.as_deref()).unwrap_or_else(|| {
        let texts: Vec<&str> = parts.iter().flat_map(|part| &part.ranges).map(|range| &log[range.clone()]).collect();
        let choice = layout::choose(&texts);
        remarks.extend(choice.guessed.then_some(Remark::Guessed { clock_first: choice.parser != USUAL_PARSER }));
        choice.parser
    });
    let parser = Parser::new(parser, None)?;
    if delimiter.is_none()
        && parser.is_clock_first()
        && let Some(appended) = govector::divide(log)
    {
        remarks.extend(appended.uneven.then_some(Remark::UnevenStarts));
        parts = appended.parts;
    }
    let mut log = read_parts(log, parts, first_line, &parser)?;
    log.remarks.extend(remarks);
    Ok(log)
}

/// With lines that end as a browser's text field has them end.
fn unix(text: &str) -> Cow<'_, str> {
    if text.contains('\r') { text.replace("\r\n", "\n").replace('\r', "\n").into() } else { text.into() }
}

fn read_parts(text: &str, parts: Vec<Part>, first_line: u32, parser: &Parser) -> Result<Log, LogError> {
    let mut lines = Lines { text, at: 0, line: first_line };
    let starts: BTreeSet<usize> = parts.iter().flat_map(|part| &part.ranges).map(|range| range.start).collect_set();
    let line_at: BTreeMap<usize, u32> = starts.into_iter().map(|start| (start, lines.of(start))).collect_map();
    let (mut names, mut left_out, mut executions) = (BTreeSet::new(), LeftOut::default(), Vec::new());
    for Part { name, dated, ranges } in parts {
        let line = ranges.first().map_or(first_line, |range| line_at[&range.start]);
        if !(name.is_empty() || names.insert(name) || dated) {
            return Err(LogError::NameTwice { line, name: name.to_owned() });
        }
        let mut reading =
            Reading { parser, names: Default::default(), clocked: Clocked::default(), events: Vec::new() };
        for range in &ranges {
            reading.read(&text[range.clone()], line_at[&range.start], &mut left_out)?;
        }
        if reading.events.is_empty() {
            let mut texts = ranges.iter().map(|range| &text[range.clone()]);
            return Err(match texts.clone().all(str::is_empty) || texts.any(has_clocks) {
                true => LogError::NoEvents { line, execution: name.to_owned(), parser: parser.text.clone() },
                false => LogError::NoClocks { line },
            });
        }
        executions.push(reading.finish(name)?);
    }
    Ok(Log { executions, remarks: left_out.remarks().collect() })
}

/// The parts of a text that hold executions.
fn divide<'a>(text: &'a str, first_line: u32, delimiter: Option<&Regex>) -> Result<Vec<Part<'a>>, LogError> {
    let mut parts: Vec<(Option<Range<usize>>, Range<usize>)> = vec![(None, 0..text.len())];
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
    let name = |name: Option<Range<usize>>| name.map_or("", |name| &text[name]);
    Ok(parts
        .into_iter()
        .map(|(named, range)| Part { name: name(named), dated: false, ranges: vec![trimmed(text, range)] })
        .collect())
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

/// An execution that is being read.
struct Reading<'a> {
    parser: &'a Parser,
    names: clock::Names,
    clocked: Clocked,
    events: Vec<Event>,
}

impl Reading<'_> {
    /// Takes in the events of a stretch of text.
    fn read(&mut self, text: &str, first_line: u32, left_out: &mut LeftOut) -> Result<(), LogError> {
        let Reading { parser, names, clocked, events } = self;
        let mut lines = Lines { text, at: 0, line: first_line };
        let (mut entries, mut end) = (Vec::new(), 0);
        for found in parser.find_all(text) {
            let Found { range, groups } = found.map_err(|what| too_long(text, first_line, what))?;
            left_out.count(text, end..range.start, lines.of(end));
            end = range.end;
            let line = lines.of(range.start);
            let group = |group: usize| groups[group].clone().map_or("", |range| &text[range]);
            let (host, written) = (group(parser.host), group(parser.clock));
            let at_clock = || {
                let before =
                    groups[parser.clock].as_ref().map_or("", |clock| &text[range.start..clock.start.max(range.start)]);
                line + before.matches('\n').count() as u32
            };
            clock::read(written, names, &mut entries).map_err(|why| {
                let why = if written.is_empty() { "there is nothing".to_owned() } else { why };
                LogError::Clock { line: at_clock(), found: shortened(written, QUOTED), why }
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
                    let clock = shortened(written, QUOTED);
                    return Err(LogError::NoOwnEntry { line: at_clock(), host: host.to_owned(), clock });
                }
            };
            clocked.push(number, own, line, &entries);
            let fields = parser.fields().map(|(field, _)| groups[field].clone().map(|range| text[range].to_owned()));
            let text = group(parser.event).to_owned();
            events.push(Event { host: NodeId(0), own, line, text, fields: fields.collect() });
        }
        left_out.count(text, end..text.len(), lines.of(end));
        Ok(())
    }

    fn finish(self, name: &str) -> Result<Execution, LogError> {
        let graph = graph::build(&self.clocked, self.names.all())?;
        let fields = self.parser.fields().map(|(_, name)| name.clone()).collect();
        Ok(graph.execution(name.to_owned(), fields, self.events))
    }
}

/// Whether a clock has an entry for its host after all, which is 0: that is another mistake than to have none.
fn mentions(clock: &str, host: &str) -> bool {
    clock.contains(&format!("\"{host}\""))
}

/// So many characters of a text are enough to recognise it.
const QUOTED: usize = 120;
