//! The folder that a test leaves if it does not pass: its history, each node's standard error, and the run.

use super::outcome::Outcome;
use crate::CommandError;
use crate::output_file::failed;
use netsplit_exchange::records_as_json_lines;
use netsplit_run::program::maelstrom::{Test, workload_name};
use std::fs::{self, File};
use std::io::Write;
use std::path::PathBuf;
use std::time::SystemTime;

/// A folder among the temporary files. It is made when its first file is.
pub struct Folder {
    path: PathBuf,
    exists: bool,
}

impl Folder {
    /// A name that no other test has.
    pub fn new(test: &Test) -> Folder {
        let moment = SystemTime::UNIX_EPOCH.elapsed().unwrap_or_default().as_millis();
        let name = format!("netsplit-{}-{moment}-{}", workload_name(test.workload), std::process::id());
        Folder { path: std::env::temp_dir().join(name), exists: false }
    }

    /// Creates a file in it.
    pub fn create(&mut self, name: &str) -> Result<(PathBuf, File), CommandError> {
        if !self.exists {
            fs::create_dir(&self.path).map_err(failed(&self.path))?;
            self.exists = true;
        }
        let path = self.path.join(name);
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
        if let Some(saved) = outcome.saved.as_ref().filter(|saved| !saved.starts_with(&self.path)) {
            let copy = self.path.join("run").with_extension(saved.extension().unwrap_or_default());
            fs::copy(saved, &copy).map_err(failed(&copy))?;
        }
        Ok(self.path)
    }

    /// Removes it, if it was made.
    pub fn discard(self) {
        if self.exists {
            let _is_only_untidy = fs::remove_dir_all(&self.path);
        }
    }
}
