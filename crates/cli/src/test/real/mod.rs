//! Tests a program as real processes, in real time. Clients, services, faults and judges are those of a simulated test.

mod children;
mod clients;
mod cluster;
mod driver;
mod executable;
mod network;
mod node;
mod recording;
mod setup;

pub use setup::Setup;

use super::folder::Folder;
use super::outcome::Outcome;
use super::save;
use crate::args::TestArgs;
use crate::input::{InputError, LOG_ENDING};
use crate::{CommandError, input_files, output_file, remark, saved_failure};
use driver::{Driver, Early};
use netsplit_exchange::NETWORK;
use netsplit_program::{Silence, silent_node};
use netsplit_run::program::maelstrom::{Address, Statistics, judge};
use netsplit_run::program::{Nemesis, Options};
use netsplit_sim::Span;
use serde_json::{Value, json};
use std::fs::File;
use std::path::PathBuf;

/// Runs one test, and records it where `--save` says, or else in the folder.
pub fn run(how: &TestArgs, options: &Options, folder: &mut Folder) -> Result<Outcome, CommandError> {
    if cfg!(windows) && options.nemesis.contains(&Nemesis::Pause) {
        return Err(InputError::Unknown("--nemesis pause needs Unix, or a WebAssembly program".to_owned()).into());
    }
    save::check_ending(how, LOG_ENDING, "the recording of real processes")?;
    input_files::add(&how.bin);
    how.arguments.iter().for_each(|argument| input_files::add(argument.as_ref()));
    // Nobody knows yet whether the test will fail, so it is always recorded. An earlier file stays until the test is over.
    let created = how.save.as_deref().map(output_file::create).transpose()?.flatten();
    let recording = match how.save.clone().zip(created) {
        Some(recording) => recording,
        None => folder.create(&format!("run{LOG_ENDING}"))?,
    };
    let recorded = recording.0.clone();
    let seconds = options.test_with_repairs().last_request().div_ceil(1_000_000);
    let notice =
        format!("{} is not WebAssembly, so it runs as real processes, for about {seconds} s", how.bin.display());
    let played = play(&how.into(), options, recording, || remark(&notice));
    let mut outcome = played.map_err(|error| InputError::Unknown(executable::refusal(&how.bin, &error)))?;
    if let Some(path) = how.save.as_ref().filter(|path| **path != recorded) {
        let bytes = std::fs::read(&recorded).map_err(output_file::failed(path));
        // A full disk must not hide the verdict.
        let saved = bytes
            .and_then(|bytes| saved_failure::replace(path, &bytes))
            .map(|()| path.clone())
            .inspect_err(|error| remark(&error.to_string()));
        if saved.is_ok() || outcome.holds() == Some(true) {
            outcome.saved = saved.ok();
        }
    }
    Ok(outcome)
}

/// Plays a test, records it in a file, and calls `started` once all processes run. It is an error if one cannot be started.
pub fn play(
    setup: &Setup,
    options: &Options,
    (path, file): (PathBuf, File),
    started: impl FnOnce(),
) -> std::io::Result<Outcome> {
    let test = &options.test_with_repairs();
    let mut driver = Driver::new(setup, options, test, file);
    let stopped = match driver.run(started) {
        Ok(()) => None,
        Err(Early::Stopped(stopped)) => Some(stopped),
        Err(Early::Unstartable(error)) => return Err(error),
    };
    let (now, Driver { clients, mut network, cluster, .. }) = (driver.now(), driver);
    let mut report = judge(test, &clients.records);
    for finding in report.findings.iter_mut().filter(|it| it.holds != Some(true)) {
        if let Some(node) = silent_node(test, finding, &clients.records)
            && cluster.unfinished_lines.contains(&node)
        {
            Silence::UnfinishedLine.add_to(&mut finding.sentence, Address::Node(node));
        }
    }
    let outcome = Outcome {
        test: test.clone(),
        seed: options.seed,
        time: Span(now * 1_000),
        simulated: None,
        report,
        statistics: Statistics::of(test, &clients.records, network.traffic),
        records: clients.records,
        errors: cluster.errors,
        stopped: stopped.into_iter().collect(),
        unfinished: None,
        lacks_function: false,
        saved: Some(path.clone()),
        folder: None,
        next: Vec::new(),
    };
    let stderr = outcome.stopped.first().map_or(&[][..], |stopped| &stopped.stderr);
    let guilty = outcome.report.failure().into_iter().flat_map(|finding| &finding.operations);
    let guilty: Vec<String> = guilty.map(|place| outcome.records[*place].describe(test).en).collect();
    let now = std::time::Duration::from_micros(now);
    if let Some(evidence) = evidence(&outcome, cluster.stopped) {
        // A full recording leaves this out, and so it has no story: that would be about events which it lacks.
        network.recording.add(now, NETWORK, &format!("evidence: {evidence}"), &[]);
    }
    network.recording.conclude(now, stderr, &guilty, &outcome.verdict());
    // Trouble with the recording must not hide the verdict.
    match network.recording.finish() {
        Ok(None) => {}
        Ok(Some(full)) => remark(&format!("the recording is full: it holds the first {:.1} s", full.as_secs_f64())),
        Err(error) => remark(&format!("the recording is not complete: cannot write {}: {error}", path.display())),
    }
    Ok(outcome)
}

/// What the verdict is about, as data for `netsplit why`.
fn evidence(outcome: &Outcome, stopped: Option<u32>) -> Option<Value> {
    if let Some(node) = stopped {
        return Some(json!({ "stopped": Address::Node(node).to_string() }));
    }
    let undecided = outcome.report.findings.iter().find(|finding| finding.holds.is_none());
    let operations = &outcome.report.failure().or(undecided)?.operations;
    Some(json!({ "operations": operations[..operations.len().min(recording::MOST_EVIDENCE)] }))
}
