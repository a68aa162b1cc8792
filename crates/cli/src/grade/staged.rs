//! Copies a student's files into a temporary folder, where a real process finds nobody else's beside them.

use super::{file, project};
use crate::io_error::describe;
use crate::output_file::private_folder;
use std::fs::{self, File};
use std::io::{self, Write};
use std::path::{Component, Path};
use tempfile::TempDir;

/// A folder that is removed when this is dropped.
pub struct Staged(TempDir);

impl Staged {
    pub fn new(files: &[file::File]) -> Result<Staged, String> {
        let staged = private_folder("netsplit-solution-")
            .map(Staged)
            .map_err(|error| format!("cannot make a temporary folder: {}", describe(&error)))?;
        for versions in files.chunk_by(|one, other| one.name == other.name) {
            let file = project::only(&versions.iter().collect::<Vec<_>>())?;
            let written = staged.write(Path::new(&file.name), &file.bytes()?);
            written.map_err(|error| format!("cannot copy {}: {}", file.source, describe(&error)))?;
        }
        Ok(staged)
    }

    /// Where it is.
    pub fn path(&self) -> &Path {
        self.0.path()
    }

    fn write(&self, name: &Path, bytes: &[u8]) -> io::Result<()> {
        // On Windows, a name may begin with a drive.
        if !name.components().all(|part| matches!(part, Component::Normal(_))) {
            return Err(io::ErrorKind::InvalidFilename.into());
        }
        let path = self.path().join(name);
        fs::create_dir_all(path.parent().unwrap_or(self.path()))?;
        let mut options = File::options();
        // An upload loses the right to be executed.
        #[cfg(unix)]
        std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o700);
        options.write(true).create_new(true).open(path)?.write_all(bytes)
    }
}
