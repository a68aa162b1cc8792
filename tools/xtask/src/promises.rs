//! `cargo xtask bench promises`: whether the catalogue's scripts notice their own wrong answers.
//!
//! Each mechanical mutant of a script plays the runs in `mutants/systems`. It *changes answers* if some request gets
//! another answer than from the script itself, or none; times do not count. It is *noticed* if a run's verdict is
//! `fails`. Another answer can be a right one, so `mutants/legal.tsv` lists such mutants, each with a model-labelled reason.
//!
//! - `NETSPLIT_COMMAND`: this program, in place of a release build. The scripts are read from the checkout.
//! - `NETSPLIT_MUTANTS`: only the system of this name.

use std::collections::{BTreeMap, BTreeSet};
use std::io::{BufRead, BufReader, Write};
use std::path::Path;
use std::process::{Command, Stdio};

use crate::Failure;
use crate::mutants::mutants;
use crate::project::{Project, entries};
use crate::search::{command, read};

/// What `cargo xtask bench` calls it.
pub const NAME: &str = "promises";
/// What is measured.
pub const ABOUT: &str = "mutants of the catalogue's scripts that change an answer and break no promise";

const RUNS: &str = "tools/xtask/mutants/systems";
const LEGAL: &str = "tools/xtask/mutants/legal.tsv";
const SCRIPTS: &str = "crates/script/src/systems";

/// How a run ended.
#[derive(Default)]
struct Outcome {
    /// By the number of the request.
    answers: BTreeMap<u32, String>,
    /// `holds`, `fails` or `unknown`; empty if the command refused the script.
    verdict: String,
}

/// A scenario file without its protocol, and how it ends with the unchanged script.
struct Run {
    name: String,
    file: String,
    original: Outcome,
}

/// Measures and prints. Says whether every unnoticed change is listed as legal.
pub fn bench(project: &Project) -> Result<bool, Failure> {
    let (command, legal) = (command(project)?, read(&project.root.join(LEGAL))?);
    let (files, chosen) = (entries(&project.root.join(RUNS))?, std::env::var("NETSPLIT_MUTANTS").ok());
    let systems: BTreeSet<&str> = files.iter().filter_map(|file| file.split('.').next()).collect();
    if let Some(chosen) = chosen.as_deref().filter(|chosen| !systems.contains(chosen)) {
        return Err(format!("there is no system {chosen}; there is: {}", Vec::from_iter(systems).join(", ")));
    }
    let mut rows = Vec::new();
    for system in systems.into_iter().filter(|system| chosen.as_ref().is_none_or(|chosen| chosen == system)) {
        rows.push((system, measure(project, &command, system, &legal)?));
    }
    let total = std::array::from_fn(|column| rows.iter().map(|(_, counts)| counts[column]).sum());
    rows.push(("all", total));
    println!("| system | mutants | change answers | of those, unnoticed | of those, not listed as legal |");
    for (system, counts) in rows {
        println!("| {system} | {} |", counts.map(|count| count.to_string()).join(" | "));
    }
    Ok(total[3] == 0)
}

/// Returns a system's row of the table, and prints each unnoticed mutant that `legal` does not list.
fn measure(project: &Project, command: &Path, system: &str, legal: &str) -> Result<[usize; 4], Failure> {
    let script = read(&project.root.join(SCRIPTS).join(system.replace('-', "_")).join("protocol.script"))?;
    let protocol = format!("[protocol]\nscript = '''\n{script}'''\n");
    let mut runs = Vec::new();
    for name in entries(&project.root.join(RUNS))?.into_iter().filter(|it| it.split('.').next() == Some(system)) {
        let file = read(&project.root.join(RUNS).join(&name))?.replace(&format!("protocol = \"{system}\"\n"), "");
        let original = play(command, &file, &protocol)?;
        if original.verdict != "holds" || original.answers.is_empty() {
            return Err(format!("{RUNS}/{name} must have answers and hold with the unchanged script"));
        }
        runs.push(Run { name, file, original });
    }
    let [mut all, mut changing, mut unnoticed, mut unlisted] = [0; 4];
    'mutants: for mutant in mutants(&protocol) {
        let (mut change, mut is_noticed) = (None, false);
        for run in &runs {
            let outcome = play(command, &run.file, &mutant.file)?;
            if outcome.verdict.is_empty() {
                continue 'mutants;
            }
            change = change.or_else(|| run.first_change(&outcome));
            is_noticed |= outcome.verdict == "fails";
            if is_noticed && change.is_some() {
                break;
            }
        }
        all += 1;
        changing += usize::from(change.is_some());
        let Some(change) = change.filter(|_| !is_noticed) else { continue };
        unnoticed += 1;
        let name = format!("{system}, {}", mutant.name);
        if !legal.lines().any(|line| line.split('\t').next() == Some(&name)) {
            unlisted += 1;
            println!("{name}\t{change}");
        }
    }
    Ok([all, changing, unnoticed, unlisted])
}

