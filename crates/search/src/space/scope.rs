//! The scope of an exploration: which of a scenario's promises it checks, and which it leaves out.

use super::Bounds;
use netsplit_analysis::flaws::promised_models;
use netsplit_run::fault_budget::FaultKind;
use netsplit_run::tolerance::Tolerance;
use netsplit_run::{Expectation, Scenario, Unplayable, locals, names, open_to_judge, script, sometimes};
use netsplit_sim::NodeId;
use netsplit_text::SharedSort;

/// What an exploration of a scenario can say, and what it cannot.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Scope {
    /// The invariants that every state is held to.
    pub checked: Vec<&'static str>,
    /// The other invariants. They need time, or what clients asked and were told.
    pub unchecked: Vec<&'static str>,
    /// The consistency models and isolation levels that the store promises or the scenario expects. None is checked: a state has no history.
    pub models: Vec<&'static str>,
    /// The names of what a script states with `sometimes`. An exploration does not look for it.
    pub unsought: Vec<String>,
    /// What is tried although the scenario does not tolerate it, or not so often: kinds of faults, `delay` and `requests`.
    pub untolerated: Vec<&'static str>,
}

impl Scope {
    /// The scope for a scenario, within these bounds.
    ///
    /// # Errors
    /// The scenario cannot be played.
    pub fn of(scenario: &Scenario, bounds: Bounds) -> Result<Scope, Unplayable> {
        let session = open_to_judge(scenario.clone())?;
        let checked = locals(scenario, &[])?.map(|locals| locals.invariants().to_vec()).unwrap_or_default();
        let all = session.about().invariants.iter().map(|invariant| invariant.name);
        let unchecked = all.filter(|name| !checked.contains(name)).collect();
        let expected = scenario.expect.iter().filter_map(|expected| match expected {
            Expectation::Consistent(level, true) => Some(*level),
            _ => None,
        });
        let mut models: Vec<_> =
            promised_models(&*session).into_iter().chain(expected).map(|level| level.name()).collect();
        models.extend(script::isolation(scenario).map(|isolation| isolation.name()));
        models.shared_sort();
        models.dedup();
        let unsought = sometimes::declared(scenario).into_iter().map(|it| it.name).collect();
        Ok(Scope { checked, unchecked, models, unsought, untolerated: untolerated(&scenario.tolerates(), bounds) })
    }

    /// Whether some promise of the protocol is checked. That a script runs without a mistake is none.
    pub fn checks_a_promise(&self) -> bool {
        self.checked.iter().any(|name| script::ABOUT.invariants.iter().all(|usual| usual.name != *name))
    }
}

/// Any message may be late, lost or doubled, and timers expire at any moment. There is no way to count that.
fn untolerated(tolerance: &Tolerance, bounds: Bounds) -> Vec<&'static str> {
    let is_tried = |kind| match kind {
        FaultKind::Lose | FaultKind::Hold => true,
        FaultKind::Again => !tolerance.fifo,
        FaultKind::Fire => bounds.timeouts > 0,
        _ => false,
    };
    let is_limited = |kind| tolerance.faults.is_some_and(|faults| faults.most(kind).is_some());
    let kinds = FaultKind::NAMED.into_iter().filter(|(_, kind)| is_tried(*kind) && is_limited(*kind));
    let requests = (bounds.requests > 1 && !tolerance.requests.is_empty()).then_some("requests");
    kinds.map(|(name, _)| name).chain(tolerance.delay.map(|_| "delay")).chain(requests).collect()
}

/// The bounds with no more crashes than the scenario tolerates. A node restarts at once, so only one is down at a time.
pub fn tolerated(scenario: &Scenario, bounds: Bounds) -> Bounds {
    let tolerance = scenario.tolerates();
    let somebody = (0..names::size(scenario) as u16).any(|node| tolerance.may_fail(NodeId(node)));
    let most = match tolerance.faults.and_then(|faults| faults.most(FaultKind::Crash)) {
        _ if !somebody || !tolerance.allows_down(1) => 0,
        most => most.and_then(|most| u8::try_from(most).ok()).unwrap_or(u8::MAX),
    };
    Bounds { crashes: bounds.crashes.min(most), ..bounds }
}
