//! Divides a step into its effects. A kill can fall between any two.
//!
//! An effect is one call: it sends messages, changes a file, or syncs. But `writeFileSync`, `os.WriteFile` and `fs::write`
//! each make two calls, of which the first empties the file. Stored runs count the two as one effect, which lasts until the first
//! write. A kill can fall inside it too, so the points at which a file is empty are listed apart.
//!
//! A handler takes no simulated time. So the simulation runs the whole handler, and a crash then undoes every effect
//! after the first `effects`. It cannot undo a message that has left the node, and messages leave as soon as time
//! passes or another event happens.

use netsplit_wasi_types::{Call, DiskChange};
use serde::{Deserialize, Serialize};

/// How many of a step's messages, changes and syncs have happened.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub(crate) struct Progress {
    pub messages: usize,
    pub changes: usize,
    pub syncs: usize,
}

/// A call of `fsync`.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct Fsync {
    pub path: String,
    /// So many of the step's changes come before it.
    pub after: usize,
}

/// Where a kill can fall in a step.
pub(super) struct Divided {
    /// The progress after each effect.
    pub effects: Vec<Progress>,
    /// The progress wherever a file has been emptied or created, and not yet written.
    pub emptied: Vec<Progress>,
    pub syncs: Vec<Fsync>,
}

/// `message_lines` has the index of each message's line.
pub(super) fn divide(calls: Vec<Call>, message_lines: &[usize], changes: &[DiskChange]) -> Divided {
    let mut effects = Vec::new();
    let mut emptied = Vec::new();
    let mut syncs = Vec::new();
    let mut done = Progress::default();
    let mut lines = 0;
    // No effect ends before so many changes are made.
    let mut open_until = 0;
    for call in calls {
        let before = done;
        match call {
            Call::Print(count) => {
                lines += count;
                done.messages = message_lines.partition_point(|line| *line < lines);
            }
            Call::Open => {
                open_until = open_until.max(end_of_first_write(changes, done.changes));
                done.changes += 1;
            }
            Call::Change(count) => done.changes += count,
            Call::Sync(path) => {
                syncs.push(Fsync { path, after: done.changes });
                done.syncs += 1;
            }
        }
        if done == before {
            continue;
        }
        let is_inside_effect = done.changes < open_until;
        if !is_inside_effect {
            effects.push(done);
        }
        if is_inside_effect || changes[before.changes..done.changes].last().is_some_and(empties) {
            emptied.push(done);
        }
    }
    Divided { effects, emptied, syncs }
}

/// Whether a change empties a file, or creates one.
pub(crate) fn empties(change: &DiskChange) -> bool {
    matches!(change, DiskChange::Resize { length: 0, .. })
}

/// The number of changes up to the write that follows the change `opened` in its file; 0 if none does.
fn end_of_first_write(changes: &[DiskChange], opened: usize) -> usize {
    let next = (opened + 1..changes.len()).find(|at| path_of(&changes[*at]) == path_of(&changes[opened]));
    match next {
        Some(at) if matches!(changes[at], DiskChange::Write { .. }) => at + 1,
        _ => 0,
    }
}

/// The file or directory that a change is about. For a rename, that is the old name.
pub(crate) fn path_of(change: &DiskChange) -> &str {
    match change {
        DiskChange::Resize { path, .. }
        | DiskChange::Write { path, .. }
        | DiskChange::MakeDirectory { path }
        | DiskChange::Remove { path }
        | DiskChange::Rename { from: path, .. } => path,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn emptying_a_file_and_filling_it_are_one_effect_with_a_point_inside_and_a_blank_line_is_none() {
        let empty = |path: &str| DiskChange::Resize { path: path.into(), length: 0 };
        let write = DiskChange::Write { path: "a".into(), offset: 0, bytes: vec![1] };
        let changes = [empty("marker"), empty("a"), write.clone(), write];
        let calls = [Call::Print(1), Call::Open, Call::Print(2), Call::Open, Call::Change(1), Call::Change(1)];
        let Divided { effects, emptied, .. } = divide(calls.into(), &[1, 2], &changes);
        let counts = |all: &[Progress]| Vec::from_iter(all.iter().map(|it| (it.messages, it.changes)));
        assert_eq!(counts(&effects), [(0, 1), (2, 1), (2, 3), (2, 4)]);
        assert_eq!(counts(&emptied), [(0, 1), (2, 2)]);
    }
}
