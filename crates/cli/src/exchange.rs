//! `netsplit export` and `import-shiviz`: writes runs in other formats, and reads logs of real systems.

use crate::args::{ExportArgs, ImportShivizArgs};
use crate::input::InputError;
use crate::io_error::describe;
use crate::{CommandError, ExitStatus, input, input_files, log_file, mended, output_file, play, remark};
use netsplit_analysis::Conclusion;
use netsplit_exchange::shiviz::{self, Event, Execution, Log, LogError};
use netsplit_exchange::{ExportFormat, Extent, RecordedTest, Replay};
use netsplit_run::Session;
use netsplit_sim::EventId;
use netsplit_text::Localise;
use serde_json::{Map, Value, json};
use std::io::{Read, Write};
use std::path::Path;

/// Why a log cannot be imported.
#[derive(Debug, thiserror::Error)]
pub(crate) enum BadLog {
    /// The file cannot be read.
    #[error("{0}: {why}", why = describe(.1))]
    Unreadable(String, std::io::Error),
    /// The file is too long.
    #[error("{0} is too long: a log has at most {1} bytes")]
    TooLong(String, u64),
    /// There is a mistake in it.
    #[error("{0}: {1}")]
    Flaw(String, LogError),
}

/// So many odd lines are told of each execution.
const MOST_TOLD: usize = 20;

/// The longest log that is read, in bytes.
const LONGEST_LOG: u64 = 1 << 30;

/// Plays a run to its end and writes it in another format.
pub fn export(how: &ExportArgs, out: &mut impl Write) -> Result<ExitStatus, CommandError> {
    if how.bodies && !how.to.has_bodies() {
        let mut names: Vec<_> = ExportFormat::ALL.iter().filter(|it| it.has_bodies()).map(|it| it.name()).collect();
        names.sort_unstable();
        let last = names.pop().unwrap_or_default();
        return Err(InputError::Unknown(format!("--bodies is for {} and {last}", names.join(", "))).into());
    }
    let (mut session, verdict) = played(how)?;
    let wanted = how.events.clone().unwrap_or(0..u32::MAX);
    let all = session.cursor().events;
    if wanted.start >= all {
        let why =
            format!("the run has only {all} events, numbered from 0: none is in {}..{}", wanted.start, wanted.end);
        return Err(input::InputError::Unknown(why).into());
    }
    let extent = Extent { has_bodies: how.bodies, most_bytes: usize::MAX };
    let mut write = |out: &mut dyn Write| {
        netsplit_exchange::export(&mut *session, how.to, wanted.clone(), extent, verdict.clone(), out)
    };
    let events = match &how.output {
        None => write(out)?,
        Some(path) => output_file::write_with(path, write)?,
    };
    let end = wanted.end.min(all);
    if events.end < end {
        let (from, name) = (events.end, how.to.name());
        let start = events.start;
        remark(&format!(
            "the output has events {start}..{from}; {name} has no room for more. For the rest, use --events {from}..{end}"
        ));
    }
    Ok(ExitStatus::Well)
}

/// The run or the log to export, at its end. A run with other code than its own comes with its verdict.
fn played(how: &ExportArgs) -> Result<(Box<dyn Session>, Option<Conclusion>), CommandError> {
    if log_file::is_log(&how.run) {
        if how.to.is_history() {
            return Err(refusal(&how.run, log_file::NO_HISTORY));
        }
        let options = [
            ("--seed", how.seed.is_some()),
            ("--until", how.until.is_some()),
            ("--bug", !how.bug.is_empty()),
            ("--bodies", how.bodies),
        ];
        return Ok((Box::new(open_log(&how.run, &options)?.0), None));
    }
    let mut input = input::read_until(&how.run, how.until)?;
    input.reseed(how.seed);
    input.add_bugs(&how.bug);
    how.output.as_deref().map(output_file::check).transpose()?;
    let mut session = input.start()?;
    let until = how.until.unwrap_or_else(|| input.end());
    play::to_the_end(&mut *session, until);
    let verdict = input.replaced.is_some().then(|| mended::judge(&input, &*session, until).conclusion);
    Ok((session, verdict))
}

/// Reads the log in a file, and says on standard error what was left out or guessed.
pub fn read_log(path: &str, parser: Option<&str>, delimiter: Option<&str>) -> Result<Log, BadLog> {
    let log = shiviz::read_log(&read(path)?, parser, delimiter).map_err(|flaw| BadLog::Flaw(path.to_owned(), flaw))?;
    log.remarks.iter().for_each(|said| remark(&format!("{path}: {}", said.localise().en)));
    Ok(log)
}

