//! The arguments of `netsplit grade`.

use clap::Args;
use encoding_rs::Encoding;
use std::num::NonZeroUsize;

/// What to grade.
#[derive(Debug, Args)]
pub struct GradeArgs {
    /// Your exercise or lab: its name, its file, or its link
    pub exercise: String,
    /// Links, scripts, JavaScript, .wasm programs, scenario files, CSV files with a name and a link in each row, folders
    /// or zip files with a file or a folder for each student, or -
    #[arg(value_name = "SOLUTION", required = true)]
    pub solutions: Vec<String>,
    /// Grade with other runs than those of the page, which has the seed 0
    #[arg(long, value_name = "N", default_value_t = 0)]
    pub seed: u32,
    /// Link to each failing run as it was found. The marks are the same, and come sooner
    #[arg(long)]
    pub no_shrink: bool,
    /// Print a table for a spreadsheet
    #[arg(long, conflicts_with = "json")]
    pub csv: bool,
    /// As JSON, one object on each line
    #[arg(long)]
    pub json: bool,
    /// Write the input's table to this file, with all its rows and columns, and the grades in new columns
    #[arg(long, value_name = "FILE", conflicts_with = "part")]
    pub table: Option<String>,
    /// With --table, put the points into this column instead: its heading, or its number from 1
    #[arg(long, value_name = "COLUMN", requires = "table")]
    pub grade_column: Option<String>,
    /// With --table, add the reason and the link to the failing run to this column, which is made if there is none
    #[arg(long, value_name = "COLUMN", requires = "table")]
    pub feedback_column: Option<String>,
    /// The points of each level [default: those in the lab's file, or 1 each]
    #[arg(long, value_name = "N,...", value_delimiter = ',', value_parser = points)]
    pub points: Vec<f64>,
    /// Scale the points to this maximum [default: the one that the table names, with --table]
    #[arg(long, value_name = "N", value_parser = points)]
    pub out_of: Option<f64>,
    /// The encoding of a CSV file, such as gbk or windows-1252, if the guess is wrong
    #[arg(long, value_name = "NAME", value_parser = encoding)]
    pub encoding: Option<&'static Encoding>,
    /// Grade Python, Java and other programs as real processes. This runs students' code on this machine, with your rights
    #[arg(long)]
    pub processes: bool,
    /// With --processes, start each node with these words; {} is the student's file or folder
    #[arg(long, value_name = "WORDS", requires = "processes")]
    pub command: Option<String>,
    /// Begin the links to failing runs with this address of the page
    #[arg(long, value_name = "ADDRESS")]
    pub site: Option<String>,
    /// The column of a CSV file that has the names: its heading, or its number from 1 (can be repeated)
    #[arg(long, value_name = "COLUMN")]
    pub name_column: Vec<String>,
    /// The column of a CSV file that has the links: its heading, or its number from 1
    #[arg(long, value_name = "COLUMN")]
    pub link_column: Option<String>,
    /// With --table, the column that names each student's file or folder among the solutions. A group's rows name the same
    #[arg(long, value_name = "COLUMN", requires = "table")]
    pub file_column: Option<String>,
    /// Grade only this share of the solutions; 3/16 is the third of sixteen
    #[arg(long, value_name = "PART/OF", default_value_t)]
    pub part: super::Part,
    /// Use this many threads instead of one for each core
    #[arg(long, value_name = "N")]
    pub threads: Option<NonZeroUsize>,
}

fn points(text: &str) -> Result<f64, &'static str> {
    let points = text.trim().parse().ok().filter(|points| (0.0..=1e6).contains(points));
    points.ok_or("expected a number from 0 to 1000000, such as 10 or 2.5")
}

fn encoding(name: &str) -> Result<&'static Encoding, &'static str> {
    Encoding::for_label_no_replacement(name.as_bytes())
        .ok_or("expected a name such as gbk, big5, shift_jis, euc-kr, windows-1252 or macintosh")
}
