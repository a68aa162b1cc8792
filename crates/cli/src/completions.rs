//! `netsplit completions`: prints a shell's script for completing commands and options.

use crate::args::Arguments;
use crate::{CommandError, ExitStatus};
use clap_complete::Shell;
use std::io::Write;

pub fn print(shell: Shell, out: &mut impl Write) -> Result<ExitStatus, CommandError> {
    // `generate` panics if it cannot write, as into a closed pipe.
    let mut script = Vec::new();
    clap_complete::generate(shell, &mut Arguments::described(), "netsplit", &mut script);
    out.write_all(&script)?;
    Ok(ExitStatus::Well)
}
