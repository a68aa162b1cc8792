//! What the picture shows: whom each node takes for the leader, and whose answer it awaits.

use super::{BullyNode, Msg, Op, Ret, State};
use netsplit_sim::NodeId;
use netsplit_sim::card::{Card, Content, Item, Row, Words, words};

const LEADER: Words = words("leader", "领导者");

pub(super) fn node(node: &BullyNode, me: NodeId) -> Card {
    let awaited = match node.state() {
        State::Electing => node.settings().above(me).map(Item::Node).collect(),
        State::Waiting => vec![Item::note(words("higher node", "更高的节点"))],
        State::Following(_) | State::Leading => Vec::new(),
    };
    Card::new([Row::new(LEADER, node.leader().map(Item::Node)), Row::new(words("waits for", "等待"), awaited)])
        .with_requests()
}

pub(super) fn content(msg: &Msg) -> Content {
    match msg {
        Msg::Election => Content::default(),
        Msg::Answer => Content::new([Item::note(words("I take over", "由我接手"))]),
        Msg::Coordinator => Content::new([Item::note(words("I lead", "我是领导者"))]),
        Msg::Check => Content::default().heartbeat(true),
        Msg::Normal { leader } => Content::new(believed(*leader)).heartbeat(true),
    }
}

pub(crate) fn request(op: &Op) -> Row {
    match op {
        Op::Elect {} => Row::new(words("start", "发起"), [Item::word(words("election", "选举"))]),
        Op::Leader {} => Row::new(words("ask", "询问"), [Item::word(words("who leads?", "谁是领导者"))]),
    }
}

pub(super) fn answer(ret: &Ret) -> Vec<Item> {
    match ret {
        Ret::Ok => vec![Item::yes(words("started", "已开始"))],
        Ret::Leader(leader) => believed(Some(*leader)),
        Ret::Nobody => believed(None),
    }
}

fn believed(leader: Option<NodeId>) -> Vec<Item> {
    match leader {
        Some(leader) => vec![Item::group([Item::note(LEADER), Item::Node(leader)])],
        None => vec![Item::refusal(words("no leader", "无领导者"))],
    }
}
