//! The arguments of `netsplit test`. Their names, units and defaults are Maelstrom's, so that its commands work unchanged.

use super::values::seed;
use clap::Args;
use netsplit_program::{Checks, Rules};
use netsplit_run::faults::POWER_CUT;
use netsplit_run::program::maelstrom::{
    BUDGET, Consistency, Test, Topology, Workload, workload_choices, workload_name,
};
use netsplit_run::program::{Additions, LatencyDist, Nemesis, Options, read_nemesis};
use netsplit_sim::Span;
use std::ffi::OsString;
use std::num::NonZeroU32;
use std::path::PathBuf;

const SECOND: f64 = 1e6;
const MILLISECOND: f64 = 1e3;

/// What to test, and how. Times are in microseconds.
#[derive(Debug, Args)]
#[command(args_override_self = true, allow_negative_numbers = true)]
pub struct TestArgs {
    /// The node: a WebAssembly file, which is simulated, or any other program, which runs in real time
    #[arg(long, value_name = "FILE")]
    pub bin: PathBuf,
    /// Simulate a node in JavaScript, too: faster than real time, and the same for the same seed
    #[arg(long)]
    pub simulate: bool,
    #[arg(short, long, value_name = "NAME", value_parser = workload, default_value = "lin-kv",
        help = format!("What the clients ask for: {}", workload_names().join(", ")))]
    workload: WorkloadChoice,
    /// The number of nodes [default: 5]
    #[arg(long, value_name = "N", value_parser = count)]
    node_count: Option<u32>,
    /// A name for each node, in place of --node-count. They are only counted: nodes are called n0, n1 and so on
    #[arg(short, long, alias = "node", value_name = "NAME,...", value_delimiter = ',')]
    nodes: Vec<String>,
    /// How long the clients send requests
    #[arg(long, value_name = "SECONDS", value_parser = seconds, default_value = "60")]
    time_limit: u64,
    /// Requests per second, of all clients together
    #[arg(long, value_name = "N", value_parser = rate, default_value = "5")]
    rate: f64,
    /// The number of clients; 2n means two for each node
    #[arg(long, value_name = "N", value_parser = concurrency, default_value = "1n")]
    concurrency: Concurrency,
    /// The mean latency between nodes
    #[arg(long, value_name = "MILLISECONDS", value_parser = milliseconds, default_value = "0")]
    latency: u64,
    #[arg(long, value_name = "NAME", value_parser = latency_dist, default_value = "constant",
        help = format!("The distribution of latencies: {}", LatencyDist::ALL.map(LatencyDist::name).join(", ")))]
    latency_dist: LatencyDist,
    #[arg(long, value_name = "FAULT,...", value_parser = nemesis, value_delimiter = ',',
        help = format!("The faults to inject: {}. A power cut is a kill that also loses what was not synced", fault_names().join(", ")))]
    nemesis: Vec<Fault>,
    /// The mean time until a fault begins or ends
    #[arg(long, value_name = "SECONDS", value_parser = seconds, default_value = "10")]
    nemesis_interval: u64,
    /// The time without faults before the final reads
    #[arg(long, value_name = "SECONDS", value_parser = seconds, default_value = "10")]
    recovery: u64,
    #[arg(long, value_name = "NAME", value_parser = topology, default_value = "grid",
        help = format!("The neighbours that broadcast suggests: {}", Topology::ALL.map(Topology::name).join(", ")))]
    topology: Topology,
    /// The share of requests that must succeed: total, or a number from 0 to 1
    #[arg(long, value_name = "SHARE", value_parser = availability)]
    availability: Option<u32>,
    /// The isolation levels that transactions must keep
    #[arg(long, value_name = "MODEL,...", value_parser = consistency, default_value = "strict-serializable")]
    consistency_models: Consistency,
    /// The number of keys that are in use at a time
    #[arg(long, value_name = "N", value_parser = count)]
    key_count: Option<u32>,
    /// The most reads and writes in a transaction
    #[arg(long, value_name = "N", value_parser = count, default_value = "4")]
    max_txn_length: u32,
    /// The most writes to one key
    #[arg(long, value_name = "N", value_parser = count, default_value = "16")]
    max_writes_per_key: u32,
    /// Ask more than Maelstrom does: use values that cannot be guessed, judge early reads, and kill simulated nodes in the middle of a handler
    #[arg(long)]
    thorough: bool,
    /// Ask more than --thorough does: send awkward texts and equal values, and judge error codes and other details of answers
    #[arg(long)]
    strict: bool,
    /// End the requests at this time, while the faults go on until the time limit
    #[arg(long, value_name = "SECONDS", value_parser = seconds)]
    requests_until: Option<u64>,
    /// How long a node may take to answer init [default: 10]
    #[arg(long, value_name = "SECONDS", value_parser = seconds)]
    init_timeout: Option<u64>,
    #[arg(long, value_name = "N",
        help = format!("Give up judging the history after this many steps [default: {}]", BUDGET.steps))]
    steps: Option<u64>,
    /// Give the nodes an environment variable; without a value, the one that it has here. Links and saved runs hold it
    #[arg(long, value_name = "NAME[=VALUE]", value_parser = variable)]
    pub env: Vec<(String, String)>,
    /// Put a copy of a text file beside each simulated node. Links and saved runs hold it
    #[arg(long, value_name = "[NAME=]FILE")]
    pub file: Vec<String>,
    #[command(flatten)]
    pub checks: CheckOptions,
    /// The most instructions that a simulated node may run without waiting [default: 2e9]
    #[arg(long, value_name = "N", value_parser = instructions)]
    instruction_limit: Option<u64>,
    /// Print what the nodes write to standard error
    #[arg(long)]
    pub log_stderr: bool,
    /// Print each message when it is sent
    #[arg(long)]
    pub log_net_send: bool,
    /// Print each message when it arrives
    #[arg(long)]
    pub log_net_recv: bool,
    /// The seed of requests, faults and latencies
    #[arg(long, value_parser = seed)]
    seed: Option<u64>,
    /// Run so many tests, each with the next seed, and stop at the first that fails
    #[arg(long, value_name = "N", default_value = "1")]
    pub test_count: NonZeroU32,
    /// Save the run in this file, which the page opens: NAME.netsplit with a simulated program, or else NAME.log
    #[arg(long, value_name = "FILE")]
    pub save: Option<PathBuf>,
    /// Print a JSON object for each test
    #[arg(long)]
    pub json: bool,
    /// Words that belong to no option. They are refused, with better advice than clap's.
    #[arg(hide = true)]
    stray: Vec<OsString>,
    /// Arguments for the program
    #[arg(value_name = "ARGUMENT", last = true)]
    pub arguments: Vec<OsString>,
}

