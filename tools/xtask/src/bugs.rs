//! `cargo xtask bench bugs`: how many seeds each known bug takes to be found, printed and kept in [`PAGE`].

use std::fs;
use std::process::Command;

use crate::project::{Project, protocols};
use crate::{Failure, builds};

/// What `cargo xtask bench` calls it.
pub const NAME: &str = "bugs";
/// What is measured.
pub const ABOUT: &str = "how soon sweeps and hunts find each known bug; kept in crates/search/tests/bugs.md";

const PAGE: &str = "crates/search/tests/bugs.md";

/// What stands above the table.
const PREFACE: &str = "\
# How soon each bug is found

Every protocol has rules that you can break on purpose. This table shows how many random runs it takes to notice. Each
bug is tried with generated faults, 500 seeds at a time, and no further once 100 seeds have found it. Its row says how many were tried,
at most 5,000. A seed finds a bug if the first violated invariant is the one that the bug is known for. A bug that breaks only a
consistency model has no such seed, even if `netsplit sweep` finds it.

*Median seeds to find it* is the median number of seeds from one find to the next; a random run has 300 to 2,500 events.

The last two columns are about one [hunt](../../../docs/searching.md) that knows nothing of the bug, but has the settings that it needs.
**Hunts were tuned on these bugs**, so the columns say little about a bug of yours;
[a benchmark](../../../docs/performance.md#benchmarks) tries bugs that hunts were not tuned on. A turn is one run, or some random
orders of events. *Its work* counts thousands of events; a thousand take a few milliseconds. A hunt stops
after 40 million events. Its find counts only if the same run is fine without the bug. A dash means that nothing was found, because the
bug takes a rare schedule or other settings. The gallery has a scenario that shows it, usually with the bug's name.

*First* is the first seed that finds the bug. This prints a link to its run:
`netsplit sweep raft/calm --bug vote-not-durable --seeds 21..22`.
`cargo xtask bench bugs` writes this page; do not edit it. It comes out the same on every machine.

";

/// Measures, prints, keeps. Says whether it could.
pub fn bench(project: &Project) -> Result<bool, Failure> {
    let command = ["run", "--release", "--quiet", "--package", "netsplit-cli", "--", NAME];
    let output = project.command("cargo", &command).output().map_err(|error| format!("cannot run cargo: {error}"))?;
    let table = String::from_utf8_lossy(&output.stdout);
    print!("{table}");
    // It ends with 1 if a bug was found by no seed: that is a result.
    if !matches!(output.status.code(), Some(0 | 1)) {
        eprint!("{}", String::from_utf8_lossy(&output.stderr));
        return Ok(false);
    }
    let path = project.root.join(PAGE);
    fs::write(&path, format!("{PREFACE}{table}"))
        .map_err(|error| format!("cannot write {}: {error}", path.display()))?;
    Ok(true)
}

/// Measures the protocols that have no row on the page, and appends their rows. The tests must have been built.
pub fn add_missing(project: &Project) -> Result<(), Failure> {
    // `cargo run` would choose other features of the dependencies than the tests, and compile everything again.
    let target = std::env::var_os("CARGO_TARGET_DIR").unwrap_or_else(|| "target".into());
    let program = project.root.join(target).join(builds::PROFILE).join("netsplit");
    let path = project.root.join(PAGE);
    let cannot = |error| format!("{}: {error}", path.display());
    let mut page = fs::read_to_string(&path).map_err(cannot)?;
    for (name, _) in protocols(&project.root)? {
        let row = format!("| {name} |");
        if !page.contains(&row) {
            let output = Command::new(&program).args([NAME, &name]).output();
            let output = output.map_err(|error| format!("cannot run {}: {error}", program.display()))?;
            if !matches!(output.status.code(), Some(0 | 1)) {
                return Err(format!("cannot measure {name}: {}", String::from_utf8_lossy(&output.stderr)));
            }
            let table = String::from_utf8_lossy(&output.stdout);
            page.extend(table.split_inclusive('\n').filter(|line| line.starts_with(&row)));
        }
    }
    fs::write(&path, page).map_err(cannot)
}
