//! Eight protocols to begin with: each runs as it is, teaches by its comments, and wants to be changed. And seven exercises, each
//! with an exam that its first version fails.

use netsplit_common::about::scenario;

/// By name, in the order of showing: from the simplest on.
pub const SCENARIOS: &[(&str, &str)] = &[
    scenario!("starts", "echo"),
    scenario!("starts", "flooding"),
    scenario!("starts", "resending"),
    scenario!("starts", "ring-election"),
    scenario!("starts", "primary-backup"),
    scenario!("starts", "majority-register"),
    scenario!("starts", "two-phase-commit"),
    scenario!("starts", "raft-election"),
    scenario!("exercises", "unique-ids"),
    scenario!("exercises", "broadcast"),
    scenario!("exercises", "counter"),
    scenario!("exercises", "mutual-exclusion"),
    scenario!("exercises", "leader-election"),
    scenario!("exercises", "register"),
    scenario!("exercises", "replicated-log"),
];
