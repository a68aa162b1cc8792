//! Clients' operations and their outcomes, in the form that scenario files, links and the page have for every protocol.

use crate::letter;
use crate::own_request::OwnRequest;
use netsplit_common::about::UNKNOWN;
use netsplit_common::{Field, FieldKind, OpForm, Words, words};
use netsplit_maelstrom::{Body, Micro, Op, Outcome, Workload};
use netsplit_sim::card::{Item, Row};
use netsplit_sim::{Bilingual, OpId, told};
use serde::{Deserialize, Serialize, Serializer};
use serde_json::Value;
use std::hash::{Hash, Hasher};

/// An operation of a client, or a request that the user has added.
#[derive(Clone, Debug, Deserialize)]
#[serde(try_from = "Written")]
pub(crate) enum Request {
    Workload(Op),
    Own(OwnRequest),
}

/// How a request ended.
#[derive(Clone, Debug)]
pub(crate) enum Answer {
    Workload(Op, Outcome),
    /// The node's reply.
    Own(Body),
}

/// Without the number of the variant, which the hashes of stored runs do not have.
impl Hash for Request {
    fn hash<H: Hasher>(&self, state: &mut H) {
        match self {
            Request::Workload(op) => op.hash(state),
            Request::Own(own) => own.body(OpId(0)).hash(state),
        }
    }
}

impl Hash for Answer {
    fn hash<H: Hasher>(&self, state: &mut H) {
        match self {
            Answer::Workload(op, outcome) => (op, outcome).hash(state),
            Answer::Own(reply) => reply.hash(state),
        }
    }
}

impl Serialize for Request {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match self {
            Request::Workload(op) => Written::from(op.clone()).serialize(serializer),
            Request::Own(OwnRequest { name, fields }) => serializer.collect_map([(name, fields)]),
        }
    }
}

#[derive(Serialize, Deserialize)]
#[serde(rename_all = "kebab-case", deny_unknown_fields)]
enum Written {
    Echo {
        number: u32,
    },
    Generate {},
    Broadcast {
        message: u32,
    },
    Insert {
        element: u32,
    },
    Add {
        delta: i32,
    },
    Read {
        #[serde(skip_serializing_if = "Option::is_none")]
        key: Option<u32>,
    },
    FinalRead {},
    Write {
        key: u32,
        value: u32,
    },
    Cas {
        key: u32,
        from: u32,
        to: u32,
    },
    Send {
        key: u32,
        message: u32,
    },
    Assign {
        keys: String,
    },
    Poll {},
    FinalPoll {
        keys: u32,
    },
    Txn {
        steps: String,
    },
    /// Only a node's own set-up has it.
    #[serde(skip_deserializing)]
    SetUp {},
    #[serde(skip_serializing)]
    Own(OwnRequest),
}

/// An operation of a schedule, as a timeline has it.
pub fn request(op: Op) -> Value {
    serde_json::to_value(Written::from(op)).unwrap_or_default()
}

/// The inverse of [`request`].
pub fn operation(request: &Value) -> Option<Op> {
    Request::deserialize(request).ok()?.op().cloned()
}

impl From<Op> for Written {
    fn from(op: Op) -> Written {
        match op {
            Op::Init | Op::Topology => Written::SetUp {},
            Op::Echo(payload) => Written::Echo { number: payload.into() },
            Op::Generate => Written::Generate {},
            Op::Broadcast(message) => Written::Broadcast { message },
            Op::Insert(element) => Written::Insert { element },
            Op::Add(delta) => Written::Add { delta },
            Op::Read => Written::Read { key: None },
            Op::FinalRead => Written::FinalRead {},
            Op::Get { key } => Written::Read { key: Some(key) },
            Op::Write { key, value } => Written::Write { key, value },
            Op::Cas { key, from, to } => Written::Cas { key, from, to },
            Op::Send { key, message } => Written::Send { key, message },
            Op::Assign(_) => Written::Assign { keys: op.argument() },
            Op::Poll => Written::Poll {},
            Op::FinalPoll(keys) => Written::FinalPoll { keys },
            Op::Txn(_) => Written::Txn { steps: op.argument() },
        }
    }
}

