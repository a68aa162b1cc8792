//! The sentences around the steps: where a value is lost, and who waits for what.

use crate::why::outline::Outline;
use crate::why::outline::losses::Loss;
use crate::why::outline::waits::Wait;
use crate::why::record::Record;
use crate::why::record::request::Outcome;
use crate::why::text::{NODES, Sentence, at_most, clauses, listed, same};
use netsplit_run::{Recorded, Session};
use netsplit_script::script::{Reads, lines_that_set, running_design};
use netsplit_sim::{Bilingual, EventId, MsgId, NodeId, Span, told};
use netsplit_text::CollectSet;
use std::collections::{BTreeMap, BTreeSet};

pub(in crate::why) fn loss_text(outline: &Outline, event: EventId, loss: Loss) -> Option<Bilingual> {
    let record = outline.record;
    let step = outline.number(event)?;
    let node = record.name(record[event].node?);
    Some(match loss {
        Loss::Dropped(it, change) => told!(
            "{node}'s `{0}` loses the value of `{1}` in step {step}.",
            "{node} 的 `{0}` 在第 {step} 步丢掉了 `{1}` 的值。",
            record[change].variable(),
            it.text
        ),
        Loss::Overwritten(it) => told!(
            "In step {step}, {node} sends the write that replaces the value of `{}`.",
            "{node} 在第 {step} 步发出的写入覆盖了 `{}` 的值。",
            it.text
        ),
        Loss::Undelivered(it, id) => told!(
            "Step {step} sends the value of `{}` to {} for the last time, and that message is lost.",
            "第 {step} 步最后一次把 `{}` 的值发给 {}，而这条消息丢失了。",
            it.text,
            record.name(record[id].to)
        ),
        Loss::Forgotten(change) => {
            told!("{node} forgets {} in step {step}.", "{node} 在第 {step} 步忘记了 {}。", record[change].place())
        }
    })
}

/// One sentence for each request without an answer. A deadlock comes first.
pub(in crate::why) fn waits_text(outline: &Outline, waits: &[Wait]) -> Vec<Sentence> {
    let mut all = Vec::from_iter(deadlock(outline.record, waits).map(Sentence::plain));
    for wait in waits.iter().filter(|wait| wait.request.answered.is_none()) {
        all.extend(wait_text(outline, wait).map(|text| Sentence::at(wait.request.asked, text)));
    }
    all
}

fn wait_text(outline: &Outline, Wait { request, last_sent, unanswered }: &Wait) -> Option<Bilingual> {
    let record = outline.record;
    let mut later = record.faults.iter().filter(|fault| fault.event > request.asked && fault.nodes == [request.node]);
    let is_misaddressed = |id: &MsgId| record.clients.contains(&record[*id].to) && record[*id].reply_to.is_none();
    let why = match unanswered.first().or(last_sent.first()).map(|id| &record[*id]) {
        Some(message) => {
            let kind = &message.kind;
            let step = outline.number(message.sender?)?;
            let silent = unanswered.iter().map(|id| &record[*id]).filter(|other| other.kind == *kind);
            let whom = listed(&at_most(silent.map(|it| same(record.name(it.to))).collect(), 5, NODES));
            if unanswered.is_empty() {
                told!("its last {kind}, of step {step}, got a reply", "它最后发出的 {kind}（第 {step} 步）已有回复")
            } else {
                told!(
                    [whom],
                    "it sent {kind} to {whom} in step {step}, and has no reply",
                    "它在第 {step} 步向 {whom} 发出了 {kind}，但没有回复"
                )
            }
        }
        None if outline.code.has_hidden_state() && record[request.asked].sent.iter().any(is_misaddressed) => told!(
            "its message to the client lacks the request's msg_id as in_reply_to",
            "它发给客户端的消息没有以请求的 msg_id 作为 in_reply_to"
        ),
        None if !record[request.asked].sent.is_empty() => {
            told!("its messages are still on their way", "它的消息仍在途中")
        }
        None if later.any(|fault| fault.is_crash()) => {
            told!("it crashed before it sent anything", "它还没有发出任何消息就崩溃了")
        }
        None => told!("the request itself set off no message", "该请求本身没有引起任何消息"),
    };
    let node = record.name(request.node);
    let text = &request.text;
    let step = outline.number(request.asked)?;
    let waited = Span::millis(record[outline.end].at.since(record[request.asked].at).0 / 1_000_000);
    let receiver = unanswered.first().and_then(|id| receiver_text(outline, *id)).unwrap_or_default();
    Some(told!(
        [why, receiver],
        "{node} has not answered `{text}` of step {step} after {waited}: {why}.{receiver}",
        "{node} 过了 {waited} 仍未响应第 {step} 步的 `{text}`：{why}。{receiver}"
    ))
}

