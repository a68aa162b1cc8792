//! Why a client or a server decides as it does, with the counts and tags that it compared. `lines.rs` says what it does.

use super::{Register, Tag};
use netsplit_common::narration::causes;
use netsplit_common::picture::mention;
use netsplit_sim::card::words;
use netsplit_sim::{Bilingual, NodeId, told};

/// `(2, c1)`, as in the evidence of the invariants. In a story, the cards' `#2` would read as the number of an event.
fn tag(tag: Tag) -> String {
    match tag.writer {
        Some(writer) => format!("({}, {})", tag.number, mention(writer)),
        None => tag.number.to_string(),
    }
}

pub(super) fn counts_answer(from: NodeId, have: usize, needed: usize) -> (Bilingual, Bilingual) {
    (
        told!("has an answer from {}", "收到 {} 的响应", mention(from)),
        causes::count(have, needed, words("answers", "个响应")),
    )
}

pub(super) fn has(register: &Register) -> Bilingual {
    match &register.value {
        Some(value) => told!("it has “{value}” with the tag {}", "它的值是“{value}”，标签为 {}", tag(register.tag)),
        None => told!("it has no value, with the tag {}", "它没有值，标签为 {}", tag(register.tag)),
    }
}

pub(super) fn tags(own: Tag, offered: Tag) -> Bilingual {
    told!("the message has the tag {}, and its own was {}", "消息的标签是 {}，它自己的原为 {}", tag(offered), tag(own))
}
