//! Locks between the processes of xtask.

use std::fs::File;
use std::path::Path;

use crate::{Failure, folders};

/// Waits for the lock of this file. The system releases it when the result is dropped, or when the process ends.
pub fn acquire(path: &Path) -> Result<File, Failure> {
    if !path.exists() {
        folders::write(path, "")?;
    }
    let file = File::options().write(true).open(path).map_err(folders::failure(path))?;
    file.lock().map_err(folders::failure(path))?;
    Ok(file)
}
