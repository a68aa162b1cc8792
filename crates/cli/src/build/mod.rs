//! `netsplit build`: builds a Rust project for the simulation, even if it uses tokio.

mod cargo;
mod error;
mod tokio;

use crate::args::BuildArgs;
use crate::input::InputError;
use crate::{CommandError, ExitStatus, remark};
use error::BuildError;
use netsplit_program::blocking_calls;
use std::fs;
use std::io::Write;
use std::path::{Path, PathBuf};

/// Prints the path of each program in a line of its own. Cargo's messages go to standard error.
pub fn build(how: &BuildArgs, out: &mut impl Write) -> Result<ExitStatus, CommandError> {
    let programs = compile(how).map_err(|error| InputError::Unknown(error.to_string()))?;
    let current = std::env::current_dir().unwrap_or_default();
    for program in programs {
        let name = program.strip_prefix(&current).unwrap_or(&program).display();
        let module = fs::read(&program).map_err(|error| InputError::Unreadable(name.to_string(), error))?;
        for warning in blocking_calls(&module) {
            remark(&format!("{name} {}", warning.en));
        }
        writeln!(out, "{name}")?;
    }
    Ok(ExitStatus::Well)
}

fn compile(how: &BuildArgs) -> Result<Vec<PathBuf>, BuildError> {
    if !is_in_project(&how.folder) {
        return Err(BuildError::NoProject(how.folder.clone()));
    }
    if cargo::lacks_target(&how.folder) {
        return Err(BuildError::NoTarget);
    }
    let metadata = cargo::metadata(&how.folder)?;
    let tokios: Vec<_> = metadata.packages.iter().filter(|package| package.name == "tokio").collect();
    let copy = match tokios[..] {
        [] => None,
        [only] if only.is_published => Some(tokio::write_copy(only, &metadata.target_folder)?),
        [only] => return Err(BuildError::UnpublishedTokio(only.folder.clone())),
        // Cargo would put the copy in place of every version.
        [first, second, ..] => return Err(BuildError::SeveralTokios(first.version.clone(), second.version.clone())),
    };
    let programs = cargo::build(how, copy.as_deref())?;
    if programs.is_empty() { Err(BuildError::NoProgram) } else { Ok(programs) }
}

fn is_in_project(folder: &Path) -> bool {
    let Ok(folder) = folder.canonicalize() else { return false };
    folder.is_dir() && folder.ancestors().any(|parent| parent.join("Cargo.toml").is_file())
}
