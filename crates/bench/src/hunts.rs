//! Compares how soon hunts and random faults find the known bugs.

use netsplit_explore::hunt::{TRIES, turns_to_find};
use netsplit_scenario::catalogue;
use std::time::Instant;

/// A bug is rare if random faults need more seeds than this to find it.
const RARE: u64 = 40;
/// A hunt is given up after so many turns.
const MOST_TURNS: u64 = 3_000;

/// Hunts every known bug. Prints the rare ones, and the one that takes longest.
pub fn compare() {
    println!("{:44} random seeds  turns of a hunt  ratio", "Rare bugs, median of five hunts");
    let (mut found, mut all, mut slowest) = (0, 0, (0.0, String::new()));
    let bugs = catalogue::protocols().iter().flat_map(|about| about.bugs.iter().map(move |bug| (*about, bug)));
    for (about, bug) in bugs {
        let (name, start) = (format!("{}/{}", about.name, bug.name), Instant::now());
        all += 1;
        let Some(turns) = turns_to_find(about, bug, MOST_TURNS).expect("it can be played") else {
            println!("{name:44} not found");
            continue;
        };
        found += 1;
        if let Some(seeds) = seeds(about.name, bug.name).filter(|seeds| *seeds > RARE) {
            println!("{name:44} {seeds:>12}  {turns:>15}  {:>5.1}", seeds as f64 / turns as f64);
        }
        // More than half of the hunts have gone all the way, so this is too much rather than too little.
        let seconds = start.elapsed().as_secs_f64() / TRIES.div_ceil(2) as f64;
        if seconds > slowest.0 {
            slowest = (seconds, name);
        }
    }
    println!("{found} of {all} bugs found. The slowest takes one thread up to {:.0} s: {}", slowest.0, slowest.1);
}

/// How many seeds random faults need, according to docs/bugs.md.
fn seeds(protocol: &str, bug: &str) -> Option<u64> {
    let start = format!("| {protocol} | {bug} |");
    let row = include_str!("../../../docs/bugs.md").lines().find_map(|line| line.strip_prefix(&start))?;
    row.split('|').nth(2)?.trim().parse().ok()
}
