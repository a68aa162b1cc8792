//! The picture of logs: a row for each node, with its role, its term and its entries. A program's rows come from the state
//! that it shows, a script's from its `picture logs`, and all others from cards. `raft.rs` and `multi_paxos.rs` add tallies and a caption.
//!
//! It is not made by `Entry::picture`, because it needs the past: a disk does not say which of its entries are committed.

mod messages;
mod multi_paxos;
mod raft;
mod raft_effects;
mod raft_read;
mod row;
mod script;

pub use messages::log_message;
pub use row::{LogCell, LogRow, Read};

use super::clients::server_count;
use super::crashed::BeforeCrashes;
use super::no_effect::NoEffect;
use super::{card_of, recording};
use netsplit_program::{blamed_index, replica, shows_log};
use netsplit_protocols::multi_paxos::MultiPaxos;
use netsplit_protocols::picture::PictureKind;
use netsplit_protocols::raft::Raft;
use netsplit_run::{Capabilities, NodeNow, Session};
use netsplit_sim::card::{RowKind, Topic};
use netsplit_sim::{Bilingual, NodeId, Prominence, World, told};

/// More nodes have no room for a row each.
const MOST_ROWS: usize = 9;

/// The logs at the cursor.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Logs {
    /// By id.
    pub rows: Vec<LogRow>,
    /// The index at which something is wrong, and the nodes that have a wrong entry there, or lack one.
    pub wrong: Option<(u64, Vec<NodeId>)>,
    /// All entries up to this index are committed, even if some nodes do not know that.
    pub committed: Option<u64>,
    /// What there is to see. Programs have none.
    pub caption: Option<Bilingual>,
    /// Whether it has slots and ballots in place of indexes and terms. Such a log can have gaps.
    pub has_slots: bool,
}

impl Logs {
    /// Logs are a grid of nodes by indexes. Only a run without a picture of its own has them.
    pub const KIND: PictureKind = PictureKind::Grid;

    /// Whether they are the picture of a protocol of the catalogue.
    pub fn are_built_in(session: &dyn Session) -> bool {
        let fits = |has_row: fn(usize) -> bool| {
            (1..=MOST_ROWS).contains(&session.parts().iter().filter(|part| has_row(**part)).count())
        };
        recording(session).and_then(|it| it.world().typed()).is_some_and(|world| {
            world.is::<World<Raft>>() && fits(raft::has_row)
                || world.is::<World<MultiPaxos>>() && fits(multi_paxos::has_row)
        })
    }

    /// Whether a script draws them with `picture logs`.
    pub fn are_drawn(session: &dyn Session) -> bool {
        session.names().len() <= MOST_ROWS
            && netsplit_run::script::design(session.scenario()).is_some_and(|it| it.draws_logs())
    }

    /// Whether a script without a picture shows a list on its disk that is called `log`. `start` gives the run with its nodes started.
    pub(super) fn are_declared(session: &dyn Session, start: impl FnOnce() -> Option<Box<dyn Session>>) -> bool {
        let is_script = Capabilities::of(session.scenario()).can_edit_source && server_count(session).is_none();
        let start = (is_script && session.names().len() <= MOST_ROWS).then(start).flatten();
        start.is_some_and(|start| start.nodes().iter().filter_map(|now| script_row(&*start, now)).count() > 1)
    }

    /// Whether a program shows a log at the cursor. That is not known before it runs.
    pub fn are_shown(session: &dyn Session) -> bool {
        let servers = server_count(session).filter(|count| *count <= MOST_ROWS).unwrap_or(0);
        recording(session).is_some_and(|it| (0..servers as u16).any(|node| shows_log(it.world(), NodeId(node))))
    }

    /// Nothing if no node has a log. `names` are by id.
    pub fn of(session: &dyn Session, names: &[String], before: &mut BeforeCrashes) -> Option<Logs> {
        let world = recording(session)?.world();
        let mut logs = if let Some(world) = world.typed()?.downcast_ref() {
            raft::logs(session, world, names, before)
        } else if world.typed()?.is::<World<MultiPaxos>>() {
            multi_paxos::logs(session, names)
        } else if Logs::are_drawn(session) {
            script::logs(session, before)?
        } else {
            Logs::of_own_code(session, before)?
        };
        logs.committed = logs.committed.or(logs.rows.iter().filter_map(|row| row.committed).max());
        if session.violations().iter().all(|it| it.event.0 >= world.events()) {
            // After a violation, it may be the committed entry that is lost.
            logs.mark_conflicts();
        } else if logs.wrong.is_none() {
            logs.wrong = logs.first_conflict();
            logs.caption = logs.caption.take().map(|usual| logs.conflict_text(names).unwrap_or(usual));
        }
        (!logs.rows.is_empty()).then_some(logs)
    }

    /// Marks the entries in whose place another is committed. Unlike slots, entries also depend on those before them.
    fn mark_conflicts(&mut self) {
        let committed: Vec<LogCell> =
            self.rows.iter().flat_map(|row| &row.entries).filter(|entry| entry.is_committed).cloned().collect();
        let has_slots = self.has_slots;
        // A program may show only a part of each command, and a slot's command may be chosen again in a later ballot.
        let differ = |a: &LogCell, b: &LogCell| match a.term.is_some() && !has_slots {
            true => a.term != b.term,
            false => a.command != b.command,
        };
        for row in &mut self.rows {
            let mut conflicts = false;
            for entry in row.entries.iter_mut().filter(|entry| !entry.is_committed) {
                conflicts &= !has_slots && entry.term.is_some();
                conflicts |= committed.iter().any(|other| other.index == entry.index && differ(entry, other));
                if conflicts {
                    entry.no_effect = Some(NoEffect::Conflict);
                }
            }
        }
    }

