//! The file that `netsplit hunt --save` names.

use crate::CommandError;
use crate::input::InputError;
use netsplit_scenario::program::{self, SAVED_ENDING};
use netsplit_scenario::{Scenario, file};
use std::path::Path;

/// Refuses a file before the hunt begins. It is written only once there is a find.
pub fn check(path: &Path, run: &str, base: &Scenario) -> Result<(), InputError> {
    let ending = if program::named(base).is_some() { SAVED_ENDING } else { ".toml" };
    let why = if !path.to_string_lossy().ends_with(ending) {
        format!("this find is saved as NAME{ending}")
    } else if path.canonicalize().is_ok_and(|path| Path::new(run).canonicalize().is_ok_and(|run| run == path)) {
        "that would overwrite the run that is searched; choose another name".to_owned()
    } else if path.is_dir() {
        "that is a folder".to_owned()
    } else if path.parent().is_some_and(|folder| folder != Path::new("") && !folder.is_dir()) {
        "there is no such folder".to_owned()
    } else {
        return Ok(());
    };
    Err(InputError::Unknown(format!("--save {}: {why}", path.display())))
}

/// Writes a find as a scenario file, or with its program.
pub fn write(path: &Path, find: &Scenario, link: &str) -> Result<(), CommandError> {
    let bytes = match program::named(find).and_then(|named| program::program_bytes(named.digest?)) {
        Some(bytes) => program::pack(link, &bytes),
        None => file::print(find).into_bytes(),
    };
    crate::output_file::write(path, bytes.as_ref())
}
