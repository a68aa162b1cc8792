//! Reads, writes and copies files and folders, with errors that name the path.

use std::path::Path;
use std::{fs, io};

use crate::Failure;
use crate::project::entries;

/// Words for an error with this path.
pub fn failure(path: &Path) -> impl Fn(io::Error) -> Failure {
    move |error| format!("{}: {error}", path.display())
}

pub fn read(path: &Path) -> Result<String, Failure> {
    fs::read_to_string(path).map_err(failure(path))
}

/// Writes a file, and creates its folder.
pub fn write(path: &Path, contents: impl AsRef<[u8]>) -> Result<(), Failure> {
    path.parent().map_or(Ok(()), fs::create_dir_all).and_then(|()| fs::write(path, contents)).map_err(failure(path))
}

/// The files below a folder, by their paths from it with `/`, sorted.
pub fn files(folder: &Path) -> Result<Vec<String>, Failure> {
    let mut found = Vec::new();
    for name in entries(folder)? {
        if folder.join(&name).is_dir() {
            found.extend(files(&folder.join(&name))?.into_iter().map(|below| format!("{name}/{below}")));
        } else {
            found.push(name);
        }
    }
    found.sort();
    Ok(found)
}

/// Copies the files below `from` into `to`. Other files there stay.
pub fn copy(from: &Path, to: &Path) -> Result<(), Failure> {
    files(from)?.iter().try_for_each(|name| copy_file(&from.join(name), &to.join(name)))
}

/// Not `fs::copy`: on macOS that clones the file, which can look like a change of the original, and `trunk serve` would build
/// again and again (notify-rs/notify#465).
pub fn copy_file(from: &Path, to: &Path) -> Result<(), Failure> {
    write(to, fs::read(from).map_err(failure(from))?)
}

/// Makes `folder` an empty folder, whatever it held.
pub fn empty(folder: &Path) -> Result<(), Failure> {
    if folder.exists() {
        fs::remove_dir_all(folder).map_err(failure(folder))?;
    }
    fs::create_dir_all(folder).map_err(failure(folder))
}
