//! Why a client or a node decides as it does, with the counts and values that it compared. `lines.rs` says what it does.

use super::{Siblings, Text};
use netsplit_common::narration::causes;
use netsplit_common::picture::mention;
use netsplit_common::shared::commit::Txn;
use netsplit_sim::card::words;
use netsplit_sim::{Bilingual, NodeId, told};

/// `“1”`, `“1”, “2”` or `no value`.
fn values(siblings: &Siblings) -> Bilingual {
    if siblings.is_deleted() {
        return told!("no value", "无值");
    }
    Bilingual::list(&siblings.values().iter().map(|value| format!("“{value}”")).collect::<Vec<_>>())
}

pub(super) fn answers(have: usize, needed: usize) -> Bilingual {
    causes::count(have, needed, words("answers", "个响应"))
}

pub(super) fn counts_answer(from: NodeId, have: usize, needed: usize) -> (Bilingual, Bilingual) {
    (told!("has an answer from {}", "收到 {} 的响应", mention(from)), answers(have, needed))
}

pub(super) fn counts_hint(home: NodeId, have: usize, needed: usize) -> (Bilingual, Bilingual) {
    (
        told!("learns that another node keeps the write for {}", "得知另一个节点为 {} 代管写入", mention(home)),
        answers(have, needed),
    )
}

pub(super) fn newest(answers: usize, siblings: &Siblings) -> Bilingual {
    let values = values(siblings);
    told!([values], "with R = {answers}, the newest answer has {values}", "R = {answers}，最新的响应是 {values}")
}

pub(super) fn has(key: &Text, siblings: &Siblings) -> Bilingual {
    let values = values(siblings);
    told!([values], "for {key} it has {values}", "它的 {key} 是 {values}")
}

pub(super) fn not_expected(key: &Text, siblings: &Siblings, expected: &Text) -> Bilingual {
    let has = has(key, siblings);
    told!([has], "{has}, not “{expected}”", "{has}，而不是“{expected}”")
}

pub(super) fn locked(key: &Text, holder: Txn) -> Bilingual {
    told!("the key {key} is locked by t{}", "键 {key} 被 t{} 锁住", holder.0)
}

pub(super) fn decided(txn: Txn) -> Bilingual {
    told!("transaction t{} is already decided", "事务 t{} 已有决定", txn.0)
}

pub(super) fn repeats_answer(txn: Txn) -> (Bilingual, Bilingual) {
    (told!("repeats its answer", "重复它的响应"), decided(txn))
}

pub(super) fn undecided(txn: Txn) -> Bilingual {
    told!(
        "it still collects votes on t{}, and has no outcome to tell",
        "它仍在收集 t{} 的选票，还没有结果可告知",
        txn.0
    )
}

pub(super) fn not_in_doubt(txn: Txn) -> Bilingual {
    told!("it is not in doubt about t{}", "它对 t{} 并不存疑", txn.0)
}

pub(super) fn counts_yes(from: NodeId, have: usize, needed: usize) -> (Bilingual, Bilingual) {
    (told!("has a yes from {}", "收到 {} 的赞成票", mention(from)), causes::count(have, needed, words("votes", "票")))
}

pub(super) fn no_such_hint() -> Bilingual {
    told!("it keeps no write that this answer covers", "它代管的写入中没有该响应所涵盖的")
}

pub(super) fn same_data(other: NodeId) -> (Bilingual, Bilingual) {
    (
        told!("has nothing to exchange with {}", "与 {} 没有需要交换的数据", mention(other)),
        told!("the digests of their data are equal", "双方数据的摘要相同"),
    )
}

pub(super) fn merges(other: NodeId) -> (Bilingual, Bilingual) {
    (
        told!("merges the versions from {} with its own", "把 {} 的版本与自己的合并", mention(other)),
        told!("the digests of their data were different", "双方数据的摘要不同"),
    )
}
