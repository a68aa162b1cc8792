//! What a retest notes of its runs.

use super::answer::FaultRuns;
use crate::hunt::successes::served;
use crate::unreached::Reached;
use netsplit_analysis::flaws::{ANSWERED, Flaw};
use netsplit_program::{Unshown, doubt, unshown};
use netsplit_run::{Recorded, Scenario, Session, program};
use netsplit_sim::Bilingual;
use netsplit_sim::trace::What;
use std::collections::BTreeSet;

/// What the runs of a retest have shown.
#[derive(Default)]
pub(super) struct Outcome {
    pub runs: u32,
    /// Those of them with added faults.
    pub fault_runs: FaultRuns,
    /// The run with the find's flaw, or else the first with another.
    pub failure: Option<(Flaw, Scenario)>,
    /// The types of their messages between nodes.
    pub tags: BTreeSet<&'static str>,
    /// The names of the timers that have expired in them, or were still running at the end.
    pub timers: BTreeSet<&'static str>,
    /// Whether any of them has come to its end.
    pub has_ended: bool,
    /// What they have [`served`].
    pub served: BTreeSet<String>,
    /// Why a violation in one of them does not count.
    pub doubt: Option<Bilingual>,
    /// The user's invariants that none of them could judge. Nothing before the first run.
    pub unjudged: Option<Vec<Unshown>>,
    /// The lines that they have run.
    pub reached: Reached,
}

impl Outcome {
    /// Notes all of a played run but its failure.
    pub fn note(&mut self, session: &dyn Session) {
        self.reached.add(session.trace());
        self.served.extend(served(session));
        if let Recorded::Run(run) = session.recorded() {
            if !session.violations().is_empty() && self.doubt.is_none() {
                self.doubt = doubt(run);
            }
            let here = unshown(run);
            let all = self.unjudged.get_or_insert_with(|| here.clone());
            all.retain(|known| here.iter().any(|it| it.invariant == known.invariant));
        }
        self.has_ended |= session.cursor().time >= session.scenario().until;
        self.tags.extend(tags_of(session));
        for (_, row) in session.trace().events() {
            if let What::Timer(name) = row.what {
                self.timers.insert(name);
            }
        }
        self.timers.extend(session.nodes().iter().flat_map(|node| &node.timers).map(|timer| timer.name));
    }
}

/// The types of the messages between a run's nodes. Clients and services have types that no program can rename.
pub(super) fn tags_of(run: &dyn Session) -> impl Iterator<Item = &'static str> {
    let nodes = program::test_of(run.scenario()).map_or(u32::MAX, |test| test.nodes);
    let messages = run.trace().messages_in(0..u32::MAX).map(|(_, message)| message);
    messages.filter(move |it| u32::from(it.name.from.0.max(it.name.to.0)) < nodes).map(|it| it.tag.name)
}

/// Whether a run is a program's test that was played to its end.
pub(super) fn fails_at_end(run: &dyn Session) -> bool {
    program::report(run).is_some_and(|summary| summary.is_complete)
}

/// A request that hangs is a deadlock only as long as no timer runs, and a harmless edit can change that.
pub(super) fn is_same(one: &Flaw, other: &Flaw) -> bool {
    one == other || hangs(one) && hangs(other)
}

/// Whether the flaw is that a request has no answer.
pub(super) fn hangs(flaw: &Flaw) -> bool {
    matches!(flaw, Flaw::Deadlock | Flaw::Invariant(ANSWERED))
}

/// The run of a scenario at its start, if it can be played.
pub(super) fn open(scenario: &Scenario) -> Option<Box<dyn Session>> {
    netsplit_run::open_to_judge(scenario.clone()).ok()
}
