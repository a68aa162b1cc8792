//! Injects faults in rounds. Each round ends the previous outage and begins another, and a different node tries to take
//! over. One side's unfinished work then collides with the other side's (Bano et al.: Twins, 2021).

use super::Attack;
use crate::hunt::fault_rule::{Action, Selector};
use netsplit_sim::trace::Fate;
use netsplit_sim::{Intervention, NodeId, Span, Time};

/// What the rounds are like.
#[derive(Clone, Copy, Debug)]
pub struct Rounds {
    /// The average length of a round.
    pub length: Span,
    pub outage: Outage,
    /// So many timers run out early in a round.
    pub timers: u64,
    /// So many requests come with a round.
    pub requests: u64,
}

/// What does not work during a round.
#[derive(Clone, Copy, Debug)]
pub enum Outage {
    /// A node and some others are cut off.
    Partition,
    /// A node and one client are cut off.
    Island,
    /// Some links of a node are cut.
    Cuts,
    /// Some links of a node are slow.
    SlowLinks,
    /// A node is down, perhaps for several rounds.
    Crash,
    /// Two nodes get a request at once, and do not hear each other.
    Duel,
}

/// In a large cluster, an outage hits no more links than this.
const MOST_LINKS: usize = 8;

impl Attack {
    /// Begins a round, and says when the next one begins.
    pub(super) fn round(&mut self) -> Time {
        let Some(rounds) = self.phase.rounds else { return Time::NEVER };
        let length = rounds.length.scale(self.draw.between(4, 28), 16);
        let victim = self.leader().filter(|_| !self.draw.one_in(8));
        let victim = victim.unwrap_or_else(|| if self.draw.one_in(4) { self.anybody() } else { self.server() });
        let soon = self.mean_latency.scale(self.draw.0.below(16), 4).min(length);
        let mut actions = Vec::new();
        for nth in 0..rounds.requests {
            actions.push((Span::ZERO, Action::Ask(if nth == 0 { Selector::Here } else { Selector::Another })));
        }
        let begin = if self.draw.one_in(2) { Span::ZERO } else { soon };
        actions.extend(self.outage(rounds.outage, victim, length - begin).into_iter().map(|action| (begin, action)));
        for _ in 0..rounds.timers {
            actions.push((
                begin + self.mean_latency.scale(self.draw.0.below(2 * rounds.timers), 2),
                Action::Fire(Selector::This(self.server())),
            ));
        }
        self.fire(None, victim, &actions);
        // Old messages do most harm when things have just changed.
        for (name, id) in self.late.clone() {
            let waits = self.session.trace().message(id).is_some_and(|message| message.fate == Fate::InFlight);
            if !waits {
                self.late.retain(|(_, other)| *other != id);
            } else if self.draw.one_in(2) {
                self.plan(self.now() + begin, (Intervention::Deliver(name), None), false);
            }
        }
        self.now() + length
    }

    fn outage(&mut self, outage: Outage, victim: NodeId, length: Span) -> Vec<Action> {
        match outage {
            Outage::Partition => {
                vec![Action::Part(Selector::Here, self.draw.between(0, self.shown.len() as u64 / 2) as u16, length)]
            }
            Outage::Island => {
                let client = self.draw.0.pick(&self.clients).copied().unwrap_or(victim);
                vec![Action::PartWith(Selector::Here, Selector::This(client), length)]
            }
            Outage::Cuts => {
                let (links, first) = (self.links_of(victim), Selector::This(self.server()));
                // One node is heard again before the others.
                let length = |from, to| if [from, to].contains(&first) { length.scale(1, 2) } else { length };
                links.into_iter().map(|(from, to)| Action::Cut(from, to, length(from, to))).collect()
            }
            Outage::SlowLinks => {
                let slow = |(from, to)| Action::Slow(from, to, length.scale(2, 1), length);
                self.links_of(victim).into_iter().map(slow).collect()
            }
            Outage::Crash => vec![Action::Crash(Selector::Here, length.scale(self.draw.between(1, 2), 1))],
            Outage::Duel => vec![Action::AskBoth(Selector::Here, Selector::Another, length)],
        }
    }

    /// Most of the links from a node, and perhaps those back to it.
    fn links_of(&mut self, node: NodeId) -> Vec<(Selector, Selector)> {
        let mut others = self.session.neighbours(node).to_vec();
        others.retain(|_| !self.draw.one_in(3));
        let directions = self.draw.between(1, 2) as usize;
        let both = |other| [(Selector::Here, Selector::This(other)), (Selector::This(other), Selector::Here)];
        others.into_iter().take(MOST_LINKS).flat_map(|other| both(other).into_iter().take(directions)).collect()
    }
}
