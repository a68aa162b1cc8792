//! What the picture shows of Ben-Or's protocol: each process's bit, and the bits that it has heard in this round.

use super::{Bit, Msg, Op, Record, Ret, Settings, Voter};
use netsplit_sim::card::{Card, Content, Item, Row, Value, Words, words};
use netsplit_sim::{NodeId, SharedSort, told};

const REPORTS: Words = words("reports", "收到报告");
const PROPOSALS: Words = words("proposals", "收到提议");
const HEARD: Words = words("heard", "已收到");

pub(super) fn voter(voter: &Voter, me: NodeId) -> Card {
    let (settings, round) = (voter.settings(), voter.round());
    let reports = || voter.reports.get(&round).into_iter().flatten();
    let proposals = || voter.proposals.get(&round).into_iter().flatten();
    let heard: Vec<NodeId> = match voter.proposing() {
        true => proposals().map(|(from, _)| *from).collect(),
        false => reports().map(|(from, _)| *from).collect(),
    };
    let rows = [
        belief(voter.record(), Some(settings.input(me))),
        Row::new(REPORTS, counts(&reports().map(|(_, bit)| Some(*bit)).collect::<Vec<_>>())),
        Row::new(PROPOSALS, counts(&proposals().map(|(_, bit)| *bit).collect::<Vec<_>>())),
        Row::new(HEARD, voter.decided().is_none().then(|| Item::votes(heard, settings.enough()))),
    ];
    Card::new(rows).voting(settings.enough(), settings.processes.len())
}

pub(super) fn disk(settings: &Settings, record: &Record) -> Card {
    let rows = [belief(record, None), Row::new(REPORTS, []), Row::new(PROPOSALS, []), Row::new(HEARD, [])];
    Card::new(rows).voting(settings.enough(), settings.processes.len())
}

fn belief(record: &Record, input: Option<Bit>) -> Row {
    match record.decided {
        Some((bit, round)) => Row::new(
            words("decided", "已决定"),
            [Value::new(bit).into(), Item::note(told!("in round {round}", "于第 {round} 轮"))],
        ),
        None => {
            Row::new(words("bit", "比特"), record.said.last().map(|said| said.report).or(input).map(|it| bit(Some(it))))
        }
    }
}

/// How often each bit was heard, the most frequent first.
fn counts(heard: &[Option<Bit>]) -> impl Iterator<Item = Item> + use<> {
    let mut counts = [Some(0), Some(1), None].map(|it| (it, heard.iter().filter(|other| **other == it).count()));
    counts.shared_sort_by_key(|(_, times)| std::cmp::Reverse(*times));
    counts
        .into_iter()
        .filter(|(_, times)| *times > 0)
        .map(|(it, times)| Item::group([bit(it), Item::number(format!("×{times}"))]))
}

fn bit(bit: Option<Bit>) -> Item {
    bit.map_or_else(|| Item::note(words("none", "无")), |bit| Value::new(bit).settled(false).into())
}

pub(super) fn content(msg: &Msg) -> Content {
    let (round, it) = match *msg {
        Msg::Report { round, bit, .. } => (round, Some(bit)),
        Msg::Propose { round, bit, .. } => (round, bit),
    };
    // The name of a proposal without a bit ends in `?`, which says enough.
    Content::new(it.map(|_| bit(it)).into_iter().chain([Item::note(told!("round {round}", "第 {round} 轮"))]))
}

pub(super) fn request(op: &Op) -> Row {
    match op {
        Op::Begin {} => Row::new(words("begin", "开始"), []),
        Op::Read {} => Row::new(words("read", "读取"), []),
    }
}

pub(super) fn answer(_op: &Op, ret: &Ret) -> Vec<Item> {
    vec![match ret {
        Ret::Ok => Item::yes(words("ok", "成功")),
        Ret::Decided(bit) => Value::new(bit).into(),
        Ret::Undecided => Item::word(words("undecided", "未决定")),
    }]
}
