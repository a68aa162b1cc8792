//! `cargo xtask bench programs`: tests the Go example with the options of every step of Gossip Glomers. Prints the verdicts,
//! the figures that the challenges ask about, and what each test costs in each engine and as real processes.
//!
//! `NETSPLIT_COMMAND` names a program to measure in place of a release build. The page is left out then.

use std::path::Path;
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};
use std::{env, fs, thread};

use crate::project::Project;
use crate::setup::{self, Need};
use crate::{Failure, programs, search};

/// What `cargo xtask bench` calls it.
pub const NAME: &str = "programs";
/// What is measured.
pub const ABOUT: &str = "the Go example in every step of Gossip Glomers, in each engine; then it and the labs in Chromium, if the page has been built";

/// Step 3c for ten times as long, to see how memory grows.
const LONG: &str = "long -w broadcast --node-count 5 --time-limit 200 --rate 10 --nemesis partition";
/// The step whose test is hunted, on one thread.
const HUNTED: &str = "3c";
const HUNT: [&str; 6] = ["hunt", "--json", "--for", "30s", "--threads", "1"];

const ENGINES: [&str; 2] = ["wasmtime", "wasmi"];

/// Measures and prints. Says whether all tests hold.
pub fn bench(project: &Project) -> Result<bool, Failure> {
    setup::ensure(project, Need::Go)?;
    let (command, (module, native)) = (search::command(project)?, programs::build_go(project)?);
    let netsplit = |engine: &str, args: &[&str]| {
        let mut netsplit = Command::new(&command);
        netsplit.env("NETSPLIT_ENGINE", engine).args(args);
        netsplit
    };
    let test = |engine: &str, node: &Path, options: &str| {
        let mut test = netsplit(engine, &["test", "--json"]);
        test.arg("--bin").arg(node).args(options.split_whitespace());
        test
    };
    println!(
        "| step | verdict | operations | skipped | messages per operation | stable latency: median, maximum | real time | \
         as processes | wasmi | wasmtime | outside the engine | peak memory |\n|---|---|{}",
        "--:|".repeat(10)
    );
    let (challenges, saved, mut all_hold) = (programs::challenges(project)?, module.with_extension("netsplit"), true);
    for (step, options) in challenges.lines().chain([LONG]).filter_map(|line| line.split_once(' ')) {
        if step == "#" {
            continue;
        }
        if step == HUNTED {
            measure(test("", &module, options).arg("--save").arg(&saved))?;
        }
        let [compiled, interpreted] = ENGINES.map(|engine| measure(&mut test(engine, &module, options)));
        let (compiled, interpreted) = (compiled?, interpreted?);
        if compiled.value(&["hash"]) != interpreted.value(&["hash"]) || compiled.value(&["engine"]) != Some(ENGINES[0])
        {
            return Err(format!("step {step} was not compiled, or its hashes differ: {}", compiled.json));
        }
        let real = measure(test("", &native, options).arg("--save").arg(module.with_extension("log")))?;
        all_hold &= compiled.holds && real.holds;
        println!("| {step} | {} |", compiled.cells(&interpreted, &real)?.join(" | "));
    }
    for engine in ENGINES.into_iter().chain(["winch"]) {
        let hunt = measure(netsplit(engine, &HUNT).arg(&saved))?;
        println!("`netsplit {}` of step {HUNTED} in {engine}: {} runs", HUNT.join(" "), hunt.number(&["runs"])?);
    }
    if env::var_os("NETSPLIT_COMMAND").is_some() {
        return Ok(all_hold);
    }
    for script in ["tests/bench/programs.mjs", "tests/bench/labs.mjs"] {
        let page = project.command("node", &[script]).arg(&module).status();
        all_hold &= page.map_err(|error| format!("cannot run node: {error}"))?.success();
    }
    Ok(all_hold)
}

