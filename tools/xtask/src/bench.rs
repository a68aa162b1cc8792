//! `cargo xtask bench`: the measurements that the project promises, one command each.

use std::collections::BTreeSet;
use std::process::ExitCode;

use crate::project::{OWN_BENCHES, PEER_BENCHES, Project};
use crate::wasm_tests::{self, Place};
use crate::{Failure, bugs, histories, process, program_speed, promises, raft_core, report, search, wasm_speed};

struct Bench {
    name: &'static str,
    /// What is measured, against what.
    about: &'static str,
    /// Its output is its table.
    runs: Runs,
}

enum Runs {
    /// A command, run in the checkout.
    Command(&'static [&'static str]),
    /// A program, by its manifest and its name.
    Program(&'static str, &'static str),
    /// The measurements of a test file, in a browser.
    InBrowser(&'static str),
}

/// Every benchmark. A new one is one entry here.
const BENCHES: &[Bench] = &[
    Bench {
        name: "engine",
        about: "events a second against a bare heap and anysystem (needs a Python interpreter)",
        runs: Runs::Program(PEER_BENCHES, "engine"),
    },
    Bench {
        name: "raft",
        about: "events a second of Raft, raft-kv and region-kv under client load",
        runs: Runs::Program(OWN_BENCHES, "raft"),
    },
    Bench {
        name: "script",
        about: "events a second of protocols that are written as scripts",
        runs: Runs::Program(OWN_BENCHES, "script"),
    },
    Bench {
        name: "figure-16",
        about: "how long a cluster is without a leader; kept in tools/bench/figure-16.md and docs/figures",
        runs: Runs::Program(OWN_BENCHES, "figure-16"),
    },
    Bench {
        name: "crowd",
        about: "events a second of gossip and membership with 1,000 nodes",
        runs: Runs::Program(OWN_BENCHES, "crowd"),
    },
    Bench {
        name: "transactions",
        about: "transactions and causes judged, thousand a second",
        runs: Runs::Program(OWN_BENCHES, "transactions"),
    },
    Bench {
        name: "branches",
        about: "memory of 100 branches of a 100,000-event run, and the time to go from one to another",
        runs: Runs::Program(OWN_BENCHES, "branches"),
    },
    Bench {
        name: "shiviz",
        about: "milliseconds to import logs for ShiViz of up to 100,000 events",
        runs: Runs::Program(OWN_BENCHES, "shiviz"),
    },
    Bench {
        name: "find",
        about: "milliseconds to find conditions and patterns in a run of 100,000 events",
        runs: Runs::Program(OWN_BENCHES, "find"),
    },
    Bench {
        name: "search",
        about: "exhaustive exploration against stateright",
        runs: Runs::Program(PEER_BENCHES, "search"),
    },
    Bench {
        name: "jump",
        about: "any moment of a 100,000-event run, in Chromium",
        runs: Runs::Command(&["node", "tests/bench/jump.mjs"]),
    },
    Bench {
        name: "start",
        about: "a first visit on a slow line with a slow processor, in Chromium; the page must have been built",
        runs: Runs::Command(&["node", "tests/bench/start.mjs"]),
    },
    Bench {
        name: "served",
        about: "the start, the frames and a changed rule of the page that `trunk build` has made, in Chromium",
        runs: Runs::Command(&["node", "tests/bench/served.mjs"]),
    },
    Bench {
        name: "frames",
        about: "frames with 1,000 nodes and during searches, in Chromium; the page must have been built",
        runs: Runs::Command(&["node", "tests/bench/frames.mjs"]),
    },
    Bench {
        name: "practice",
        about: "milliseconds until a problem shows in Chromium, beside a run of the gallery; the page must have been built",
        runs: Runs::Command(&["node", "tests/bench/practice.mjs"]),
    },
    Bench {
        name: "explore",
        about: "states a second of an exploration in Chromium, beside the command; the page must have been built",
        runs: Runs::Command(&["node", "tests/bench/explore.mjs"]),
    },
    Bench {
        name: "hunt",
        about: "events a second of hunts in scripts, beside built-in protocols; the page must have been built",
        runs: Runs::Command(&["node", "tests/bench/hunt.mjs"]),
    },
    Bench { name: "draw", about: "main-thread work of the drawings, in Chromium", runs: Runs::InBrowser("draw_bench") },
    Bench {
        name: "diagram",
        about: "panning, zooming and cones in a diagram of 100,000 events at 50 nodes, in Chromium",
        runs: Runs::InBrowser("diagram_bench"),
    },
];

/// A benchmark that does more than to run a command: its name, what is measured, and what measures it.
type Own = (&'static str, &'static str, fn(&Project) -> Result<bool, Failure>);

const OWN: [Own; 7] = [
    (search::NAME, search::ABOUT, search::bench),
    (promises::NAME, promises::ABOUT, promises::bench),
    (bugs::NAME, bugs::ABOUT, bugs::bench),
    (wasm_speed::NAME, wasm_speed::ABOUT, wasm_speed::bench),
    (histories::NAME, histories::ABOUT, histories::bench),
    (program_speed::NAME, program_speed::ABOUT, program_speed::bench),
    (raft_core::NAME, raft_core::ABOUT, raft_core::bench),
];

pub fn bench(project: &Project, only: Option<&str>) -> Result<ExitCode, Failure> {
    let mut chosen: Vec<&Bench> = BENCHES.iter().filter(|bench| only.is_none_or(|name| bench.name == name)).collect();
    chosen.retain(|bench| bench.name != search::NAME || !search::is_narrowed());
    let own: Vec<&Own> = OWN.iter().filter(|(name, ..)| only.is_none_or(|wanted| wanted == *name)).collect();
    if chosen.is_empty() && own.is_empty() {
        let names: BTreeSet<_> = BENCHES.iter().map(|bench| bench.name).chain(OWN.map(|(name, ..)| name)).collect();
        return Err(format!("nothing to run; there is: {}", Vec::from_iter(names).join(", ")));
    }
    let mut all_ran = true;
    for (name, about, measure) in own {
        report::heading(&format!("{name}: {about}"));
        all_ran &= measure(project)?;
    }
    for bench in chosen {
        report::heading(&format!("{}: {}", bench.name, bench.about));
        all_ran &= run(project, bench)?;
    }
    Ok(ExitCode::from(u8::from(!all_ran)))
}

fn run(project: &Project, bench: &Bench) -> Result<bool, Failure> {
    let mut command = match &bench.runs {
        Runs::Command([program, args @ ..]) => project.command(program, args),
        Runs::Command([]) => return Err(format!("the benchmark {} has no command", bench.name)),
        Runs::Program(manifest, name) => {
            project.command("cargo", &["run", "--release", "--manifest-path", manifest, "--bin", name])
        }
        Runs::InBrowser(test) => wasm_tests::bench(project, Place::Browser, "netsplit", test),
    };
    let status = command.status();
    status.map(|status| status.success()).map_err(|error| format!("cannot run {}: {error}", process::shown(&command)))
}
