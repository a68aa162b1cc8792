//! Where a scenario begins to play, so that nobody waits for something to happen.

use super::LEAD_IN;
use netsplit_analysis::moments::key_time;
use netsplit_analysis::picture::{PictureHistory, of_kind, opening};
use netsplit_run::gallery::is_intro;
use netsplit_run::{Scenario, Unplayable, open_unhashed};
use netsplit_sim::Time;

/// An intro's picture is looked at for so many seconds.
const LONGEST_WAIT: u64 = 10;

/// Shortly before the key moment. An intro skips only a long start in which its picture stands still.
pub(super) fn of(scenario: &Scenario) -> Result<Time, Unplayable> {
    let seconds = |count: u64| scenario.pace.scale(count, 1).0;
    if !is_intro(scenario) {
        return Ok(Time(key_time(scenario)?.unwrap_or_default().0.saturating_sub(seconds(LEAD_IN))));
    }
    let mut session = open_unhashed(scenario.clone())?;
    let (kind, mut history) = (opening(&*session), PictureHistory::default());
    let (mut first, mut has_lull) = (None, false);
    for second in 0..=LONGEST_WAIT {
        // A crash right at the start only sets the scene.
        session.advance(Time(seconds(second).max(seconds(1) / 3)), u32::MAX);
        let Some(picture) = of_kind(&*session, kind, &mut history).filter(|it| it.kind() == kind) else { break };
        if *first.get_or_insert_with(|| picture.body.clone()) != picture.body {
            let is_dull = has_lull && second - 1 > LEAD_IN;
            return Ok(if is_dull { Time(seconds(second - 1) - seconds(1) / 2) } else { Time::ZERO });
        }
        // Without a lull, the messages tell the story.
        has_lull |= session.in_flight().is_empty();
    }
    Ok(Time::ZERO)
}

#[cfg(test)]
mod tests {
    use netsplit_run::gallery;

    #[test]
    fn an_intro_skips_only_a_still_start() {
        for (name, millis) in [("ping/intro", 10), ("membership/intro", 50), ("paxos/intro", 0), ("bully/intro", 0)] {
            assert_eq!(super::of(&gallery::find(name).unwrap()).unwrap().0, millis * 1_000_000, "{name}");
        }
    }
}