impl TryFrom<Written> for Request {
    type Error = &'static str;

    fn try_from(written: Written) -> Result<Request, &'static str> {
        Ok(Request::Workload(match written {
            Written::Own(own) => return Ok(Request::Own(own)),
            Written::SetUp {} => Op::Init,
            Written::Echo { number } => Op::Echo(number.into()),
            Written::Generate {} => Op::Generate,
            Written::Broadcast { message } => Op::Broadcast(message),
            Written::Insert { element } => Op::Insert(element),
            Written::Add { delta } => Op::Add(delta),
            Written::Read { key } => key.map_or(Op::Read, |key| Op::Get { key }),
            Written::FinalRead {} => Op::FinalRead,
            Written::Write { key, value } => Op::Write { key, value },
            Written::Cas { key, from, to } => Op::Cas { key, from, to },
            Written::Send { key, message } => Op::Send { key, message },
            Written::Assign { keys } => Op::Assign(numbers(&keys).ok_or("write the keys like \"0 1\"")?.into()),
            Written::Poll {} => Op::Poll,
            Written::FinalPoll { keys } => Op::FinalPoll(keys),
            Written::Txn { steps } => {
                let steps: Option<_> = steps.split(',').map(step).collect();
                Op::Txn(steps.ok_or("write the steps like \"r 1, w 1 5\" or \"r 1, append 1 5\"")?)
            }
        }))
    }
}

fn numbers(text: &str) -> Option<Vec<u32>> {
    text.split_whitespace().map(|number| number.parse().ok()).collect()
}

fn step(text: &str) -> Option<Micro> {
    let (function, rest) = text.trim().split_once(' ')?;
    match (function, &numbers(rest)?[..]) {
        ("r", &[key]) => Some(Micro::Read(key)),
        ("w", &[key, value]) => Some(Micro::Write(key, value)),
        ("append", &[key, value]) => Some(Micro::Append(key, value)),
        _ => None,
    }
}

impl Request {
    /// Nothing for a request of the user's own.
    pub fn op(&self) -> Option<&Op> {
        if let Request::Workload(op) = self { Some(op) } else { None }
    }

    /// The user's own requests need none: the picture lists their fields.
    pub fn row(&self) -> Option<Row> {
        let op = self.op()?;
        let argument = op.argument();
        let item = match op {
            Op::FinalRead | Op::FinalPoll(_) => Item::note(words("final", "最终")),
            Op::Broadcast(_) | Op::Insert(_) => netsplit_sim::card::Value::new(&argument).into(),
            _ => Item::number(&argument),
        };
        Some(Row::new(words(op.name(), op.name()), (!argument.is_empty()).then_some(item)))
    }
}

impl Answer {
    pub fn items(&self) -> Vec<Item> {
        let said = match self {
            Answer::Own(reply) if is_error(reply) => told!("error", "错误"),
            Answer::Workload(_, Outcome::Ok(reply)) | Answer::Own(reply) => {
                let items = letter::items(reply);
                return if items.is_empty() { vec![Item::yes(words("ok", "成功"))] } else { items };
            }
            Answer::Workload(op, outcome) => outcome.describe(op),
        };
        let short = |text: &str| netsplit_wasi_types::shortened(text, 40);
        vec![Item::refusal(Bilingual { en: short(&said.en), zh: short(&said.zh) })]
    }
}

pub(crate) fn is_error(reply: &Body) -> bool {
    reply.kind().as_deref() == Some("error")
}

/// Under the names by which every protocol's refusals and unknown outcomes are counted.
impl Serialize for Answer {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let (name, said) = match self {
            Answer::Own(reply) if is_error(reply) => ("refused", format!("error {}", letter::fields(reply))),
            Answer::Own(reply) if letter::items(reply).is_empty() => return serializer.serialize_str("ok"),
            Answer::Own(reply) => ("ok", letter::fields(reply).to_string()),
            Answer::Workload(op, outcome) => {
                let said = outcome.describe(op).en;
                let name = match outcome {
                    Outcome::Timeout => return serializer.serialize_str(UNKNOWN),
                    Outcome::Ok(_) if said == "ok" => return serializer.serialize_str(&said),
                    Outcome::Ok(_) => "ok",
                    Outcome::Failed(_) if outcome.serves(op) => "failed",
                    Outcome::Failed(_) | Outcome::Skipped => "refused",
                    Outcome::Indefinite(_) | Outcome::Malformed(..) => UNKNOWN,
                };
                (name, said)
            }
        };
        serializer.collect_map([(name, said)])
    }
}