impl TestArgs {
    /// Refuses slips that would run a weaker test than was meant.
    pub fn check(&self) -> Result<(), String> {
        if let Some(word) = self.stray.first() {
            return Err(format!(
                "{word:?} belongs to no option. Join an option's values with commas, as in --nemesis partition,kill, \
                 and put -- before arguments for the program"
            ));
        }
        if let [name] = &self.nodes[..]
            && let Ok(number @ (0 | 2..)) = name.trim().parse::<u64>()
        {
            return Err(format!("--nodes takes names. For {number} nodes, write --node-count {number}"));
        }
        Ok(())
    }

    /// The options of the first test. Their bounds are not checked yet.
    pub fn options(&self) -> Options {
        let mut test = Test::new(Workload::Echo);
        test.workload = self.workload;
        let named = self.nodes.iter().filter(|name| !name.trim().is_empty()).count() as u32;
        test.nodes = self.node_count.unwrap_or(if self.nodes.is_empty() { test.nodes } else { named });
        test.concurrency = match self.concurrency {
            // Its timer ends the test.
            _ if test.workload.is_none() => 1,
            Concurrency::InAll(clients) => clients,
            Concurrency::PerNode(clients) => clients.saturating_mul(test.nodes),
        };
        test.period = (self.rate > 0.0).then(|| (SECOND / self.rate).round() as u64);
        (test.time_limit, test.latency, test.recovery) = (self.time_limit, self.latency, self.recovery);
        (test.topology, test.availability) = (self.topology, self.availability);
        (test.consistency, test.key_count) = (self.consistency_models, self.key_count);
        (test.max_txn_length, test.max_writes_per_key) = (self.max_txn_length, self.max_writes_per_key);
        test.thorough = self.thorough || self.strict;
        test.strict = self.strict;
        test.requests_until = self.requests_until;
        test.init_timeout = self.init_timeout;
        test.steps = self.steps;
        let mut options = Options::new(test);
        (options.latency_dist, options.nemesis_interval) = (self.latency_dist, self.nemesis_interval);
        options.nemesis =
            Nemesis::ALL.into_iter().filter(|kind| self.nemesis.iter().any(|it| it.kind == *kind)).collect();
        options.power_cuts = self.nemesis.iter().any(|it| it.is_power_cut);
        options.seed = self.seed.unwrap_or(options.seed);
        options.instruction_limit = self.instruction_limit.unwrap_or(options.instruction_limit);
        options
    }
}

