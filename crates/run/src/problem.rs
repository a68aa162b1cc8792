//! What can make a scenario impossible, as data: English words are here, and whoever shows it in another language has that
//! language's words.

use netsplit_protocols::Impossible;
use netsplit_query::words::{Misspelt, listed};
use netsplit_sim::{Span, Time};

/// What is wrong at a place of a scenario: what was given, and what would be accepted.
#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
#[allow(missing_docs)] // Each message says what its fields are.
pub enum Problem {
    #[error("there is no protocol {0}")]
    NoProtocol(Misspelt),

    // --- how much ---
    #[error("{count} entries: there can be {most} at most")]
    Entries { count: usize, most: usize },
    #[error("with this there are {count} entries: {most} at most")]
    Timeline { count: u64, most: usize },
    #[error("with this the timeline holds too much: repeat it less often")]
    HeavyTimeline,
    #[error("{count} links: {most} at most")]
    Links { count: usize, most: usize },
    #[error("{count} groups: {most} at most")]
    Groups { count: usize, most: usize },
    #[error("{count} operations altogether: {most} at most")]
    Operations { count: u64, most: u64 },
    #[error("{count} places: there are no more than {most} nodes")]
    Places { count: usize, most: u16 },
    #[error("this text is too long: {most} characters at most")]
    LongText { most: usize },
    #[error("this value is too large: {most} values and characters at most")]
    LargeValue { most: usize },

    // --- times ---
    #[error("a run of no length: write one such as 3s")]
    NoLength,
    #[error("nothing would ever move: write a length such as 50ms")]
    NoPace,
    #[error("{0} is too long: an hour (3600s) at most")]
    TooLong(Span),
    #[error("this must be longer than 0s")]
    Zero,
    #[error("from {0} to {1}: the least must come first")]
    Backwards(Span, Span),
    #[error("{at} is after the end of the run, which is at {end}")]
    AfterEnd { at: Time, end: Time },
    #[error("a drift of {given}ppm: between -{most}ppm and {most}ppm are possible")]
    Drift { given: i32, most: i32 },

    // --- nodes and links ---
    #[error("{protocol} has no part {part}")]
    NoPart { protocol: &'static str, part: Misspelt },
    #[error("{count} is too few: there must be at least {least} of part {part}")]
    TooFew { count: u16, least: u16, part: &'static str },
    #[error("{count} nodes: there must be between 1 and {most}")]
    Nodes { count: u32, most: u16 },
    #[error("there is no node number {number}: there are {count}")]
    NoNode { number: u16, count: u32 },
    #[error("no node is ever a {0}")]
    NoRole(Misspelt),
    #[error("{given} links a node: between 1 and {most} make sense")]
    Degree { given: u16, most: u16 },
    #[error("this link is already described above")]
    LinkTwice,
    #[error("a link leads from one node to another, not to itself")]
    LinkToItself,
    #[error("a link leads from one node to another that is there")]
    LinkToNobody,
    #[error("{protocol} has {count} parts")]
    Parts { protocol: &'static str, count: usize },
    #[error("a node cannot be on two sides at once")]
    TwoSides,

    // --- what is asked and expected ---
    #[error("{protocol} has no bug {bug}")]
    NoBug { protocol: &'static str, bug: Misspelt },
    #[error("{protocol} has no operation {op}")]
    NoOperation { protocol: &'static str, op: Misspelt },
    #[error(
        "an operation is written as its name with its fields, like {{ {} = {{ … }} }}; {protocol} can do {}",
        .ops.first().unwrap_or(&"name"), listed(.ops.iter().copied())
    )]
    NotAnOperation { protocol: &'static str, ops: Vec<&'static str> },
    #[error("there must be an operation to draw")]
    NothingToAsk,
    #[error("{given} keys: between 1 and {most} are possible")]
    Keys { given: u32, most: u32 },
    #[error("a skew of {0}: 0, 50, 100, 150 and 200 are possible")]
    Skew(u64),
    #[error("{protocol} has no invariant {invariant}")]
    NoInvariant { protocol: &'static str, invariant: Misspelt },
    #[error("between {least} and {most} is between nothing: least is more than most")]
    LeastIsMore { least: u16, most: u16 },

    // --- what the protocol refuses ---
    /// In the words of the reader, which are English.
    #[error("{0}")]
    Unreadable(String),
    #[error("{0}")]
    Impossible(Impossible),
    #[error("{protocol} does not understand this operation: {error}")]
    Misunderstood { protocol: &'static str, error: String },

    // --- links and branches ---
    #[error("there is no consistency model number {0}")]
    NoModel(u8),
    #[error("not a value: {0}")]
    NotAValue(String),
    #[error("branches must be numbered in the order in which they were begun")]
    BranchOrder,
    #[error("one branch leaves no other, and all others leave one")]
    BranchRoots,
    #[error("branch {0} leaves one that is not there before it")]
    BranchParent(u32),
    #[error("branch {0} has more behind it than was done, or too long a name")]
    BranchLength(u32),
    #[error("there is no branch {0}")]
    NoBranch(u32),

    /// Nothing can be done to what has happened elsewhere.
    #[error("this is the log of a real system: it can be looked at, and nothing can be done to it")]
    IsLog,
}
