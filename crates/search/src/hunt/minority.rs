//! Runs that end with a minority of the nodes down, for a script that promises progress `with majority`. All other runs end with
//! every node repaired, so they never see a protocol that waits for the last one.

use super::attack::Phase;
use super::network_profile;
use super::runner::{Runner, Turn};
use super::strategy::Seeds;
use super::theme::Theme;
use crate::sweep::Draw;
use netsplit_run::{Scenario, names, script};

/// What sets these draws apart from others of the same number.
const DRAWS: u64 = 0x3140_0000_0000_0000;

/// Whether a scenario's script makes that promise.
pub(super) fn is_promised(scenario: &Scenario) -> bool {
    script::design(scenario).is_some_and(|design| design.checks_progress_with_majority())
}

/// One run: some requests, perhaps with faults, and then the crashes.
pub(super) fn turn(runner: &mut Runner, seeds: Seeds) -> Turn {
    let (seed, mut draw) = (seeds.of_strategy, Draw::new(seeds.of_strategy ^ DRAWS));
    let mut attack = runner.begin(&network_profile::endless(&runner.base, seed), &mut draw)?;
    let faulty = attack.phase(Theme::ManyFaults.tactic(1, &mut draw));
    let phase = if draw.one_in(2) { faulty } else { Phase::quiet(draw.any_millis(5, 200)) };
    let events = (names::size(&runner.base) as u64) << draw.0.below(6);
    attack.play(phase, draw.between(0, events) as u32);
    attack.repair(&runner.base);
    attack.go_on_without_minority();
    Ok(runner.judge(seed, attack))
}
