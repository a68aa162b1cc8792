//! A program's file system: its disk, the rules for changing it, and the changes of this step.

use crate::abi::{CallError, CallResult, Errno};
use netsplit_wasi_types::{Disk, DiskChange, Reason};

/// The one directory below the root that always exists.
const TMP: &str = "tmp";
const MAX_PATH: usize = 1024;
/// Offsets in a [`DiskChange`] have 32 bits, and so may our pointers.
const MAX_LIMIT: u64 = 1 << 30;
/// The bytes that a recorded change takes beside its path and content.
const CHANGE_BYTES: u64 = 64;

/// The numbers are WASI's `filetype`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    Directory = 3,
    File = 4,
}

/// Where an entry stands in its directory's list, also after it is removed: directories come first, then files, then `tmp`.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Place {
    group: u8,
    pub name: String,
}

pub struct Storage {
    disk: Disk,
    limit: u64,
    changes: Vec<DiskChange>,
    /// The size of this step's changes. It has the disk's limit, or rewriting one file in a loop would fill our memory.
    changed_bytes: u64,
}

/// Joins a path to a directory. `..` at the root stays at the root, so no path leads out of the disk.
pub fn resolve(directory: &str, path: &[u8]) -> CallResult<String> {
    if directory.len() + path.len() > MAX_PATH {
        return Err(Errno::NameTooLong.into());
    }
    let path = str::from_utf8(path).ok().filter(|path| !path.contains('\0')).ok_or(Errno::IllegalBytes)?;
    let mut parts = Vec::new();
    for part in directory.split('/').chain(path.split('/')) {
        match part {
            "" | "." => {}
            ".." => drop(parts.pop()),
            name => parts.push(name),
        }
    }
    Ok(parts.join("/"))
}

/// The rest of `path`, if it is `base` itself (then the rest is empty) or lies below it.
pub fn below<'a>(base: &str, path: &'a str) -> Option<&'a str> {
    path.strip_prefix(base).filter(|rest| rest.is_empty() || rest.starts_with('/'))
}

/// The parent and the name.
fn split(path: &str) -> (&str, &str) {
    path.rsplit_once('/').unwrap_or(("", path))
}

fn is_permanent(path: &str) -> bool {
    path.is_empty() || path == TMP
}

impl Storage {
    pub fn new(disk: Disk, limit: u64) -> Self {
        Storage { disk, limit: limit.min(MAX_LIMIT), changes: Vec::new(), changed_bytes: 0 }
    }

    #[cfg(test)]
    pub fn disk(&self) -> &Disk {
        &self.disk
    }

    /// The number of this step's changes.
    pub fn change_count(&self) -> usize {
        self.changes.len()
    }

    pub fn take_changes(&mut self) -> Vec<DiskChange> {
        self.changed_bytes = 0;
        std::mem::take(&mut self.changes)
    }

    /// The number of files and directories.
    pub fn count(&self) -> u64 {
        (self.disk.files.len() + self.disk.directories.len()) as u64
    }

    pub fn kind(&self, path: &str) -> Option<Kind> {
        if is_permanent(path) || self.disk.directories.contains(path) {
            Some(Kind::Directory)
        } else {
            self.disk.files.contains_key(path).then_some(Kind::File)
        }
    }

    /// A file's bytes. Anything else has none.
    pub fn content(&self, path: &str) -> &[u8] {
        self.disk.files.get(path).map_or(&[], Vec::as_slice)
    }

    /// The entries of a directory, in order.
    pub fn list(&self, directory: &str) -> Vec<Place> {
        let directories = self.disk.directories.iter().map(|path| (0, split(path)));
        let all = directories.chain(self.disk.files.keys().map(|path| (1, split(path)))).chain([(2, split(TMP))]);
        let inside = all.filter(|(_, (parent, _))| *parent == directory);
        inside.map(|(group, (_, name))| Place { group, name: name.to_owned() }).collect()
    }

    fn paths(&self) -> impl Iterator<Item = &str> {
        self.disk.directories.iter().chain(self.disk.files.keys()).map(String::as_str)
    }

