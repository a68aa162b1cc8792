//! Why a server or a client decides as it does, with the values that it compared. `lines.rs` says what it does.

use super::quorum::{Configuration, majority};
use super::{Index, Term};
use netsplit_common::narration::causes;
use netsplit_common::picture::mention;
use netsplit_sim::card::words;
use netsplit_sim::{Bilingual, NodeId, told};

/// The term and the index of a log's last entry.
type End = (Term, Index);

pub(super) fn old_term(theirs: Term, own: Term) -> Bilingual {
    told!("the message is from term {theirs}, and term {own} has begun", "消息来自任期 {theirs}，而任期 {own} 已经开始")
}

pub(super) fn new_term(own: Term) -> Bilingual {
    told!("its own term, {own}, was lower", "它自己的任期 {own} 更低")
}

pub(super) fn vote_forgotten() -> Bilingual {
    told!("with this bug its vote was only in memory, and is lost", "有这个缺陷时，它的投票只在内存中，已经丢失")
}

pub(super) fn voted(me: NodeId, voted_for: NodeId, term: Term) -> Bilingual {
    if voted_for == me {
        return told!("it has already voted for itself in term {term}", "它在任期 {term} 已投票给自己");
    }
    let other = mention(voted_for);
    told!("it has already voted for {other} in term {term}", "它在任期 {term} 已投票给 {other}")
}

/// The values that the election restriction compares: first the terms, and only then the lengths.
pub(super) fn logs(own: End, candidate: NodeId, theirs: End) -> Bilingual {
    let other = mention(candidate);
    match (own, theirs) {
        ((_, 0), (_, 0)) => told!("both logs are empty", "两个日志都是空的"),
        ((_, 0), _) => told!("its own log is empty", "它自己的日志是空的"),
        ((term, _), (_, 0)) => {
            told!("its log ends in term {term}, and {other}'s is empty", "它的日志止于任期 {term}，而 {other} 的是空的")
        }
        ((term, _), (their_term, _)) if term != their_term => told!(
            "its log ends in term {term}, and {other}'s in term {their_term}",
            "它的日志止于任期 {term}，而 {other} 的止于任期 {their_term}"
        ),
        ((term, index), (_, their_index)) if index == their_index => {
            told!("both logs end with entry {index} of term {term}", "两个日志都止于任期 {term} 的条目 {index}")
        }
        ((term, index), (_, their_index)) => told!(
            "both logs end in term {term}, its own at entry {index} and {other}'s at entry {their_index}",
            "两个日志都止于任期 {term}，它自己的到条目 {index}，{other} 的到条目 {their_index}"
        ),
    }
}

pub(super) fn may_vote(own: End, candidate: NodeId, theirs: End) -> Bilingual {
    let logs = logs(own, candidate, theirs);
    if theirs >= own {
        return logs;
    }
    told!([logs], "the bug skips the comparison, although {logs}", "缺陷跳过了日志比较，尽管{logs}")
}

pub(super) fn no_later_term(asked: Term, own: Term) -> Bilingual {
    told!(
        "the request is for term {asked}, and it is already in term {own}",
        "请求针对任期 {asked}，而它已在任期 {own}"
    )
}

/// How many votes a candidate has. During a change of members it needs two majorities.
pub(super) fn votes(configuration: &Configuration, has_voted: impl Fn(NodeId) -> bool) -> Bilingual {
    let count = |servers: &[NodeId]| servers.iter().filter(|server| has_voted(**server)).count();
    let (have, needed) = (count(&configuration.servers), majority(&configuration.servers));
    match &configuration.next {
        None => causes::count(have, needed, words("votes", "票")),
        Some(next) => told!(
            "it needs {needed} votes of the old servers and has {have}, and {} of the new ones and has {}",
            "旧服务器中需要 {needed} 票，已有 {have}；新服务器中需要 {} 票，已有 {}",
            majority(next),
            count(next)
        ),
    }
}

/// What a candidate does with an answer that leaves it without a majority.
pub(super) fn counts_vote(voter: NodeId, is_granted: bool) -> Bilingual {
    let voter = mention(voter);
    if is_granted {
        told!("counts the vote of {voter}", "计入 {voter} 的选票")
    } else {
        told!("gets no vote from {voter}", "没有得到 {voter} 的选票")
    }
}

pub(super) fn no_candidate(is_leader: bool, term: Term) -> Bilingual {
    if is_leader {
        told!("it already leads term {term}", "它已是任期 {term} 的领导者")
    } else {
        told!("it is no candidate in term {term}", "它不是任期 {term} 的候选人")
    }
}

pub(super) fn stays_outside() -> (Bilingual, Bilingual) {
    (
        told!("starts no election", "不发起选举"),
        told!("it is not one of the servers that vote", "它不是有投票权的服务器"),
    )
}

pub(super) fn no_pre_candidate() -> Bilingual {
    told!("it no longer asks whether it could win", "它已不再询问能否当选")
}

pub(super) fn no_leader(term: Term) -> Bilingual {
    told!("it does not lead term {term}", "它不是任期 {term} 的领导者")
}

pub(super) fn no_member(server: NodeId) -> Bilingual {
    told!("{} is no longer one of its followers", "{} 已不是它的跟随者", mention(server))
}

