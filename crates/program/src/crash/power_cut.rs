//! The files that survive a power cut.
//!
//! Names and contents reach the disk separately. Each file keeps a beginning of its writes, at least those before its last
//! `fsync`, and the last one may be torn. The changes to names are kept in one order, as by a journal, at least up to the
//! last that was synced. Syncing a directory syncs the changes in it. Syncing a file also syncs its creation, but no rename.
//!
//! POSIX allows all of this, and worse (Pillai et al.: All File Systems Are Not Created Equal, 2014).

use crate::execution::files::{FileOp, Files};
use netsplit_sim::{Dice, Seed};
use netsplit_wasi_types::{Disk, DiskChange};
use std::collections::BTreeMap;

/// A file, whatever its name.
#[derive(Default)]
struct Inode<'a> {
    first_content: &'a [u8],
    changes: Vec<&'a DiskChange>,
    /// So many of them are durable.
    synced: usize,
    /// It exists after so many changes to names.
    created: usize,
}

/// The names are kept as a [`Disk`] whose files hold the numbers of their inodes, so that it does the renaming.
#[derive(Default)]
struct FileSystem<'a> {
    inodes: Vec<Inode<'a>>,
    first_names: Disk,
    names: Disk,
    name_changes: Vec<DiskChange>,
    /// So many of them are durable.
    synced: usize,
    /// For each directory, their number up to the last one in it.
    last_in_directory: BTreeMap<&'a str, usize>,
}

/// With the seed 0, only what was synced survives.
pub(super) fn survivors(files: &Files, seed: u32) -> Disk {
    let mut system = FileSystem::new(files.base());
    for op in files.ops() {
        match op {
            FileOp::Change(change) => system.change(change),
            FileOp::Sync(path) => system.sync(path),
        }
    }
    let mut dice = (seed != 0).then(|| Dice::new(Seed(seed.into())));
    let mut disk = system.first_names;
    for change in &system.name_changes[..kept(system.synced, system.name_changes.len(), &mut dice)] {
        disk.apply(change);
    }
    for content in disk.files.values_mut() {
        *content = system.inodes[inode_number(content)].surviving_content(&mut dice);
    }
    disk
}

/// How many of some changes survive. The extremes are the likeliest.
fn kept(synced: usize, all: usize, dice: &mut Option<Dice>) -> usize {
    let Some(dice) = dice else { return synced };
    match dice.below(3) {
        0 => synced,
        1 => all,
        _ => synced + dice.below((all - synced) as u64 + 1) as usize,
    }
}

fn inode_number(entry: &[u8]) -> usize {
    usize::from_le_bytes(entry.try_into().expect("`add_inode` wrote it"))
}

impl<'a> FileSystem<'a> {
    fn new(base: &'a Disk) -> Self {
        let mut system = FileSystem::default();
        system.names.directories.clone_from(&base.directories);
        for (path, first_content) in &base.files {
            let entry = system.add_inode(path, Inode { first_content, ..Inode::default() });
            system.names.apply(&entry);
        }
        system.first_names = system.names.clone();
        system
    }

    /// Returns the change that gives it its name.
    fn add_inode(&mut self, path: &str, inode: Inode<'a>) -> DiskChange {
        let bytes = self.inodes.len().to_le_bytes().into();
        self.inodes.push(inode);
        DiskChange::Write { path: path.to_owned(), offset: 0, bytes }
    }

    fn change(&mut self, change: &'a DiskChange) {
        match change {
            DiskChange::Resize { path, .. } | DiskChange::Write { path, .. } => {
                if !self.names.files.contains_key(path) {
                    let entry =
                        self.add_inode(path, Inode { created: self.name_changes.len() + 1, ..Inode::default() });
                    self.change_names(entry, &[path]);
                }
                self.inodes[inode_number(&self.names.files[path])].changes.push(change);
            }
            DiskChange::MakeDirectory { path } | DiskChange::Remove { path } => {
                self.change_names(change.clone(), &[path])
            }
            DiskChange::Rename { from, to } => self.change_names(change.clone(), &[from, to]),
        }
    }

