//! One node with its log, from its card or from the state that its program shows.

use crate::picture::no_effect::NoEffect;
use crate::picture::tone::{tone, value_text};
use netsplit_program::{LogEntry, Replica};
use netsplit_run::{NodeNow, Session};
use netsplit_sim::card::{Item, MOST_VALUES, Row, Value, text};
use netsplit_sim::{Bilingual, Condition, Localise, NodeId, Prominence, Span, told};

/// The text of a row has so many of its last entries.
const TOLD_ENTRIES: u64 = 8;

/// One node with its log. All that it does not show is empty.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LogRow {
    /// The node.
    pub node: NodeId,
    /// Why it does not run, in a word.
    pub fault: Option<Bilingual>,
    /// Whether it leads, or tries to.
    pub prominence: Prominence,
    /// Its role in a word.
    pub role: Option<Bilingual>,
    /// Its current term.
    pub term: Option<u64>,
    /// The node that has its vote, by name or by id.
    pub vote: Option<Item>,
    /// What it counts or holds. The first item is a label.
    pub remark: Vec<Item>,
    /// The nodes whose answers say that it may lead.
    pub supporters: Vec<NodeId>,
    /// What is left of the time after which it tries to lead, and all of that time.
    pub timer: Option<(Span, Span)>,
    /// Some of its entries, in order.
    pub entries: Vec<LogCell>,
    /// The entries that a leader has recently overwritten, in order.
    pub overwritten: Vec<LogCell>,
    /// The index of its last entry, or 0 for an empty log.
    pub last: Option<u64>,
    /// The index up to which it knows all entries to be committed.
    pub committed: Option<u64>,
    /// The last index that its snapshot replaces, or 0.
    pub compacted: u64,
    /// The keys and values that its committed entries have led to.
    pub data: Option<Row>,
    /// The latest read of that data.
    pub read: Option<Read>,
    /// The client whose read it has answered, after its supporters confirmed it.
    pub reader: Option<NodeId>,
}

/// An entry of a log, as it is drawn.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LogCell {
    /// From 1.
    pub index: u64,
    /// In a few characters.
    pub command: Bilingual,
    /// The number of its term or ballot.
    pub term: Option<String>,
    /// That of its value. A program's commands mean nothing to us, so they have the tone of their term.
    pub tone: usize,
    /// Whether it is drawn solid.
    pub is_committed: bool,
    /// Why its command does not change the data.
    pub no_effect: Option<NoEffect>,
    /// Whether its term is all that there is to show, as in a given start.
    pub is_bare: bool,
}

/// How far a read has come.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Read {
    /// It waits for a majority to confirm the leader.
    Waiting,
    /// It has just returned the data.
    Answered,
}

impl LogCell {
    /// Whether its command is a value that a sentence can name.
    pub(super) fn has_data(&self) -> bool {
        !self.is_bare && self.tone != 0
    }

    fn text(&self, has_slots: bool) -> Bilingual {
        let LogCell { index, term, command, .. } = self;
        let text = match term {
            Some(term) if self.is_bare => told!("entry {index} of term {term}", "任期 {term} 的条目 {index}"),
            Some(term) if has_slots => {
                told!([command], "slot {index} in ballot {term} {command}", "槽位 {index} 提案 {term} {command}")
            }
            None if has_slots => told!([command], "slot {index} {command}", "槽位 {index} {command}"),
            Some(term) => {
                told!([command], "entry {index} of term {term} {command}", "任期 {term} 的条目 {index} {command}")
            }
            None => told!([command], "entry {index} {command}", "条目 {index} {command}"),
        };
        match self.no_effect.map(NoEffect::word) {
            Some(word) => told!([text, word], "{text} ({word})", "{text}（{word}）"),
            None => text,
        }
    }
}

impl LogRow {
    /// A running node with the state that its program shows. Without a commit index, all entries count as committed.
    pub fn new(node: NodeId, state: Replica) -> LogRow {
        let cell = |LogEntry { index, term, command }: &LogEntry| LogCell {
            is_bare: false,
            index: *index,
            command: told!("{command}", "{command}"),
            term: term.map(|term| term.to_string()),
            tone: tone(&term.map_or_else(|| Value::new(command), Value::new)),
            is_committed: state.committed.is_none_or(|last| *index <= last),
            no_effect: None,
        };
        LogRow {
            node,
            entries: state.entries.iter().map(cell).collect(),
            fault: state.has_stopped.then(|| told!("stopped", "已停止")),
            prominence: Prominence::Plain,
            role: state.role.map(|role| told!("{role}", "{role}")),
            term: state.term,
            vote: state.vote.map(Item::number),
            remark: Vec::new(),
            supporters: Vec::new(),
            timer: None,
            overwritten: Vec::new(),
            last: state.last,
            committed: state.committed,
            compacted: 0,
            data: None,
            read: None,
            reader: None,
        }
    }

    /// Adds whether the node runs, and whether it leads.
    pub(super) fn at(self, now: &NodeNow) -> LogRow {
        let fault = match now.condition {
            Condition::Down => now.latest.map(|_| told!("down", "已崩溃")),
            Condition::Paused => Some(told!("paused", "已暂停")),
            Condition::Up => self.fault,
        };
        LogRow { fault, prominence: now.face.as_ref().map(|face| face.prominence).unwrap_or_default(), ..self }
    }

