//! Eight commented example scripts to run and modify, and seven exercises, each with an exam that its starting code
//! fails.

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
