//! The operations of a server: commands for the state machine, leadership transfers and membership changes.

use super::Foreign;
use netsplit_common::about::{Field, FieldKind, OpForm, words};
use netsplit_common::shared::kv::{self, CAS, DELETE, GET, KEYS, PUT, Text};
use netsplit_sim::NodeId;
use serde::{Deserialize, Serialize};
use std::hash::{Hash, Hasher};
use std::sync::Arc;

/// An operation.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case", from = "Form")]
pub enum Op {
    /// Hand the leadership over to another server (thesis, §3.10). Only a leader can.
    Transfer {
        /// The next leader.
        to: NodeId,
    },
    /// Change the cluster's membership to these servers (thesis, §4). Only a leader can.
    Configure {
        /// All of them, those that stay included.
        servers: Vec<NodeId>,
    },
    /// Order a command of another protocol.
    #[serde(skip)]
    Foreign(Foreign),
    /// Run a command: every store has these.
    #[serde(untagged)]
    Run(Arc<kv::Op>),
}

/// `Run` hashes as the bare command does, without a discriminant, so that released links keep their hashes.
impl Hash for Op {
    fn hash<H: Hasher>(&self, state: &mut H) {
        match self {
            Op::Transfer { to } => ("transfer", to).hash(state),
            Op::Configure { servers } => ("configure", servers).hash(state),
            Op::Foreign(command) => command.hash(state),
            Op::Run(command) => command.hash(state),
        }
    }
}

impl From<kv::Op> for Op {
    fn from(command: kv::Op) -> Op {
        Op::Run(Arc::new(command))
    }
}

/// The written form of an operation. It is one flat enum, so that a parse error can say what is wrong.
#[derive(Deserialize)]
#[serde(rename = "Op", rename_all = "kebab-case", deny_unknown_fields)]
enum Form {
    Put { key: Text, value: Text },
    Get { key: Text },
    Delete { key: Text },
    Cas { key: Text, expect: Text, value: Text },
    Keys {},
    Transfer { to: NodeId },
    Configure { servers: Vec<NodeId> },
}

impl From<Form> for Op {
    fn from(form: Form) -> Op {
        match form {
            Form::Put { key, value } => kv::Op::Put { key, value }.into(),
            Form::Get { key } => kv::Op::Get { key }.into(),
            Form::Delete { key } => kv::Op::Delete { key }.into(),
            Form::Cas { key, expect, value } => kv::Op::Cas { key, expect, value }.into(),
            Form::Keys {} => kv::Op::Keys {}.into(),
            Form::Transfer { to } => Op::Transfer { to },
            Form::Configure { servers } => Op::Configure { servers },
        }
    }
}

/// The operations as forms.
pub const OPS: &[OpForm] = &[
    PUT,
    GET,
    DELETE,
    CAS,
    KEYS,
    OpForm {
        name: "transfer",
        word: words("transfer the leadership", "移交领导权"),
        fields: &[Field { name: "to", sample: "n1", kind: FieldKind::Node }],
        cluster: true,
    },
    OpForm {
        name: "configure",
        word: words("change the set of servers", "变更服务器集合"),
        fields: &[Field { name: "servers", sample: "n1 n2 n3", kind: FieldKind::Nodes }],
        cluster: true,
    },
];
