//! A node's files, as the changes that made them. Copying the files themselves at every write would take quadratic time
//! for a program that appends to a log.

use super::effects::{Fsync, Progress};
use super::key::Key;
use super::reaction::Reaction;
use crate::list::List;
use netsplit_wasi_types::{Disk, DiskChange};
use serde::{Serialize, Serializer};
use std::hash::{Hash, Hasher};
use std::sync::Arc;

/// An inspector shows at most so many bytes of the end of a file.
const SHOWN: usize = 400;

/// A node's files.
#[derive(Clone, Default)]
pub(crate) struct Files {
    /// What it was given, or what its latest power cut has left.
    base: Arc<Disk>,
    steps: List<(Arc<[DiskChange]>, Vec<Fsync>)>,
    /// Syncs are no part of it, because a program cannot notice them.
    key: Key,
}

/// Something that a program has done to its files.
pub(crate) enum FileOp<'a> {
    Change(&'a DiskChange),
    Sync(&'a str),
}

impl Files {
    /// Files that no power cut can lose.
    pub fn synced(disk: Disk) -> Files {
        Files { key: Key::default().then(&disk), base: disk.into(), steps: List::default() }
    }

    /// These, or the given ones if the node has never had any.
    pub fn or_given(self, given: &Disk) -> Files {
        if self.key == Key::default() && !given.files.is_empty() { Files::synced(given.clone()) } else { self }
    }

    /// Carries out a step.
    pub fn change(&mut self, reaction: &Reaction) {
        self.push(reaction.changes.clone(), reaction.syncs.clone());
    }

    /// Carries out a part of one.
    pub fn change_between(&mut self, reaction: &Reaction, from: Progress, to: Progress) {
        let mut syncs = reaction.syncs[from.syncs..to.syncs].to_vec();
        for sync in &mut syncs {
            sync.after -= from.changes;
        }
        self.push(reaction.changes[from.changes..to.changes].into(), syncs);
    }

    fn push(&mut self, changes: Arc<[DiskChange]>, syncs: Vec<Fsync>) {
        if !changes.is_empty() {
            self.key = self.key.then(&changes);
        }
        if !changes.is_empty() || !syncs.is_empty() {
            self.steps.push((changes, syncs));
        }
    }

    pub fn base(&self) -> &Disk {
        &self.base
    }

    /// All that was done to the base, in order.
    pub fn ops(&self) -> Vec<FileOp<'_>> {
        let mut ops = Vec::new();
        for (changes, syncs) in self.steps.backwards().collect::<Vec<_>>().into_iter().rev() {
            let mut done = 0;
            for Fsync { path, after } in syncs {
                ops.extend(changes[done..*after].iter().map(FileOp::Change));
                ops.push(FileOp::Sync(path));
                done = *after;
            }
            ops.extend(changes[done..].iter().map(FileOp::Change));
        }
        ops
    }

    pub fn disk(&self) -> Disk {
        let mut disk = Disk::clone(&self.base);
        for op in self.ops() {
            if let FileOp::Change(change) = op {
                disk.apply(change);
            }
        }
        disk
    }
}

impl Hash for Files {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.key.hash(state);
    }
}

/// The end of each file, by its path.
impl Serialize for Files {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_map(self.disk().files.into_iter().map(|(path, bytes)| {
            let from = bytes.len().saturating_sub(SHOWN);
            (path, format!("{}{}", if from > 0 { "…" } else { "" }, String::from_utf8_lossy(&bytes[from..])))
        }))
    }
}
