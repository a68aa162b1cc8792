//! The command's arguments.

mod build;
mod grade;
mod help;
mod practice;
mod retest;
mod serve;
mod test;
mod values;

pub use build::BuildArgs;
use clap::{Args, CommandFactory, FromArgMatches, Parser, Subcommand};
pub use grade::GradeArgs;
use netsplit_analysis::find::Pattern;
use netsplit_analysis::why::StateField;
use netsplit_histories::formats::Format;
use netsplit_histories::workload::{Promise, Workload};
use netsplit_run::fault_budget::{BudgetError, FaultBudget};
use netsplit_run::faults::POWER_CUT;
use netsplit_sim::{Span, Time};
pub use practice::PracticeArgs;
pub use retest::RetestArgs;
pub use serve::{CourseArgs, OpenArgs, ServeArgs, SiteArgs};
use std::ffi::OsString;
use std::ops::Range;
use std::path::PathBuf;
pub use test::TestArgs;
use values::{
    events, export_format, format, help, level_names, levels, minutes, model, model_names, pattern, seed, seeds,
    setting, span, time,
};

/// Runs distributed protocols on a simulated network that you can break.
#[derive(Debug, Parser)]
#[command(name = "netsplit", version, arg_required_else_help = true)]
pub struct Arguments {
    /// What to do.
    #[command(subcommand)]
    pub command: Command,
    /// The code to play in place of the run's own: a script, a WebAssembly or JavaScript file, or a scenario with its bugs
    /// and settings. A link to a WebAssembly program needs it, because it holds only that program's digest
    #[arg(long, value_name = "FILE", global = true, hide = true, display_order = 900)]
    pub program: Option<PathBuf>,
}

/// The subcommands in which `--program` acts. The others do not show it, and refuse it.
const WITH_PROGRAM: [&str; 12] =
    ["run", "link", "open", "show", "find", "export", "sweep", "hunt", "retest", "explore", "vary", "why"];

/// Clap would read `-nemesis=kill` as `-n emesis=kill`.
fn long_option_with_one_dash(words: &[OsString]) -> Option<&str> {
    let mut own = words.iter().filter_map(|word| word.to_str()).take_while(|word| *word != "--");
    own.find(|word| matches!(word.as_bytes(), [b'-', b'a'..=b'z', b'a'..=b'z', ..]))
}

/// Ends the program as clap does after a mistake.
fn refuse(why: &str) -> ! {
    clap::Error::raw(clap::error::ErrorKind::UnknownArgument, format!("{why}\n")).exit()
}

impl Arguments {
    /// The command's arguments; help and mistakes end the program here.
    pub fn read() -> Arguments {
        let command = help::with_help(Arguments::described());
        // The last step of Gossip Glomers has a typographic dash in its command, and people paste it.
        let words = std::env::args_os().map(|word| if word == "–-nemesis" { "--nemesis".into() } else { word });
        let words: Vec<_> = words.collect();
        if let Some(word) = long_option_with_one_dash(&words) {
            refuse(&format!("{word} is no option. A long one begins with two dashes, and a space follows a short one"));
        }
        let matches = command.try_get_matches_from(words).unwrap_or_else(|error| help::with_suggestion(error).exit());
        let arguments = Arguments::from_arg_matches(&matches).unwrap_or_else(|error| error.exit());
        let name = matches.subcommand_name().unwrap_or_default();
        if !WITH_PROGRAM.contains(&name) && arguments.program.is_some() {
            let advice = if name == "test" { "Name the program with --bin" } else { "Leave it out" };
            refuse(&format!("`netsplit {name}` takes no --program. {advice}"));
        }
        arguments
    }

    /// All subcommands and options.
    pub fn described() -> clap::Command {
        let mut command = Arguments::command();
        let program = command.get_arguments().find(|it| it.get_id() == "program").expect("it is declared above");
        let shown = program.clone().hide(false);
        for name in WITH_PROGRAM {
            command = command.mut_subcommand(name, |subcommand| subcommand.arg(shown.clone()));
        }
        command
    }
}

