//! Reads and writes ShiViz logs (Beschastnikh, Wang, Brun, Ernst: "Debugging Distributed Systems", CACM 2016): any text
//! in which a regular expression finds events, each with a host and a vector clock.
//!
//! A log that ShiViz accepts with a parser has the same meaning here. The order of events comes from the clocks alone.

mod bad_pattern;
mod clock;
mod govector;
mod graph;
mod header;
mod layout;
mod marks;
mod read;
mod remarks;
mod write;

pub use graph::Disorder;
pub use header::{Header, header};
pub use marks::Mark;
pub use read::{Parser, read, read_file, read_log, read_marked};
pub use remarks::Remark;
pub use write::write;

use crate::pattern::{BadPattern, TooLong};
use netsplit_sim::{NodeId, Trace};
use netsplit_text::{Bilingual, Localise, told};

/// ShiViz's own parser, for logs that come with no other.
pub const USUAL_PARSER: &str = r"(?<event>.*)\n(?<host>\S*) (?<clock>{.*})";

/// The parser for logs that say what happened on the line after the clock, as those of GoVector do.
pub const CLOCK_FIRST: &str = r"(?<host>\S*) (?<clock>{.*})\n(?<event>.*)";

/// A log as it was read.
#[derive(Clone, Debug)]
pub struct Log {
    /// Its executions.
    pub executions: Vec<Execution>,
    /// What was left out or guessed.
    pub remarks: Vec<Remark>,
}

/// One execution of a log: a run of a system somewhere else.
#[derive(Clone, Debug)]
pub struct Execution {
    /// What the delimiter before it calls it; may be empty.
    pub name: String,
    /// The hosts, in the order of their first lines. A host's place is its node in the trace.
    pub hosts: Vec<String>,
    /// What the parser's groups besides clock and event are called.
    pub fields: Vec<String>,
    /// The events in causal order, by Lamport time and then as the log has them. An event's place is its number in the trace.
    pub events: Vec<Event>,
    /// Happens-before. Its messages are the edges that ShiViz draws: of all that an event was the first of its host to know
    /// of, only what none of the others knew. Its times are Lamport's, a millisecond each.
    pub trace: Trace,
    /// The lines of events whose clock is behind that of an event before it at its host, which ShiViz does not mind. Their
    /// order is taken from what they do know, and from their host.
    pub forgetful: Vec<u32>,
    /// Events whose clocks contradict others, or before which lines are missing, in the order of events. What the log does
    /// not have is not drawn. Only [`read_marked`] takes a log that is not whole.
    pub marks: Vec<Mark>,
}

/// One event of a log.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Event {
    /// Where.
    pub host: NodeId,
    /// How many events there had been at its host, itself included.
    pub own: u32,
    /// The line of the file where it begins, from 1.
    pub line: u32,
    /// What happened.
    pub text: String,
    /// The other groups, as [`Execution::fields`] names them; nothing where a group took no part.
    pub fields: Vec<Option<String>>,
}

impl Execution {
    /// How many causal edges there are between hosts, reduced transitively.
    pub fn edges(&self) -> u32 {
        self.trace.sent()
    }
}

/// Hosts that one execution may have.
pub const MOST_HOSTS: usize = 10_000;
/// Events that one execution may have.
pub const MOST_EVENTS: usize = netsplit_run::LONGEST_RUN as usize;

