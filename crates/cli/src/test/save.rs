//! The file that `--save` names.

use super::outcome::Outcome;
use crate::args::TestArgs;
use crate::input::InputError;
use crate::{CommandError, output_file, saved_failure};
use std::path::{Path, PathBuf};

/// Refuses a `--save` with another ending. The page goes by it, and a slip cannot overwrite the program.
pub fn check_ending(how: &TestArgs, ending: &str, what: &str) -> Result<(), InputError> {
    match &how.save {
        Some(path) if !path.to_string_lossy().ends_with(ending) => {
            Err(InputError::Unknown(format!("--save {}: {what} is saved as NAME{ending}", path.display())))
        }
        _ => Ok(()),
    }
}

/// Saves the run of a test. A failure that it replaces is kept, unless this one fails too.
pub fn write(path: &Path, bytes: &[u8], outcome: &Outcome) -> Result<PathBuf, CommandError> {
    if outcome.holds() == Some(true) {
        saved_failure::keep(path)?;
    }
    output_file::write(path, bytes)?;
    Ok(path.to_owned())
}
