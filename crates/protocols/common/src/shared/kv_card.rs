//! How the picture shows the operations, answers and data of [key-value stores](super::kv).

use super::kv::{Op, Ret, Store};
use netsplit_sim::card::{Item, Row, Topic, Value, words};

/// An operation as an entry of a log, or on a message: `x=2`, `get x`.
pub fn entry(op: &Op) -> Value {
    match op {
        Op::Put { key, value } | Op::Cas { key, value, .. } => Value::keyed(key, value),
        Op::Get { .. } | Op::Delete { .. } | Op::Keys {} => Value::new(op).neutral(),
    }
}

/// What a client asks, for [`Protocol::request`](netsplit_sim::Protocol::request).
pub fn request(op: &Op) -> Row {
    match op {
        Op::Put { .. } => Row::new(words("write", "写入"), [entry(op).into()]),
        Op::Get { key } => Topic::Read.mark(Row::new(words("read", "读取"), [Item::number(key)])),
        Op::Delete { key } => Row::new(words("delete", "删除"), [Item::number(key)]),
        Op::Cas { expect, .. } => {
            let condition = Item::group([Item::note(words("if", "若为")), Value::new(expect).into()]);
            Row::new(words("write", "写入"), [entry(op).into(), condition])
        }
        Op::Keys {} => Topic::Read.mark(Row::new(words("read", "读取"), [Item::word(words("all keys", "所有键"))])),
    }
}

/// What a client is told, for [`Protocol::answer`](netsplit_sim::Protocol::answer). `key` is the key that it asked for, if
/// that is known.
pub fn answer(key: Option<&str>, ret: &Ret) -> Vec<Item> {
    let one = match ret {
        Ret::Ok => Item::yes(words("ok", "成功")),
        Ret::Value(value) => key.map_or_else(|| Value::new(value), |key| Value::keyed(key, value)).into(),
        Ret::Absent => Item::word(words("no value", "没有值")),
        Ret::CasFailed => Item::refusal(words("other value", "值不符")),
        Ret::NotLeader { hint: Some(leader) } => {
            Item::group([Item::refusal(words("ask", "请找")), Item::Node(*leader)])
        }
        Ret::NotLeader { hint: None } => Item::refusal(words("no leader", "无领导者")),
        Ret::Unsupported => Item::refusal(words("unsupported", "不支持")),
        Ret::NotHere => Item::refusal(words("not here", "不在此处")),
        Ret::Refused { .. } => Item::refusal(words("refused", "被拒绝")),
        Ret::Keys(keys) => return keys.iter().map(Item::number).collect(),
    };
    vec![one]
}

/// The keys and values of a store.
pub fn data(store: &Store) -> Row {
    Row::keys(words("data", "数据"), store.rows().map(|(key, value)| Value::keyed(key, value)))
}
