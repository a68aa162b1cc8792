//! The benchmarks that run both natively and as wasm in Node, for comparison.

use super::bounce::{self, Rules};
use super::load::{self, Cluster};
use netsplit_protocols::{Entry, raft::Raft};
use netsplit_run::Scenario;
use netsplit_search::space::{Bounds, requests, shared};
use netsplit_sim::{Setup, World};

/// A measurement: what it is called, and what does the work and says how many events or states that was.
pub type Figure = (&'static str, fn() -> u32);

/// All of them.
pub const FIGURES: [Figure; 6] = [
    ("engine", || {
        let rules = Rules { balls: 1, durable: false };
        let mut world = World::new(Setup { hashing: false, ..bounce::setup(5, 1, rules) });
        world.boot_all(&mut ());
        while world.events() < 4_000_000 {
            world.step(&mut ());
        }
        world.events()
    }),
    ("raft", || load::run(Cluster::Raft, 2_000_000, false, false)),
    ("raft, tracing and run hash on", || load::run(Cluster::Raft, 1_000_000, true, true)),
    ("raft-kv", || load::run(Cluster::Store, 2_000_000, false, false)),
    ("raft-kv, tracing and run hash on", || load::run(Cluster::Store, 1_000_000, true, true)),
    ("states of raft, explored by one thread", explore),
];

/// Goes through the states of three servers and a client, as `netsplit explore` does; says how many there are.
fn explore() -> u32 {
    let mut scenario = Scenario::new("raft");
    scenario.nodes = [("server".to_owned(), 3), ("client".to_owned(), 1)].into();
    let asks = requests(Raft::ABOUT, &scenario, 1);
    let bounds =
        Bounds { requests: 1, timeouts: 2, crashes: 1, depth: 12, memory: 1 << 30, judging: true, reduced: true };
    let explored = shared::explore(&scenario, &asks, bounds, 1, &mut |_| false).expect("it can be played");
    explored.expect("it has invariants").states as u32
}

/// How a figure is written, for `cargo xtask bench wasm` to read.
pub fn told(name: &str, rate: f64) -> String {
    format!("{name}: {rate:.3} million events a second")
}