/// What the command can do.
#[derive(Debug, Subcommand)]
pub enum Command {
    /// List protocols, their scenarios and bugs, or lessons, puzzles, exercises or labs
    ///
    /// Without a name, a terminal gets a line for each protocol, and a pipe or a file gets everything.
    List {
        /// The name of a protocol, or one of the words lessons, puzzles, exercises and labs
        protocol: Option<String>,
        /// List the scenarios, and the items of the course, that answer a question, the best first
        #[arg(long, value_name = "WORDS", num_args = 1.., conflicts_with = "protocol")]
        search: Option<Vec<String>>,
        /// Print a JSON object
        #[arg(long)]
        json: bool,
    },
    /// Run a scenario and print every event, the performance and the verdict
    ///
    /// After the events comes a line `hash HEX events N time T`. Then come the measures, the expectations, the invariants, the
    /// performance, and a last line that begins with `verdict:`.
    Run(RunArgs),
    /// Print the link that opens a run or a lesson in the page
    Link(NamedRun),
    /// Show a run or a lesson in the browser
    ///
    /// It also takes `course`, the saved file of a program (.netsplit), and a log (.log). It serves the page until you press
    /// Ctrl-C. The environment variable BROWSER names another browser than the system's.
    Open(OpenArgs),
    /// Serve the page on this machine, with the files of a folder beside it
    ///
    /// Only this machine can connect. The manual is below read/.
    Serve(ServeArgs),
    /// Write the site with your files into a folder, for any web server
    ///
    /// Everybody who can open the page can read these files, so keep solutions elsewhere. Names that begin with a dot are
    /// left out. It replaces only files that it wrote itself, and warns of the mistakes that `netsplit course` finds.
    Site(SiteArgs),
    /// Check a course before you hand it out
    ///
    /// Every item must open, every step of a lesson must find the nodes that it names and finish, each first version
    /// must fail, and each of your solutions must pass. Exits with 1 if there is a mistake.
    Course(CourseArgs),
    /// Write a small course, or a node in Rust, to begin with
    #[command(subcommand)]
    New(Template),
    /// Print a script with which your shell completes commands and options
    ///
    /// For bash, add this line to ~/.bashrc: eval "$(netsplit completions bash)"
    Completions {
        /// Your shell
        shell: clap_complete::Shell,
    },
    /// Print a run as a scenario file, including what people did in it
    ///
    /// `netsplit show course` prints the file of Netsplit's course, for you to adapt.
    Show(NamedRun),
    /// Find the events that match a condition, or a pattern of messages
    ///
    /// Some conditions: 'any node.role == leader', 'event crash', 'violated', 'time > 150ms and no node.role == leader'.
    /// The manual describes all of them.
    #[command(override_usage = "netsplit find [OPTIONS] <RUN> <CONDITION|--pattern <PATTERN>>")]
    Find(FindArgs),
    /// Write a run in the format of another tool
    Export(ExportArgs),
    /// Print the events of a log with vector clocks in causal order
    ///
    /// It reads the logs that ShiViz reads, and prints a JSON object for each event.
    ImportShiviz(ImportShivizArgs),
    /// Run a scenario with many seeds, each with random faults and operations
    ///
    /// Prints a line for each seed that fails, then the totals with a link to the first failure.
    Sweep(SweepArgs),
    /// Search for a run that breaks a promise or meets a condition
    ///
    /// Each find is printed as a link to a small run. The manual describes the search and its answer.
    Hunt(HuntArgs),
    /// Check whether finds still fail after you have changed the code
    ///
    /// It follows the steps of each find with the code of --program, and searches near that run. If those runs hold, it hunts
    /// afresh. Exits with 0 if no failure is found again, and with 1 if a find fails or has no clear answer.
    #[command(override_usage = "netsplit retest [OPTIONS] <FIND>... --program <FILE>")]
    Retest(RetestArgs),
    /// Check the invariants in every state that some order of events can reach
    ///
    /// The events are messages, timeouts, requests and crashes, up to the limits. The manual says what the result means.
    Explore(ExploreArgs),
    /// Build a Rust node for the simulation, even if it uses tokio
    ///
    /// It runs `cargo build` for wasm32-wasip1, and prints the path of each program, for `netsplit test --bin`. A project with
    /// tokio gets a copy of it that needs no threads, in the target folder. Your sources and Cargo.lock stay as they are.
    Build(BuildArgs),
    /// Test a node that speaks Maelstrom's protocol, with Maelstrom's options
    ///
    /// A WebAssembly program runs on the simulated network: faster than real time, and the same for the same seed. Any other
    /// program runs as real processes in real time, and such a run cannot be repeated. The manual describes both.
    Test(Box<TestArgs>),
    /// Compare latency, availability and cost for several values of one setting
    Vary(VaryArgs),
    /// Explain why a run failed, or why a field has its value
    ///
    /// Prints the story of the failure: the contradiction, the steps that made it, and one change after which the run holds.
    Why(WhyArgs),
    /// Play a lesson by following its instructions, and print the result of each step
    ///
    /// Without a name, it lists the lessons. The manual describes how to write one.
    Lesson(LessonArgs),
    /// Print a practice problem with its answer and its link
    ///
    /// Without a kind, it lists the kinds. `netsplit open practice/worksheet` prints problems with their figures.
    Practice(PracticeArgs),
    /// Grade solutions of an exercise or a lab, and print the level that each has passed
    ///
    /// Only the script or the program is taken from a solution. Exits with 0 if all pass every level, 1 if not, and 2 if an argument cannot
    /// be read.
    Grade(Box<GradeArgs>),
    /// Check whether client histories in files satisfy a consistency model
    ///
    /// Prints a line for each file and level, separated by tabs: `PATH LEVEL true|false|unknown MILLISECONDS`.
    /// The manual describes the files.
    Check(CheckArgs),
    /// Measure how many seeds it takes to find each known bug, as a Markdown table
    Bugs {
        /// Only the bugs of these protocols, or these bugs, such as raft/vote-not-durable
        names: Vec<String>,
        /// The range of seeds; 0..1000 means 0 to 999
        #[arg(long, value_name = "FROM..TO", value_parser = seeds, default_value = "0..5000")]
        seeds: Range<u64>,
        /// Print a JSON object for each bug
        #[arg(long)]
        json: bool,
    },
}

