//! The file or folder that `netsplit retest --save` names.

use super::finds::Find;
use super::report::Outcome;
use crate::input::{InputError, is_run_file};
use crate::{CommandError, find_file, output_file, remark};
use netsplit_run::Scenario;
use std::path::{Path, PathBuf};

/// Where failing runs are saved.
pub enum Destination<'a> {
    /// The file for a single find.
    File(&'a Path),
    /// Each run gets the name of its find here. No file is replaced.
    Folder(&'a Path),
}

impl<'a> Destination<'a> {
    /// The destination for this number of finds.
    pub fn new(path: &'a Path, finds: usize) -> Result<Self, InputError> {
        let is_file = if path.exists() { !path.is_dir() } else { path.extension().is_some() };
        if !is_file {
            Ok(Destination::Folder(path))
        } else if finds == 1 {
            Ok(Destination::File(path))
        } else {
            Err(InputError::Unknown(format!("--save {}: there are {finds} finds, so name a folder", path.display())))
        }
    }

    /// Refuses a file before the search begins.
    pub fn check(&self, changed: &Scenario) -> Result<(), InputError> {
        match self {
            Destination::File(path) => find_file::check(path, changed),
            Destination::Folder(_) => Ok(()),
        }
    }

    /// Saves the run if it fails, and returns its file.
    pub fn save(&self, find: &Find, outcome: &Outcome) -> Result<Option<PathBuf>, CommandError> {
        let run = &outcome.retest.run;
        if !outcome.fails() {
            if let Destination::File(path) = self {
                remark(&format!("no run fails, so {} is not written", path.display()));
            }
            return Ok(None);
        }
        let path = match self {
            Destination::File(path) => path.to_path_buf(),
            Destination::Folder(folder) => {
                std::fs::create_dir_all(folder)
                    .map_err(|error| CommandError::File(folder.display().to_string(), error))?;
                unused_path(folder, Path::new(&find.run), find_file::ending(run))
            }
        };
        find_file::write(&path, run, &outcome.link)?;
        Ok(Some(path))
    }
}

/// The find's name in a folder, with a number if that name is taken.
fn unused_path(folder: &Path, find: &Path, ending: &str) -> PathBuf {
    let stem = if is_run_file(find) { find.file_stem().unwrap_or_default().to_string_lossy() } else { "find".into() };
    output_file::numbered_path(folder, &stem, ending, output_file::is_unused)
}
