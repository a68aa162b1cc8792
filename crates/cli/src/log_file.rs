//! Recognises a log with vector clocks where a command expects another kind of file.

use netsplit_exchange::shiviz;
use std::io::Read;
use std::path::Path;

/// Says what a log is, to a command that cannot use it.
pub const IS_LOG: &str = "this is a log with vector clocks, such as `netsplit test` records of real processes. `netsplit \
    open`, `export` and `import-shiviz` take the name of such a file; `netsplit run` and `why` also do if it records a test";

/// The same for a command that needs the clients' history.
pub const NO_HISTORY: &str = "this is a log of messages, not a history of operations. A failed `netsplit test` leaves a \
    folder with history.jsonl, which `netsplit check` reads. `netsplit why` gives the verdict that a recording holds";

/// Whether the first bytes of a text are the header of a log.
pub fn begins_log(beginning: &[u8]) -> bool {
    let text = String::from_utf8_lossy(beginning);
    // A comment in a scenario file may quote a parser.
    text.starts_with('(') && shiviz::header(&text).parser.is_some()
}

/// Whether a path leads to a log. A pipe is not opened, because it can be read only once.
pub fn is_log(path: &str) -> bool {
    let mut beginning = Vec::new();
    let mut read = || std::fs::File::open(path)?.take(1_024).read_to_end(&mut beginning);
    Path::new(path).is_file() && read().is_ok() && begins_log(&beginning)
}
