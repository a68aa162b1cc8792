//! Joining and leaving the group.

use super::{Asked, Bug, Incarnation, KEY, Line, Member, Membership, Msg, Phase, Record, Refusal, Ret, Status, Table};
use netsplit_sim::{Cx, NodeId};

impl Member {
    pub(super) fn ask_in(&mut self, via: NodeId, cx: &mut Cx<Membership>) {
        cx.line(Line::AskIn);
        let key = if self.settings.intruder(cx.me) { !KEY } else { KEY };
        cx.send(via, Msg::Join { key, after: self.mine(cx.me).incarnation });
    }

    pub(super) fn admit(&mut self, node: NodeId, key: u64, after: Incarnation, cx: &mut Cx<Membership>) {
        let known = self.table.get(node);
        let since = known.filter(|record| record.incarnation > after); // in an incarnation that it does not know it has
        let verdict = match since {
            _ if key != KEY && !self.settings.broken(Bug::NoAuthentication) => Err(Refusal::NotAuthenticated),
            Some(record) if record.is_member() => Ok(record.incarnation), // the welcome was lost: once more
            Some(record) => {
                // It may have left since it asked, or still wait for a welcome that was lost.
                cx.line(Line::Refuse);
                return cx.send(node, Msg::Outdated { incarnation: record.incarnation });
            }
            _ if self.members().count() >= self.settings.config.capacity as usize => Err(Refusal::ClusterFull),
            _ => Ok(known.map_or(0, |record| record.incarnation).max(after) + 1),
        };
        match verdict {
            Ok(incarnation) => {
                cx.line(Line::Admit);
                self.set(node, Record { incarnation, status: Status::Active });
                cx.send(node, Msg::Welcome { incarnation, table: self.table.clone() });
            }
            Err(why) => {
                cx.line(Line::Refuse);
                cx.send(node, Msg::Refused { why });
            }
        }
    }

    /// One that is no member says nothing about the group; but if nobody is, there is none to join.
    pub(super) fn turned_away(&mut self, by: NodeId, why: Refusal, asked: Asked, cx: &mut Cx<Membership>) {
        if why == Refusal::UnknownNode {
            self.outsiders.insert(by);
            if !cx.neighbours.iter().all(|node| self.outsiders.contains(node)) {
                return;
            }
        }
        self.phase = Phase::Outside;
        asked.into_iter().for_each(|id| cx.reply(id, Ret::Refused(why)));
    }

    pub(super) fn enter(
        &mut self,
        incarnation: Incarnation,
        table: Table,
        asked: Asked,
        from: NodeId,
        cx: &mut Cx<Membership>,
    ) {
        if incarnation <= self.mine(cx.me).incarnation {
            return; // an old welcome
        }
        cx.line(Line::Enter);
        self.phase = Phase::Active;
        if !self.table.knows(from) {
            self.table.to_mut().insert(from, Record { incarnation: 0, status: Status::Active });
        }
        self.set(cx.me, Record { incarnation, status: Status::Active });
        self.merge(&table, cx);
        asked.into_iter().for_each(|id| cx.reply(id, Ret::Ok));
    }
}
