//! `netsplit run` and `why` for a recording of real processes. It cannot be played again, so they print what it holds.

use crate::args::{RunArgs, WhyArgs};
use crate::input::InputError;
use crate::{CommandError, ExitStatus, exchange};
use netsplit_exchange::internal::RecordedTest;
use netsplit_exchange::{Replay, shiviz};
use netsplit_scenario::Session;
use netsplit_study::internal::Conclusion;
use netsplit_text::line;
use serde_json::json;
use std::io::{Read, Write};
use std::path::Path;

/// Says what a log is, to a command that cannot use it.
pub const IS_LOG: &str = "this is a log with vector clocks, such as `netsplit test` records of real processes. `netsplit \
    open`, `export` and `import-shiviz` take the name of such a file; `netsplit run` and `why` also do if it records a test";

/// The same for a command that needs the clients' history.
pub const NO_HISTORY: &str = "this is a log of messages, not a history of operations. A failed `netsplit test` leaves a \
    folder with history.jsonl, which `netsplit check` reads. `netsplit why` gives the verdict that a recording holds";

/// Whether the first bytes of a text are the header of a log.
pub fn begins_log(beginning: &[u8]) -> bool {
    let text = String::from_utf8_lossy(beginning);
    // A comment in a scenario file may quote a parser.
    text.starts_with('(') && shiviz::header(&text).parser.is_some()
}

/// Whether a path leads to a log. A pipe is not opened, because it can be read only once.
pub fn is_log(path: &str) -> bool {
    let mut beginning = Vec::new();
    let mut read = || std::fs::File::open(path)?.take(1_024).read_to_end(&mut beginning);
    Path::new(path).is_file() && read().is_ok() && begins_log(&beginning)
}

/// Reads a log, with the cursor at its end, and the test that it records. `options` are those that need a simulated run,
/// each with whether it was given.
pub fn open(path: &str, options: &[(&str, bool)]) -> Result<(Replay, Option<RecordedTest>), CommandError> {
    if let Some((option, _)) = options.iter().find(|(_, is_given)| *is_given) {
        return Err(refusal(path, &format!("this is a log, which cannot be played again, so it takes no {option}")));
    }
    let Ok([execution]) = <[_; 1]>::try_from(exchange::read_log(path, None, None)?.executions) else {
        return Err(refusal(path, "this log has several executions. `netsplit open` and `import-shiviz` take it"));
    };
    let test = RecordedTest::of(&execution);
    let mut replay = Replay::new(execution, &Path::new(path).file_name().unwrap_or_default().to_string_lossy());
    replay.seek(u32::MAX);
    Ok((replay, test))
}

fn open_test(path: &str, options: &[(&str, bool)]) -> Result<(Replay, RecordedTest), CommandError> {
    let (replay, test) = open(path, options)?;
    let no_test = || refusal(path, "this log records no test. `netsplit open`, `export` and `import-shiviz` take it");
    Ok((replay, test.ok_or_else(no_test)?))
}

/// The error for a log that a command cannot use.
pub fn refusal(path: &str, why: &str) -> CommandError {
    InputError::Unknown(format!("{path}: {why}")).into()
}

/// Prints the recorded verdict, and exits as the test did.
pub fn run(how: &RunArgs, out: &mut impl Write) -> Result<ExitStatus, CommandError> {
    let options = [
        ("--seed", how.seed.is_some()),
        ("--until", how.until.is_some()),
        ("--bug", !how.bug.is_empty()),
        ("--measures", how.measures.is_some()),
    ];
    let (replay, test) = open_test(&how.run, &options)?;
    let (conclusion, events) = (Conclusion::of(&replay), replay.trace().len());
    if how.json {
        let operations: Vec<&String> = test.operations.iter().map(|(_, text)| text).collect();
        let reason = Some(&test.reason).filter(|reason| !reason.is_empty());
        let result = json!({ "events": events, "repeatable": false, "reason": reason, "operations": operations });
        writeln!(out, "{}", conclusion.added_to(result))?;
    } else {
        writeln!(out, "a recording of real processes with {events} events: it is not played again")?;
        if test.holds == Some(false) {
            print_failure(&test, out)?;
        }
        writeln!(out, "verdict: {conclusion}")?;
    }
    Ok(ExitStatus::of(&conclusion))
}

/// Prints why the recorded test did not pass.
pub fn why(how: &WhyArgs, out: &mut impl Write) -> Result<ExitStatus, CommandError> {
    let options = [("--seed", how.seed.is_some()), ("--bug", !how.bug.is_empty()), ("--field", how.field.is_some())];
    let (_, test) = open_test(&how.run, &options)?;
    match test.holds {
        Some(true) => return Err(refusal(&how.run, "the recorded test has passed, so there is no failure to explain")),
        Some(false) => print_failure(&test, out)?,
        None => writeln!(out, "the test has no verdict: {}", line(&test.reason))?,
    }
    if test.holds == Some(false) && test.operations.is_empty() && test.stderr.is_empty() {
        writeln!(out, "the recording names no operations. `netsplit open` shows all its messages")?;
    }
    Ok(ExitStatus::Well)
}

fn print_failure(test: &RecordedTest, out: &mut impl Write) -> std::io::Result<()> {
    writeln!(out, "the test has failed: {}", line(&test.reason))?;
    let lists = [("the operations that show it", &test.operations), ("the end of its standard error", &test.stderr)];
    for (heading, lines) in lists.into_iter().filter(|(_, lines)| !lines.is_empty()) {
        writeln!(out, "{heading}:")?;
        lines.iter().try_for_each(|(_, text)| writeln!(out, "  {}", line(text)))?;
    }
    Ok(())
}
