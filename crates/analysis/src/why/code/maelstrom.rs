//! What Maelstrom's messages and operations mean to a story, whether the nodes are simulated or real.

use crate::why::record::request::{Outcome, Request, Written};
use crate::why::record::{Input, Record};
use crate::why::text::same;
use crate::why::value::parts;
use netsplit_program::label;
use netsplit_run::program::maelstrom::{Micro, Op};
use netsplit_sim::{EventId, MsgId};
use serde_json::Value;
use std::collections::BTreeMap;

/// Pairs replies with their requests, and removes the ids that do only that. A message of bytes is told by its label.
pub(super) fn pair_replies(record: &mut Record) {
    let mut calls = BTreeMap::new();
    for (id, message) in (0..).map(MsgId).zip(&mut record.messages) {
        let Value::Object(mut fields) = message.fields() else { continue };
        if let Some(number) = fields.remove("in_reply_to") {
            message.reply_to = calls.get(&(message.to, message.from, number.as_u64())).copied();
        }
        if let Some(number) = fields.remove("msg_id") {
            calls.insert((message.from, message.to, number.as_u64()), message.copy_of.unwrap_or(id));
        }
        let fields = Value::Object(fields);
        message.description = label(&fields).map(same);
        message.json = fields.to_string();
    }
}

/// The clients of a test are ours, so the steps of the nodes tell the requests and the answers.
pub(super) fn hide_clients(record: &mut Record) {
    let mut replies = BTreeMap::new();
    for (id, message) in (0..).map(MsgId).zip(&record.messages) {
        if let Some(call) = message.reply_to
            && message.sender.is_some()
        {
            replies.entry(call).or_insert(id);
        }
    }
    let mut requests = std::mem::take(&mut record.requests);
    for request in requests.iter_mut().filter(|it| record.clients.contains(&it.node)) {
        move_to_node(record, request, &replies);
    }
    record.requests = requests;
    for event in &mut record.events {
        let is_fault = matches!(event.input, Input::Fault(_));
        if !is_fault && event.node.is_some_and(|node| record.clients.contains(&node)) {
            event.input = Input::Outside;
            for id in event.sent.drain(..) {
                record.messages[id.index()].sender = None;
            }
        }
    }
}

fn move_to_node(record: &Record, request: &mut Request, replies: &BTreeMap<MsgId, MsgId>) {
    let client = Some(request.node);
    let end = request.ended.map_or(record.events.len() as u32, |ended| ended.0);
    let own = (request.invoked.0..end).map(EventId).filter(|event| record[*event].node == client);
    // A malformed reply may not say what it answers.
    request.answered = request.ended.and_then(|ended| record.received(ended)?.sender);
    request.answer = Value::Null;
    for (nth, call) in own.flat_map(|event| &record[event].sent).enumerate() {
        let Some(arrival) = record[*call].arrival else { continue };
        let reply = replies.get(call).map(|reply| &record[*reply]);
        request.calls.push(arrival);
        request.calls.extend(reply.and_then(|reply| reply.sender));
        if nth == 0 {
            request.node = record[*call].to;
            request.asked = arrival;
        }
        // A poll may list offsets first, and commits them afterwards.
        let is_main = request.answer.get("msgs").is_none();
        if let (true, Some(reply)) = (is_main, reply) {
            request.answered = reply.sender;
            request.reply = replies.get(call).copied();
            request.answer = reply.fields();
        }
    }
    if let [result] = parts(&request.answer).collect::<Vec<_>>()[..]
        && request.reply.is_some_and(|reply| record[reply].kind != "error")
        && request.outcome == Outcome::Served
    {
        request.answer_text = record.printer().value(result);
    }
    request.calls.retain(|call| *call != request.asked && Some(*call) != request.answered);
}

/// Gives a request the keys and values of its operation.
pub(super) fn set_values(request: &mut Request, op: &Op) {
    let accesses: Vec<(Option<u32>, Option<i64>)> = match *op {
        Op::Broadcast(value) | Op::Insert(value) => vec![(None, Some(value.into()))],
        Op::Add(delta) => vec![(None, Some(delta.into()))],
        Op::Get { key } => vec![(Some(key), None)],
        Op::Write { key, value } | Op::Cas { key, to: value, .. } | Op::Send { key, message: value } => {
            vec![(Some(key), Some(value.into()))]
        }
        Op::Txn(ref steps) => steps.iter().map(access).collect(),
        _ => Vec::new(),
    };
    request.is_final = op.is_final();
    request.keys.clear();
    request.writes.clear();
    for (key, value) in accesses {
        let key = key.map(|key| key.to_string());
        request.keys.extend(key.clone());
        if let Some(value) = value {
            request.writes.push(Written { key, value: value.to_string(), is_delta: matches!(op, Op::Add(_)) });
        }
    }
}

fn access(step: &Micro) -> (Option<u32>, Option<i64>) {
    match *step {
        Micro::Read(key) => (Some(key), None),
        Micro::Write(key, value) | Micro::Append(key, value) => (Some(key), Some(value.into())),
    }
}
