//! `code-split PROGRAM START REST PATH...` reads the WebAssembly file PROGRAM and writes it as two. REST has the functions of the
//! Rust paths that are named; START has all others, and runs without REST until it calls one of them. `src/rest.rs` in the page
//! loads REST.

mod choice;
mod cut;
mod names;
mod order;

use anyhow::{Context, bail};
use std::fs;

fn main() -> anyhow::Result<()> {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let [program, start, rest, paths @ ..] = arguments.as_slice() else {
        bail!("usage: code-split PROGRAM START REST PATH...");
    };
    let program = fs::read(program).with_context(|| format!("cannot read {program}"))?;
    let halves = cut::in_two(&program, paths)?;
    fs::write(start, halves.start).with_context(|| format!("cannot write {start}"))?;
    fs::write(rest, halves.rest).with_context(|| format!("cannot write {rest}"))?;
    // Who wonders why the page loads the rest early finds the function by the number that the console shows.
    halves.entrances.iter().for_each(|(place, name)| println!("{place}\t{name}"));
    Ok(())
}
