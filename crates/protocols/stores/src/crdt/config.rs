//! The settings of the CRDTs, and the bugs that can be switched on.

use super::Type;
use netsplit_common::about::Bugs;
use netsplit_common::impossible::{long_enough, somebody};
use netsplit_common::{Cast, Impossible, words};
use netsplit_sim::Span;
use serde::{Deserialize, Serialize};

/// What a scenario can set.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields, rename_all = "kebab-case")]
pub struct Config {
    /// Which types every replica keeps.
    pub types: Vec<Type>,
    /// How often a replica sends its state to a neighbour, the next one each time.
    pub exchange: Span,
}

impl Default for Config {
    fn default() -> Config {
        Config {
            types: vec![Type::GCounter, Type::PnCounter, Type::OrSet, Type::LwwRegister],
            exchange: Span::millis(60),
        }
    }
}

/// The rules that can be broken on purpose.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[repr(usize)]
pub enum Bug {
    /// The entries of two counters are added up.
    NonIdempotentMerge,
    /// A restart begins to number updates anew.
    ClockReset,
    /// A remove leaves no tombstone.
    NoTombstone,
    /// Of two writes with the same number each replica keeps its own.
    TiesKept,
    /// A replica tells the same neighbour each time.
    SameNeighbour,
}

/// What every replica knows from the start.
#[derive(Debug)]
pub struct Settings {
    /// What the scenario set.
    pub config: Config,
    /// Which rules are broken.
    pub bugs: Bugs,
}

impl Settings {
    /// The settings for the processes of a cast, if they are possible.
    pub fn new(config: &Config, bugs: Bugs, cast: &Cast) -> Result<Settings, Impossible> {
        long_enough("exchange", config.exchange)?;
        if config.types.is_empty() {
            let words = words(
                "expected at least one of g-counter, pn-counter, or-set, lww-register",
                "至少需要 g-counter、pn-counter、or-set、lww-register 中的一种",
            );
            return Err(Impossible::new("types", words));
        }
        somebody("replica", cast.parts.len())?;
        Ok(Settings { config: config.clone(), bugs })
    }

    /// Whether a type is kept.
    pub(crate) fn keeps(&self, kind: Type) -> bool {
        self.config.types.contains(&kind)
    }
    /// Whether a rule is broken.
    pub(crate) fn broken(&self, bug: Bug) -> bool {
        self.bugs.on(bug as usize)
    }
}
