//! What the runs of a search have given its promises to judge. Code that does nothing breaks no promise, so a search
//! without a find is [green](super::not_green) only with this evidence.

use super::promises::{self, Basis};
use super::successes::Successes;
use netsplit_analysis::flaws::timed_checks;
use netsplit_analysis::variant_name;
use netsplit_protocols::shared::kv::Ret;
use netsplit_run::{Recorded, Scenario, Session, script, sometimes};
use netsplit_script::script::{Timed, Uncounted, invariant_outcomes};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

/// The evidence of a search. The totals of a hunt have these keys in JSON.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(default, rename_all = "kebab-case")]
pub struct Evidence {
    /// The name of each `sometimes`, and whether some run has seen it.
    pub sometimes: BTreeMap<String, bool>,
    /// The best that has come of any request.
    pub successes: Successes,
    /// The same for each request of the scenario's own script.
    pub successes_by_request: BTreeMap<String, Successes>,
    /// The models that this script promises, and what each has had to judge.
    pub promises: BTreeMap<String, Basis>,
    /// How the conditions and loops of its invariants have come out.
    pub invariant_outcomes: BTreeSet<u32>,
    /// Each `eventually` that has needed time, and the promise of answers, by the name of its invariant.
    pub deadlines: BTreeMap<String, Counting>,
}

/// Whether the time of a check has counted up to its deadline in some run.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Counting {
    /// Not in any, although the check has kept failing in one.
    Uncounted(Uncounted),
    /// So the search could have found a stall.
    Counted,
}

impl Evidence {
    /// That of a scenario before its first run.
    pub fn of(scenario: &Scenario) -> Evidence {
        let sometimes = sometimes::declared(scenario).into_iter().map(|it| (it.name, false)).collect();
        let mut evidence = Evidence { sometimes, promises: promises::stated(scenario), ..Evidence::default() };
        if let Some(design) = scenario.script().and_then(|_| script::design(scenario)) {
            let names = design.requests.iter().map(|request| request.name.to_owned());
            evidence.successes_by_request.extend(names.map(|name| (name, Successes::NoAnswers)));
        }
        evidence
    }

    /// Adds what a run shows.
    pub fn note(&mut self, run: &dyn Session) {
        for (name, _) in sometimes::seen(run) {
            if let Some(is_seen) = self.sometimes.get_mut(name) {
                *is_seen = true;
            }
        }
        if let Recorded::Run(recording) = run.recorded()
            && let Some(outcomes) = recording.monitor().and_then(invariant_outcomes)
        {
            self.invariant_outcomes.extend(outcomes.seen());
        }
        for (name, timed) in timed_checks(run) {
            let counting = match timed {
                Timed::Idle => continue,
                Timed::Late(reason) | Timed::Open(reason) => Counting::Uncounted(reason),
                Timed::Counted => Counting::Counted,
            };
            let best = self.deadlines.entry(name.to_owned()).or_insert(counting);
            *best = counting.max(*best);
        }
        // Building a history takes long, and as a rule the first few leave nothing open.
        let worst = self.successes_by_request.values().copied().fold(self.successes, Successes::min);
        if worst != Successes::AtLeastOne || self.promises.values().any(|it| it.is_open()) {
            self.note_history(run);
        }
    }

    fn note_history(&mut self, run: &dyn Session) {
        let history = run.history();
        for op in &history {
            let mut outcome = Successes::of(op, run.promise().is_some());
            self.successes = self.successes.max(outcome);
            // One such answer is no refusal, but a `cas` that never writes is as idle as one that refuses.
            if op.answer.as_ref().is_some_and(|(.., answer)| matches!(Ret::deserialize(answer), Ok(Ret::CasFailed))) {
                outcome = Successes::OnlyFailures;
            }
            if let Some(best) = self.successes_by_request.get_mut(variant_name(&op.op)) {
                *best = outcome.max(*best);
            }
        }
        for basis in self.promises.values_mut() {
            basis.note(run.about(), &history);
        }
    }

    /// Adds what another part of the search has shown.
    pub fn add(&mut self, other: &Evidence) {
        keep_best(&mut self.sometimes, &other.sometimes);
        self.successes = self.successes.max(other.successes);
        keep_best(&mut self.successes_by_request, &other.successes_by_request);
        keep_best(&mut self.promises, &other.promises);
        keep_best(&mut self.deadlines, &other.deadlines);
        self.invariant_outcomes.extend(&other.invariant_outcomes);
    }
}

fn keep_best<T: Copy + Ord>(known: &mut BTreeMap<String, T>, other: &BTreeMap<String, T>) {
    for (name, value) in other {
        let best = known.entry(name.clone()).or_insert(*value);
        *best = (*best).max(*value);
    }
}
