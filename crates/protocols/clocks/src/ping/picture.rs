//! The phases of a ping. Heartbeats and stored values are left out.

use super::{Msg, Ping};
use netsplit_common::picture::{Phases, Replayed, Round, mention};
use netsplit_sim::card::{Item, Words, words};
use netsplit_sim::{NodeId, told};

const COLUMNS: [Words; 2] = [words("ping", "ping"), words("pong", "pong")];
const PING: usize = 0;
const PONG: usize = 1;

pub(super) fn add(phases: &mut Phases, event: &Replayed<Ping>) {
    phases.introduce(&COLUMNS, words("A ping asks each neighbour: are you there?", "ping 向每个邻居发问：你还在吗？"));
    for message in &event.sent {
        let (Msg::Ping { id } | Msg::Pong { id }) = message.body else { continue };
        let (key, from) = (("ping", u64::from(id.0), 0), message.sent.name.from);
        let is_ping = matches!(message.body, Msg::Ping { .. });
        if is_ping && phases.round(key).is_none() {
            let who = mention(from);
            phases.begin(vec![key], Vec::new(), &COLUMNS).caption = told!(
                "{who} pings its neighbours, and waits until all have answered",
                "{who} 向邻居发送 ping，等待全部响应"
            );
        }
        let Some(round) = phases.round(key) else { continue };
        if is_ping {
            round.columns[PING].send(message.sent, Vec::new(), false);
            round.columns[PONG].mark(from).items = vec![Item::word(words("waits", "等待"))];
        } else {
            round.columns[PONG].send(message.sent, Vec::new(), false);
        }
    }
    if let Some((round, PONG, arrow)) = phases.find(event.delivered)
        && round.columns[PING].arrows[0].name.from == arrow.name.to
    {
        count(round, arrow.name.from, arrow.name.to);
    }
}

fn count(round: &mut Round, from: NodeId, asker: NodeId) {
    let mut missing: Vec<NodeId> = round.columns[PING].arrows.iter().map(|it| it.name.to).collect();
    missing.dedup();
    let mark = round.columns[PONG].mark(asker);
    mark.add(words("pongs", "pong"), &[from], missing.len(), missing.len());
    missing.retain(|node| !mark.counted().contains(node));
    mark.items =
        missing.first().map_or_else(Vec::new, |slow| vec![Item::word(words("waits for", "等待")), Item::Node(*slow)]);
    let who = mention(asker);
    round.is_over = missing.is_empty();
    round.caption = match missing.first().copied().map(mention) {
        Some(slow) => told!(
            "{who} still waits for {slow}. It cannot tell slow from crashed",
            "{who} 还在等 {slow}，分不清它是慢了还是崩溃了"
        ),
        None => told!("Every neighbour has answered {who}", "每个邻居都响应了 {who}"),
    };
}
