//! The arguments of `netsplit grade`.

use clap::Args;
use std::num::NonZeroUsize;

/// What to grade.
#[derive(Debug, Args)]
pub struct GradeArgs {
    /// Your exercise or lab: its name, its file, or its link
    pub exercise: String,
    /// Links, scripts, JavaScript, .wasm programs, scenario files, CSV files with a name and a link in each row, or -
    #[arg(value_name = "SOLUTION", required = true)]
    pub solutions: Vec<String>,
    /// Grade with other runs than those of the page, which has the seed 0
    #[arg(long, value_name = "N", default_value_t = 0)]
    pub seed: u32,
    /// Print a table for a spreadsheet
    #[arg(long, conflicts_with = "json")]
    pub csv: bool,
    /// As JSON, one object on each line
    #[arg(long)]
    pub json: bool,
    /// Write the input's table to this file, with all its rows and columns, and the grades in new columns
    #[arg(long, value_name = "FILE", conflicts_with = "part")]
    pub table: Option<String>,
    /// With --table, put the number of passed levels into this column instead: its heading, or its number from 1
    #[arg(long, value_name = "COLUMN", requires = "table")]
    pub grade_column: Option<String>,
    /// Begin the links to failing runs with this address of the page
    #[arg(long, value_name = "ADDRESS")]
    pub site: Option<String>,
    /// The column of a CSV file that has the names: its heading, or its number from 1 (can be repeated)
    #[arg(long, value_name = "COLUMN")]
    pub name_column: Vec<String>,
    /// The column of a CSV file that has the links: its heading, or its number from 1
    #[arg(long, value_name = "COLUMN")]
    pub link_column: Option<String>,
    /// Grade only this share of the solutions; 3/16 is the third of sixteen
    #[arg(long, value_name = "PART/OF", default_value_t)]
    pub part: super::Part,
    /// Use this many threads instead of one for each core
    #[arg(long, value_name = "N")]
    pub threads: Option<NonZeroUsize>,
}
