//! The messages and states of three-phase commit, for the picture of phases.

use super::{Line, Msg, Record, Stage, ThreePhaseCommit, Txn, View};
use crate::commit_picture::{
    ACK, ASK, Columns, DECISION, Message, PRE_COMMIT, PREPARE, State, TELL, VOTE, YES_VOTE, add_crash, add_state,
};
use netsplit_common::picture::{Phases, Picture, Replayed};
use netsplit_common::shared::commit::log;
use netsplit_sim::Process;
use netsplit_sim::World;

const COLUMNS: Columns = Columns {
    transaction: &[PREPARE, VOTE, PRE_COMMIT, ACK, DECISION],
    termination: &[ASK, TELL, PRE_COMMIT, ACK, DECISION],
};

pub(super) fn now(world: &World<ThreePhaseCommit>) -> Picture {
    COLUMNS.picture(
        world,
        |record: &Record| if matches!(record, Record::PreCommitted { .. }) { PRE_COMMIT } else { YES_VOTE },
    )
}

pub(super) fn add(phases: &mut Phases, event: &Replayed<ThreePhaseCommit>) {
    if let Some(node) = event.node
        && event.ran(Line::TakeOver)
    {
        COLUMNS.take_over(phases, node);
    }
    for outgoing in &event.sent {
        let (txn, message) = match &outgoing.body {
            Msg::Prepare { txn, key, value } => (txn, Message::Prepare(key, value)),
            Msg::Vote { txn, yes } => (txn, Message::Vote(*yes)),
            Msg::PreCommit { txn } => (txn, Message::Plain(PRE_COMMIT)),
            Msg::Ack { txn } => (txn, Message::Plain(ACK)),
            Msg::Decision { txn, outcome } => (txn, Message::Decision(*outcome)),
            Msg::Ask { txn } => (txn, Message::Plain(ASK)),
            Msg::Tell { txn, stage: Stage::Waiting, .. } => (txn, Message::Tell(YES_VOTE)),
            Msg::Tell { txn, stage: Stage::PreCommitted, .. } => (txn, Message::Tell(PRE_COMMIT)),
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
    let (stage, disk) = match view {
        View::Coordinator(it) => (None, it.disk()),
        View::Participant(it) => (it.in_doubt().get(&txn).map(|doubt| doubt.stage), it.disk()),
    };
    match stage {
        Some(Stage::Waiting) => State::Prepared,
        Some(Stage::PreCommitted) => State::PreCommitted,
        None => log::outcome(disk, txn).map_or(State::Unknown, State::Decided),
    }
}
