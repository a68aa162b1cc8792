//! The messages and states of two-phase commit, for the picture of phases.

use super::{Msg, Outcome, Phase, Record, TwoPhaseCommit, Txn, View};
use crate::commit_picture::{
    ACK, ASK, Columns, DECISION, Message, PREPARE, State, VOTE, YES_VOTE, add_crash, add_state,
};
use netsplit_common::picture::{Phases, Picture, Replayed};
use netsplit_common::shared::commit::log;
use netsplit_sim::Process;
use netsplit_sim::World;

const COLUMNS: Columns = Columns { transaction: &[PREPARE, VOTE, DECISION, ACK], termination: &[ASK, DECISION, ACK] };

pub(super) fn now(world: &World<TwoPhaseCommit>) -> Picture {
    COLUMNS.picture(world, |_: &Record| YES_VOTE)
}

pub(super) fn add(phases: &mut Phases, event: &Replayed<TwoPhaseCommit>) {
    for outgoing in &event.sent {
        let (txn, message) = match &outgoing.body {
            Msg::Prepare { txn, key, value } => (txn, Message::Prepare(key, value)),
            Msg::Vote { txn, yes } => (txn, Message::Vote(*yes)),
            Msg::Decision { txn, outcome } => (txn, Message::Decision(*outcome)),
            Msg::Ack { txn } => (txn, Message::Plain(ACK)),
            Msg::Inquire { txn } => (txn, Message::Plain(ASK)),
        };
        COLUMNS.send(phases, *txn, message, outgoing.sent, outgoing.cause);
    }
    if let Some(node) = event.node
        && let Some(view) = event.world.view(node)
    {
        let settings = match view {
            View::Coordinator(it) => it.settings(),
            View::Participant(it) => it.settings(),
        };
        add_state(phases, node, event.delivered, &settings.participants, &|txn| state(view, txn));
    }
    add_crash(phases, &|node| event.world.view(node).is_none());
}

fn state(view: View, txn: Txn) -> State {
    match view {
        View::Coordinator(it) => match it.open().get(&txn) {
            Some(Phase::Committing { .. }) => State::Decided(Outcome::Committed),
            Some(Phase::Aborting { .. }) => State::Decided(Outcome::Aborted),
            Some(Phase::Preparing { .. }) | None => State::Unknown,
        },
        View::Participant(it) => match it.in_doubt().get(&txn) {
            Some(doubt) if doubt.blocked => State::Blocked,
            Some(_) => State::Prepared,
            None => log::outcome(it.disk(), txn).map_or(State::Unknown, State::Decided),
        },
    }
}
