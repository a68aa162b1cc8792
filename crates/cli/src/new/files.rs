//! Writes the files of a template, and overwrites none.

use crate::CommandError;
use crate::input::InputError;
use std::fs::{self, File};
use std::io::{self, Write};
use std::path::Path;

/// A file's path, its purpose, and its text. A file without a purpose is not listed.
pub type NewFile<'a> = (&'a str, &'a str, &'a str);

/// Writes the files, unless one of them exists.
pub fn create(folder: &Path, files: &[NewFile]) -> Result<(), CommandError> {
    let mut paths = files.iter().map(|(name, ..)| folder.join(name));
    if let Some(path) = paths.find(|path| path.symlink_metadata().is_ok()) {
        let why = format!("{} exists, so nothing was written. Name another folder", path.display());
        return Err(InputError::Unknown(why).into());
    }
    for (name, _, text) in files {
        let path = folder.join(name);
        let written = fs::create_dir_all(path.parent().unwrap_or(folder))
            .and_then(|()| File::create_new(&path)?.write_all(text.as_bytes()));
        written.map_err(|error| CommandError::File(path.display().to_string(), error))?;
    }
    Ok(())
}

/// Prints their paths and purposes.
pub fn list(files: &[NewFile], out: &mut impl Write) -> io::Result<()> {
    let listed = files.iter().filter(|(_, purpose, _)| !purpose.is_empty());
    let width = listed.clone().map(|(name, ..)| name.len()).max().unwrap_or(0);
    for (name, purpose, _) in listed {
        writeln!(out, "  {name:<width$}  {purpose}")?;
    }
    Ok(())
}
