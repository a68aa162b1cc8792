//! Client operations: the usual single-key operations, and transactions over accounts. An account is a key whose value
//! is a number.

use super::Text;
use netsplit_common::about::{Field, FieldKind, OpForm, words};
use netsplit_common::shared::kv::{self, CAS, DELETE, GET, PUT};
use netsplit_common::shared::record::Record;
use serde::{Deserialize, Serialize};
use std::fmt;

/// An operation.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[serde(untagged)]
pub enum Op {
    /// Something about one key.
    Key(kv::Op),
    /// Something about several.
    Deal(Deal),
}

/// An operation on several keys.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case", deny_unknown_fields)]
pub enum Deal {
    /// The keys of a range, with their values. This is no transaction: each region is read at another time.
    Scan {
        /// The first.
        from: Text,
        /// The first that is not wanted any more; empty for all.
        until: Text,
    },
    /// Moves an amount from one account to another, if there is so much.
    Transfer {
        /// Whence.
        from: Text,
        /// Whither.
        to: Text,
        /// How much.
        amount: u32,
    },
    /// Takes an amount out of one of two accounts, if there is so much in both together.
    Withdraw {
        /// The account.
        from: Text,
        /// The other one.
        with: Text,
        /// How much.
        amount: u32,
    },
    /// Adds up accounts.
    Audit {
        /// Which, with spaces between.
        accounts: Text,
    },
}

/// What is answered.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
#[serde(untagged)]
pub enum Ret {
    /// About one key.
    Key(kv::Ret),
    /// About several.
    Deal(Outcome),
}

/// What came of an operation on several keys.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Outcome {
    /// These keys have values.
    Pairs(Vec<(Text, Text)>),
    /// It is done.
    Done {
        /// The transaction.
        record: Record,
    },
    /// There was not enough, and nothing was done.
    Insufficient {
        /// The transaction.
        record: Record,
    },
    /// What there is in all accounts together.
    Total {
        /// So much.
        sum: i64,
        /// The transaction.
        record: Record,
    },
}

impl Outcome {
    /// What the transaction did, if it was one.
    pub(crate) fn record(&self) -> Option<&Record> {
        match self {
            Outcome::Pairs(_) => None,
            Outcome::Done { record } | Outcome::Insufficient { record } | Outcome::Total { record, .. } => Some(record),
        }
    }
}

impl Deal {
    /// The keys that it is about, each once, in the order in which it names them.
    pub(crate) fn keys(&self) -> Vec<Text> {
        let keys = match self {
            Deal::Scan { from, .. } => vec![from.clone()],
            Deal::Transfer { from, to: other, .. } | Deal::Withdraw { from, with: other, .. } => {
                vec![from.clone(), other.clone()]
            }
            Deal::Audit { accounts } => accounts.split_whitespace().map(Text::from).collect(),
        };
        let mut each: Vec<Text> = Vec::new();
        for key in keys {
            if !each.contains(&key) {
                each.push(key);
            }
        }
        each
    }

    /// What comes of it, if accounts have so much.
    pub fn settle(&self, has: impl Fn(&Text) -> i64) -> Settled {
        let both = |one: &Text, other: &Text| if one == other { has(one) } else { has(one) + has(other) };
        match self {
            Deal::Transfer { from, amount, .. } if has(from) < i64::from(*amount) => Settled::Insufficient,
            Deal::Withdraw { from, with, amount } if both(from, with) < i64::from(*amount) => Settled::Insufficient,
            Deal::Transfer { from, to, .. } if from == to => Settled::Writes(vec![(from.clone(), has(from))]),
            Deal::Transfer { from, to, amount } => {
                let amount = i64::from(*amount);
                Settled::Writes(vec![(from.clone(), has(from) - amount), (to.clone(), has(to) + amount)])
            }
            Deal::Withdraw { from, amount, .. } => {
                Settled::Writes(vec![(from.clone(), has(from) - i64::from(*amount))])
            }
            Deal::Scan { .. } | Deal::Audit { .. } => Settled::Total(self.keys().iter().map(has).sum()),
        }
    }
}

/// What comes of an operation on accounts.
pub enum Settled {
    /// There is not enough.
    Insufficient,
    /// So much there is together.
    Total(i64),
    /// So much is in these afterwards.
    Writes(Vec<(Text, i64)>),
}

impl fmt::Display for Op {
    /// `put x=1`, `transfer 3 alice->bob`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Op::Key(op) => op.fmt(f),
            Op::Deal(Deal::Scan { from, until }) => write!(f, "scan {from}..{until}"),
            Op::Deal(Deal::Transfer { from, to, amount }) => write!(f, "transfer {amount} {from}->{to}"),
            Op::Deal(Deal::Withdraw { from, with, amount }) => write!(f, "withdraw {amount} {from}+{with}"),
            Op::Deal(Deal::Audit { accounts }) => write!(f, "audit {accounts}"),
        }
    }
}

const FROM: Field = Field { name: "from", sample: "alice", kind: FieldKind::Text };
const AMOUNT: Field = Field { name: "amount", sample: "3", kind: FieldKind::Number };

/// The operations as forms.
pub const OPS: &[OpForm] = &[
    PUT,
    GET,
    DELETE,
    CAS,
    OpForm {
        name: "scan",
        word: words("read a range of keys", "读取一段键"),
        fields: &[
            Field { name: "from", sample: "a", kind: FieldKind::Text },
            Field { name: "until", sample: "", kind: FieldKind::Text },
        ],
        cluster: false,
    },
    OpForm {
        name: "transfer",
        word: words("transfer money", "转账"),
        fields: &[FROM, Field { name: "to", sample: "bob", kind: FieldKind::Text }, AMOUNT],
        cluster: false,
    },
    OpForm {
        name: "withdraw",
        word: words("withdraw money", "取款"),
        fields: &[FROM, Field { name: "with", sample: "bob", kind: FieldKind::Text }, AMOUNT],
        cluster: false,
    },
    OpForm {
        name: "audit",
        word: words("add up accounts", "合计账户"),
        fields: &[Field { name: "accounts", sample: "alice bob", kind: FieldKind::Text }],
        cluster: false,
    },
];
