//! What all processes of a run share: the program, the test, and which process has which address.

use crate::execution::interpreter::Module;
use netsplit_maelstrom::{Address, ServiceKind, Test};
use netsplit_sim::{NodeId, Span, Time};
use netsplit_wasi_types::Limits;
use std::sync::Arc;

/// The nodes have the first ids, then come the clients, and then the services.
pub(crate) struct Deployment {
    pub module: Arc<Module>,
    pub limits: Limits,
    pub test: Test,
    pub services: Vec<ServiceKind>,
    /// How long an election may take, if elections are judged.
    pub elects_within: Option<Span>,
    /// Whether a lab has decided the test.
    pub is_lab: bool,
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

    /// From then on, no request is scheduled. The test ends as soon as no client waits.
    pub fn last_request(&self) -> Time {
        Time::ZERO + Span::micros(self.test.last_request())
    }
}
