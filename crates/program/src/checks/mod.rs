//! What a simulated test can judge beside its workload, after every event (docs/workloads.md, "Elections and Raft"). Clients see
//! neither an election nor a partition, so no history could show these failures.

pub(crate) mod answering;
mod breach;
mod calm;
mod election;
mod own;
mod raft;
mod serving;

use crate::activity::Activity;
use crate::deployment::{Checks, Deployment, Rules};
use crate::own_invariant::When;
use crate::protocol::Program;
use breach::{Breach, Checked};
use election::ElectionWatch;
use netsplit_common::Invariant;
use netsplit_common::shared::answers::EVERY_REQUEST;
use netsplit_maelstrom::{Finding, finding};
use netsplit_sim::{Bilingual, Evidence, Localise, Scene, Violation, told};
use own::OwnWatch;
pub use own::Unshown;
use raft::RaftWatch;
pub use raft::checked_fields;
use serving::ServingWatch;
use std::rc::Rc;

/// The verdict has the last so many facts of a violation, and its evidence has all.
const TOLD_FACTS: usize = 4;

/// The invariants that these checks add.
pub(crate) fn invariants(checks: Checks) -> Vec<&'static Invariant> {
    let all: [(bool, &[Invariant]); 5] = [
        (checks.has_leaders(), &[election::ONE_LEADER, election::BY_MAJORITY]),
        (checks.elects_within.is_some(), &[election::STABLE]),
        (checks.rules.is_some(), &raft::OF_VOTES),
        (checks.rules == Some(Rules::Raft), &raft::OF_LOGS),
        (checks.serves_within.is_some(), &[serving::SERVES]),
    ];
    all.into_iter().filter(|(is_asked, _)| *is_asked).flat_map(|(_, invariants)| invariants).collect()
}

/// Whether an invariant demands that nodes answer. The last fact of its violation is about a node that has not.
pub(crate) fn demands_answers(invariant: &str) -> bool {
    [serving::SERVES.name, EVERY_REQUEST.name].contains(&invariant)
}

/// Whether an invariant demands that something happens in time.
pub(crate) fn is_liveness(deployment: &Deployment, invariant: &str) -> bool {
    [election::STABLE.name, serving::SERVES.name, EVERY_REQUEST.name].contains(&invariant)
        || deployment.invariants.iter().any(|it| it.name == invariant && it.when == When::Eventually)
}

#[derive(Clone, Default)]
pub(crate) struct Watches {
    election: ElectionWatch,
    raft: RaftWatch,
    serving: ServingWatch,
    pub own: OwnWatch,
    /// The first violation.
    broken: Option<Rc<(&'static str, Bilingual)>>,
    /// Its invariant, and the index of the log entries that it is about.
    pub blamed_index: Option<(&'static str, u64)>,
}

impl Watches {
    /// Looks at an event. Only the first violation of a run is returned.
    pub fn after(&mut self, deployment: &Deployment, scene: &Scene<Program>, activity: &Activity) -> Option<Violation> {
        if self.broken.is_some() {
            return None;
        }
        let breach = self.check(deployment, scene, activity).err()?;
        self.report(deployment, scene, breach)
    }

    /// Judges the user's `eventually`. Call it at the first event after the recovery, before [`Watches::after`].
    pub fn after_recovery(
        &mut self,
        deployment: &Deployment,
        scene: &Scene<Program>,
        was_calm: bool,
    ) -> Option<Violation> {
        if self.broken.is_some() {
            return None;
        }
        let breach = self.own.after_recovery(deployment, scene, was_calm).err()?;
        self.report(deployment, scene, breach)
    }

    fn report(&mut self, deployment: &Deployment, scene: &Scene<Program>, breach: Breach) -> Option<Violation> {
        let Breach { invariant, facts, index } = breach;
        self.blamed_index = index.map(|index| (invariant, index));
        let sentences = facts.iter().skip(facts.len().saturating_sub(TOLD_FACTS)).map(|(at, fact)| {
            let name = deployment.address(at.node);
            told!([fact], "{name} {fact}", "{name} {fact}")
        });
        let all = sentences.reduce(|all, next| told!([all, next], "{all}; {next}", "{all}；{next}"))?;
        self.broken = Some(Rc::new((invariant, all)));
        let evidence = facts.into_iter().map(|(at, fact)| Evidence::new(at.node, at.event, fact)).collect();
        Some(Violation { invariant, event: scene.event, evidence })
    }

    fn check(&mut self, deployment: &Deployment, scene: &Scene<Program>, activity: &Activity) -> Checked {
        let checks = deployment.checks;
        self.own.after(deployment, scene)?;
        if checks.has_leaders() {
            self.election.note_claim(deployment, scene)?;
        }
        if let Some(rules) = checks.rules {
            self.raft.after(rules, deployment, scene, activity)?;
        }
        if let Some(within) = checks.elects_within {
            self.election.check_stability(deployment, within, scene)?;
        }
        checks.serves_within.map_or(Ok(()), |within| self.serving.after(deployment, within, scene))
    }

    /// The violated invariant, or else all of them.
    pub fn findings(&self, deployment: &Deployment) -> Vec<Finding> {
        match self.broken.as_deref() {
            Some((invariant, sentence)) => vec![finding(invariant, false, sentence.clone())],
            None => {
                let ours =
                    invariants(deployment.checks).into_iter().map(|it| finding(it.name, true, it.statement.localise()));
                ours.chain(self.own.findings(deployment)).collect()
            }
        }
    }
}
