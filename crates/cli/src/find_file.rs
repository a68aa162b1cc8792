//! The file that `--save` of a search or of `run` names.

use crate::input::InputError;
use crate::{CommandError, output_file, saved_failure};
use netsplit_analysis::Conclusion;
use netsplit_analysis::assumptions::is_taken_over;
use netsplit_run::fault_budget::FaultBudget;
use netsplit_run::link::{decode, encode};
use netsplit_run::program::SAVED_ENDING;
use netsplit_run::{Scenario, file, open, program};
use std::path::Path;

/// The ending of the file for a run of this scenario.
pub fn ending(scenario: &Scenario) -> &'static str {
    if program::named(scenario).is_some() { SAVED_ENDING } else { ".toml" }
}

/// Refuses a file before the search begins. It is written only once there is a find.
pub fn check(path: &Path, base: &Scenario) -> Result<(), InputError> {
    let ending = ending(base);
    let why = if !path.to_string_lossy().ends_with(ending) {
        format!("this run is saved as NAME{ending}")
    } else if path.is_dir() {
        "that is a folder".to_owned()
    } else if path.parent().is_some_and(|folder| folder != Path::new("") && !folder.is_dir()) {
        "there is no such folder".to_owned()
    } else {
        return output_file::check(path).map_err(|error| InputError::Unknown(error.to_string()));
    };
    Err(InputError::Unknown(format!("--save {}: {why}", path.display())))
}

/// Writes the find of a hunt that added `only` some faults. It tolerates no others, so that a retest keeps to them.
pub fn write_within(path: &Path, find: &Scenario, link: &str, only: Option<FaultBudget>) -> Result<(), CommandError> {
    if only.is_none() {
        return write(path, find, link);
    }
    let mut tolerance = find.tolerates();
    tolerance.faults = tolerance.budget(only);
    let limited = find.clone().with_tolerance(&tolerance);
    if is_excused(&limited)? {
        return write(path, find, link);
    }
    let mut link = decode(link).map_err(InputError::from)?;
    link.scenario = link.scenario.with_tolerance(&tolerance);
    write(path, &limited, &encode(&link).map_err(InputError::from)?)
}

/// Whether a run by hand has moves beyond what it tolerates. It would not count as a failure then.
fn is_excused(find: &Scenario) -> Result<bool, InputError> {
    if !is_taken_over(find, &[]) {
        return Ok(false);
    }
    let mut session = open(find.clone())?;
    session.advance(find.until, u32::MAX);
    Ok(Conclusion::of(&*session).is_excused_by_move())
}

/// Writes a find as a scenario file, or with its program.
pub fn write(path: &Path, find: &Scenario, link: &str) -> Result<(), CommandError> {
    let bytes = match program::named(find).and_then(|named| program::program_bytes(named.digest?)) {
        Some(bytes) => program::pack(link, &bytes),
        None => file::print(find).into_bytes(),
    };
    saved_failure::replace(path, &bytes)
}
