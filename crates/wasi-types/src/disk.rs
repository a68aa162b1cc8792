//! A program's files, as a value.

use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

/// A program's files. A path is relative to the root, such as `tmp/log`, and has no `.` or `..` in it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Disk {
    /// The content of each file.
    pub files: BTreeMap<String, Vec<u8>>,
    /// The directories that the program made. The root and `tmp` always exist.
    pub directories: BTreeSet<String>,
}

/// One change to a [`Disk`]. It survives a crash of the program, whether or not it was synced.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[allow(missing_docs, reason = "each variant describes its fields")]
pub enum DiskChange {
    /// Sets the length of a file in bytes, and creates the file if it is missing. Added bytes are 0.
    Resize { path: String, length: u32 },
    /// Writes bytes at an offset. The file grows as far as needed.
    Write { path: String, offset: u32, bytes: Vec<u8> },
    /// Makes a directory.
    MakeDirectory { path: String },
    /// Removes a file or an empty directory.
    Remove { path: String },
    /// Moves a file, or a directory with its content. It replaces what was at `to`.
    Rename { from: String, to: String },
}

impl Disk {
    /// The bytes that a file or directory takes beside its path and content.
    pub const ENTRY_BYTES: u64 = 4096;

    /// Applies a change from [`Output::disk`](crate::Output::disk).
    pub fn apply(&mut self, change: &DiskChange) {
        match change {
            DiskChange::Resize { path, length } => {
                self.files.entry(path.clone()).or_default().resize(*length as usize, 0);
            }
            DiskChange::Write { path, offset, bytes } => {
                let (file, start) = (self.files.entry(path.clone()).or_default(), *offset as usize);
                file.resize(file.len().max(start + bytes.len()), 0);
                file[start..][..bytes.len()].copy_from_slice(bytes);
            }
            DiskChange::MakeDirectory { path } => {
                self.directories.insert(path.clone());
            }
            DiskChange::Remove { path } => {
                self.files.remove(path);
                self.directories.remove(path);
            }
            DiskChange::Rename { from, to } => {
                let moved = |path: &str| match path.strip_prefix(from.as_str()) {
                    Some(rest) if rest.is_empty() || rest.starts_with('/') => Some(format!("{to}{rest}")),
                    _ => None,
                };
                let files: Vec<_> = self.files.extract_if(.., |path, _| moved(path).is_some()).collect();
                self.files.extend(files.into_iter().filter_map(|(path, content)| Some((moved(&path)?, content))));
                let directories: Vec<_> = self.directories.extract_if(.., |path| moved(path).is_some()).collect();
                self.directories.extend(directories.iter().filter_map(|path| moved(path)));
            }
        }
    }
}
