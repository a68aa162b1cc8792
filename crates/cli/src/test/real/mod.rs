//! Tests a program as real processes, in real time. Clients, services, faults and judges are those of a simulated test.

mod children;
mod clients;
mod cluster;
mod driver;
mod executable;
mod network;
mod node;
mod recording;

use super::outcome::Outcome;
use super::{save, shell};
use crate::args::TestArgs;
use crate::input::{InputError, LOG_ENDING};
use crate::{CommandError, remark};
use driver::{Driver, Early};
use netsplit_scenario::program::maelstrom::{Statistics, judge};
use netsplit_scenario::program::{Nemesis, Options};
use netsplit_sim::Span;

/// Runs one test, and records it.
pub fn run(how: &TestArgs, options: &Options) -> Result<Outcome, CommandError> {
    if cfg!(windows) && options.nemesis.contains(&Nemesis::Pause) {
        return Err(InputError::Unknown("--nemesis pause needs Unix, or a WebAssembly program".to_owned()).into());
    }
    save::check_ending(how, LOG_ENDING, "the recording of real processes")?;
    // A run that cannot be repeated is always recorded.
    let (path, file) = save::create(how, options, LOG_ENDING)?;
    let test = &options.test;
    let seconds = (test.time_limit + if test.has_final_reads() { test.recovery } else { 0 }).div_ceil(1_000_000);
    let notice = format!(
        "{} is not WebAssembly, so it runs as real processes, for about {seconds} s. The recording is {}",
        how.bin.display(),
        path.display()
    );
    let mut driver = Driver::new(how, options, file);
    let stopped = match driver.run(|| remark(&notice)) {
        Ok(()) => None,
        Err(Early::Stopped(stopped)) => Some(stopped),
        Err(Early::Unstartable(error)) => {
            if how.save.is_none() {
                let _is_only_untidy = std::fs::remove_file(&path);
            }
            return Err(InputError::Unknown(executable::refusal(&how.bin, &error)).into());
        }
    };
    let (now, Driver { clients, mut network, .. }) = (driver.now(), driver);
    let outcome = Outcome {
        seed: options.seed,
        time: Span(now * 1_000),
        simulated: None,
        report: judge(test, &clients.records),
        statistics: Statistics::of(test, &clients.records, network.traffic),
        stopped: stopped.into_iter().collect(),
        unfinished: None,
        next: vec![("to see the recording in the page", format!("netsplit open {}", shell::word(&path)))],
        saved: Some(path.clone()),
    };
    let stderr = outcome.stopped.first().map_or(&[][..], |stopped| &stopped.stderr);
    let guilty = outcome.report.failure().into_iter().flat_map(|finding| &finding.operations);
    let guilty: Vec<String> = guilty.map(|place| clients.records[*place].describe(test).en).collect();
    network.recording.conclude(std::time::Duration::from_micros(now), stderr, &guilty, &outcome.verdict());
    // Trouble with the recording must not hide the verdict.
    match network.recording.finish() {
        Ok(None) => {}
        Ok(Some(full)) => remark(&format!("the recording is full: it holds the first {:.1} s", full.as_secs_f64())),
        Err(error) => remark(&format!("the recording is not complete: cannot write {}: {error}", path.display())),
    }
    Ok(outcome)
}
