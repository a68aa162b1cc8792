//! Parses Jepsen's logs: lines like `INFO  jepsen.util - 4 :invoke :cas [1 2]`, or the same without the prefix before
//! the process number, as in `history.txt`.

use super::calls::{Dated, Event, EventKind, Pairing};
use super::source::{Mistake, Position, Source};
use super::{Value, notation};
use std::borrow::Cow;
use std::io::BufRead;

/// Which part of Jepsen logs operations, by its version.
const LOGGERS: [&str; 2] = ["jepsen.util", "jepsen.print"];

/// Reads a history. Lines that tell of no operation are left out: a log also has the whole test as it was printed.
pub fn read<R: BufRead>(mut source: Source<R>, pairing: &mut Pairing) -> Result<(), Mistake> {
    while let Some((at, bytes)) = source.line()? {
        // Other programs write into the same log, in any encoding.
        let line = String::from_utf8_lossy(&bytes);
        let logged = after_logger(&line);
        let from = logged.unwrap_or(line.len() - line.trim_start().len());
        let at = Position { column: at.column + from as u64, ..at };
        tell(at, &line[from..], logged.is_some(), matches!(line, Cow::Owned(_)), pairing)?;
    }
    Ok(())
}

/// What a logger wrote, where the log itself is JSON.
pub fn logged(at: Position, logger: &str, message: &str, pairing: &mut Pairing) -> Result<(), Mistake> {
    if LOGGERS.contains(&logger) {
        return tell(at, message, true, false, pairing);
    }
    pairing.other_lines(1);
    Ok(())
}

/// Where in a line begins what one of the loggers wrote.
fn after_logger(line: &str) -> Option<usize> {
    let ends = LOGGERS.iter().filter_map(|logger| Some(line.find(logger)? + logger.len()));
    let rest = &line[ends.min()?..];
    Some(line.len() - rest.trim_start().trim_start_matches(['-', ':']).trim_start().len())
}

/// Takes the event that a line tells of, if it tells of one: then it begins with a process and one of Jepsen's words.
/// A garbled line had bytes that are not UTF-8.
fn tell(at: Position, line: &str, logged: bool, garbled: bool, pairing: &mut Pairing) -> Result<(), Mistake> {
    let mut words = line.split_whitespace();
    let (process, kind) = (words.next().unwrap_or_default(), words.next().unwrap_or_default());
    let is_number = !process.is_empty() && process.bytes().all(|byte| byte.is_ascii_digit());
    let is_kind = matches!(kind, ":invoke" | ":ok" | ":fail" | ":info");
    // Whoever logged a number and then a keyword meant an operation, even if the keyword is misspelt.
    let is_misspelt = logged && is_number && kind.starts_with(':');
    if !(is_misspelt || is_kind && words.next().is_some()) {
        pairing.other_lines(1);
        return Ok(());
    }
    // After the value may come an error, which is no EDN.
    let values = notation::values(at, line, 4)?;
    let [process, kind, function, value @ ..] = values.as_slice() else {
        let form = "a process, one of :invoke :ok :fail :info, a function, and a value";
        return Err(Mistake::new(at, line, form));
    };
    if pairing.is_nemesis(process) {
        return Ok(());
    }
    if garbled && values.iter().any(|value| value.plain().contains(char::REPLACEMENT_CHARACTER)) {
        return Err(Mistake::new(at, "an operation with bytes that are not UTF-8", "a file saved as UTF-8 or UTF-16"));
    }
    let kind = EventKind::of(at, kind)?;
    let function = match function {
        Value::Name(function) => function.clone(),
        // A transaction need not be called one.
        Value::Nil => "txn".to_owned(),
        other => return Err(Mistake::new(at, other.to_string(), "a function such as :read")),
    };
    let (process, value) = (pairing.client(at, Some(process))?, value.first().cloned().unwrap_or(Value::Nil));
    let event = Event { at, process, kind, function, key: None, value };
    pairing.event(Dated { event, time: None, index: None, is_final: false })
}
