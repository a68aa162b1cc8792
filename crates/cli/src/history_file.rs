//! Finds and opens the file of a history.

use crate::io_error::describe;
use crate::{input_files, log_file};
use flate2::bufread::MultiGzDecoder;
use std::io::{BufRead, BufReader, Read};
use std::path::{Path, PathBuf};

/// The files in which Jepsen or Maelstrom keeps a history, the most exact first, and that of `netsplit test`.
const HISTORIES: [&str; 4] = ["history.edn", "history.txt", "jepsen.log", "history.jsonl"];

/// The first bytes of a file that gzip has packed.
const GZIP: [u8; 2] = [0x1f, 0x8b];
/// In bytes.
const BUFFER: usize = 1 << 16;

/// Opens a history: a file, the folder of a run, or standard input. It may be packed with gzip.
pub fn open(file: &str) -> Result<BufReader<Box<dyn Read>>, String> {
    let from: Box<dyn Read> = match file {
        "-" => Box::new(std::io::stdin().lock()),
        _ if log_file::is_log(file) => return Err(log_file::NO_HISTORY.to_owned()),
        _ => Box::new(std::fs::File::open(history_file(Path::new(file))?).map_err(|error| describe(&error))?),
    };
    let mut from = BufReader::with_capacity(BUFFER, from);
    let is_packed = from.fill_buf().map_err(|error| describe(&error))?.starts_with(&GZIP);
    let unpacked: Box<dyn Read> = if is_packed { Box::new(MultiGzDecoder::new(from)) } else { Box::new(from) };
    Ok(BufReader::with_capacity(BUFFER, Box::new(input_files::as_utf8(unpacked))))
}

/// The file itself, or the history in a run's folder.
fn history_file(path: &Path) -> Result<PathBuf, String> {
    if path.is_file() && path.ends_with("results.edn") {
        let history = path.with_file_name(HISTORIES[0]);
        return Err(format!("these are the results of a run; its history is {}", history.display()));
    }
    if !path.is_dir() {
        return Ok(path.to_owned());
    }
    let found = HISTORIES
        .iter()
        .flat_map(|name| [path.join(name), path.join(format!("{name}.gz"))])
        .find(|file| file.is_file());
    found.ok_or_else(|| {
        format!("this folder has none of {}; name the folder of one run, such as store/latest", HISTORIES.join(", "))
    })
}
