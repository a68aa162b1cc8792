//! The first part of `cargo xtask bench search`: how soon `hunt` and `sweep` find bugs that nobody planted by hand,
//! and how well `why` explains the finds.
//!
//! Many mutants are correct, and nobody can prove which. So a mutant counts once any search has shown it to fail, and
//! `mutants/counted.tsv` lists those with the seed or link that did. Variables of the environment change what is measured:
//!
//! - `NETSPLIT_COMMAND`: this program, in place of a release build.
//! - `NETSPLIT_SECONDS`: the processor time for each search.
//! - `NETSPLIT_MUTANTS`: a half (`tuning`, `measured`), or a folder of scenario files. Those that end in `.ok.toml` are left out.
//! - `NETSPLIT_SCREEN`: if set, the mutants that do not count yet are searched, and those that fail are added to the list.

use std::io::{BufRead, BufReader};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::sync::mpsc::{RecvTimeoutError, channel};
use std::time::{Duration, Instant};
use std::{env, fs, thread};

use crate::Failure;
use crate::explained::{self, Explained};
use crate::mutants::{Site, mutants};
use crate::project::{Project, entries};

/// What `cargo xtask bench` calls it.
pub const NAME: &str = "search";
/// What is measured.
pub const ABOUT: &str =
    "processor time until hunt and sweep print a small find, on mechanical mutants of scripts; the steps of why";

const OWN: &str = "tools/xtask/mutants";
const STARTS: &str = "crates/script/src/script/starts";
/// Hunts may be tuned on the first half. The second is only ever measured.
const HALVES: [(&str, [(&str, &str); 3]); 2] = [
    ("tuning", [(OWN, "raft-log"), (OWN, "paxos"), (STARTS, "two-phase-commit")]),
    ("measured", [(OWN, "view-change"), (OWN, "rotating-coordinator"), (STARTS, "majority-register")]),
];
const HUNT: &[&str] = &["hunt", "--for", "0s"];
const SWEEP: &[&str] = &["sweep", "--first", "--seeds", "0..100000000"];

struct Bench {
    command: PathBuf,
    /// The processor time for each search, in seconds.
    limit: f64,
}

/// A scenario file with a bug, and where that is, if it is known.
struct Case {
    name: String,
    file: PathBuf,
    site: Option<Site>,
}

/// The first find that a search has printed.
struct Find {
    seconds: f64,
    /// The line of JSON.
    line: String,
}

/// Whether the environment asks for this part of the benchmark alone.
pub fn is_narrowed() -> bool {
    ["NETSPLIT_COMMAND", "NETSPLIT_MUTANTS", "NETSPLIT_SCREEN"].iter().any(|name| env::var_os(name).is_some())
}

/// Measures and prints. Says whether it could.
pub fn bench(project: &Project) -> Result<bool, Failure> {
    let screen = env::var_os("NETSPLIT_SCREEN").is_some();
    let limit = env::var("NETSPLIT_SECONDS").map_or(Ok(if screen { 2.0 } else { 60.0 }), |text| text.parse());
    let limit = limit.map_err(|_| "NETSPLIT_SECONDS must be a number, such as 10")?;
    let bench = Bench { command: command(project)?, limit };
    let chosen = env::var("NETSPLIT_MUTANTS").ok();
    if let Some(folder) = chosen.as_ref().filter(|chosen| HALVES.iter().all(|(half, _)| half != chosen)) {
        let names =
            entries(Path::new(folder))?.into_iter().filter(|it| it.ends_with(".toml") && !it.ends_with(".ok.toml"));
        let cases = names.map(|name| Case { file: Path::new(folder).join(&name), name, site: None });
        bench.measure(folder, &cases.collect::<Vec<_>>())?;
        return Ok(true);
    }
    let list = project.root.join(OWN).join("counted.tsv");
    let mut counted = read(&list)?;
    for (half, protocols) in HALVES.iter().filter(|(half, _)| chosen.as_ref().is_none_or(|chosen| chosen == half)) {
        let mut files = write_mutants(project, protocols)?;
        files.retain(|Case { name, .. }| screen != counted.lines().any(|line| line.split('\t').next() == Some(name)));
        if !screen {
            bench.measure(half, &files)?;
            continue;
        }
        for Case { name, file, .. } in files {
            if let Some(proof) = bench.proof(&file)? {
                println!("counts: {name}");
                counted += &format!("{name}\t{proof}\n");
                write(&list, &counted)?;
            }
        }
    }
    Ok(true)
}

/// The command to measure: `NETSPLIT_COMMAND`, or else a release build.
pub fn command(project: &Project) -> Result<PathBuf, Failure> {
    if let Some(given) = env::var_os("NETSPLIT_COMMAND") {
        return Ok(given.into());
    }
    let built = project.command("cargo", &["build", "--release", "--package", "netsplit-cli"]).status();
    if !built.is_ok_and(|status| status.success()) {
        return Err("cannot build the command".to_owned());
    }
    Ok(target(project).join("release/netsplit"))
}

fn target(project: &Project) -> PathBuf {
    project.root.join(env::var_os("CARGO_TARGET_DIR").unwrap_or_else(|| "target".into()))
}

