//! Requests that are ready to be sent with one click. [`Offers`](netsplit_run::offers::Offers) finds them.

use super::CurrentRun;
use netsplit_protocols::OpForm;
use netsplit_run::Tree;
use netsplit_sim::NodeId;

impl CurrentRun {
    /// All requests that a node may serve, in the protocol's order.
    pub fn served_requests(&self, node: NodeId) -> Vec<&'static OpForm> {
        self.offers.served(self.session(), node)
    }

    /// The everyday requests that a node acts on, in the protocol's order.
    pub fn taken_requests(&self, node: NodeId) -> Vec<&'static OpForm> {
        self.offers.ready(self.session(), node)
    }

    /// The request to try first, and its node.
    pub fn first_request(&self) -> Option<(NodeId, &'static OpForm)> {
        self.offers.first(self.session(), self.leader())
    }

    /// A request at a node with the [usual fields](CurrentRun::sample_fields).
    pub fn sample_request(&self, node: NodeId, op: &OpForm) -> Tree {
        self.offers.request(self.session(), node, op)
    }

    /// What stands in the fields of a request at first.
    pub fn sample_fields(&self, node: NodeId, op: &OpForm) -> Vec<String> {
        self.offers.fields(self.session(), node, op)
    }
}
