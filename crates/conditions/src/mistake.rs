//! Errors in a condition, with their positions.

use netsplit_text::words::quoted;
use netsplit_text::{Bilingual, Localise, told};
use std::fmt;

/// What is wrong, where, and what would be accepted there.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Mistake {
    /// How many characters stand before it...
    pub at: usize,
    /// ...and how many are wrong; at least one.
    pub length: usize,
    /// What is wrong with them, and what would be right...
    pub slip: Slip,
    /// ...in English.
    pub what: String,
}

/// What can be wrong with a condition.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Slip {
    /// It has so many bytes, and may have so many.
    TooLong(usize, usize),
    /// More conditions than this stand in each other.
    TooDeep(usize),
    /// The language has no such character.
    Character(char),
    /// It begins like a number and is neither a whole number nor a time.
    Number(String),
    /// A text has no closing quote.
    OpenText,
    /// What follows `#` is no number.
    EventNumber,
    /// A field is named, and no node that has it.
    WhoseField,
    /// The run has no event of this number; it has so many.
    NoEvent(u32, u32),
    /// The pseudo-code has no such line; it has so many.
    NoLine(usize),
    /// The condition ends where something must follow.
    Missing(Expected),
    /// Something else must stand here.
    Misplaced(String, Expected),
    /// Nothing in this run has the name.
    Unknown {
        /// What was written.
        given: String,
        /// What it should name.
        kind: Named,
        /// The name that was probably meant.
        meant: Option<String>,
        /// The names there are, as many as one reads.
        known: Vec<String>,
    },
}

/// What can stand at a place of a condition.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Expected {
    /// `and`, `or`, or the end.
    Conjunction,
    /// This sign.
    Sign(&'static str),
    /// A sign or word that compares.
    Relation,
    /// Something that can be compared.
    Operand,
    /// Any name.
    Name,
    /// The name of a field.
    FieldName,
    /// A whole number or a name.
    Index,
    /// The number of an event.
    EventNumber,
    /// One of so many lines of the pseudo-code.
    Line(usize),
    /// One of these names.
    One(Named, Vec<String>),
}

/// What names stand for.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Named {
    /// A kind of nodes.
    Group,
    /// A node.
    Node,
    /// A field.
    Field,
    /// A field of a field.
    FieldHere,
    /// A kind of event.
    Event,
    /// A type of message.
    Message,
    /// A timer.
    Timer,
    /// Something that people do to a run.
    Deed,
    /// An invariant.
    Invariant,
    /// What a condition can begin with.
    Beginning,
    /// A word that states hold.
    Word,
}

/// So much of a long condition is shown on each side of the mistake.
const AROUND: usize = 36;

impl Mistake {
    pub(crate) fn new(at: usize, length: usize, slip: Slip) -> Mistake {
        Mistake { at, length, what: slip.to_string(), slip }
    }
    /// The condition with a line under it that points at the mistake.
    pub fn under(&self, text: &str) -> String {
        let shown = |c: char| if c.is_control() { ' ' } else { c };
        let first = self.at.saturating_sub(AROUND);
        let last = self.at + self.length.min(AROUND) + AROUND;
        let (before, after) =
            (if first > 0 { "…" } else { "" }, if text.chars().nth(last).is_some() { "…" } else { "" });
        let line: String = text.chars().skip(first).take(last - first).map(shown).collect();
        let indent = " ".repeat(self.at - first + before.chars().count());
        format!("{before}{line}{after}\n{indent}{}", "^".repeat(self.length.min(AROUND)))
    }
}

impl Localise for Mistake {
    fn localise(&self) -> Bilingual {
        let what = self.slip.localise();
        told!([what], "at character {}: {what}", "第 {} 个字符：{what}", self.at + 1)
    }
}

impl fmt::Display for Mistake {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.localise().en)
    }
}
impl std::error::Error for Mistake {}

