//! Places the requests that a user has added to a program's test as faults are placed: right after rare events.

use super::Attack;
use crate::hunt::fault_rule::{Action, FaultRule, Selector, Trigger};
use netsplit_run::Tree;
use netsplit_run::program::Additions;
use netsplit_sim::{Intervention, NodeId, Span};

impl Attack {
    /// Nothing if the test has no such requests, and for some phases, which go on without them.
    pub(super) fn own_request_rule(&mut self) -> Option<FaultRule> {
        if Additions::of(self.session.scenario()).requests.is_empty() || self.draw.one_in(3) {
            return None;
        }
        let mut actions = vec![(Span::ZERO, Action::OwnRequest(Selector::Here))];
        if self.draw.one_in(2) {
            // A second one meets the first half done.
            let after = self.mean_latency.scale(self.draw.0.below(5), 1);
            actions.push((after, Action::OwnRequest(self.any([Selector::Here, Selector::Another]))));
        }
        let rule = FaultRule::at(Trigger::Rare, self.any([2, 4, 16]), &[]);
        Some(FaultRule { actions, left: self.any([1, 4, 16]), ..rule })
    }

    /// A request at a node. In place of a client or a service, a leader gets it.
    pub(super) fn own_request(&mut self, mut node: NodeId) -> Option<Intervention<Tree>> {
        if u64::from(node.0) >= self.servers {
            node = self.leader().unwrap_or_else(|| self.server());
        }
        let request = Additions::of(self.session.scenario()).draw_request(self.servers as u32, &mut self.draw.0)?;
        Some(Intervention::Invoke(node.into(), request))
    }
}
