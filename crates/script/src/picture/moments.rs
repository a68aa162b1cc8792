//! The marks of a script's `moments` block: what a teacher would say of a state.

use super::given::field;
use super::{Given, Mark};
use crate::mistake::Wrong;
use crate::value::Value;
use netsplit_sim::{Bilingual, MsgId, NodeId};

pub(super) const MARKS: &[Mark] = &[
    Mark { name: "major", takes: &["node", "text", "ended"], optional: 1 },
    Mark { name: "minor", takes: &["node", "text", "ended"], optional: 1 },
];

/// Something that is true of a node in a state. It happens at the event after which its node and text are marked, if they
/// were not before. A moment of messages happens whenever they leave.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Moment {
    /// The node.
    pub node: NodeId,
    /// It follows the node's name: "leads term 2".
    pub text: Bilingual,
    /// What the author has written after the first comma: "with the votes of n1 and n2".
    pub detail: Bilingual,
    /// Whether it deserves a sentence of its own.
    pub is_major: bool,
    /// What happens when it is no longer marked: "loses A".
    pub ended: Option<Bilingual>,
    /// The messages that it tells, if those were marked in place of their sender.
    pub messages: Vec<MsgId>,
}

pub(crate) fn mark(moments: &mut Vec<Moment>, given: &Given) -> Result<(), Wrong> {
    let ended = (*given.value(2) != Value::None).then(|| given.words(2));
    let Bilingual { en, zh } = given.words(1);
    let (en, en_detail) = en.split_once(", ").unwrap_or((&en, ""));
    let (zh, zh_detail) = zh.split_once('，').or(zh.split_once(", ")).unwrap_or((&zh, ""));
    let both = |en: &str, zh: &str| Bilingual { en: en.to_owned(), zh: zh.to_owned() };
    let (text, detail) = (both(en, zh), both(en_detail, zh_detail));
    let (node, messages) = match sent_message(given.value(0)) {
        Some((sender, id)) => (sender, vec![id]),
        None => (given.node(0)?, Vec::new()),
    };
    let moment = Moment { node, text, detail, is_major: given.mark.name == "major", ended, messages };
    // A broadcast is one moment.
    match moments.last_mut().filter(|last| !moment.messages.is_empty() && last.says_the_same(&moment)) {
        Some(last) => last.messages.extend(moment.messages),
        None => moments.push(moment),
    }
    Ok(())
}

/// The sender and the number of an item of `node.sent`.
fn sent_message(value: &Value) -> Option<(NodeId, MsgId)> {
    match (field(value, "from")?, field(value, "id")?) {
        (Value::Node(sender), Value::Number(id)) => Some((*sender, MsgId(u32::try_from(*id).ok()?))),
        _ => None,
    }
}

impl Moment {
    /// Whether it is new in a state that follows one with these moments.
    pub fn begins_after(&self, before: &[Moment]) -> bool {
        !self.messages.is_empty() || !before.iter().any(|it| it.says_the_same(self))
    }

    /// Whether another has the same node and words.
    pub fn says_the_same(&self, other: &Moment) -> bool {
        self.node == other.node && self.text == other.text && self.detail == other.detail
    }
}
