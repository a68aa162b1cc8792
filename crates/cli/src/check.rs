//! `netsplit check`: checks history files against consistency models.

use crate::args::{CheckArgs, Levels};
use crate::explain::explain;
use crate::{CommandError, ExitStatus, hints, history_file, models, remark};
use netsplit_histories::object::Unfit;
use netsplit_histories::verdict::Budget;
use netsplit_histories::workload::{Finding, History, Options, Promise, Refusal, Unread, Workload};
use netsplit_text::line;
use serde_json::json;
use std::io::Write;
use std::time::Instant;

/// The memory of a search if nobody says, in MiB.
const USUAL_MEMORY: usize = netsplit_run::program::maelstrom::BUDGET.bytes >> 20;

/// Judges files, a line for each and each consistency model. A file that cannot be judged does not keep others from it.
pub fn check(how: &CheckArgs, out: &mut impl Write) -> Result<ExitStatus, CommandError> {
    let Some(model) = how.model else { return Err(models::missing(how).into()) };
    let levels: Vec<Promise> = match how.level {
        Levels::Usual => vec![model.usual_promise()],
        Levels::One(level) => vec![level],
        Levels::All => model.promises().collect(),
    };
    let bytes = how.memory.unwrap_or(USUAL_MEMORY).saturating_mul(1 << 20);
    let mut options = Options::new(Budget { steps: how.steps, bytes });
    (options.count_history, options.explain, options.initial) =
        (how.memory.is_some(), how.explain, how.initial.clone());
    let (mut all_hold, mut refused) = (true, 0);
    for file in &how.files {
        match judge(how, model, file, &levels, &options, out)? {
            Ok(hold) => all_hold &= hold,
            Err(why) => {
                refused += 1;
                out.flush()?;
                if how.json {
                    writeln!(out, "{}", json!({ "file": file, "holds": null, "error": why }))?;
                }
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
    model: Workload,
    file: &str,
    levels: &[Promise],
    options: &Options,
    out: &mut impl Write,
) -> std::io::Result<Result<bool, String>> {
    let tell = |text: &str| remark(&format!("{file}: {text}"));
    let bytes = if options.count_history { options.budget.bytes } else { usize::MAX };
    let history = match history_file::open(file).map(|from| History::read(model, how.format, from, bytes)) {
        Ok(Ok(history)) => history,
        Ok(Err(too_large @ Unread::TooLarge(_))) => {
            tell(&format!("{too_large}; raise --memory"));
            levels.iter().try_for_each(|level| print(out, how, file, *level, None, 0.0, b""))?;
            return Ok(Ok(false));
        }
        Ok(Err(why)) => return Ok(Err(why.to_string())),
        Err(why) => return Ok(Err(why)),
    };
    let contents = history.contents();
    tell(&contents.to_string());
    model.remarks(&history).iter().for_each(|said| tell(&said.en));
    // Of all levels, those are meant that such a history can be judged by.
    let is_optional = |level: &Promise| matches!(how.level, Levels::All) && *level != model.usual_promise();
    let (mut all_hold, mut failed) = (true, false);
    for level in levels {
        if let (true, Err(mistake)) = (level.needs_questions(), contents.needs_questions()) {
            match how.level {
                Levels::All => continue,
                Levels::Usual | Levels::One(_) => return Ok(Err(format!("not judged {}: {mistake}", level.name()))),
            }
        }
        let start = Instant::now();
        let finding = match model.judge(*level, &history, options) {
            Ok(finding) => finding,
            Err(Refusal::Unfit(Unfit::Append(_))) if is_optional(level) => continue,
            Err(why) => return Ok(Err(why.to_string())),
        };
        let milliseconds = start.elapsed().as_secs_f64() * 1e3;
        if let Finding::NothingJudged(why) = &finding {
            tell(&format!("not judged {}: {}", level.name(), why.en));
            if is_optional(level) && *level == Promise::CONVERGENT {
                continue;
            }
        }
        all_hold &= finding.holds() == Some(true);
        failed |= finding.holds() == Some(false);
        let mut evidence = Vec::new();
        if how.explain {
            explain(&finding, contents, &mut evidence)?;
        }
        print(out, how, file, *level, finding.holds(), milliseconds, &evidence)?;
    }
    if let Some(hint) = failed.then(|| hints::after_failure(how, model, &history, options)).flatten() {
        tell(&hint);
    }
    Ok(Ok(all_hold))
}

fn print(
    out: &mut impl Write,
    how: &CheckArgs,
    file: &str,
    level: Promise,
    holds: Option<bool>,
    milliseconds: f64,
    evidence: &[u8],
) -> std::io::Result<()> {
    if how.json {
        let mut row = json!({ "file": file, "level": level.name(), "holds": holds, "milliseconds": milliseconds });
        if how.explain {
            row["evidence"] = String::from_utf8_lossy(evidence).lines().map(str::trim).collect();
        }
        return writeln!(out, "{row}");
    }
    let word = holds.map_or("unknown", |holds| if holds { "true" } else { "false" });
    writeln!(out, "{}\t{}\t{word}\t{milliseconds:.1}", line(file), level.name())?;
    out.write_all(evidence)
}
