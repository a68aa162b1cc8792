//! An exploration as people ask for it: of every request, within limits, and perhaps under a constraint.

use super::constraint::{BadConstraint, Constraint};
use super::every::every;
use super::requests::Requests;
use super::shared::{Explored, Progress, processes};
use super::{Bounds, Setup, Space, Standing, tolerated};
use crate::hunt::Covered;
use netsplit_protocols::About;
use netsplit_run::{Scenario, Unplayable, names};
use std::sync::Arc;

/// The first look along the timeline ends after so many states, or steps...
const FIRST_STATES: usize = 500_000;
const FIRST_DEPTH: usize = 100;
/// ...or after one handler for so many bytes of the memory limit. Each may leave a state, and most memory is needed later.
const MEMORY_PER_FIRST_HANDLER: usize = 2 << 10;

/// An exploration that is ready to run.
pub struct Exploration<'a> {
    base: &'a Scenario,
    /// With no more requests than there are, and no more crashes than the scenario tolerates.
    pub bounds: Bounds,
    /// What clients may ask.
    pub requests: Requests,
    /// The timeline's requests, for a first look. Who lists requests expects trouble there, often too deep for a search of all.
    first: Option<Requests>,
    constraint: Option<Arc<Constraint>>,
}

impl<'a> Exploration<'a> {
    /// Tries every request.
    pub fn new(about: &'static About, base: &'a Scenario, bounds: Bounds) -> Exploration<'a> {
        let first = Some(Requests::of_timeline(base, bounds.requests)).filter(|it| it.count() > 0);
        Exploration { first, ..Exploration::of(every(about, base, bounds.requests), base, bounds) }
    }

    /// Tries only the requests of the scenario's timeline, in their order.
    pub fn along_timeline(base: &'a Scenario, bounds: Bounds) -> Exploration<'a> {
        Exploration::of(Requests::of_timeline(base, bounds.requests), base, bounds)
    }

    fn of(requests: Requests, base: &'a Scenario, bounds: Bounds) -> Exploration<'a> {
        let bounds = Bounds { requests: requests.count(), ..tolerated(base, bounds) };
        Exploration { base, bounds, requests, first: None, constraint: None }
    }

    /// From now on, it goes on only from states in which a condition holds.
    ///
    /// # Errors
    /// The text is no such condition, which is said with `Ok`; or the scenario cannot be played.
    pub fn constrain(&mut self, text: &str) -> Result<Result<(), BadConstraint>, Unplayable> {
        let constraint = match Constraint::read(text, self.base)? {
            Ok(constraint) => Arc::new(constraint),
            Err(bad) => return Ok(Err(bad)),
        };
        if let Some(locals) = processes(self.base, &[])? {
            let setup = Setup::of(self.base, Some(constraint.clone()));
            let (space, mut worker) =
                Space::with(setup, &Requests::listed(&[]), names::size(self.base), self.bounds, locals);
            if let Some((variable, owner)) = constraint.condition.misplaced_variable(&worker.started(&space)) {
                return Ok(Err(BadConstraint::Misplaced { variable, owner }));
            }
            if space.cut_off() == space.len() {
                return Ok(Err(BadConstraint::FalseAtStart));
            }
        }
        self.constraint = Some(constraint);
        Ok(Ok(()))
    }

    /// Explores until it is over, or `enough` says so. Also returns the lines and branches that ran. Nothing if the protocol has no
    /// invariants about states alone.
    ///
    /// # Errors
    /// The scenario cannot be played.
    pub fn run(
        &self,
        threads: usize,
        enough: &mut dyn FnMut(&mut Progress) -> bool,
    ) -> Result<Option<(Explored, Covered)>, Unplayable> {
        let Exploration { base, bounds, constraint, .. } = self;
        if let Some(first) = &self.first {
            let mut is_stopped = false;
            let bounds = Bounds { requests: first.count(), ..*bounds };
            let looked = first.explore(base, bounds, constraint.clone(), threads, &mut |progress| {
                is_stopped = enough(progress);
                let is_costly = progress.executed() > (bounds.memory / MEMORY_PER_FIRST_HANDLER) as u64;
                is_stopped || is_costly || progress.space.len() > FIRST_STATES || progress.space.depth() > FIRST_DEPTH
            })?;
            if is_stopped || looked.as_ref().is_none_or(|(it, _)| matches!(it.standing, Standing::Found(_))) {
                return Ok(looked);
            }
        }
        self.requests.explore(base, *bounds, constraint.clone(), threads, enough)
    }
}
