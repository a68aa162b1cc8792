//! Reads the files of a node in JavaScript, and the runtime that it needs.

use crate::io_error::describe;
use crate::{input_files, remark, site};
use netsplit_program::javascript::RUNTIME;
use netsplit_program::{add_runtime, has_runtime, javascript};
use std::io::Read;
use std::path::Path;

/// No more of a file is read. A bundle's own limit is lower.
const MOST_BYTES: u64 = 16 << 20;

/// By its name, or by a first line that starts Node.js.
pub fn is_javascript(path: &Path, bytes: &[u8]) -> bool {
    let first_line = bytes.split(|byte| *byte == b'\n').next().unwrap_or_default().trim_ascii_end();
    javascript::is_javascript(&path.to_string_lossy()) || first_line.starts_with(b"#!") && first_line.ends_with(b"node")
}

/// The program of a main file.
pub fn bundle(main: &Path, source: Vec<u8>) -> Result<Vec<u8>, String> {
    let name = main.file_name().unwrap_or_default().to_string_lossy();
    javascript::bundle(&name, input_files::text(&source), |other| import(main, other)).map_err(|why| why.en)
}

/// The text of a file that a main file loads. It must lie below its folder or the current one: a stranger's node must not get
/// whatever it names into a run that is then saved and passed on.
fn import(main: &Path, name: &str) -> Option<String> {
    let folder = Path::new(".").join(main.parent().unwrap_or(Path::new("")));
    let path = folder.join(name).canonicalize().ok().filter(|path| path.is_file())?;
    if ![&folder, Path::new(".")].iter().flat_map(|it| it.canonicalize()).any(|it| path.starts_with(it)) {
        remark(&format!("{name} is left out. Run the command in a folder that holds all of the node's files"));
        return None;
    }
    let mut bytes = Vec::new();
    input_files::open(&path).and_then(|file| file.take(MOST_BYTES).read_to_end(&mut bytes)).ok()?;
    Some(input_files::text(&bytes))
}

/// Loads QuickJS from the site, unless that is done.
pub fn provide_runtime() -> Result<(), String> {
    if has_runtime() {
        return Ok(());
    }
    let path =
        site::release_folder().map_err(|why| format!("JavaScript needs a file of the site, but {why}"))?.join(RUNTIME);
    let unusable = |why: String| format!("JavaScript needs {}: {why}. {}", path.display(), site::how_to_get());
    input_files::add(&path);
    let runtime = std::fs::read(&path).map_err(|error| unusable(describe(&error)))?;
    if !javascript::is_current_runtime(&runtime) {
        return Err(unusable("it is of another release, or damaged".to_owned()));
    }
    add_runtime(&runtime).map_err(|_| unusable("it is damaged".to_owned()))
}
