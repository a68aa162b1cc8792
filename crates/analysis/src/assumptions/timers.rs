//! Finds timers that expire out of turn in a run by hand. There, time jumps to the picked timer, so that one is not early by the
//! clock. But to the nodes it is the same if another one is late: the lease ends at the server while its holder still trusts it.

use super::{Assumption, Audit, Offence};
use netsplit_protocols::any::AnyWorld;
use netsplit_run::Recorded;
use netsplit_run::fault_budget::FaultKind;
use netsplit_run::tolerance::Tolerance;
use netsplit_sim::trace::What;
use netsplit_sim::{Condition, EventId, InterventionKind, NodeId, Time};

/// A running timer of a node that is up.
struct Timer {
    node: NodeId,
    name: &'static str,
    due: Time,
}

impl Audit<'_> {
    pub(super) fn check_timers(&mut self) {
        let Recorded::Run(recording) = self.session.recorded() else { return };
        let tolerance = self.scenario.tolerates();
        let most = tolerance.faults.and_then(|it| it.most(FaultKind::Fire));
        if most.is_none() && tolerance.reliable.is_empty() {
            return;
        }
        let trace = recording.trace();
        let mut early = 0;
        for (nth, (begin, _)) in trace.switches().iter().enumerate().filter(|(_, (_, by_hand))| *by_hand) {
            let end = trace.switches().get(nth + 1).map_or(trace.len(), |(event, _)| event.0 + 1);
            let mut timers = Vec::new();
            recording.watch(begin.0..end, &mut |event, world| {
                if let Some((row, offence)) = trace.event(event).zip(self.out_of_turn(event, &timers, &tolerance)) {
                    let is_timeout = matches!(row.what, What::Timer(_));
                    early += u32::from(is_timeout);
                    match most {
                        Some(0) => self.note(Assumption::TimersOnTime, event, offence),
                        Some(most) if early > most => {
                            self.note(Assumption::Faults(FaultKind::Fire, most), event, offence)
                        }
                        _ if is_timeout && !tolerance.may_fail(row.node) => {
                            self.note(Assumption::Reliable(row.node), event, offence);
                        }
                        _ => {}
                    }
                }
                timers = self.running(world);
            });
        }
    }

    fn running(&self, world: &dyn AnyWorld) -> Vec<Timer> {
        let mut all = Vec::new();
        for node in (0..self.session.names().len() as u16).map(NodeId) {
            if world.condition(node) == Condition::Up {
                all.extend(world.timers(node).into_iter().map(|(name, _, due)| Timer { node, name, due }));
            }
        }
        all
    }

    /// Says so if one of the `timers` that ran before an event should have expired first, or if its own is not due.
    fn out_of_turn(&self, event: EventId, timers: &[Timer], tolerance: &Tolerance) -> Option<Offence> {
        let trace = self.session.trace();
        let row = trace.event(event)?;
        // The earliest time at which the event could have happened by itself.
        let earliest = match row.what {
            What::Timer(name) if !self.built_in.may_be_early(name) => {
                timers.iter().filter(|it| it.node == row.node && it.name == name).map(|it| it.due).min()?
            }
            // An overdue timer starts again when the run goes on by itself.
            What::Fault(_) if trace.switch_at(event) == Some(false) => row.at,
            _ if self.built_in.names_timers() => return None,
            What::Deliver(id) => trace.message(id)?.sent,
            What::Fault(index) if trace.faults()[index as usize].kind == InterventionKind::Invoke => {
                trace.event(EventId(event.0.checked_sub(1)?))?.at
            }
            _ => return None,
        };
        if earliest > row.at {
            return Some(Offence::Early);
        }
        // Until its node acts again, a late timer is as good as a pause.
        let may_pause = tolerance.faults.is_none_or(|it| it.allows(FaultKind::Pause)) && !self.built_in.names_timers();
        let is_paused = |node| may_pause && tolerance.may_fail(node) && row.somewhere().is_some_and(|at| at != node);
        let is_late = |it: &&Timer| it.due < earliest && !is_paused(it.node) && !self.built_in.may_be_late(it.name);
        let late = timers.iter().filter(is_late).min_by_key(|it| it.due)?;
        Some(Offence::TimerWaits(late.node, late.name))
    }
}
