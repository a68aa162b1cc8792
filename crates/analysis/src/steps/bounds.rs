//! What a run that is made from a find may do: what the scenario tolerates, or else what the find does itself.
//!
//! Moving and removing steps can go beyond that without any further fault. Without its restart, a node stays down while others
//! fail. Shorter waits bring requests closer together. And a timer that was overdue after a pause expires early without it.

use super::{Step, Steps};
use crate::replay::Replay;
use crate::tolerance::allowance::Allowance;
use crate::tolerance::early_timeouts::early_timeouts;
use crate::tolerance::request_rate::count_too_close;
use netsplit_protocols::About;
use netsplit_run::fault_budget::{FaultBudget, FaultKind};
use netsplit_run::{Capabilities, Scenario, Session};
use netsplit_sim::{Intervention, Timing};

type Open<'a> = &'a dyn Fn(&Scenario) -> Option<Box<dyn Session>>;

/// The limits that a run made from a find must keep.
pub struct Bounds {
    most_down: usize,
    may_break_fifo: bool,
    most_too_close: usize,
    /// Nothing if the find has no timer that could become an early one.
    most_early: Option<usize>,
}

impl Bounds {
    /// The bounds of a find, given its replay. `open` starts the run of a scenario.
    pub fn of(find: &Scenario, replay: &Replay, open: Open) -> Bounds {
        let tolerance = find.tolerates();
        Bounds {
            most_down: tolerance.down.map_or(usize::MAX, |most| replay.down.max(most.into())),
            may_break_fifo: replay.breaks_fifo,
            most_too_close: count_too_close(&tolerance, find),
            most_early: if fires_at_resume(find) { count_early(find, open) } else { None },
        }
    }

    /// Whether a run with this replay keeps them.
    pub fn admit(&self, run: &Scenario, replay: &Replay, open: Open) -> bool {
        replay.down <= self.most_down
            && (self.may_break_fifo || !replay.breaks_fifo)
            && count_too_close(&run.tolerates(), run) <= self.most_too_close
            && (self.most_early.is_none() || count_early(run, open) <= self.most_early)
    }
}

/// Whether a timer is made to expire in the instant in which its node resumes.
fn fires_at_resume(scenario: &Scenario) -> bool {
    scenario.timeline.iter().any(|fire| {
        let Intervention::Fire(node, _) = &fire.what else { return false };
        scenario.timeline.iter().any(|it| it.when.at == fire.when.at && it.what == Intervention::Resume(node.clone()))
    })
}

fn count_early(scenario: &Scenario, open: Open) -> Option<usize> {
    let mut session = open(scenario)?;
    session.advance(scenario.until, u32::MAX);
    Some(early_timeouts(&mut *session))
}

impl Steps {
    /// The faults that may be added to keep these steps in order: what they leave of the scenario's budget. A kind
    /// of fault that they do not have must also be one that `may_add`.
    pub fn allowance(&self, about: &'static About, may_add: &dyn Fn(FaultKind) -> bool) -> Allowance {
        let scenario = &self.scenario;
        let tolerated = Allowance::new(about, scenario, None);
        let mut budget = FaultBudget::default();
        for kind in [FaultKind::Hold, FaultKind::Lose, FaultKind::Fire] {
            let is_own = |step: &&Step| step.fault() == Some(kind) && !step.is_barrier();
            let own = self.list.iter().filter(is_own).count() as u32;
            // A program reads its clock, so an early timeout does nothing to it.
            let has_effect = kind != FaultKind::Fire || !Capabilities::of(scenario).needs_runtime;
            if has_effect && (own > 0 || may_add(kind) && scenario.timing == Timing::Asynchronous) {
                budget = budget.with(kind, tolerated.most(kind).map(|most| most.saturating_sub(own)));
            }
        }
        Allowance::new(about, scenario, Some(budget))
    }
}