    fn change_names(&mut self, change: DiskChange, paths: &[&'a str]) {
        self.names.apply(&change);
        self.name_changes.push(change);
        for path in paths {
            let directory = path.rsplit_once('/').map_or("", |(directory, _)| directory);
            self.last_in_directory.insert(directory, self.name_changes.len());
        }
    }

    fn sync(&mut self, path: &str) {
        if let Some(entry) = self.names.files.get(path) {
            let inode = &mut self.inodes[inode_number(entry)];
            inode.synced = inode.changes.len();
            self.synced = self.synced.max(inode.created);
        } else if let Some(last) = self.last_in_directory.get(path) {
            self.synced = self.synced.max(*last);
        }
    }
}

impl Inode<'_> {
    fn surviving_content(&self, dice: &mut Option<Dice>) -> Vec<u8> {
        let count = kept(self.synced, self.changes.len(), dice);
        let mut content = self.first_content.to_vec();
        for (nth, change) in (1..).zip(&self.changes[..count]) {
            match change {
                DiskChange::Resize { length, .. } => content.resize(*length as usize, 0),
                DiskChange::Write { offset, bytes, .. } => {
                    let start = *offset as usize;
                    // A disk writes a sector as a whole, so only what makes the file longer is torn.
                    let overwritten = content.len().saturating_sub(start).min(bytes.len());
                    let may_tear = nth == count && nth > self.synced;
                    let length = if may_tear { kept(overwritten, bytes.len(), dice) } else { bytes.len() };
                    content.resize(content.len().max(start + length), 0);
                    content[start..][..length].copy_from_slice(&bytes[..length]);
                }
                DiskChange::MakeDirectory { .. } | DiskChange::Remove { .. } | DiskChange::Rename { .. } => {}
            }
        }
        content
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::execution::effects::Fsync;
    use crate::execution::reaction::Reaction;
    use std::collections::BTreeSet;

    /// Everything that a file can hold after these calls. At first, `a` holds "old". A dash stands for no file.
    fn outcomes(calls: &str, file: &str) -> Vec<String> {
        let mut changes = Vec::new();
        let mut syncs = Vec::new();
        for call in calls.split(", ") {
            match call.split(' ').collect::<Vec<_>>()[..] {
                ["write", path] => changes.extend([
                    DiskChange::Resize { path: path.into(), length: 0 },
                    DiskChange::Write { path: path.into(), offset: 0, bytes: "xy".into() },
                ]),
                ["rename", from, to] => changes.push(DiskChange::Rename { from: from.into(), to: to.into() }),
                ["remove", path] => changes.push(DiskChange::Remove { path: path.into() }),
                ["sync", path] => syncs.push(Fsync { path: path.trim_matches('/').into(), after: changes.len() }),
                _ => panic!("{call}"),
            }
        }
        let mut files = Files::synced(Disk { files: [("a".into(), "old".into())].into(), ..Disk::default() });
        files.change(&Reaction { changes: changes.into(), syncs, ..Reaction::default() });
        let content =
            |seed| String::from_utf8(survivors(&files, seed).files.remove(file).unwrap_or("-".into())).unwrap();
        BTreeSet::from_iter((0..500).map(content)).into_iter().collect()
    }

    #[test]
    fn a_file_is_old_empty_or_cut_short_until_it_is_synced() {
        assert_eq!(outcomes("write a", "a"), ["", "old", "x", "xy"]);
        assert_eq!(outcomes("write a, sync /", "a"), ["", "old", "x", "xy"]);
        assert_eq!(outcomes("write a, sync a", "a"), ["xy"]);
        assert_eq!(outcomes("write b", "b"), ["", "-", "x", "xy"]);
        assert_eq!(outcomes("write b, sync b", "b"), ["xy"]);
    }

    #[test]
    fn replacing_a_file_needs_both_syncs() {
        assert_eq!(outcomes("write b, rename b a, sync /", "a"), ["", "x", "xy"]);
        assert_eq!(outcomes("write b, sync b, rename b a, sync a, sync tmp", "a"), ["old", "xy"]);
        assert_eq!(outcomes("write b, sync b, rename b a, sync /", "a"), ["xy"]);
    }

    #[test]
    fn a_removed_file_can_come_back() {
        assert_eq!(outcomes("remove a", "a"), ["-", "old"]);
        assert_eq!(outcomes("remove a, sync /", "a"), ["-"]);
    }
}
