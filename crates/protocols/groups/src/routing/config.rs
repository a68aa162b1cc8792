//! The settings of routing, and the bugs that can be switched on.

use super::Distance;
use netsplit_common::Impossible;
use netsplit_common::about::Bugs;
use netsplit_common::impossible::{long_enough, within};
use netsplit_sim::Span;
use serde::{Deserialize, Serialize};

/// What routers tell each other.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Mode {
    /// Neighbours hear the distances to all destinations.
    DistanceVector,
    /// Everybody hears of all links.
    LinkState,
}

/// What a neighbour is told of the routes that lead through it.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum SplitHorizon {
    /// The same as everybody.
    Off,
    /// Nothing.
    Simple,
    /// That their distance is infinite.
    PoisonedReverse,
}

/// What a scenario can set.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields, rename_all = "kebab-case")]
pub struct Config {
    /// What routers tell each other.
    pub mode: Mode,
    /// The time from one update or hello to the next, give or take a sixth.
    pub period: Span,
    /// For how many periods a route or a neighbour lives without news.
    pub timeout: u32,
    /// Distance vector: the distance that means "no route".
    pub infinity: Distance,
    /// Distance vector: what a neighbour is told of the routes that lead through it.
    pub split_horizon: SplitHorizon,
    /// Distance vector: whether a change is told before the next period.
    pub triggered_updates: bool,
    /// Link state: after how many periods an advertisement is forgotten. Its origin renews it at half of that.
    pub max_age: u32,
    /// How many hops a packet may make.
    pub ttl: u32,
}

impl Default for Config {
    fn default() -> Config {
        Config {
            mode: Mode::DistanceVector,
            period: Span::millis(100),
            timeout: 4,
            infinity: 16,
            split_horizon: SplitHorizon::PoisonedReverse,
            triggered_updates: true,
            max_age: 100,
            ttl: 16,
        }
    }
}

impl Config {
    /// Which setting is impossible, if any. With less, routers would give up what is there.
    pub(super) fn check(&self) -> Result<(), Impossible> {
        long_enough("period", self.period)?;
        within("timeout", self.timeout, 2..=1_000)?;
        within("infinity", self.infinity, 2..=1_000)?;
        within("max-age", self.max_age, 10..=1_000_000)?;
        within("ttl", self.ttl, 1..=1_000)
    }
}

/// The rules that can be broken on purpose.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[repr(usize)]
pub enum Bug {
    /// A route stays as short as it was when the next hop reports a longer distance.
    LongerIgnored,
    /// Distances grow without end.
    NoInfinity,
    /// The time to live stays as it is.
    TtlKept,
    /// An older advertisement replaces a newer one.
    SequenceIgnored,
    /// A restarted router counts its advertisements from 1, whatever others remember.
    SequenceRestarts,
}

/// What every router knows from the start.
#[derive(Debug)]
pub struct Settings {
    /// What the scenario set.
    pub config: Config,
    /// Which rules are broken.
    pub bugs: Bugs,
}

impl Settings {
    /// Whether a rule is broken.
    pub(crate) fn broken(&self, bug: Bug) -> bool {
        self.bugs.on(bug as usize)
    }
    /// The distance from which on there is no route. Link state needs no such limit.
    pub(crate) fn infinity(&self) -> Distance {
        match self.config.mode {
            Mode::DistanceVector if !self.broken(Bug::NoInfinity) => self.config.infinity,
            _ => Distance::MAX,
        }
    }
}
