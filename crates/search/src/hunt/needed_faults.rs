//! Which faults a find needs, and which of them a program's test has not asked for.

use super::own_network::{LinkEffect, needed_effects};
use netsplit_analysis::tolerance::{NetworkExcess, Untimely, early_timeouts, untimely_by_hand};
use netsplit_run::fault_budget::FaultKind;
use netsplit_run::faults::plural_of;
use netsplit_run::{Capabilities, Scenario, open, open_to_judge};
use netsplit_sim::{Control, Intervention, Ratio};
use serde::{Deserialize, Serialize};
use std::fmt::{self, Display, Formatter};

/// The kinds of fault of a shrunk find, in the spelling of `--only`.
#[derive(Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub struct NeededFaults {
    faults: Vec<String>,
    /// Nothing if the run is no program's test.
    #[serde(skip_serializing_if = "Option::is_none")]
    faults_not_in_test: Option<Vec<String>>,
    /// Whether timers are kept waiting without a pause. `--only` has no name for that.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    late_timers: bool,
    /// What it needs of the scenario's own network.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    own_network: Vec<LinkEffect>,
    /// What its network does that the scenario's own would not.
    #[serde(default)]
    pub beyond_network: Vec<NetworkExcess>,
}

impl NeededFaults {
    /// Those of a run that was found in a search of `base`. `shows` says whether another run has what was found.
    pub(super) fn of(found: &Scenario, base: &Scenario, shows: &dyn Fn(&Scenario) -> bool) -> NeededFaults {
        let mut needed = faults_of(found, base);
        let by_hand = untimely(found);
        // By hand, every timer is picked, whether it is due or not.
        needed.retain(|(_, kind)| *kind != FaultKind::Fire || by_hand.as_ref().is_none_or(|timers| timers.is_early));
        let is_asked = |kind| match kind {
            // One of the nemesis's partitions is made of cuts.
            FaultKind::Part | FaultKind::Cut => has(base, FaultKind::Part, base) || has(base, FaultKind::Cut, base),
            _ => has(base, kind, base),
        };
        let unasked = || needed.iter().filter(|(_, kind)| !is_asked(*kind)).map(|(name, _)| name.to_string()).collect();
        NeededFaults {
            faults: needed.iter().map(|(name, _)| name.to_string()).collect(),
            faults_not_in_test: Capabilities::of(base).is_maelstrom_test.then(unasked),
            late_timers: by_hand.is_some_and(|timers| timers.is_late),
            own_network: needed_effects(found, &Vec::from_iter(needed.iter().map(|(_, kind)| *kind)), shows),
            beyond_network: NetworkExcess::of(found, base),
        }
    }
}

/// The kinds of fault of a run that was found in a search of `base`, each with its name.
pub(super) fn faults_of(found: &Scenario, base: &Scenario) -> Vec<(&'static str, FaultKind)> {
    FaultKind::NAMED.into_iter().filter(|(_, kind)| has(found, *kind, base)).collect()
}

/// Whether a run has faults of a kind. A network or a disk counts as slow if it differs from that of `base`.
fn has(run: &Scenario, kind: FaultKind, base: &Scenario) -> bool {
    let is_planned = run.timeline.iter().any(|planned| FaultKind::of(&planned.what) == Some(kind));
    let mut links = std::iter::once(run.link).chain(run.timeline.iter().filter_map(|planned| match planned.what {
        Intervention::Network(link) | Intervention::Relink(_, _, link) => Some(link),
        _ => None,
    }));
    let is_by_hand = is_by_hand(run);
    match kind {
        // By hand, whatever is not picked is late, and a picked timer is no intervention of the trace.
        FaultKind::Hold if is_by_hand => true,
        FaultKind::Fire if is_by_hand => is_planned,
        FaultKind::Fire => is_planned && has_early_timeouts(run),
        FaultKind::Lose => is_planned || links.any(|link| link.loss != Ratio::ZERO),
        FaultKind::Again => is_planned || links.any(|link| link.duplicate != Ratio::ZERO),
        FaultKind::Hold => is_planned || links.any(|link| link.reorder != Ratio::ZERO || base.link.fifo && !link.fifo),
        FaultKind::Slow => links.any(|link| link.latency != base.link.latency),
        FaultKind::Disk => is_planned || run.disk != base.disk,
        _ => is_planned,
    }
}

fn is_by_hand(run: &Scenario) -> bool {
    run.timeline.iter().any(|planned| Control::of(&planned.what) == Some(Control::ByHand(true)))
}

/// Nothing if the run is not played by hand.
fn untimely(run: &Scenario) -> Option<Untimely> {
    if !is_by_hand(run) {
        return None;
    }
    let mut session = open(run.clone()).ok()?;
    session.advance(run.until, u32::MAX);
    Some(untimely_by_hand(&*session))
}

fn has_early_timeouts(run: &Scenario) -> bool {
    open_to_judge(run.clone()).is_ok_and(|mut session| {
        session.advance(run.until, u32::MAX);
        early_timeouts(&mut *session) > 0
    })
}

impl Display for NeededFaults {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        let list =
            |names: &[String]| names.iter().filter_map(|name| Some(plural_of(name)?.en)).collect::<Vec<_>>().join(", ");
        let faults = match (list(&self.faults), self.faults_not_in_test.as_deref().map(list)) {
            (needed, _) if needed.is_empty() => None,
            (needed, None) => Some(needed),
            (needed, Some(other)) if other.is_empty() => Some(format!("{needed}, which the test injects too")),
            (needed, Some(other)) if other == needed => Some(format!("{needed}, which only the hunt injects")),
            (needed, Some(other)) => Some(format!("{needed}; only the hunt injects {other}")),
        };
        let faults = match faults {
            Some(faults) if self.late_timers => Some(format!("{faults}, late timers")),
            faults => faults,
        };
        let effects = Vec::from_iter(self.own_network.iter().map(|effect| effect.plural())).join(" and ");
        match faults {
            None if effects.is_empty() => write!(f, "needs no faults"),
            None => write!(f, "needs {effects}, which the scenario's own network causes"),
            Some(faults) if effects.is_empty() => write!(f, "needs {faults}"),
            Some(faults) => {
                write!(f, "needs {faults}; it also needs {effects}, which the scenario's own network causes")
            }
        }
    }
}
