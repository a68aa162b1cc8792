//! Power cuts, and kills in the middle of a handler, in a simulated test.

use super::requests::schedule;
use crate::model::Scenario;
use crate::program_test::test_of;
use crate::session::{Recorded, Session};
use crate::tree::Tree;
use netsplit_maelstrom::Op;
use netsplit_program::loss_in;
use netsplit_sim::network::LOCAL_LATENCY;
use netsplit_sim::trace::FaultRow;
use netsplit_sim::{Bilingual, CrashMode, Dice, Intervention, Moment, NodeId, Seed, Span, Target, Time, in_order};

/// The setting that asks for power cuts.
pub(super) const POWER_CUTS: &str = "power-cuts";
const SOON: Span = Span::micros(1);
/// What sets these draws apart from others of a seed.
const KILLS: u64 = 0x6b11_1500_0000_0000;
const EMPTIED_FILES: u64 = 0x6b11_1600_0000_0000;

/// Where the kills of a test fall.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Kills {
    /// Between two handlers.
    BetweenHandlers,
    /// Also inside a handler, but not between emptying a file and writing it. The labs promise that.
    BetweenEffects,
    /// There too.
    Anywhere,
}

/// What a crash has lost, as a sentence, if it has interrupted a handler or cut the power.
pub fn unusual_crash(session: &dyn Session, fault: &FaultRow) -> Option<Bilingual> {
    let Recorded::Run(run) = session.recorded() else { return None };
    loss_in(run, fault.event)?.describe(&session.names()[fault.aim.nodes.first()?.index()])
}

/// Whether a test asks for its crashes to be power cuts.
pub fn has_power_cuts(scenario: &Scenario) -> bool {
    scenario.config.get(POWER_CUTS) == Some(&Tree::Bool(true))
}

/// The same test with its crashes as power cuts, if it asks for those. A crash that may interrupt a handler waits for its node's
/// next update, and interrupts the handler of that request.
#[must_use]
pub fn with_crash_modes(mut scenario: Scenario, kills: Kills) -> Scenario {
    let interrupts = kills != Kills::BetweenHandlers;
    let cuts_power = has_power_cuts(&scenario);
    let has_crashes = scenario.timeline.iter().any(|it| ordinary_crash(&it.what).is_some());
    if !has_crashes || !(interrupts || cuts_power) {
        return scenario;
    }
    let updates = if interrupts { updates(&scenario) } else { Vec::new() };
    let mut dice = Dice::new(Seed(scenario.seed ^ KILLS));
    let mut file_dice = Dice::new(Seed(scenario.seed ^ EMPTIED_FILES));
    let mut timeline = in_order(scenario.timeline);
    for index in 0..timeline.len() {
        let Some(target) = ordinary_crash(&timeline[index].what).cloned() else { continue };
        let restart = timeline[index..].iter().find(|it| it.what == Intervention::Restart(target.clone()));
        let ends = restart.map_or(Time::ZERO, |it| it.when.at);
        let crash = &mut timeline[index];
        let mut mode = CrashMode::default();
        if cuts_power {
            mode.power_cut = Some(if dice.below(2) == 0 { 0 } else { dice.below(1_000) as u32 });
        }
        let later = &updates[updates.partition_point(|(at, _)| *at < crash.when.at)..];
        if let Some(&(at, _)) = later.iter().take_while(|(at, _)| *at + SOON < ends).find(|(_, node)| *node == target) {
            if dice.below(3) == 0 {
                crash.when = Moment { at, after: 1 };
                mode.effects = Some(1 + dice.below(3) as u16);
            } else {
                // By then the messages have left, so the kill falls right after the last of them.
                crash.when = Moment { at: at + SOON, after: 0 };
                mode.effects = Some(0);
            }
            if kills == Kills::Anywhere && file_dice.below(4) == 0 {
                // Nobody has seen the handler yet. If it empties no file, `effects` decides.
                crash.when = Moment { at, after: 1 };
                mode.effects = Some(1 + file_dice.below(3) as u16);
                mode.emptied = Some(1 + file_dice.below(3) as u16);
            }
        }
        crash.what = Intervention::Crash(target, mode);
    }
    scenario.timeline = in_order(timeline);
    scenario
}

/// The target of a crash that has no mode yet.
fn ordinary_crash(what: &Intervention<Tree>) -> Option<&Target> {
    match what {
        Intervention::Crash(target, mode) if mode.is_ordinary() => Some(target),
        _ => None,
    }
}

/// When and where the requests arrive that may change something.
fn updates(scenario: &Scenario) -> Vec<(Time, Target)> {
    let Some(test) = test_of(scenario) else { return Vec::new() };
    let mut all = Vec::new();
    for (_, request) in schedule(scenario) {
        if !matches!(request.op, Op::Read | Op::Get { .. } | Op::Assign(_) | Op::Poll) {
            let node = NodeId(test.node_of(request.client) as u16);
            all.push((Time::ZERO + Span::micros(request.at) + LOCAL_LATENCY, node.into()));
        }
    }
    all
}
