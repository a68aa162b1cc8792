//! What can make a scenario unplayable. Each message says what is wrong and what to write instead.

use netsplit_protocols::Impossible;
use netsplit_sim::{Bilingual, Localise, Span, Time, told};
use netsplit_text::words::{Misspelt, bilingual_list};

/// What is wrong at a place of a scenario: what was given, and what would be accepted.
#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
#[error("{}", self.localise().en)]
#[allow(missing_docs)] // The messages below say what the fields are.
#[rustfmt::skip] // One line for each variant.
pub enum Problem {
    NoProtocol(Misspelt),

    // --- size limits ---
    Entries { count: usize, most: usize },
    Timeline { count: u64, most: usize },
    HeavyTimeline { most: u64 },
    Links { count: usize, most: usize },
    Groups { count: usize, most: usize },
    Operations { count: u64, most: u64 },
    Places { count: usize, most: u16 },
    NoLink { bytes: usize, branches: usize },
    LongText { most: usize },
    LargeValue { most: usize },

    // --- times ---
    NoLength,
    NoPace,
    TooLong(Span),
    Zero,
    Backwards(Span, Span),
    AfterEnd { at: Time, end: Time },
    Drift { given: i32, most: i32 },

    // --- nodes and links ---
    NoPart { protocol: &'static str, part: Misspelt },
    TooFew { count: u16, least: u16, part: &'static str },
    Nodes { count: u32, most: u16 },
    NoNode { number: u16, count: u32 },
    NoRole(Misspelt),
    Degree { given: u16, most: u16 },
    LinkTwice,
    LinkToItself,
    LinkToNobody,
    Parts { protocol: &'static str, count: usize },
    TwoSides,

    // --- workloads and expectations ---
    NoBug { protocol: &'static str, bug: Misspelt },
    NoOperation { protocol: &'static str, op: Misspelt },
    NotAnOperation { protocol: &'static str, ops: Vec<&'static str> },
    NothingToAsk,
    Keys { given: u32, most: u32 },
    Skew(u64),
    NoInvariant { protocol: &'static str, invariant: Misspelt },
    LeastIsMore { least: u16, most: u16 },

    // --- what the protocol refuses ---
    /// Holds the parser's own message, which is in English.
    Unreadable(String),
    Impossible(Impossible),
    Misunderstood { protocol: &'static str, error: String },

    // --- links and branches ---
    NoModel(u8),
    NotAValue(String),
    BranchOrder,
    BranchRoots,
    BranchParent(u32),
    BranchLength(u32),
    NoBranch(u32),

    /// An imported log accepts no interventions.
    IsLog,
}

impl Localise for Problem {
    fn localise(&self) -> Bilingual {
        match self {
            Problem::NoProtocol(name) => {
                let name = name.localise();
                told!([name], "unknown protocol {name}", "未知的协议 {name}")
            }

            Problem::Entries { count, most } => told!(
                "this list has {count} entries: shorten it to at most {most}",
                "此列表有 {count} 项：请减少到 {most} 项以内"
            ),
            Problem::Timeline { count, most } => told!(
                "this entry brings the timeline to {count} entries, but the limit is {most}: remove entries or lower `times`",
                "加上这一项，时间线共有 {count} 项，而上限是 {most} 项：请删去一些项，或减小 `times`"
            ),
            Problem::HeavyTimeline { most } => told!(
                "this entry brings the timeline's size above the limit of {most}. A short request counts about 50, and a partition 1 for each node. Have fewer, or send requests from a [[workload]]",
                "加上这一项，时间线的大小超过了上限 {most}。一个简短的请求约计 50，分区中每个节点计 1。请减少数量，或改用 [[workload]] 发送请求"
            ),
            Problem::Links { count, most } => told!(
                "{count} links have their own settings, but the limit is {most}: remove some [[network.link]] entries",
                "{count} 条链路有单独的设置，而上限是 {most} 条：请删去一些 [[network.link]]"
            ),
            Problem::Groups { count, most } => told!(
                "this partition has {count} groups: use at most {most}",
                "此分区有 {count} 组：请减少到 {most} 组以内"
            ),
            Problem::Operations { count, most } => told!(
                "the workloads have {count} operations in total, but the limit is {most}: send them less often or stop earlier",
                "负载共有 {count} 个操作，而上限是 {most} 个：请降低频率，或提前结束"
            ),
            Problem::NoLink { bytes, branches } => told!(
                "this run is too large for a link, which holds at most {bytes} bytes and {branches} branches: pass on its \
                 scenario file instead",
                "这次运行太大，无法放入链接（最多 {bytes} 字节、{branches} 个分支）：请改用它的场景文件"
            ),
            Problem::Places { count, most } => told!(
                "the link stores positions for {count} nodes, but a run has at most {most} nodes",
                "链接保存了 {count} 个节点的位置，但一次运行最多有 {most} 个节点"
            ),
            Problem::LongText { most } => told!(
                "this text is too long: shorten it to at most {most} characters",
                "文本太长：请缩短到 {most} 个字符以内"
            ),
            Problem::LargeValue { most } => told!(
                "this value is too large: reduce it to at most {most} items and characters in total",
                "值太大：请将其中的项数与字符数之和减少到 {most} 以内"
            ),

            Problem::NoLength => told!(
                "the run must last longer than 0s: write a duration such as \"3s\"",
                "运行的时长必须大于 0s：请写时长，如 \"3s\""
            ),
            Problem::NoPace => told!(
                "playback cannot advance at a pace of 0s: write a duration such as \"50ms\"",
                "播放速度为 0s 时时间不会前进：请写时长，如 \"50ms\""
            ),
            Problem::TooLong(span) => {
                told!("{span} is too long: write at most 3600s (one hour)", "{span} 太长：最多可写 3600s（一小时）")
            }
            Problem::Zero => told!(
                "this duration must be longer than 0s: write one such as \"50ms\"",
                "此时长必须大于 0s：请写如 \"50ms\" 的时长"
            ),
            Problem::Backwards(from, to) => told!(
                "the minimum ({from}) must not be greater than the maximum ({to}): swap them",
                "最小值（{from}）不能大于最大值（{to}）：请交换两者"
            ),
            Problem::AfterEnd { at, end } => told!(
                "{at} is after the end of the run ({end}): write an earlier time, or raise `until`",
                "{at} 在运行结束（{end}）之后：请写更早的时间，或增大 `until`"
            ),
            Problem::Drift { given, most } => told!(
                "the clock drift {given}ppm is out of range: write a value between -{most}ppm and {most}ppm",
                "时钟漂移 {given}ppm 超出范围：请写 -{most}ppm 到 {most}ppm 之间的值"
            ),

            Problem::NoPart { protocol, part } => {
                let part = part.localise();
                told!([part], "{protocol} has no part called {part}", "{protocol} 没有这类节点：{part}")
            }
            Problem::TooFew { count, least, part } => told!(
                "too few {part} nodes ({count}): use at least {least}",
                "{part} 节点太少（{count} 个）：至少要有 {least} 个"
            ),
            Problem::Nodes { count, most } => told!(
                "the scenario has {count} nodes: use between 1 and {most}",
                "场景有 {count} 个节点：节点数须在 1 到 {most} 之间"
            ),
            Problem::NoNode { number, count } => told!(
                "node number {number} does not exist: the scenario has {count} nodes, numbered from 0",
                "编号为 {number} 的节点不存在：场景有 {count} 个节点，从 0 开始编号"
            ),
            Problem::NoRole(name) => {
                let name = name.localise();
                told!([name], "unknown role {name}", "未知的角色 {name}")
            }
            Problem::Degree { given, most } => told!(
                "a random topology cannot have {given} links per node: write a number between 1 and {most}",
                "随机拓扑中每个节点不能有 {given} 条链路：请写 1 到 {most} 之间的数"
            ),
            Problem::LinkTwice => told!(
                "an earlier entry has the same `from` and `to`: merge the two entries",
                "前面已有 `from` 和 `to` 相同的一项：请合并这两项"
            ),
            Problem::LinkToItself => told!(
                "a link cannot connect a node to itself: name two different nodes",
                "链路不能连接节点自身：请写两个不同的节点"
            ),
            Problem::LinkToNobody => told!(
                "a link must connect two different nodes that exist in the scenario",
                "链路必须连接场景中两个不同的现有节点"
            ),
            Problem::Parts { protocol, count } => told!(
                "this part does not exist: choose one of the {count} parts of {protocol}",
                "这类节点不存在：请从 {protocol} 的 {count} 类节点中选择"
            ),
            Problem::TwoSides => told!(
                "a node appears twice in this partition: put each node in one group only",
                "有节点在此分区中出现了两次：每个节点只能属于一组"
            ),

            Problem::NoBug { protocol, bug } => {
                let bug = bug.localise();
                told!([bug], "{protocol} has no bug called {bug}", "{protocol} 没有这个错误：{bug}")
            }
            Problem::NoOperation { protocol, op } => {
                let op = op.localise();
                told!([op], "{protocol} has no operation called {op}", "{protocol} 没有这个操作：{op}")
            }
            Problem::NotAnOperation { protocol, ops } => {
                let example = ops.first().unwrap_or(&"name");
                let known = bilingual_list(ops.iter().copied());
                told!(
                    [known],
                    "this is not an operation: write a name with its fields, like {{ {example} = {{ … }} }}; \
                 the operations of {protocol} are: {known}",
                    "这不是操作：请写名称及其字段，如 {{ {example} = {{ … }} }}；{protocol} 的操作有：{known}"
                )
            }
            Problem::NothingToAsk => told!(
                "the workload has no operations: add at least one to `ops` or `mix`",
                "负载没有任何操作：请在 `ops` 或 `mix` 中至少写一个"
            ),
            Problem::Keys { given, most } => told!(
                "a workload cannot have {given} keys: write a number between 1 and {most}",
                "负载不能有 {given} 个键：请写 1 到 {most} 之间的数"
            ),
            Problem::Skew(given) => told!(
                "a skew of {given} is not supported: write 0, 50, 100, 150 or 200",
                "不支持偏斜度 {given}：请写 0、50、100、150 或 200"
            ),
            Problem::NoInvariant { protocol, invariant } => {
                let invariant = invariant.localise();
                told!(
                    [invariant],
                    "{protocol} has no invariant called {invariant}",
                    "{protocol} 没有这条不变式：{invariant}"
                )
            }
            Problem::LeastIsMore { least, most } => told!(
                "`least` ({least}) must not be greater than `most` ({most})",
                "`least`（{least}）不能大于 `most`（{most}）"
            ),

            Problem::Unreadable(error) => told!("{error}", "无法读取：{error}"),
            Problem::Impossible(impossible) => impossible.localise(),
            Problem::Misunderstood { protocol, error } => {
                told!("this operation is not valid for {protocol}: {error}", "此操作对 {protocol} 无效：{error}")
            }

            Problem::NoModel(number) => told!(
                "the link names an unknown consistency model (number {number}): open it with the latest Netsplit",
                "链接使用了未知的一致性模型（编号 {number}）：请用最新的 Netsplit 打开"
            ),
            Problem::NotAValue(error) => {
                told!("the link contains an invalid value: {error}", "链接包含无效的值：{error}")
            }
            Problem::BranchOrder => told!(
                "branches must be numbered in increasing order, with no number used twice",
                "分支须按递增顺序编号，且编号不能重复"
            ),
            Problem::BranchRoots => told!("exactly one branch must have no parent", "必须恰有一个分支没有父分支"),
            Problem::BranchParent(number) => told!(
                "the parent of branch {number} must be an earlier branch",
                "分支 {number} 的父分支必须是更早的分支"
            ),
            Problem::BranchLength(number) => told!(
                "branch {number} inherits more interventions than it has, or its name is too long",
                "分支 {number} 继承的干预多于它拥有的干预，或其名称太长"
            ),
            Problem::NoBranch(number) => told!("branch {number} does not exist", "分支 {number} 不存在"),

            Problem::IsLog => told!(
                "this is the log of a real system: you can inspect it, but you cannot intervene",
                "这是真实系统的日志：可以查看，但不能干预"
            ),
        }
    }
}
