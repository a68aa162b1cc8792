//! What the picture shows: votes and decision at the coordinator; data, vote and locks at each participant.

use super::{Coordinator, Doubt, Msg, Outcome, Phase, Record};
use crate::commit_card::{self, Logged, name};
use netsplit_common::shared::commit::Holdings;
use netsplit_sim::card::{Card, Content, Item, Row, words};
use netsplit_sim::{Process, Time};

pub(super) fn coordinator(coordinator: &Coordinator) -> Card {
    let all = &coordinator.settings().participants;
    let everybody = || Item::votes(all.iter().copied(), all.len());
    let (latest, acks) = match coordinator.open().last_key_value() {
        Some((txn, Phase::Preparing { yes })) => {
            let votes = Item::votes(yes.iter().copied(), all.len());
            return commit_card::coordinator(Some((*txn, None)), Some(votes), None);
        }
        Some((txn, phase @ (Phase::Committing { unacked } | Phase::Aborting { unacked }))) => {
            let outcome = if matches!(phase, Phase::Committing { .. }) { Outcome::Committed } else { Outcome::Aborted };
            let acked = all.iter().copied().filter(|node| !unacked.contains(node));
            (Some((*txn, Some(outcome))), Some(Item::votes(acked, all.len())))
        }
        None => {
            let latest = commit_card::last_decided(coordinator.disk());
            (latest, latest.map(|_| everybody()))
        }
    };
    let votes = matches!(latest, Some((_, Some(Outcome::Committed)))).then(everybody);
    commit_card::coordinator(latest, votes, acks)
}

pub(super) fn participant(holdings: &Holdings<Doubt>, log: &[Record], clock: Time) -> Card {
    let lock = |doubt: &Doubt| {
        [Item::number(&doubt.key), Item::note(words("for", "已持续")), Item::Span(clock.since(doubt.since))]
    };
    let locked = Row::new(words("locked", "已锁定"), holdings.in_doubt.values().flat_map(lock));
    commit_card::participant(holdings, log, Some(locked))
}

pub(super) fn participant_disk(log: &[Record]) -> Card {
    commit_card::participant_disk(log, logged, None)
}

fn logged(record: &Record) -> Option<Logged<'_>> {
    if let Record::Prepared { key, value, .. } = record { Some(Logged(key, value)) } else { None }
}

pub(super) fn content(msg: &Msg) -> Content {
    match msg {
        Msg::Prepare { txn, key, value } => commit_card::prepare(*txn, key, value),
        Msg::Vote { txn, yes } => Content::new([name(*txn)]).agreeing(*yes),
        Msg::Decision { txn, outcome } => Content::new([name(*txn)]).agreeing(*outcome == Outcome::Committed),
        Msg::Ack { txn } | Msg::Inquire { txn } => Content::new([name(*txn)]),
    }
}