/// Why a server takes no command. `successor` is the target of a transfer.
pub(super) fn not_in_charge(successor: Option<NodeId>, leader: Option<NodeId>) -> Bilingual {
    match (successor.map(mention), leader.map(mention)) {
        (Some(to), _) => told!("it is transferring the leadership to {to}", "它正在把领导权移交给 {to}"),
        (None, Some(leader)) => {
            told!("it is not the leader, and names {leader}", "它不是领导者，并告知领导者是 {leader}")
        }
        (None, None) => told!("it is not the leader, and knows of none", "它不是领导者，也不知道谁是"),
    }
}

pub(super) fn conflict(index: Index, own: Term, leaders: Term) -> Bilingual {
    told!(
        "its entry {index} is from term {own}, and the leader's from term {leaders}",
        "它的条目 {index} 属于任期 {own}，而领导者的属于任期 {leaders}"
    )
}

pub(super) fn gap(prev: Index, last: Index) -> Bilingual {
    match last {
        0 => told!("they follow entry {prev}, and its log is empty", "这些条目接在条目 {prev} 之后，而它的日志是空的"),
        _ => told!(
            "they follow entry {prev}, and its log ends at entry {last}",
            "这些条目接在条目 {prev} 之后，而它的日志止于条目 {last}"
        ),
    }
}

pub(super) fn matches(prev: Index, term: Term) -> Bilingual {
    if prev == 0 {
        return told!("they begin at the start of the log", "这些条目从日志开头开始");
    }
    told!(
        "they follow entry {prev} of term {term}, which it has",
        "它的日志中已有前一个条目，即任期 {term} 的条目 {prev}"
    )
}

pub(super) fn nothing_new(leader: NodeId, entries: usize) -> (Bilingual, Bilingual) {
    let leader = mention(leader);
    let cause = match entries {
        0 => told!("the message has no entries", "消息中没有条目"),
        _ => told!("it already has all entries of the message", "消息中的条目它都已经有了"),
    };
    (told!("acknowledges {leader} as its leader", "确认 {leader} 是它的领导者"), cause)
}

pub(super) fn keeps_conflict(index: Index) -> (Bilingual, Bilingual) {
    (
        told!("keeps its conflicting entry {index}", "保留冲突的条目 {index}"),
        told!("the bug stops it from deleting entries", "缺陷使它不删除条目"),
    )
}

pub(super) fn committed_up_to(index: Index) -> Bilingual {
    told!("the log is committed up to entry {index}", "日志已提交到条目 {index}")
}

pub(super) fn stored_up_to(index: Index) -> Bilingual {
    match index {
        0 => told!("the answer covers no entry", "该响应不涉及任何条目"),
        _ => told!("the two logs match up to entry {index}", "两个日志到条目 {index} 为止一致"),
    }
}

pub(super) fn earlier_attempt() -> Bilingual {
    told!("it has already gone back in its log since that request", "那次请求之后，它已经退到日志中更早的位置")
}

/// On how many servers an entry is, and how many it needs.
pub(super) fn copies(configuration: &Configuration, index: Index, stored: impl Fn(NodeId) -> Index) -> Bilingual {
    let have = configuration.all().filter(|server| stored(*server) >= index).count();
    if configuration.is_joint() {
        return told!(
            "entry {index} is on {have} of the servers, and needs a majority of the old ones and of the new",
            "条目 {index} 已在 {have} 台服务器上，提交需要新旧服务器各自的多数"
        );
    }
    let (all, needed) = (configuration.servers.len(), majority(&configuration.servers));
    told!(
        "entry {index} is on {have} of {all} servers, and a commit needs {needed}",
        "条目 {index} 已在 {all} 台服务器中的 {have} 台上，提交需要 {needed} 台"
    )
}

/// Figure 8.
pub(super) fn older_entry(index: Index, term: Term, own: Term) -> Bilingual {
    told!(
        "entry {index} is on a majority but stays uncommitted, because it is from term {term}, not {own}",
        "条目 {index} 已在多数服务器上，但它属于任期 {term} 而非 {own}，所以还不能提交"
    )
}

pub(super) fn read_waits(has_committed: bool) -> (Bilingual, Bilingual) {
    let cause = if has_committed {
        told!("a majority must first confirm that it still leads", "须先由多数服务器确认它仍是领导者")
    } else {
        told!("no entry of its own term is committed yet", "它本任期还没有条目提交")
    };
    (told!("lets the read wait", "让读请求等待"), cause)
}

pub(super) fn asked_another(server: NodeId) -> Bilingual {
    told!("it has since asked {}", "它此后已改问 {}", mention(server))
}

pub(super) fn waits_for_timeout(server: NodeId) -> (Bilingual, Bilingual) {
    (
        told!("waits for its timeout before it asks again", "等到超时再重新询问"),
        told!("{} is not the leader, and knows of none", "{} 不是领导者，也不知道谁是", mention(server)),
    )
}

pub(super) fn redirected(leader: NodeId) -> Bilingual {
    told!("the answer names {} as the leader", "响应指出领导者是 {}", mention(leader))
}

pub(super) fn joint() -> Bilingual {
    told!(
        "in this joint configuration, decisions need a majority of the old servers and a majority of the new",
        "在这个联合配置中，决定需要旧服务器的多数派和新服务器的多数派"
    )
}
