//! The folder that a test leaves if it does not pass: its history, each node's standard error, and the run.

use super::outcome::Outcome;
use crate::CommandError;
use crate::output_file::{failed, private_folder};
use netsplit_exchange::records_as_json_lines;
use netsplit_run::program::maelstrom::{Test, workload_name};
use std::fs::{self, File};
use std::io::Write;
use std::path::{Path, PathBuf};

/// A folder among the temporary files. It is made when its first file is.
pub struct Folder {
    prefix: String,
    path: Option<PathBuf>,
}

impl Folder {
    /// One that is named after the test's workload.
    pub fn new(test: &Test) -> Folder {
        Folder { prefix: format!("netsplit-{}-", workload_name(test.workload)), path: None }
    }

    /// Makes it, unless it exists. It stays until it is discarded.
    fn made(&mut self) -> Result<&Path, CommandError> {
        let path = match self.path.take() {
            Some(path) => path,
            None => private_folder(&self.prefix).map_err(failed(&std::env::temp_dir()))?.keep(),
        };
        Ok(self.path.insert(path))
    }

    /// Creates a file in it.
    pub fn create(&mut self, name: &str) -> Result<(PathBuf, File), CommandError> {
        let path = self.made()?.join(name);
        Ok((path.clone(), File::create_new(&path).map_err(failed(&path))?))
    }

    /// Writes a file in it.
    pub fn write(&mut self, name: &str, bytes: &[u8]) -> Result<PathBuf, CommandError> {
        let (path, mut file) = self.create(name)?;
        file.write_all(bytes).map_err(failed(&path))?;
        Ok(path)
    }

    /// Adds the history, the standard errors, and a copy of a run that was saved elsewhere. Returns its path.
    pub fn complete(mut self, outcome: &Outcome) -> Result<PathBuf, CommandError> {
        self.write("history.jsonl", records_as_json_lines(outcome.test.workload, &outcome.records).as_bytes())?;
        for (node, text) in outcome.errors.texts().enumerate() {
            self.write(&format!("n{node}.stderr"), &text)?;
        }
        let path = self.made()?;
        if let Some(saved) = outcome.saved.as_ref().filter(|saved| !saved.starts_with(path)) {
            let copy = path.join("run").with_extension(saved.extension().unwrap_or_default());
            fs::copy(saved, &copy).map_err(failed(&copy))?;
        }
        Ok(path.to_owned())
    }

    /// Removes it, if it was made.
    pub fn discard(self) {
        if let Some(path) = self.path {
            let _is_only_untidy = fs::remove_dir_all(path);
        }
    }
}
