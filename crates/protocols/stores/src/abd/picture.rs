//! The phases of ABD: the latest operation, beside the one before it and the latest write of the same key.

use super::{Abd, Bug, Client, Kind, Line, Msg, Phase, Register, Text, View, Work};
use crate::card::value;
use netsplit_common::picture::{ANSWERS, Column, Phases, Picture, Replayed, Round, RoundKey, first_value, mention};
use netsplit_sim::card::{Item, Words, words};
use netsplit_sim::digest::digest;
use netsplit_sim::{Bilingual, NodeId, OpId, told};

const COLUMNS: [Words; 4] = [
    words("query", "查询"),
    netsplit_common::picture::ANSWER,
    words("store", "存入"),
    netsplit_common::picture::ANSWER,
];
const QUERY: usize = 0;
const ANSWER: usize = 1;
const UPDATE: usize = 2;
const ACK: usize = 3;
const WRITE_BACK: Words = words("write back", "写回");

pub(super) fn empty() -> Picture {
    let caption = words(
        "Each read and write asks a majority, and then stores at a majority",
        "每次读写都先询问多数派，再存入多数派",
    );
    Picture::new(Phases::empty(&COLUMNS)).captioned(caption)
}

pub(super) fn add(phases: &mut Phases, event: &Replayed<Abd>) {
    match event.node.and_then(|node| Some((node, event.world.view(node)?))) {
        Some((node, View::Client(client))) => add_client(phases, node, client, event),
        Some((node, View::Server(server))) => {
            if let Some((round, UPDATE, arrow)) = phases.find(event.delivered)
                && let Some(key) = used_key(round)
            {
                let mut items = tagged(Some(&key), &server.register(&key));
                if round.columns[UPDATE].name == WRITE_BACK && items.first() == arrow.items.first() {
                    items.truncate(1);
                }
                round.columns[UPDATE].mark(node).items = items;
            }
        }
        None => {}
    }
    for message in &event.sent {
        let (id, column, register) = match &message.body {
            Msg::Query { id, .. } => (id, QUERY, None),
            Msg::Have { id, register } => (id, ANSWER, Some(register)),
            Msg::Update { id, register, .. } => (id, UPDATE, Some(register)),
            Msg::Ack { id } => (id, ACK, None),
        };
        let Some(round) = phases.round(key(*id)) else { continue };
        let used = if let Msg::Update { key, .. } = &message.body { Some(key.clone()) } else { used_key(round) };
        let carried = register.into_iter().flat_map(|it| tagged(used.as_ref(), it).into_iter().take(1));
        round.columns[column].send(message.sent, carried.collect(), false);
        if let Msg::Have { register, .. } = &message.truth {
            round.columns[QUERY].mark(message.sent.name.from).items = tagged(used.as_ref(), register);
        }
    }
    add_overlap(phases);
}

fn key(id: OpId) -> RoundKey {
    ("operation", u64::from(id.0), 0)
}

/// The key in a round's title. An answer does not repeat it.
fn used_key(round: &Round) -> Option<Text> {
    match round.title.last()? {
        Item::Value(written) => written.key.as_deref().map(Text::from),
        Item::Text(read) => Some(Text::from(read.en.as_str())),
        _ => None,
    }
}

fn tagged(key: Option<&Text>, register: &Register) -> Vec<Item> {
    if register.tag.writer.is_none() {
        return vec![Item::note(words("empty", "空"))];
    }
    let mut items = vec![value(key, register.value.as_ref()).into()];
    // A first value has no older one to be told from.
    if register.tag.number > 1 {
        items.push(Item::note(told!("tag {}", "标签 {}", register.tag.number)));
    }
    items
}

fn begin(phases: &mut Phases, node: NodeId, work: &Work) {
    let (used, written) = (("uses", digest(&work.key), 0), ("writes", digest(&work.key), 0));
    let mut related = [used, written].into_iter().filter_map(|key| phases.round(key).map(|it| it.number)).collect();
    // Of a finished write it only matters who has stored it.
    if let Some(write) = phases.round(written).filter(|it| it.columns[ACK].is_complete()) {
        related = vec![write.number];
        for column in [QUERY, ANSWER, ACK] {
            write.columns[column].is_folded = true;
        }
    }
    let (verb, what) = match &work.kind {
        Kind::Read => (words("reads", "读取"), Item::number(&work.key)),
        Kind::Write(new) => (words("writes", "写入"), value(Some(&work.key), new.as_ref()).into()),
    };
    let round = phases.begin(vec![key(work.id), used], vec![Item::Node(node), Item::word(verb), what], &COLUMNS);
    round.related = related;
    match work.kind {
        Kind::Read => round.columns[UPDATE].name = WRITE_BACK,
        Kind::Write(_) => round.keys.push(written),
    }
}

