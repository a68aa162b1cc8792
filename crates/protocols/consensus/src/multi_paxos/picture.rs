//! The phases of Multi-Paxos: a ballot's one prepare, beside the latest slots that it covers.

use super::card::command;
use super::{Ballot, Line, Msg, MultiPaxos, Slot, View};
use netsplit_common::picture::{ANSWER, ANSWERS, Outgoing, Phases, Replayed, RoundKey, first_value};
use netsplit_sim::card::{Item, Words, words};
use netsplit_sim::told;

const PREPARE: [Words; 2] = [words("prepare", "准备"), ANSWER];
const ACCEPT: [Words; 3] = [words("accept", "请求接受"), ANSWER, words("decide", "决定")];
const REQUEST: usize = 0;
const REPLY: usize = 1;
const DECISION: usize = 2;

pub(super) fn add(phases: &mut Phases, event: &Replayed<MultiPaxos>) {
    phases.introduce(
        &PREPARE,
        words("The acceptors must agree on each slot of a log", "接受者须就日志的每个槽位达成一致"),
    );
    if let Some(node) = event.node
        && let Some(view) = event.world.view(node)
    {
        let role = match view {
            View::Replica(_) => told!("replica", "副本"),
            View::Leader(_) => told!("leader", "领导者"),
            View::Acceptor(_) => told!("acceptor", "接受者"),
        };
        phases.roles.insert(node, role);
        receive(phases, view, event);
    }
    event.sent.iter().for_each(|message| send(phases, message));
}

fn receive(phases: &mut Phases, view: View, event: &Replayed<MultiPaxos>) {
    let Some((round, column, arrow)) = phases.find(event.delivered) else { return };
    let (node, settings) = (arrow.name.to, view.settings());
    if event.ran(Line::Adopt) {
        round.columns[column].mark(node).items = vec![Item::word(words("ok", "同意"))];
    } else if event.ran(Line::Accept) || column == DECISION {
        round.columns[column].mark(node).items = arrow.items;
    } else if column == REPLY && !arrow.is_refusal {
        round.columns[REPLY].mark(node).add(ANSWERS, &[arrow.name.from], settings.majority(), settings.acceptors.len());
    }
    if round.columns[REPLY].is_complete() {
        for mark in round.columns[REQUEST].marks.values_mut() {
            if let Some(value) = first_value(&mark.items) {
                mark.items = vec![value.clone().settled(true).into()];
            }
        }
    }
}

fn ballot_key(name: &'static str, ballot: Ballot) -> RoundKey {
    (name, ballot.round, u64::from(ballot.leader))
}

fn send(phases: &mut Phases, message: &Outgoing<Msg>) {
    let (round, column, item, is_refusal) = match &message.body {
        Msg::P1a { ballot } => {
            let key = ballot_key("prepare", *ballot);
            if phases.round(key).is_none() {
                let round = phases.begin(vec![key], vec![Item::word(words("Only once", "只需一次"))], &PREPARE);
                round.caption = told!(
                    "The leader prepares once: a majority promises for all slots",
                    "领导者只准备一次：多数派的承诺适用于所有槽位"
                );
                round.related.clear();
                round.never_fades = true;
            }
            (phases.round(key), REQUEST, None, false)
        }
        Msg::P2a { ballot, slot, command: it } => {
            let keys = vec![("slot", *slot, 0), ballot_key("accept", *ballot)];
            if !phases.rounds.iter().any(|it| it.keys == keys) {
                begin_slot(phases, keys.clone(), *ballot, *slot);
            }
            (phases.rounds.iter_mut().find(|it| it.keys == keys), REQUEST, Some(command(it, false)), false)
        }
        Msg::P1b { ballot, adopted, .. } | Msg::P2b { ballot, adopted, .. } => {
            (phases.find(message.cause).map(|(round, ..)| round), REPLY, None, ballot != adopted)
        }
        Msg::Decision { slot, command: it } => {
            (phases.round(("slot", *slot, 0)), DECISION, Some(command(it, true)), false)
        }
        _ => return,
    };
    if let Some(round) = round {
        round.columns[column].send(message.sent, item.into_iter().map(Item::from).collect(), is_refusal);
    }
}

fn begin_slot(phases: &mut Phases, keys: Vec<RoundKey>, ballot: Ballot, slot: Slot) {
    let prepare = phases.round(ballot_key("prepare", ballot)).map(|it| it.number);
    let mut related = Vec::from_iter(prepare);
    for earlier in phases.rounds.iter_mut().rev().filter(|it| it.keys.contains(&keys[1])) {
        earlier.columns[REPLY..].iter_mut().for_each(|it| it.is_folded = true);
        related.push(earlier.number);
    }
    related.truncate(4);
    let round = phases.begin(keys, vec![Item::word(told!("Slot {slot}", "槽位 {slot}"))], &ACCEPT);
    round.related = related;
    round.caption = told!(
        "The leader has prepared once, so each slot takes one round trip",
        "领导者已准备过一次，所以每个槽位只需一次往返"
    );
}
