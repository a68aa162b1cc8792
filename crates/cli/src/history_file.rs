//! Finds and opens the file of a history.

use crate::io_error::describe;
use crate::log_file;
use std::io::{BufReader, Read};
use std::path::{Path, PathBuf};

/// The files in which Jepsen or Maelstrom keeps a history, the most exact first, and that of `netsplit test`.
const HISTORIES: [&str; 4] = ["history.edn", "history.txt", "jepsen.log", "history.jsonl"];

/// Opens a history: a file, the folder of a run, or standard input.
pub fn open(file: &str) -> Result<BufReader<Box<dyn Read>>, String> {
    let from: Box<dyn Read> = match file {
        "-" => Box::new(std::io::stdin().lock()),
        _ if log_file::is_log(file) => return Err(log_file::NO_HISTORY.to_owned()),
        _ => Box::new(std::fs::File::open(history_file(Path::new(file))?).map_err(|error| describe(&error))?),
    };
    Ok(BufReader::with_capacity(1 << 16, from))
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
    let found = HISTORIES.iter().map(|name| path.join(name)).find(|file| file.is_file());
    found.ok_or_else(|| {
        format!("this folder has none of {}; name the folder of one run, such as store/latest", HISTORIES.join(", "))
    })
}
