//! The main steps of Raft, in words that need no introduction.

use netsplit_protocols::raft::Line;
use netsplit_protocols::{About, Words, words};

const ASKS: Words = words(
    "{node} hears from no leader, so it asks the others for votes",
    "{node} 听不到领导者的消息，于是请其他服务器投票",
);
const SAFE: Words = words(
    "A majority has stored the write, so {node} answers “ok”",
    "多数服务器已存下这次写入，于是 {node} 返回“成功”",
);

const SENTENCES: [(Line, Words); 10] = [
    (Line::NoLeaderHeard, ASKS),
    (Line::ElectionTimedOut, ASKS),
    (Line::VoteGranted, words("{node} votes for {from}", "{node} 投票给 {from}")),
    (
        Line::WinElection,
        words("{node} has the votes of a majority: it is the leader", "{node} 获得多数选票，成为领导者"),
    ),
    (Line::AppendCommand, words("{node} copies the write to the other servers", "{node} 把这次写入复制给其他服务器")),
    (Line::AppendNew, words("{node} stores a copy of the write", "{node} 存下这次写入的副本")),
    (Line::Commit, SAFE),
    (Line::Respond, SAFE),
    (
        Line::FollowCommit,
        words("{node} learns from {from} that the write is safe", "{node} 从 {from} 得知这次写入已经安全"),
    ),
    (Line::Restart, words("{node} starts with what its disk has kept", "{node} 带着磁盘上保留的内容启动")),
];

/// The sentence for a line of the pseudo-code, by its number, if it is a main step.
pub fn sentence(about: &About, line: u16) -> Option<Words> {
    let known = SENTENCES.iter().filter(|_| about.name == "raft").find(|(known, _)| u16::from(*known) == line);
    known.map(|(_, sentence)| *sentence)
}
