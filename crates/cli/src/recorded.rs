//! `netsplit run` and `why` for a recording of real processes. It cannot be played again, so they print what it holds.

use crate::args::{RunArgs, WhyArgs};
use crate::terminal::{Style, verdict};
use crate::why::{explained, export, print_story, print_text};
use crate::{CommandError, ExitStatus, exchange};
use netsplit_analysis::Conclusion;
use netsplit_analysis::why::recorded_failure;
use netsplit_exchange::{RecordedTest, Replay};
use netsplit_run::Session;
use netsplit_text::line;
use serde_json::json;
use std::io::Write;

const NO_REPLAY: &str = "Real processes cannot be replayed, so the steps say what happened, and not what caused it";
const LEGEND: &str = "! is in the contradiction, > is where a value is lost. `--all` opens the folds";

fn open_test(path: &str, options: &[(&str, bool)]) -> Result<(Replay, RecordedTest), CommandError> {
    let (replay, test) = exchange::open_log(path, options)?;
    let no_test =
        || exchange::refusal(path, "this log records no test. `netsplit open`, `export` and `import-shiviz` take it");
    Ok((replay, test.ok_or_else(no_test)?))
}

/// Prints the recorded verdict, and exits as the test did.
pub fn run(how: &RunArgs, out: &mut impl Write) -> Result<ExitStatus, CommandError> {
    let options = [
        ("--seed", how.seed.is_some()),
        ("--until", how.until.is_some()),
        ("--bug", !how.bug.is_empty()),
        ("--save", how.save.is_some()),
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
        writeln!(out, "{}", verdict(conclusion.holds(), &conclusion.to_string()))?;
    }
    Ok(ExitStatus::of(&conclusion))
}

/// Prints why the recorded test did not pass.
pub fn why(how: &WhyArgs, out: &mut impl Write) -> Result<ExitStatus, CommandError> {
    let options = [
        ("--seed", how.seed.is_some()),
        ("--bug", !how.bug.is_empty()),
        ("--field", how.field.is_some()),
        ("--against", how.against.is_some()),
    ];
    let (mut replay, test) = open_test(&how.run, &options)?;
    let Some(failure) = recorded_failure(&replay) else {
        return Err(exchange::refusal(&how.run, "the recorded test has passed, so there is no failure to explain"));
    };
    let story = explained(&mut replay, &failure, None, how);
    if how.json || how.to.is_some() {
        export(&replay, how, &story, None, out)?;
    } else if story.details.is_empty() {
        print_without_steps(&test, out)?;
    } else {
        print_story(&replay, &story, None, out)?;
        if how.all || !test.stderr.is_empty() {
            print_evidence(&test, out)?;
        }
        let result = if test.holds.is_some() { "has failed" } else { "has no verdict" };
        print_text(&format!("the test {result}. {NO_REPLAY}"), None, out)?;
        print_text(LEGEND, Some(Style::Faint), out)?;
    }
    Ok(ExitStatus::Well)
}

/// An older or a full recording has its operations only in words.
fn print_without_steps(test: &RecordedTest, out: &mut impl Write) -> std::io::Result<()> {
    if test.holds.is_none() {
        return writeln!(out, "the test has no verdict: {}", line(&test.reason));
    }
    print_failure(test, out)?;
    if test.operations.is_empty() && test.stderr.is_empty() {
        writeln!(out, "the recording names no operations. `netsplit open` shows all its messages")?;
    }
    Ok(())
}

fn print_failure(test: &RecordedTest, out: &mut impl Write) -> std::io::Result<()> {
    writeln!(out, "the test has failed: {}", line(&test.reason))?;
    print_evidence(test, out)
}

fn print_evidence(test: &RecordedTest, out: &mut impl Write) -> std::io::Result<()> {
    let lists = [("the operations that show it", &test.operations), ("the end of its standard error", &test.stderr)];
    for (heading, lines) in lists.into_iter().filter(|(_, lines)| !lines.is_empty()) {
        writeln!(out, "{heading}:")?;
        lines.iter().try_for_each(|(_, text)| writeln!(out, "  {}", line(text)))?;
    }
    Ok(())
}
