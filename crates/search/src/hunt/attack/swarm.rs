//! Random faults at rare events. A phase has only a few kinds of fault, each with a rate and lengths of its own (Groce et al.:
//! Swarm Testing, 2012). So faults overlap in ways for which a search of every point would need triples and more.

use super::Attack;
use crate::hunt::FaultKind::{self, Again, Clock, Crash, Cut, Disk, Fire, Hold, Lie, Lose, Part, Pause, Slow, Wipe};
use crate::hunt::fault_rule::{Action, FaultRule, Lengths, Selector, Share, Trigger};
use netsplit_sim::{Manner, NodeId, Span};

/// What matters more often stands here more than once.
const KINDS: [FaultKind; 20] = [
    Crash, Crash, Crash, Cut, Cut, Cut, Part, Part, Hold, Hold, Fire, Fire, Pause, Slow, Lose, Again, Clock, Disk,
    Wipe, Lie,
];
/// A link is in use if it has carried one of so many latest messages.
const RECENT: u32 = 16;

impl Attack {
    /// So many rules, each for one of the kinds of fault that are allowed.
    pub(super) fn swarm_rules(&mut self, count: u64) -> Vec<FaultRule> {
        let allowed: Vec<_> = KINDS.into_iter().filter(|kind| self.allowance.allows(*kind)).collect();
        let mut rules = Vec::new();
        for _ in 0..count {
            let Some(&kind) = self.draw.0.pick(&allowed) else { break };
            let lengths = Lengths { longest: self.long(6..10), halvings: self.draw.0.below(7) };
            let mut rule = FaultRule::at(Trigger::Rare, self.any([1, 2, 4, 8]), &[Action::Random(kind, lengths)]);
            // While faults pile up, a protocol does nothing, and so nothing wrong. Duplicates do not stop it.
            if kind != Again && !self.draw.one_in(4) {
                rule.rest = lengths.longest.scale(1, 1 << lengths.halvings);
            }
            rules.push(rule);
        }
        rules
    }

    /// A fault of a kind, mostly at the node of the latest event.
    pub(super) fn random_fault(&mut self, kind: FaultKind, lengths: Lengths, here: NodeId) -> Action {
        let length = lengths.draw(&mut self.draw);
        let node = if self.draw.one_in(4) { Selector::Another } else { Selector::Here };
        let messages = self.any([Share::One, Share::Most, Share::All]);
        match kind {
            Crash => Action::Crash(node, self.any([Span::ZERO, length])),
            Wipe => Action::Wipe(node, self.any([Span::ZERO, length])),
            Pause => Action::Pause(node, length),
            Part => {
                let others = self.draw.between(0, self.shown.len() as u64 / 2) as u16;
                Action::Part(node, self.any([0, others]), length)
            }
            Cut => {
                let (from, to) = self.link_in_use(here);
                Action::Cut(from, to, length)
            }
            Slow => {
                let (from, to) = self.link_in_use(here);
                Action::Slow(from, to, length.scale(1, 2), length)
            }
            Hold => Action::Hold(messages, length),
            Lose => Action::Lose(messages),
            Again => Action::Again(messages, length),
            Fire => Action::Fire(node),
            Lie => Action::Lie(&Manner::LIES),
            Clock => {
                let sign = self.any([1, -1]);
                let milliseconds = self.draw.between(0, 400) as i32;
                let drift = self.draw.between(0, 200) as i32;
                Action::Clock(node, (sign * milliseconds).into(), sign * drift)
            }
            Disk => Action::Disk(node, self.draw.any_millis(1, 60)),
        }
    }

    /// A link of a node that is in use, or the way back.
    fn link_in_use(&mut self, node: NodeId) -> (Selector, Selector) {
        let mut links = self.recent_links(RECENT);
        links.retain(|(from, to)| *from == node || *to == node);
        let (from, to) = match self.draw.0.pick(&links) {
            Some(&(from, to)) => (Selector::This(from), Selector::This(to)),
            None => (Selector::Here, Selector::Another),
        };
        if self.draw.one_in(3) { (to, from) } else { (from, to) }
    }

    /// The senders and receivers of so many latest messages, if they differ.
    pub(super) fn recent_links(&self, messages: u32) -> Vec<(NodeId, NodeId)> {
        let trace = self.session.trace();
        let recent = trace.messages_in(trace.sent().saturating_sub(messages)..trace.sent());
        recent.map(|(_, it)| (it.name.from, it.name.to)).filter(|(from, to)| from != to).collect()
    }
}
