//! Takes the faults out of a storm that its scenario does not tolerate.

use super::Storm;
use netsplit_analysis::tolerance::Allowance;
use netsplit_run::tree::Tree;
use netsplit_sim::{Intervention, NodeId, Planned, Span, Target, Time, in_order};

impl Storm<'_> {
    /// Keeps the faults that are admitted in the order of time. Repairs begin at `ends`.
    pub(super) fn keep_to(&mut self, mut allowance: Allowance, ends: Time) {
        let stated = allowance.tolerance();
        let counts_nodes = stated.down.is_some() || !stated.reliable.is_empty() || stated.clock_bounds().is_some();
        let (mut crashed, mut paused) = (Vec::new(), Vec::new());
        for Planned { mut when, mut what } in in_order(std::mem::take(&mut self.timeline)) {
            if counts_nodes {
                self.name_victim(&mut what, &crashed);
            }
            allowance.bound_clock(&mut what);
            match what {
                Intervention::Network(link) => what = Intervention::Network(allowance.in_order(link)),
                // A message that arrives in the instant of a resume would overtake those that have waited.
                Intervention::Resume(_) if allowance.tolerance().fifo => when.at += Span(1),
                _ => {}
            }
            let keep = match what {
                Intervention::Invoke(..) => allowance.admit_request(&what, when.at, self.scenario),
                Intervention::Network(link) if when.at >= ends && link != self.scenario.link => true,
                Intervention::Network(link) if link == self.scenario.link => self.has_fault_like(&what),
                Intervention::Clock(..) | Intervention::Disk(..) if when.at >= ends => {
                    self.has_fault_like(&what)
                        || matches!(what, Intervention::Disk(_, it, _) if it != self.scenario.disk)
                }
                _ => allowance.admit(&what, &[&crashed[..], &paused].concat(), 0),
            };
            if !keep {
                continue;
            }
            match what {
                Intervention::Crash(Target::Node(node), _) if !crashed.contains(&node) => {
                    paused.retain(|other| *other != node);
                    crashed.push(node);
                }
                Intervention::Pause(Target::Node(node)) if !crashed.contains(&node) && !paused.contains(&node) => {
                    paused.push(node);
                }
                Intervention::Restart(Target::Node(node)) => crashed.retain(|other| *other != node),
                Intervention::Resume(Target::Node(node)) => paused.retain(|other| *other != node),
                _ => {}
            }
            self.timeline.push(Planned { when, what });
        }
    }

    /// Whether there is something for this repair to repair.
    fn has_fault_like(&self, repair: &Intervention<Tree>) -> bool {
        let may_hit = |target: &Target| matches!(target, Target::Role(_)) || repair.targets().contains(&target);
        let is_like = |it: &Intervention<Tree>| it.kind() == repair.kind() && it.targets().into_iter().all(may_hit);
        self.timeline.iter().any(|planned| is_like(&planned.what))
    }

    /// Puts a node in place of a role: who will have the role is not known before the run is played.
    fn name_victim(&mut self, what: &mut Intervention<Tree>, crashed: &[NodeId]) {
        use Intervention::{Clock, Crash, Disk, Fire, Pause, Restart};
        let back = crashed.first().copied().filter(|_| matches!(what, Restart(_)));
        if let Crash(target, _)
        | Restart(target)
        | Pause(target)
        | Fire(target, _)
        | Clock(target, ..)
        | Disk(target, ..) = &*what
            && matches!(target, Target::Role(_))
        {
            *what = what.aimed(&[back.unwrap_or_else(|| self.chief())]);
        }
    }
}