/// What `netsplit new` can write.
#[derive(Debug, Subcommand)]
pub enum Template {
    /// A lesson, an exercise, a lab, and a workflow that publishes them on GitHub Pages
    Course {
        /// The folder to write to. None of its files is overwritten
        folder: PathBuf,
    },
    /// A node in Rust with one bug, and a `cargo test` that hunts for bugs and retests its finds
    Node {
        /// The folder to write to. None of its files is overwritten
        folder: PathBuf,
    },
}

/// A run, and what to change in it.
#[derive(Debug, Args)]
pub struct NamedRun {
    /// The name of a scenario, a scenario file, a link, or -
    pub run: String,
    /// Use another seed
    #[arg(long, value_parser = seed, allow_hyphen_values = true)]
    pub seed: Option<u64>,
    /// Switch on a known bug from `netsplit list PROTOCOL` (can be repeated)
    #[arg(long, value_name = "NAME")]
    pub bug: Vec<String>,
}

/// How to run.
#[derive(Debug, Args)]
pub struct RunArgs {
    /// The name of a scenario, a scenario file, a link, or -
    pub run: String,
    /// Use another seed
    #[arg(long, value_parser = seed, allow_hyphen_values = true)]
    pub seed: Option<u64>,
    /// End at another time, such as 1500ms or 10s
    #[arg(long, value_name = "TIME", value_parser = time)]
    pub until: Option<Time>,
    /// Switch on a known bug from `netsplit list PROTOCOL` (can be repeated)
    #[arg(long, value_name = "NAME")]
    pub bug: Vec<String>,
    /// As JSON, one object on each line
    #[arg(long, conflicts_with = "quiet")]
    pub json: bool,
    /// Print only the summary
    #[arg(long)]
    pub quiet: bool,
    /// Print the bodies of messages, too
    #[arg(long, conflicts_with_all = ["quiet", "measures"])]
    pub bodies: bool,
    /// Print only the performance, with all its figures, in this form
    #[arg(long, value_name = "FORM", conflicts_with_all = ["quiet", "json"])]
    pub measures: Option<OutputForm>,
    /// The deadline within which a request counts as answered in time
    #[arg(long, value_name = "TIME", value_parser = span, default_value = "1s")]
    pub limit: Span,
    /// Play again whenever the file or its script is saved, until Ctrl-C
    #[arg(long)]
    pub watch: bool,
    /// Save the run as NAME.toml, or with its program as NAME.netsplit
    #[arg(long, value_name = "FILE", conflicts_with = "watch")]
    pub save: Option<PathBuf>,
}