/// Reads a log and prints its executions.
pub fn import_shiviz(how: &ImportShivizArgs, out: &mut impl Write) -> Result<ExitStatus, CommandError> {
    let log = read_log(&how.log, how.parser.as_deref(), how.delimiter.as_deref())?;
    for execution in &log.executions {
        for mark in execution.marks.iter().take(MOST_TOLD) {
            remark(&format!("line {}: {}", mark.line, mark.what));
        }
        if let Some(more @ 1..) = execution.marks.len().checked_sub(MOST_TOLD) {
            remark(&format!("and {more} more such lines in execution {:?}", execution.name));
        }
        if how.summary {
            writeln!(out, "{}", summary(execution))?;
        } else {
            for (id, row) in (0..).map(EventId).zip(&execution.events) {
                writeln!(out, "{}", event(execution, id, row))?;
            }
        }
    }
    Ok(ExitStatus::Well)
}

/// A log need not be all text.
fn read(log: &str) -> Result<String, BadLog> {
    let unreadable = |error| BadLog::Unreadable(log.to_owned(), error);
    let from: Box<dyn Read> = match log {
        "-" => Box::new(input_files::stdin()),
        path if std::fs::metadata(path).is_ok_and(|file| file.len() > LONGEST_LOG) => {
            return Err(BadLog::TooLong(log.to_owned(), LONGEST_LOG));
        }
        path => Box::new(input_files::open(Path::new(path)).map_err(unreadable)?),
    };
    let mut bytes = Vec::new();
    from.take(LONGEST_LOG + 1).read_to_end(&mut bytes).map_err(unreadable)?;
    if bytes.len() as u64 > LONGEST_LOG {
        return Err(BadLog::TooLong(log.to_owned(), LONGEST_LOG));
    }
    Ok(input_files::text(&bytes))
}

fn summary(execution: &Execution) -> Value {
    let (events, hosts) = (execution.events.len(), execution.hosts.len());
    let mut summary =
        json!({ "execution": execution.name, "events": events, "hosts": hosts, "edges": execution.edges() });
    if !execution.marks.is_empty() {
        summary["marked"] = execution.marks.len().into();
    }
    summary
}

fn event(execution: &Execution, id: EventId, row: &Event) -> Value {
    let Event { host, own, line, text, fields } = row;
    let given = execution.fields.iter().zip(fields).map(|(name, field)| (name.clone(), json!(field)));
    let mut object = json!({
        "execution": execution.name, "event": id.0, "host": execution.hosts[host.index()], "own": own, "line": line,
        "text": text, "fields": given.collect::<Map<String, Value>>(),
        "lamport": execution.trace.event(id).map(|row| row.lamport),
        "causes": execution.trace.causes(id).map(|cause| cause.0).collect::<Vec<u32>>(),
    });
    let first = execution.marks.partition_point(|mark| mark.event < id);
    let marks = execution.marks[first..].iter().take_while(|mark| mark.event == id);
    let marks: Vec<String> = marks.map(|mark| mark.what.to_string()).collect();
    if !marks.is_empty() {
        object["marks"] = marks.into();
    }
    object
}

/// Reads a log, with the cursor at its end, and the test that it records. `options` are those that need a simulated run,
/// each with whether it was given.
pub fn open_log(path: &str, options: &[(&str, bool)]) -> Result<(Replay, Option<RecordedTest>), CommandError> {
    if let Some((option, _)) = options.iter().find(|(_, is_given)| *is_given) {
        return Err(refusal(path, &format!("this is a log, which cannot be played again, so it takes no {option}")));
    }
    let Ok([execution]) = <[_; 1]>::try_from(read_log(path, None, None)?.executions) else {
        return Err(refusal(path, "this log has several executions. `netsplit open` and `import-shiviz` take it"));
    };
    let test = RecordedTest::of(&execution);
    let mut replay = Replay::new(execution, &Path::new(path).file_name().unwrap_or_default().to_string_lossy());
    replay.seek(u32::MAX);
    Ok((replay, test))
}

/// The error for a log that a command cannot use.
pub fn refusal(path: &str, why: &str) -> CommandError {
    InputError::Unknown(format!("{path}: {why}")).into()
}