/// Why a log cannot be read.
#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
#[error("{}", self.localise().en)]
pub enum LogError {
    /// The parser is no regular expression.
    Parser(String, BadPattern),
    /// The delimiter is no regular expression.
    Delimiter(String, BadPattern),
    /// The parser lacks a group.
    NoGroup {
        /// The parser.
        parser: String,
        /// The group's name.
        group: &'static str,
    },
    /// It would take too long to find the events.
    TooLong {
        /// Where.
        line: u32,
        /// How the search ended.
        what: TooLong,
    },
    /// Nothing in the text fits the parser.
    NoEvents {
        /// Where the execution begins.
        line: u32,
        /// The execution's name.
        execution: String,
        /// The parser.
        parser: String,
    },
    /// There are no clocks at all.
    NoClocks {
        /// Where the execution begins.
        line: u32,
    },
    /// Two executions have one name.
    NameTwice {
        /// Where the second begins.
        line: u32,
        /// The name.
        name: String,
    },
    /// What should be a clock is none.
    Clock {
        /// Where.
        line: u32,
        /// The beginning of what is there.
        found: String,
        /// What is the matter.
        why: String,
    },
    /// A clock lacks its own host.
    NoOwnEntry {
        /// Where.
        line: u32,
        /// The host.
        host: String,
        /// The beginning of the clock.
        clock: String,
    },
    /// The clocks do not fit each other.
    Disorder(#[from] Disorder),
    /// There is more than can be shown.
    TooMany {
        /// Where the limit is passed.
        line: u32,
        /// Of what.
        what: &'static str,
        /// How many there may be.
        most: usize,
    },
}

impl Localise for LogError {
    fn localise(&self) -> Bilingual {
        match self {
            LogError::Parser(parser, error) => {
                let error = error.localise();
                told!(
                    [error],
                    "the parser {parser:?} is no regular expression: {error}",
                    "解析式 {parser:?} 不是正则表达式：{error}"
                )
            }
            LogError::Delimiter(delimiter, error) => {
                let error = error.localise();
                told!(
                    [error],
                    "the delimiter {delimiter:?} is no regular expression: {error}",
                    "分隔式 {delimiter:?} 不是正则表达式：{error}"
                )
            }
            LogError::NoGroup { parser, group } => told!(
                "the parser {parser:?} has no group (?<{group}>...): it must have the groups event, host and clock",
                "解析式 {parser:?} 没有组 (?<{group}>...)：须有 event、host 和 clock 三个组"
            ),
            LogError::TooLong { line, what } => {
                told!("line {line}: {what}", "第 {line} 行：用这个解析式查找事件耗时太长")
            }
            LogError::NoEvents { line, execution, parser } => told!(
                "line {line}: the parser {parser:?} finds no event in the execution {execution:?} that begins here",
                "第 {line} 行：解析式 {parser:?} 在由此开始的执行 {execution:?} 中找不到事件"
            ),
            LogError::NoClocks { line } => told!(
                "line {line}: this log has no vector clocks, which say what each event can have known of. Expected are \
                 two lines for each event: what happened, and its host with its clock, such as `b {{\"a\":2, \"b\":1}}`. \
                 Libraries write them: GoVector for Go, JVector for Java, CppVector for C++",
                "第 {line} 行：此日志没有向量时钟，因此无法得知每个事件可能知道什么。每个事件应有两行：发生了什么，\
                 以及主机和它的时钟，如 `b {{\"a\":2, \"b\":1}}`。可由库写出：Go 用 GoVector，Java 用 JVector，\
                 C++ 用 CppVector"
            ),
            LogError::NameTwice { line, name } => told!(
                "line {line}: there is an execution called {name:?} before; executions must have names of their own",
                "第 {line} 行：前面已有名为 {name:?} 的执行；执行的名称不能重复"
            ),
            LogError::Clock { line, found, why } => told!(
                "line {line}: {found:?} is no vector clock: {why}; expected is {{\"host\": 1, ...}}",
                "第 {line} 行：{found:?} 不是向量时钟；应写作 {{\"host\": 1, ...}}"
            ),
            LogError::NoOwnEntry { line, host, clock } => told!(
                "line {line}: the clock {clock} of an event at host {host:?} has no entry for that host",
                "第 {line} 行：主机 {host:?} 的事件的时钟 {clock} 中没有该主机的项"
            ),
            LogError::Disorder(disorder) => disorder.localise(),
            LogError::TooMany { line, what, most } => told!(
                "line {line}: more than {most} {what} in one execution are too many",
                "第 {line} 行：一个执行中的数量超过 {most}，太多了"
            ),
        }
    }
}

impl LogError {
    /// The line that it is about, from 1.
    pub fn line(&self) -> Option<u32> {
        match self {
            LogError::Parser(..) | LogError::Delimiter(..) | LogError::NoGroup { .. } => None,
            LogError::TooLong { line, .. }
            | LogError::NoEvents { line, .. }
            | LogError::NoClocks { line }
            | LogError::NameTwice { line, .. }
            | LogError::Clock { line, .. }
            | LogError::NoOwnEntry { line, .. }
            | LogError::TooMany { line, .. }
            | LogError::Disorder(
                Disorder::Start { line, .. }
                | Disorder::Step { line, .. }
                | Disorder::UnknownHost { line, .. }
                | Disorder::Beyond { line, .. }
                | Disorder::Circle { other: line, .. },
            ) => Some(*line),
        }
    }
}
