//! Runs of a script that are played by hand, as an exam's answer is: a node acts with a few others, and the rest hear nothing.
//! Such runs have few events, so they are cheap, and their finds are short.
//!
//! They do not go on from states that look unusual, with numbers reduced to their order and nodes to their roles. Nearly every
//! state looks so, and that finds Figure 8 of the Raft paper later.

use super::attack::Attack;
use super::runner::{Runner, Turn};
use super::strategy::Seeds;
use super::{Catch, Small, network_profile};
use crate::shrink::Shrinking;
use crate::shrink::can_lose_nodes;
use crate::sweep::Draw;
use netsplit_analysis::flaws::flaws;
use netsplit_run::{Scenario, Unplayable, names, open_to_judge};
use netsplit_sim::Link;

/// What sets these draws apart from others of the same number.
const DRAWS: u64 = 0xb4a2_0000_0000_0000;
/// A find with no more events than this is short enough.
pub(super) const SHORT: u32 = 50;
/// If a find is still long after this much [work](netsplit_analysis::replay::work) of shrinking, another one may be had sooner...
const FIRST_SHRINKING: u64 = 1_000_000;
/// ...and the search for it gets this much: some seconds.
const SEARCH_ON: u64 = 2_000_000;
/// That search tries this number of nodes, too: the least with a minority.
const FEW_NODES: u16 = 3;

pub(super) fn turn(runner: &mut Runner, seeds: Seeds) -> Turn {
    play(runner, &mut Draw::new(seeds.of_strategy ^ DRAWS))
}

/// One run in which a node gets the answers to an earlier attempt.
pub(super) fn stale_answers(runner: &mut Runner, seeds: Seeds) -> Turn {
    play_with(runner, &mut Draw::new(seeds.of_strategy ^ DRAWS.swap_bytes()), Attack::play_with_stale_answers)
}

fn play(runner: &mut Runner, draw: &mut Draw) -> Turn {
    play_with(runner, draw, Attack::play_by_hand)
}

/// One run, with 6 to 48 events for each node.
fn play_with(runner: &mut Runner, draw: &mut Draw, moves: fn(&mut Attack, u32)) -> Turn {
    let events = (6 * names::size(&runner.base) as u32) << draw.0.below(4);
    let base = &runner.base;
    // The nodes start before the switch, and their first messages must not be lost.
    let link = Link { latency: base.link.latency, ..Link::default() };
    let seed = draw.0.below(10_000);
    let scenario =
        Scenario { link, timeline: Vec::new(), workload: Vec::new(), ..network_profile::endless(base, seed) };
    let mut attack = runner.attack(runner.fitted(&scenario), draw)?;
    moves(&mut attack, events);
    Ok(runner.judge(seed, attack))
}

/// Shrinks a catch within the hunt's faults. If it stays long, another run with the same failure may take its place.
pub(super) fn shortest(
    runner: &Runner,
    catch: &Catch,
    progress: &mut dyn FnMut(Shrinking) -> bool,
) -> Result<Small, Unplayable> {
    let (base, allowance) = (&runner.base, Some(&runner.allowance));
    // By hand, anything may be late, so nothing ever stalls.
    if !runner.may_play_by_hand() || catch.is_stall() {
        return catch.shrink_towards(base, allowance, progress);
    }
    let (mut is_wanted, mut is_postponed) = (true, false);
    let small = catch.shrink_towards(base, allowance, &mut |shrinking| {
        is_wanted = progress(shrinking);
        is_postponed |= shrinking.spent > FIRST_SHRINKING && shrinking.events > SHORT.into();
        is_wanted && !is_postponed
    })?;
    if !is_wanted || small.events <= SHORT {
        return Ok(small);
    }
    match search_on(runner, catch, small.events, progress)? {
        Some(shorter) => Ok(shorter),
        None if is_postponed => {
            Catch { scenario: small.scenario, ..catch.clone() }.shrink_towards(base, allowance, progress)
        }
        None => Ok(small),
    }
}

/// Looks for the failure of a catch among short runs and fewer nodes. Nothing if no find has fewer than `events`.
fn search_on(
    runner: &Runner,
    catch: &Catch,
    events: u32,
    progress: &mut dyn FnMut(Shrinking) -> bool,
) -> Result<Option<Small>, Unplayable> {
    let mut runners = Vec::new();
    for base in [with_few_nodes(runner)?, Some(runner.base.clone())].into_iter().flatten() {
        runners.push(Runner {
            allowance: runner.allowance.clone(),
            branches: runner.branches,
            ..Runner::new(base, None)?
        });
    }
    let mut draw = Draw::new(catch.number ^ !DRAWS);
    let (mut state, mut shortest) = (Shrinking::of(&catch.scenario, events), None);
    state.budget = SEARCH_ON;
    while state.spent < state.budget && state.events > SHORT.into() && progress(state) {
        let Some(runner) = runners.iter_mut().min_by_key(|runner| runner.work) else { break };
        let before = runner.work;
        let other = play(runner, &mut draw)?.filter(|other| other.flaw == catch.flaw);
        state.spent += runner.work - before;
        let Some(other) = other else { continue };
        let mut spent = 0;
        let small = other.shrink_towards(&runner.base, Some(&runner.allowance), &mut |shrinking| {
            spent = shrinking.spent;
            progress(state)
        })?;
        state.spent += spent;
        if u64::from(small.events) < state.events {
            (state.events, state.entries) = (small.events.into(), small.scenario.timeline.len() as u64);
            shortest = Some(small);
        }
    }
    Ok(shortest)
}

/// Nothing if the script has kinds of nodes, or may rely on their number: then it fails with so few even without a fault.
fn with_few_nodes(runner: &Runner) -> Result<Option<Scenario>, Unplayable> {
    let [part] = runner.about.parts else { return Ok(None) };
    let mut fewer = Scenario { timeline: Vec::new(), workload: Vec::new(), ..runner.base.clone() };
    if runner.branches || names::count(&fewer, part) <= FEW_NODES || !can_lose_nodes(&fewer) {
        return Ok(None);
    }
    fewer.nodes.insert(part.name.to_owned(), FEW_NODES);
    let Ok(mut calm) = open_to_judge(fewer.clone()) else { return Ok(None) };
    calm.advance(fewer.until, 20 * SHORT);
    Ok((!flaws(&*calm).iter().any(|(_, flaw)| flaw.is_failure())).then_some(fewer))
}
