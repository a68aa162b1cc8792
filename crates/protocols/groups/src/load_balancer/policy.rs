//! How the balancer chooses a server.

use super::{LoadBalancer, Settings};
use netsplit_sim::{Cx, NodeId};
use serde::{Deserialize, Serialize};

/// By what the balancer chooses.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Policy {
    /// Any server.
    Random,
    /// One after the other.
    RoundRobin,
    /// The one with the fewest open connections; of several, one after the other.
    LeastConnections,
    /// Of two random ones, the one with fewer open connections (Mitzenmacher 2001).
    TwoChoices,
    /// Any server, a fast one more often.
    Weighted,
}

impl Policy {
    /// One of these servers, which come in ascending order and with their connections; `last` was chosen last.
    pub(super) fn choose(
        self,
        servers: &[(NodeId, u64)],
        last: NodeId,
        settings: &Settings,
        cx: &mut Cx<LoadBalancer>,
    ) -> Option<NodeId> {
        if servers.is_empty() {
            return None;
        }
        let mut any = || servers[cx.choose(servers.len() as u64) as usize];
        let (before, after) = servers.split_at(servers.partition_point(|(server, _)| *server <= last));
        let mut in_turn = after.iter().chain(before).copied();
        let fewer = |one: (NodeId, u64), other: (NodeId, u64)| if other.1 < one.1 { other } else { one };
        let chosen = match self {
            Policy::Random => Some(any()),
            Policy::RoundRobin => in_turn.next(),
            Policy::LeastConnections => in_turn.reduce(fewer),
            Policy::TwoChoices => Some(fewer(any(), any())),
            Policy::Weighted => {
                let mut left = cx.choose(servers.iter().map(|(server, _)| settings.speed(*server)).sum());
                servers.iter().copied().find(|(server, _)| {
                    let speed = settings.speed(*server);
                    let found = left < speed;
                    left = left.saturating_sub(speed);
                    found
                })
            }
        };
        chosen.map(|(server, _)| server)
    }
}
