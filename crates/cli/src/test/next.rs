//! The commands that lead on from a test.

use super::outcome::Outcome;
use crate::args::TestArgs;
use crate::shell;
use netsplit_program::javascript::is_javascript;
use netsplit_run::program::maelstrom::Workload;
use std::path::Path;

/// Pairs of a purpose and a command. A failure is explained, and only a pass is searched further.
pub fn commands(how: &TestArgs, outcome: &Outcome) -> Vec<(&'static str, String)> {
    let (saved, link) = (outcome.saved.as_deref().map(shell::word), outcome.simulated.as_ref().map(|(.., link)| link));
    let mut next = Vec::new();
    if let Some(folder) = &outcome.folder {
        next.push(("its history, the nodes' standard error and the run are in", shell::word(folder)));
    }
    match (&saved, link) {
        (Some(file), _) => next.push(("to see it in the page", format!("netsplit open {file}"))),
        (None, Some(link)) => next.push(("the LINK of this test", link.clone())),
        (None, None) => {}
    }
    if let Some(file) = saved.as_ref().filter(|_| outcome.holds() == Some(false)) {
        next.push(("to explain the failure", format!("netsplit why {file}")));
        if link.is_some() {
            next.push(("to check a fix", format!("netsplit retest {file} --program {}", shell::word(&how.bin))));
        }
        next.extend(check(outcome).map(|command| ("to judge the history again", command)));
    }
    let has_unserved = outcome.holds().is_none() && outcome.report.findings.iter().any(|it| !it.operations.is_empty());
    if let Some(file) = saved.as_ref().filter(|_| has_unserved && outcome.unfinished.is_none()) {
        next.push(("to follow a request that did not succeed", format!("netsplit why {file}")));
    }
    if link.is_some() && outcome.holds() == Some(true) {
        // With the program's file, so that a search tries its latest build.
        let run = format!("{} --program {}", saved.as_deref().unwrap_or("LINK"), shell::word(&how.bin));
        next.push(("to try more seeds, each with random faults", format!("netsplit sweep {run} --seeds 0..20")));
        next.push(("to search for a small run that fails", format!("netsplit hunt {run} --for 60s")));
    }
    let is_source = |path: &&Path| is_javascript(&path.to_string_lossy());
    let source = [how.bin.as_path()].into_iter().chain(how.arguments.iter().map(Path::new)).find(is_source);
    if let Some(source) = source.filter(|_| link.is_none()) {
        let options = format!("--simulate --bin {}", shell::word(source));
        next.push(("to simulate it, which is faster and can be repeated and searched, use the options", options));
    }
    next
}

/// `netsplit check` on the history, if that shows the failure.
fn check(outcome: &Outcome) -> Option<String> {
    let (folder, failure) = (shell::word(outcome.folder.as_deref()?), outcome.report.failure()?);
    let (workload, level) = (outcome.test.workload?, failure.property);
    let is_promise = workload != Workload::Echo && outcome.test.properties().get(2) == Some(&level);
    // `check` knows nothing of what only a strict test asks.
    (is_promise && !outcome.test.strict && failure.anomaly != Some("unseen"))
        .then(|| format!("netsplit check --model {} --level {level} --explain {folder}", workload.name()))
}
