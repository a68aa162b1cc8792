//! Holds a message, a timer or a node for just under a duration, or just over it (`hunt/boundaries.rs`).

use super::Attack;
use crate::hunt::fault_rule::Action;
use crate::hunt::fault_rule::Selector::Here;
use netsplit_sim::{Intervention, Latency, Link, Span};

/// A link is held if one of so many latest messages has used it.
const RECENT: u32 = 16;

impl Attack {
    /// Holds a message that is on its way, or the node of the latest event, or one of that node's timers.
    pub fn hold_around(&mut self, boundary: Span) {
        // A script may measure from an earlier message, so the gap goes up to a few latencies.
        let widest = self.mean_latency.scale(4, 1).min(boundary.scale(1, 4));
        let gap = Span(self.draw.between(1, widest.0.max(1)));
        let length = if self.draw.one_in(2) { boundary + gap } else { Span(boundary.0 - gap.0) };
        // The latest event has no node if it is a fault of the network, such as the find's own delay.
        let Some(node) = self.latest_node().filter(|_| !self.draw.one_in(4)) else { return self.hold_message(length) };
        let action = match self.draw.0.below(3) {
            0 => Action::Part(Here, 0, length),
            1 => Action::Pause(Here, length),
            // Only a pause can make a timer late.
            _ => {
                let timers = self.world().map(|world| world.timers(node)).unwrap_or_default();
                self.held_timer = self.draw.0.pick(&timers).map(|(name, ..)| (node, *name));
                Action::Pause(Here, length)
            }
        };
        self.fire(None, node, &[(Span::ZERO, action)]);
    }

    /// Lets a message take this long in all. The timeline must have no plans for it, or it could take longer than is tolerated.
    fn hold_message(&mut self, length: Span) {
        if self.allowance.tolerance().fifo {
            return self.hold_link(length);
        }
        let Some(now) = self.world().map(|world| world.moment()) else { return };
        let timeline = &self.session.scenario().timeline;
        let is_planned = |name| timeline.iter().any(|it| it.when >= now && it.what.message() == Some(name));
        let mut early = self.in_flight();
        early.retain(|mail| mail.due < mail.sent + length && !is_planned(mail.name));
        if let Some(mail) = self.draw.0.pick(&early) {
            self.carry_out((Intervention::Delay(mail.name, (mail.sent + length).since(mail.due)), None), true);
        }
    }

    /// Lets the next messages of a link take this long. One delayed message would be overtaken, but a slow link keeps their order.
    fn hold_link(&mut self, length: Span) {
        let (links, anywhere) = (self.recent_links(RECENT), (self.anybody(), self.anybody()));
        let (from, to) = self.draw.0.pick(&links).copied().unwrap_or(anywhere);
        let current = *self.session.network().link(from, to);
        let relink = |link| Intervention::Relink(from.into(), to.into(), link);
        let slow = Link { latency: Latency::Constant(length), ..current };
        let duration = Span(self.draw.between(1, length.0.max(1)));
        if from != to {
            self.carry_out((relink(slow), Some((duration, self.first_repair(relink(current))))), true);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::hunt::attack::Phase;
    use crate::sweep::Draw;
    use netsplit_analysis::tolerance::Allowance;
    use netsplit_run::{file, open_to_judge};
    use netsplit_sim::{NodeId, Time};

    #[test]
    fn a_link_is_as_usual_after_holds_that_overlap() {
        let base = file::parse("protocol.script = 'on start { }'\nnodes.node = 2").unwrap();
        let session = open_to_judge(base.clone()).unwrap();
        let allowance = Allowance::new(session.about(), &base, None);
        let mut attack = Attack::new(session, None, allowance, Draw::new(1));
        let links =
            |attack: &Attack| [(0, 1), (1, 0)].map(|(a, b)| *attack.session.network().link(NodeId(a), NodeId(b)));
        (0..20).for_each(|_| attack.hold_link(Span::millis(100)));
        assert!(!links(&attack).contains(&base.link));
        attack.play_until(Phase::default(), Time::ZERO + Span::secs(1), 1_000);
        assert_eq!(links(&attack), [base.link; 2]);
    }
}
