//! Asks whether a script is still right after a change of its rules: a hunt with three servers, and then one with five.
//!
//! A violation of safety ends the search. A stall does not, because the same change may be unsafe as well, and that matters more.

use super::{Catch, Covered, Hunter, MOST_EVENTS, Small};
use crate::shrink::Shrinking;
use netsplit_analysis::flaws::flaws;
use netsplit_run::check::check;
use netsplit_run::{Scenario, Unplayable, names, open_to_judge};
use netsplit_script::with_longer_deadlines;
use serde::{Deserialize, Serialize};

/// The numbers of servers, each with its percentage of a round.
const SIZES: [(u16, u64); 2] = [(3, 45), (5, 55)];
/// The [work](netsplit_analysis::replay::work) of a round: about five seconds.
const ROUND: u64 = 4_000_000;
/// Somebody is waiting, so shrinking ends after this much work...
const MOST_SHRINKING: u64 = 2_500_000;
/// ...unless the timeline still has more entries than this. Nobody could follow such a run, and its link would fit no chat.
const MOST_ENTRIES: u64 = 50;
/// A run that has missed a deadline stalls only if it does not recover in so many times as long.
const PATIENCE: u64 = 10;

/// A run in which the changed script fails, and the original does not.
#[derive(Clone, Debug)]
pub enum Finding {
    /// Something has happened that must never happen, or the script has made a mistake.
    Unsafe(Small),
    /// Something that must happen in the end never does.
    Stalls(Small),
}

/// What was tried with one number of servers.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Tried {
    /// The number of servers.
    pub nodes: u16,
    /// The runs that were played.
    pub runs: u64,
    /// The events of those runs.
    pub events: u64,
    /// The states that explorations have visited.
    pub states: u64,
}

/// How far a [`ChangeSearch`] has come.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct ChangeProgress {
    /// A hundred for each round.
    pub percent: u32,
    /// The number of servers that is being tried.
    pub nodes: u16,
    /// What was tried, with the fewest servers first.
    pub sizes: Vec<Tried>,
    /// The coverage of all runs.
    pub covered: Covered,
}

impl ChangeProgress {
    /// Adds that of another part of the search. The one that is behind says how far they are.
    pub fn add(&mut self, other: &ChangeProgress) {
        if self.sizes.is_empty() || other.percent < self.percent {
            (self.percent, self.nodes) = (other.percent, other.nodes);
        }
        for tried in &other.sizes {
            let Some(own) = self.sizes.iter_mut().find(|it| it.nodes == tried.nodes) else {
                self.sizes.push(*tried);
                continue;
            };
            own.runs += tried.runs;
            own.events += tried.events;
            own.states += tried.states;
        }
        self.covered.add(&other.covered);
    }
}

/// The search for a run that a change of a script breaks. It goes on for as long as it gets turns.
pub struct ChangeSearch {
    original: Scenario,
    hunts: Vec<Hunt>,
    /// The number of rounds that are over.
    rounds: u64,
    /// The shortest stall so far, with the place of its hunt. It is shrunk and told when its round ends.
    stall: Option<(usize, Catch)>,
    has_told_stall: bool,
}

struct Hunt {
    servers: u16,
    /// Its work in each round.
    share: u64,
    hunter: Hunter,
}

impl ChangeSearch {
    /// Both scenarios have a script, and differ only in its text. Of several searches that share the work, each takes its part.
    ///
    /// # Errors
    /// The changed scenario cannot be played.
    pub fn new(original: &Scenario, changed: &Scenario, part: u64, of: u64) -> Result<ChangeSearch, Unplayable> {
        let changed = Scenario { timeline: Vec::new(), expect: Vec::new(), ..changed.clone() };
        // The servers are the kind of node of which there are most.
        let kinds = check(&changed)?.parts.iter().map(|kind| (names::count(&changed, kind), kind.name));
        let (own, kind) = kinds.max_by_key(|(count, _)| *count).unwrap_or_default();
        let mut sizes = Vec::new();
        for (servers, percent) in SIZES {
            let mut resized = changed.clone();
            resized.nodes.insert(kind.to_owned(), servers);
            sizes.extend(check(&resized).is_ok().then_some((servers, percent, resized)));
        }
        // Another number has a reason of its own, such as a ring that is worth routing in.
        if !sizes.iter().any(|(servers, ..)| *servers == own) || sizes.len() < SIZES.len() {
            sizes = vec![(own, 100, changed)];
        }
        let mut hunts = Vec::new();
        for (servers, percent, scenario) in sizes {
            hunts.push(Hunt { servers, share: ROUND * percent / 100, hunter: Hunter::new(scenario, None, part, of)? });
        }
        Ok(ChangeSearch { original: original.clone(), hunts, rounds: 0, stall: None, has_told_stall: false })
    }

