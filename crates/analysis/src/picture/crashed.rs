//! What nodes showed before they crashed. A program's files mean nothing to us, so the picture keeps this instead.
//! It also keeps what they showed before they deleted entries, and what became of the entries that they applied.

use super::no_effect::NoEffect;
use super::{card, recording};
use netsplit_program::{Replica, replica};
use netsplit_protocols::any::{AnyRecording, AnyWorld};
use netsplit_protocols::shared::disk_card::entry_at;
use netsplit_run::Session;
use netsplit_script::script::logs;
use netsplit_sim::card::{Card, Item, Row, RowKind};
use netsplit_sim::{Condition, EventId, NodeId};
use std::collections::BTreeMap;

/// A node that is down can be told to crash again. So many crashes are tried.
const MOST_CRASHES: usize = 4;

type LastShown = (Card, Option<Replica>);

/// By node, its latest losses and what it showed then. Each takes a replay, so keep this while the run is the same.
#[derive(Default)]
pub struct BeforeCrashes {
    crashes: BTreeMap<NodeId, (EventId, Option<LastShown>)>,
    deletions: BTreeMap<NodeId, (EventId, Card)>,
    /// A server, and the last index that it has applied...
    pub(super) applied: Option<(NodeId, u64)>,
    /// ...and its entries up to there that have changed nothing.
    pub(super) without_effect: BTreeMap<u64, NoEffect>,
}

impl BeforeCrashes {
    /// Settles the entries on a crashed node's card that were settled before. A crash does not undo a commit.
    pub fn keep_settled(&mut self, session: &dyn Session, node: NodeId, card: &mut Card) {
        let is_open = |item: &Item| matches!(item, Item::Value(value) if !value.settled);
        for Row { label, items, more, .. } in
            card.rows.iter_mut().filter(|row| row.kind == RowKind::Log && row.items.iter().any(is_open))
        {
            let Some((before, _)) = self.shown(session, node) else { return };
            let Some(was) = before.rows.iter().find(|row| row.label == *label) else { continue };
            for (index, item) in (*more + 1..).zip(items) {
                if let Item::Value(value) = item {
                    value.settled |= entry_at(was, index) == Some(&Item::Value(value.clone().settled(true)));
                }
            }
        }
    }

    /// The card of a node before an event in which it deleted entries.
    pub(super) fn before_deletion(&mut self, session: &dyn Session, node: NodeId, event: EventId) -> Option<&Card> {
        if self.deletions.get(&node).is_none_or(|(known, _)| *known != event) {
            let world = recording(session)?.world_after(event.0);
            self.deletions.insert(node, (event, card(session, &*world, node)));
        }
        self.deletions.get(&node).map(|(_, card)| card)
    }

    /// The last card and log of a node, if it is down at the cursor.
    pub fn shown(&mut self, session: &dyn Session, node: NodeId) -> Option<LastShown> {
        let recording = recording(session).filter(|it| it.world().condition(node) == Condition::Down)?;
        let faults = session.trace().faults().iter().rev().filter(|it| it.event.0 < recording.world().events());
        let crashes = faults.filter(|it| it.kind.is_crash());
        let mut crashes = crashes.filter(|it| it.aim.nodes.contains(&node)).map(|it| it.event).peekable();
        let latest = *crashes.peek()?;
        if self.crashes.get(&node).is_none_or(|(known, _)| *known != latest) {
            let mut worlds = crashes.take(MOST_CRASHES).map(|crash| recording.world_after(crash.0));
            let world = worlds.find(|world| world.condition(node) != Condition::Down);
            let shown = world.map(|it| (card(session, &*it, node), state(recording, &*it, node)));
            self.crashes.insert(node, (latest, shown));
        }
        self.crashes.get(&node)?.1.clone()
    }
}

/// The state that a program shows. Of a script's, only the commit index is lost in a crash and still worth showing.
fn state(recording: &dyn AnyRecording, world: &dyn AnyWorld, node: NodeId) -> Option<Replica> {
    let Some(drawn) = logs(recording, world) else { return replica(world, node, None) };
    let row = drawn.rows.into_iter().find(|row| row.node == node)?;
    Some(Replica { committed: row.committed, ..Replica::default() })
}
