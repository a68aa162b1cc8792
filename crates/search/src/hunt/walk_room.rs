//! Decides how many local states and messages a [`Walker`](crate::space::Walker) may keep. It keeps all that it meets,
//! and those of a script can be large.

use netsplit_run::{Capabilities, Scenario, Unplayable, open_to_judge};
use netsplit_sim::{MsgId, NodeId};

/// The walks of a turn have so many events, or a few more.
pub(super) const WALKED: usize = 4_000;
/// What a walker keeps takes at most so many bytes as JSON, and about ten times that in memory.
const MOST_BYTES: usize = 8 << 20;
/// The sample run has as many events as the longest walk.
const EVENTS: u32 = 480;
/// So many of its messages are measured.
const MESSAGES: u32 = 16;

/// How many local states and messages fit, judging by the beginning of the scenario's run. Nothing if not even those of
/// one turn fit.
pub(super) fn room(scenario: &Scenario) -> Result<Option<usize>, Unplayable> {
    // Only a script that people write can have states of any size.
    let Capabilities { can_edit_source, can_explore, .. } = Capabilities::of(scenario);
    if !(can_edit_source && can_explore) {
        return Ok(Some(usize::MAX));
    }
    let mut session = open_to_judge(scenario.clone())?;
    session.advance(scenario.until, EVENTS);
    let states = (0..session.names().len() as u16).filter_map(|node| session.state(NodeId(node)));
    let states = states.map(|it| it.durable.to_string().len() + it.volatile.unwrap_or_default().to_string().len());
    let sent = session.trace().sent();
    let sample = (0..sent).rev().step_by(sent.div_ceil(MESSAGES).max(1) as usize);
    let messages = sample.filter_map(|id| session.message(MsgId(id))).map(|body| body.to_string().len());
    let room = MOST_BYTES / states.chain(messages).fold(1, usize::max);
    Ok((room >= WALKED).then_some(room))
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_run::file;

    fn room_of(steps: &str) -> Option<usize> {
        let script = format!("memory big = [0] on news(x) {{ }} on start {{ {steps} }}");
        let session = file::open(&format!("[protocol]\nscript = '{script}'\n")).expect("it plays");
        room(session.scenario()).expect("it plays")
    }

    #[test]
    fn large_states_and_large_messages_leave_no_room_for_walks() {
        assert!(room_of("send news(big) to peers").is_some_and(|room| room > 100_000));
        assert_eq!(room_of("for i in 0..12 { big += big }"), None);
        assert_eq!(room_of("let x = big for i in 0..12 { x += x } send news(x) to peers"), None);
    }
}
