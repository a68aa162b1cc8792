//! What searches know of English and Chinese: word forms, synonyms, and words that add nothing to a term.
//! The gallery's search (`questions`) uses them.

pub(crate) mod words;

use std::str::Split;

/// Words that surround a term, as in "the Raft algorithm". They count only if nothing else was typed.
pub(crate) const FILLERS: &str = "a algorithm an and are based do does example explain explained for how in is mechanism model of on \
    pattern problem protocol the theorem theory to tutorial versus vs what why with work \
    为什么 什么是 是什么 分布式 怎么样 算法 协议 理论 定理 原理 机制 问题 模型 模式 策略 方案 系统 架构 特性 实现 设计 \
    过程 流程 详解 示例 例子 演示 区别 如何 怎么 怎样 什么 的 与 和";

/// Each phrase of `table.txt`, with what the gallery's texts say for it.
pub(crate) fn synonyms() -> impl Iterator<Item = (&'static str, Split<'static, char>)> {
    let rows = include_str!("table.txt").lines().filter(|line| !line.starts_with('#'));
    let rows = rows.filter_map(|row| row.split_once('='));
    rows.flat_map(|(said, meant)| said.split(',').map(|said| (said, meant.split(','))))
}
