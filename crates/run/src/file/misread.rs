//! What can be wrong with a scenario file beyond what can be wrong with any scenario.

use crate::problem::Problem;
use netsplit_query::Mistake;
use netsplit_query::words::{Misspelt, listed, quoted};
use netsplit_sim::Time;
use netsplit_sim::ratio::NotARatio;
use netsplit_sim::time::NotASpan;
use std::fmt;

/// What is wrong at a place of a scenario file: what was given, and what would be accepted.
#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
#[allow(missing_docs)] // Each message says what its fields are.
pub enum Misread {
    /// It would be wrong in any scenario.
    #[error(transparent)]
    Problem(#[from] Problem),
    #[error("the file has {bytes} bytes: {most} at most are read")]
    TooLong { bytes: usize, most: usize },
    /// In the words of the TOML reader, which are English.
    #[error("this is not TOML: {0}")]
    NotToml(String),

    #[error("a key is written like network.loss, and a value in one line")]
    NotAKey,

    // --- keys ---
    #[error("`{key}` is missing in {table}")]
    Missing { key: &'static str, table: Table },
    #[error("`{}` or `{}` is missing in {table}{}", .keys[0], .keys[1], .example.map_or("", Example::english))]
    Neither { keys: [&'static str; 2], table: Table, example: Option<Example> },
    #[error("{table} must have one of: {}", .keys.join(", "))]
    NoneOf { keys: Vec<&'static str>, table: Table },
    #[error("{table} cannot have both `{}` and `{}`: make it two", .keys[0], .keys[1])]
    Both { keys: [&'static str; 2], table: Table },
    #[error("`{key}` belongs to `{beside}`, which is missing in {table}")]
    Alone { key: String, beside: &'static str, table: Table },
    #[error("unknown key {} in {table}; {}", quoted(&.key.given), .key.advice())]
    UnknownKey { key: Misspelt, table: Table },

    // --- values ---
    #[error("`{key}` is {given}, but must be {wanted}")]
    Not { key: String, given: Given, wanted: Wanted },
    #[error("`{0}`: {1}")]
    Span(String, NotASpan),
    #[error("`{0}`: {1}")]
    Ratio(String, NotARatio),
    #[error("there is no node {}: there are {nodes}", quoted(.given))]
    NoNode { given: String, nodes: String },
    #[error("there is no node or role {}: nodes are {nodes}; roles are {}", quoted(.given), listed(.roles.iter().copied()))]
    Nobody { given: String, nodes: String, roles: Vec<&'static str> },
    #[error("there is no scenario {}{}", quoted(.given), .meant.as_ref().map(|name| format!(": did you mean {name}?")).unwrap_or_default())]
    NoScenario { given: String, meant: Option<String> },
    #[error("the last step ends the lesson: it has a text, and neither `until` nor `for`")]
    OpenEnd,
    #[error("{}\n{}", .0, .0.under(.1))]
    Condition(Mistake, String),
    #[error("there is no topology {0}, {{ random = 3 }}, {{ edges = [[\"n1\", \"n2\"]] }}")]
    NoTopology(Misspelt),
    #[error(
        "there is no such timing: write \"asynchronous\", {{ gst = \"2s\", bound = \"30ms\" }} or {{ round = \"10ms\" }}"
    )]
    NoTiming,

    // --- the timeline ---
    #[error(
        "{at} is after the end of the run, which is at {end}: write until = \"{at}\" or later at the top, or an earlier time \
         here"
    )]
    Late { at: Time, end: Time },
    #[error("{late} of the {times} times are after the end of the run, which is at {end}")]
    PartlyLate { late: u64, times: u32, end: Time },
    #[error("write heal = true, or leave the entry out")]
    HealFalse,
    #[error("name two different ends")]
    SameEnds,
    #[error("`every` and `times` belong together: `{0}` is missing")]
    HalfRepeat(&'static str),
    #[error("`every` is 0s: there must be some time between repetitions")]
    EveryZero,
    #[error("{0} stands for itself here: only the operations of a [[workload]] are filled in")]
    GapHere(&'static str),

    // --- workloads ---
    #[error("`{0}` belongs to `think`, where the next request waits for an answer")]
    NeedsThink(&'static str),
    #[error("nothing is ever asked: the first operation would come at {from}, and the last before {end}")]
    NeverAsks { from: Time, end: Time },
    #[error("{0} means nothing: {gaps}", gaps = listed(gaps().iter().map(String::as_str)))]
    StrayGap(String),
}

/// What each gap of a workload's operation is filled with.
fn gaps() -> Vec<String> {
    crate::workload::GAPS.iter().map(|(gap, meaning)| format!("{gap} is {meaning}")).collect()
}

/// Where keys stand.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Table {
    /// In the scenario itself.
    Top,
    /// Under this key.
    Under(String),
}

impl Misread {
    /// Line and column of a mistake in a script.
    pub fn place_in_script(&self) -> Option<(u32, u32)> {
        match self {
            Misread::Problem(Problem::Impossible(impossible)) => impossible.place,
            _ => None,
        }
    }
}

impl fmt::Display for Table {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Table::Top => f.write_str("the scenario"),
            Table::Under(key) => write!(f, "`{key}`"),
        }
    }
}

/// What to write where something is missing.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Example {
    /// How often clients ask.
    Rhythm,
    /// What they ask for.
    Asked,
}

impl Example {
    fn english(self) -> &'static str {
        match self {
            Example::Rhythm => {
                ": write every = \"50ms\" for an operation every 50 ms, or think = \"50ms\" for one 50 ms after each answer"
            }
            Example::Asked => {
                ": write ops = [{ ... }] with operations, or mix = { get = 1, put = 1 } for a store of keys and values"
            }
        }
    }
}

/// A value as it was given.
#[derive(Clone, PartialEq, Eq, Debug)]
#[allow(missing_docs)]
pub enum Given {
    Text(String),
    Number(String),
    Bool(bool),
    Date,
    /// With so many items.
    List(usize),
    Table,
}

impl fmt::Display for Given {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Given::Text(text) => write!(f, "the text {}", quoted(text)),
            Given::Number(number) => write!(f, "the number {number}"),
            Given::Bool(value) => write!(f, "{value}"),
            Given::Date => f.write_str("a date"),
            Given::List(items) => write!(f, "a list of {items}"),
            Given::Table => f.write_str("a table"),
        }
    }
}

/// What a value must be.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Wanted {
    /// Any text.
    Text,
    /// True or false.
    Bool,
    /// A whole number within bounds.
    Whole(String, String),
    /// A seed.
    Seed,
    /// A length of time.
    Span,
    /// A length of time that may go back.
    Offset,
    /// A length of time of which a clock can be off.
    OffsetInBounds,
    /// A share.
    Ratio,
    /// How fast a clock goes wrong.
    Drift,
    /// A list.
    List,
    /// A list of two.
    Pair(Pair),
    /// A table.
    Table,
    /// A list of tables under this key.
    Tables(String),
    /// Anything that scenarios have a place for.
    Tree,
}