/// What to explain.
#[derive(Debug, Args)]
#[command(group(clap::ArgGroup::new("subject").args(["field", "violation"])))]
pub struct WhyArgs {
    /// The name of a scenario, a scenario file, a link, or -
    pub run: String,
    /// Use another seed
    #[arg(long, value_parser = seed, allow_hyphen_values = true)]
    pub seed: Option<u64>,
    /// The node that has the field, such as n1
    #[arg(long, value_name = "NAME", requires = "field")]
    pub node: Option<String>,
    /// The field to explain, such as volatile.role or durable.log[3].term
    #[arg(long, value_name = "FIELD", requires = "node")]
    pub field: Option<StateField>,
    /// Explain the value right after this event instead of at the end
    #[arg(long, value_name = "EVENT", requires = "field")]
    pub at: Option<u32>,
    /// How many steps to go back from the write
    #[arg(long, value_name = "STEPS", default_value = "3", requires = "field")]
    pub back: u32,
    /// The violated invariant or consistency model to explain; without a name, the first failure
    #[arg(long, value_name = "NAME", num_args = 0..=1, default_missing_value = "")]
    pub violation: Option<String>,
    /// Tell the failure in a few notes, and say where the script's change against this script, scenario or name acts
    #[arg(long, value_name = "ORIGINAL", conflicts_with = "field")]
    pub against: Option<String>,
    /// Show about this many steps of a failure, and fold the others [default: all that it needs]
    #[arg(long, value_name = "N", conflicts_with = "field")]
    pub steps: Option<usize>,
    /// Print the story as a sequence diagram
    #[arg(long, value_name = "FORMAT", conflicts_with_all = ["field", "all"])]
    pub to: Option<StoryFormat>,
    /// Print the story as JSON, with its folded steps
    #[arg(long, conflicts_with_all = ["field", "all", "to"])]
    pub json: bool,
    /// Also list all needed events in detail. For a failure, open all folds, and link the run that holds
    #[arg(long)]
    pub all: bool,
    /// Switch on a known bug from `netsplit list PROTOCOL` (can be repeated)
    #[arg(long, value_name = "NAME")]
    pub bug: Vec<String>,
}

/// A format of `why --to`.
#[derive(Clone, Copy, PartialEq, Eq, Debug, clap::ValueEnum)]
pub enum StoryFormat {
    /// A picture
    Svg,
    /// Text for a `mermaid` block in Markdown
    Mermaid,
}

/// What to find.
#[derive(Debug, Args)]
#[command(group(clap::ArgGroup::new("what").required(true).args(["condition", "pattern"])))]
pub struct FindArgs {
    /// The name of a scenario, a scenario file, a link, or -
    pub run: String,
    /// A condition, such as 'any node.role == leader', 'event crash' or 'violated'
    #[arg(value_name = "CONDITION", allow_hyphen_values = true)]
    pub condition: Option<String>,
    /// A pattern of messages: broadcast, exchange, chain, overtaking, gathering or again
    #[arg(long, value_name = "PATTERN", value_parser = pattern)]
    pub pattern: Option<Pattern>,
    /// At least this many receivers, senders or messages in a row
    #[arg(long, value_name = "N", requires = "pattern")]
    pub least: Option<u32>,
    /// Only with messages of this type
    #[arg(long = "type", value_name = "TYPE", requires = "pattern")]
    pub kind: Option<String>,
    /// Use another seed
    #[arg(long, value_parser = seed, allow_hyphen_values = true)]
    pub seed: Option<u64>,
    /// End at another time, such as 1500ms or 10s
    #[arg(long, value_name = "TIME", value_parser = time)]
    pub until: Option<Time>,
    /// Switch on a known bug from `netsplit list PROTOCOL` (can be repeated)
    #[arg(long, value_name = "NAME")]
    pub bug: Vec<String>,
    /// As JSON, one object on each line
    #[arg(long)]
    pub json: bool,
}

/// How numbers are written.
#[derive(Clone, Copy, PartialEq, Eq, Debug, clap::ValueEnum)]
pub enum OutputForm {
    /// A table for people
    Table,
    /// Comma-separated values: times in seconds, shares of one
    Csv,
    /// JSON: times in nanoseconds, shares in millionths
    Json,
}

