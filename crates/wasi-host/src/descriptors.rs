//! The table of a program's open files.

use crate::abi::{CallResult, Errno};
use crate::storage::{Place, below};
use crate::streams::Stream;
use std::collections::BTreeMap;

const MAX_OPEN: u64 = 256;

/// Bits of WASI's `fdflags`.
pub const APPEND: u64 = 1;
pub const NONBLOCK: u64 = 4;
pub const DSYNC: u64 = 2;
pub const SYNC: u64 = 16;

pub enum Target {
    Stdin,
    /// Takes the nanoseconds after which a read of standard input gives up, as a decimal text. Any other text means never. A read of
    /// it only waits that long. It is for the copy of tokio that `netsplit build` makes, because Rust's `std` cannot poll without unsafe code.
    StdinTimeout,
    Stream(Stream),
    /// The root that the program is given at its start is `preopened`.
    Directory {
        path: String,
        preopened: bool,
        /// The cookie and the place of the last entry that was listed whole.
        listed: Option<(u64, Place)>,
    },
    File(OpenFile),
    /// A file or directory that was removed or replaced while it was open. It can only be closed.
    Removed,
}

pub struct OpenFile {
    pub path: String,
    pub position: u64,
    pub readable: bool,
    pub writable: bool,
    /// Whether every write is synced.
    pub syncs: bool,
}

pub struct Descriptor {
    pub target: Target,
    pub flags: u64,
}

impl Descriptor {
    pub fn file(&mut self) -> CallResult<&mut OpenFile> {
        match &mut self.target {
            Target::File(file) => Ok(file),
            Target::Stdin | Target::StdinTimeout | Target::Stream(_) => Err(Errno::NotSeekable.into()),
            Target::Directory { .. } => Err(Errno::IsDirectory.into()),
            Target::Removed => Err(Errno::Stale.into()),
        }
    }

    pub fn path(&mut self) -> Option<&mut String> {
        match &mut self.target {
            Target::Directory { path, .. } | Target::File(OpenFile { path, .. }) => Some(path),
            Target::Stdin | Target::StdinTimeout | Target::Stream(_) | Target::Removed => None,
        }
    }
}

pub struct Descriptors(BTreeMap<u64, Descriptor>);

impl Default for Descriptors {
    fn default() -> Self {
        let root = Target::Directory { path: String::new(), preopened: true, listed: None };
        let targets = [Target::Stdin, Target::Stream(Stream::Stdout), Target::Stream(Stream::Stderr), root];
        Descriptors((0..).zip(targets.map(|target| Descriptor { target, flags: 0 })).collect())
    }
}

impl Descriptors {
    pub fn get(&mut self, fd: u64) -> CallResult<&mut Descriptor> {
        Ok(self.0.get_mut(&fd).ok_or(Errno::BadDescriptor)?)
    }

    /// The path of an open directory.
    pub fn directory(&mut self, fd: u64) -> CallResult<&str> {
        match &self.get(fd)?.target {
            Target::Directory { path, .. } => Ok(path),
            _ => Err(Errno::NotDirectory.into()),
        }
    }

    /// How far an open directory was listed.
    pub fn listed(&mut self, fd: u64) -> CallResult<&mut Option<(u64, Place)>> {
        match &mut self.get(fd)?.target {
            Target::Directory { listed, .. } => Ok(listed),
            _ => Err(Errno::NotDirectory.into()),
        }
    }

    /// The lowest number that is not in use.
    pub fn free(&self) -> CallResult<u64> {
        let in_use = (0..).zip(self.0.keys()).take_while(|(number, fd)| number == *fd).count() as u64;
        if in_use < MAX_OPEN { Ok(in_use) } else { Err(Errno::TooManyOpen.into()) }
    }

    pub fn insert(&mut self, fd: u64, descriptor: Descriptor) {
        self.0.insert(fd, descriptor);
    }

    pub fn close(&mut self, fd: u64) -> CallResult<Descriptor> {
        Ok(self.0.remove(&fd).ok_or(Errno::BadDescriptor)?)
    }

    pub fn note_removal(&mut self, removed: &str) {
        for descriptor in self.0.values_mut() {
            if descriptor.path().is_some_and(|path| path == removed) {
                descriptor.target = Target::Removed;
            }
        }
    }

    pub fn note_rename(&mut self, from: &str, to: &str) {
        self.note_removal(to);
        for path in self.0.values_mut().filter_map(Descriptor::path) {
            if let Some(rest) = below(from, path) {
                *path = format!("{to}{rest}");
            }
        }
    }
}
