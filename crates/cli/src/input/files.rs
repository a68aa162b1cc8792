//! Reads a file or standard input as text, up to a bounded length.

use super::InputError;
use crate::{input_files, log_file, programs, shell};
use netsplit_program::javascript::{is_javascript, typescript_advice};
use netsplit_run::link::LONGEST_LINK;
use netsplit_run::{file, program};
use std::io::Read;
use std::path::Path;

/// What stands in a file; nothing if there is none of that name.
pub fn file_text(path: &str) -> Option<Result<String, InputError>> {
    opened(path).map(|file| text(path, file?))
}

pub(super) fn opened(path: &str) -> Option<Result<std::fs::File, InputError>> {
    let there = path.len() < 4_096 && Path::new(path).exists();
    there.then(|| input_files::open(Path::new(path)).map_err(|error| InputError::Unreadable(path.to_owned(), error)))
}

/// Says what to do with the source of a program, which people give where a run is expected.
pub(super) fn refuse_source_code(name: &str) -> Result<(), InputError> {
    const OTHER_LANGUAGES: [&str; 8] = ["py", "rb", "go", "rs", "java", "clj", "c", "cpp"];
    let path = Path::new(name);
    if name.len() >= 4_096 || !path.is_file() {
        return Ok(());
    }
    let advice = if is_javascript(name) {
        let file = shell::word(path);
        format!(
            "Make a run with `netsplit test -w WORKLOAD --simulate --bin {file} --save run.netsplit`, and give run.netsplit here"
        )
    } else if let Some(advice) = typescript_advice(name) {
        advice.en
    } else if OTHER_LANGUAGES.iter().any(|ending| path.extension().is_some_and(|own| own == *ending)) {
        "Test it with `netsplit test -w WORKLOAD --bin PROGRAM`. Searches need it as WebAssembly".to_owned()
    } else {
        return Ok(());
    };
    Err(InputError::Unknown(format!("{name} is a program, not a run. {advice}")))
}

/// The text that describes a run. Of a run that was saved with its program, that is the link, and the program is loaded.
pub(super) fn run_text(name: &str, mut from: impl Read) -> Result<String, InputError> {
    let unreadable = |error| InputError::Unreadable(name.to_owned(), error);
    let mut bytes = Vec::new();
    from.by_ref().take(1_024).read_to_end(&mut bytes).map_err(unreadable)?;
    if bytes.starts_with(programs::MAGIC) && !program::is_saved(&bytes) {
        let why = format!(
            "{name} is a program, not a run. Test it with `netsplit test -w WORKLOAD --bin FILE --save run.netsplit`, and give run.netsplit here"
        );
        return Err(InputError::Unknown(why));
    }
    if log_file::begins_log(&bytes) {
        return Err(InputError::Unknown(format!("{name}: {}", log_file::IS_LOG)));
    }
    if !program::is_saved(&bytes) {
        // A terminal would wait for a second end of input.
        let rest = if bytes.len() < 1_024 { 0 } else { u64::MAX };
        return text(name, bytes.as_slice().chain(from.take(rest)));
    }
    from.take(programs::MOST_BYTES).read_to_end(&mut bytes).map_err(unreadable)?;
    Ok(programs::unpack(name, &bytes)?)
}

fn text(name: &str, from: impl Read) -> Result<String, InputError> {
    let mut bytes = Vec::new();
    // In UTF-16, the longest text has twice the bytes.
    let most = 2 * LONGEST_LINK.max(file::LONGEST_FILE);
    let read = from.take(most as u64 + 1).read_to_end(&mut bytes);
    read.map_err(|error| InputError::Unreadable(name.to_owned(), error))?;
    if bytes.len() > most {
        return Err(InputError::TooLong(name.to_owned(), most));
    }
    let mut decoded = Vec::new();
    let read = crate::input_files::as_utf8(bytes.as_slice()).read_to_end(&mut decoded);
    read.map_err(|error| InputError::Unreadable(name.to_owned(), error))?;
    String::from_utf8(decoded).map_err(|error| InputError::Binary(name.to_owned(), error.utf8_error().valid_up_to()))
}