const fn form(name: &'static str, word: Words, fields: &'static [Field]) -> OpForm {
    OpForm { name, word, fields, cluster: false }
}

const fn number(name: &'static str, sample: &'static str) -> Field {
    Field { name, sample, kind: FieldKind::Number }
}

const fn text(name: &'static str, sample: &'static str) -> Field {
    Field { name, sample, kind: FieldKind::Text }
}

/// What people can ask in a workload. Values that must be unique have samples that a schedule seldom reaches.
pub(crate) fn forms(workload: Workload) -> &'static [OpForm] {
    const KEY: Field = number("key", "0");
    const READ: OpForm = form("read", words("read", "读取"), &[]);
    const TXN: Words = words("run a transaction", "执行事务");
    const ECHO: &[OpForm] = &[form("echo", words("echo", "回声"), &[number("number", "1")])];
    const IDS: &[OpForm] = &[form("generate", words("generate an id", "生成标识符"), &[])];
    const BROADCAST: &[OpForm] = &[form("broadcast", words("broadcast", "广播"), &[number("message", "9000")]), READ];
    const SET: &[OpForm] = &[form("insert", words("add an element", "添加元素"), &[number("element", "9000")]), READ];
    const COUNTER: &[OpForm] = &[form("add", words("add", "累加"), &[number("delta", "1")]), READ];
    const REGISTER: &[OpForm] = &[
        form("write", words("send a write", "发送写请求"), &[KEY, number("value", "1")]),
        form("read", READ.word, &[KEY]),
        form("cas", words("compare and set", "比较并设置"), &[KEY, number("from", "1"), number("to", "2")]),
    ];
    const LOG: &[OpForm] = &[
        form("send", words("append a message", "追加消息"), &[KEY, number("message", "9000")]),
        form("assign", words("choose logs", "选择日志"), &[text("keys", "0 1")]),
        form("poll", words("poll", "拉取"), &[]),
    ];
    const WRITES: &[OpForm] = &[form("txn", TXN, &[text("steps", "r 0, w 0 9000")])];
    const APPENDS: &[OpForm] = &[form("txn", TXN, &[text("steps", "r 0, append 0 9000")])];
    match workload {
        Workload::Echo => ECHO,
        Workload::UniqueIds => IDS,
        Workload::Broadcast => BROADCAST,
        Workload::GSet => SET,
        Workload::GCounter | Workload::PnCounter => COUNTER,
        Workload::LinKv => REGISTER,
        Workload::Kafka => LOG,
        Workload::TxnRwRegister => WRITES,
        Workload::TxnListAppend => APPENDS,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_maelstrom::Test;
    use netsplit_sim::{Dice, Seed};

    #[test]
    fn every_scheduled_operation_is_read_back_and_has_a_form() {
        for workload in Workload::ALL {
            let mut dice = Dice::new(Seed(1));
            for planned in Test::new(workload).schedule(&mut |bound| dice.below(bound)) {
                let written = request(planned.op.clone());
                let has_form = forms(workload).iter().any(|form| written.get(form.name).is_some());
                assert_eq!(has_form, !planned.op.is_final(), "{written}");
                assert_eq!(operation(&written), Some(planned.op));
            }
        }
    }

    #[test]
    fn a_transaction_that_cannot_be_read_gets_an_example() {
        for steps in ["", "r", "w 1", "r 1 2", "x 1", "r -1"] {
            let error = Request::deserialize(serde_json::json!({ "txn": { "steps": steps } })).expect_err(steps);
            assert!(error.to_string().contains("r 1, w 1 5"));
        }
    }
}
