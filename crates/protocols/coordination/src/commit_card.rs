//! What the pictures of two-phase and three-phase commit share.

use netsplit_common::shared::commit::log::{self, Record};
use netsplit_common::shared::commit::{Doubt, Holdings, Op, Outcome, Ret, Text, Txn};
use netsplit_common::transactions::GIVEN;
use netsplit_sim::card::{Card, Content, Item, Row, Value, Words, words};
use netsplit_sim::{SharedSort, Time, told};

const DECISION: Words = words("decision", "决定");

/// The number of a transaction.
pub fn name(txn: Txn) -> Item {
    if txn == GIVEN {
        return Item::note(told!("(given txn)", "（给定的事务）"));
    }
    Item::note(told!("(txn {})", "（事务 {}）", txn.0))
}

fn outcome(outcome: Outcome) -> Item {
    match outcome {
        Outcome::Committed => Item::yes(words("commit", "提交")),
        Outcome::Aborted => Item::refusal(words("abort", "中止")),
    }
}

fn decision(latest: Option<(Txn, Option<Outcome>)>, undecided: Words) -> Row {
    let items = latest.map(|(txn, decided)| [decided.map_or_else(|| Item::note(undecided), outcome), name(txn)]);
    Row::new(DECISION, items.into_iter().flatten())
}

/// A coordinator's latest transaction, with the yes votes and the acknowledgements that it has for it.
pub fn coordinator(latest: Option<(Txn, Option<Outcome>)>, votes: Option<Item>, acks: Option<Item>) -> Card {
    Card::new([
        decision(latest, words("not yet", "尚未决定")),
        Row::new(words("yes votes", "赞成票"), votes),
        Row::new(words("acks", "确认"), acks),
    ])
    .with_requests()
}

pub fn coordinator_disk<R: Record>(log: &[R]) -> Card {
    Card::new([decision(last_decided(log), DECISION)]).with_requests()
}

pub fn last_decided<R: Record>(log: &[R]) -> Option<(Txn, Option<Outcome>)> {
    log::last(log).map(|(txn, outcome)| (txn, Some(outcome)))
}

/// A write in doubt stands dashed among the data. `last` is the row that the protocol adds.
pub fn participant<D: Doubt, R: Record>(holdings: &Holdings<D>, log: &[R], last: Option<Row>) -> Card {
    let committed = holdings.values().map(|(key, value)| (key, value, true));
    let in_doubt = holdings.in_doubt.values().map(Doubt::write).map(|(key, value)| (key, value, false));
    let mut data: Vec<_> = in_doubt.chain(committed).collect();
    data.shared_sort_by_key(|(key, ..)| *key);
    let data = data.into_iter().map(|(key, value, settled)| Value::keyed(key, value).settled(settled));
    let doubt = holdings.in_doubt.keys().next_back().copied();
    let vote = match doubt {
        Some(_) => vec![Item::yes(words("yes", "赞成"))],
        None if holdings.refuses() => vec![Item::refusal(words("next time", "下次反对"))],
        None => Vec::new(),
    };
    let rows = [
        Row::keys(words("data", "数据"), data),
        decision(doubt.map(|txn| (txn, None)).or_else(|| last_decided(log)), words("unknown", "未知")),
        Row::new(words("vote", "投票"), vote),
    ];
    Card::new(rows.into_iter().chain(last)).with_requests()
}

/// A write that a participant has logged before its yes.
pub struct Logged<'a>(pub &'a Text, pub &'a Text);

impl Doubt for Logged<'_> {
    fn write(&self) -> (&Text, &Text) {
        (self.0, self.1)
    }
    fn since(&self) -> Time {
        Time(0)
    }
}

/// What a participant will recover from its log. The log is all that its disk has, so the data takes a replay.
pub fn participant_disk<'a, R: Record>(
    log: &'a [R],
    write: fn(&'a R) -> Option<Logged<'a>>,
    last: Option<Row>,
) -> Card {
    let mut holdings = Holdings::default();
    for record in log {
        if let Some(write) = write(record) {
            holdings.in_doubt.insert(record.txn(), write);
        } else if let Some(outcome) = record.decided() {
            holdings.settle(record.txn(), outcome);
        }
    }
    participant(&holdings, log, last)
}

pub fn prepare(txn: Txn, key: &Text, value: &Text) -> Content {
    Content::new([Value::keyed(key, value).settled(false).into(), name(txn)])
}

pub fn request(op: &Op) -> Row {
    match op {
        Op::Commit { key, value } => Row::new(words("write", "写入"), [Value::keyed(key, value).into()]),
        Op::Refuse {} => Row::new(words("request", "请求"), [Item::word(words("vote no once", "反对一次"))]),
        Op::Read { key } => Row::new(words("read", "读取"), [Item::number(key)]),
    }
}

pub fn answer(op: &Op, ret: &Ret) -> Vec<Item> {
    vec![match (op, ret) {
        (_, Ret::Committed) => Item::yes(words("committed", "已提交")),
        (_, Ret::Aborted) => Item::refusal(words("aborted", "已中止")),
        (_, Ret::Ok) => Item::yes(words("ok", "成功")),
        (Op::Read { key }, Ret::Value(value)) => Value::keyed(key, value).into(),
        (_, Ret::Value(value)) => Value::new(value).into(),
        (_, Ret::Absent) => Item::word(words("no value", "没有值")),
        (_, Ret::Locked) => Item::refusal(words("locked", "已锁定")),
        (_, Ret::NotHere) => Item::refusal(words("not here", "不在此处")),
    }]
}
