//! Writes an output file whole or not at all: it is written beside its place, and then renamed. An input is never replaced, and
//! replacing any other file is said.

use crate::{CommandError, input_files, progress, remark};
use std::fs::{self, File};
use std::io::{self, BufWriter, Write};
use std::path::{Path, PathBuf};
use std::sync::{Mutex, MutexGuard, PoisonError};

/// The files that this command has written. It may replace those without a word.
static WRITTEN: Mutex<Vec<PathBuf>> = Mutex::new(Vec::new());

fn written() -> MutexGuard<'static, Vec<PathBuf>> {
    WRITTEN.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Fails if writing would, so that no long work is lost. Call it after the inputs are read. It leaves no file.
pub fn check(path: &Path) -> Result<(), CommandError> {
    refuse_input(path)?;
    if is_stream(path) {
        return Ok(());
    }
    let (temporary, _) = target(path).and_then(|path| create_beside(&path)).map_err(failed(path))?;
    fs::remove_file(temporary).map_err(failed(path))
}

/// Creates or replaces a file.
pub fn write(path: &Path, bytes: &[u8]) -> Result<(), CommandError> {
    write_with(path, |out| out.write_all(bytes))
}

/// The same with what `fill` writes. Returns its result.
pub fn write_with<T>(path: &Path, fill: impl FnOnce(&mut dyn Write) -> io::Result<T>) -> Result<T, CommandError> {
    refuse_input(path)?;
    if is_stream(path) {
        return File::create(path).and_then(|file| buffered(&file, fill)).map_err(failed(path));
    }
    let replaces_other = is_from_before(path);
    let result = replace(path, fill).map_err(failed(path))?;
    written().push(path.to_owned());
    if replaces_other {
        progress::clear();
        remark(&format!("replaced the earlier {}", path.display()));
    }
    Ok(result)
}

fn buffered<T>(file: &File, fill: impl FnOnce(&mut dyn Write) -> io::Result<T>) -> io::Result<T> {
    let mut out = BufWriter::new(file);
    let result = fill(&mut out)?;
    out.flush()?;
    Ok(result)
}

/// Creates a file that is written bit by bit. Nothing if that would destroy what the path holds: use [`write`] in the end.
pub fn create(path: &Path) -> Result<Option<File>, CommandError> {
    check(path)?;
    if has_content(path) {
        return Ok(None);
    }
    written().push(path.to_owned());
    File::create(path).map(Some).map_err(failed(path))
}

/// The first path in a folder that `is_free`. After the first, a number stands before its `ending`, which includes the dot.
pub fn numbered_path(folder: &Path, stem: &str, ending: &str, is_free: impl Fn(&Path) -> bool) -> PathBuf {
    let mut path = folder.join(format!("{stem}{ending}"));
    let mut number = 1;
    while !is_free(&path) {
        number += 1;
        path = folder.join(format!("{stem}-{number}{ending}"));
    }
    path
}

/// Whether nothing has this path yet.
pub fn is_unused(path: &Path) -> bool {
    path.symlink_metadata().is_err()
}

/// Counts a file that this command has written as one from before.
pub fn disown(path: &Path) {
    written().retain(|own| own != path);
}

/// Whether a file holds something that this command has not written.
pub fn is_from_before(path: &Path) -> bool {
    has_content(path) && !written().iter().any(|own| own == path)
}

fn has_content(path: &Path) -> bool {
    !is_stream(path) && path.metadata().is_ok_and(|file| file.is_file() && file.len() > 0)
}

/// The error for a file that cannot be written.
pub fn failed(path: &Path) -> impl FnOnce(io::Error) -> CommandError {
    move |error| CommandError::File(path.display().to_string(), error)
}

fn refuse_input(path: &Path) -> Result<(), CommandError> {
    let Some(input) = input_files::name_of(path) else { return Ok(()) };
    Err(failed(path)(io::Error::other(format!("that would overwrite {input}, which is an input. Name another file"))))
}

/// Whether two paths lead to one file or folder that exists.
pub fn is_same_file(one: &Path, other: &Path) -> bool {
    one.canonicalize().is_ok_and(|one| other.canonicalize().is_ok_and(|other| one == other))
}

/// A pipe or a device cannot be replaced, nor can the file behind `/dev/stdout`.
fn is_stream(path: &Path) -> bool {
    let is_device = path.starts_with("/dev") && !path.starts_with("/dev/shm");
    is_device || path.exists() && !path.is_file() && !path.is_dir()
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

/// The file that a path leads to through symbolic links. That file need not exist yet.
fn target(path: &Path) -> io::Result<PathBuf> {
    /// As many as Linux follows.
    const MOST_LINKS: usize = 40;
    let mut path = path.to_owned();
    for _ in 0..MOST_LINKS {
        let Ok(next) = fs::read_link(&path) else { return Ok(path) };
        path = path.with_file_name("").join(next);
    }
    Err(io::Error::other("its symbolic links form a loop"))
}

fn replace<T>(path: &Path, fill: impl FnOnce(&mut dyn Write) -> io::Result<T>) -> io::Result<T> {
    // A symbolic link stays one.
    let path = target(path)?;
    let (temporary, file) = create_beside(&path)?;
    if let Ok(earlier) = path.metadata() {
        let _not_every_disk_has_them = file.set_permissions(earlier.permissions());
    }
    let written = buffered(&file, fill).and_then(|result| file.sync_all().map(|()| result));
    drop(file);
    let replaced = written.and_then(|result| fs::rename(&temporary, &path).map(|()| result));
    if replaced.is_err() {
        let _is_only_untidy = fs::remove_file(&temporary);
    }
    replaced
}

/// A new temporary folder that only its owner can enter. Students may have accounts on this machine.
pub fn private_folder(prefix: &str) -> std::io::Result<tempfile::TempDir> {
    let mut builder = tempfile::Builder::new();
    #[cfg(unix)]
    builder.permissions(std::os::unix::fs::PermissionsExt::from_mode(0o700));
    builder.prefix(prefix).tempdir()
}
