//! The key-value interface of all replicated stores, so that one workload runs unchanged on each of them. It also has
//! the store as a state machine, for protocols that replicate one.

use super::table::Table;
use crate::about::{Field, FieldKind, OpForm, words};
use netsplit_sim::{Alter, Forger, NodeId};
use serde::{Deserialize, Serialize};
use std::fmt;
use std::sync::{Arc, LazyLock};

/// A key or a value: shared by every log, message and store that it is in.
pub type Text = Arc<str>;

/// The client operations.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case", deny_unknown_fields)]
pub enum Op {
    /// Give a key a value.
    Put {
        /// The key.
        key: Text,
        /// Its value from now on.
        value: Text,
    },
    /// Read the value of a key.
    Get {
        /// The key.
        key: Text,
    },
    /// Delete a key.
    Delete {
        /// The key.
        key: Text,
    },
    /// Compare-and-set: give a key a value if it has the expected one.
    Cas {
        /// The key.
        key: Text,
        /// The value that it must have.
        expect: Text,
        /// Its value from then on.
        value: Text,
    },
    /// List all keys that have a value.
    Keys {},
}

impl Op {
    /// The operation's key; the empty string for [`Op::Keys`].
    pub fn key(&self) -> &Text {
        static ALL: LazyLock<Text> = LazyLock::new(|| "".into());
        match self {
            Op::Put { key, .. } | Op::Get { key } | Op::Delete { key } | Op::Cas { key, .. } => key,
            Op::Keys {} => &ALL,
        }
    }
    /// The value to write; `None` for a read or a delete.
    pub fn value(&self) -> Option<&Text> {
        match self {
            Op::Put { value, .. } | Op::Cas { value, .. } => Some(value),
            Op::Get { .. } | Op::Delete { .. } | Op::Keys {} => None,
        }
    }
    /// Whether it only reads.
    pub fn is_read(&self) -> bool {
        matches!(self, Op::Get { .. } | Op::Keys {})
    }
}

impl fmt::Display for Op {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Op::Put { key, value } => write!(f, "put {key}={value}"),
            Op::Get { key } => write!(f, "get {key}"),
            Op::Delete { key } => write!(f, "delete {key}"),
            Op::Cas { key, expect, value } => write!(f, "cas {key}={expect}->{value}"),
            Op::Keys {} => write!(f, "keys"),
        }
    }
}

/// A liar asks for something else.
impl Alter for Op {
    fn alter(&mut self, forger: &mut Forger) {
        match self {
            Op::Put { value, .. } | Op::Cas { value, .. } => value.alter(forger),
            Op::Get { key } | Op::Delete { key } => key.alter(forger),
            Op::Keys {} => {}
        }
    }
}

/// The result of an operation.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Ret {
    /// It is done.
    Ok,
    /// The key has this value.
    Value(Text),
    /// The key has no value.
    Absent,
    /// The key has another value than the expected one, or none; nothing was changed.
    CasFailed,
    /// This server cannot serve clients, and did nothing.
    NotLeader {
        /// The server that leads, as far as this one knows.
        hint: Option<NodeId>,
    },
    /// This store has no such operation, and did nothing.
    Unsupported,
    /// This node serves no clients, and did nothing.
    NotHere,
    /// The operation is not possible in the current state; nothing was changed.
    Refused {
        /// Why not.
        reason: Text,
    },
    /// The keys that have values, sorted.
    Keys(Vec<Text>),
}

impl Ret {
    /// Shorthand for [`Ret::Refused`].
    pub fn refused(reason: &str) -> Ret {
        Ret::Refused { reason: reason.into() }
    }
}

/// A liar tells something else.
impl Alter for Ret {
    fn alter(&mut self, forger: &mut Forger) {
        *self = match self {
            Ret::Value(value) => return value.alter(forger),
            Ret::Keys(keys) => return keys.alter(forger),
            Ret::Absent => Ret::Value("'".into()),
            Ret::CasFailed => Ret::Ok,
            Ret::Ok => Ret::CasFailed,
            Ret::NotLeader { .. } | Ret::Unsupported | Ret::NotHere | Ret::Refused { .. } => return,
        };
    }
}

const KEY: Field = Field { name: "key", sample: "x", kind: FieldKind::Text };
const VALUE: Field = Field { name: "value", sample: "1", kind: FieldKind::Text };

/// The operations as forms: those on one key, which every store has.
pub const OPS: &[OpForm] = &[PUT, GET, DELETE, CAS];
/// The forms for stores that can also list their keys.
pub const OPS_AND_KEYS: &[OpForm] = &[PUT, GET, DELETE, CAS, KEYS];

/// [`Op::Put`].
pub const PUT: OpForm =
    OpForm { name: "put", word: words("send a write", "发送写请求"), fields: &[KEY, VALUE], cluster: false };
/// [`Op::Get`].
pub const GET: OpForm = OpForm { name: "get", word: words("read", "读取"), fields: &[KEY], cluster: false };
/// [`Op::Delete`].
pub const DELETE: OpForm = OpForm { name: "delete", word: words("delete", "删除"), fields: &[KEY], cluster: false };
/// [`Op::Cas`].
pub const CAS: OpForm = OpForm {
    name: "cas",
    word: words("compare and set", "比较并设置"),
    fields: &[
        KEY,
        Field { name: "expect", sample: "1", kind: FieldKind::Text },
        Field { name: "value", sample: "2", kind: FieldKind::Text },
    ],
    cluster: false,
};
/// [`Op::Keys`].
pub const KEYS: OpForm =
    OpForm { name: "keys", word: words("list all keys", "列出所有键"), fields: &[], cluster: false };

/// The store: a deterministic state machine.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Serialize)]
#[serde(transparent)]
pub struct Store(Table<Text>);

impl Store {
    /// The value of a key.
    pub fn get(&self, key: &str) -> Option<&Text> {
        self.0.get(key)
    }

    /// All keys with their values, in the order of keys.
    pub(crate) fn rows(&self) -> impl Iterator<Item = (&Text, &Text)> {
        self.0.rows().iter()
    }

    /// Applies one command.
    pub fn apply(&mut self, op: &Op) -> Ret {
        match op {
            Op::Put { key, value } => {
                self.0.set(key, Some(value.clone()));
                Ret::Ok
            }
            Op::Get { key } => self.get(key).map_or(Ret::Absent, |value| Ret::Value(value.clone())),
            Op::Delete { key } => {
                self.0.set(key, None);
                Ret::Ok
            }
            Op::Cas { key, expect, .. } if self.get(key) != Some(expect) => Ret::CasFailed,
            Op::Cas { key, value, .. } => {
                self.0.set(key, Some(value.clone()));
                Ret::Ok
            }
            Op::Keys {} => Ret::Keys(self.0.rows().keys().cloned().collect()),
        }
    }
}