/// One test or hunt.
struct Measured {
    holds: bool,
    /// What the command printed.
    json: String,
    processor_seconds: f64,
    peak_kib: Option<u64>,
}

impl Measured {
    /// The value after the last of these keys, each of which is looked for after the one before it.
    fn value(&self, keys: &[&str]) -> Option<&str> {
        let rest = keys.iter().try_fold(&*self.json, |rest, key| Some(rest.split_once(&format!("\"{key}\":"))?.1))?;
        Some(rest.split([',', '}']).next()?.trim_matches('"'))
    }

    fn number(&self, keys: &[&str]) -> Result<f64, Failure> {
        let number = self.value(keys).and_then(|text| text.parse().ok());
        number.ok_or_else(|| format!("the result has no number {}: {}", keys.join("."), self.json))
    }

    /// This test is the compiled one.
    fn cells(&self, interpreted: &Measured, real: &Measured) -> Result<[String; 11], Failure> {
        let milliseconds = |key| self.number(&["stable_latency", key]).map(|nanoseconds| nanoseconds / 1e6);
        let latency = match self.value(&["stable_latency"]) {
            Some("null") => "-".to_owned(),
            _ => format!("{:.0} ms, {:.0} ms", milliseconds("median")?, milliseconds("max")?),
        };
        let outside = 1.0 - self.number(&["interpreter_seconds"])? / self.number(&["seconds"])?;
        Ok([
            self.value(&["verdict"]).unwrap_or("-").to_owned(),
            self.number(&["operations", "all"])?.to_string(),
            self.number(&["operations", "skipped"])?.to_string(),
            format!("{:.1}", self.number(&["messages_per_operation", "servers"])?),
            latency,
            format!("{:.0} s", real.number(&["seconds"])?),
            format!("{:.1} s", real.processor_seconds),
            format!("{:.1} s", interpreted.processor_seconds),
            format!("{:.1} s", self.processor_seconds),
            format!("{:.0} %", outside * 100.0),
            self.peak_kib.map_or("-".to_owned(), |kib| format!("{} MiB", kib / 1_024)),
        ])
    }
}

fn measure(command: &mut Command) -> Result<Measured, Failure> {
    let name = command.get_program().display().to_string();
    let failed = |error: std::io::Error| format!("cannot run {name}: {error}");
    let (begun, before) = (Instant::now(), seconds_of_children());
    let child = command.stdout(Stdio::piped()).spawn().map_err(failed)?;
    let process = child.id();
    let waiting = thread::spawn(|| child.wait_with_output());
    let mut peak = None;
    while !waiting.is_finished() {
        peak = peak.max(peak_kib(process));
        thread::sleep(Duration::from_millis(5));
    }
    let output = waiting.join().map_err(|_| "cannot wait for the test")?.map_err(failed)?;
    let used = seconds_of_children().zip(before).map_or(begun.elapsed().as_secs_f64(), |(now, before)| now - before);
    let json = String::from_utf8_lossy(&output.stdout).into_owned();
    Ok(Measured { holds: output.status.success(), json, processor_seconds: used, peak_kib: peak })
}

/// The processor time of all children that have ended, on Linux. Elsewhere the clock on the wall must do.
fn seconds_of_children() -> Option<f64> {
    let stat = fs::read_to_string("/proc/self/stat").ok()?;
    // After the name: `cutime` and `cstime` of proc(5), in hundredths of a second.
    let ticks = stat.rsplit_once(") ")?.1.split(' ').skip(13).take(2).map(|ticks| ticks.parse::<f64>().ok());
    ticks.sum::<Option<f64>>().map(|ticks| ticks / 100.0)
}

/// The most memory that a process has had resident so far, on Linux.
fn peak_kib(process: u32) -> Option<u64> {
    let status = fs::read_to_string(format!("/proc/{process}/status")).ok()?;
    status.split_once("VmHWM:")?.1.split_whitespace().next()?.parse().ok()
}