/// How to export.
#[derive(Debug, Args)]
pub struct ExportArgs {
    /// The name of a scenario, a scenario file, a link, or -
    pub run: String,
    /// The format
    #[arg(long, value_name = "FORMAT", value_parser = export_format())]
    pub to: netsplit_exchange::ExportFormat,
    /// Write to this file instead of standard output
    #[arg(short, long, value_name = "FILE")]
    pub output: Option<std::path::PathBuf>,
    /// Use another seed
    #[arg(long, value_parser = seed, allow_hyphen_values = true)]
    pub seed: Option<u64>,
    /// End at another time, such as 1500ms or 10s
    #[arg(long, value_name = "TIME", value_parser = time)]
    pub until: Option<Time>,
    /// Switch on a known bug from `netsplit list PROTOCOL` (can be repeated)
    #[arg(long, value_name = "NAME")]
    pub bug: Vec<String>,
    /// Only this range of events; 0..500 means 0 to 499
    #[arg(long, value_name = "FROM..TO", value_parser = events)]
    pub events: Option<Range<u32>>,
    /// Write the bodies of messages, too; for jsonl, mermaid, perfetto and shiviz
    #[arg(long)]
    pub bodies: bool,
}

/// How to import.
#[derive(Debug, Args)]
pub struct ImportShivizArgs {
    /// A log, or -
    pub log: String,
    /// A regular expression with the groups event, host and clock; by default, the log's first line if it is one, otherwise
    /// ShiViz's or GoVector's, whichever fits the whole log
    #[arg(long, value_name = "RE", allow_hyphen_values = true)]
    pub parser: Option<String>,
    /// A regular expression for what separates executions; its group trace names the next one
    #[arg(long, value_name = "RE", allow_hyphen_values = true)]
    pub delimiter: Option<String>,
    /// Print one object for each execution, with its numbers of events, hosts and causal edges between hosts
    #[arg(long)]
    pub summary: bool,
}

/// How to sweep.
#[derive(Debug, Args)]
pub struct SweepArgs {
    /// The name of a scenario, a scenario file, a link, or -
    pub run: String,
    /// The range of seeds; 0..1000 means 0 to 999
    #[arg(long, value_name = "FROM..TO", value_parser = seeds)]
    pub seeds: Range<u64>,
    /// Switch on a known bug from `netsplit list PROTOCOL` (can be repeated)
    #[arg(long, value_name = "NAME")]
    pub bug: Vec<String>,
    /// Keep the scenario's own timeline and clients, and change only the seed
    #[arg(long)]
    pub as_written: bool,
    /// Add only these faults to a run: crash=2,lost is up to two crashes and any number of dropped messages
    #[arg(long, value_name = "KIND[=N],...", conflicts_with = "as_written")]
    pub only: Option<Only>,
    /// As JSON: an object for each seed that failed, then one with the totals
    #[arg(long)]
    pub json: bool,
    /// Use this many threads instead of one for each core
    #[arg(long, value_name = "N")]
    pub threads: Option<std::num::NonZeroUsize>,
    /// Stop at the first seed that fails
    #[arg(long)]
    pub first: bool,
    /// Save the first failure as NAME.toml, or with its program as NAME.netsplit
    #[arg(long, value_name = "FILE")]
    pub save: Option<PathBuf>,
    /// Keep each failing run as it was found, which is faster
    #[arg(long)]
    pub no_shrink: bool,
}