/// What a test or a hunt asks of a simulated program, beside its workload. Times are in microseconds.
#[derive(Debug, Args)]
pub struct CheckOptions {
    /// Check Raft's rules on the states that a program's nodes show: election, or raft for the log too
    #[arg(long, value_name = "NAME", value_parser = rules)]
    rules: Option<Rules>,
    /// A program's connected majority must show one leader after this time, and keep it
    #[arg(long, value_name = "SECONDS", value_parser = seconds)]
    elects_within: Option<u64>,
    /// A program's connected majority must serve its clients after this time
    #[arg(long, value_name = "SECONDS", value_parser = seconds)]
    serves_within: Option<u64>,
    /// Check what a program's nodes show after every event, such as 'no-debt=all nodes.balance >= 0' (can be repeated)
    #[arg(long, value_name = "NAME=CONDITION")]
    invariant: Vec<String>,
    /// What a program's nodes show must meet this after the recovery, such as 'agree=no pair with a.max != b.max' (can be repeated)
    #[arg(long, value_name = "NAME=CONDITION")]
    eventually: Vec<String>,
    /// A hunt passes only if what a program's nodes show meets this at some time, such as 'paid=some node.balance > 100' (can be repeated)
    #[arg(long, value_name = "NAME=CONDITION")]
    sometimes: Vec<String>,
    /// Send a program's nodes a request of your own, such as 'pay(to: node, amount in 1..20)'. A field is a node, nodes or a number, or is in a range or a list (can be repeated)
    #[arg(long, value_name = "FORM")]
    request: Vec<String>,
}

impl CheckOptions {
    /// The user's own conditions and requests.
    pub fn additions(&self) -> Additions {
        Additions {
            invariants: self.invariant.clone(),
            eventually: self.eventually.clone(),
            sometimes: self.sometimes.clone(),
            requests: self.request.clone(),
        }
    }

    /// Our checks. Nothing if none is asked for.
    pub fn given(&self) -> Option<Checks> {
        let span = |micros: u64| Span(micros.saturating_mul(1_000));
        let (elects_within, serves_within) = (self.elects_within.map(span), self.serves_within.map(span));
        Some(Checks { rules: self.rules, elects_within, serves_within }).filter(|it| *it != Checks::default())
    }
}

fn rules(text: &str) -> Result<Rules, String> {
    one_of(Rules::ALL.into_iter().find(|it| it.name() == text), &Rules::ALL.map(Rules::name))
}

/// A number of clients.
#[derive(Clone, Copy, Debug)]
enum Concurrency {
    InAll(u32),
    PerNode(u32),
}

fn concurrency(text: &str) -> Result<Concurrency, &'static str> {
    let read = match text.strip_suffix('n') {
        Some("") => Ok(Concurrency::PerNode(1)),
        Some(factor) => count(factor).map(Concurrency::PerNode),
        None => count(text).map(Concurrency::InAll),
    };
    read.map_err(|_| "expected a number of clients, such as 10, or 2n for two at each node")
}

