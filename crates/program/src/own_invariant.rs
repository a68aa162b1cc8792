//! Reads the conditions that users write themselves, each as `NAME=CONDITION`: invariants, `eventually` and `sometimes`.

use crate::config::Config;
use netsplit_common::Impossible;
use netsplit_common::words::quoted;
use netsplit_conditions::{Invariant, Slip};
use netsplit_sim::{Bilingual, Localise, told};
use std::collections::BTreeSet;
use std::sync::{Mutex, PoisonError};

const LONGEST_NAME: usize = 60;

/// When a condition must be true.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum When {
    /// After every event.
    Always,
    /// When the recovery is over.
    Eventually,
    /// After some event, in some run of a search.
    Sometimes,
}

impl When {
    /// The setting that lists such conditions.
    pub fn setting(self) -> &'static str {
        match self {
            When::Always => "invariants",
            When::Eventually => "eventually",
            When::Sometimes => "sometimes",
        }
    }
}

/// A condition of the user's, about what nodes show.
pub(crate) struct OwnInvariant {
    pub when: When,
    pub name: &'static str,
    pub text: &'static str,
    pub condition: Invariant,
}

impl OwnInvariant {
    /// Those of a test with so many nodes.
    pub fn all(config: &Config, nodes: u32) -> Result<Vec<OwnInvariant>, Impossible> {
        let mut all = Vec::new();
        for (when, entries) in [
            (When::Always, &config.invariants),
            (When::Eventually, &config.eventually),
            (When::Sometimes, &config.sometimes),
        ] {
            for entry in entries {
                all.push(OwnInvariant::read(when, entry, nodes).map_err(|why| Impossible::told(when.setting(), why))?);
            }
        }
        Ok(all)
    }

    fn read(when: When, entry: &str, nodes: u32) -> Result<OwnInvariant, Bilingual> {
        let (name, text) = name_and_condition(entry)?;
        let condition = condition(name, text, nodes)?;
        Ok(OwnInvariant { when, name: lasting(name), text: lasting(text), condition })
    }
}

/// Descriptions and violations need texts that are kept for good. Every run reads them again, so each is kept only once.
fn lasting(text: &str) -> &'static str {
    static KEPT: Mutex<BTreeSet<&'static str>> = Mutex::new(BTreeSet::new());
    let mut kept = KEPT.lock().unwrap_or_else(PoisonError::into_inner);
    if let Some(known) = kept.get(text) {
        return known;
    }
    let text: &str = text.to_owned().leak();
    kept.insert(text);
    text
}

/// The name and the condition of an entry.
///
/// # Errors
/// It has no name.
pub fn name_and_condition(entry: &str) -> Result<(&str, &str), Bilingual> {
    match entry.split_once('=') {
        Some((name, text)) if is_name(name.trim()) && !text.starts_with('=') => Ok((name.trim(), text.trim())),
        _ => Err(told!(
            "{} has no name of up to {LONGEST_NAME} letters, digits, - and _. Write NAME=CONDITION, such as \"no-debt=all nodes.balance >= 0\"",
            "{} 没有名称（最多 {LONGEST_NAME} 个字母、数字、- 或 _）。请写成 NAME=CONDITION，例如 \"no-debt=all nodes.balance >= 0\"",
            quoted(entry)
        )),
    }
}

fn condition(name: &str, text: &str, nodes: u32) -> Result<Invariant, Bilingual> {
    Invariant::read(text, (0..nodes).map(|node| format!("n{node}")).collect()).map_err(|mistake| {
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