/// How to hunt.
#[derive(Debug, Args)]
pub struct HuntArgs {
    /// The name of a scenario, a scenario file, a link, or -
    #[arg(required_unless_present = "merge")]
    pub run: Option<String>,
    /// End after this time, such as 5m; 0s searches until Ctrl-C. Without it, a hunt searches for 60s, and shrinks its first find to the end
    #[arg(long = "for", value_name = "TIME", value_parser = minutes)]
    pub time: Option<Span>,
    /// End after N runs; with the same --threads, they are the same on every machine. Only a --for that is given stops it sooner
    #[arg(long, value_name = "N")]
    pub runs: Option<std::num::NonZeroU64>,
    /// Try every fault at every point, in all combinations of up to N (1 to 8), and then end; only a --for that is given stops it sooner
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u8).range(1..=8))]
    pub faults: Option<u8>,
    /// Play other runs than with the usual seed
    #[arg(long, value_name = "N", default_value_t = 0)]
    pub seed: u64,
    /// Search for this condition, as `netsplit find` takes it, instead of a broken promise
    #[arg(long, value_name = "CONDITION", allow_hyphen_values = true)]
    pub find: Option<String>,
    /// Switch on a known bug from `netsplit list PROTOCOL` (can be repeated)
    #[arg(long, value_name = "NAME")]
    pub bug: Vec<String>,
    /// Add only these faults to a run: crash=2,lost is up to two crashes and any number of dropped messages
    #[arg(long, value_name = "KIND[=N],...")]
    pub only: Option<Only>,
    #[command(flatten)]
    pub checks: test::CheckOptions,
    /// Stop at the first find, once it is shrunk
    #[arg(long)]
    pub first: bool,
    /// Save the first find as NAME.toml, or with its program as NAME.netsplit
    #[arg(long, value_name = "FILE")]
    pub save: Option<PathBuf>,
    /// Keep each failing run as it was found, which is faster
    #[arg(long)]
    pub no_shrink: bool,
    /// Print a JSON object for each find, then one with the totals
    #[arg(long)]
    pub json: bool,
    /// Play only this share of the runs; 3/16 is the third of sixteen
    #[arg(long, value_name = "PART/OF", default_value_t = Part::default())]
    pub part: Part,
    /// Use this many threads instead of one for each core
    #[arg(long, value_name = "N")]
    pub threads: Option<std::num::NonZeroUsize>,
    /// Add up what several shares wrote with --json, instead of searching
    #[arg(long, value_name = "FILE", num_args = 1.., conflicts_with_all = ["run", "bug", "part", "threads", "first", "faults", "runs", "seed"])]
    pub merge: Vec<String>,
}

impl HuntArgs {
    /// How long, if there is an end.
    pub fn duration(&self) -> Option<std::time::Duration> {
        let usual = if self.faults.is_some() || self.runs.is_some() { Span::ZERO } else { Span::secs(60) };
        let time = self.time.unwrap_or(usual);
        (time != Span::ZERO).then(|| std::time::Duration::from_nanos(time.0))
    }
}

/// The value of `--only`.
#[derive(Clone, Copy, Debug)]
pub struct Only {
    pub budget: FaultBudget,
    /// A budget counts power cuts as crashes, but not every run has them.
    pub names_power_cuts: bool,
}

impl std::str::FromStr for Only {
    type Err = BudgetError;
    fn from_str(text: &str) -> Result<Only, BudgetError> {
        let names_power_cuts = text.split([',', '=']).any(|name| name.trim() == POWER_CUT);
        Ok(Only { budget: text.parse()?, names_power_cuts })
    }
}

/// A share of the work.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Part {
    /// Which, from 1 on.
    pub part: u64,
    /// Of so many.
    pub of: u64,
}

impl Default for Part {
    fn default() -> Part {
        Part { part: 1, of: 1 }
    }
}

impl std::fmt::Display for Part {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{}/{}", self.part, self.of)
    }
}

impl std::str::FromStr for Part {
    type Err = &'static str;
    fn from_str(text: &str) -> Result<Part, &'static str> {
        let numbers = text.split_once('/').and_then(|(part, of)| Some((part.parse().ok()?, of.parse().ok()?)));
        let part = numbers.map(|(part, of)| Part { part, of }).filter(|it| (1..=it.of).contains(&it.part));
        part.ok_or("a part is written as 3/16: the third of sixteen")
    }
}

/// How to explore.
#[derive(Debug, Args)]
pub struct ExploreArgs {
    /// The name of a scenario, a scenario file, a link, or -
    pub run: String,
    /// The most client requests
    #[arg(long, value_name = "N", default_value_t = 1)]
    pub requests: u8,
    /// The most crashes, each with a restart
    #[arg(long, value_name = "N", default_value_t = 0)]
    pub crashes: u8,
    /// The most timers that expire
    #[arg(long, value_name = "N", default_value_t = 2)]
    pub timeouts: u8,
    /// The most steps: events that change a process or use up a limit
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u32).range(1..))]
    pub depth: Option<u32>,
    /// Go on only from states in which this holds, such as 'all node.round <= 3'
    #[arg(long = "while", value_name = "CONDITION")]
    pub constraint: Option<String>,
    /// Send only the requests of the scenario's timeline, in their order, instead of every request
    #[arg(long)]
    pub timeline_requests: bool,
    /// Stop before the command takes more than this many MiB of memory
    #[arg(long, value_name = "MIB", default_value_t = 2_048)]
    pub memory: usize,
    /// Switch on a known bug from `netsplit list PROTOCOL` (can be repeated)
    #[arg(long, value_name = "NAME")]
    pub bug: Vec<String>,
    /// Save the find as NAME.toml
    #[arg(long, value_name = "FILE")]
    pub save: Option<PathBuf>,
    /// Print a JSON object
    #[arg(long)]
    pub json: bool,
    /// Use this many threads instead of one for each core
    #[arg(long, value_name = "N")]
    pub threads: Option<std::num::NonZeroUsize>,
}

