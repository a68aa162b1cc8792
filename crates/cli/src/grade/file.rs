//! A file that was handed in: on the disk, or unpacked into memory.

use super::form;
use crate::input_files;
use netsplit_program::Digest;
use std::path::{Path, PathBuf};
use std::rc::Rc;

/// Systems and tools leave these behind.
const IGNORED: [&str; 6] = ["__MACOSX", "__pycache__", "node_modules", "venv", "Thumbs.db", "desktop.ini"];

#[derive(Clone)]
pub struct File {
    /// Its path among the student's files, with slashes.
    pub name: String,
    /// Where the teacher finds it.
    pub source: String,
    pub data: Data,
}

#[derive(Clone)]
pub enum Data {
    Disk(PathBuf),
    Memory(Rc<[u8]>),
}

impl File {
    pub fn at(path: &Path) -> File {
        let name = path.file_name().unwrap_or_default().to_string_lossy().into_owned();
        File { name, source: path.display().to_string(), data: Data::Disk(path.to_owned()) }
    }

    pub fn bytes(&self) -> Result<Vec<u8>, String> {
        match &self.data {
            Data::Disk(path) => form::bytes(path),
            Data::Memory(bytes) => Ok(bytes.to_vec()),
        }
    }

    /// Empty if it cannot be read.
    pub fn text(&self) -> String {
        input_files::text(&self.bytes().unwrap_or_default())
    }
}

/// The digest of a file without its white space.
pub fn code_digest(code: &[u8]) -> Digest {
    Digest::of(&code.iter().copied().filter(|byte| !byte.is_ascii_whitespace()).collect::<Vec<_>>())
}

pub fn is_ignored(name: &str) -> bool {
    name.starts_with(['.', '~']) || name.ends_with('~') || IGNORED.contains(&name)
}
