//! Words the messages of Raft and Multi-Paxos as a sentence about them would: a vote, a heartbeat, a range of entries.
//! Their types do not say that.

use crate::picture::{content, recording};
use netsplit_protocols::multi_paxos::MultiPaxos;
use netsplit_protocols::raft::Raft;
use netsplit_run::Session;
use netsplit_run::state::tree;
use netsplit_sim::card::{Content, Item, words};
use netsplit_sim::trace::What;
use netsplit_sim::{MsgId, World, told};
use serde_json::Value;

/// Of more entries, only the indexes are told.
const MOST_ENTRIES: u64 = 2;

/// A message's name, and then what it says.
type Worded = (Item, Vec<Item>);

/// A message that was sent.
struct Sent {
    kind: &'static str,
    body: Value,
    content: Content,
    /// The message whose arrival has caused it.
    cause: Option<MsgId>,
}

/// Nothing if the message is of another protocol, or if its type and content say it well.
///
/// If a text `names_type`, the message keeps that name, and an `AppendEntries` has its consistency check.
pub fn log_message(session: &dyn Session, id: MsgId, names_type: bool) -> Option<Worded> {
    let world = recording(session)?.world().typed()?;
    let is_raft = world.is::<World<Raft>>();
    if !is_raft && !world.is::<World<MultiPaxos>>() || session.trace().is_lie(id) {
        return None;
    }
    let message = sent(session, id)?;
    match message.kind {
        "AppendEntries" => append_entries(session, message, names_type),
        _ if names_type => None,
        _ if is_raft => raft(session, message),
        _ => multi_paxos(message),
    }
}

fn sent(session: &dyn Session, id: MsgId) -> Option<Sent> {
    let row = session.trace().message(id)?;
    let cause = if let What::Deliver(cause) = session.trace().event(row.cause)?.what { Some(cause) } else { None };
    let mut found = None;
    recording(session)?.contents(row.cause.0..row.cause.0 + 1, &mut |sent, message, _| {
        if sent.id == id {
            let body = tree(message.body, session.names())[row.tag.name].clone();
            found = Some(Sent { kind: row.tag.name, body, content: content(session, message), cause });
        }
    });
    found
}

fn append_entries(session: &dyn Session, message: Sent, names_type: bool) -> Option<Worded> {
    let Sent { body, content: Content { mut items, .. }, cause, .. } = message;
    let (before, count) = (body["prevLogIndex"].as_u64()?, body["entries"].as_array()?.len() as u64);
    if count == 0 && !names_type {
        if cause.and_then(|id| session.trace().message(id)).is_some_and(|row| row.tag.name == "ClientQuery") {
            return Some((Item::word(words("Still the leader?", "仍是领导者吗？")), Vec::new()));
        }
        if body["leaderCommit"] == 0 {
            items.truncate(1);
        }
        return Some((Item::word(words("Heartbeat", "心跳")), items));
    }
    if count > MOST_ENTRIES {
        let (first, last) = (before.saturating_add(1), before.saturating_add(count));
        items = vec![Item::word(told!("{first} to {last}", "第 {first} 至 {last} 条"))];
    }
    if names_type && before > 0 {
        let term = body["prevLogTerm"].as_u64()?;
        items.truncate(count as usize);
        items.push(Item::note(told!("after entry {before} of term {term}", "在任期 {term} 的条目 {before} 之后")));
    }
    Some((Item::number("Append entries"), items))
}

fn raft(session: &dyn Session, message: Sent) -> Option<Worded> {
    let Content { mut items, agrees, .. } = message.content;
    // The picture has the candidate's log, and the data of a snapshot.
    items.truncate(1);
    let name = match (message.kind, agrees) {
        ("InstallSnapshot", _) => Item::number("Install snapshot"),
        ("RequestVote", _) => Item::number("Request vote"),
        ("RequestPreVote", _) => Item::number("Request pre-vote"),
        ("RequestVoteReply", Some(true)) => Item::yes(words("vote", "投票")),
        ("RequestPreVoteReply", Some(true)) => return Some((Item::yes(words("pre-vote", "预投票")), Vec::new())),
        ("AppendEntriesReply", Some(true)) => {
            if sent(session, message.cause?)?.content.is_heartbeat {
                return Some((Item::yes(words("confirms", "确认")), Vec::new()));
            }
            Item::yes(words("stored", "已存储"))
        }
        // After a number, a bare value would read as another one.
        ("Response", None) if matches!(items[..], [Item::Value(_)]) => Item::number("Response"),
        ("RequestVoteReply" | "RequestPreVoteReply" | "AppendEntriesReply", Some(false)) => {
            Item::refusal(words("refused", "拒绝"))
        }
        _ => return None,
    };
    Some((name, items))
}

fn multi_paxos(message: Sent) -> Option<Worded> {
    let Content { mut items, agrees, .. } = message.content;
    let has_more = items.len() > 1;
    items.truncate(1);
    let name = match (message.kind, agrees) {
        ("p1b", Some(true)) => {
            if has_more {
                items.push(Item::note(words("with its log", "附带日志")));
            }
            Item::yes(words("adopted", "已采用"))
        }
        ("p2b", Some(true)) => Item::yes(words("accepted", "已接受")),
        ("alive", _) => {
            items.insert(0, Item::note(words("ballot", "提案")));
            Item::word(words("Heartbeat", "心跳"))
        }
        _ => return None,
    };
    Some((name, items))
}
