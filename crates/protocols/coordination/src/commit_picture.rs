//! The phases of two-phase and three-phase commit. A transaction is one round. If a participant has to ask for the decision,
//! a second round shows the termination protocol.

use netsplit_common::picture::{Column, Phases, Picture, Round, RoundKey, first_value};
use netsplit_common::shared::commit::log::Record;
use netsplit_common::shared::commit::{Outcome, Text, Txn};
use netsplit_sim::card::{Item, Row, Value, Words, words};
use netsplit_sim::{Bilingual, Chained, MsgId, NodeId, OpId, Protocol, Sent, World, told};

pub const PREPARE: Words = words("prepare", "准备");
pub const VOTE: Words = words("vote", "投票");
pub const PRE_COMMIT: Words = words("pre-commit", "预提交");
pub const DECISION: Words = words("decision", "决定");
pub const ACK: Words = words("ack", "确认");
pub const ASK: Words = words("ask", "询问");
pub const TELL: Words = words("compare", "比较状态");
pub const YES_VOTE: Words = words("yes vote", "赞成票");

const YES_VOTES: Words = words("yes votes", "赞成票");
const COMMIT: Words = words("commit", "提交");
const ABORT: Words = words("abort", "中止");
const BLOCKED: Words = words("blocked", "阻塞");
const TAKES_OVER: Words = words("takes over", "接管");
const TRANSACTION: &str = "transaction";
const TERMINATION: &str = "termination";

/// The columns of a protocol's two rounds.
pub struct Columns {
    pub transaction: &'static [Words],
    pub termination: &'static [Words],
}

/// A message of either protocol.
pub enum Message<'a> {
    Prepare(&'a Text, &'a Text),
    Vote(bool),
    Decision(Outcome),
    /// A participant says which state it is in.
    Tell(Words),
    /// It carries nothing, and belongs in this column.
    Plain(Words),
}

/// What a node knows of a transaction.
pub enum State {
    Unknown,
    Prepared,
    PreCommitted,
    Blocked,
    Decided(Outcome),
}

fn key(round: &'static str, txn: Txn) -> RoundKey {
    (round, u64::from(txn.0), 0)
}

fn column(round: &mut Round, name: Words) -> Option<&mut Column> {
    round.columns.iter_mut().find(|it| it.name == name)
}

fn mark(round: &mut Round, name: Words, node: NodeId, items: Vec<Item>) {
    if let Some(column) = column(round, name) {
        column.mark(node).items = items;
    }
}

/// An abort is a right outcome, so it has no red cross.
fn decision(outcome: Outcome) -> Item {
    if outcome == Outcome::Committed { Item::yes(COMMIT) } else { Item::word(ABORT) }
}

/// A record that only closes a decided transaction says nothing more about it.
fn is_news(record: &impl Record) -> bool {
    record.decided().is_some() || !record.closes()
}

