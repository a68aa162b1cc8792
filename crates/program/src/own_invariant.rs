//! Reads the invariants that users write themselves: `NAME=CONDITION`.

use netsplit_common::Invariant;
use netsplit_query::Slip;
use netsplit_query::internal as query;
use netsplit_query::words::quoted;
use netsplit_sim::{Bilingual, Localise, told};

const LONGEST_NAME: usize = 60;

/// An invariant of the user's, about what nodes show.
pub(crate) struct OwnInvariant {
    pub name: &'static str,
    pub text: &'static str,
    pub condition: query::Invariant,
}

impl OwnInvariant {
    /// The invariant whose statement is its condition, for so many nodes.
    pub fn of(Invariant { name, statement, .. }: &Invariant, nodes: u32) -> Result<OwnInvariant, Bilingual> {
        Ok(OwnInvariant { name, text: statement.en, condition: condition(name, statement.en, nodes)? })
    }
}

/// The name and the condition of an entry.
pub(crate) fn split(entry: &str) -> Result<(&str, &str), Bilingual> {
    match entry.split_once('=') {
        Some((name, text)) if is_name(name.trim()) && !text.starts_with('=') => Ok((name.trim(), text.trim())),
        _ => Err(told!(
            "{} has no name of up to {LONGEST_NAME} letters, digits, - and _. Write NAME=CONDITION, such as \"no-debt=all nodes.balance >= 0\"",
            "{} 没有名称（最多 {LONGEST_NAME} 个字母、数字、- 或 _）。请写成 NAME=CONDITION，例如 \"no-debt=all nodes.balance >= 0\"",
            quoted(entry)
        )),
    }
}

pub(crate) fn condition(name: &str, text: &str, nodes: u32) -> Result<query::Invariant, Bilingual> {
    query::Invariant::read(text, (0..nodes).map(|node| format!("n{node}")).collect()).map_err(|mistake| {
        let mistake = match mistake.slip {
            // Repeating the quantifier would say something else.
            Slip::WhoseField => {
                let mistake = mistake.localise();
                told!(
                    [mistake],
                    "{mistake}. An `or` needs parentheses, as in `all nodes (x or y)`. The only functions are `len` and `count`",
                    "{mistake}。`or` 需要括号，如 `all nodes (x or y)`。函数只有 `len` 和 `count`"
                )
            }
            _ => mistake.localise(),
        };
        told!([mistake], "the condition of {name}, {mistake}", "{name} 的条件，{mistake}")
    })
}

/// Whether a text can name an invariant, a request or a field.
pub(crate) fn is_name(text: &str) -> bool {
    (1..=LONGEST_NAME).contains(&text.chars().count())
        && text.chars().all(|it| it.is_alphanumeric() || "-_".contains(it))
}
