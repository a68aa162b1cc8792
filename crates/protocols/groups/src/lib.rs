//! Groups and networks: gossip, failure detection, membership, routing and load balancing.

// No float decides anything in a run: rounding differs between machines and optimisers.
#![cfg_attr(not(test), deny(clippy::float_arithmetic))]

pub mod failure_detector;
pub mod gossip;
pub mod load_balancer;
pub mod membership;
pub mod routing;