fn count(text: &str) -> Result<u32, &'static str> {
    text.parse().map(NonZeroU32::get).map_err(|_| "expected a whole number from 1 to 4294967295")
}

fn number(text: &str) -> Result<f64, &'static str> {
    let number = text.parse().ok().filter(|number: &f64| number.is_finite() && *number >= 0.0);
    number.ok_or("expected a number that is not negative, such as 10 or 0.5")
}

fn instructions(text: &str) -> Result<u64, &'static str> {
    number(text).map(|number| number as u64).map_err(|_| "expected a number of instructions, such as 2e10")
}

fn rate(text: &str) -> Result<f64, &'static str> {
    let rate = number(text)?;
    if rate == 0.0 || rate >= 0.001 { Ok(rate) } else { Err("expected 0, or at least 0.001") }
}

/// A number of units, or a time with its own unit, as the other subcommands take it.
fn microseconds(text: &str, unit: f64) -> Option<u64> {
    let plain = number(text).ok().map(|units| (units * unit).round() as u64);
    plain.or_else(|| Some(text.parse::<Span>().ok()?.0 / 1_000))
}

fn seconds(text: &str) -> Result<u64, &'static str> {
    microseconds(text, SECOND).ok_or("expected a number of seconds, such as 20 or 0.5")
}

fn milliseconds(text: &str) -> Result<u64, &'static str> {
    microseconds(text, MILLISECOND).ok_or("expected a number of milliseconds, such as 100")
}

/// In millionths.
fn availability(text: &str) -> Result<u32, &'static str> {
    let share = if text == "total" { Some(1.0) } else { number(text).ok().filter(|share| *share <= 1.0) };
    share.map(|share| (share * 1e6).round() as u32).ok_or("expected total, or a number from 0 to 1, such as 0.99")
}

fn one_of<T>(found: Option<T>, names: &[&str]) -> Result<T, String> {
    found.ok_or_else(|| format!("expected one of {}", names.join(", ")))
}

/// Under its own name, clap would take an `Option` for an argument that may be left out.
type WorkloadChoice = Option<Workload>;

fn workload_names() -> Vec<&'static str> {
    workload_choices().into_iter().map(workload_name).collect()
}

fn workload(text: &str) -> Result<WorkloadChoice, String> {
    if text == workload_name(None) { Ok(None) } else { one_of(Workload::named(text), &workload_names()).map(Some) }
}

fn topology(text: &str) -> Result<Topology, String> {
    one_of(Topology::named(text), &Topology::ALL.map(Topology::name))
}

fn latency_dist(text: &str) -> Result<LatencyDist, String> {
    one_of(LatencyDist::named(text), &LatencyDist::ALL.map(LatencyDist::name))
}

/// A value of `--nemesis`.
#[derive(Clone, Copy, Debug)]
struct Fault {
    kind: Nemesis,
    is_power_cut: bool,
}

fn fault_names() -> Vec<&'static str> {
    Nemesis::ALL.map(Nemesis::name).into_iter().chain([POWER_CUT]).collect()
}

fn nemesis(text: &str) -> Result<Fault, String> {
    let is_power_cut = text.trim() == POWER_CUT;
    let kind = if is_power_cut { Nemesis::Kill } else { read_nemesis(text.trim()).map_err(|why| why.en)? };
    Ok(Fault { kind, is_power_cut })
}

fn variable(text: &str) -> Result<(String, String), String> {
    match text.split_once('=') {
        None if text.is_empty() => Err("expected NAME or NAME=VALUE".to_owned()),
        Some(("", _)) => Err("expected a name before the =".to_owned()),
        Some((name, value)) => Ok((name.to_owned(), value.to_owned())),
        None => match std::env::var(text) {
            Ok(value) => Ok((text.to_owned(), value)),
            Err(_) => Err(format!("this variable is not set here. Write {text}=VALUE")),
        },
    }
}

fn consistency(text: &str) -> Result<Consistency, String> {
    Consistency::strongest_of(text).map_err(|why| why.en.to_string())
}
