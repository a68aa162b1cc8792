//! How a node reads one key, or all keys.

use super::node::{StoreNode, What};
use super::{Line, Msg, Ret, ShardedKv, Stored, Summary, Text};
use netsplit_common::shared::kv;
use netsplit_sim::ordered::Set;
use netsplit_sim::{Cx, NodeId, OpId};

impl StoreNode {
    // --- One key

    /// Asks the owners one after the other, then everybody else at once: while members change, the owners may not have
    /// the key yet, and whoever had it before keeps it until they do.
    pub(super) fn ask_to_read(&mut self, id: OpId, key: Text, turn: u32, cx: &mut Cx<ShardedKv>) {
        let owners = self.ring().owners(&key);
        if let Some(owner) = owners.get(turn as usize) {
            cx.line(if turn == 0 { Line::AskOwner } else { Line::AskNextOwner });
            return self.post(*owner, Msg::Read { id, key }, cx);
        }
        cx.line(Line::AskOthers);
        for node in self.settings.nodes.clone().into_iter().filter(|node| !owners.contains(node)) {
            self.post(node, Msg::Read { id, key: key.clone() }, cx);
        }
    }

    pub(super) fn on_found(&mut self, from: NodeId, id: OpId, stored: Option<Stored>, cx: &mut Cx<ShardedKv>) {
        let ring = self.ring();
        let Some(What::Read { key, turn, without }) = self.tasks.get_mut(&id).map(|task| &mut task.what) else {
            return;
        };
        if let Some(stored) = stored {
            let ret = stored.value.map_or(kv::Ret::Absent, kv::Ret::Value);
            return self.end(id, Ret::Key(ret), Some(stored.version), cx);
        }
        without.insert(from);
        let owners = ring.owners(key);
        let all_have_answered = match owners.get(*turn as usize) {
            Some(asked) => *asked == from,
            None => self.settings.nodes.iter().all(|node| owners.contains(node) || without.contains(node)),
        };
        if all_have_answered {
            self.ask_next(id, cx);
        }
    }

    /// Those who were asked have nothing, or do not answer: ask the next. If nobody has the key, and an owner or
    /// everybody said so, it is not there.
    pub(super) fn ask_next(&mut self, id: OpId, cx: &mut Cx<ShardedKv>) {
        let (ring, nodes) = (self.ring(), self.settings.nodes.len());
        let Some(task) = self.tasks.get_mut(&id) else { return };
        let What::Read { key, turn, without } = &mut task.what else { return };
        let owners = ring.owners(key);
        // While all owners are silent, the others are not asked: a former owner may still have an older value.
        let lacking = owners.iter().any(|owner| without.contains(owner));
        let turns = owners.len() + usize::from(owners.len() < nodes && (lacking || owners.is_empty()));
        *turn += 1;
        task.fresh = true;
        if *turn as usize >= turns {
            if without.len() == nodes || lacking {
                return self.end(id, Ret::Key(kv::Ret::Absent), None, cx);
            }
            *turn = 0;
        }
        self.ask(id, cx);
    }

    // --- All keys

    pub(super) fn on_listed(&mut self, from: NodeId, id: OpId, keys: Vec<Text>, cx: &mut Cx<ShardedKv>) {
        let all = self.settings.nodes.len();
        let Some(What::List { answered, .. }) = self.tasks.get_mut(&id).map(|task| &mut task.what) else { return };
        answered.insert(from, keys);
        if answered.len() == all {
            self.end_list(id, cx);
        }
    }

    /// Tells what those said who answered.
    pub(super) fn end_list(&mut self, id: OpId, cx: &mut Cx<ShardedKv>) {
        let Some(What::List { answered, stats }) = self.tasks.get(&id).map(|task| &task.what) else { return };
        let summary = if *stats {
            Summary::Stats(answered.iter().map(|(node, keys)| (*node, keys.len() as u64)).collect())
        } else {
            let keys: Set<&Text> = answered.values().flatten().collect();
            Summary::Keys(keys.into_iter().cloned().collect())
        };
        self.end(id, Ret::Whole(summary), None, cx);
    }
}