    fn of_own_code(session: &dyn Session, before: &mut BeforeCrashes) -> Option<Logs> {
        let (recording, servers) = (recording(session)?, server_count(session));
        if servers.is_none() && !Capabilities::of(session.scenario()).can_edit_source {
            return None;
        }
        let world = recording.world();
        // The facts hold until one of their nodes moves on.
        let blamed = blamed_index(recording).filter(|(it, _)| {
            it.event.0 < world.events() && it.evidence.iter().all(|fact| world.latest(fact.node) <= it.event)
        });
        let wrong = blamed.map(|(it, index)| (index, it.evidence.iter().map(|fact| fact.node).collect()));
        let near = blamed.map(|(_, index)| index);
        let row = |now: &NodeNow| match servers {
            Some(_) => {
                let state = replica(world, now.id, near).or_else(|| before.shown(session, now.id)?.1);
                Some(LogRow::new(now.id, state.unwrap_or_default()).at(now))
            }
            None => script_row(session, now),
        };
        let rows = session.nodes().iter().take(servers.unwrap_or(MOST_ROWS)).filter_map(row).collect();
        Some(Logs { rows, wrong, ..Logs::default() })
    }

    /// The index at which a node is marked.
    pub fn wrong_at(&self, node: NodeId) -> Option<u64> {
        self.wrong.as_ref().filter(|(_, nodes)| nodes.contains(&node)).map(|(index, _)| *index)
    }

    /// The same index, if the row has an entry there that it has not committed.
    pub fn uncommitted_wrong_at(&self, row: &LogRow) -> Option<u64> {
        self.wrong_at(row.node).filter(|index| row.entries.iter().any(|it| it.index == *index && !it.is_committed))
    }

    /// Whether votes matter: a node is a candidate, or the latest term has several leaders.
    pub fn has_election(&self) -> bool {
        self.rows.iter().filter(|row| self.leads_latest_term(row)).count() > 1
            || self.rows.iter().any(|row| row.prominence == Prominence::Striving)
    }

    /// The first index at which an outdated leader has an entry that can never be committed, because another is.
    pub fn divergence(&self) -> Option<u64> {
        let outdated =
            self.rows.iter().filter(|row| row.prominence == Prominence::Leading && !self.leads_latest_term(row));
        outdated.filter_map(LogRow::first_conflicting).min()
    }

    /// The caption, and a line for each node. `names` are by id.
    pub fn text(&self, names: &[String]) -> Vec<Bilingual> {
        let rows = self.rows.iter().map(|row| row.text(names, self.wrong_at(row.node), self.has_slots));
        self.caption.iter().cloned().chain(rows).collect()
    }

    fn leads_latest_term(&self, row: &LogRow) -> bool {
        row.prominence == Prominence::Leading && self.rows.iter().all(|other| other.term <= row.term)
    }

    /// The first index at which a committed entry differs from another or from the latest leader's, with a node that has
    /// the entry and those that differ.
    fn first_conflict(&self) -> Option<(u64, Vec<NodeId>)> {
        let must_have = |row: &LogRow, index: u64| {
            let leads = row.term.is_some() && row.committed.is_some() && self.leads_latest_term(row);
            row.entry(index).map_or(leads && row.last < Some(index), |entry| leads || entry.is_committed)
        };
        let at = |index: u64| self.rows.iter().filter(move |row| must_have(row, index));
        // A slot's command may be chosen again in a later ballot.
        let is_same = |a: &LogCell, b: &LogCell| a.command == b.command && (self.has_slots || a.term == b.term);
        let lacks = |row: &LogRow, it: &LogCell| row.entry(it.index).is_none_or(|own| !is_same(own, it));
        let all = self.rows.iter().flat_map(|row| row.entries.iter().map(|entry| (row.node, entry)));
        let disputed = all.filter(|(_, it)| it.is_committed && at(it.index).any(|row| lacks(row, it)));
        let (holder, entry) = disputed.min_by_key(|(_, entry)| entry.index)?;
        let others = at(entry.index).filter(|row| lacks(row, entry)).map(|row| row.node);
        Some((entry.index, std::iter::once(holder).chain(others).collect()))
    }

    fn conflict_text(&self, names: &[String]) -> Option<Bilingual> {
        let (index, nodes) = self.wrong.as_ref()?;
        let entry = self.rows.iter().find(|row| row.node == nodes[0])?.entry(*index)?;
        let command = match &entry.term {
            Some(term) if !entry.has_data() => told!("An entry of term {term}", "任期 {term} 的一个条目"),
            _ => entry.command.clone(),
        };
        let other = &names[nodes.get(1)?.index()];
        Some(match self.has_slots {
            true => told!("Two commands are chosen for slot {index}", "槽位 {index} 选定了两条命令"),
            false => told!(
                [command],
                "{command} is committed at index {index}, but {other} does not have it",
                "{command} 已在索引 {index} 提交，{other} 却没有它"
            ),
        })
    }
}

fn script_row(session: &dyn Session, now: &NodeNow) -> Option<LogRow> {
    let card = card_of(session, now.id);
    let log = Topic::Log.find(&card).filter(|row| row.kind == RowKind::Log)?;
    let mut term = None;
    for row in &card.rows {
        if let Some(Topic::Term(number)) = row.topic {
            term = number;
        }
    }
    Some(LogRow { term, compacted: 0, ..LogRow::from_card(session, now, log) })
}
