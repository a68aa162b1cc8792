//! `netsplit test`: tests a node that speaks Maelstrom's protocol (docs/your-own-program.md).

mod folder;
mod given;
mod level;
mod log;
mod next;
mod outcome;
mod real;
mod save;
mod simulated;
mod stderr;

pub use level::{LevelFailure, test_level};

use crate::args::TestArgs;
use crate::input::InputError;
use crate::{CommandError, ExitStatus, programs, remark};
use folder::Folder;
use netsplit_run::program::Options;
use outcome::Outcome;
use std::io::{Read, Write};
use std::path::Path;
use std::time::Instant;

/// Runs tests until one does not hold, and prints what came of each.
pub fn test(how: &TestArgs, out: &mut impl Write) -> Result<ExitStatus, CommandError> {
    how.check().map_err(InputError::Unknown)?;
    let mut options = how.options();
    options.test.check().map_err(|why| InputError::Unknown(why.en.to_string()))?;
    let only_simulated = [
        (how.checks.given().is_some(), "--rules, --elects-within and --serves-within need"),
        (!how.checks.additions().is_empty(), "--invariant, --eventually, --sometimes and --request need"),
        (options.test.workload.is_none(), "--workload none needs"),
        (options.power_cuts, "--nemesis power-cut needs"),
        (!how.file.is_empty(), "real processes read the current folder, and --file needs"),
    ];
    if let Some((_, what)) = only_simulated.iter().find(|(is_asked, _)| *is_asked)
        && !how.simulate
        && !is_webassembly(&how.bin)
    {
        let why = format!("{what} the simulation: a .wasm program, or JavaScript with --simulate");
        return Err(InputError::Unknown(why).into());
    }
    for left in (0..how.test_count.get()).rev() {
        let (begun, in_engine) = (Instant::now(), programs::time_in_engine());
        let mut outcome = run(how, &options)?;
        if left == 0 || outcome.holds() != Some(true) {
            outcome.next = next::commands(how, &outcome);
        }
        if how.json {
            writeln!(out, "{}", outcome.json(begun.elapsed(), programs::time_in_engine() - in_engine))?;
        } else {
            write!(out, "{outcome}")?;
        }
        out.flush()?;
        if outcome.holds() != Some(true) {
            return Ok(ExitStatus::Violated);
        }
        options.seed = options.seed.wrapping_add(1);
    }
    Ok(ExitStatus::Well)
}

/// Runs one test. If it passes, nothing is left of it but what the options ask for.
fn run(how: &TestArgs, options: &Options) -> Result<Outcome, CommandError> {
    let mut folder = Folder::new(&options.test);
    let run = if how.simulate || is_webassembly(&how.bin) { simulated::run } else { real::run };
    let mut outcome = match run(how, options, &mut folder) {
        Ok(outcome) => outcome,
        Err(error) => {
            folder.discard();
            return Err(error);
        }
    };
    if outcome.holds() != Some(true) {
        // A full disk must not hide the verdict.
        outcome.folder = folder.complete(&outcome).inspect_err(|error| remark(&error.to_string())).ok();
    } else if !how.json || how.save.is_some() {
        folder.discard();
        outcome.saved = outcome.saved.filter(|_| how.save.is_some());
    }
    Ok(outcome)
}

/// By its name or its first bytes. So a file that is called `.wasm` is never started as a process, whatever it holds.
fn is_webassembly(path: &Path) -> bool {
    let mut first = [0; programs::MAGIC.len()];
    let mut begins = || std::fs::File::open(path).and_then(|mut file| file.read_exact(&mut first)).is_ok();
    path.extension().is_some_and(|ending| ending.eq_ignore_ascii_case("wasm"))
        || path.is_file() && begins() && first == programs::MAGIC
}