/// Finds the servers through which the latest read has learned of the write beside it.
fn add_overlap(phases: &mut Phases) {
    let Some((read, earlier)) = phases.rounds.split_last_mut() else { return };
    let Column { quorum: Some((_, asked)), marks, .. } = &read.columns[QUERY] else { return };
    for write in earlier.iter().filter(|it| read.related == [it.number]) {
        let Some(((_, stored), value)) = write.columns[UPDATE].quorum.as_ref().zip(first_value(&write.title)) else {
            continue;
        };
        let has_told = |node: &NodeId| marks.get(node).and_then(|it| first_value(&it.items)) == Some(value);
        let shared: Vec<NodeId> = asked.iter().copied().filter(|it| stored.contains(it) && has_told(it)).collect();
        if shared.is_empty() {
            continue;
        }
        let who = Bilingual::list(&Vec::from_iter(shared.iter().copied().map(mention)));
        if read.columns[UPDATE].arrows.iter().any(|it| first_value(&it.items) == Some(value)) {
            read.caption = told!(
                [who],
                "The two quorums overlap in {who}, so the read finds {value}",
                "两个 Quorum 在 {who} 相交，所以读找到了 {value}"
            );
        }
        read.overlap = Some((shared, write.number));
    }
    read.columns[ACK].is_folded = read.overlap.is_some() && read.columns[ACK].is_complete();
}

fn add_client(phases: &mut Phases, node: NodeId, client: &Client, event: &Replayed<Abd>) {
    let (settings, who) = (client.settings(), mention(node));
    let (needed, all) = (settings.enough(), settings.servers.len());
    let ended = client.ended().filter(|_| event.ran(Line::EndRead) || event.ran(Line::EndWrite));
    let mut current = client.work().map(|it| it.id).into_iter().chain(ended.map(|it| it.id));
    if let Some((round, column, arrow)) = phases.find(event.delivered)
        && current.any(|id| round.keys.contains(&key(id)))
    {
        round.columns[column].mark(node).add(ANSWERS, &[arrow.name.from], needed, all);
        let is_read = round.columns[UPDATE].name == WRITE_BACK;
        let (decisive, name) = if is_read {
            (ANSWER, words("read quorum", "读 Quorum"))
        } else {
            (ACK, words("write quorum", "写 Quorum"))
        };
        if column == decisive && round.columns[column].is_complete() {
            round.columns[column - 1].quorum = Some((name, round.columns[column].mark(node).counted().to_vec()));
        }
    }
    if let Some(ended) = ended
        && let Some(round) = phases.round(key(ended.id))
    {
        let result = value(Some(&ended.key), ended.register.value.as_ref());
        round.caption = match (ended.read, round.columns[ACK].is_complete()) {
            (false, _) => told!(
                "{needed} of {all} servers have stored {result}, so it is written",
                "{all} 台服务器中有 {needed} 台存入了 {result}，写入完成"
            ),
            (true, true) => told!(
                "{who} hears from {needed} of {all}, takes the newest value, and writes it back",
                "{who} 收到 {all} 台中 {needed} 台的响应，取最新的值，再写回"
            ),
            (true, false) => told!("{who} returns {result} without writing it back", "{who} 没有写回就返回了 {result}"),
        };
        round.outcome = if ended.read && ended.register.tag.writer.is_none() {
            vec![Item::word(words("no value is read", "没有读到值"))]
        } else {
            let verb = if ended.read { words("is read", "已读到") } else { words("is written", "已写入") };
            vec![result.into(), Item::word(verb)]
        };
    }
    let Some(work) = client.work() else { return };
    if event.ran(Line::Query) || (event.ran(Line::ChooseTag) && settings.broken(Bug::NoQueryBeforeWrite)) {
        begin(phases, node, work);
    }
    let Some(round) = phases.round(key(work.id)) else { return };
    if work.phase == Phase::Query {
        round.columns[ANSWER].mark(node).add(ANSWERS, &[], needed, all);
        round.caption = told!(
            "{who} needs {needed} of {all} answers to find the newest value",
            "{who} 需要 {all} 个响应中的 {needed} 个，才能找到最新的值"
        );
    } else {
        let stored = value(Some(&work.key), work.register.value.as_ref());
        round.columns[ACK].mark(node).add(ANSWERS, &[], needed, all);
        round.caption = told!(
            "{who} must store {stored} at {needed} of {all} servers before it returns",
            "{who} 返回之前，须把 {stored} 存入 {all} 台中的 {needed} 台"
        );
    }
}
