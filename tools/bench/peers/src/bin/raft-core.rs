//! Measures commits per second of our Raft without the engine, and of raft-rs. `cargo xtask bench raft-core` compares
//! the results with those of wasm.

use netsplit_peers::raft_core::figures;
use std::time::Instant;

fn main() {
    let start = Instant::now();
    figures(|| start.elapsed().as_secs_f64()).iter().for_each(|line| println!("{line}"));
}