/// Writes the mutants of some protocols to files, and returns them with their names.
fn write_mutants(project: &Project, protocols: &[(&str, &str)]) -> Result<Vec<Case>, Failure> {
    let (folder, mut all) = (target(project).join("mutants"), Vec::new());
    fs::create_dir_all(&folder).map_err(|error| format!("cannot create {}: {error}", folder.display()))?;
    for (home, protocol) in protocols {
        let original = read(&project.root.join(home).join(protocol).with_extension("toml"))?;
        for (nth, mutant) in mutants(&original).into_iter().enumerate() {
            let file = folder.join(format!("{protocol}.{nth}.toml"));
            write(&file, &mutant.file)?;
            all.push(Case { name: format!("{protocol}, {}", mutant.name), file, site: Some(mutant.site) });
        }
    }
    Ok(all)
}

/// The text of a file.
pub fn read(path: &Path) -> Result<String, Failure> {
    fs::read_to_string(path).map_err(|error| format!("cannot read {}: {error}", path.display()))
}

fn write(path: &Path, text: &str) -> Result<(), Failure> {
    fs::write(path, text).map_err(|error| format!("cannot write {}: {error}", path.display()))
}

impl Bench {
    /// Prints a row for each file, and then the sums.
    fn measure(&self, title: &str, files: &[Case]) -> Result<(), Failure> {
        println!(
            "{title}: seconds of hunt, events of its find, seconds of sweep, steps of why (? without the faulty handler)"
        );
        let (mut events, mut swept, mut both, mut explanations) = (Vec::new(), 0, Vec::new(), Vec::new());
        for Case { name, file, site } in files {
            let (hunt, sweep) = (self.search(HUNT, file)?, self.search(SWEEP, file)?);
            let size: Option<u64> = hunt.as_ref().and_then(|find| find.value("events")?.parse().ok());
            let seconds = |find: &Option<Find>| find.as_ref().map_or("-".to_owned(), |it| format!("{:.2}", it.seconds));
            let size_shown = size.map_or("-".to_owned(), |size| size.to_string());
            let link = hunt.as_ref().and_then(|find| find.value("link"));
            let why = link.map(|link| Explained::of(&self.command, link, site.as_ref())).transpose()?;
            let steps = why.as_ref().map_or("-".to_owned(), Explained::cell);
            println!("{:>6} {size_shown:>6} {:>6} {steps:>4}  {name}", seconds(&hunt), seconds(&sweep));
            explanations.extend(why);
            events.extend(size);
            swept += usize::from(sweep.is_some());
            both.extend(hunt.zip(sweep).map(|(hunt, sweep)| (hunt.seconds, sweep.seconds)));
        }
        events.sort_unstable();
        let (hunting, sweeping) = both.iter().fold((0.0, 0.0), |sum, it| (sum.0 + it.0, sum.1 + it.1));
        println!("{title}: of {}, hunt finds {} and sweep {swept} within {} s", files.len(), events.len(), self.limit);
        println!("  on the {} that both find, hunt takes {hunting:.1} s and sweep {sweeping:.1} s", both.len());
        events.get(events.len() / 2).into_iter().for_each(|median| println!("  the median find has {median} events"));
        explained::print_sums(explanations);
        Ok(())
    }

    /// The seed of a sweep with which a file fails, or else a link that a hunt has found.
    fn proof(&self, file: &Path) -> Result<Option<String>, Failure> {
        Ok(match self.search(SWEEP, file)? {
            Some(find) => find.value("first").map(|seed| format!("seed {seed}")),
            None => self.search(HUNT, file)?.and_then(|find| find.value("link").map(str::to_owned)),
        })
    }

    /// Runs a search on one core, until it prints a link or its time is up.
    fn search(&self, search: &[&str], file: &Path) -> Result<Option<Find>, Failure> {
        let mut command = Command::new(&self.command);
        command.args(search).arg(file).args(["--json", "--threads", "1"]).stdout(Stdio::piped()).stderr(Stdio::null());
        let begun = Instant::now();
        let mut child = command.spawn().map_err(|error| format!("cannot run {}: {error}", self.command.display()))?;
        let (sender, lines) = channel();
        let output = child.stdout.take().map(|output| BufReader::new(output).lines().map_while(Result::ok));
        thread::spawn(move || output.into_iter().flatten().try_for_each(|line| sender.send(line)));
        let found = loop {
            let line = lines.recv_timeout(Duration::from_millis(50));
            let seconds = processor_seconds(child.id()).unwrap_or_else(|| begun.elapsed().as_secs_f64());
            match line {
                _ if seconds > self.limit => break None,
                Ok(line) if line.contains("\"link\":") => break Some(Find { seconds, line }),
                Ok(_) | Err(RecvTimeoutError::Timeout) => {}
                Err(RecvTimeoutError::Disconnected) => break None,
            }
        };
        let _has_ended = child.kill();
        let status = child.wait().map_err(|error| format!("cannot wait for {}: {error}", self.command.display()))?;
        if status.code() == Some(2) {
            eprintln!("{} refuses {}", search[0], file.display());
        }
        Ok(found)
    }
}

impl Find {
    /// The value of a key, if it is a number or a link.
    fn value(&self, key: &str) -> Option<&str> {
        let (_, rest) = self.line.split_once(&format!("\"{key}\":"))?;
        rest.trim_start_matches('"').split(['"', ',', '}']).next()
    }
}

/// The processor time of a process, on Linux. Elsewhere the clock on the wall must do.
fn processor_seconds(process: u32) -> Option<f64> {
    let stat = fs::read_to_string(format!("/proc/{process}/stat")).ok()?;
    // After the name: `utime` and `stime` of proc(5), in hundredths of a second.
    let ticks = stat.rsplit_once(") ")?.1.split(' ').skip(11).take(2).map(|ticks| ticks.parse::<f64>().ok());
    ticks.sum::<Option<f64>>().map(|ticks| ticks / 100.0)
}
