//! The files that this command has read. [`crate::output_file`] overwrites none of them, however its path is spelt.

use encoding_rs::UTF_8;
use encoding_rs_io::DecodeReaderBytesBuilder;
use same_file::Handle;
use std::fs::File;
use std::io::{self, StdinLock};
use std::path::{Path, PathBuf};
use std::sync::{Mutex, MutexGuard, PoisonError};

#[derive(Clone, Default)]
struct Inputs {
    paths: Vec<PathBuf>,
    has_stdin: bool,
}

static INPUTS: Mutex<Inputs> = Mutex::new(Inputs { paths: Vec::new(), has_stdin: false });

fn inputs() -> MutexGuard<'static, Inputs> {
    INPUTS.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Opens an input.
pub fn open(path: &Path) -> io::Result<File> {
    add(path);
    File::open(path)
}

/// Standard input, which the shell may have opened on a file.
pub fn stdin() -> StdinLock<'static> {
    inputs().has_stdin = true;
    io::stdin().lock()
}

/// Counts a file as an input that is not opened here, such as a program that is started.
pub fn add(path: &Path) {
    let mut inputs = inputs();
    if !inputs.paths.iter().any(|known| known == path) {
        inputs.paths.push(path.to_owned());
    }
}

/// Reads files that are no inputs, such as one that is about to be replaced. No other thread may read inputs meanwhile.
pub fn uncounted<T>(read: impl FnOnce() -> T) -> T {
    let before = inputs().clone();
    let result = read();
    *inputs() = before;
    result
}

/// The name of the input that a path leads to.
pub fn name_of(path: &Path) -> Option<String> {
    // Opening a pipe would wait for its other end.
    let handle = |path: &Path| if path.is_file() { Handle::from_path(path).ok() } else { None };
    let file = handle(path)?;
    let inputs = inputs();
    if let Some(input) = inputs.paths.iter().find(|input| handle(input).as_ref() == Some(&file)) {
        return Some(input.display().to_string());
    }
    let is_stdin = inputs.has_stdin && Handle::stdin().is_ok_and(|stdin| stdin == file);
    is_stdin.then(|| "the file behind standard input".to_owned())
}

/// A file's text: UTF-8, or what its byte-order mark says. Other bytes become U+FFFD, as in a browser.
pub fn text(bytes: &[u8]) -> String {
    UTF_8.decode(bytes).0.into_owned()
}

/// The same piece by piece, but bytes that are not UTF-8 stay as they are, so that the caller can say where they stand.
pub fn as_utf8<R: std::io::Read>(from: R) -> impl std::io::Read + use<R> {
    DecodeReaderBytesBuilder::new().utf8_passthru(true).strip_bom(true).build(from)
}
