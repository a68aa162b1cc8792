//! The parsed contents of a history file, including what was skipped.

use super::calls::{Call, Pairing};
use super::notation::Notation;
use super::source::{Mistake, Position, Source};
use super::{Format, Names, jepsen, maps};
use std::collections::BTreeSet;
use std::fmt;
use std::io::{BufRead, BufReader, Read};

/// The number of bytes that tell the formats apart.
const BEGINNING: u64 = 1 << 10;

/// What was in a file.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Contents {
    /// The clients' operations, those that failed among them.
    pub calls: Vec<Call>,
    /// The names of clients that have one.
    pub names: Names,
    /// Whether the file has only answers: then nobody knows how long an operation took, but each client's are in its order.
    pub only_answers: bool,
    /// So many events of the nemesis were left out.
    pub of_nemesis: u64,
    /// So many lines of a log tell of no operation.
    pub other_lines: u64,
    /// Fields of events from which nothing was read.
    pub unused: BTreeSet<String>,
}

impl Contents {
    /// Reads a history, in the format that it looks like if none is given.
    pub fn read(format: Option<Format>, from: impl BufRead) -> Result<Contents, Mistake> {
        let mut pairing = Pairing::new(false, usize::MAX);
        pairing.read(format, from)?;
        Ok(pairing.finish()?.0)
    }

    /// Refuses a history that has only answers, for whatever depends on when an operation was asked for.
    pub fn needs_questions(&self) -> Result<(), Mistake> {
        let Some(call) = self.calls.first().filter(|_| self.only_answers) else { return Ok(()) };
        let (function, client) = (&call.function, self.names.client(call.process));
        let found = format!("an answer to {function} for {client}, which waits for nothing");
        Err(Mistake::new(call.at, found, "an invoke before it"))
    }

    /// So many operations did not take place.
    pub(crate) fn failed(&self) -> usize {
        self.calls.iter().filter(|call| call.failed).count()
    }

    /// So many operations were never answered.
    pub(crate) fn unanswered(&self) -> usize {
        self.calls.iter().filter(|call| call.answer.is_none()).count()
    }
}

impl Pairing {
    /// Takes in a file, in the format that it looks like if none is given.
    pub fn read(&mut self, format: Option<Format>, mut from: impl BufRead) -> Result<(), Mistake> {
        let mut beginning = Vec::new();
        let read = from.by_ref().take(BEGINNING).read_to_end(&mut beginning);
        read.map_err(|error| Mistake::unreadable(Position::START, &error))?;
        let format = format.unwrap_or_else(|| detect(&beginning));
        // Boxed, so that the readers are compiled once.
        let whole: Box<dyn Read + '_> = Box::new(beginning.as_slice().chain(from));
        let source = Source::new(BufReader::with_capacity(1 << 16, whole));
        match format {
            Format::Edn => maps::read(source, Notation::Edn, self),
            Format::Jepsen => jepsen::read(source, self),
            Format::JsonLines => maps::read(source, Notation::Json, self),
        }
    }
}

/// Whether a line is blank, a comment or Markdown's fence. In EDN, `#` also begins a tag before a map.
fn is_comment(line: &[u8]) -> bool {
    match line.trim_ascii() {
        [] | [b';', ..] | [b'/', b'/', ..] | [b'`', b'`', b'`', ..] | [b'#', b' ' | b'\t', ..] => true,
        [b'#', rest @ ..] => !rest.contains(&b'{'),
        _ => false,
    }
}

/// The format that a file's beginning looks like, after any comments.
fn detect(beginning: &[u8]) -> Format {
    let mut lines = beginning.split(|byte| *byte == b'\n').skip_while(|line| is_comment(line)).peekable();
    if lines.peek().is_none() {
        // The comments go on beyond the beginning.
        return if beginning.trim_ascii().starts_with(b";") { Format::Edn } else { Format::Jepsen };
    }
    let mut bytes = lines.flatten().filter(|byte| !byte.is_ascii_whitespace()).peekable();
    let listed = bytes.next_if(|byte| matches!(byte, b'[' | b'(')).is_some();
    match (bytes.next(), bytes.next()) {
        (Some(b'{'), Some(b'"')) => Format::JsonLines,
        (Some(b'{' | b'#' | b';'), _) => Format::Edn,
        _ if listed => Format::Edn,
        _ => Format::Jepsen,
    }
}

/// In a line: how many operations there are, what became of them, and what was left out.
impl fmt::Display for Contents {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Contents { calls, only_answers, of_nemesis, other_lines, unused, .. } = self;
        let (failed, unanswered) = (self.failed(), self.unanswered());
        write!(f, "{}, {failed} failed, {unanswered} never answered", counted(calls.len() as u64, "operation"))?;
        if *only_answers {
            write!(f, "; no invocations, so what depends on real time cannot be judged")?;
        }
        if self.names.has_anonymous() {
            write!(f, "; no event has a `process`, so all count as one client's")?;
        }
        let left_out = [(*of_nemesis, "event of the nemesis", ""), (*other_lines, "line", " without an operation")];
        let left_out = left_out.iter().filter(|(count, ..)| *count > 0);
        let left_out: Vec<String> = left_out.map(|(count, what, more)| counted(*count, what) + more).collect();
        if !left_out.is_empty() {
            write!(f, "; left out: {}", left_out.join(", "))?;
        }
        if !unused.is_empty() {
            let names: Vec<&str> = unused.iter().map(String::as_str).collect();
            write!(f, "; fields without a meaning here: {}", names.join(", "))?;
        }
        Ok(())
    }
}

/// `1 line`, `2 lines`; the first word is what is counted.
fn counted(count: u64, what: &str) -> String {
    let (first, rest) = what.split_once(' ').unwrap_or((what, ""));
    let plural = if count == 1 { "" } else { "s" };
    format!("{count} {first}{plural} {rest}").trim_end().to_owned()
}
