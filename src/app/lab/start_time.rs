//! Where a scenario begins to play, so that nobody waits for something to happen.

use netsplit_protocols::picture::PictureKind;
use netsplit_scenario::internal::is_intro;
use netsplit_scenario::{Scenario, Unplayable, open_unhashed};
use netsplit_sim::Time;
use netsplit_study::moments::key_time;
use netsplit_study::picture::internal::{PictureHistory, of_kind, opening};

/// So many seconds somebody watches before that for which a scenario was opened.
const LEAD_IN: u64 = 2;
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
    // A ring stands still while the messages on it tell the story.
    if kind == PictureKind::Ring {
        return Ok(Time::ZERO);
    }
    let mut body_at = |nanos: u64| {
        session.advance(Time(nanos), u32::MAX);
        of_kind(&*session, kind, &mut history).filter(|it| it.kind() == kind).map(|it| it.body)
    };
    // A crash right at the start only sets the scene.
    let first = body_at(seconds(1) / 3);
    let still = (0..LONGEST_WAIT).find(|second| body_at(seconds(second + 1)) != first).unwrap_or(0);
    Ok(if still > LEAD_IN { Time(seconds(still) - seconds(1) / 2) } else { Time::ZERO })
}

#[cfg(test)]
mod tests {
    use netsplit_scenario::gallery;

    #[test]
    fn an_intro_skips_only_a_still_start() {
        for (name, millis) in [("ping/intro", 10), ("membership/intro", 50), ("paxos/intro", 0), ("bully/intro", 0)] {
            assert_eq!(super::of(&gallery::find(name).unwrap()).unwrap().0, millis * 1_000_000, "{name}");
        }
    }
}