/// What the receiver of a message does with it, if that is nothing. It begins with a space.
fn receiver_text(outline: &Outline, id: MsgId) -> Option<Bilingual> {
    let record = outline.record;
    let arrival = record[id].arrival.filter(|it| record[*it].changes_nothing && !record.has_effect(*it))?;
    let (node, step) = (record.name(record[id].to), outline.number(arrival)?);
    let conditions = clauses(&outline.code.wordings(record, &[arrival.into()]).pop()?.conditions);
    if conditions.en.is_empty() {
        return (!outline.code.has_hidden_state())
            .then(|| told!(" {node} ignores it in step {step}.", "{node} 在第 {step} 步忽略了它。"));
    }
    Some(told!(
        [conditions],
        " {node} ignores it in step {step}: {conditions}.",
        "{node} 在第 {step} 步忽略了它：{conditions}。"
    ))
}

/// The nodes that wait for each other in a cycle, if there are any. A node that never got the message keeps nobody waiting.
fn deadlock(record: &Record, waits: &[Wait]) -> Option<Bilingual> {
    let asked = waits.iter().flat_map(|wait| &wait.unanswered).map(|id| &record[*id]);
    let mut edges: Vec<_> = asked.filter(|it| it.arrival.is_some()).map(|it| (it.from, it.to)).collect();
    for _ in waits {
        let (waiting, awaited): (Vec<_>, Vec<_>) = edges.iter().copied().unzip();
        edges.retain(|(from, to)| awaited.contains(from) && waiting.contains(to) && from != to);
    }
    let stuck: BTreeSet<String> = edges.iter().map(|(from, _)| record.name(*from).to_owned()).collect_set();
    let nodes = Bilingual::list(&Vec::from_iter(stuck));
    (!edges.is_empty())
        .then(|| told!([nodes], "{nodes} wait for each other: a deadlock.", "{nodes} 互相等待：这是死锁。"))
}

/// The variables that a script's `eventually` has read last, and the lines that could change them.
pub(in crate::why) fn awaited_text(session: &dyn Session, reads: &Reads) -> Option<Bilingual> {
    let Recorded::Run(recording) = session.recorded() else { return None };
    let design = running_design(recording)?;
    let mut all = Vec::new();
    for (node, variable, _) in reads.variables.iter().rev().take(4) {
        let mut setters = Vec::new();
        for line in lines_that_set(&design, session.parts()[node.index()], variable) {
            let line = &design.lines[usize::from(line)];
            setters.push(told!("line {0} of `{1}`", " `{1}` 中的第 {0} 行", line.row + 1, line.block));
        }
        let text = if setters.is_empty() {
            told!("{variable}, which no line sets", "{variable}，没有哪一行给它赋值")
        } else {
            let lines = listed(&at_most(setters, 3, ("lines", "行")));
            told!([lines], "{variable}, which changes only in {lines}", "{variable}，只有{lines}会改变它")
        };
        if !all.contains(&text) {
            all.push(text);
        }
    }
    let variables = clauses(&all);
    (!all.is_empty()).then(|| told!([variables], "The check reads {variables}.", "该检查读取 {variables}。"))
}

/// What each node has acknowledged of a counter's updates, if the steps do not tell them all.
pub(in crate::why) fn sums_text(outline: &Outline) -> Option<Bilingual> {
    let mut sums: BTreeMap<NodeId, i64> = BTreeMap::new();
    let mut are_all_told = true;
    for request in outline.record.requests.iter().filter(|request| request.outcome == Outcome::Served) {
        for written in request.writes.iter().filter(|written| written.is_delta) {
            *sums.entry(request.node).or_default() += written.value.parse::<i64>().ok()?;
            are_all_told &= outline.steps.get(&request.asked).is_some_and(|step| !step.is_folded);
        }
    }
    let told = sums.iter().map(|(node, sum)| same(format!("{}: {sum}", outline.record.name(*node))));
    let told = listed(&at_most(told.collect(), 8, NODES));
    let text =
        told!([told], "The updates that each node acknowledged add up to {told}.", "各节点确认的更新之和为 {told}。");
    (!are_all_told).then_some(text)
}
