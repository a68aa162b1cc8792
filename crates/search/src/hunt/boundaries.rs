//! Faults at a script's own durations: a message, a timer or a node is held for just under one of them, or just over.
//!
//! The commonest wrong fix waits a little, or adds a margin. It fails only if a delay falls into a narrow window beside that
//! duration, which random lengths seldom hit. In a hunt, such a hold comes on top of a few random faults. A retest puts it on
//! top of the find, with the durations that the edit has added or changed.

use super::attack::{Phase, Tactic};
use super::runner::{Runner, Turn, own_script};
use super::strategy::{Seeds, Strategy};
use super::{MOST_EVENTS, network_profile};
use crate::sweep::Draw;
use netsplit_run::{Scenario, Unplayable, names, open_to_judge, script};
use netsplit_script::reads_clock;
use netsplit_sim::{Span, Time};
use netsplit_text::CollectSet;

/// What sets these draws apart from others of the same number.
const DRAWS: u64 = 0xb0d5_0000_0000_0000;
/// A run has at most so many events for each node, before a hold and after it.
const EVENTS_PER_NODE: u32 = 256;

/// The durations to try.
pub(super) struct Boundaries {
    durations: Vec<Span>,
    /// In a retest: the number of the find's events. The holds begin among them.
    events_of_find: Option<u32>,
}

impl Boundaries {
    /// Those of a user's script, if it has any.
    pub fn of(scenario: &Scenario) -> Option<Boundaries> {
        let durations = own_script(scenario).map(|_| durations(scenario))?;
        (!durations.is_empty()).then(|| Boundaries::at(durations, None))
    }

    /// Those that an edit has added or changed, for a `run` in which the changed code follows a `find`. If that code reads its
    /// clock, any edit may touch time. Then there are runs even without such durations, and they only skew the clocks.
    pub fn of_edit(find: &Scenario, run: &Scenario) -> Result<Option<Boundaries>, Unplayable> {
        let Some(design) = own_script(run) else { return Ok(None) };
        let mut edited = durations(run);
        for earlier in durations(find) {
            if let Some(place) = edited.iter().position(|it| *it == earlier) {
                edited.swap_remove(place);
            }
        }
        if edited.is_empty() && !reads_clock(&design) {
            return Ok(None);
        }
        let mut played = open_to_judge(run.clone())?;
        played.advance(run.until, MOST_EVENTS);
        Ok(Some(Boundaries::at(edited, Some(played.cursor().events))))
    }

    fn at(durations: Vec<Span>, events_of_find: Option<u32>) -> Boundaries {
        Boundaries { durations: Vec::from_iter(durations.collect_set()), events_of_find }
    }
}

/// A script's durations, and their total, which outlasts any chain of timers without a loop.
fn durations(scenario: &Scenario) -> Vec<Span> {
    let mut all = script::design(scenario).map(|design| netsplit_script::durations(&design)).unwrap_or_default();
    let total = Span(all.iter().fold(0, |sum, it| it.0.saturating_add(sum)));
    all.extend((all.len() > 1 && total < network_profile::END.since(Time::ZERO)).then_some(total));
    all
}

impl Strategy for Boundaries {
    /// One run with a hold or two.
    fn turn(&mut self, runner: &mut Runner, seeds: Seeds) -> Turn {
        let seed = seeds.of_strategy;
        let mut draw = Draw::new(seed ^ DRAWS);
        let events_of_find = self.events_of_find;
        // The faults of a find are timed for its own seed.
        let keeps_seed = events_of_find.is_some() && !draw.one_in(4);
        let scenario = network_profile::endless(&runner.base, if keeps_seed { runner.base.seed } else { seed });
        let mut attack = runner.begin(&scenario, &mut draw)?;
        let most = EVENTS_PER_NODE * names::size(&runner.base) as u32;
        let (phase, window) = match events_of_find {
            Some(events) => (Phase::default(), events),
            None => {
                let tactic = if draw.one_in(2) { Tactic::Swarm } else { Tactic::IsolatedFault };
                (attack.phase(tactic), most >> draw.between(1, 5))
            }
        };
        let mut longest = Span::ZERO;
        for _ in 0..draw.between(1, 2) {
            let Some(&boundary) = draw.0.pick(&self.durations) else { break };
            attack.play(phase.clone(), draw.between(0, window.into()) as u32);
            attack.hold_around(boundary);
            longest = longest.max(boundary);
        }
        // What a hold has caused often shows only after another such wait.
        let end = attack.now().max(if events_of_find.is_some() { runner.base.until } else { Time::ZERO });
        attack.play_until(phase, (end + longest.scale(3, 1)).min(network_profile::END), most);
        Ok(runner.judge(seed, attack))
    }
}
