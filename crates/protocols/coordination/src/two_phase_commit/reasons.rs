//! Why a coordinator or a participant decides as it does. `lines.rs` says what it does.

use super::{Outcome, Text, Txn};
use netsplit_common::picture::mention;
use netsplit_common::transactions::txn_name;
use netsplit_sim::{Bilingual, NodeId, told};

/// What a node knows of a transaction: `transaction 1 is committed`.
pub(super) fn outcome(txn: Txn, outcome: Outcome) -> Bilingual {
    let txn = txn_name(txn);
    match outcome {
        Outcome::Committed => told!([txn], "{txn} is committed", "{txn}已提交"),
        Outcome::Aborted => told!([txn], "{txn} is aborted", "{txn}已中止"),
    }
}

pub(super) fn no_record(txn: Txn) -> Bilingual {
    let txn = txn_name(txn);
    told!(
        [txn],
        "it has no decision on {txn} in its log, so the answer is abort",
        "它的日志中没有{txn}的决定，所以回答中止"
    )
}

pub(super) fn no_longer_voting(txn: Txn) -> Bilingual {
    let txn = txn_name(txn);
    told!([txn], "it no longer collects votes on {txn}", "它已不再收集{txn}的选票")
}

pub(super) fn no_acknowledgement_due(txn: Txn) -> Bilingual {
    let txn = txn_name(txn);
    told!([txn], "it waits for no acknowledgement of {txn}", "它没有在等待{txn}的确认")
}

pub(super) fn yes_votes(txn: Txn, count: usize, all: u64) -> Bilingual {
    let txn = txn_name(txn);
    told!([txn], "{txn}: {count} of {all} say yes", "{txn}：已有 {count}/{all} 票赞成")
}

pub(super) fn unacknowledged(txn: Txn, count: usize) -> Bilingual {
    let txn = txn_name(txn);
    told!([txn], "{txn}: {count} to acknowledge", "{txn}：{count} 个待确认")
}

pub(super) fn undecided(txn: Txn) -> Bilingual {
    let txn = txn_name(txn);
    told!(
        [txn],
        "it still collects votes on {txn}, and has no outcome to tell",
        "它仍在收集{txn}的选票，还没有结果可告知"
    )
}

pub(super) fn missing_votes(participants: impl Iterator<Item = NodeId>) -> Bilingual {
    let names = Bilingual::list(&participants.map(mention).collect::<Vec<_>>());
    told!([names], "it has no vote from {names}", "它没有收到 {names} 的选票")
}

pub(super) fn counts_acknowledgement(from: NodeId) -> Bilingual {
    told!("has an acknowledgement from {}", "收到 {} 的确认", mention(from))
}

pub(super) fn repeats_yes(txn: Txn) -> (Bilingual, Bilingual) {
    let txn = txn_name(txn);
    (told!("votes yes again", "再次投赞成票"), told!([txn], "it is already prepared for {txn}", "它已为{txn}做好准备"))
}

pub(super) fn already_aborted(txn: Txn) -> (Bilingual, Bilingual) {
    (told!("votes no", "投反对票"), outcome(txn, Outcome::Aborted))
}

pub(super) fn acknowledges_again(txn: Txn, known: Outcome) -> (Bilingual, Bilingual) {
    let known = outcome(txn, known);
    (
        told!("acknowledges the decision", "确认该决定"),
        told!([known], "it already knows that {known}", "它已知道{known}"),
    )
}

/// `holder` is the transaction that has the key's lock.
pub(super) fn objects(key: &Text, holder: Option<Txn>) -> Bilingual {
    match holder.map(txn_name) {
        Some(txn) => told!([txn], "the key {key} is locked by {txn}", "键 {key} 被{txn}锁住"),
        None => told!("it was told to refuse this transaction", "它被要求拒绝这个事务"),
    }
}

pub(super) fn may_not_decide() -> Bilingual {
    told!("it is blocked, because after its yes it may not decide alone", "它已投赞成票，不得自行决定，因此被阻塞")
}

pub(super) fn decides_alone(outcome: Outcome) -> Bilingual {
    match outcome {
        Outcome::Committed => told!("the bug lets it commit alone", "缺陷使它自行提交"),
        Outcome::Aborted => told!("the bug lets it abort alone", "缺陷使它自行中止"),
    }
}
