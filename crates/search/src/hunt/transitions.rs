//! Faults at transitions: a calm run gets another partition just when a node has changed its role, or a request has taken a step.
//!
//! A protocol accepts a change of its members only from a settled state. Under overlapping faults it refuses nearly all
//! of them, and the points cut off only one node, under one load. So here the protocol settles first, requests go to the
//! leader, and any group can be cut off.
//!
//! A state from which a protocol cannot recover usually lasts only until the next message. So at each transition, a copy
//! of the run loses its messages and restarts its nodes. That is cheap, because it ends once every `eventually` holds.

use super::attack::Attack;
use super::runner::{Runner, Turn};
use super::strategy::{Seeds, Strategy};
use super::{Catch, FaultKind, MOST_EVENTS, network_profile};
use crate::space::MOST_NODES;
use crate::sweep::Draw;
use netsplit_run::{Capabilities, Scenario, names};
use std::mem::take;

/// The number of transitions in a run.
const TRANSITIONS: u64 = 12;
/// What sets these draws apart from others of the same number.
const DRAWS: u64 = 0x7a25_0000_0000_0000;

pub(super) struct Transitions {
    /// Whether a run has shown that none of its faults is allowed.
    is_useless: bool,
}

impl Transitions {
    /// Nothing but for a user's code. The catalogue's protocols say which requests change the cluster, so tactics aim at those.
    pub fn new(base: &Scenario) -> Option<Transitions> {
        let is_own = Capabilities::of(base).can_edit_source && base.exam().is_none();
        (is_own && names::size(base) <= MOST_NODES).then_some(Transitions { is_useless: false })
    }
}

impl Strategy for Transitions {
    fn is_done(&self) -> bool {
        self.is_useless
    }

    /// One run with its copies.
    fn turn(&mut self, runner: &mut Runner, seeds: Seeds) -> Turn {
        let seed = seeds.of_strategy;
        let mut draw = Draw::new(seed ^ DRAWS);
        let mut attack = runner.begin(&network_profile::endless(&runner.base, seed), &mut draw)?;
        let can_interrupt = attack.is_recovering().is_some() && runner.allowance.allows(FaultKind::Crash);
        self.is_useless = !can_interrupt && !runner.allowance.allows(FaultKind::Part);
        let interrupts = can_interrupt && !draw.one_in(3);
        let transitions = attack.transitions();
        // A small budget is soon used up, so it must not always go to the first transitions.
        let calm = if runner.is_limited() && draw.one_in(2) { draw.between(1, TRANSITIONS) } else { 1 };
        for nth in 0..TRANSITIONS {
            if nth >= calm {
                attack.repartition();
            }
            attack.play_to_transition(&transitions);
            if attack.is_found() || attack.session.limit_reached().is_some() || attack.events() > MOST_EVENTS {
                break;
            }
            if interrupts && let Some(caught) = interrupt_copy(runner, &mut attack, &mut draw, seed) {
                runner.count(&mut attack);
                return Ok(Some(caught));
            }
        }
        // The quiet takes as long as the run itrunner.
        if draw.one_in(8) {
            runner.heal(&mut attack);
        }
        Ok(runner.judge(seed, attack))
    }
}

fn interrupt_copy(runner: &mut Runner, attack: &mut Attack, draw: &mut Draw, seed: u64) -> Option<Catch> {
    let mut copy = attack.fork()?;
    copy.coverage = take(&mut attack.coverage);
    copy.interrupt(draw.one_in(2), &runner.base);
    if !copy.recovers() {
        runner.heal(&mut copy);
    }
    let caught = runner.judge(seed, copy);
    attack.coverage = take(&mut runner.coverage);
    caught
}
