//! Keeps the faults and moves of a changed run on their messages.
//!
//! An intervention names a message by its number on its link. If a change makes a node send one message more or fewer, the
//! same number means another message. Such a run may hold only because a later fault misses, or because a message that was
//! delivered by hand waits for ever.

use netsplit_run::tree::Tree;
use netsplit_sim::trace::MessageRow;
use netsplit_sim::{Intervention, MsgName, NodeId, Planned, Trace};
use std::collections::{BTreeMap, BTreeSet};

/// The names that some messages of a run have in a changed run, where those differ.
#[derive(Default, PartialEq)]
pub(super) struct Renumbering(BTreeMap<MsgName, MsgName>);

/// The sender, the receiver, the type, and the number of the copy.
type Likeness = (NodeId, NodeId, &'static str, u8);

impl Renumbering {
    /// Of the messages with these `names` in the `original` run.
    pub fn of(names: &BTreeSet<MsgName>, original: &Trace, changed: &Trace) -> Renumbering {
        let mut renamed = BTreeMap::new();
        if names.is_empty() {
            return Renumbering(renamed);
        }
        let in_changed = by_likeness(changed);
        for (likeness, alike) in by_likeness(original) {
            let Some(others) = in_changed.get(&likeness) else { continue };
            for (place, mail) in alike.iter().enumerate() {
                if names.contains(&mail.name)
                    && let Some(name) = other_name(&alike, place, others, original.is_by_hand(original.len()))
                {
                    renamed.insert(mail.name, name);
                }
            }
        }
        Renumbering(renamed)
    }

    /// Whether an intervention needs another name for its message.
    pub fn affects(&self, planned: &Planned<Tree>) -> bool {
        planned.what.message().is_some_and(|name| self.0.contains_key(&name))
    }

    /// The same intervention for the changed run.
    pub fn apply(&self, planned: &Planned<Tree>) -> Planned<Tree> {
        let mut planned = planned.clone();
        if let Intervention::Drop(name)
        | Intervention::Duplicate(name)
        | Intervention::Deliver(name)
        | Intervention::Damage(name)
        | Intervention::Delay(name, _) = &mut planned.what
            && let Some(other) = self.0.get(name)
        {
            *name = *other;
        }
        planned
    }
}

/// A run's messages, each group in the order of sending.
fn by_likeness(trace: &Trace) -> BTreeMap<Likeness, Vec<&MessageRow>> {
    let mut groups: BTreeMap<Likeness, Vec<&MessageRow>> = BTreeMap::new();
    for (_, mail) in trace.messages_in(0..trace.sent()) {
        groups.entry((mail.name.from, mail.name.to, mail.tag.name, mail.name.copy)).or_default().push(mail);
    }
    groups
}

/// The name that one of some `alike` messages has among the `others` of the changed run. Nothing if it keeps its name, or
/// is not sent there.
fn other_name(alike: &[&MessageRow], place: usize, others: &[&MessageRow], is_by_hand: bool) -> Option<MsgName> {
    let mail = alike[place];
    let has_name = |others: &[&MessageRow]| others.iter().any(|other| other.name == mail.name);
    let simultaneous: Vec<&MessageRow> = others.iter().copied().filter(|other| other.sent == mail.sent).collect();
    if let Some(last) = simultaneous.last() {
        let before = alike[..place].iter().filter(|earlier| earlier.sent == mail.sent).count();
        return (!has_name(&simultaneous)).then(|| simultaneous.get(before).unwrap_or(last).name);
    }
    // By hand, a message that is sent at another time still waits for its move.
    if is_by_hand && !has_name(others) { others.get(place).map(|other| other.name) } else { None }
}
