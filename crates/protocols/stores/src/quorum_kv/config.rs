//! The settings of the quorum store, and the bugs that can be switched on.

use super::start::Start;
use super::{Siblings, Text};
use netsplit_common::about::Bugs;
use netsplit_common::impossible::{long_enough, somebody, within};
use netsplit_common::shared::circle::Circle;
use netsplit_common::{Cast, Impossible, words};
use netsplit_sim::{NodeId, Span};
use serde::de::{Error, Visitor};
use serde::{Deserialize, Deserializer, Serialize};
use std::fmt;

/// How many homes of a key must have answered before an operation ends.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Level {
    /// The first one will do.
    One,
    /// More than half of them.
    Quorum,
    /// All of them.
    All,
    /// This many, as textbooks give R and W. It must be from 1 to N.
    #[serde(untagged)]
    Count(i64),
}

/// Written by hand, because the error for an unknown name must list the others: forms take their choices from it.
impl<'de> Deserialize<'de> for Level {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Level, D::Error> {
        deserializer.deserialize_any(LevelVisitor)
    }
}

struct LevelVisitor;

impl Visitor<'_> for LevelVisitor {
    type Value = Level;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("`one`, `quorum`, `all` or a number")
    }
    fn visit_i64<E: Error>(self, count: i64) -> Result<Level, E> {
        Ok(Level::Count(count))
    }
    fn visit_u64<E: Error>(self, count: u64) -> Result<Level, E> {
        Ok(Level::Count(i64::try_from(count).unwrap_or(i64::MAX)))
    }
    fn visit_str<E: Error>(self, name: &str) -> Result<Level, E> {
        match name {
            "one" => Ok(Level::One),
            "quorum" => Ok(Level::Quorum),
            "all" => Ok(Level::All),
            _ => Err(E::unknown_variant(name, &["one", "quorum", "all"])),
        }
    }
}

impl Level {
    /// How many that is.
    pub fn of(self, homes: usize) -> usize {
        match self {
            Level::One => 1,
            Level::Quorum => homes / 2 + 1,
            Level::All => homes,
            Level::Count(count) => usize::try_from(count).unwrap_or(0).min(homes),
        }
    }
}

/// How it is decided which of two writes is the newer.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Order {
    /// The one whose writer knew of the other; if neither did, both are kept.
    Versions,
    /// The one with the higher time stamp. A writer asks for the highest there is first.
    Timestamps,
    /// The one that the key's primary wrote later, in transactions over all homes.
    Primary,
}

/// What a scenario can set.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields, rename_all = "kebab-case")]
pub struct Config {
    /// How many homes a key has (N).
    pub replicas: u32,
    /// How many of them a read waits for (R).
    pub read: Level,
    /// How many of them a write waits for (W).
    pub write: Level,
    /// Which of two writes is the newer.
    pub order: Order,
    /// Whether a read sends the newest to those homes that turned out to lack it.
    pub read_repair: bool,
    /// Whether a write that a home cannot be given is left with another node, to be handed on.
    pub hints: bool,
    /// How often a node compares what it has with another; never if zero.
    pub compare: Span,
    /// How often a node hands on what it holds for others, and asks how transactions ended.
    pub tick: Span,
    /// How long a client waits for a home before it asks again, or leaves a hint.
    pub hurry: Span,
    /// How long a client waits before it says that too few answered.
    pub patience: Span,
    /// At how many places of the circle each node stands.
    pub points: u32,
}

impl Default for Config {
    fn default() -> Config {
        Config {
            replicas: 3,
            read: Level::Quorum,
            write: Level::Quorum,
            order: Order::Versions,
            read_repair: true,
            hints: true,
            compare: Span::millis(100),
            tick: Span::millis(40),
            hurry: Span::millis(80),
            patience: Span::millis(400),
            points: 16,
        }
    }
}

/// The rules that can be broken on purpose.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[repr(usize)]
pub enum Bug {
    /// The version with the later stamp of its writer's clock replaces the others.
    LastWriteWins,
    /// A delete leaves nothing behind.
    NoTombstones,
    /// A write that is left with another node counts as if a home had it.
    QuorumCountsHints,
    /// The primary does not remember that it has refused a compare-and-set.
    ForgetsRefusals,
}

