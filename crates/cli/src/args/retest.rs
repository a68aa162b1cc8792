//! The arguments of `netsplit retest`.

use clap::Args;
use netsplit_search::retest::USUAL_WORK;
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
    /// How much to search: 100 takes some seconds, and 1000 ten times as long
    #[arg(long, value_name = "N", default_value_t = USUAL_WORK, value_parser = clap::value_parser!(u32).range(1..=1_000_000))]
    pub work: u32,
    /// Keep the failing run of the fresh hunt as it was found, which is faster
    #[arg(long)]
    pub no_shrink: bool,
    /// Print a JSON object for each find, then one with the totals
    #[arg(long)]
    pub json: bool,
}
