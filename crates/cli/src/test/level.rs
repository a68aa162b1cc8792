//! Plays one test of a lab with real processes.

use super::folder::Folder;
use super::real::{self, Setup};
use crate::CommandError;
use crate::input::{InputError, LOG_ENDING};
use crate::io_error::describe;
use netsplit_run::lab::{Cost, LabFile};
use netsplit_run::program::maelstrom::is_too_hard;
use netsplit_search::grade::too_hard;
use std::path::PathBuf;

/// Why a test has not passed.
pub struct LevelFailure {
    /// The verdict's reason, or the bound that it exceeds.
    pub reason: String,
    /// Holds the recording, the history and the nodes' files.
    pub folder: Option<PathBuf>,
    /// Why that may not be the program's fault.
    pub doubt: Option<String>,
}

impl LevelFailure {
    /// The failure of a program that has not come as far as its first request.
    pub fn at_start(reason: String, folder: Option<PathBuf>) -> LevelFailure {
        let doubt = "it does not start: this machine may lack what it needs, or an editor may have damaged it";
        LevelFailure { reason, folder, doubt: Some(doubt.to_owned()) }
    }
}

/// Plays a test, counted from 0 through all levels. `command` is a program and its arguments.
pub fn test_level(command: &[String], lab: &LabFile, test: usize) -> Result<Option<LevelFailure>, CommandError> {
    let (level, nth) = lab.level_of(test);
    let options = level.options_of(nth, lab.seed_of(test));
    let mut folder = Folder::new(&options.test);
    let recording = folder.create(&format!("run{LOG_ENDING}"))?;
    let setup = Setup {
        bin: command[0].clone().into(),
        arguments: command[1..].iter().map(Into::into).collect(),
        disks: recording.0.parent().map(Into::into),
        loss: level.loss,
        duplicate: level.duplicate,
        services: level.services.clone(),
        ..Setup::default()
    };
    let outcome = match real::play(&setup, &options, recording, || ()) {
        Ok(outcome) => outcome,
        Err(error) => {
            folder.discard();
            return Err(InputError::Unknown(format!("cannot start {}: {}", command[0], describe(&error))).into());
        }
    };
    let reason = if outcome.holds() == Some(true) {
        level.excess(Cost::ALL.map(|cost| cost.of(&outcome.statistics, options.test.workload))).map(|why| why.en)
    } else {
        // The lines of a stack trace are indented, and its exception is not.
        let mut errors = outcome.stopped.iter().flat_map(|it| &it.stderr);
        let last = errors.rfind(|line| line.starts_with(|c: char| !c.is_whitespace()));
        let last = last.map(|line| format!(". It printed: {line}")).unwrap_or_default();
        Some(outcome.verdict().trim_start_matches("fails: ").to_owned() + &last)
    };
    let Some(reason) = reason else {
        folder.discard();
        return Ok(None);
    };
    let folder = folder.complete(&outcome).ok();
    if !outcome.stopped.is_empty() && outcome.records.is_empty() {
        return Ok(Some(LevelFailure::at_start(reason, folder)));
    }
    let doubt = (outcome.stopped.is_empty() && is_too_hard(&outcome.report)).then(|| too_hard().en);
    Ok(Some(LevelFailure { reason, folder, doubt }))
}
