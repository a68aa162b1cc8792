//! `netsplit check`: checks history files against consistency models.

use crate::args::{CheckArgs, Levels};
use crate::explain::{explain, found, sentence};
use crate::{CommandError, ExitStatus, remark};
use netsplit_check::formats::{Call, Contents};
use netsplit_check::object::{Standard, Unfit};
use netsplit_check::verdict::{self, Budget, Contradiction};
use netsplit_text::line;
use std::io::{BufReader, Read, Write};
use std::time::Instant;

/// Judges files, a line for each and each consistency model. A file that cannot be judged does not keep others from it.
pub fn check(how: &CheckArgs, out: &mut impl Write) -> Result<ExitStatus, CommandError> {
    let levels: Vec<Standard> = match how.level {
        Levels::Usual => vec![how.model.usual_standard()],
        Levels::One(level) => vec![level],
        Levels::All => how.model.standards().collect(),
    };
    let budget = Budget { steps: how.steps, bytes: how.memory.saturating_mul(1 << 20) };
    let (mut all_hold, mut refused) = (true, 0);
    for file in &how.files {
        match judge(how, file, &levels, budget, out)? {
            Ok(hold) => all_hold &= hold,
            Err(why) => {
                refused += 1;
                out.flush()?;
                remark(&format!("{file}: {why}"));
            }
        }
    }
    match (refused, all_hold) {
        (0, true) => Ok(ExitStatus::Well),
        (0, false) => Ok(ExitStatus::Violated),
        _ => Err(CommandError::Refused { refused, files: how.files.len() }),
    }
}

/// Judges a file. Whether all holds, or why it cannot be judged.
fn judge(
    how: &CheckArgs,
    file: &str,
    levels: &[Standard],
    budget: Budget,
    out: &mut impl Write,
) -> std::io::Result<Result<bool, String>> {
    let read = open(file).map_err(|error| error.to_string()).and_then(|from| {
        Contents::read(how.format, BufReader::with_capacity(1 << 16, from)).map_err(|mistake| mistake.to_string())
    });
    let mut contents = match read {
        Ok(contents) => contents,
        Err(why) => return Ok(Err(why)),
    };
    remark(&format!("{file}: {contents}"));
    let questions = contents.needs_questions();
    contents.calls.retain(|call| !call.failed || how.model.wants_failed());
    let mut all_hold = true;
    for level in levels {
        if let (true, Err(mistake)) = (level.needs_questions(), &questions) {
            // Of all levels, those are meant that such a history can be judged by.
            match how.level {
                Levels::All => continue,
                Levels::Usual | Levels::One(_) => return Ok(Err(format!("not judged {}: {mistake}", level.name()))),
            }
        }
        let start = Instant::now();
        let verdict = match how.model.judge_from(how.initial.as_deref(), *level, &contents.calls, budget, how.explain) {
            Ok(verdict) => verdict,
            Err(Unfit::Append(_)) if matches!(how.level, Levels::All) => continue,
            Err(why) => return Ok(Err(why.to_string())),
        };
        let milliseconds = start.elapsed().as_secs_f64() * 1e3;
        let word = match &verdict {
            verdict::Verdict::Holds { .. } => "true",
            verdict::Verdict::Fails(_) => "false",
            verdict::Verdict::Unknown(_) => "unknown",
        };
        all_hold &= word == "true";
        writeln!(out, "{}\t{}\t{word}\t{milliseconds:.1}", line(file), level.name())?;
        if how.explain {
            explain(&verdict, &contents, out)?;
        }
        if let Some(hint) = hint(&verdict, &contents) {
            remark(&format!("{file}: {hint}"));
        }
    }
    Ok(Ok(all_hold))
}

fn open(file: &str) -> std::io::Result<Box<dyn Read>> {
    Ok(match file {
        "-" => Box::new(std::io::stdin().lock()),
        _ => Box::new(std::fs::File::open(file)?),
    })
}

/// What may be missing if somebody read what nobody wrote, and nobody had written anything: what was there at first.
fn hint(verdict: &verdict::Verdict, contents: &Contents) -> Option<String> {
    let verdict::Verdict::Fails(refutation) = verdict else { return None };
    let contradiction @ Contradiction::NeverWritten { read } = refutation.contradiction? else { return None };
    let calls = &contents.calls;
    let Call { key, invoked, .. } = &calls[read];
    let written = |call: &Call| {
        let reads = matches!(call.function.as_str(), "read" | "get");
        call.key == *key && !reads && call.answer.as_ref().is_some_and(|(answered, _)| answered < invoked)
    };
    if calls.iter().any(written) {
        return None;
    }
    let value = found(&calls[read])?;
    let told = sentence(&contradiction, contents);
    Some(format!("{told}. If that was the value at first, say so: --initial {}", value.plain()))
}
