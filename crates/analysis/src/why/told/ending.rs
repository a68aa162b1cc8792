//! Says what has failed, and for a stall who waits for what.

use super::facts::{Fact, Rank};
use super::voice::Voice;
use crate::why::failure::contradiction_of;
use crate::why::findings::Findings;
use crate::why::outline::Outline;
use crate::why::record::Message;
use crate::why::text::because;
use netsplit_sim::{Bilingual, NodeId, told};
use netsplit_text::words::bilingual_list;

/// With so many messages of a type to one receiver, a node keeps sending them.
const OFTEN: usize = 3;

/// It leaves room for a verdict in front.
pub(super) const LONGEST_HEADLINE: usize = 88;

pub(super) struct Ending {
    pub headline: Bilingual,
    /// The nodes at which the failure shows.
    pub nodes: Vec<NodeId>,
}

/// Adds the failure to the facts.
pub(super) fn add_ending(findings: &Findings, voice: &Voice, facts: &mut Vec<Fact>) -> Ending {
    let Findings { session, failure, outline, .. } = findings;
    let (record, end, name) = (outline.record, outline.end, failure.name);
    // Beside the words on the change there is no room for the headline, which is the caption anyway.
    let shares_note = findings.divergence.as_ref().is_some_and(|it| it.event == end);
    let mut nodes = Vec::from_iter(failure.final_facts.iter().map(|fact| fact.node));
    nodes.dedup();
    let Bilingual { en, zh } = contradiction_of(failure);
    let mut headline = Bilingual { en: clause_of(&en), zh: zh.trim_end_matches('。').to_owned() };
    if let Some(evidence) = failure.final_facts.first().filter(|_| failure.reads(*session).is_some()) {
        let what = Bilingual { en: evidence.text.clone(), zh: evidence.zh.clone() };
        let who = bilingual_list(nodes.iter().map(|node| record.name(*node)));
        headline = match (voice, nodes.len()) {
            // The words after `fail` may have any grammar, unless their author has written for notes.
            (Voice::Changes, _) => {
                told!([who, what], "the check says of {who}: “{what}”", "检查项对 {who} 的判断：“{what}”")
            }
            (_, 1) => told!([who, what], "{who} {what}", "{who} {what}"),
            _ => told!([who, what], "each of {who} {what}", "{who} 都{what}"),
        };
        // "n1 accepts B, so both A and B are chosen" needs no "n1 accepts B" before it.
        let is_repeated = |it: &Fact| it.subject == Some(evidence.node) && what.en.starts_with(&it.text.en);
        facts.retain(|it| it.event != end || shares_note || !is_repeated(it));
    } else if let Some(wait) = findings.waits.first().filter(|_| failure.is_stall()) {
        nodes = vec![wait.request.node];
        let (node, request) = (record.name(wait.request.node), &wait.request.text);
        headline = told!("{node} has no answer to `{request}`", "{node} 始终没有对 `{request}` 的响应");
    }
    if nodes.is_empty() {
        nodes.extend(record[end].node);
    }
    let violated = told!("`{name}` is violated", "`{name}` 被破坏");
    if failure.is_stall() {
        facts.push(Fact::new(end, None, headline.clone(), Rank::Main));
        let wait = nodes.first().and_then(|node| waiting(outline, *node));
        facts.extend(wait.map(|text| Fact::new(end, None, text, Rank::Minor)));
    } else if shares_note {
        facts.push(Fact::new(end, None, violated.clone(), Rank::Main));
    } else {
        let text = told!([violated, headline], "{violated}: {headline}", "{violated}：{headline}");
        facts.push(Fact::new(end, None, text, Rank::Main));
    }
    if headline.en.chars().count() > LONGEST_HEADLINE {
        headline = violated;
    }
    Ending { headline, nodes }
}

/// A sentence without its capital and its full stop.
fn clause_of(sentence: &str) -> String {
    let mut clause = sentence.trim_end_matches('.').to_owned();
    if clause.split(' ').next().is_some_and(|word| word.chars().skip(1).all(char::is_lowercase)) {
        clause.get_mut(..1).into_iter().for_each(str::make_ascii_lowercase);
    }
    clause
}

/// What a node has sent last, and what has become of that.
fn waiting(outline: &Outline, node: NodeId) -> Option<Bilingual> {
    let (record, end) = (outline.record, outline.end);
    let has_ended = |it: &&Message| it.from == node && it.to != node && (it.is_lost || it.arrival_by(end).is_some());
    let last = record.messages.iter().rfind(has_ended)?;
    let (from, kind) = (record.name(node), &last.kind);
    let alike = Vec::from_iter(record.messages.iter().filter(has_ended).filter(|it| it.kind == *kind));
    let mut text = match alike.iter().filter(|it| it.to == last.to).count() {
        OFTEN.. => told!("{from} keeps sending {kind}", "{from} 不断发送 {kind}"),
        _ => told!("{from} has last sent {kind}", "{from} 最后发出的是 {kind}"),
    };
    let (mut reply, mut silent) = (None, None);
    for message in alike.into_iter().filter(|it| it.sender == last.sender) {
        match message.arrival_by(end).filter(|arrival| record.has_effect(*arrival)) {
            Some(arrival) => reply = reply.or(record[arrival].sent.iter().find(|id| record[**id].to == node)),
            None => silent = silent.or(Some(message)),
        }
    }
    if let Some(Message { from, kind, .. }) = reply.map(|id| &record[*id]) {
        text = told!([text], "{text}, and {} replies with {kind}", "{text}，{} 回复的是 {kind}", record.name(*from));
    }
    let Some(message) = silent else { return reply.map(|_| text) };
    let to = record.name(message.to);
    let Some(arrival) = message.arrival_by(end) else {
        return Some(match message.lost_by.is_some_and(|fault| record.faults[fault].is_crash()) {
            true => told!([text], "{text}, but {to} is down", "{text}，但 {to} 已宕机"),
            false => told!([text], "{text}, but that does not reach {to}", "{text}，但它到不了 {to}"),
        });
    };
    let reason = outline.code.wordings(record, &[arrival.into()]).pop()?.conditions.pop();
    Some(because(told!([text], "{text}, but {to} ignores it", "{text}，但 {to} 不予理会"), reason))
}
