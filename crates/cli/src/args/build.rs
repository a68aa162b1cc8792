//! The arguments of `netsplit build`.

use clap::Args;
use std::ffi::OsString;
use std::path::PathBuf;

/// The project to build, and how.
#[derive(Debug, Args)]
pub struct BuildArgs {
    /// The folder of a package or a workspace
    #[arg(default_value = ".")]
    pub folder: PathBuf,
    /// Cargo's profile; dev builds sooner and runs more slowly
    #[arg(long, value_name = "NAME", default_value = "release")]
    pub profile: String,
    /// Options for `cargo build`, such as --bin NAME or --features LIST
    #[arg(last = true)]
    pub cargo_options: Vec<OsString>,
}