impl fmt::Display for Wanted {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Wanted::Text => "a text in quotes",
            Wanted::Bool => "true or false",
            Wanted::Whole(least, most) => return write!(f, "a whole number between {least} and {most}"),
            Wanted::Seed => "a whole number, or a text with one: 7, or \"0xfedcba9876543210\"",
            Wanted::Span => "a length of time in quotes, like \"150ms\"",
            Wanted::Offset => "a length of time in quotes, with a minus sign for back, like \"-20ms\"",
            Wanted::OffsetInBounds => "at most 31 years",
            Wanted::Ratio => "a share in quotes, like \"2.5%\" or \"1/40\"",
            Wanted::Drift => "parts per million in quotes, like \"200ppm\" or \"-50ppm\"",
            Wanted::List => "a list in [ ]",
            Wanted::Pair(pair) => return write!(f, "a list of two: {}", pair.english()),
            Wanted::Table => "a table",
            Wanted::Tables(key) => return write!(f, "a list of tables: write [[{key}]] above each"),
            Wanted::Tree => "a whole number, a text, true, false, a list or a table",
        })
    }
}

/// What lists of two hold.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[allow(missing_docs)]
pub enum Pair {
    Nodes,
    Ends,
    LeastAndMost,
    MeanAndDeviation,
    LeastAndMean,
}

impl Pair {
    fn english(self) -> &'static str {
        match self {
            Pair::Nodes => "the names of the nodes",
            Pair::Ends => "the nodes at its ends, each a name or a role",
            Pair::LeastAndMost => "the least and the most",
            Pair::MeanAndDeviation => "the mean and the standard deviation",
            Pair::LeastAndMean => "the least, and the mean of what comes on top",
        }
    }
}