/// How to vary.
#[derive(Debug, Args)]
pub struct VaryArgs {
    /// Names of scenarios, scenario files or links; each is a line in the plots
    #[arg(required = true, value_name = "RUN")]
    pub runs: Vec<String>,
    /// A key of the scenario file and its values, such as nodes.server=3,5,7 or network.latency=1ms,10ms,100ms
    #[arg(long, value_name = "KEY=VALUES", value_parser = setting)]
    pub set: (String, String),
    /// The range of seeds; 0..1000 means 0 to 999
    #[arg(long, value_name = "FROM..TO", value_parser = seeds, default_value = "0..20")]
    pub seeds: Range<u64>,
    /// Only this figure (can be repeated), such as latency-p95 or leaderless
    #[arg(long, value_name = "NAME")]
    pub figure: Vec<String>,
    /// The form of the output; CSV and JSON always have all figures
    #[arg(long, value_name = "FORM", value_enum, default_value_t = OutputForm::Table)]
    pub form: OutputForm,
    /// The same as --form json
    #[arg(long, conflicts_with = "form")]
    pub json: bool,
    /// Switch on a known bug from `netsplit list PROTOCOL` (can be repeated)
    #[arg(long, value_name = "NAME")]
    pub bug: Vec<String>,
    /// Also write plots of the figures into this file
    #[arg(long, value_name = "FILE")]
    pub svg: Option<PathBuf>,
    /// The deadline within which a request counts as answered in time
    #[arg(long, value_name = "TIME", value_parser = span, default_value = "1s")]
    pub limit: Span,
    /// Use this many threads instead of one for each core
    #[arg(long, value_name = "N")]
    pub threads: Option<std::num::NonZeroUsize>,
}

/// Which lesson to play.
#[derive(Debug, Args)]
pub struct LessonArgs {
    /// The name of a lesson, a puzzle or a scenario with notes, its file, or its link
    pub lesson: Option<String>,
    /// Print the Chinese texts
    #[arg(long)]
    pub chinese: bool,
    /// Print only the mistakes, as a JSON object
    #[arg(long)]
    pub json: bool,
}

/// How to judge histories.
#[derive(Debug, Args)]
pub struct CheckArgs {
    /// The kind of object that the clients used, or Maelstrom's workload
    #[arg(long, value_name = "MODEL", value_parser = model,
        help = help(&model_names()) + ". Without it, the command says which of them fit the files")]
    pub model: Option<Workload>,
    /// The consistency model or isolation level
    #[arg(long, value_name = "LEVEL", value_parser = levels, default_value = "usual", help = help(&level_names()))]
    pub level: Levels,
    /// The format of the files: auto, jepsen (log), edn (Jepsen history) or jsonl (JSON, in lines or an array)
    #[arg(long, value_name = "FORMAT", value_parser = format, default_value = "auto")]
    pub format: FormatArgument,
    /// The value that every register or key has at first, if it is not nil
    #[arg(long, value_name = "VALUE", allow_hyphen_values = true)]
    pub initial: Option<String>,
    /// Print the evidence for each verdict
    #[arg(long)]
    pub explain: bool,
    /// Print a JSON object for each file and level
    #[arg(long)]
    pub json: bool,
    /// Give up after this many steps
    #[arg(long, value_name = "N", default_value_t = netsplit_run::program::maelstrom::BUDGET.steps)]
    pub steps: u64,
    /// Give up when this many MiB of memory are used [default: 1024 beside the history itself]
    #[arg(long, value_name = "MIB")]
    pub memory: Option<usize>,
    /// The files with histories, the folders of Jepsen or Maelstrom runs, or - for standard input
    #[arg(value_name = "FILE", required = true)]
    pub files: Vec<String>,
}

/// What a history is held to.
#[derive(Clone, Copy, Debug)]
pub enum Levels {
    /// What the model promises: for most, linearizability.
    Usual,
    /// This.
    One(Promise),
    /// All that there are.
    All,
}

/// A format, or whichever it looks like.
pub type FormatArgument = Option<Format>;
