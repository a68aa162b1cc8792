//! What all processes of a run share: the program, the test, and which process has which address.

use crate::checks::answering::AskTimes;
use crate::execution::interpreter::Module;
use crate::launch::Launch;
use crate::own_invariant::OwnInvariant;
use netsplit_maelstrom::{Address, ServiceKind, Test};
use netsplit_sim::{Bilingual, NodeId, Span, Time, told};
use netsplit_wasi_types::Limits;
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// The nodes have the first ids, then come the clients, and then the services.
pub(crate) struct Deployment {
    pub module: Arc<Module>,
    pub limits: Limits,
    pub launch: Launch,
    /// Whether searches may cut a node's power.
    pub has_power_cuts: bool,
    pub test: Test,
    pub services: Vec<ServiceKind>,
    pub checks: Checks,
    /// When the nodes are asked after the test, if it has the setting `must-answer`.
    pub must_answer: Option<AskTimes>,
    /// The conditions of the user's own.
    pub invariants: Vec<OwnInvariant>,
    /// The most instructions of all nodes together.
    pub instruction_budget: Option<u64>,
    /// Whether a lab has decided the test.
    pub is_lab: bool,
}

/// What a simulated test judges beside its workload.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Checks {
    /// The rules that the nodes' states must keep.
    pub rules: Option<Rules>,
    /// How long a connected majority may take to agree on a leader.
    pub elects_within: Option<Span>,
    /// How long it may take to serve its clients.
    pub serves_within: Option<Span>,
}

impl Checks {
    /// Whether the nodes must show their elections.
    pub fn has_leaders(self) -> bool {
        self.rules.is_some() || self.elects_within.is_some()
    }

    /// Says so if a test ends before one of the times is over.
    pub fn never_due(self, test: &Test) -> Option<Bilingual> {
        let times = [("elects-within", self.elects_within), ("serves-within", self.serves_within)];
        let end = Span::micros(test.last_request());
        let (name, _) = times.into_iter().find(|(_, within)| *within > Some(end))?;
        Some(told!(
            "{name} asks nothing, because the test ends after {end}",
            "{name} 不起作用，因为测试在 {end} 后就结束了"
        ))
    }
}

/// A part of Raft's rules.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Rules {
    /// Those for terms and votes.
    Election,
    /// Those for logs, too.
    Raft,
}

impl Rules {
    /// All of them.
    pub const ALL: [Rules; 2] = [Rules::Election, Rules::Raft];

    /// Its name as an option.
    pub fn name(self) -> &'static str {
        ["election", "raft"][self as usize]
    }
}

impl Deployment {
    /// Nothing for a service that the scenario lacks, and for the client of the set-up, which is part of each node.
    pub fn id(&self, address: Address) -> Option<NodeId> {
        let Test { nodes, concurrency, .. } = self.test;
        let number = match address {
            Address::Node(node) => (node < nodes).then_some(node)?,
            Address::Client(client) => nodes + (client < concurrency).then_some(client)?,
            Address::Service(kind) => nodes + concurrency + self.services.iter().position(|it| *it == kind)? as u32,
        };
        Some(NodeId(number as u16))
    }

    pub fn address(&self, id: NodeId) -> Address {
        let (number, Test { nodes, concurrency, .. }) = (u32::from(id.0), &self.test);
        match number.checked_sub(nodes + concurrency) {
            Some(service) => Address::Service(self.services[service as usize]),
            None => number.checked_sub(*nodes).map_or(Address::Node(number), Address::Client),
        }
    }

    /// When the recovery is over.
    pub fn recovered_by(&self) -> Time {
        Time::ZERO + Span::micros(self.test.time_limit.saturating_add(self.test.recovery))
    }

    /// From then on, no request is scheduled. The test ends as soon as no client waits.
    pub fn last_request(&self) -> Time {
        Time::ZERO + Span::micros(self.test.last_request())
    }
}