impl Columns {
    /// The picture with what each node has on its disk of the latest transaction. `undecided` tells a record without an outcome.
    pub fn picture<P: Protocol, R: Record + 'static>(&self, world: &World<P>, undecided: fn(&R) -> Words) -> Picture {
        let log = |node: NodeId| world.node(node).typed_disk().downcast_ref::<Chained<R>>().map_or(&[][..], |log| log);
        let latest =
            world.ids().filter_map(|node| log(node).iter().rev().find(|it| is_news(*it))).map(Record::txn).max();
        let on_disk = |node: NodeId| {
            let record = log(node).iter().rev().find(|it| is_news(*it)).filter(|it| Some(it.txn()) == latest);
            let item = match record {
                Some(_) if world.unsynced(node) > 0 => Some(Item::note(words("writing", "写入中"))),
                _ => record.map(|it| it.decided().map_or_else(|| Item::word(undecided(it)), decision)),
            };
            (node, vec![Row::new(words("on disk", "磁盘上"), item)])
        };
        let states = world.ids().map(on_disk).collect();
        Picture::new(Phases { states, ..Phases::empty(self.transaction) }).captioned(words(
            "A write commits at all participants, or at none",
            "写入要么在所有参与者提交，要么都不提交",
        ))
    }

    /// Adds a message, which reacts to `cause`.
    pub fn send(&self, phases: &mut Phases, txn: Txn, message: Message, sent: Sent, cause: Option<MsgId>) {
        let (name, items, is_refusal) = match message {
            Message::Prepare(key, value) => (PREPARE, vec![Item::from(Value::keyed(key, value).settled(false))], false),
            Message::Vote(true) => (VOTE, vec![Item::yes(words("yes", "赞成"))], false),
            Message::Vote(false) => (VOTE, vec![Item::word(words("no", "反对"))], true),
            Message::Decision(outcome) => (DECISION, vec![decision(outcome)], outcome == Outcome::Aborted),
            Message::Tell(state) => (TELL, vec![Item::word(state)], false),
            Message::Plain(name) => (name, Vec::new(), false),
        };
        let (first, second) = (key(TRANSACTION, txn), key(TERMINATION, txn));
        if name == PREPARE && phases.round(first).is_none() {
            let title = [vec![Item::word(words("Transaction:", "事务："))], items.clone()].concat();
            phases.begin(vec![first], title, self.transaction);
        }
        let Some(round) = phases.round(first) else { return };
        let coordinator = round.columns[0].arrows.first().map(|it| it.name.from);
        if name == VOTE && is_refusal && !sent.lie {
            mark(round, PREPARE, sent.name.from, items.clone());
        }
        if name == ASK && phases.round(second).is_none() {
            self.begin_recovery(phases, txn, words("Recovery of", "恢复"));
        }
        // Without a pre-commit, only the coordinator counts acknowledgements.
        if name == ACK && !self.transaction.contains(&PRE_COMMIT) && Some(sent.name.to) != coordinator {
            return;
        }
        let is_second = match phases.find(cause) {
            _ if [ASK, TELL].contains(&name) => true,
            Some((round, ..)) if round.keys[0].1 == first.1 => round.keys.contains(&second),
            _ => Some(sent.name.from) != coordinator && name != VOTE && phases.round(second).is_some(),
        };
        if name == TELL
            && let Some(round) = phases.round(second)
        {
            round.start.entry(sent.name.from).or_default().items.clone_from(&items);
        }
        if let Some(column) = phases.round(if is_second { second } else { first }).and_then(|it| column(it, name)) {
            column.send(sent, items, is_refusal);
        }
    }

    /// Marks a participant that finishes the latest recovery in the coordinator's place.
    pub fn take_over(&self, phases: &mut Phases, node: NodeId) {
        let is_open = |it: &&mut Round| it.keys[0].0 == TERMINATION && !it.is_over;
        let Some(round) = phases.rounds.iter_mut().rfind(is_open) else { return };
        let txn = OpId(round.keys[0].1 as u32);
        // In one round, it would seem to come before the decision of the other side of a partition.
        if column(round, DECISION).is_some_and(|it| !it.marks.is_empty()) {
            self.begin_recovery(phases, txn, words("Second recovery of", "再次恢复"));
        }
        if let Some(round) = phases.round(key(TERMINATION, txn)) {
            mark(round, TELL, node, vec![Item::word(TAKES_OVER)]);
        }
    }

    fn begin_recovery(&self, phases: &mut Phases, txn: Txn, name: Words) {
        let write = phases.round(key(TRANSACTION, txn)).and_then(|it| first_value(&it.title).cloned());
        let related = phases.latest(&|it| it.keys[0].1 == u64::from(txn.0));
        let title = [Item::word(name)].into_iter().chain(write.map(Item::from)).collect();
        let round = phases.begin(vec![key(TERMINATION, txn)], title, self.termination);
        round.related = related;
        round.columns.iter_mut().for_each(|it| it.is_optional = it.name != DECISION);
    }
}

