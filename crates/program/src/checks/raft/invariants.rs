//! Raft's rules, from Figures 2 and 3 of Ongaro, Ousterhout: In Search of an Understandable Consensus Algorithm (2014).

use crate::checks::breach::invariant;
use crate::shown::{COMMITTED, LOG, ROLE, TERM, VOTED_FOR};
use netsplit_common::Invariant;

pub(super) const SHOWS: Invariant = invariant(
    "shows-state",
    "Every node shows the state that the rules are about.",
    "每个节点都显示规则所涉及的状态。",
);
pub(super) const TERMS: Invariant =
    invariant("terms-never-fall", "A node never goes back to an earlier term.", "节点不会回到更早的任期。");
pub(super) const ONE_VOTE: Invariant =
    invariant("one-vote-per-term", "A node keeps its vote until the term ends.", "节点在任期结束前不会改变投票。");
pub(super) const VOTED_IN: Invariant = invariant(
    "majority-of-votes",
    "A node leads a term only with the votes of a majority in that term.",
    "节点只有在某个任期得到多数选票，才能成为该任期的领导者。",
);
pub(super) const RESTART: Invariant = invariant(
    "restart-keeps-state",
    "A restart keeps what the node has promised to others.",
    "重启后，节点向其他节点承诺过的状态仍然保留。",
);
pub(super) const MATCHING: Invariant = invariant(
    "logs-match",
    "Logs that share an entry are the same up to it, and entries come only from the leader of the node's term.",
    "含有同一条目的日志在该条目之前完全相同，且条目只来自节点当前任期的领导者。",
);
pub(super) const KEEPS: Invariant = invariant(
    "keeps-entries",
    "A node removes no entry that its leader has, and none that is committed.",
    "节点不会删除领导者拥有的条目，也不会删除已提交的条目。",
);
pub(super) const COMPLETE: Invariant = invariant(
    "leader-completeness",
    "A leader has every committed entry, and no node votes for a log that is behind its own.",
    "领导者拥有全部已提交的条目，节点不会投票给日志落后于自己的候选人。",
);
pub(super) const OWN_TERM: Invariant = invariant(
    "commits-in-own-term",
    "A leader counts copies only for entries of its own term.",
    "领导者只对本任期的条目按副本数提交。",
);
pub(super) const ON_MAJORITY: Invariant =
    invariant("committed-on-majority", "A majority has every committed entry.", "每个已提交的条目都在多数节点上。");
pub(super) const ANSWERS: Invariant = invariant(
    "answers-after-commit",
    "A write is acknowledged only once it is committed.",
    "写入只有在提交之后才会得到确认。",
);

pub const OF_VOTES: [Invariant; 5] = [SHOWS, TERMS, ONE_VOTE, VOTED_IN, RESTART];
pub const OF_LOGS: [Invariant; 6] = [MATCHING, KEEPS, COMPLETE, OWN_TERM, ON_MAJORITY, ANSWERS];

/// The fields of the shown state that one of these rules is about.
pub fn checked_fields(invariant: &str) -> &'static [&'static str] {
    let all: [(&[Invariant], &'static [&'static str]); 6] = [
        (&[RESTART], &[TERM, VOTED_FOR]),
        (&[TERMS], &[TERM]),
        (&[ONE_VOTE], &[VOTED_FOR]),
        (&[VOTED_IN], &[ROLE, VOTED_FOR]),
        (&[MATCHING, KEEPS, COMPLETE], &[LOG]),
        (&[OWN_TERM, ON_MAJORITY], &[COMMITTED]),
    ];
    all.iter().find(|(rules, _)| rules.iter().any(|rule| rule.name == invariant)).map_or(&[], |(_, fields)| fields)
}
