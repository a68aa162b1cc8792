//! Finds the messages that a timeline names by their type. The reader plays the run up to each such entry, and gives the entry the
//! number of its message. So a scenario has only numbers, and its link is that of a file with `nth`.

use crate::by_hand::waiting;
use crate::check::Unplayable;
use crate::file::misread::Misread;
use crate::file::value::{Bad, Read};
use crate::model::Scenario;
use crate::problem::Problem;
use crate::puzzle::WaitingMessage;
use crate::session::Session;
use crate::start::open_to_judge;
use netsplit_protocols::Impossible;
use netsplit_sim::{Bilingual, Intervention, MsgName, Planned, told};
use netsplit_text::SharedSort;
use std::ops::Range;

/// Each entry takes a replay, and an editor reads the file after every change. All replays together have at most so many events.
const MOST_EVENTS: u32 = 500_000;
/// An error lists at most so many messages.
const MOST_LISTED: usize = 20;

/// A message that an entry names by its type.
#[derive(Clone)]
pub(super) struct ByType {
    pub message: WaitingMessage,
    /// Where the type is written.
    pub span: Range<usize>,
}

impl ByType {
    /// A name that no message has. It stands in the timeline until the message is found.
    pub fn placeholder(&self) -> MsgName {
        MsgName { from: self.message.from, to: self.message.to, nth: u32::MAX, copy: u8::MAX }
    }

    fn bad<T>(&self, reason: Bilingual) -> Read<T> {
        let wrong = Impossible::told("timeline", reason);
        Err(Bad { span: self.span.clone(), misread: Box::new(Misread::Problem(Problem::Impossible(wrong))) })
    }
}

/// Replaces the placeholders at these places of the timeline. `unplayable` says where in the file another mistake is.
pub(super) fn resolve(
    scenario: &mut Scenario,
    mut entries: Vec<(usize, ByType)>,
    unplayable: &dyn Fn(Unplayable) -> Bad,
) -> Read<()> {
    entries.shared_sort_by_key(|(place, _)| scenario.timeline[*place].when);
    let mut events_left = MOST_EVENTS;
    for (place, entry) in entries {
        let mut session = open_to_judge(up_to(scenario, place, &entry)).map_err(unplayable)?;
        while session.trace().faults().last().is_none_or(|fault| fault.aim.message != Some(entry.placeholder())) {
            if events_left == 0 || !session.step() {
                return entry.bad(told!(
                    "the run is too long to find this message by its type: write `nth`",
                    "运行太长，无法按类型找到这条消息：请写 `nth`"
                ));
            }
            events_left -= 1;
        }
        let Some(found) = entry.message.candidates(&*session).get(entry.message.skip).copied() else {
            return entry.bad(none_in_transit(&*session));
        };
        if let Intervention::Drop(name)
        | Intervention::Duplicate(name)
        | Intervention::Deliver(name)
        | Intervention::Damage(name)
        | Intervention::Delay(name, _) = &mut scenario.timeline[place].what
        {
            *name = found;
        }
    }
    Ok(())
}

/// The scenario whose timeline ends at an entry, with a fault that changes nothing in its place.
fn up_to(scenario: &Scenario, place: usize, entry: &ByType) -> Scenario {
    let when = scenario.timeline[place].when;
    let earlier = scenario.timeline.iter().enumerate().filter(|(other, it)| (it.when, *other) < (when, place));
    let mut timeline: Vec<_> = earlier.map(|(_, planned)| planned.clone()).collect();
    timeline.push(Planned { when, what: Intervention::Drop(entry.placeholder()) });
    Scenario { timeline, ..scenario.clone() }
}

fn none_in_transit(session: &dyn Session) -> Bilingual {
    let names = session.names();
    let mut messages = Vec::new();
    for mail in waiting(session).iter().take(MOST_LISTED) {
        messages.push(format!("{} {} → {}", mail.tag.name, names[mail.name.from.index()], names[mail.name.to.index()]));
    }
    told!(
        "no such message is in transit at this time. In transit: [{}]",
        "此时没有这样的消息在传输中。传输中的消息：[{}]",
        messages.join(", ")
    )
}
