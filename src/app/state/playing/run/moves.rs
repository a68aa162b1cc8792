//! What a person does to the run: interventions, which may take it over from its scenario, and their undoing.

use super::CurrentRun;
use netsplit_run::{Recorded, Refusal, Tree, Unplayable, branches, by_hand};
use netsplit_sim::{Control, EventId, Intervention, PlanPart, Planned};

/// What an undo has taken back.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Undone {
    Nothing,
    /// A move by hand.
    Move,
    /// An intervention, whose run stays as a branch.
    KeptAsBranch,
}

impl CurrentRun {
    /// Whether messages and timers wait for the person at the cursor.
    pub fn is_by_hand(&self) -> bool {
        by_hand::is_by_hand(self.session())
    }

    /// Whether the run is by hand, and no later move is recorded or planned.
    pub fn awaits_move(&self) -> bool {
        let Recorded::Run(recording) = self.session.recorded() else { return false };
        let cursor = self.cursor();
        self.is_by_hand()
            && cursor.events >= self.session.trace().len()
            && self.session.interventions().last().is_none_or(|last| last.when.at <= cursor.time)
            && !PlanPart::ALL.into_iter().any(|part| recording.has_ahead(part))
    }

    /// Intervenes at the cursor, until one of the interventions breaks an invariant. Returns the event of the first.
    /// If the person `takes_over`, they cancel what the scenario still plans.
    pub fn intervene_all(&mut self, all: Vec<Intervention<Tree>>, takes_over: bool) -> Result<EventId, Refusal> {
        let mut events = Vec::new();
        let mut is_broken = false;
        for what in all {
            let event = self.intervene(what, takes_over)?;
            events.push(event);
            is_broken = self.session.violations().iter().any(|violation| violation.event >= event);
            if is_broken {
                break;
            }
        }
        let paced = if takes_over && !is_broken { by_hand::send_paced(&mut *self.session) } else { 0 };
        let done = self.session.interventions();
        if let Some(last) = done.last() {
            self.batches.push((last.when.at, done.len() - events.len() - paced..done.len()));
        }
        Ok(events.first().copied().unwrap_or(EventId::NONE))
    }

    /// The same for one.
    pub fn intervene(&mut self, what: Intervention<Tree>, takes_over: bool) -> Result<EventId, Refusal> {
        // The plan stays as the other branch, even if none of it has been played yet.
        let cancels = takes_over && !by_hand::cancelled_by(self.session(), &what).is_empty();
        let forks = if cancels && self.cancelled().is_empty() {
            self.branches.begin(&*self.session);
            true
        } else {
            self.branches.before_intervening(&*self.session)
        };
        self.breakpoints.before(&*self.session);
        let done = if takes_over { by_hand::make_move(&mut *self.session, what) } else { self.session.intervene(what) };
        match &done {
            Ok(event) => {
                self.breakpoints.after_intervention(&*self.session);
                self.after_change();
                self.latest_move = takes_over.then_some(*event);
            }
            Err(_) if forks => self.branches.refused(),
            Err(_) => {}
        }
        done
    }

    /// The parts of the scenario's plan that the person has cancelled in this branch.
    pub fn cancelled(&self) -> Vec<PlanPart> {
        self.session.interventions().iter().filter_map(|deed| PlanPart::cancelled_by(&deed.what)).collect()
    }

    /// The number of the nearest branch in which nothing is cancelled. It is added if the person has removed it.
    pub fn planned_branch(&mut self) -> u32 {
        let keeps_plan = |deed: &Planned<Tree>| PlanPart::cancelled_by(&deed.what).is_none();
        let mut branch = self.branches.get(self.branches.current());
        while let Some(parent) = branch.and_then(|it| self.branches.get(it.parent?)) {
            if parent.deeds.iter().all(keeps_plan) {
                return parent.number;
            }
            branch = Some(parent);
        }
        let done = self.session.interventions();
        let kept = done.iter().take_while(|deed| keeps_plan(deed)).count();
        let upto = done.get(kept).map_or(self.cursor(), |deed| branches::begun(deed.when, self.session.trace()));
        self.branches.add(&*self.session, done[..kept].to_vec(), upto)
    }

    /// The event of the latest intervention.
    pub fn latest_intervention(&self) -> Option<EventId> {
        let latest = self.session.interventions().last()?;
        Some(EventId(branches::begun(latest.when, self.session.trace()).events))
    }

    /// Whether all that the person has done is to switch to playing by hand.
    pub fn has_only_switched(&self) -> bool {
        let done = self.session.interventions();
        !done.is_empty() && done.iter().all(|deed| Control::of(&deed.what).is_some()) && self.is_by_hand()
    }

    /// Takes the latest action back. If the run went by itself, what the action led to stays as a branch of this name, in
    /// place of the branch of the undo before.
    pub fn undo(&mut self, name: &str) -> Result<Undone, Unplayable> {
        let done = self.session.interventions();
        let Some(last) = done.last() else { return Ok(Undone::Nothing) };
        let batch = self.batches.iter().rfind(|(at, batch)| *at == last.when.at && batch.end == done.len());
        // A link knows no batches, but the timeouts that completed a move still go back with it.
        let paced = done[1..].iter().rev().take_while(|deed| by_hand::is_paced(self.session(), deed)).count();
        let count = batch.map_or(1 + paced, |(_, batch)| batch.len().max(1));
        let before = branches::begun(done[done.len() - count].when, self.session.trace()).events;
        // By hand, nothing follows from a move that making it again would not bring back.
        let is_by_hand = self.session.trace().is_by_hand(self.session.trace().len());
        let (left, known) = (self.branches.current(), self.branches.all().len());
        for _ in 0..count {
            self.branches.undo(&mut self.session)?;
        }
        let added: Vec<u32> = self.branches.all()[known..].iter().map(|branch| branch.number).collect();
        if is_by_hand {
            // The current branch cannot be removed, so `left` goes only if the move had begun it.
            added.iter().chain([&left]).for_each(|number| self.branches.remove(*number));
        } else if let Some(&kept) = added.first() {
            self.branches.rename(kept, name);
            self.undone_branch.replace(kept).into_iter().for_each(|earlier| self.branches.remove(earlier));
        }
        // The time that a move by hand took goes back with it.
        if self.session.trace().is_by_hand(before) {
            self.go_to(before.min(self.cursor().events));
        }
        self.after_change();
        Ok(if is_by_hand { Undone::Move } else { Undone::KeptAsBranch })
    }
}
