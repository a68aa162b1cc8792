//! Finds a run that fails because of one known bug. The page's "Try to break it" shows this search.

use super::effort::with_bug;
use super::needed_faults::faults_of;
use super::{Hunter, MOST_EVENTS};
use netsplit_analysis::flaws::flaws;
use netsplit_protocols::{About, Bug};
use netsplit_run::{Expectation, Progress, Scenario, Unplayable, gallery, open_to_judge};
use serde::{Deserialize, Serialize};

/// The [work](netsplit_analysis::replay::work) that searching may take, and shrinking again. Somebody is watching.
const MOST_WORK: u64 = 500_000;
/// A run with more events is hard to follow and slow to explain, so it gets the shrinker's whole budget.
const READABLE: u64 = 200;

/// A step of the search.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum BugReport {
    /// One more turn was played, with so many events.
    Tried(u64),
    /// The latest turn has failed, and its run is shrunk to so many events so far.
    Shrinking(u64),
    /// The search is over.
    Found {
        /// The link to the run.
        link: String,
        /// Its kinds of fault, in the spelling of `--only`.
        faults: Vec<String>,
    },
}

/// Hunts in the protocol's calm scenario, with the bug and the settings that it needs. A failure counts only if the same run
/// holds without the bug. If the budget is spent first, there is no [`BugReport::Found`].
///
/// # Errors
/// That scenario cannot be played.
pub fn hunt_bug(about: &'static About, bug: &Bug, report: &mut dyn FnMut(BugReport)) -> Result<(), Unplayable> {
    let mut hunter = Hunter::new(with_bug(about, bug), None, 0, 1)?;
    while hunter.work() < MOST_WORK {
        let before = hunter.done.events;
        let caught = hunter.turn()?;
        report(BugReport::Tried(hunter.done.events - before));
        let Some(caught) = caught.filter(|caught| holds_without(&caught.scenario, bug)) else { continue };
        let mut fewest = u64::MAX;
        let small = hunter.shrink(&caught, &mut |shrinking| {
            if shrinking.events < fewest {
                fewest = shrinking.events;
                report(BugReport::Shrinking(fewest));
            }
            shrinking.spent < MOST_WORK || fewest > READABLE
        })?;
        // Shrinking can arrive at a run that fails for another reason.
        let small = if holds_without(&small.scenario, bug) { small } else { caught.shrink(&mut |_| false)? };
        let faults =
            faults_of(&small.scenario, &hunter.runner.base).into_iter().map(|(name, _)| name.to_owned()).collect();
        report(BugReport::Found { link: small.link, faults });
        break;
    }
    Ok(())
}

fn holds_without(scenario: &Scenario, bug: &Bug) -> bool {
    open_to_judge(without_bug(scenario.clone(), bug.name)).is_ok_and(|mut session| {
        session.advance(scenario.until, MOST_EVENTS) == Progress::Reached && flaws(&*session).is_empty()
    })
}

/// The same scenario without a bug. It no longer expects to fail, or it would fail for not showing the bug.
pub fn without_bug(mut scenario: Scenario, bug: &str) -> Scenario {
    scenario.bugs.retain(|name| name != bug);
    scenario.expect.retain(|it| !is_failure(it));
    scenario
}

/// The scenario of the gallery that shows a bug: one that has it, and fails if any of them does.
pub fn scenario_of_bug(protocol: &str, bug: &str) -> Option<Scenario> {
    let named = gallery::entries().filter(|entry| entry.about.name == protocol && entry.text.contains(bug));
    let with_bug = named.filter_map(|entry| entry.scenario().ok()).filter(|it| it.bugs.iter().any(|name| name == bug));
    with_bug.min_by_key(|scenario| (!scenario.expect.iter().any(is_failure), scenario.bugs.len()))
}

fn is_failure(expectation: &Expectation) -> bool {
    matches!(expectation, Expectation::Violated(_) | Expectation::Consistent(_, false))
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_run::catalogue;

    #[test]
    fn the_gallery_has_a_failing_run_for_every_bug() {
        for about in catalogue::protocols() {
            for bug in about.bugs {
                let shows = |it: Scenario| it.bugs == [bug.name] && it.expect.iter().any(is_failure);
                assert!(scenario_of_bug(about.name, bug.name).is_some_and(shows), "{}/{}", about.name, bug.name);
            }
        }
    }
}
