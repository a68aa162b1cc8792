//! Errors that are specific to scenario files.

use super::Kind;
use crate::problem::Problem;
use netsplit_conditions::Mistake;
use netsplit_sim::ratio::NotARatio;
use netsplit_sim::time::NotASpan;
use netsplit_sim::{Bilingual, Localise, Time, told};
use netsplit_text::words::{Misspelt, bilingual_list, listed, quoted};
use std::fmt;

/// What is wrong at a place of a scenario file: what was given, and what would be accepted.
#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
#[error("{}", self.localise().en)]
#[allow(missing_docs)] // The messages below say what the fields are.
#[rustfmt::skip] // One line for each variant.
pub enum Misread {
    /// It would be wrong in any scenario.
    #[error(transparent)]
    Problem(#[from] Problem),
    TooLong { bytes: usize, most: usize },
    /// In the words of the TOML reader, which are English.
    NotToml(String),

    NotAKey,

    // --- keys ---
    Missing { key: &'static str, table: Table },
    Neither { keys: [&'static str; 2], table: Table, example: Option<Example> },
    NoneOf { keys: Vec<&'static str>, table: Table },
    Both { keys: [&'static str; 2], table: Table },
    Alone { key: String, beside: &'static str, table: Table },
    UnknownKey { key: Misspelt, table: Table },

    // --- values ---
    Not { key: String, given: Given, wanted: Wanted },
    Span(String, NotASpan),
    Ratio(String, NotARatio),
    NoNode { given: String, nodes: String },
    Nobody { given: String, nodes: String, roles: Vec<&'static str> },
    NoScenario { given: String, meant: Option<String> },
    OpenEnd,
    Condition(Mistake, String),
    NoTopology(Misspelt),
    NoTiming,

    // --- the timeline ---
    Late { at: Time, end: Time },
    PartlyLate { late: u64, times: u32, end: Time },
    HealFalse,
    SameEnds,
    HalfRepeat(&'static str),
    EveryZero,
    GapHere(&'static str),

    // --- workloads ---
    NeedsThink(&'static str),
    NeverAsks { from: Time, end: Time },
    StrayGap(String),

    // --- labs ---
    Lab(Bilingual),
}

impl Localise for Misread {
    fn localise(&self) -> Bilingual {
        self.in_file(Kind::Scenario)
    }
}

impl Misread {
    /// The message for a file of this kind.
    pub(super) fn in_file(&self, kind: Kind) -> Bilingual {
        match self {
            Misread::Problem(problem) => problem.localise(),
            Misread::Lab(why) => why.clone(),
            Misread::TooLong { bytes, most } => told!(
                "the file has {bytes} bytes: {most} at most are read",
                "文件有 {bytes} 字节：最多读取 {most} 字节"
            ),
            Misread::NotToml(error) => told!("this is not TOML: {error}", "这不是 TOML：{error}"),
            Misread::NotAKey => told!(
                "a key is written like network.loss, and a value in one line",
                "键写作 network.loss 的形式，值写在一行内"
            ),

            Misread::Missing { key, table } => {
                let table = table.in_file(kind);
                told!([table], "`{key}` is missing in {table}", "{table}缺少 `{key}`")
            }
            Misread::Neither { keys: [one, other], table, example } => {
                let table = table.in_file(kind);
                let example = example.map(Example::hint).unwrap_or_default();
                told!(
                    [table, example],
                    "`{one}` or `{other}` is missing in {table}{example}",
                    "{table}缺少 `{one}` 或 `{other}`{example}"
                )
            }
            Misread::NoneOf { keys, table } => {
                let table = table.in_file(kind);
                let keys = Bilingual { en: keys.join(", "), zh: keys.join("、") };
                told!([table, keys], "{table} must have one of: {keys}", "{table}须有其中之一：{keys}")
            }
            Misread::Both { keys: [one, other], table } => {
                let table = table.in_file(kind);
                told!(
                    [table],
                    "{table} cannot have both `{one}` and `{other}`: make it two",
                    "{table}不能同时有 `{one}` 和 `{other}`：请分成两项"
                )
            }
            Misread::Alone { key, beside, table } => {
                let table = table.in_file(kind);
                told!(
                    [table],
                    "`{key}` belongs to `{beside}`, which is missing in {table}",
                    "`{key}` 须与 `{beside}` 同写，而{table}没有后者"
                )
            }
            Misread::UnknownKey { key, table } => {
                let given = quoted(&key.given);
                let table = table.in_file(kind);
                let advice = key.bilingual_advice();
                told!(
                    [table, advice],
                    "unknown key {given} in {table}; {advice}",
                    "{table}有未知的键 {given}；{advice}"
                )
            }

            Misread::Not { key, given, wanted } => {
                let given = given.localise();
                let wanted = wanted.localise();
                told!([given, wanted], "`{key}` is {given}, but must be {wanted}", "`{key}` 是{given}，但须是{wanted}")
            }
            Misread::Span(key, error) => {
                let error = error.localise();
                told!([error], "`{key}`: {error}", "`{key}`：{error}")
            }
            Misread::Ratio(key, error) => {
                let error = error.localise();
                told!([error], "`{key}`: {error}", "`{key}`：{error}")
            }
            Misread::NoNode { given, nodes } => {
                told!("there is no node {}: there are {nodes}", "没有节点 {}：现有 {nodes}", quoted(given))
            }
            Misread::Nobody { given, nodes, roles } => {
                let roles = bilingual_list(roles.iter().copied());
                told!(
                    [roles],
                    "there is no node or role {}: nodes are {nodes}; roles are {roles}",
                    "没有节点或角色 {}：节点有 {nodes}；角色有 {roles}",
                    quoted(given)
                )
            }
            Misread::NoScenario { given, meant: None } => {
                told!("there is no scenario {}", "没有场景 {}", quoted(given))
            }
            Misread::NoScenario { given, meant: Some(name) } => {
                told!("there is no scenario {}: did you mean {name}?", "没有场景 {}：是指 {name}？", quoted(given))
            }
            Misread::OpenEnd => told!(
                "the last step ends the lesson: it has a text, and neither `until` nor `for`",
                "最后一步结束课程：只有文字，没有 `until` 也没有 `for`"
            ),
            Misread::Condition(mistake, text) => {
                let what = mistake.localise();
                told!([what], "{what}\n{}", "{what}\n{}", mistake.under(text))
            }
            Misread::NoTopology(name) => {
                let name = name.localise();
                told!(
                    [name],
                    "there is no topology {name}, {{ random = 3 }}, {{ edges = [[\"n1\", \"n2\"]] }}",
                    "没有这种拓扑：{name}，也可写 {{ random = 3 }} 或 {{ edges = [[\"n1\", \"n2\"]] }}"
                )
            }
            Misread::NoTiming => told!(
                "there is no such timing: write \"asynchronous\", {{ gst = \"2s\", bound = \"30ms\" }} or \
                 {{ round = \"10ms\" }}",
                "没有这种时序：请写 \"asynchronous\"、{{ gst = \"2s\", bound = \"30ms\" }} 或 {{ round = \"10ms\" }}"
            ),

            Misread::Late { at, end } => told!(
                "{at} is after the end of the run, which is at {end}: write until = \"{at}\" or later at the top, or \
                 an earlier time here",
                "{at} 在运行结束（{end}）之后：请在顶部写 until = \"{at}\" 或更晚，或在此写更早的时间"
            ),
            Misread::PartlyLate { late, times, end } => told!(
                "{late} of the {times} times are after the end of the run, which is at {end}",
                "{times} 次中有 {late} 次在运行结束（{end}）之后"
            ),
            Misread::HealFalse => told!("write heal = true, or leave the entry out", "请写 heal = true，或删去这一项"),
            Misread::SameEnds => told!("name two different ends", "请写两个不同的端点"),
            Misread::HalfRepeat(missing) => told!(
                "`every` and `times` belong together: `{missing}` is missing",
                "`every` 和 `times` 须同时写：缺少 `{missing}`"
            ),
            Misread::EveryZero => {
                told!("`every` is 0s: there must be some time between repetitions", "`every` 是 0s：两次之间须有间隔")
            }
            Misread::GapHere(gap) => told!(
                "{gap} stands for itself here: only the operations of a [[workload]] are filled in",
                "{gap} 在此按原样使用：只有 [[workload]] 的操作会填入内容"
            ),

            Misread::NeedsThink(what) => told!(
                "`{what}` belongs to `think`, where the next request waits for an answer",
                "`{what}` 须与 `think` 同写，那时下一个请求要等待响应"
            ),
            Misread::NeverAsks { from, end } => told!(
                "nothing is ever asked: the first operation would come at {from}, and the last before {end}",
                "不会有任何请求：第一个在 {from}，而最后一个须在 {end} 之前"
            ),
            Misread::StrayGap(gap) => {
                let gaps = gaps();
                told!([gaps], "{gap} means nothing: {gaps}", "{gap} 没有意义：{gaps}")
            }
        }
    }
}

/// What each gap of a workload's operation is filled with.
fn gaps() -> Bilingual {
    let gaps = crate::workload::GAPS.map(|(gap, meaning)| told!([meaning], "{gap} is {meaning}", "{gap} 是{meaning}"));
    Bilingual { en: listed(gaps.iter().map(|gap| gap.en.as_str())), zh: gaps.map(|gap| gap.zh).join("，") }
}

/// Where keys stand.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Table {
    /// At the top of the file.
    Top,
    /// Under this key.
    Under(String),
}

impl Misread {
    /// Line and column of a mistake in a script.
    pub(crate) fn place_in_script(&self) -> Option<(u32, u32)> {
        match self {
            Misread::Problem(Problem::Impossible(impossible)) => impossible.place,
            _ => None,
        }
    }
}

impl Localise for Table {
    fn localise(&self) -> Bilingual {
        self.in_file(Kind::Scenario)
    }
}

impl Table {
    fn in_file(&self, kind: Kind) -> Bilingual {
        let top = match kind {
            Kind::Scenario => "the scenario",
            Kind::Lesson => "the lesson",
            Kind::Course => "the course",
            Kind::Lab => "the lab",
        };
        match self {
            // A `FileError` keeps only its English message, so the Chinese fits every kind.
            Table::Top => told!("{top}", "文件中"),
            Table::Under(key) => told!("`{key}`", "`{key}` 中"),
        }
    }
}

impl fmt::Display for Table {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.localise().en)
    }
}

/// What to write where something is missing.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Example {
    /// How often clients ask.
    Rhythm,
    /// What they ask for.
    Asked,
}

impl Example {
    fn hint(self) -> Bilingual {
        match self {
            Example::Rhythm => told!(
                ": write every = \"50ms\" for an operation every 50 ms, or think = \"50ms\" for one 50 ms after each \
                 answer",
                "：写 every = \"50ms\" 表示每 50 ms 一个操作，写 think = \"50ms\" 表示每次响应后 50 ms 一个操作"
            ),
            Example::Asked => told!(
                ": write ops = [{{ ... }}] with operations, or mix = {{ get = 1, put = 1 }} for a store of keys and \
                 values",
                "：写 ops = [{{ ... }}] 列出操作，或对键值存储写 mix = {{ get = 1, put = 1 }}"
            ),
        }
    }
}

/// A value as it was given.
#[derive(Clone, PartialEq, Eq, Debug)]
#[allow(missing_docs)]
pub enum Given {
    Text(String),
    Number(String),
    Bool(bool),
    Date,
    /// With so many items.
    List(usize),
    Table,
}

impl Localise for Given {
    fn localise(&self) -> Bilingual {
        match self {
            Given::Text(text) => told!("the text {}", "文本 {}", quoted(text)),
            Given::Number(number) => told!("the number {number}", "数字 {number}"),
            Given::Bool(value) => told!("{value}", " {value}"),
            Given::Date => told!("a date", "日期"),
            Given::List(items) => told!("a list of {items}", "有 {items} 项的列表"),
            Given::Table => told!("a table", "表"),
        }
    }
}

impl fmt::Display for Given {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.localise().en)
    }
}

/// What a value must be.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Wanted {
    /// Any text.
    Text,
    /// True or false.
    Bool,
    /// A whole number within bounds.
    Whole(String, String),
    /// A seed.
    Seed,
    /// A length of time.
    Span,
    /// A length of time that may go back.
    Offset,
    /// A length of time of which a clock can be off.
    OffsetInBounds,
    /// A share.
    Ratio,
    /// How fast a clock goes wrong.
    Drift,
    /// A list.
    List,
    /// A list of two.
    Pair(Pair),
    /// A table.
    Table,
    /// A list of tables under this key.
    Tables(String),
    /// Anything that scenarios have a place for.
    Tree,
}

impl Localise for Wanted {
    fn localise(&self) -> Bilingual {
        match self {
            Wanted::Text => told!("a text in quotes", "加引号的文本"),
            Wanted::Bool => told!("true or false", " true 或 false"),
            Wanted::Whole(least, most) => {
                told!("a whole number between {least} and {most}", " {least} 到 {most} 之间的整数")
            }
            Wanted::Seed => told!(
                "a whole number, or a text with one: 7, or \"0xfedcba9876543210\"",
                "整数，或写着整数的文本：7 或 \"0xfedcba9876543210\""
            ),
            Wanted::Span => told!("a length of time in quotes, like \"150ms\"", "加引号的时长，如 \"150ms\""),
            Wanted::Offset => told!(
                "a length of time in quotes, with a minus sign for back, like \"-20ms\"",
                "加引号的时长，负号表示向后，如 \"-20ms\""
            ),
            Wanted::OffsetInBounds => told!("at most 31 years", "不超过 31 年的时长"),
            Wanted::Ratio => {
                told!("a share in quotes, like \"2.5%\" or \"1/40\"", "加引号的比例，如 \"2.5%\" 或 \"1/40\"")
            }
            Wanted::Drift => told!(
                "parts per million in quotes, like \"200ppm\" or \"-50ppm\"",
                "加引号的百万分率，如 \"200ppm\" 或 \"-50ppm\""
            ),
            Wanted::List => told!("a list in [ ]", " [ ] 中的列表"),
            Wanted::Pair(pair) => {
                let items = pair.items();
                told!([items], "a list of two: {items}", "两项的列表：{items}")
            }
            Wanted::Table => told!("a table", "表"),
            Wanted::Tables(key) => {
                told!("a list of tables: write [[{key}]] above each", "表的列表：请在每项上方写 [[{key}]]")
            }
            Wanted::Tree => {
                told!("a whole number, a text, true, false, a list or a table", "整数、文本、true、false、列表或表")
            }
        }
    }
}

impl fmt::Display for Wanted {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.localise().en)
    }
}

/// What lists of two hold.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[allow(missing_docs)]
pub enum Pair {
    Nodes,
    Ends,
    LeastAndMost,
    MeanAndDeviation,
    LeastAndMean,
}

impl Pair {
    fn items(self) -> Bilingual {
        match self {
            Pair::Nodes => told!("the names of the nodes", "两个节点的名称"),
            Pair::Ends => told!("the nodes at its ends, each a name or a role", "两端的节点，各写名称或角色"),
            Pair::LeastAndMost => told!("the least and the most", "最小值和最大值"),
            Pair::MeanAndDeviation => told!("the mean and the standard deviation", "平均值和标准差"),
            Pair::LeastAndMean => told!("the least, and the mean of what comes on top", "最小值，以及额外部分的平均值"),
        }
    }
}
