//! What the picture shows: the id that each node takes for the leader's, and the tokens that it passes on. Ids are values,
//! so that a token keeps its colour round the ring.

use super::{Msg, Ret, RingNode, Token};
use netsplit_sim::NodeId;
use netsplit_sim::card::{Card, Content, Item, Row, Value, words};

pub(super) use crate::bully::card::request;

/// `sent` are the tokens without an acknowledgement, each with its receiver.
pub(super) fn node(node: &RingNode, sent: impl Iterator<Item = (Token, NodeId)>) -> Card {
    let leader = node.leader().into_iter().flat_map(|id| {
        let owner = node.settings().ids.iter().position(|other| *other == id);
        [Value::new(id).into()].into_iter().chain(owner.map(|place| Item::Node(NodeId(place as u16))))
    });
    let sent = sent.map(|(it, to)| Item::group([token(it), Item::note(words("to", "给")), Item::Node(to)]));
    Card::new([Row::new(words("leader", "领导者"), leader), Row::new(words("passes on", "传递"), sent)]).with_requests()
}

pub(super) fn token(token: Token) -> Item {
    match token {
        Token::Election(id) => Value::new(id).settled(false).into(),
        Token::Elected(id) => Value::new(id).into(),
    }
}

pub(super) fn content(msg: &Msg) -> Content {
    match msg {
        Msg::Election { id, .. } => Content::new([token(Token::Election(*id))]),
        Msg::Elected { id, .. } => Content::new([token(Token::Elected(*id))]),
        Msg::Ack { .. } => Content::default().heartbeat(true),
    }
}

pub(super) fn answer(ret: &Ret) -> Vec<Item> {
    vec![match ret {
        Ret::Ok => Item::yes(words("started", "已开始")),
        Ret::Leader(id) => token(Token::Elected(*id)),
        Ret::Nobody => Item::refusal(words("no leader", "无领导者")),
    }]
}
