//! How a protocol's sandbox differs from its first scenario without the plan.
//!
//! That scenario often owes its point to its plan: a crash at the start, a wrong clock, an early timeout. Its timeouts and its
//! pace were chosen for that. A sandbox must show the protocol's idea within a few seconds of whatever a person does first.

use netsplit_sim::{NodeId, Span};

/// The differences of one sandbox.
#[derive(Clone, Copy, Debug)]
pub struct Sandbox {
    /// A part of a scenario file. Its nodes, settings, picture and timeline count.
    pub changes: &'static str,
    /// The simulated time per second of watching.
    pub pace: Option<Span>,
    /// The protocol needs this long to set itself up. The sandbox opens at the next moment with no message on its way.
    pub ready_after: Option<Span>,
    /// Requests that a node serves in one role only: the request's name, and the role's.
    pub only_in_role: &'static [(&'static str, &'static str)],
    /// The request that is offered first.
    pub first_request: FirstRequest,
    /// The nodes that requests name at first, if the protocol's own samples do not suit the picture.
    pub sample_nodes: Option<&'static str>,
}

impl Sandbox {
    /// No differences, for the fields that you leave out.
    pub const PLAIN: Sandbox = Sandbox {
        changes: "",
        pace: None,
        ready_after: None,
        only_in_role: &[],
        first_request: FirstRequest::Usual,
        sample_nodes: None,
    };
}

/// Where the request that is offered first goes.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum FirstRequest {
    /// To a client, or else to the leader.
    Usual,
    /// To this node, while it is up.
    At(NodeId),
    /// The picture would show nothing of it, so none is offered.
    Nowhere,
}