    /// The place of the first hunt that has work left in this round.
    fn current(&self) -> Option<usize> {
        self.hunts.iter().position(|hunt| hunt.hunter.work() < (self.rounds + 1) * hunt.share)
    }

    /// Plays one run. A finding is shrunk first, which takes a second or two as a rule.
    ///
    /// # Errors
    /// The changed scenario cannot be played.
    pub fn turn(&mut self) -> Result<Option<Finding>, Unplayable> {
        let Some(place) = self.current() else {
            self.rounds += 1;
            let Some((place, stall)) = self.stall.take() else { return Ok(None) };
            self.has_told_stall = true;
            return Ok(Some(Finding::Stalls(self.shrink(place, &stall)?)));
        };
        let Some(catch) = self.hunts[place].hunter.turn()? else { return Ok(None) };
        if !catch.is_stall() {
            return self
                .is_of_change(&catch, &catch.scenario)
                .then(|| self.shrink(place, &catch).map(Finding::Unsafe))
                .transpose();
        }
        // Every stall has the heartbeats of a whole deadline, so its faults and requests say more about its size.
        let size = |catch: &Catch| (catch.scenario.timeline.len(), catch.events);
        let is_shorter = self.stall.as_ref().is_none_or(|(_, known)| size(&catch) < size(known));
        if !self.has_told_stall && is_shorter && self.is_of_change(&catch, &catch.scenario) {
            self.stall = Some((place, catch));
        }
        Ok(None)
    }

    fn shrink(&self, place: usize, catch: &Catch) -> Result<Small, Unplayable> {
        let goes_on = &mut |shrinking: Shrinking| shrinking.spent < MOST_SHRINKING || shrinking.entries > MOST_ENTRIES;
        let small = self.hunts[place].hunter.shrink(catch, goes_on)?;
        // Shrinking can arrive at a run that fails for another reason.
        if self.is_of_change(catch, &small.scenario) { Ok(small) } else { catch.shrink(&mut |_| false) }
    }

    /// Whether the change is to blame for the failure of a catch in this run.
    fn is_of_change(&self, catch: &Catch, run: &Scenario) -> bool {
        self.original_holds(run) && !(catch.is_stall() && recovers(run))
    }

    /// A run that the original cannot play uses something that only the change has.
    fn original_holds(&self, run: &Scenario) -> bool {
        let unchanged = Scenario { expect: Vec::new(), ..run.clone() }.configured_like(&self.original);
        let Ok(mut session) = open_to_judge(unchanged) else { return true };
        session.advance(run.until, MOST_EVENTS);
        !flaws(&*session).iter().any(|(_, flaw)| flaw.is_failure())
    }

    /// How far it has come. A round reaches its hundred only when its stall has been told.
    pub fn progress(&self) -> ChangeProgress {
        let mut progress = ChangeProgress::default();
        let mut work = 0;
        for Hunt { servers, share, hunter } in self.hunts.iter().filter(|hunt| hunt.hunter.work() > 0) {
            let (covered, done) = (hunter.covered(), hunter.done);
            progress.sizes.push(Tried {
                nodes: *servers,
                runs: done.runs,
                events: done.events,
                states: covered.states,
            });
            progress.covered.add(&covered);
            work += hunter.work().saturating_sub(self.rounds * share).min(*share);
        }
        progress.percent = (100 * self.rounds + (100 * work / ROUND).min(99)) as u32;
        progress.nodes = self.hunts[self.current().unwrap_or(self.hunts.len() - 1)].servers;
        progress
    }
}

/// Whether a run that has missed a deadline was only slow.
fn recovers(run: &Scenario) -> bool {
    let Some((script, deadline)) = run.script().and_then(|it| with_longer_deadlines(it, PATIENCE)) else {
        return false;
    };
    let until = run.until + deadline + deadline.scale(1, PATIENCE);
    let Ok(mut session) = open_to_judge(Scenario { until, ..run.clone().with_script(&script) }) else { return false };
    session.advance(until, MOST_EVENTS);
    session.recorded_until() >= until && !flaws(&*session).iter().any(|(_, flaw)| flaw.is_failure())
}
