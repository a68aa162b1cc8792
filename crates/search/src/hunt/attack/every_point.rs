//! The aim `points`: faults at the points of a lab's test (`novelty.rs`), the least tried class first.
//!
//! A hunt plays one run for each fault. A program cannot be copied, so it would repeat the beginning and the recovery each
//! time. Here the faults follow each other in one run, which also brings out the points that need an earlier fault.
//!
//! Events are grouped into classes by what the node shows, sends and writes in them. With `kill`, every aim but
//! `races` and `late-answers` also kills and restarts a node at the first event of each class that sends something.
//! That spares leaders and candidates.

use super::Attack;
use super::exam_steps::{Seen, USUAL_ANSWER};
use crate::hunt::FaultKind;
use crate::hunt::fault_rule::{Action, Selector, Share};
use crate::hunt::novelty::Novelty;
use netsplit_sim::{CrashMode, EventId, Intervention, NodeId, Prominence, Span};
use std::collections::{BTreeMap, BTreeSet};

/// A class is tried once more for each such time without a rarer point.
const PATIENCE: Span = Span::millis(150);

/// The classes of points at which a node has been restarted.
pub(super) struct FirstPoints {
    novelty: Novelty,
    tried: BTreeSet<u64>,
}

impl Attack {
    /// From now on, the first node that sends something at a point of some class restarts there, whatever else the test does.
    /// It takes the other aims to reach the rare points, such as a vote in a term that the node already had.
    pub fn restart_at_first_points(&mut self) {
        self.first_points = Some(FirstPoints { novelty: Novelty::new(&*self.session), tried: BTreeSet::new() });
    }

    pub(super) fn restart_at_first_point(&mut self, event: EventId, node: NodeId) {
        if self.first_points.is_none() || u64::from(node.0) >= self.servers || !self.goes_on() {
            return;
        }
        // The other aims need their leaders and candidates.
        let is_needed = self.prominence(node) != Some(Prominence::Plain);
        let has_sent = self.session.trace().sent_by(event).next().is_some();
        let Some(FirstPoints { novelty, tried }) = &mut self.first_points else { return };
        let Some(class) = novelty.class_of(&*self.session, event) else { return };
        if has_sent && !is_needed && tried.insert(class) {
            let mode = CrashMode { effects: self.gaps_before_files(node).last().copied(), ..CrashMode::default() };
            self.plan(
                self.now(),
                (Intervention::Crash(node.into(), mode), Some((Span::ZERO, Intervention::Restart(node.into())))),
                true,
            );
        }
    }

    /// Plays until the time limit. `kind` is what the faults do.
    pub(super) fn at_every_point(&mut self, kind: FaultKind) {
        let mut tried = BTreeMap::new();
        while self.goes_on() {
            let Some(node) = self.await_point(kind, &mut tried) else { continue };
            match kind {
                FaultKind::Crash => self.kill_at_point(node),
                FaultKind::Part if self.leader().is_some() => {
                    self.contest_leader();
                    self.await_election();
                }
                _ => {
                    let length = self.draw.any_millis(200, 3_000);
                    let outage = match kind {
                        FaultKind::Pause => Action::Pause(Selector::Here, length),
                        _ => Action::Part(Selector::Here, 0, length),
                    };
                    self.fire(None, node, &[(Span::ZERO, outage)]);
                    self.wait(length + USUAL_ANSWER, None);
                }
            }
        }
    }

    /// Plays until just after the next point to strike, and counts it in `tried`.
    fn await_point(&mut self, kind: FaultKind, tried: &mut BTreeMap<u64, u64>) -> Option<NodeId> {
        let mut allowed = 0;
        let mut novelty = Novelty::new(&*self.session);
        while self.goes_on() {
            let found = self.await_event(PATIENCE, |it, seen| {
                let Some(class) = novelty.class_of(&*it.session, seen.event) else { return false };
                let count = tried.entry(class).or_default();
                let is_due = match kind {
                    FaultKind::Crash if !it.gaps_before_files(seen.node).is_empty() => *count <= 2 * allowed + 2,
                    FaultKind::Crash => *count <= allowed,
                    _ => *count <= allowed && it.asks_somebody(seen),
                };
                // Otherwise every test would begin with the same points.
                let strikes = is_due && !it.draw.one_in(3);
                *count += u64::from(strikes);
                strikes
            });
            if found.is_some() {
                return found;
            }
            allowed += 1;
        }
        None
    }

    /// Whether a node has sent something to another, or to a service.
    pub(super) fn asks_somebody(&self, seen: Seen) -> bool {
        self.session.trace().sent_by(seen.event).any(|(_, it)| !self.clients.contains(&it.name.to))
    }

    /// Kills a node in its latest handler. It is back at once, while the others still count on what it has said. But a leader
    /// may stay away until it is replaced.
    fn kill_at_point(&mut self, node: NodeId) {
        let crash = if self.gaps_before_files(node).is_empty() && self.draw.one_in(3) {
            let modes = self.crash_modes(node);
            Intervention::Crash(node.into(), self.draw.0.pick(&modes).copied().unwrap_or_default())
        } else {
            self.crash(node)
        };
        let stays_away = self.prominence(node) == Some(Prominence::Leading) && self.draw.one_in(2);
        let down = if stays_away { self.draw.millis(400, 1_200) } else { Span::ZERO };
        self.fault(crash);
        self.plan(self.now() + down, (Intervention::Restart(node.into()), None), false);
        self.wait(Span::ZERO, None);
    }

    /// Nobody hears the leader until another node stands. It hears of that term before it is asked for its vote.
    pub(super) fn contest_leader(&mut self) {
        let Some(leader) = self.leader() else { return };
        for other in self.everybody().into_iter().filter(|node| *node != leader) {
            self.fault(Intervention::Cut(leader.into(), other.into()));
        }
        let late_by = self.draw.millis(100, 200);
        self.await_event(self.election_time(), |it, seen| {
            let stands = it.is_broadcast(seen) && it.prominence(seen.node) == Some(Prominence::Striving);
            if stands {
                it.fire(Some(seen.event), seen.node, &[(Span::ZERO, Action::Hold(Share::All, late_by))]);
            }
            stands
        });
        self.intervene(Intervention::Heal);
    }
}