/// What every process knows from the start.
#[derive(Debug)]
pub struct Settings {
    /// What the scenario set.
    pub config: Config,
    /// Which rules are broken.
    pub bugs: Bugs,
    /// The nodes, in ascending order.
    pub nodes: Vec<NodeId>,
    /// The clients, in ascending order.
    pub(super) clients: Vec<NodeId>,
    pub(super) start: Start,
    circle: Circle,
}

impl Settings {
    /// The settings for the processes of a cast, if they are possible.
    pub fn new(config: &Config, bugs: Bugs, cast: &Cast) -> Result<Settings, Impossible> {
        let spans = [("tick", config.tick), ("hurry", config.hurry), ("compare", config.compare)];
        for (setting, span) in spans {
            if (setting, span) != ("compare", Span::ZERO) {
                long_enough(setting, span)?;
            }
        }
        if config.patience < config.hurry {
            let words =
                words("{patience} is shorter than `hurry`, which is {hurry}", "{patience} 短于 `hurry`，即 {hurry}");
            return Err(Impossible::new("patience", words)
                .with("patience", config.patience)
                .with("hurry", config.hurry));
        }
        for (setting, number, most) in [("replicas", config.replicas, 100), ("points", config.points, 1_000)] {
            within(setting, number, 1..=most)?;
        }
        let nodes = cast.playing(super::NODE);
        somebody("node", nodes.len())?;
        for (setting, level) in [("read", config.read), ("write", config.write)] {
            if let Level::Count(count) = level {
                within(setting, count, 1..=config.replicas.into())?;
            }
        }
        let circle = Circle::of(nodes.iter().copied(), config.points);
        Ok(Settings {
            config: config.clone(),
            bugs,
            nodes,
            clients: cast.playing(super::CLIENT),
            start: Start::default(),
            circle,
        })
    }

    /// The homes of a key, the primary first.
    pub(crate) fn homes(&self, key: &Text) -> Vec<NodeId> {
        self.circle.after(key, self.config.replicas as usize)
    }
    /// The nodes that come after the homes: they stand in for them.
    pub(crate) fn stand_ins(&self, key: &Text) -> Vec<NodeId> {
        self.circle.after(key, self.nodes.len()).split_off(self.home_count())
    }
    /// How many homes each key has.
    pub(crate) fn home_count(&self) -> usize {
        self.nodes.len().min(self.config.replicas as usize)
    }
    /// How many homes a read waits for.
    pub(crate) fn read_quorum(&self) -> usize {
        let homes = self.home_count();
        self.config.read.of(homes)
    }
    /// How many homes a write waits for.
    pub(crate) fn write_quorum(&self) -> usize {
        let homes = self.home_count();
        self.config.write.of(homes)
    }
    /// Whether every read asks somebody who has the latest write that was answered.
    pub(crate) fn quorums_meet(&self) -> bool {
        self.primary_decides() || self.read_quorum() + self.write_quorum() > self.home_count()
    }
    /// Whether all goes through the primary.
    pub(crate) fn primary_decides(&self) -> bool {
        self.config.order == Order::Primary
    }
    /// Whether the later stamp wins.
    pub(crate) fn stamps_decide(&self) -> bool {
        self.config.order == Order::Timestamps || self.broken(Bug::LastWriteWins)
    }
    /// Puts what somebody else has of a key to what is here.
    pub(crate) fn put_together(&self, here: &mut Siblings, other: &Siblings) {
        here.merge(other);
        if self.stamps_decide() {
            here.keep_latest();
        }
    }
    /// Whether a rule is broken.
    pub(crate) fn broken(&self, bug: Bug) -> bool {
        self.bugs.on(bug as usize)
    }
    /// What a node is called.
    pub(crate) fn name(&self, node: NodeId) -> String {
        let place = self.nodes.iter().position(|other| *other == node);
        place.map_or_else(|| format!("node {}", node.0), |place| format!("n{}", place + 1))
    }
}
