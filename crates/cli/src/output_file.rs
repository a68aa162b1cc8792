//! Writes an output file whole or not at all: it is written beside its place, and then renamed.

use crate::CommandError;
use std::fs::{self, File};
use std::io::{self, Write};
use std::path::{Path, PathBuf};

/// Fails if writing would, so that no long work is lost. It leaves no file.
pub fn check(path: &Path) -> Result<(), CommandError> {
    if is_stream(path) {
        return Ok(());
    }
    let tried = create_beside(path).map(|(temporary, _)| temporary).and_then(fs::remove_file);
    tried.map_err(|error| CommandError::File(path.display().to_string(), error))
}

/// Creates or replaces a file.
pub fn write(path: &Path, bytes: &[u8]) -> Result<(), CommandError> {
    let written = if is_stream(path) { fs::write(path, bytes) } else { replace(path, bytes) };
    written.map_err(|error| CommandError::File(path.display().to_string(), error))
}

/// Whether two paths lead to one file or folder that exists.
pub fn is_same_file(one: &Path, other: &Path) -> bool {
    one.canonicalize().is_ok_and(|one| other.canonicalize().is_ok_and(|other| one == other))
}

/// A pipe or a device cannot be replaced, nor can the file behind `/dev/stdout`.
fn is_stream(path: &Path) -> bool {
    path.starts_with("/dev") || path.exists() && !path.is_file() && !path.is_dir()
}

fn create_beside(path: &Path) -> io::Result<(PathBuf, File)> {
    if path.exists() {
        // Renaming would also replace a file that is protected from writing.
        File::options().append(true).open(path)?;
    }
    let temporary = path.with_file_name(format!(".netsplit-{}.tmp", std::process::id()));
    // In a container, a command that was killed may have had the same process ID.
    let _is_usually_absent = fs::remove_file(&temporary);
    let file = File::create_new(&temporary)?;
    Ok((temporary, file))
}

fn replace(path: &Path, bytes: &[u8]) -> io::Result<()> {
    // A symbolic link stays one.
    let path = path.canonicalize().unwrap_or_else(|_| path.to_owned());
    let (temporary, mut file) = create_beside(&path)?;
    if let Ok(earlier) = path.metadata() {
        let _not_every_disk_has_them = file.set_permissions(earlier.permissions());
    }
    let written = file.write_all(bytes).and_then(|()| file.sync_all());
    drop(file);
    let replaced = written.and_then(|()| fs::rename(&temporary, &path));
    if replaced.is_err() {
        let _is_only_untidy = fs::remove_file(&temporary);
    }
    replaced
}
