//! The file that `--save` names.

use super::folder::failed;
use crate::CommandError;
use crate::args::TestArgs;
use crate::input::InputError;
use std::fs::File;
use std::path::PathBuf;

/// Refuses a `--save` with another ending. The page goes by it, and a slip cannot overwrite the program.
pub fn check_ending(how: &TestArgs, ending: &str, what: &str) -> Result<(), InputError> {
    match &how.save {
        Some(path) if !path.to_string_lossy().ends_with(ending) => {
            Err(InputError::Unknown(format!("--save {}: {what} is saved as NAME{ending}", path.display())))
        }
        _ => Ok(()),
    }
}

/// Creates the file that `--save` names, if it names one.
pub fn create(how: &TestArgs) -> Result<Option<(PathBuf, File)>, CommandError> {
    how.save.as_ref().map(|path| Ok((path.clone(), File::create(path).map_err(failed(path))?))).transpose()
}
