//! `cargo xtask bench wasm`: what share of its native speed the engine reaches as wasm in Node.

use std::process::Command;

use crate::project::{OWN_BENCHES, Project};
use crate::wasm_tests::{self, Place};
use crate::{Failure, process};

/// What `cargo xtask bench` calls it.
pub const NAME: &str = "wasm";
/// What is measured.
pub const ABOUT: &str = "the share of native speed that wasm reaches in Node (at least 60 %, in explorations 50 %)";

/// The least share in percent: of events played, and of states explored.
const LEAST: (f64, f64) = (60.0, 50.0);
/// The two programs take turns so many times. A shared machine can be half as fast for a minute, and never faster than it
/// is, so the best turn of each counts.
const TURNS: usize = 3;

const NATIVE: [&str; 8] = natively(OWN_BENCHES, "native");
const UNIT: &str = " million events a second";

/// Measures and prints. Says whether both ran and every share is reached.
pub fn bench(project: &Project) -> Result<bool, Failure> {
    let (mut native, mut wasm) = (String::new(), String::new());
    for _ in 0..TURNS {
        native += &output(project, &NATIVE)?;
        wasm += &printed(wasm_tests::bench(project, Place::Node, "netsplit", "bench_node"))?;
    }
    let wasm = best(figures(&wasm, UNIT));
    let mut well = !wasm.is_empty();
    println!("{:<44} {:>8} {:>8} {:>8}", "million a second", "native", "wasm", "share");
    for (name, natively) in best(figures(&native, UNIT)) {
        let Some((_, here)) = wasm.iter().find(|(other, _)| *other == name) else {
            return Err(format!("{name} was not measured in Node"));
        };
        let share = 100.0 * here / natively;
        well &= share >= if name.starts_with("states") { LEAST.1 } else { LEAST.0 };
        println!("{name:<44} {natively:>8.2} {here:>8.2} {share:>6.0} %");
    }
    Ok(well)
}

/// The highest figure of each name, in the order in which the names first come.
fn best(figures: Vec<(&str, f64)>) -> Vec<(&str, f64)> {
    let mut best: Vec<(&str, f64)> = Vec::new();
    for (name, rate) in figures {
        match best.iter_mut().find(|(known, _)| *known == name) {
            Some((_, known)) => *known = known.max(rate),
            None => best.push((name, rate)),
        }
    }
    best
}

/// The command that runs a program of tools/bench.
pub const fn natively(manifest: &'static str, name: &'static str) -> [&'static str; 8] {
    ["cargo", "run", "--release", "--quiet", "--manifest-path", manifest, "--bin", name]
}

/// What a command prints.
pub fn output(project: &Project, command: &[&str]) -> Result<String, Failure> {
    let [program, args @ ..] = command else { return Ok(String::new()) };
    printed(project.command(program, args))
}

/// What the benchmarks of a test file of tools/twin print in Node.
pub fn twins_in_node(project: &Project, test: &str) -> Result<String, Failure> {
    printed(wasm_tests::bench(project, Place::Node, "netsplit-twin", test))
}

fn printed(mut command: Command) -> Result<String, Failure> {
    let shown = process::shown(&command);
    let output = command.output().map_err(|error| format!("cannot run `{shown}`: {error}"))?;
    let text = String::from_utf8_lossy(&output.stdout).into_owned();
    match output.status.success() {
        true => Ok(text),
        false => Err(format!("`{shown}` failed:\n{text}{}", String::from_utf8_lossy(&output.stderr))),
    }
}

/// The lines that tell a figure: `NAME: FIGURE`, and the unit.
pub fn figures<'a>(output: &'a str, unit: &str) -> Vec<(&'a str, f64)> {
    let figure = |line: &'_ str| -> Option<(usize, usize, f64)> {
        let told = line.trim().strip_suffix(unit)?;
        let (name, figure) = told.rsplit_once(": ")?;
        let start = line.len() - line.trim_start().len();
        Some((start, start + name.len(), figure.parse().ok()?))
    };
    output.lines().filter_map(|line| figure(line).map(|(from, to, rate)| (&line[from..to], rate))).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_best_turn_of_each_figure_counts() {
        assert_eq!(best(vec![("b", 1.0), ("a", 5.0), ("b", 2.0), ("a", 4.0)]), [("b", 2.0), ("a", 5.0)]);
    }

    #[test]
    fn figures_are_found_among_other_lines() {
        let output = "running 1 test\n  raft, tracing on: 2.50 million events a second\nok\nengine: 10.00 million events a second";
        assert_eq!(figures(output, UNIT), [("raft, tracing on", 2.5), ("engine", 10.0)]);
        assert_eq!(figures("engine: fast million events a second", UNIT), []);
    }
}
