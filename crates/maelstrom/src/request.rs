//! The requests that clients send.

use crate::body::Body;
use crate::json::{joined, quoted};
use crate::op::{Micro, Op};
use crate::settings::Test;
use std::collections::BTreeMap;

/// An offset for each of some logs.
pub type Offsets = BTreeMap<u32, i64>;

/// A request without its `msg_id`.
pub struct Request {
    /// Its `type`.
    pub kind: &'static str,
    /// Its other fields, as JSON without braces.
    fields: String,
}

impl Request {
    /// The first request of an operation, to a node. A poll begins at the given offsets.
    pub fn of(test: &Test, node: u32, op: &Op, offsets: &Offsets) -> Request {
        let names = |nodes: Vec<u32>| joined(nodes.iter().map(|node| format!(r#""n{node}""#)));
        let fields = match op {
            Op::Init => format!(r#""node_id":"n{node}","node_ids":[{}]"#, names((0..test.nodes).collect())),
            Op::Topology => {
                let entry = |node| format!(r#""n{node}":[{}]"#, names(test.topology.neighbours(node, test.nodes)));
                format!(r#""topology":{{{}}}"#, joined((0..test.nodes).map(entry)))
            }
            Op::Echo(payload) => format!(r#""echo":{}"#, quoted(&payload.text())),
            Op::Generate | Op::Read | Op::FinalRead => String::new(),
            Op::Broadcast(message) => format!(r#""message":{message}"#),
            Op::Insert(element) => format!(r#""element":{element}"#),
            Op::Add(delta) => format!(r#""delta":{delta}"#),
            Op::Get { key } => format!(r#""key":{key}"#),
            Op::Write { key, value } => format!(r#""key":{key},"value":{value}"#),
            Op::Cas { key, from, to } => format!(r#""key":{key},"from":{from},"to":{to}"#),
            Op::Send { key, message } => format!(r#""key":"{key}","msg":{message}"#),
            Op::Assign(keys) => format!(r#""keys":[{}]"#, joined(keys.iter().map(|key| format!(r#""{key}""#)))),
            Op::Poll | Op::FinalPoll(_) => return Request::with_offsets("poll", offsets),
            Op::Txn(parts) => format!(r#""txn":{}"#, transaction(parts)),
        };
        Request { kind: op.request(), fields }
    }

    /// A `poll` or a `commit_offsets`.
    pub fn with_offsets(kind: &'static str, offsets: &Offsets) -> Request {
        let entries = joined(offsets.iter().map(|(key, offset)| format!(r#""{key}":{offset}"#)));
        Request { kind, fields: format!(r#""offsets":{{{entries}}}"#) }
    }

    pub fn body(&self, id: u64) -> Body {
        let Request { kind, fields } = self;
        let comma = if fields.is_empty() { "" } else { "," };
        Body::of_object(&format!(r#"{{"type":"{kind}","msg_id":{id}{comma}{fields}}}"#))
    }
}

/// A transaction as JSON, with `null` for the values of its reads.
pub fn transaction(parts: &[Micro]) -> String {
    let part = |part: &Micro| match part.parts() {
        (function, key, Some(value)) => format!(r#"["{function}",{key},{value}]"#),
        (function, key, None) => format!(r#"["{function}",{key},null]"#),
    };
    format!("[{}]", joined(parts.iter().map(part)))
}
