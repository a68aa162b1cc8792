//! The fault budget: which faults a search may inject into a run, and how many.

use crate::faults;
pub use crate::faults::FaultKind;
use netsplit_sim::{Bilingual, Localise, told};
use netsplit_text::words::quoted;
use serde::{Deserialize, Serialize};
use std::fmt::{self, Display, Formatter};
use std::str::FromStr;

/// How many faults of each kind a search may add to one run. It is written like `crash=2,lost`: up to two crashes, any number of
/// lost messages, and nothing else.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct FaultBudget([u32; FaultKind::NAMED.len()]);

const UNLIMITED: u32 = u32::MAX;

impl FaultBudget {
    /// Whatever a protocol must survive that tolerates so many liars. Few protocols promise anything when a disk is lost.
    pub fn usual(liars: u16) -> FaultBudget {
        FaultBudget([UNLIMITED; FaultKind::NAMED.len()])
            .with(FaultKind::Wipe, Some(0))
            .with(FaultKind::Lie, Some(liars.into()))
    }
    /// The same with at most so many faults of a kind, or with any number.
    #[must_use]
    pub fn with(mut self, kind: FaultKind, most: Option<u32>) -> FaultBudget {
        self.0[kind as usize] = most.unwrap_or(UNLIMITED);
        self
    }
    /// How many faults of a kind there may be; nothing if there is no limit.
    pub fn most(&self, kind: FaultKind) -> Option<u32> {
        Some(self.0[kind as usize]).filter(|most| *most != UNLIMITED)
    }
    /// Whether there may be a fault of this kind.
    pub fn allows(&self, kind: FaultKind) -> bool {
        self.most(kind) != Some(0)
    }
    /// The lesser of two budgets, kind by kind.
    #[must_use]
    pub fn within(self, other: FaultBudget) -> FaultBudget {
        FaultBudget(std::array::from_fn(|kind| self.0[kind].min(other.0[kind])))
    }
    /// Uses up one fault of a kind; false if none is left.
    pub fn spend(&mut self, kind: FaultKind) -> bool {
        let allowed = self.allows(kind);
        *self = self.with(kind, self.most(kind).map(|most| most.saturating_sub(1)));
        allowed
    }
}

/// Why a budget cannot be read.
#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
#[error("{}", self.localise().en)]
pub enum BudgetError {
    /// This is not the name of a kind.
    Kind(String),
    /// This is not a number of faults.
    Number(String),
}

impl Localise for BudgetError {
    fn localise(&self) -> Bilingual {
        match self {
            BudgetError::Kind(given) => no_kind(given),
            BudgetError::Number(given) => {
                let given = quoted(given);
                told!(
                    "{given} is not a number of faults; write it like crash=2",
                    "{given} 不是故障的个数；请写成 crash=2 的形式"
                )
            }
        }
    }
}

/// Says what to write in place of a word that is no kind of fault.
fn no_kind(name: &str) -> Bilingual {
    let given = quoted(name);
    let known = FaultKind::NAMED.map(|(name, _)| name).join(", ");
    match faults::family_of(name) {
        Some(FaultKind::Lie) => told!(
            "a search cannot keep to {given}: write liar, which allows every way of lying",
            "搜索无法只限于 {given}：请写 liar，它允许所有说谎方式"
        ),
        Some(family) => {
            let kind = faults::spelling(family);
            told!(
                "{given} is a repair, which a search adds with its fault: write {kind}",
                "{given} 是修复，搜索会随故障一起加入：请写 {kind}"
            )
        }
        None if faults::named(name).is_some() => told!(
            "no search adds {given} as a fault: write it in the timeline. Searches add {known}",
            "搜索不会把 {given} 作为故障加入：请写在时间线中。搜索可加入的有 {known}"
        ),
        None => {
            told!("no kind of fault is called {given}; there are {known}", "没有名为 {given} 的故障；可用的有 {known}")
        }
    }
}

impl FromStr for FaultBudget {
    type Err = BudgetError;

    fn from_str(text: &str) -> Result<FaultBudget, BudgetError> {
        let mut items = text.split(',').map(str::trim).filter(|item| !item.is_empty());
        items.try_fold(FaultBudget::default(), |budget, item| {
            let (name, most) =
                item.split_once('=').map_or((item, None), |(name, most)| (name.trim(), Some(most.trim())));
            let kind = FaultKind::named(name).ok_or_else(|| BudgetError::Kind(name.to_owned()))?;
            let most = most.map(|most| most.parse().map_err(|_| BudgetError::Number(most.to_owned()))).transpose()?;
            Ok(budget.with(kind, most))
        })
    }
}

impl Display for FaultBudget {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        for (nth, (name, kind)) in FaultKind::NAMED.into_iter().filter(|(_, kind)| self.allows(*kind)).enumerate() {
            write!(f, "{}{name}", if nth == 0 { "" } else { "," })?;
            self.most(kind).map_or(Ok(()), |most| write!(f, "={most}"))?;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_budget_is_read_as_people_write_it() {
        let budget: FaultBudget = " lost, crash = 2,pause=0,".parse().expect("a budget");
        assert_eq!(
            [FaultKind::Crash, FaultKind::Lose, FaultKind::Cut].map(|kind| budget.most(kind)),
            [Some(2), None, Some(0)]
        );
        assert_eq!(budget.to_string(), "crash=2,lost");
        assert_eq!("crashes".parse::<FaultBudget>(), Err(BudgetError::Kind("crashes".to_owned())));
        assert_eq!("crash=-1".parse::<FaultBudget>(), Err(BudgetError::Number("-1".to_owned())));
    }
}
