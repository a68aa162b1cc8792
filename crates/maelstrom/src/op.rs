//! The operations of clients.

use crate::json;
use crate::payload::Payload;
use netsplit_text::{Bilingual, told};
use serde::{Deserialize, Serialize};
use std::fmt;
use std::sync::Arc;

/// An operation of a client. Those of `kafka` may take several requests; all others take one.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Op {
    /// Tells a node its name, and the names of all nodes.
    Init,
    /// Tells a node of `broadcast` the neighbours of all nodes.
    Topology,
    /// Asks to have a text back.
    Echo(Payload),
    /// Asks for a unique identifier.
    Generate,
    /// Broadcasts a number.
    Broadcast(u32),
    /// Adds an element to a set.
    Insert(u32),
    /// Adds to a counter.
    Add(i32),
    /// Reads a set or a counter.
    Read,
    /// The same after the recovery, when the nodes must have converged.
    FinalRead,
    /// Reads a register.
    Get {
        /// The register.
        key: u32,
    },
    /// Writes a register.
    Write {
        /// The register.
        key: u32,
        /// Its new value.
        value: u32,
    },
    /// Compares a register with a value, and sets it if they are equal.
    Cas {
        /// The register.
        key: u32,
        /// The expected value.
        from: u32,
        /// The new value.
        to: u32,
    },
    /// Appends a message to a log.
    Send {
        /// The log.
        key: u32,
        /// The message.
        message: u32,
    },
    /// Chooses the logs that the client polls, and lists their committed offsets.
    Assign(Arc<[u32]>),
    /// Polls the client's logs from where it left off, and commits the offsets that it got.
    Poll,
    /// Polls from their beginning, until nothing more comes, the logs below this number that the client knows to have messages.
    /// In a thorough test, it polls all of them.
    FinalPoll(u32),
    /// Runs a transaction.
    Txn(Arc<[Micro]>),
}

/// A read or a write within a transaction. The first number is the key.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Micro {
    /// Reads a register or a list.
    Read(u32),
    /// Writes a register.
    Write(u32, u32),
    /// Appends to a list.
    Append(u32, u32),
}

impl Micro {
    /// Its function, key and value, as a message has them.
    pub(crate) fn parts(self) -> (&'static str, u32, Option<u32>) {
        match self {
            Micro::Read(key) => ("r", key, None),
            Micro::Write(key, value) => ("w", key, Some(value)),
            Micro::Append(key, value) => ("append", key, Some(value)),
        }
    }
}

impl fmt::Display for Micro {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.parts() {
            (function, key, None) => write!(f, "{function} {key}"),
            (function, key, Some(value)) => write!(f, "{function} {key} {value}"),
        }
    }
}

/// An operation as verdicts show it: under the name that the node's author knows.
pub fn as_received(op: &Op) -> String {
    op.to_string().replacen(op.name(), op.request(), 1)
}

impl Op {
    /// Its name in a history, such as `read`.
    pub fn name(&self) -> &'static str {
        match self {
            Op::Init => "init",
            Op::Topology => "topology",
            Op::Echo(_) => "echo",
            Op::Generate => "generate",
            Op::Broadcast(_) => "broadcast",
            Op::Insert(_) | Op::Add(_) => "add",
            Op::Read | Op::FinalRead | Op::Get { .. } => "read",
            Op::Write { .. } => "write",
            Op::Cas { .. } => "cas",
            Op::Send { .. } => "send",
            Op::Assign(_) => "assign",
            Op::Poll | Op::FinalPoll(_) => "poll",
            Op::Txn(_) => "txn",
        }
    }

    /// The type of the message that a node receives for it.
    pub(crate) fn request(&self) -> &'static str {
        if let Op::Assign(_) = self { "list_committed_offsets" } else { self.name() }
    }

    /// What follows the name where the operation is shown. It may be empty.
    pub fn argument(&self) -> String {
        match self {
            Op::Init | Op::Topology | Op::Generate | Op::Read | Op::Poll => String::new(),
            Op::FinalRead | Op::FinalPoll(_) => "(final)".to_owned(),
            Op::Echo(greeting @ Payload::Hello(_)) => greeting.text(),
            Op::Echo(awkward) => json::excerpt(&json::quoted(&awkward.text())),
            Op::Broadcast(number) | Op::Insert(number) | Op::Get { key: number } => number.to_string(),
            Op::Add(delta) => delta.to_string(),
            Op::Write { key, value } | Op::Send { key, message: value } => format!("{key} {value}"),
            Op::Cas { key, from, to } => format!("{key} {from} {to}"),
            Op::Assign(keys) => keys.iter().map(u32::to_string).collect::<Vec<String>>().join(" "),
            Op::Txn(parts) => parts.iter().map(Micro::to_string).collect::<Vec<String>>().join(", "),
        }
    }

    /// The operation in words that tell its key from its value.
    pub(crate) fn describe(&self) -> Bilingual {
        match self {
            Op::Get { key } => told!("read key {key}", "读取键 {key}"),
            Op::Write { key, value } => told!("write {value} to key {key}", "向键 {key} 写入 {value}"),
            Op::Cas { key, from, to } => {
                told!("cas key {key} from {from} to {to}", "cas：把键 {key} 从 {from} 改为 {to}")
            }
            Op::Send { key, message } => told!("send {message} to key {key}", "向键 {key} 发送 {message}"),
            Op::Txn(_) => told!("txn [{}]", "事务 [{}]", self.argument()),
            _ => told!("{}", "{}", as_received(self)),
        }
    }

    /// The field of a successful answer that has its result, if it has one.
    pub(crate) fn result_field(&self, in_broadcast: bool) -> Option<&'static str> {
        match self {
            Op::Echo(_) => Some("echo"),
            Op::Generate => Some("id"),
            Op::Read | Op::FinalRead if in_broadcast => Some("messages"),
            Op::Read | Op::FinalRead | Op::Get { .. } => Some("value"),
            Op::Send { .. } => Some("offset"),
            Op::Assign(_) => Some("offsets"),
            Op::Poll | Op::FinalPoll(_) => Some("msgs"),
            Op::Txn(_) => Some("txn"),
            Op::Init | Op::Topology | Op::Broadcast(_) | Op::Insert(_) | Op::Add(_) => None,
            Op::Write { .. } | Op::Cas { .. } => None,
        }
    }

    /// Whether it comes after the recovery.
    pub fn is_final(&self) -> bool {
        matches!(self, Op::FinalRead | Op::FinalPoll(_))
    }

    /// Whether it sets a node up, and so is no part of the workload.
    pub(crate) fn is_set_up(&self) -> bool {
        matches!(self, Op::Init | Op::Topology)
    }
}

impl fmt::Display for Op {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.argument().as_str() {
            "" => f.write_str(self.name()),
            argument => write!(f, "{} {argument}", self.name()),
        }
    }
}
