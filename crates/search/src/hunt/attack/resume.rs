//! The order of events at a node that resumes. The engine hands it what has waited in the order of arrival. A real process may
//! read its sockets before it looks at its timers, or the other way round.
//!
//! Stored runs depend on the engine's order. So a hunt gets the others with `fire` and `deliver`, which put a timer or
//! a message at the end of what is due. The shrinker checks that such a timer stays overdue.

use super::Attack;
use crate::hunt::FaultKind;
use netsplit_run::Tree;
use netsplit_sim::{Intervention, NodeId, Target};
use netsplit_text::SharedSort;

/// More waiting messages than this keep their places: each takes an entry of the timeline.
const MOST_MOVED: usize = 16;

impl Attack {
    /// Whether a node would resume in the instant in which a message arrives, although the protocol needs its messages in order.
    /// That one would overtake those that have waited.
    pub(super) fn resumes_out_of_order(&self, what: &Intervention<Tree>) -> bool {
        let Intervention::Resume(Target::Node(node)) = what else { return false };
        self.allowance.tolerance().fifo && self.in_flight().iter().any(|it| it.name.to == *node && it.due == self.now())
    }

    /// Half of the time, puts the overdue timers of a node that has just resumed behind its waiting messages, or before them.
    /// A timer that is held comes last. That is a part of the pause, and no fault of its own.
    pub(super) fn reorder_waiting(&mut self, node: NodeId) {
        let now = self.now();
        let mut timers = self.world().map(|world| world.timers(node)).unwrap_or_default();
        timers.retain(|(.., due)| *due <= now);
        let mut waiting = self.in_flight();
        waiting.retain(|mail| mail.name.to == node && mail.due <= now);
        let held = self.held_timer.take_if(|(own, _)| *own == node).map(|(_, name)| name);
        let held = held.filter(|held| timers.iter().any(|(name, ..)| name == held));
        if timers.is_empty() || (waiting.is_empty() && held.is_none()) {
            return;
        }
        timers.shared_sort_by_key(|(.., due)| *due);
        waiting.shared_sort_by_key(|mail| mail.due);
        // Shrinking may keep only some of the moves, and so let a message overtake another of its sender.
        let senders_differ =
            || (1..waiting.len()).all(|at| waiting[..at].iter().all(|it| it.name.from != waiting[at].name.from));
        let can_move = waiting.len() <= MOST_MOVED && (self.allowance.allows(FaultKind::Hold) || senders_differ());
        // Both interventions put something at the end of what is due now.
        let mut moves: Vec<_> = match self.draw.0.below(if held.is_some() { 2 } else { 4 }) {
            0 => timers.iter().map(|(name, ..)| Intervention::Fire(node.into(), Some((*name).to_owned()))).collect(),
            1 if can_move => waiting.iter().map(|mail| Intervention::Deliver(mail.name)).collect(),
            _ => Vec::new(),
        };
        moves.extend(held.map(|name| Intervention::Fire(node.into(), Some(name.to_owned()))));
        moves.into_iter().for_each(|what| self.intervene(what));
    }
}
