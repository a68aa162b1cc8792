//! Which faults a find needs, and which of them a program's test has not asked for.

use netsplit_scenario::fault_budget::FaultKind;
use netsplit_scenario::internal::Capabilities;
use netsplit_scenario::internal::faults::plural_of;
use netsplit_scenario::{Scenario, open_to_judge};
use netsplit_sim::{Intervention, Ratio};
use netsplit_study::internal::early_timeouts;
use serde_json::Value;

/// Adds them to the JSON of a shrunk find, in the spelling of `--only`.
pub fn add_to(find: &mut Value, found: &Scenario, base: &Scenario) {
    let needed = || FaultKind::NAMED.into_iter().filter(|(_, kind)| has(found, *kind, base));
    find["faults"] = needed().map(|(name, _)| name).collect();
    if Capabilities::of(base).is_maelstrom_test {
        let is_asked = |kind| match kind {
            // One of the nemesis's partitions is made of cuts.
            FaultKind::Part | FaultKind::Cut => has(base, FaultKind::Part, base) || has(base, FaultKind::Cut, base),
            _ => has(base, kind, base),
        };
        find["faults-not-in-test"] = needed().filter(|(_, kind)| !is_asked(*kind)).map(|(name, _)| name).collect();
    }
}

/// Whether a run has faults of a kind. A network or a disk counts as slow if it differs from that of `base`.
fn has(run: &Scenario, kind: FaultKind, base: &Scenario) -> bool {
    let is_planned = run.timeline.iter().any(|planned| FaultKind::of(&planned.what) == Some(kind));
    let mut links = std::iter::once(run.link).chain(run.timeline.iter().filter_map(|planned| match planned.what {
        Intervention::Network(link) | Intervention::Relink(_, _, link) => Some(link),
        _ => None,
    }));
    match kind {
        FaultKind::Fire => is_planned && has_early_timeouts(run),
        FaultKind::Lose => is_planned || links.any(|link| link.loss != Ratio::ZERO),
        FaultKind::Again => is_planned || links.any(|link| link.duplicate != Ratio::ZERO),
        FaultKind::Hold => is_planned || links.any(|link| link.reorder != Ratio::ZERO),
        FaultKind::Slow => links.any(|link| (link.latency, link.fifo) != (base.link.latency, base.link.fifo)),
        FaultKind::Disk => is_planned || run.disk != base.disk,
        _ => is_planned,
    }
}

fn has_early_timeouts(run: &Scenario) -> bool {
    open_to_judge(run.clone()).is_ok_and(|mut session| {
        session.advance(run.until, u32::MAX);
        early_timeouts(&mut *session) > 0
    })
}

/// The same for people. Nothing if the JSON does not say it.
pub fn in_words(find: &Value) -> Option<String> {
    let list = |key: &str| {
        let names = find[key].as_array()?.iter().filter_map(|name| Some(plural_of(name.as_str()?)?.en));
        Some(names.collect::<Vec<_>>().join(", "))
    };
    Some(match (list("faults")?, list("faults-not-in-test")) {
        (needed, _) if needed.is_empty() => "needs no faults".to_owned(),
        (needed, None) => format!("needs {needed}"),
        (needed, Some(other)) if other.is_empty() => format!("needs {needed}, which the test asked for"),
        (needed, Some(other)) if other == needed => format!("needs {needed}, which the test did not ask for"),
        (needed, Some(other)) => format!("needs {needed}; the test did not ask for {other}"),
    })
}
