//! Words Raft's messages as a sentence about them would: a vote, a heartbeat, a range of entries. Their types do not say that.

use crate::picture::{content, recording};
use netsplit_protocols::raft::Raft;
use netsplit_run::Session;
use netsplit_run::state::tree;
use netsplit_sim::card::{Content, Item, words};
use netsplit_sim::{MsgId, World, told};

/// Of more entries, only the indexes are told.
const MOST_ENTRIES: u64 = 2;

/// A message's name, and then what it says. Nothing if it is not Raft's, or if its type and content say it well.
///
/// If a text `names_type`, the message keeps that name, and an `AppendEntries` has its consistency check.
pub fn raft_message(session: &dyn Session, id: MsgId, names_type: bool) -> Option<(Item, Vec<Item>)> {
    let recording = recording(session).filter(|it| it.world().typed().is_some_and(|it| it.is::<World<Raft>>()))?;
    let row = session.trace().message(id).filter(|_| !session.trace().is_lie(id))?;
    let mut found = None;
    recording.contents(row.cause.0..row.cause.0 + 1, &mut |sent, message, _| {
        if sent.id == id {
            found = Some((tree(message.body, session.names()), content(session, message)));
        }
    });
    let (body, Content { mut items, agrees, .. }) = found?;
    let body = &body[row.tag.name];
    let name = match (row.tag.name, agrees) {
        ("AppendEntries", _) => {
            let (before, count) = (body["prevLogIndex"].as_u64()?, body["entries"].as_array()?.len() as u64);
            if count > MOST_ENTRIES {
                let (first, last) = (before.saturating_add(1), before.saturating_add(count));
                items = vec![Item::word(told!("{first} to {last}", "第 {first} 至 {last} 条"))];
            }
            if names_type && before > 0 {
                let term = body["prevLogTerm"].as_u64()?;
                items.truncate(count as usize);
                items.push(Item::note(told!(
                    "after entry {before} of term {term}",
                    "在任期 {term} 的条目 {before} 之后"
                )));
            }
            if count == 0 && !names_type {
                Item::word(words("Heartbeat", "心跳"))
            } else {
                Item::number("Append entries")
            }
        }
        ("InstallSnapshot", _) => {
            items.truncate(1);
            Item::number("Install snapshot")
        }
        _ if names_type => return None,
        ("RequestVote" | "RequestPreVote", _) => {
            // The picture has the candidate's log.
            items.truncate(1);
            Item::number(if row.tag.name == "RequestVote" { "Request vote" } else { "Request pre-vote" })
        }
        ("RequestVoteReply", Some(true)) => Item::yes(words("vote", "投票")),
        ("RequestPreVoteReply", Some(true)) => Item::yes(words("pre-vote", "预投票")),
        ("AppendEntriesReply", Some(true)) => Item::yes(words("acknowledged", "确认")),
        (_, Some(false)) => Item::refusal(words("refused", "拒绝")),
        _ => return None,
    };
    Some((name, items))
}