/// Adds what a node has counted and knows after an event. `all` are the participants.
pub fn add_state(
    phases: &mut Phases,
    node: NodeId,
    delivered: Option<MsgId>,
    all: &[NodeId],
    state: &dyn Fn(Txn) -> State,
) {
    let is_participant = all.contains(&node);
    phases
        .roles
        .insert(node, if is_participant { told!("participant", "参与者") } else { told!("coordinator", "协调者") });
    count(phases, delivered, all);
    let arrival = phases.find(delivered).map(|(round, nth, _)| (round.keys[0], round.columns[nth].name));
    let open = phases.rounds.iter().filter(|it| !it.is_over && it.keys[0].0 == TRANSACTION);
    for txn in open.map(|it| OpId(it.keys[0].1 as u32)).collect::<Vec<_>>() {
        let (first, second) = (key(TRANSACTION, txn), key(TERMINATION, txn));
        let is_first = phases.round(second).is_none() || arrival.map_or(!is_participant, |(key, _)| key == first);
        let current = if is_first { first } else { second };
        let has_decided =
            [Item::yes(COMMIT), Item::word(ABORT)].iter().any(|it| marked(phases, txn, it).contains(&node));
        let Some(round) = phases.round(first) else { continue };
        let write = first_value(&round.title).filter(|_| is_participant).cloned();
        if let Some(coordinator) = round.columns[0].arrows.first().map(|it| it.name.from) {
            column(round, VOTE)
                .into_iter()
                .for_each(|it| it.mark(coordinator).add(YES_VOTES, &[], all.len(), all.len()));
        }
        match state(txn) {
            State::Prepared => {
                let items = write.map(Item::from).into_iter().chain([Item::note(words("locked", "已锁定"))]);
                mark(round, PREPARE, node, items.collect());
            }
            State::Blocked => mark(round, DECISION, node, vec![Item::no(BLOCKED)]),
            State::PreCommitted if arrival == Some((current, PRE_COMMIT)) => {
                phases
                    .round(current)
                    .into_iter()
                    .for_each(|it| mark(it, PRE_COMMIT, node, vec![Item::word(words("pre-commit", "预提交"))]));
            }
            State::Decided(outcome) if !has_decided => {
                if let Some(blocked) = column(round, DECISION).and_then(|it| it.marks.get_mut(&node)) {
                    blocked.items = vec![Item::note(words("waited", "曾等待"))];
                }
                let stored = write.filter(|_| outcome == Outcome::Committed).map(|it| Item::from(it.settled(true)));
                if let Some(round) = phases.round(current) {
                    // A coordinator decides where it counts, before it sends anything.
                    let counted = round.columns.iter().rfind(|it| !is_participant && it.marks.contains_key(&node));
                    let name = counted.map_or(DECISION, |it| it.name);
                    mark(round, name, node, stored.into_iter().chain([decision(outcome)]).collect());
                }
            }
            _ => {}
        }
        conclude(phases, txn, all);
    }
}

/// Says that the latest transaction has lost its coordinator, while no participant has noticed.
pub fn add_crash(phases: &mut Phases, is_down: &dyn Fn(NodeId) -> bool) {
    let Some(round) = phases.rounds.last_mut().filter(|it| it.keys[0].0 == TRANSACTION) else { return };
    let has_crashed = round.columns[0].arrows.first().is_some_and(|it| is_down(it.name.from));
    let is_decision = |it: &Item| [Item::yes(COMMIT), Item::word(ABORT), Item::no(BLOCKED)].contains(it);
    let has_decision = round.columns.iter().flat_map(|it| it.marks.values()).any(|it| it.items.iter().any(is_decision));
    if has_crashed && !has_decision {
        round.caption = if column(round, PRE_COMMIT).is_some_and(|it| !it.marks.is_empty()) {
            told!(
                "The coordinator is down, but its pre-commit says that all voted yes",
                "协调者已崩溃，但它的预提交表明全体赞成"
            )
        } else {
            told!("The coordinator has crashed before it sent a decision", "协调者还没发出决定就崩溃了")
        };
    }
}

/// Leaves out the columns that do not explain a recovery.
fn fold(phases: &mut Phases, txn: Txn, all: &[NodeId], has_committed: bool) {
    let Some(first) = phases.round(key(TRANSACTION, txn)) else { return };
    let Some(ready) = column(first, PRE_COMMIT).map(|it| it.marks.len()) else {
        // In two-phase commit, a recovery only completes the second phase.
        first.never_fades = true;
        column(first, ACK).into_iter().for_each(|it| it.is_folded = true);
        return;
    };
    for it in &mut first.columns {
        it.is_folded = if it.name == PREPARE { ready > 0 } else { it.name != PRE_COMMIT && it.marks.is_empty() };
    }
    let Some(second) = phases.round(key(TERMINATION, txn)) else { return };
    let has_answers = column(second, TELL).is_some_and(|it| !it.arrows.is_empty());
    for it in &mut second.columns {
        let is_repetition = [PRE_COMMIT, ACK].contains(&it.name) && ready == all.len();
        it.is_folded = (it.name == ASK && has_answers) || (is_repetition && has_committed);
    }
}

fn count(phases: &mut Phases, delivered: Option<MsgId>, all: &[NodeId]) {
    let Some((round, nth, arrow)) = phases.find(delivered) else { return };
    let (own, name, node) = (round.keys[0], round.columns[nth].name, arrow.name.to);
    let is_late = name == VOTE && round.columns[nth].marks.get(&node).is_some_and(|it| !it.items.is_empty());
    if ![VOTE, ACK].contains(&name) || arrow.is_refusal || is_late {
        return;
    }
    // A coordinator goes on counting in the second round. A participant that has taken over counts itself.
    let before = phases.round((TRANSACTION, own.1, 0)).and_then(|it| column(it, name)?.marks.get(&node)?.count.clone());
    let mut from = before.map_or_else(Vec::new, |it| it.from);
    from.extend([node, arrow.name.from].into_iter().filter(|it| all.contains(it)));
    let Some(round) = phases.round(own) else { return };
    let what = if name == VOTE { YES_VOTES } else { words("acks", "确认") };
    round.columns[nth].mark(node).add(what, &from, all.len(), all.len());
}

