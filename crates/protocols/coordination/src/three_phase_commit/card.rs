//! What the picture shows: votes and decision at the coordinator; data, vote and stage at each participant.

use super::{Coordinator, Doubt, Msg, Outcome, Phase, Record, Settings, Stage};
use crate::commit_card::{self, Logged, name};
use netsplit_common::shared::commit::Holdings;
use netsplit_common::shared::commit::log::Record as _;
use netsplit_sim::Process;
use netsplit_sim::card::{Card, Content, Item, Row, Words, words};

const PRE_COMMITTED: Words = words("pre-committed", "已预提交");

pub(super) fn coordinator(coordinator: &Coordinator) -> Card {
    let all = &coordinator.settings().participants;
    let everybody = || Item::votes(all.iter().copied(), all.len());
    match coordinator.open().last_key_value() {
        Some((txn, Phase::Preparing { yes })) => {
            commit_card::coordinator(Some((*txn, None)), Some(Item::votes(yes.iter().copied(), all.len())), None)
        }
        Some((txn, Phase::PreCommitting { acked })) => {
            let acks = Item::votes(acked.iter().copied(), all.len());
            commit_card::coordinator(Some((*txn, None)), Some(everybody()), Some(acks))
        }
        None => {
            let latest = commit_card::last_decided(coordinator.disk());
            commit_card::coordinator(
                latest,
                matches!(latest, Some((_, Some(Outcome::Committed)))).then(everybody),
                None,
            )
        }
    }
}

/// The stage is its role. The last row shows how far it is in ending a transaction without the coordinator.
pub(super) fn participant(holdings: &Holdings<Doubt>, log: &[Record], settings: &Settings) -> Card {
    let takeover = holdings.in_doubt.values().next_back().and_then(|doubt| match (&doubt.acked, &doubt.told) {
        (Some(acked), _) => Some(Item::votes(acked.iter().copied(), settings.participants.len())),
        (None, Some(_)) => Some(Item::word(words("asks others", "询问其他节点"))),
        (None, None) => None,
    });
    commit_card::participant(holdings, log, Some(Row::new(words("takeover", "接管"), takeover)))
}

/// A crashed node has no role, so its stage takes the last row.
pub(super) fn participant_disk(log: &[Record]) -> Card {
    let latest = log.last().filter(|record| record.decided().is_none()).map(|record| match record {
        Record::PreCommitted { .. } => stage(Stage::PreCommitted),
        Record::Ready { .. } | Record::Decided { .. } => stage(Stage::Waiting),
    });
    commit_card::participant_disk(log, logged, Some(Row::new(words("stage", "阶段"), latest)))
}

fn logged(record: &Record) -> Option<Logged<'_>> {
    if let Record::Ready { key, value, .. } = record { Some(Logged(key, value)) } else { None }
}

fn stage(stage: Stage) -> Item {
    match stage {
        Stage::Waiting => Item::note(words("waiting", "等待中")),
        Stage::PreCommitted => Item::note(PRE_COMMITTED),
    }
}

pub(super) fn content(msg: &Msg) -> Content {
    match msg {
        Msg::Prepare { txn, key, value } => commit_card::prepare(*txn, key, value),
        Msg::Vote { txn, yes } => Content::new([name(*txn)]).agreeing(*yes),
        Msg::Decision { txn, outcome } => Content::new([name(*txn)]).agreeing(*outcome == Outcome::Committed),
        Msg::PreCommit { txn } | Msg::Ack { txn } | Msg::Ask { txn } => Content::new([name(*txn)]),
        Msg::Tell { txn, stage: told, .. } => Content::new([stage(*told), name(*txn)]),
    }
}