/// Plays a scenario file with a `[protocol]` table.
fn play(command: &Path, file: &str, protocol: &str) -> Result<Outcome, Failure> {
    let cannot = |error| format!("cannot run {}: {error}", command.display());
    let mut run = Command::new(command);
    run.args(["run", "-", "--json"]).stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::null());
    let mut child = run.spawn().map_err(cannot)?;
    child.stdin.take().map_or(Ok(()), |mut input| write!(input, "{file}\n{protocol}")).map_err(cannot)?;
    let mut outcome = Outcome::default();
    for line in child.stdout.take().into_iter().flat_map(|output| BufReader::new(output).lines()) {
        outcome.note(&line.map_err(cannot)?);
    }
    child.wait().map_err(cannot)?;
    Ok(outcome)
}

impl Outcome {
    /// Reads a line of `netsplit run --json`.
    fn note(&mut self, line: &str) {
        if let Some((_, rest)) = line.split_once("\"verdict\":\"") {
            rest.split('"').next().unwrap_or_default().clone_into(&mut self.verdict);
        }
        let answers = line.strip_prefix("{\"answers\":[\"op ").and_then(|rest| rest.split_once("\"],\"event\":"));
        for answer in answers.into_iter().flat_map(|(answers, _)| answers.split("\",\"op ")) {
            let Some((Ok(request), text)) = answer.split_once(": ").map(|(it, text)| (it.parse(), text)) else {
                continue;
            };
            // The record of a transaction holds timestamps and ids for the checker. It ends with a list.
            let told = text.rsplit_once("] ").filter(|_| text.contains("record=")).map_or(text, |(_, rest)| rest);
            self.answers.insert(request, told.to_owned());
        }
    }
}

impl Run {
    /// The first request that a mutant answers otherwise, in words.
    fn first_change(&self, mutant: &Outcome) -> Option<String> {
        let (old, new) = (&self.original.answers, &mutant.answers);
        let request = old.keys().chain(new.keys()).filter(|it| old.get(it) != new.get(it)).min()?;
        let [old, new] = [old, new].map(|answers| answers.get(request).map_or("no answer", String::as_str));
        Some(format!("{}, op {request}: {new}, in place of {old}", self.name))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn outcome(lines: &[&str]) -> Outcome {
        let mut outcome = Outcome::default();
        lines.iter().for_each(|line| outcome.note(line));
        outcome
    }

    #[test]
    fn another_value_or_no_answer_is_a_change_and_another_time_is_none() {
        let first = r#"{"answers":["op 0: ok","op 1: value record=commit 9 wrote [\"x\"] x=90"],"event":7}"#;
        let original = outcome(&[first, r#"{"flaws":[],"verdict":"holds"}"#]);
        assert_eq!((original.answers.len(), original.verdict.as_str()), (2, "holds"));
        let run = Run { name: "calm".to_owned(), file: String::new(), original };
        let change = |line: &str| run.first_change(&outcome(&[line]));
        assert_eq!(change(&first.replace("commit 9", "commit 12").replace(":7", ":8")), None);
        assert_eq!(change(&first.replace("x=90", "x=80")).as_deref(), Some("calm, op 1: x=80, in place of x=90"));
        assert_eq!(change("").as_deref(), Some("calm, op 0: no answer, in place of ok"));
    }
}