    pub fn create(&mut self, path: &str, kind: Kind) -> CallResult {
        if self.kind(path).is_some() {
            return Err(Errno::Exists.into());
        }
        self.expect(split(path).0, Kind::Directory)?;
        self.reserve(path, Disk::ENTRY_BYTES + path.len() as u64, 0)?;
        self.commit(match kind {
            Kind::Directory => DiskChange::MakeDirectory { path: path.to_owned() },
            Kind::File => DiskChange::Resize { path: path.to_owned(), length: 0 },
        })
    }

    pub fn resize(&mut self, path: &str, length: u64) -> CallResult {
        self.reserve(path, length.saturating_sub(self.content(path).len() as u64), 0)?;
        self.commit(DiskChange::Resize { path: path.to_owned(), length: length as u32 })
    }

    pub fn write(&mut self, path: &str, offset: u64, bytes: &[u8]) -> CallResult {
        if bytes.is_empty() {
            return Ok(());
        }
        let end = offset.saturating_add(bytes.len() as u64);
        self.reserve(path, end.saturating_sub(self.content(path).len() as u64), bytes.len() as u64)?;
        self.commit(DiskChange::Write { path: path.to_owned(), offset: offset as u32, bytes: bytes.to_vec() })
    }

    pub fn remove(&mut self, path: &str, kind: Kind) -> CallResult {
        self.expect_removable(path, kind)?;
        self.reserve(path, 0, 0)?;
        self.commit(DiskChange::Remove { path: path.to_owned() })
    }

    /// Moves `from` to another path, and replaces what is there.
    pub fn rename(&mut self, from: &str, to: &str) -> CallResult {
        let kind = self.kind(from).ok_or(Errno::NoEntry)?;
        self.expect(split(to).0, Kind::Directory)?;
        if is_permanent(from) || below(from, to).is_some() {
            return Err(Errno::Invalid.into());
        }
        if self.kind(to).is_some() {
            self.expect_removable(to, kind)?;
        }
        let moved: Vec<_> = self.paths().filter_map(|path| below(from, path)).map(str::len).collect();
        if moved.iter().any(|rest| to.len() + rest > MAX_PATH) {
            return Err(Errno::NameTooLong.into());
        }
        self.reserve(to, to.len().saturating_sub(from.len()) as u64 * moved.len() as u64, from.len() as u64)?;
        self.commit(DiskChange::Rename { from: from.to_owned(), to: to.to_owned() })
    }

    /// Fails unless there is something of this kind at `path`.
    pub fn expect(&self, path: &str, kind: Kind) -> CallResult {
        match self.kind(path).ok_or(Errno::NoEntry)? {
            found if found == kind => Ok(()),
            Kind::Directory => Err(Errno::IsDirectory.into()),
            Kind::File => Err(Errno::NotDirectory.into()),
        }
    }

    fn expect_removable(&self, path: &str, kind: Kind) -> CallResult {
        self.expect(path, kind)?;
        if is_permanent(path) {
            Err(Errno::Busy.into())
        } else if self.list(path).is_empty() {
            Ok(())
        } else {
            Err(Errno::NotEmpty.into())
        }
    }

    /// The bytes that count towards the limit.
    pub fn used(&self) -> u64 {
        let contents = self.disk.files.values().map(|content| content.len() as u64);
        self.paths().map(|path| Disk::ENTRY_BYTES + path.len() as u64).chain(contents).sum()
    }

    /// Makes sure that a change fits which writes `written` bytes and makes the disk grow by `growth`.
    fn reserve(&mut self, path: &str, growth: u64, written: u64) -> CallResult {
        let size = growth.max(written).saturating_add(CHANGE_BYTES + path.len() as u64);
        self.changed_bytes = self.changed_bytes.saturating_add(size);
        if self.changed_bytes > self.limit || (growth > 0 && self.used() + growth > self.limit) {
            return Err(CallError::Stop(Reason::Disk { limit: self.limit }));
        }
        Ok(())
    }

    fn commit(&mut self, change: DiskChange) -> CallResult {
        self.disk.apply(&change);
        self.changes.push(change);
        Ok(())
    }
}
