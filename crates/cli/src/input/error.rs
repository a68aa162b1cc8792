//! The errors of a command's input.

use crate::io_error::describe;
use crate::programs::ProgramError;
use netsplit_analysis::vary::Invariable;
use netsplit_run::link::LinkError;
use netsplit_run::{Unplayable, file};

/// Why there is nothing to run.
#[derive(Debug, thiserror::Error)]
pub enum InputError {
    /// It is none of the things it could be.
    #[error("{0}")]
    Unknown(String),
    /// It is no file that somebody could save.
    #[error(
        "--watch needs a scenario file or a script, and {0:?} is no file. `netsplit show RUN > mine.toml` writes one"
    )]
    Unwatchable(String),
    /// The file cannot be read.
    #[error("{0}: {why}", why = describe(.1))]
    Unreadable(String, std::io::Error),
    /// The file is not text.
    #[error("{0}: this is not text (byte {1} is not UTF-8): save it as UTF-8 or UTF-16")]
    Binary(String, usize),
    /// The file is too long.
    #[error("{0} is too long: at most {1} bytes are read")]
    TooLong(String, usize),
    /// There is a mistake in the scenario file.
    #[error("{0}: {1}")]
    File(String, file::FileError),
    /// There is something wrong with the link.
    #[error("{0}")]
    Link(#[from] LinkError),
    /// Its program cannot be had.
    #[error("{0}")]
    Program(#[from] ProgramError),
    /// The protocol refuses it.
    #[error("{0}")]
    Unplayable(#[from] Unplayable),
    /// It cannot be varied so.
    #[error("{0}")]
    Invariable(#[from] Invariable),
}