    /// A node with a row of its card as its log.
    pub(super) fn from_card(session: &dyn Session, now: &NodeNow, log: &Row) -> LogRow {
        let cell = |(index, item): (u64, &Item)| {
            let value = match item {
                Item::Value(value) => value.clone(),
                _ => Value::new(text(item.parts(), session.names()).en),
            };
            let term = value.term.clone();
            let (command, tone) = (value_text(&value), tone(&value));
            LogCell { index, command, term, tone, is_committed: value.settled, no_effect: None, is_bare: false }
        };
        let (face, roles) = (now.face.as_ref(), session.about().roles);
        let role = roles.iter().find(|role| roles.len() > 1 && face.is_some_and(|face| face.role == role.name));
        let timer = face.filter(|face| face.prominence != Prominence::Leading).and_then(|face| face.ring);
        let timer = now.timers.iter().find(|it| Some(it.name) == timer);
        LogRow {
            role: role.map(|role| role.word.localise()),
            timer: timer.map(|it| (it.due.since(session.cursor().time), it.due.since(it.armed))),
            entries: (log.more + 1..).zip(&log.items).map(cell).collect(),
            last: Some(log.more + log.items.len() as u64),
            // A row that is not full begins where the snapshot ends.
            compacted: if log.items.len() < MOST_VALUES { log.more } else { 0 },
            ..LogRow::new(now.id, Replica::default()).at(now)
        }
    }

    /// Its entry at an index, if it shows that.
    pub fn entry(&self, index: u64) -> Option<&LogCell> {
        self.entries.iter().find(|entry| entry.index == index)
    }

    /// The index of its first entry that conflicts with a committed one.
    pub fn first_conflicting(&self) -> Option<u64> {
        self.entries.iter().find(|entry| entry.no_effect == Some(NoEffect::Conflict)).map(|entry| entry.index)
    }

    /// Its vote in words. `names` are by id.
    pub fn vote(&self, names: &[String]) -> Option<Bilingual> {
        let name = text(self.vote.as_ref()?.parts(), names);
        Some(told!([name], "voted for {name}", "投票给 {name}"))
    }

    /// Its first overwritten entry in words.
    pub fn deletion(&self) -> Option<Bilingual> {
        let command = &self.overwritten.first()?.command;
        Some(told!([command], "deleted {command}", "已删除 {command}"))
    }

    /// The end of its log in words.
    pub fn end(&self) -> Bilingual {
        match self.last {
            None => told!("shows no log", "未显示日志"),
            Some(0) => told!("empty log", "日志为空"),
            Some(last) => told!("log ends at {last}", "日志止于 {last}"),
        }
    }

    /// All of it in words. `wrong` is the index at which it is marked.
    pub(super) fn text(&self, names: &[String], wrong: Option<u64>, has_slots: bool) -> Bilingual {
        let head = [
            self.fault.clone(),
            self.role.clone(),
            self.term.map(|term| told!("term {term}", "任期 {term}")),
            self.vote(names),
            (!self.remark.is_empty()).then(|| text(&self.remark, names)),
            self.data.as_ref().map(|data| data.text(names)),
            (self.compacted > 0).then(|| told!("snapshot up to {}", "快照至 {}", self.compacted)),
            (self.read == Some(Read::Waiting)).then(|| told!("a read waits", "有读请求在等待")),
            self.deletion(),
            Some(self.end()),
            self.committed.map(|index| told!("committed up to {index}", "已提交到 {index}")),
            wrong.map(|index| told!("marked at index {index}", "索引 {index} 已标出")),
        ];
        let is_told = |it: &&LogCell| Some(it.index + TOLD_ENTRIES) > self.last || Some(it.index) == wrong;
        let entries = self.entries.iter().filter(is_told).map(|entry| entry.text(has_slots));
        let (name, all) = (&names[self.node.index()], head.into_iter().flatten().chain(entries));
        let all = all.reduce(|all, one| told!([all, one], "{all}; {one}", "{all}；{one}")).unwrap_or_default();
        told!([all], "{name}: {all}", "{name}：{all}")
    }
}

/// A row of a card as a remark. Two tallies are those of the old and the new members.
pub(super) fn remark(row: &Row) -> Vec<Item> {
    if let [Item::Votes { from: old, needed }, Item::Votes { from: new, needed: next }] = &row.items[..] {
        let both = told!("{}/{needed} and {}/{next}", "{}/{needed} 和 {}/{next}", old.len(), new.len());
        return vec![Item::Note(both)];
    }
    let label = (!row.items.is_empty()).then(|| Item::Note(row.label.clone()));
    label.into_iter().chain(row.items.iter().cloned()).collect()
}

/// The nodes that some tallies count, each once.
pub(super) fn counted(items: &[Item]) -> Vec<NodeId> {
    let mut all = Vec::new();
    for item in items {
        if let Item::Votes { from, .. } = item {
            all.retain(|node| !from.contains(node));
            all.extend(from);
        }
    }
    all
}