impl Localise for Slip {
    fn localise(&self) -> Bilingual {
        match self {
            Slip::TooLong(bytes, most) => told!(
                "a condition has {most} bytes at most, and this one has {bytes}",
                "条件最多 {most} 字节，这个有 {bytes} 字节"
            ),
            Slip::TooDeep(most) => {
                told!("conditions may stand in each other {most} deep, and not deeper", "条件最多嵌套 {most} 层")
            }
            Slip::Character(c) => told!(
                "{} means nothing here; texts stand in quotes",
                "{} 在此没有意义；文本须加引号",
                quoted(&c.to_string())
            ),
            Slip::Number(given) => told!(
                "{} is neither a whole number nor a time: a time has a unit (ns, us, ms, s), like 150ms",
                "{} 既不是整数也不是时间：时间须带单位（ns、us、ms、s），如 150ms",
                quoted(given)
            ),
            Slip::OpenText => told!("this text has no end: the closing quote is missing", "文本没有结束：缺少右引号"),
            Slip::EventNumber => told!("an event is written with its number, as #120", "事件用编号表示，如 #120"),
            Slip::WhoseField => told!(
                "say which node has this field: write `any node.…`, `all nodes.…`, or a node's name before the dot",
                "请指明这是哪个节点的字段：写 `any node.…`、`all nodes.…`，或在点前写节点名"
            ),
            Slip::NoEvent(number, 0) => told!(
                "there is no event #{number} so far: there are none yet",
                "还没有事件 #{number}：现在没有任何事件"
            ),
            Slip::NoEvent(number, events) => told!(
                "there is no event #{number} so far: there are up to #{}",
                "还没有事件 #{number}：现有到 #{}",
                events - 1
            ),
            Slip::NoLine(count) => {
                let expected = Expected::Line(*count).localise();
                told!([expected], "there is no such line: {expected} can stand here", "没有这一行：可写{expected}")
            }
            Slip::Missing(expected) => {
                let expected = expected.localise();
                told!([expected], "something is missing here: {expected} can follow", "此处不完整：可写{expected}")
            }
            Slip::Misplaced(given, expected) => {
                let expected = expected.localise();
                told!(
                    [expected],
                    "{} cannot stand here: {expected} can",
                    "{} 不能写在这里：可写{expected}",
                    quoted(given)
                )
            }
            Slip::Unknown { given, kind, meant, known } => {
                let hint = match kind {
                    Named::Word => told!(" (a text in quotes is taken as it is)", "（加引号的文本按原样使用）"),
                    _ => Bilingual::default(),
                };
                let kind = kind.localise();
                let meant =
                    meant.as_ref().map(|name| told!("did you mean {name}? ", "是指 {name}？")).unwrap_or_default();
                let known = listed(known);
                told!(
                    [hint, kind, meant, known],
                    "{} is not {kind}: {meant}known: {known}{hint}",
                    "{} 不是{kind}：{meant}已知：{known}{hint}",
                    quoted(given)
                )
            }
        }
    }
}

impl fmt::Display for Slip {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.localise().en)
    }
}

impl Localise for Expected {
    fn localise(&self) -> Bilingual {
        match self {
            Expected::Conjunction => told!("`and`, `or` or nothing more", " `and`、`or`，或到此为止"),
            Expected::Sign(sign) => told!("`{sign}`", " `{sign}`"),
            Expected::Relation => told!("==, !=, <, <=, >, >= or `contains`", " ==、!=、<、<=、>、>= 或 `contains`"),
            Expected::Operand => {
                told!("a field, a word, a number, a time or a text in quotes", "字段、词、数字、时间或加引号的文本")
            }
            Expected::Name => told!("a name", "名称"),
            Expected::FieldName => told!("the name of a field", "字段名"),
            Expected::Index => told!("a whole number or a name", "整数或名称"),
            Expected::EventNumber => told!("the number of an event, as #120,", "事件编号，如 #120"),
            Expected::Line(count) => told!(
                "the number of a line (1 to {count}), or some of its words in quotes",
                "行号（1 到 {count}），或加引号的行内文字"
            ),
            Expected::One(kind, known) => {
                let kind = kind.localise();
                let known = listed(known);
                told!([kind, known], "{kind} ({known})", "{kind}（{known}）")
            }
        }
    }
}

impl fmt::Display for Expected {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.localise().en)
    }
}

impl Localise for Named {
    fn localise(&self) -> Bilingual {
        match self {
            Named::Group => told!("a kind of nodes", "一类节点"),
            Named::Node => told!("a node", "节点"),
            Named::Field => told!("a field", "字段"),
            Named::FieldHere => {
                told!("a field here (in quotes any name is taken as it is)", "此处的字段（加引号的名称按原样使用）")
            }
            Named::Event => told!("a kind of event", "一类事件"),
            Named::Message => told!("a type of message of this protocol", "此协议的消息类型"),
            Named::Timer => told!("a timer of this protocol", "此协议的定时器"),
            Named::Deed => told!("anything that can be done to a run", "能对运行做的事"),
            Named::Invariant => told!("an invariant of this protocol", "此协议的不变式"),
            Named::Beginning => told!("how a condition begins", "条件的开头"),
            Named::Word => told!("a word that this run knows", "此运行中的词"),
        }
    }
}

impl fmt::Display for Named {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.localise().en)
    }
}

/// `a, b, c`.
fn listed(names: &[String]) -> Bilingual {
    if names.is_empty() { told!("none", "无") } else { Bilingual::list(names) }
}
