//! The arguments of `netsplit retest`.

use clap::Args;
use std::path::PathBuf;

/// What to retest.
#[derive(Debug, Args)]
pub struct RetestArgs {
    /// Failing runs: files (.toml or .netsplit), folders of such files, links, or -
    #[arg(required = true, value_name = "FIND")]
    pub finds: Vec<String>,
    /// Save the run that fails with the changed code, as NAME.toml or NAME.netsplit; for several finds, name a folder
    #[arg(long, value_name = "PATH")]
    pub save: Option<PathBuf>,
    /// Print a JSON object for each find, then one with the totals
    #[arg(long)]
    pub json: bool,
}
