//! What `netsplit open` hands to the page.

use crate::args::NamedRun;
use crate::input::{self, InputError, LOG_ENDING};
use crate::programs::{self, ProgramError};
use crate::{CommandError, play};
use netsplit_run::program::{self, SAVED_ENDING, held};
use netsplit_run::{Link, link};
use netsplit_teaching::address::{Address, AddressError};
use std::path::Path;

/// The browser is sent to this path, and from there to the run: a link can be longer than a command line.
pub const PATH: &str = "opened";

/// No longer file is read. A recording ends a few events after it has reached the limit of a saved run.
const MOST_BYTES: u64 = programs::MOST_BYTES + (1 << 20);

/// A run, as the page opens it.
pub struct Opened {
    /// What follows the `#`.
    pub fragment: String,
    /// What no link can hold: the path that the fragment names, and the bytes there.
    pub file: Option<(String, Vec<u8>)>,
}

/// Finds out what `run` is. A mistake in a scenario, a lesson or a link is reported here, and not in the page.
pub fn read(how: &NamedRun) -> Result<Opened, CommandError> {
    if how.seed.is_some() || !how.bug.is_empty() {
        return Ok(with_program(play::fragment(how)?));
    }
    let run = how.run.as_str();
    let at = |fragment: String| Ok(Opened { fragment, file: None });
    let is_program_given = programs::given().is_some();
    let without_program = |opened: Result<Opened, CommandError>| {
        if is_program_given { Err(InputError::from(ProgramError::Unwanted(run.to_owned())).into()) } else { opened }
    };
    match Address::of_lesson(run).ok_or(()).or_else(|()| Address::parse(run).map(|(address, _)| address)) {
        // A protocol's bare name may be that of a file.
        Ok(Address::Lab(_) | Address::Scenario(_)) if run.contains('/') && !is_program_given => {
            return at(run.to_owned());
        }
        Ok(address @ (Address::Lesson(_) | Address::Puzzle(_))) if !run.contains('/') => {
            return without_program(at(address.to_string()));
        }
        Ok(Address::Course | Address::List(_)) if !Path::new(run).is_file() => {
            return without_program(at(run.to_owned()));
        }
        // These may be files, or need a program. The code below reads them, and names a mistake.
        Ok(
            Address::Lab(_)
            | Address::Scenario(_)
            | Address::Course
            | Address::List(_)
            | Address::Program
            | Address::Log
            | Address::File(_),
        ) => {}
        Ok(Address::OwnLesson(_) | Address::Notes(..) | Address::Link(_)) => {}
        Err(error @ (AddressError::Unknown { .. } | AddressError::Seed(_))) if !Path::new(run).exists() => {
            return Err(InputError::Unknown(error.to_string()).into());
        }
        Err(_) => {}
        Ok(_) => return without_program(at(run.to_owned())),
    }
    let path = Path::new(run);
    let is_file_of = |ending| run.to_lowercase().ends_with(ending) && path.is_file();
    if is_file_of(LOG_ENDING) {
        return without_program(Ok(as_file(run, LOG_ENDING, bytes_of(run)?)));
    }
    if is_file_of(SAVED_ENDING) && !is_program_given {
        let bytes = bytes_of(run)?;
        program::unpack(&bytes).map_err(|why| InputError::Unknown(format!("{run}: {}", why.en)))?;
        return Ok(as_file(run, SAVED_ENDING, bytes));
    }
    let written = run.rsplit('#').next().unwrap_or(run).trim();
    let fragment = if path.exists() || run == "-" {
        play::fragment(how)?
    } else if let Ok(sent) = link::decode(written) {
        // With its own hash, so that the page shows what its sender saw, or says that the run differs.
        let input = input::read(run)?;
        let scenario = input.scenario.clone();
        let digest = |scenario| program::named(scenario).and_then(|named| named.digest);
        if is_program_given && digest(&scenario).is_none() {
            play::fragment_of(input)?
        } else if digest(&scenario) == digest(&sent.scenario) {
            written.to_owned()
        } else {
            link::encode(&Link { scenario, ..sent }).map_err(InputError::from)?
        }
    } else if run.contains('#') && written.contains('/') {
        return without_program(at(written.to_owned())); // An address that only the page knows, such as a step of a lesson.
    } else {
        play::fragment(how)?
    };
    Ok(with_program(fragment))
}

/// If the link only names its program, the page gets both in one file.
fn with_program(fragment: String) -> Opened {
    let link = link::decode(&fragment).ok().filter(|link| held::source(&link.scenario).is_none());
    let named = link.and_then(|link| program::named(&link.scenario));
    match named.and_then(|named| Some((program::program_bytes(named.digest?)?, named.name))) {
        Some((bytes, name)) => as_file(&name, SAVED_ENDING, program::pack(&fragment, &bytes)),
        None => Opened { fragment, file: None },
    }
}

fn bytes_of(file: &str) -> Result<Vec<u8>, InputError> {
    let unreadable = |error| InputError::Unreadable(file.to_owned(), error);
    if std::fs::metadata(file).map_err(unreadable)?.len() > MOST_BYTES {
        return Err(InputError::Unknown(format!("{file} is too long: at most {} MiB can be opened", MOST_BYTES >> 20)));
    }
    std::fs::read(file).map_err(unreadable)
}

/// A file that is called like `original`, as far as an address allows.
fn as_file(original: &str, ending: &str, bytes: Vec<u8>) -> Opened {
    let stem = Path::new(original).file_stem().unwrap_or_default().to_string_lossy();
    let stem = stem.replace(|sign: char| !sign.is_ascii_alphanumeric(), "-");
    let path = format!("{PATH}/{stem}{ending}");
    Opened { fragment: format!("file/{path}"), file: Some((path, bytes)) }
}
