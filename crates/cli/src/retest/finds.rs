//! Lists the finds that the arguments name, and reads each with its own code.

use crate::args::RetestArgs;
use crate::input::{self, InputError, is_run_file};
use crate::output_file::is_same_file;
use crate::published::is_hidden;
use netsplit_run::Scenario;
use std::path::Path;
use walkdir::{DirEntry, WalkDir};

/// A link is named by this many of its last characters. Links to one site begin alike.
const LINK_NAME: usize = 40;

/// A failing run that has not been read yet.
pub struct Find {
    /// Its file, link or name in the gallery.
    pub run: String,
    /// The same, short enough for a line.
    pub name: String,
}

impl Find {
    fn new(run: &str) -> Find {
        let name = match run.char_indices().nth_back(LINK_NAME) {
            Some((start, _)) if run.len() > 2 * LINK_NAME && !is_run_file(Path::new(run)) => {
                format!("…{}", &run[start..])
            }
            _ => run.to_owned(),
        };
        Find { run: run.to_owned(), name }
    }

    /// The whole run as a scenario. Its program is loaded.
    pub fn read(&self) -> Result<Scenario, InputError> {
        let mut input = input::read_with_own_code(&self.run)?;
        input.scenario.until = input.end();
        input.plan_interventions();
        Ok(input.scenario)
    }
}

/// The finds in the order of the arguments, and by name within a folder. There is at least one.
pub fn list(how: &RetestArgs, program: &Path) -> Result<Vec<Find>, InputError> {
    let skipped: Vec<&Path> = how.save.as_deref().filter(|path| path.is_dir()).into_iter().chain([program]).collect();
    let mut finds = Vec::new();
    for given in &how.finds {
        if Path::new(given).is_dir() {
            finds.extend(in_folder(given, &skipped)?);
        } else {
            finds.push(Find::new(given));
        }
    }
    Ok(finds)
}

fn in_folder(folder: &str, skipped: &[&Path]) -> Result<Vec<Find>, InputError> {
    let is_wanted = |entry: &DirEntry| {
        entry.depth() == 0 || !is_hidden(entry.path()) && !skipped.iter().any(|path| is_same_file(path, entry.path()))
    };
    let mut finds = Vec::new();
    for entry in WalkDir::new(folder).sort_by_file_name().into_iter().filter_entry(is_wanted) {
        let path = entry.map_err(|error| InputError::Unknown(error.to_string()))?.into_path();
        // A pipe might never end. A symbolic link that leads nowhere is reported when it is read.
        if is_run_file(&path) && (path.is_file() || !path.exists()) {
            finds.push(Find::new(&path.to_string_lossy()));
        }
    }
    if finds.is_empty() {
        return Err(InputError::Unknown(format!("{folder} holds no find: expected files NAME.toml or NAME.netsplit")));
    }
    Ok(finds)
}
