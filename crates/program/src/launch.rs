//! What a program is started with: its environment, its arguments, and files.

use netsplit_wasi_types::Disk;
use serde::Serialize;
use std::collections::BTreeMap;

/// The revision of the tests that this release makes. Runs that name none have the first, in which `sort` and `HOME` depend
/// on words in the program's file, and the nemesis kills a node only between handlers. Up to the second, JavaScript has no
/// `stream`, and cannot load a module that the simulation lacks, and a lab stops a node that logs to standard output.
pub const REVISION: u32 = 3;
/// That of stored runs which name none.
pub const FIRST_REVISION: u32 = 1;

/// The runtime of JavaScript gets it as JSON.
#[derive(Hash, Serialize)]
pub(crate) struct Launch {
    pub revision: u32,
    pub env: Vec<(String, String)>,
    pub args: Vec<String>,
    #[serde(skip)]
    pub disk: Disk,
    /// Whether a line of standard output that is no message counts as one of standard error, instead of stopping the node.
    #[serde(skip)]
    pub tolerates_logs: bool,
}

/// A disk with these texts and their directories. Nothing if a path is empty, goes up, or is that of a directory too.
pub(crate) fn disk_with(files: BTreeMap<String, String>) -> Option<Disk> {
    let mut disk = Disk::default();
    for (path, text) in files {
        if path.split('/').any(|part| ["", ".", ".."].contains(&part)) {
            return None;
        }
        disk.directories.extend(path.match_indices('/').map(|(end, _)| path[..end].to_owned()));
        disk.files.insert(path, text.into());
    }
    // Every disk has it.
    disk.directories.remove("tmp");
    let is_directory = |path: &String| path == "tmp" || disk.directories.contains(path);
    (!disk.files.keys().any(is_directory)).then_some(disk)
}