/// The nodes that have an item in a mark of a transaction.
fn marked(phases: &Phases, txn: Txn, item: &Item) -> Vec<NodeId> {
    let rounds = phases.rounds.iter().filter(|it| it.keys[0].1 == u64::from(txn.0));
    let marks = rounds.flat_map(|it| &it.columns).flat_map(|it| &it.marks);
    marks.filter(|(_, mark)| mark.items.contains(item)).map(|(node, _)| *node).collect()
}

fn conclude(phases: &mut Phases, txn: Txn, all: &[NodeId]) {
    let [committed, aborted, blocked] =
        [Item::yes(COMMIT), Item::word(ABORT), Item::no(BLOCKED)].map(|it| marked(phases, txn, &it));
    let is_over = all.iter().all(|it| committed.contains(it) || aborted.contains(it));
    let has_asked = phases.round(key(TERMINATION, txn)).is_some();
    let has_votes =
        phases.round(key(TRANSACTION, txn)).and_then(|it| column(it, VOTE)).is_some_and(|it| it.is_complete());
    let has_three_phases = phases.round(key(TRANSACTION, txn)).is_some_and(|it| column(it, PRE_COMMIT).is_some());
    let has_acks =
        phases.round(key(TRANSACTION, txn)).and_then(|it| column(it, ACK)).is_some_and(|it| it.is_complete());
    let is_alone = has_asked && committed.iter().chain(&aborted).all(|it| all.contains(it));
    let caption: Bilingual = match (!committed.is_empty(), !aborted.is_empty()) {
        (true, true) => told!("One transaction is both committed and aborted", "同一个事务既提交又中止了"),
        _ if !blocked.is_empty() => told!(
            "Blocked: after its yes, a participant must wait for the decision",
            "阻塞：投了赞成票的参与者只能等待决定"
        ),
        (true, _) if is_alone => {
            told!(
                "After a pre-commit, participants can commit without the coordinator",
                "预提交之后，参与者没有协调者也能提交"
            )
        }
        (true, _) if has_asked => told!(
            "All voted yes, so all commit: whoever missed the decision asks for it",
            "全体赞成，所以全体提交：错过决定的参与者会去询问"
        ),
        (true, _) if has_three_phases && has_acks => {
            told!(
                "All have acknowledged the pre-commit, so the decision is to commit",
                "全体都确认了预提交，所以决定提交"
            )
        }
        (true, _) if has_votes => told!("All have voted yes, so the decision is to commit", "全体赞成，所以决定提交"),
        (true, _) => told!("A node commits, although votes are missing", "赞成票还不齐，却有节点提交了"),
        (_, true) if has_asked && has_three_phases => {
            told!("No pre-commit was found, so the transaction aborts", "没有找到预提交，事务中止")
        }
        (_, true) if has_asked || has_votes => {
            told!("No decision to commit was found, so the transaction aborts", "没有找到提交的决定，事务中止")
        }
        (_, true) => {
            told!("Without a yes from every participant, the transaction aborts", "没有得到全体赞成，事务中止")
        }
        _ if has_asked => told!("No decision came, so the participants ask each other", "决定没有到来，参与者互相询问"),
        _ if has_votes => told!(
            "All have voted yes, and must learn that before anybody commits",
            "全体赞成；在任何节点提交之前，先让大家都知道"
        ),
        _ => told!("The coordinator needs a yes from every participant", "协调者需要每个参与者都赞成"),
    };
    let mut outcome = match (committed.is_empty(), aborted.is_empty()) {
        (false, false) => vec![Item::no(words("nodes disagree", "结果不一致"))],
        (false, _) if is_over => vec![Item::yes(words("all commit", "全体提交"))],
        (_, false) if is_over => vec![Item::word(words("all abort", "全体中止"))],
        _ => Vec::new(),
    };
    if has_asked {
        fold(phases, txn, all, !committed.is_empty());
    }
    for round in phases.rounds.iter_mut().rev().filter(|it| it.keys[0].1 == u64::from(txn.0)) {
        (round.caption, round.outcome, round.is_over) = (caption.clone(), std::mem::take(&mut outcome), is_over);
    }
}
